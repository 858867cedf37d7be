//! What happens in a topic while it is written.
//!
//! A record that looks wrong may only show that partitions were added. So it is set aside until the
//! command passes the current partition count to `TopicWatcher::evaluate`.

mod guidance;
mod misplacing_producer;
mod report;
mod result;
mod sample;

use copartition::{HashedInput, PartitionCount, Placement, Resolved};

use self::misplacing_producer::Writer;
pub use self::report::{WatchedTopic, watch_status_report};
pub use self::result::{WatchFinding, WatchTotals, WrongRecords};
use self::sample::TopicSample;
use crate::arguments::PartitionCountPeriod;
use crate::forms::HashedFormVotes;
use crate::health::is_broadcast_key;
use crate::inference::infer;
use crate::key::{HashedForm, HashedInputEvidence, KeyDisplay, ShownKey, assigned_partition};
use crate::observed::{ObservedTopic, PartitionSpread};
use crate::questions::identify::{describe_inference, describe_wrong_keyless_records};
use crate::questions::verify::Mismatch;
use crate::records::{Batch, BatchPlacements, KeyDigestMap, RecordMetadata};

/// Counts the records of a live topic, and finds who puts some on a wrong partition.
///
/// Records come in by [`add_batch`](Self::add_batch). [`evaluate`](Self::evaluate) must be called about once per second
/// with the topic's partition count, since a record that looks wrong may only show that partitions were
/// added. Memory is bounded.
///
/// ```
/// use copartition::{PartitionCount, Rule, resolve};
/// use copartition_analysis::records::{Batch, RecordMetadata};
/// use copartition_analysis::{KeyDisplay, TopicWatcher};
///
/// let n = PartitionCount::try_from(12)?;
/// let mut watch = TopicWatcher::new("orders", resolve("java")?, n, 1000, &KeyDisplay::default());
/// let (mut batch, crc32) = (Batch::new(), Rule::named("crc32").unwrap());
/// for i in 0..40 {
///     let key = format!("user-{i}");
///     batch.key_buffer().extend_from_slice(key.as_bytes());
///     batch.push(true, Some(crc32.partition(key.as_bytes(), n)), 1, i, RecordMetadata::default());
/// }
/// watch.add_batch(&batch);
/// let findings = watch.evaluate(n, 0);
/// assert!(findings[0].sentence.ends_with("put there by librdkafka (crc32)"));
/// assert_eq!(watch.totals().wrong[0].rule, "crc32");
/// # Ok::<(), copartition::Error>(())
/// ```
pub struct TopicWatcher {
    topic: String,
    resolved: Resolved,
    shown: KeyDisplay,
    /// The partition counts that the topic had since it is watched.
    history: Vec<PartitionCountPeriod>,
    counted: WatchTotals,
    /// The same at the last [`evaluate`](Self::evaluate).
    totals: WatchTotals,
    /// Whether `resolved` is, or will be, the topic's own partitioner.
    is_by_own: bool,
    sample: TopicSample,
    placed: BatchPlacements,
    /// Which bytes of the keys are hashed: in Kafka's own topics, not all.
    votes: HashedFormVotes,
    evidence: HashedInputEvidence,
    keys: KeyDigestMap<PartitionSpread>,
    /// Who is known to write to wrong partitions.
    writers: Vec<Writer>,
    /// The wrong records that are not counted yet.
    waiting: Vec<Wrong>,
    /// When the first of them was judged.
    waiting_since: Option<i64>,
    /// All that no known writer explains.
    unexplained: ObservedTopic,
    /// Whether it was told that the writer of some is not known.
    is_unknown_told: bool,
    /// Whether split keys were reported while no partitioner was known.
    are_splits_reported: bool,
}

/// A record on a wrong partition.
struct Wrong {
    key: Option<Vec<u8>>,
    partition: u32,
    log: RecordMetadata,
    is_judged: bool,
}

/// After so many records, they should be judged at once.
const MOST_WAITING: usize = 20_000;
/// So many keys are enough to recognize a client, also among others.
const MOST_KEYS: usize = 5_000;
/// A key of the sample takes about as much memory as so many digests.
const DIGESTS_PER_KEY: usize = 10;
/// How long more records are awaited before wrong ones are told without their writer, in milliseconds.
const PATIENCE: i64 = 5_000;
/// The greatest chance of coincidence at which a writer is recognized: after each second there is another
/// attempt.
const MAX_CHANCE: f64 = 1e-4;

impl TopicWatcher {
    /// Starts with no records. `most_keys` is the number of keys that are kept to find split ones.
    pub fn new(
        topic: &str,
        resolved: Resolved,
        count: PartitionCount,
        most_keys: usize,
        shown: &KeyDisplay,
    ) -> Self {
        Self {
            topic: topic.into(),
            resolved,
            shown: *shown,
            history: vec![PartitionCountPeriod { partition_count: count, until: None }],
            counted: WatchTotals::default(),
            totals: WatchTotals::default(),
            is_by_own: false,
            sample: TopicSample::new(topic, count, most_keys / DIGESTS_PER_KEY, false),
            placed: BatchPlacements::default(),
            votes: HashedFormVotes::default(),
            evidence: HashedInputEvidence::default(),
            keys: KeyDigestMap::new(most_keys),
            writers: Vec::new(),
            waiting: Vec::new(),
            waiting_since: None,
            unexplained: ObservedTopic::new(count, MOST_KEYS),
            is_unknown_told: false,
            are_splits_reported: false,
        }
    }

    /// Expects the partitioner that `identify` finds in the topic's records instead. No record counts as wrong
    /// before [`try_infer_partitioner`](Self::try_infer_partitioner) has found it, nor does one with an empty key or none: clients
    /// with the same hash differ for these.
    pub fn with_inferred_partitioner(self) -> Self {
        Self { is_by_own: true, sample: self.sample.searching(), ..self }
    }

    /// Takes older records, only to find the topic's own partitioner and for advice.
    pub fn add_history(&mut self, batch: &Batch) {
        self.sample.add(batch);
    }

    /// Returns the topic's own partitioner once, as soon as the records show it.
    pub fn try_infer_partitioner(&mut self) -> Option<&'static str> {
        self.resolved = self.sample.find_own(self.counted.split_keys > 0)?;
        // The votes so far were about another partitioner.
        let (by, count) = (self.resolved.partitioner, self.partition_count());
        self.votes = HashedFormVotes::default();
        for Wrong { key, partition, .. } in &self.waiting {
            let found = Placement::Partition(*partition);
            self.votes.add(key.as_deref().unwrap_or_default(), |form| {
                form.place(by, key.as_deref(), count) == found
            });
        }
        self.expected_partitioner()
    }

    /// Returns the partitioner that records are judged by; `None` while the topic's own is not known.
    pub fn expected_partitioner(&self) -> Option<&'static str> {
        (!self.sample.is_searching()).then(|| self.resolved.partitioner.name())
    }

    /// Goes on with a new topic of the same name. The records since the last [`evaluate`](Self::evaluate) are
    /// forgotten, since they may be of either topic.
    pub fn restart_after_recreation(&mut self, count: PartitionCount, now: i64) -> WatchFinding {
        let new = Self::new(&self.topic, self.resolved, count, self.keys.max_keys(), &self.shown);
        let new = if self.is_by_own { new.with_inferred_partitioner() } else { new };
        let totals = WatchTotals { split_keys: 0, ..self.totals.clone() };
        *self = Self { counted: totals.clone(), totals, ..new };
        WatchFinding::recreated(&self.topic, count, now)
    }

    /// Says why some records are not judged, once that is clear: their keys are not what the partitioner
    /// hashes.
    pub fn inconclusive_reason(&self) -> Option<String> {
        let by = self.resolved.partitioner;
        self.evidence.is_conclusive().then(|| self.evidence.inconclusive_reason(by)).flatten()
    }

    /// Returns the topic's name.
    pub fn topic(&self) -> &str {
        &self.topic
    }

    /// Returns the partition count that was given last.
    pub fn partition_count(&self) -> PartitionCount {
        self.unexplained.partition_count()
    }

    /// Returns what was counted up to the last [`evaluate`](Self::evaluate).
    pub fn totals(&self) -> &WatchTotals {
        &self.totals
    }

    /// Returns whether so many records wait for [`evaluate`](Self::evaluate) that it should be called at once.
    pub fn is_backlog_full(&self) -> bool {
        self.waiting.len() >= MOST_WAITING
    }

    /// Counts the records of a batch, all of which must have a partition.
    pub fn add_batch(&mut self, batch: &Batch) {
        self.add_history(batch);
        let (partitioner, count) = (self.resolved.partitioner, self.partition_count());
        self.votes.add_batch(batch, partitioner, count);
        let form = self.votes.winner();
        match form {
            HashedForm::WholeKey => self.placed.compute(batch, partitioner, count),
            _ => self.placed.clear(),
        }
        for (row, record) in batch.records().enumerate() {
            let Some(partition) = record.partition else { continue };
            let at = partition as usize;
            if self.counted.partition_records.len() <= at {
                self.counted.partition_records.resize(at + 1, 0);
            }
            self.counted.partition_records.iter_mut().skip(at).take(1).for_each(|on| *on += 1);
            match record.key {
                None => self.counted.null_key_records += 1,
                Some(b"") => self.counted.empty_key_records += 1,
                Some(_) => {}
            }
            if let Some(key) = record.key {
                self.keys.update(key, |on| match *on {
                    PartitionSpread::One(before)
                        if before != partition && is_broadcast_key(key) => {}
                    _ => on.add(partition),
                });
            }
            let wanted = self.placed.get(row);
            let wanted = wanted.unwrap_or_else(|| form.place(partitioner, record.key, count));
            let is_right = wanted == Placement::Partition(partition);
            let is_doubtful = partitioner.hashed_input() != HashedInput::Key
                && self.evidence.add(partitioner, record.key, is_right, 1);
            match wanted {
                _ if is_doubtful || batch.is_on_source_partition(row) => {}
                _ if self.is_by_own && record.key.is_none_or(<[u8]>::is_empty) => {}
                Placement::Unassigned => {}
                Placement::Partition(wanted)
                    if wanted == partition && !self.sample.is_searching() => {}
                _ => {
                    let key = record.key.map(<[u8]>::to_vec);
                    let wrong = Wrong { key, partition, log: record.metadata, is_judged: false };
                    self.waiting.push(wrong);
                }
            }
        }
    }

    /// Judges the records that were on a wrong partition, now that the topic's partition count is
    /// known, and returns what is new. `now` is the time in milliseconds since 1970.
    pub fn evaluate(&mut self, count: PartitionCount, now: i64) -> Vec<WatchFinding> {
        let mut findings = Vec::new();
        if count != self.partition_count() {
            findings.push(self.grow(count, now));
        }
        if !self.sample.is_searching() {
            findings.extend(self.judge_waiting(count, now));
        } else if self.waiting.len() > MOST_KEYS {
            // They wait for the topic's own partitioner, but not every topic has one.
            self.waiting = Vec::new();
        }
        if let Some(diagnosis) = self.sample.take_split_keys().filter(|_| !self.are_splits_reported)
        {
            findings.push(WatchFinding::split(&self.topic, diagnosis, now));
            self.are_splits_reported = true;
        }
        self.counted.split_keys =
            self.keys.estimate_count(|on| matches!(on, PartitionSpread::Several));
        self.totals.clone_from(&self.counted);
        findings
    }

    fn judge_waiting(&mut self, count: PartitionCount, now: i64) -> Vec<WatchFinding> {
        let mut findings = Vec::new();
        let mut waiting = std::mem::take(&mut self.waiting);
        waiting.retain(|wrong| !self.is_right(wrong) && !self.is_explained(wrong));
        if waiting.iter().any(|wrong| !wrong.is_judged) {
            self.sample.find_sources();
            waiting.retain(|wrong| !self.is_right(wrong));
        }
        if waiting.iter().any(|wrong| !wrong.is_judged) {
            for wrong in waiting.iter_mut().filter(|wrong| !wrong.is_judged) {
                self.unexplained.add_key(wrong.key.as_deref(), wrong.partition, 1, wrong.log);
                wrong.is_judged = true;
            }
            findings.extend(self.recognize(&waiting, now));
            waiting.retain(|wrong| !self.is_explained(wrong));
        }
        if let Some(first) = waiting.first() {
            let since = *self.waiting_since.get_or_insert(now);
            if now - since < PATIENCE && waiting.len() < MOST_WAITING {
                self.waiting = waiting;
            } else {
                if !std::mem::replace(&mut self.is_unknown_told, true) {
                    // A writer that was recognized meanwhile has emptied the collection.
                    if self.unexplained.record_count() == 0 {
                        for wrong in &waiting {
                            self.unexplained.add_key(
                                wrong.key.as_deref(),
                                wrong.partition,
                                1,
                                wrong.log,
                            );
                        }
                    }
                    let found = infer(&self.unexplained);
                    let first = self.mismatch(first);
                    let guidance = self.guidance(None, &found);
                    findings.push(WatchFinding::unknown(
                        describe_wrong_keyless_records(&self.unexplained)
                            .unwrap_or_else(|| describe_inference(&found, &self.unexplained)),
                        count,
                        self.resolved,
                        first,
                        guidance,
                        now,
                    ));
                }
                waiting.iter().for_each(|_| self.counted.count_wrong(UNKNOWN, count));
            }
        }
        if self.waiting.is_empty() {
            self.waiting_since = None;
        }
        findings
    }

    /// Goes on with another partition count.
    fn grow(&mut self, count: PartitionCount, now: i64) -> WatchFinding {
        let before = self.partition_count();
        if let Some(last) = self.history.last_mut() {
            last.until = Some(now);
        }
        self.history.push(PartitionCountPeriod { partition_count: count, until: None });
        // Each writer goes on with the new count, and the topic's own one with the old count for a while.
        let known = self.writers.iter().filter(|writer| writer.count == before);
        let known: Vec<Writer> = known.map(|writer| writer.with(count)).collect();
        self.writers.extend(known);
        self.sample.grow(count);
        if let Some(rule) = self.resolved.partitioner.rule().filter(|_| !self.sample.is_searching())
        {
            self.writers.push(Writer::of(rule, before));
        }
        self.keys.clear();
        self.unexplained = ObservedTopic::new(count, MOST_KEYS);
        WatchFinding::grown(&self.topic, [before, count], self.expected_partitioner(), now)
    }

    /// Whether a record is right with a partition count that the topic had at its time, or has now, or as
    /// a dead letter.
    fn is_right(&self, wrong: &Wrong) -> bool {
        let partitioner = self.resolved.partitioner;
        let eras = PartitionCountPeriod::possible_at(&self.history, wrong.log.timestamp);
        let mut counts = eras.iter().map(|era| era.partition_count).chain([self.partition_count()]);
        let (key, found) = (wrong.key.as_deref(), Placement::Partition(wrong.partition));
        // A record may have waited for the topic's own partitioner, which assigns it no partition.
        let allowed = [found, Placement::Unassigned];
        counts.any(|count| allowed.contains(&self.votes.winner().place(partitioner, key, count)))
            || self.sample.is_forwarded(key, wrong.partition)
    }

    /// Counts a record if a known writer put it there.
    fn is_explained(&mut self, wrong: &Wrong) -> bool {
        let Some(key) = &wrong.key else { return false };
        let writer = self.writers.iter().find(|writer| writer.puts(key) == Some(wrong.partition));
        if let Some(writer) = writer {
            self.counted.count_wrong(&writer.name(), writer.count);
        }
        writer.is_some()
    }

    /// Looks for the writers of the records that no known one explains.
    fn recognize(&mut self, waiting: &[Wrong], now: i64) -> Vec<WatchFinding> {
        let found = infer(&self.unexplained);
        if found.p_value > MAX_CHANCE || found.custom_formula.is_some() {
            return Vec::new();
        }
        let (mut findings, known) = (Vec::new(), self.writers.len());
        for part in &found.components {
            let Some(writer) = Writer::new(part) else { continue };
            let is_its = |wrong: &&Wrong| {
                wrong.key.as_ref().is_some_and(|key| writer.puts(key) == Some(wrong.partition))
            };
            let Some(first) = waiting.iter().find(is_its) else { continue };
            let first = self.mismatch(first);
            let guidance = self.guidance(Some(part), &found);
            findings.push(WatchFinding::wrong(part, self.resolved, &found, first, guidance, now));
            self.writers.push(writer);
        }
        if self.writers.len() > known {
            self.unexplained = ObservedTopic::new(found.partition_count, MOST_KEYS);
        }
        findings
    }

    fn mismatch(&self, wrong: &Wrong) -> Mismatch {
        let (by, count) = (self.resolved.partitioner, self.partition_count());
        let wanted = self.votes.winner().place(by, wrong.key.as_deref(), count);
        Mismatch {
            source: self.topic.clone(),
            line: wrong.log.offset.and_then(|offset| u64::try_from(offset).ok()).unwrap_or(0),
            offset: wrong.log.offset,
            timestamp: wrong.log.timestamp,
            key: ShownKey::new(wrong.key.as_deref(), &self.shown),
            partition: wrong.partition,
            wanted: assigned_partition(wanted).into_iter().collect(),
        }
    }
}

/// Stands for the rule of records whose writer is not recognized.
const UNKNOWN: &str = "unknown";
