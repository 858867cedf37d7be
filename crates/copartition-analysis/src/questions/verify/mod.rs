//! Whether the records of a topic are where a partitioner puts them.

mod conclusion;
mod report;
mod result;

use std::collections::HashSet;

use copartition::{HashedInput, PartitionCount, Placement, Resolved};

use self::result::Asked;
pub use self::result::{Mismatch, Verified, VerifiedTotals};
use crate::advice::Diagnosis;
use crate::analysis::Analysis;
use crate::arguments::{MismatchLimit, PartitionCountPeriod};
use crate::defaults;
use crate::error::Error;
use crate::forms::HashedFormVotes;
use crate::health::DeadLetterSources;
use crate::inference::Inference;
use crate::key::{
    HashedForm, HashedInputEvidence, KeyDisplay, RuleInput, ShownKey, assigned_partition,
};
use crate::limits::{MAX_DIGESTS, MAX_LISTED_BYTES};
use crate::observed::ObservedTopic;
use crate::records::{
    Batch, BatchPlacements, Coverage, KeyDigestMap, Record, RecordSource, checked_add_records,
    partition_range_error,
};

/// Asks whether the records of a topic are where a partitioner puts them.
///
/// It keeps one digest per distinct key in memory, above a million those of a sample, and a small sample
/// of the keys themselves. Kafka's own topics are checked by the bytes that Kafka hashes there.
///
/// ```
/// use copartition::PartitionCount;
/// use copartition_input::{ReadOptions, InputFormat, open};
/// use copartition_analysis::{Analysis, VerifyOptions};
///
/// let mut verify = VerifyOptions::default().start(PartitionCount::try_from(6)?)?;
/// let fields = ReadOptions {
///     key_field: Some("key".into()),
///     partition_field: Some("partition".into()),
///     ..ReadOptions::default()
/// };
/// let csv = Box::new(&b"key,partition\nuser-1,2\nuser-3,0\n"[..]);
/// let mut source = open(InputFormat::Csv, "orders.csv", csv, &fields)?;
/// verify.read_source(source.as_mut())?;
///
/// let answer = verify.finish()?;
/// assert_eq!((answer.totals.passed, answer.totals.wrong_records), (Some(false), 1));
/// assert_eq!(answer.mismatches[0].key.to_text(), "user-3");
/// assert_eq!(answer.mismatches[0].wanted, [5]);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug, Default)]
pub struct VerifyOptions {
    /// The partitioner; [`defaults::PARTITIONER`] by default.
    pub partitioner: Option<Resolved>,
    /// The partition counts that the topic had, as [`PartitionCountPeriod::parse_history`] reads them. A record must be right
    /// with the count of its time, or with any of them if the time is not known.
    pub history: Option<String>,
    /// Ignores records before this time, in milliseconds since 1970, and records without a time. If
    /// none are left, the topic passes unless keys were asked for.
    pub since: Option<i64>,
    /// Ignores the records of all other keys.
    pub only_keys: Option<HashSet<Vec<u8>>>,
    /// How many records may be on a wrong partition; none by default.
    pub max_mismatch: Option<MismatchLimit>,
    /// How many keys must be checked; by default those of `only`, or one. With fewer the answer is
    /// not known, unless too many records are wrong already.
    pub min_keys: Option<usize>,
    /// How many wrong records to list; [`defaults::TOP`] by default.
    pub top: Option<usize>,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

impl VerifyOptions {
    /// Starts with no records of a topic that has this many partitions now.
    ///
    /// # Errors
    ///
    /// An invalid history, and one that ends with another count.
    pub fn start(self, partitions: PartitionCount) -> Result<VerifyAnalysis, Error> {
        let history =
            PartitionCountPeriod::parse_history_ending_with(self.history.as_deref(), partitions)?;
        Ok(VerifyAnalysis::new(defaults::partitioner_or_default(self.partitioner)?, history, self))
    }
}

/// Reads the records for [`VerifyOptions`].
pub struct VerifyAnalysis {
    options: VerifyOptions,
    resolved: Resolved,
    history: Vec<PartitionCountPeriod>,
    keys: KeyDigestMap<()>,
    totals: VerifiedTotals,
    mismatches: Vec<Mismatch>,
    elsewhere: Option<ObservedTopic>,
    /// The first record of some keys, and all their records once one is wrong.
    sample: Option<ObservedTopic>,
    votes: HashedFormVotes,
    evidence: HashedInputEvidence,
    /// The first records, which wait until they show which bytes are hashed; `None` after that.
    waiting: Option<Waiting>,
    /// Whether the topic's name is that of dead letters.
    may_be_forwarded: bool,
    coverage: Coverage,
    /// The bytes of the keys in `mismatches`.
    listed_bytes: usize,
    /// Whether a wrong record is not in there.
    is_list_cut: bool,
}

/// Records that are not judged yet.
#[derive(Default)]
struct Waiting {
    /// Each with its source and its key, and whether it is forwarded.
    records: Vec<(String, Option<Vec<u8>>, Record<'static>, bool)>,
    bytes: usize,
}

/// The most memory for the keys that wait, and for those of the sample.
const SAMPLE_MEMORY: usize = 8 << 20;

impl VerifyAnalysis {
    fn new(resolved: Resolved, history: Vec<PartitionCountPeriod>, options: VerifyOptions) -> Self {
        let elsewhere = history
            .last()
            .map(|now| ObservedTopic::new(now.partition_count, ObservedTopic::MAX_INFERENCE_KEYS));
        let sample = |now: &PartitionCountPeriod| {
            ObservedTopic::with_memory_limit(
                now.partition_count,
                ObservedTopic::MAX_INFERENCE_KEYS,
                SAMPLE_MEMORY,
            )
        };
        Self {
            sample: history.last().map(sample),
            votes: HashedFormVotes::default(),
            evidence: HashedInputEvidence::default(),
            waiting: Some(Waiting::default()),
            may_be_forwarded: false,
            coverage: Coverage::default(),
            listed_bytes: 0,
            is_list_cut: false,
            options,
            resolved,
            totals: VerifiedTotals {
                partitioner: resolved.partitioner.name(),
                resolved_to: resolved.client.map(ToString::to_string),
                version_note: resolved.version_note.map(|note| note.to_string()),
                partitions: history.iter().map(|era| era.partition_count.get()).collect(),
                records: 0,
                right_records: 0,
                wrong_records: 0,
                unassigned_records: 0,
                keys: 0,
                passed: None,
                hashed: HashedForm::WholeKey,
                forwarded_records: 0,
                null_key_records: 0,
            },
            history,
            keys: KeyDigestMap::new(MAX_DIGESTS),
            mismatches: Vec::new(),
            elsewhere,
        }
    }

    /// Checks a record; `placed` is where its key goes with the only count, if that is known
    /// already.
    fn check(
        &mut self,
        source: &str,
        record: &Record<'_>,
        placed: Option<Placement>,
        is_forwarded: bool,
    ) -> Result<(), Error> {
        let time = record.metadata.timestamp;
        if self.options.since.is_some_and(|since| time.is_none_or(|time| time < since)) {
            return Ok(());
        }
        let of_others = |only: &HashSet<Vec<u8>>| record.key.is_none_or(|key| !only.contains(key));
        if self.options.only_keys.as_ref().is_some_and(of_others) {
            return Ok(());
        }
        let partition = record.partition.ok_or_else(Error::missing_partition)?;
        let most = self.history.iter().map(|era| era.partition_count.get()).max().unwrap_or(0);
        if let Some(why) = partition_range_error(partition, most) {
            return Err(Error::new(why));
        }
        self.totals.records =
            checked_add_records(self.totals.records, record.weight).map_err(Error::new)?;
        self.totals.null_key_records += if record.key.is_none() { record.weight } else { 0 };
        if let Some(key) = record.key.filter(|_| !self.votes.is_decided()) {
            let (by, eras) =
                (self.resolved.partitioner, PartitionCountPeriod::possible_at(&self.history, time));
            let at = Placement::Partition(partition);
            self.votes.add(key, |form| {
                eras.iter().any(|era| form.place(by, record.key, era.partition_count) == at)
            });
            self.totals.hashed = self.votes.winner();
        }
        let Some(waiting) = &mut self.waiting else {
            let placed = placed.filter(|_| self.totals.hashed == HashedForm::WholeKey);
            self.judge(source, record, placed, is_forwarded);
            return Ok(());
        };
        let &Record { key, partition, weight, line, metadata: log } = record;
        let rest = Record { key: None, partition, weight, line, metadata: log };
        waiting.records.push((source.into(), key.map(<[u8]>::to_vec), rest, is_forwarded));
        waiting.bytes += key.map_or(0, <[u8]>::len);
        if waiting.records.len() >= HashedFormVotes::MAX_VOTES || waiting.bytes >= SAMPLE_MEMORY {
            self.judge_waiting();
        }
        Ok(())
    }

    fn judge_waiting(&mut self) {
        for (source, key, rest, is_forwarded) in self.waiting.take().unwrap_or_default().records {
            self.judge(&source, &Record { key: key.as_deref(), ..rest }, None, is_forwarded);
        }
    }

    /// Counts a record that has a valid partition.
    fn judge(
        &mut self,
        source: &str,
        record: &Record<'_>,
        placed: Option<Placement>,
        is_forwarded: bool,
    ) {
        let (partition, time) = (record.partition.unwrap_or(0), record.metadata.timestamp);
        let (by, form) = (self.resolved.partitioner, self.totals.hashed);
        let eras = PartitionCountPeriod::possible_at(&self.history, time);
        let wanted = eras
            .iter()
            .map(|era| placed.unwrap_or_else(|| form.place(by, record.key, era.partition_count)));
        if by.hashed_input() != HashedInput::Key && !is_forwarded {
            let is_right = wanted.clone().any(|it| it == Placement::Partition(partition));
            self.evidence.add(by, record.key, is_right, record.weight);
        }
        let mut is_right = is_forwarded;
        for wanted in wanted.clone().filter(|_| !is_forwarded) {
            if wanted == Placement::Unassigned {
                self.totals.unassigned_records += record.weight;
                return;
            }
            is_right |= wanted == Placement::Partition(partition);
        }
        let is_new = record.key.is_some_and(|key| self.keys.insert(key));
        let add = |to: &mut Option<ObservedTopic>| {
            if let Some(to) = to.as_mut().filter(|to| partition < to.partition_count().get()) {
                to.add_key(record.key, partition, record.weight, record.metadata);
            }
        };
        // The further records of a key add nothing while all are right with the only count.
        if is_new || !is_right || self.totals.wrong_records > 0 || self.history.len() > 1 {
            add(&mut self.sample);
        }
        if is_right {
            self.totals.right_records += record.weight;
            self.totals.forwarded_records += if is_forwarded { record.weight } else { 0 };
            return;
        }
        self.totals.wrong_records += record.weight;
        add(&mut self.elsewhere);
        // Of dead letters, it is known only in the end which are wrong.
        let more = if self.may_be_forwarded { MOST_DEAD_LETTERS } else { 0 };
        let most = self.options.top.unwrap_or(defaults::TOP).max(more);
        self.is_list_cut = self.mismatches.len() >= most || self.listed_bytes > MAX_LISTED_BYTES;
        if !self.is_list_cut {
            self.listed_bytes += record.key.map_or(0, <[u8]>::len);
            let mut wanted: Vec<u32> = wanted.filter_map(assigned_partition).collect();
            wanted.dedup();
            self.mismatches.push(Mismatch {
                source: source.to_string(),
                line: record.line,
                offset: record.metadata.offset,
                timestamp: time,
                key: ShownKey::new(record.key, &self.options.key_display),
                partition,
                wanted,
            });
        }
    }

    /// Stops counting records as wrong if their keys turn out not to be what the partitioner hashes.
    fn forget_doubtful(&mut self) {
        let (by, doubtful) = (self.resolved.partitioner, self.evidence.uncertain_records());
        if doubtful == 0 {
            return;
        }
        self.totals.wrong_records = self.totals.wrong_records.saturating_sub(doubtful);
        self.totals.unassigned_records += doubtful;
        self.mismatches
            .retain(|it| matches!(RuleInput::from_key(by, it.key.bytes()), RuleInput::Known(_)));
        self.elsewhere.take_if(|_| self.totals.wrong_records == 0);
    }

    /// In a dead-letter topic without headers, counts the records as right that are where the partitioner
    /// of one of its sources puts them.
    fn allow_dead_letters(&mut self, whole: &Inference) {
        let (Some(sample), Some(elsewhere)) = (&self.sample, &mut self.elsewhere) else { return };
        let Some(sources) = DeadLetterSources::find(sample, whole) else { return };
        let is_kept = |key: &[u8], partition: u32| sources.explains(sample, key, partition);
        let mut rest =
            ObservedTopic::new(elsewhere.partition_count(), ObservedTopic::MAX_INFERENCE_KEYS);
        let mut kept = 0;
        for (key, seen) in elsewhere.unsorted_keys() {
            for seen in seen {
                match is_kept(key, seen.partition) {
                    true => kept += seen.records,
                    false => rest.add_key(Some(key), seen.partition, seen.records, seen.first()),
                }
            }
        }
        if elsewhere.is_sampled() {
            let wrong = (rest.record_count() as f64 / elsewhere.sampling_rate()) as u64;
            kept = self.totals.wrong_records.saturating_sub(wrong);
        }
        *elsewhere = rest;
        self.totals.wrong_records -= kept;
        self.totals.right_records += kept;
        self.totals.forwarded_records += kept;
        self.mismatches.retain(|it| it.key.bytes().is_none_or(|key| !is_kept(key, it.partition)));
    }
}

/// How many wrong records of a dead-letter topic are kept until its sources' partitioners are known.
const MOST_DEAD_LETTERS: usize = 1000;

impl Analysis for VerifyAnalysis {
    type Output = Verified;

    fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        let (mut batch, mut placed) = (Batch::new(), BatchPlacements::default());
        while source.read(&mut batch)? {
            if let Some(sample) = self.sample.as_mut().filter(|_| self.waiting.is_some()) {
                sample.read_metadata(source);
                self.may_be_forwarded = sample.metadata().dead_letter_evidence().is_some();
            }
            self.sample.iter_mut().for_each(|sample| sample.count_dead_letters(&batch));
            if let [now] = self.history.as_slice() {
                placed.compute(&batch, self.resolved.partitioner, now.partition_count);
            }
            for (row, record) in batch.records().enumerate() {
                if let Some(keys) = batch.keys_to_prefetch(row) {
                    self.keys.prefetch(keys);
                }
                self.check(
                    source.name(),
                    &record,
                    placed.get(row),
                    batch.is_on_source_partition(row),
                )
                .map_err(|why| why.with_context(&source.location(record.line)))?;
            }
        }
        // Asking a broker for the cleanup policy takes time, and only the steps need it.
        if let Some(sample) =
            self.sample.as_mut().filter(|_| self.totals.wrong_records > 0 || self.waiting.is_some())
        {
            sample.read_cleanup_policy(source);
        }
        self.coverage.merge(source.info().coverage());
        Ok(())
    }

    fn finish(mut self) -> Result<Verified, Error> {
        self.judge_waiting();
        self.forget_doubtful();
        let VerifiedTotals { wrong_records, forwarded_records, .. } = self.totals;
        let is_needed = wrong_records > 0 || self.history.len() > 1;
        let whole = self.sample.as_ref().filter(|_| is_needed).map(Diagnosis::new);
        if let Some(whole) =
            whole.as_ref().filter(|_| self.may_be_forwarded && forwarded_records == 0)
        {
            self.allow_dead_letters(&whole.inference);
        }
        Ok(self.conclude(whole))
    }
}
