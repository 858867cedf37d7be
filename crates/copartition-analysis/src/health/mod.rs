//! Decides what is wrong with a topic. This is the only place that judges.
//!
//! A consumer expects all records of an entity on one partition and under one key. A **finding** says how
//! a topic departs from that, how many keys are affected, and when the cause was seen. It is a **fault** if
//! an entity is in two places, or will be with its next record. It is a **notice** if the topic only looks
//! unusual, which its owners may intend.
//!
//! [`Health::from_keys`] finds what the keys show by themselves, such as a key on two partitions.
//! [`Health::with_causes`] adds what follows from who wrote them, in `producers`, `printed` and `dead_letters`.
//! `table` says what each finding means for a command's exit status. What to do is left to `advice`.

mod dead_letters;
mod dominant_key;
mod finding;
mod printed;
mod producers;
mod scan_names;
mod table;

pub(crate) use self::dead_letters::{Forwarded, Sources};
use self::dominant_key::DominantKey;
pub use self::finding::TopicFinding;
pub(crate) use self::printed::KeyDoubt;
pub use self::scan_names::{ScanFinding, ScanState};
pub use self::table::{Check, FindingKind};
use crate::forms::{GainedPrefix, KeyForms, TwoEncodings};
use crate::inference::{Inference, Verdict, heartbeat_keys};
use crate::key::{HashedForm, Shown, ToolKey};
use crate::observed::{Activity, ActivityLog, DeadLetterSign, Observed, Period, Seen, TimeFrame};
use crate::status::Status;

/// If so many keys have several records and each of them is on one partition, then the key decides the
/// partition. With 2 partitions, a producer that ignores keys does that once in a million topics.
const ENOUGH_REPEATED_KEYS: usize = 20;

/// A client may send fewer records without a key in one batch to one partition.
pub(crate) const MANY_RECORDS: u64 = 100;

/// All that was found in one topic.
#[derive(Clone, Debug, Default)]
pub(crate) struct Health {
    findings: Vec<TopicFinding>,
    /// What the forms of the keys show.
    pub(crate) forms: KeyForms,
    /// Whether the records keep the partitions of their sources, and no one partitioner explains them.
    pub(crate) forwarded: Option<Forwarded>,
    /// Whether its headers or its name show dead letters, whoever explains their partitions.
    pub(crate) has_dead_letters: bool,
    pub(crate) key_doubt: Option<KeyDoubt>,
    pub(crate) dominant_key: Option<DominantKey>,
    pub(crate) is_compacted: Option<bool>,
    /// The partition that many records without a key are all on, beside others that have a key.
    pub(crate) null_keys_on: Option<u32>,
    /// The same for records with an empty key.
    pub(crate) empty_keys_on: Option<u32>,
    /// The split keys whose newest record is a tombstone, and that have a value on another partition.
    pub(crate) missed_deletes: usize,
    /// The timestamp of the oldest of those tombstones, which compaction can remove first.
    pub(crate) oldest_missed_delete: Option<i64>,
    /// The split keys with a tombstone and a value whose times do not show which is newer.
    pub(crate) unordered_deletes: usize,
    pub(crate) time_frame: Option<TimeFrame>,
    /// The keys with several records.
    repeated_keys: usize,
    /// Whether too few keys repeat to show that the unexplained records split them.
    pub(crate) may_unexplained_split: bool,
}

impl Health {
    /// Finds what the keys show without a partitioner. Without `shown`, no key is an example.
    pub(crate) fn from_keys(observed: &Observed, shown: Option<&Shown>) -> Self {
        let origin = observed.origin();
        let mut health = Self {
            forms: KeyForms::find(observed, shown),
            has_dead_letters: origin.dead_letter_sign().is_some(),
            is_compacted: origin.is_compacted,
            time_frame: observed.time_frame(),
            repeated_keys: observed.nonempty_keys().filter(|(_, seen)| records(seen) > 1).count(),
            ..Self::default()
        };
        if health.has_dead_letters {
            // Two sources may count their ids from 1, each with its own serializer.
            health.forms.two_encodings.clear();
            health.forms.two_spellings.clear();
            health.forms.doubtful.clear();
        }
        health.find_forms();
        if origin.dead_letter_sign() == Some(DeadLetterSign::Headers { foreign: 0 }) {
            health.add(FindingKind::DeadLetters);
        } else {
            health.find_split_keys(observed);
        }
        match (observed.records(), observed.key_count()) {
            (0, _) => health.add(FindingKind::Empty),
            (_, 0) => health.add(FindingKind::NoKeys),
            _ => {}
        }
        if !origin.coverage.has_newest() {
            health.add(FindingKind::NewestUnread);
        }
        health
    }

    /// Adds what follows from who wrote the topic.
    pub(crate) fn with_causes(mut self, observed: &Observed, inference: &Inference) -> Self {
        self.forwarded = Forwarded::find(observed, inference);
        match self.forwarded {
            Some(Forwarded { foreign: 0, .. }) => self.add(FindingKind::DeadLetters),
            Some(_) => self.add(FindingKind::MisplacedRecords),
            None if observed.records() == 0 => {}
            None if inference.count.get() == 1 => {
                // No producer can do anything wrong here, with or without keys.
                self.findings.retain(|finding| finding.kind != FindingKind::NoKeys);
                self.add(FindingKind::SeveralFit);
            }
            None => {
                if !inference.parts.is_empty() {
                    self.find_producers(observed, inference);
                }
                let has_split =
                    self.has(FindingKind::SplitKeys) || self.has(FindingKind::HeartbeatKeys);
                self.key_doubt = KeyDoubt::find(observed, inference, has_split);
                self.find_skew(observed, inference);
                self.find_changed_keys(observed);
                if let Some(kind) = self.kind_of_verdict(inference) {
                    self.add(kind);
                }
            }
        }
        self
    }

    /// Adds a finding that has no keys and no time of its own.
    pub(crate) fn add(&mut self, kind: FindingKind) {
        self.put(TopicFinding::new(kind, 0));
    }

    fn put(&mut self, finding: TopicFinding) {
        if !self.has(finding.kind) {
            self.findings.push(finding);
            self.findings.sort_by_key(TopicFinding::urgency);
        }
    }

    /// Returns the findings, the most urgent first.
    pub(crate) fn findings(&self) -> &[TopicFinding] {
        &self.findings
    }

    pub(crate) fn finding(&self, kind: FindingKind) -> Option<&TopicFinding> {
        self.findings.iter().find(|finding| finding.kind == kind)
    }

    pub(crate) fn has(&self, kind: FindingKind) -> bool {
        self.finding(kind).is_some()
    }

    pub(crate) fn has_fault(&self) -> bool {
        self.findings.iter().any(TopicFinding::is_fault)
    }

    /// Returns the bytes that were probably sent, if the dump shows other ones.
    pub(crate) const fn sent_form(&self) -> Option<HashedForm> {
        if let Some(KeyDoubt::OtherBytes { form, .. }) = self.key_doubt { Some(form) } else { None }
    }

    /// Counts the deletes that missed their values, on another partition or under another key form.
    pub(crate) fn all_missed_deletes(&self) -> usize {
        let of_forms = self.forms.two_encodings.iter().map(|it| it.undead_ids);
        self.missed_deletes + of_forms.max().unwrap_or(0)
    }

    /// Whether a key can get another record. Compaction hides that keys have come again.
    pub(crate) fn may_keys_repeat(&self) -> bool {
        self.repeated_keys > 0 || self.is_compacted == Some(true)
    }

    pub(crate) fn status(&self, command: Check) -> Status {
        Status::of(command, self.findings.iter().map(|finding| finding.kind))
    }

    fn find_forms(&mut self) {
        let of_forms = |kind, all: &[TwoEncodings]| {
            let most = all.iter().max_by_key(|it| it.ids)?;
            let writers = most.forms.iter().filter_map(|form| form.activity);
            Some(TopicFinding::new(kind, most.ids).between(writers, self.time_frame))
        };
        let KeyForms { scattered, damaged_keys, .. } = self.forms;
        let found = [
            (damaged_keys > 0).then(|| TopicFinding::new(FindingKind::DamagedKeys, damaged_keys)),
            of_forms(FindingKind::TwoKeyForms, &self.forms.two_encodings),
            of_forms(FindingKind::SimilarKeys, &self.forms.two_spellings),
            of_forms(FindingKind::SimilarKeys, &self.forms.doubtful),
            (scattered > 0).then(|| TopicFinding::new(FindingKind::SplitWindows, scattered)),
        ];
        found.into_iter().flatten().for_each(|finding| self.put(finding));
    }

    fn find_split_keys(&mut self, observed: &Observed) {
        if Seen::is_split(observed.seen(b"")) {
            self.put(TopicFinding::new(FindingKind::SplitEmptyKey, 1));
        }
        // A key's first record on a second partition starts its split. The cause was last seen with the
        // key's last record outside its newest partition.
        let (mut keys, mut arrivals, mut departures) =
            (0, ActivityLog::default(), ActivityLog::default());
        for (_, seen) in observed.nonempty_keys().filter(|(key, seen)| is_split(key, seen)) {
            keys += 1;
            let mut places = Seen::by_partition(seen);
            let order = Seen::delete_order(&places);
            if order.is_some_and(|order| order.is_gt()) {
                self.missed_deletes += 1;
                let deleted_at = places.iter().filter_map(|on| on.last().timestamp).max();
                self.oldest_missed_delete =
                    self.oldest_missed_delete.into_iter().chain(deleted_at).min();
            }
            self.unordered_deletes += usize::from(order.is_some_and(|it| it.is_eq()));
            places.sort_by_key(|on| on.first().timestamp);
            places.iter().skip(1).for_each(|on| arrivals.add(on));
            places.sort_by_key(|on| on.last().timestamp);
            places.iter().rev().skip(1).for_each(|on| departures.add(on));
        }
        if keys > 0 {
            let are_heartbeats = self.missed_deletes + self.unordered_deletes == 0
                && heartbeat_keys(observed).is_some();
            let kind =
                if are_heartbeats { FindingKind::HeartbeatKeys } else { FindingKind::SplitKeys };
            let finding = TopicFinding::new(kind, keys);
            self.put(finding.caused_by(
                departures.activity(),
                arrivals.activity(),
                self.time_frame,
            ));
        }
    }

    /// Finds a time after which the keys have a prefix, or the records have no keys.
    fn find_changed_keys(&mut self, observed: &Observed) {
        let Some(frame @ TimeFrame { period: keyed, .. }) = self.time_frame else { return };
        let from = |kind, keys, since, last| TopicFinding {
            since: Some(since),
            last_seen: Some(last),
            ..TopicFinding::new(kind, keys)
        };
        if let Some(GainedPrefix { since, ids }) = GainedPrefix::find(observed, keyed) {
            self.put(from(FindingKind::KeysGainedPrefix, ids, since, keyed.last));
        }
        let later = observed.keyless_period().filter(|it| keyed.until_in(*it).is_some());
        if let Some(keyless) = later.filter(|_| !frame.lacks_newest) {
            let frame = TimeFrame { period: Period { last: keyless.last, ..keyed }, ..frame };
            let keys = Activity::from_records(observed.nonempty_keys().flat_map(|(_, seen)| seen));
            if keys.and_then(|keys| keys.is_ongoing(keyless.first, frame)) != Some(true) {
                self.put(from(FindingKind::KeysStopped, 0, keyed.last, keyless.last));
            }
        }
    }

    fn find_skew(&mut self, observed: &Observed, inference: &Inference) {
        self.dominant_key = DominantKey::find(observed, inference);
        if self.dominant_key.is_some() {
            self.add(FindingKind::DominantKey);
        }

        let are_many = |records: u64| (MANY_RECORDS..observed.records()).contains(&records);
        self.null_keys_on = observed.only_partition_of_null_keys();
        self.null_keys_on.take_if(|_| !are_many(observed.null_key_records()));
        self.empty_keys_on = observed.only_partition_of_empty_keys();
        self.empty_keys_on.take_if(|_| !are_many(observed.empty_key_records()));
        if self.null_keys_on.or(self.empty_keys_on).is_some() && inference.keys > 0 {
            self.add(FindingKind::Skew);
        }
    }

    /// What it means that no single known partitioner was found.
    fn kind_of_verdict(&self, inference: &Inference) -> Option<FindingKind> {
        let key_decides = self.repeated_keys >= ENOUGH_REPEATED_KEYS;
        let is_by_a_tool = inference.tool.as_ref().is_some_and(|tool| tool.partitioner.is_some());
        Some(match inference.verdict {
            Verdict::Constant if is_by_a_tool => FindingKind::Skew,
            _ if is_by_a_tool => return None,
            Verdict::One | Verdict::OtherCount | Verdict::OtherBytes | Verdict::Mixture => {
                return None;
            }
            // Whichever it was: all that relies on the partitions holds.
            Verdict::Several if inference.same_here().is_some() => return None,
            Verdict::Several => FindingKind::SeveralFit,
            Verdict::NoKeys => FindingKind::NoKeys,
            Verdict::TooFew => FindingKind::TooFewKeys,
            Verdict::Constant => FindingKind::Constant,
            Verdict::ByHand => FindingKind::OwnPartitioner,
            _ if self.has(FindingKind::SplitKeys) => return None,
            _ if inference.is_hidden_by_a_tool() && key_decides => FindingKind::SeveralFit,
            _ if inference.is_hidden_by_a_tool() => FindingKind::KeyNotHashed,
            _ if key_decides => FindingKind::OwnPartitioner,
            _ => FindingKind::UnknownPartitioner,
        })
    }
}

/// Whether a key is on more than one partition, and should not be.
pub(crate) fn is_split(key: &[u8], seen: &[Seen]) -> bool {
    Seen::is_split(seen) && !is_broadcast(key)
}

/// TiCDC sends some events to every partition on purpose.
pub(crate) fn is_broadcast(key: &[u8]) -> bool {
    matches!(ToolKey::read(key), Some(ToolKey::Broadcast))
}

fn records(seen: &[Seen]) -> u64 {
    seen.iter().map(|seen| seen.records).sum()
}
