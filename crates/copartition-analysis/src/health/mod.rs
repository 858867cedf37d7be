//! Decides what is wrong with a topic. This is the only place that judges.
//!
//! A consumer expects all records of an entity on one partition and under one key. A **finding** says how
//! a topic departs from that, how many keys are affected, and when the cause was seen. It is a **fault** if
//! an entity is in two places, or will be with its next record. It is a **notice** if the topic only looks
//! unusual, which its owners may intend.
//!
//! [`Health::from_keys`] finds what the keys show by themselves, such as a key on two partitions.
//! [`Health::with_causes`] adds what follows from who wrote them, in `producers`, `key_doubt` and `dead_letters`.
//! `finding_kind` says what each finding means for a command's exit status. What to do is left to `advice`.

mod dead_letters;
mod dominant_key;
mod finding;
mod finding_kind;
mod key_doubt;
mod producers;
mod scan_finding;

pub(crate) use self::dead_letters::{DeadLetterSources, DeadLetterTopic};
use self::dominant_key::DominantKey;
pub use self::finding::TopicFinding;
pub use self::finding_kind::{CheckCommand, FindingKind};
pub(crate) use self::key_doubt::KeyBytesDoubt;
pub use self::scan_finding::{ScanFinding, ScanState};
use crate::forms::{AddedPrefix, KeyFormFindings, TwoEncodings};
use crate::inference::{Inference, Verdict, count_heartbeat_keys};
use crate::key::{CdcKey, HashedForm, KeyDisplay};
use crate::observed::{
    Activity, ActivityBuilder, DeadLetterEvidence, KeyOccurrence, ObservationWindow, ObservedTopic,
    Period,
};
use crate::status::Status;

/// If so many keys have several records and each of them is on one partition, then the key decides the
/// partition. With 2 partitions, a producer that ignores keys does that once in a million topics.
const ENOUGH_REPEATED_KEYS: usize = 20;

/// A client may send fewer records without a key in one batch to one partition.
pub(crate) const MIN_RECORDS_FOR_SKEW: u64 = 100;

/// All that was found in one topic.
#[derive(Clone, Debug, Default)]
pub(crate) struct Health {
    findings: Vec<TopicFinding>,
    /// What the forms of the keys show.
    pub(crate) key_forms: KeyFormFindings,
    /// Whether the records keep the partitions of their sources, and no one partitioner explains them.
    pub(crate) dead_letter_topic: Option<DeadLetterTopic>,
    /// Whether its headers or its name show dead letters, whoever explains their partitions.
    pub(crate) has_dead_letters: bool,
    pub(crate) key_doubt: Option<KeyBytesDoubt>,
    pub(crate) dominant_key: Option<DominantKey>,
    pub(crate) is_compacted: Option<bool>,
    /// The partition that many records without a key are all on, beside others that have a key.
    pub(crate) null_key_partition: Option<u32>,
    /// The same for records with an empty key.
    pub(crate) empty_key_partition: Option<u32>,
    /// The split keys whose newest record is a tombstone, and that have a value on another partition.
    pub(crate) ineffective_tombstones: usize,
    /// The timestamp of the oldest of those tombstones, which compaction can remove first.
    pub(crate) oldest_ineffective_tombstone: Option<i64>,
    /// The split keys with a tombstone and a value whose times do not show which is newer.
    pub(crate) unordered_tombstones: usize,
    pub(crate) observation_window: Option<ObservationWindow>,
    /// The keys with several records.
    repeated_keys: usize,
    /// Whether too few keys repeat to show that the unexplained records split them.
    pub(crate) may_residual_split_keys: bool,
}

impl Health {
    /// Finds what the keys show without a partitioner. Without `shown`, no key is an example.
    pub(crate) fn from_keys(observed: &ObservedTopic, shown: Option<&KeyDisplay>) -> Self {
        let origin = observed.metadata();
        let mut health = Self {
            key_forms: KeyFormFindings::find(observed, shown),
            has_dead_letters: origin.dead_letter_evidence().is_some(),
            is_compacted: origin.is_compacted,
            observation_window: observed.observation_window(),
            repeated_keys: observed.nonempty_keys().filter(|(_, seen)| records(seen) > 1).count(),
            ..Self::default()
        };
        if health.has_dead_letters {
            // Two sources may count their ids from 1, each with its own serializer.
            health.key_forms.two_encodings.clear();
            health.key_forms.two_spellings.clear();
            health.key_forms.ambiguous_schemas.clear();
        }
        health.find_forms();
        if origin.dead_letter_evidence() == Some(DeadLetterEvidence::Headers { foreign_records: 0 })
        {
            health.add_finding(FindingKind::DeadLetters);
        } else {
            health.find_split_keys(observed);
        }
        match (observed.record_count(), observed.key_count()) {
            (0, _) => health.add_finding(FindingKind::Empty),
            (_, 0) => health.add_finding(FindingKind::NoKeys),
            _ => {}
        }
        if !origin.coverage.has_newest() {
            health.add_finding(FindingKind::NewestUnread);
        }
        health
    }

    /// Adds what follows from who wrote the topic.
    pub(crate) fn with_causes(mut self, observed: &ObservedTopic, inference: &Inference) -> Self {
        self.dead_letter_topic = DeadLetterTopic::find(observed, inference);
        match self.dead_letter_topic {
            Some(DeadLetterTopic { foreign: 0, .. }) => self.add_finding(FindingKind::DeadLetters),
            Some(_) => self.add_finding(FindingKind::MisplacedRecords),
            None if observed.record_count() == 0 => {}
            None if inference.partition_count.get() == 1 => {
                // No producer can do anything wrong here, with or without keys.
                self.findings.retain(|finding| finding.kind != FindingKind::NoKeys);
                self.add_finding(FindingKind::SeveralFit);
            }
            None => {
                if !inference.components.is_empty() {
                    self.find_producers(observed, inference);
                }
                let has_split = self.has_finding(FindingKind::SplitKeys)
                    || self.has_finding(FindingKind::HeartbeatKeys);
                self.key_doubt = KeyBytesDoubt::find(observed, inference, has_split);
                self.find_skew(observed, inference);
                self.find_changed_keys(observed);
                if let Some(kind) = self.kind_of_verdict(inference) {
                    self.add_finding(kind);
                }
            }
        }
        self
    }

    /// Adds a finding that has no keys and no time of its own.
    pub(crate) fn add_finding(&mut self, kind: FindingKind) {
        self.put(TopicFinding::new(kind, 0));
    }

    fn put(&mut self, finding: TopicFinding) {
        if !self.has_finding(finding.kind) {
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

    pub(crate) fn has_finding(&self, kind: FindingKind) -> bool {
        self.finding(kind).is_some()
    }

    pub(crate) fn has_fault(&self) -> bool {
        self.findings.iter().any(TopicFinding::is_fault)
    }

    /// Returns the bytes that were probably sent, if the dump shows other ones.
    pub(crate) const fn suspected_original_form(&self) -> Option<HashedForm> {
        if let Some(KeyBytesDoubt::OtherBytes { form, .. }) = self.key_doubt {
            Some(form)
        } else {
            None
        }
    }

    /// Counts the deletes that missed their values, on another partition or under another key form.
    pub(crate) fn total_ineffective_tombstones(&self) -> usize {
        let of_forms = self.key_forms.two_encodings.iter().map(|it| it.undead_ids);
        self.ineffective_tombstones + of_forms.max().unwrap_or(0)
    }

    /// Whether a key can get another record. Compaction hides that keys have come again.
    pub(crate) fn may_keys_repeat(&self) -> bool {
        self.repeated_keys > 0 || self.is_compacted == Some(true)
    }

    pub(crate) fn status(&self, command: CheckCommand) -> Status {
        Status::from_findings(command, self.findings.iter().map(|finding| finding.kind))
    }

    fn find_forms(&mut self) {
        let of_forms = |kind, all: &[TwoEncodings]| {
            let most = all.iter().max_by_key(|it| it.ids)?;
            let writers = most.forms.iter().filter_map(|form| form.activity);
            Some(TopicFinding::new(kind, most.ids).between(writers, self.observation_window))
        };
        let KeyFormFindings { split_inner_keys: scattered, damaged_keys, .. } = self.key_forms;
        let found = [
            (damaged_keys > 0).then(|| TopicFinding::new(FindingKind::DamagedKeys, damaged_keys)),
            of_forms(FindingKind::TwoKeyForms, &self.key_forms.two_encodings),
            of_forms(FindingKind::SimilarKeys, &self.key_forms.two_spellings),
            of_forms(FindingKind::SimilarKeys, &self.key_forms.ambiguous_schemas),
            (scattered > 0).then(|| TopicFinding::new(FindingKind::SplitWindows, scattered)),
        ];
        found.into_iter().flatten().for_each(|finding| self.put(finding));
    }

    fn find_split_keys(&mut self, observed: &ObservedTopic) {
        if KeyOccurrence::spans_partitions(observed.occurrences(b"")) {
            self.put(TopicFinding::new(FindingKind::SplitEmptyKey, 1));
        }
        // A key's first record on a second partition starts its split. The cause was last seen with the
        // key's last record outside its newest partition.
        let (mut keys, mut arrivals, mut departures) =
            (0, ActivityBuilder::default(), ActivityBuilder::default());
        for (_, seen) in observed.nonempty_keys().filter(|(key, seen)| is_split_key(key, seen)) {
            keys += 1;
            let mut places = KeyOccurrence::merge_by_partition(seen);
            let order = KeyOccurrence::compare_tombstone_to_value(&places);
            if order.is_some_and(|order| order.is_gt()) {
                self.ineffective_tombstones += 1;
                let deleted_at = places.iter().filter_map(|on| on.last().timestamp).max();
                self.oldest_ineffective_tombstone =
                    self.oldest_ineffective_tombstone.into_iter().chain(deleted_at).min();
            }
            self.unordered_tombstones += usize::from(order.is_some_and(|it| it.is_eq()));
            places.sort_by_key(|on| on.first().timestamp);
            places.iter().skip(1).for_each(|on| arrivals.add(on));
            places.sort_by_key(|on| on.last().timestamp);
            places.iter().rev().skip(1).for_each(|on| departures.add(on));
        }
        if keys > 0 {
            let are_heartbeats = self.ineffective_tombstones + self.unordered_tombstones == 0
                && count_heartbeat_keys(observed).is_some();
            let kind =
                if are_heartbeats { FindingKind::HeartbeatKeys } else { FindingKind::SplitKeys };
            let finding = TopicFinding::new(kind, keys);
            self.put(finding.caused_by(
                departures.build(),
                arrivals.build(),
                self.observation_window,
            ));
        }
    }

    /// Finds a time after which the keys have a prefix, or the records have no keys.
    fn find_changed_keys(&mut self, observed: &ObservedTopic) {
        let Some(frame @ ObservationWindow { period: keyed, .. }) = self.observation_window else {
            return;
        };
        let from = |kind, keys, since, last| TopicFinding {
            since: Some(since),
            last_seen: Some(last),
            ..TopicFinding::new(kind, keys)
        };
        if let Some(AddedPrefix { since, id_count: ids }) = AddedPrefix::find(observed, keyed) {
            self.put(from(FindingKind::KeysGainedPrefix, ids, since, keyed.last));
        }
        let later = observed.keyless_period().filter(|it| keyed.early_end_within(*it).is_some());
        if let Some(keyless) = later.filter(|_| !frame.is_missing_newest) {
            let frame =
                ObservationWindow { period: Period { last: keyless.last, ..keyed }, ..frame };
            let keys =
                Activity::from_occurrences(observed.nonempty_keys().flat_map(|(_, seen)| seen));
            if keys.and_then(|keys| keys.is_ongoing(keyless.first, frame)) != Some(true) {
                self.put(from(FindingKind::KeysStopped, 0, keyed.last, keyless.last));
            }
        }
    }

    fn find_skew(&mut self, observed: &ObservedTopic, inference: &Inference) {
        self.dominant_key = DominantKey::find(observed, inference);
        if self.dominant_key.is_some() {
            self.add_finding(FindingKind::DominantKey);
        }

        let are_many =
            |records: u64| (MIN_RECORDS_FOR_SKEW..observed.record_count()).contains(&records);
        self.null_key_partition = observed.only_partition_of_null_keys();
        self.null_key_partition.take_if(|_| !are_many(observed.null_key_records()));
        self.empty_key_partition = observed.only_partition_of_empty_keys();
        self.empty_key_partition.take_if(|_| !are_many(observed.empty_key_records()));
        if self.null_key_partition.or(self.empty_key_partition).is_some() && inference.key_count > 0
        {
            self.add_finding(FindingKind::Skew);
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
            Verdict::Several if inference.equivalent_defaults().is_some() => return None,
            Verdict::Several => FindingKind::SeveralFit,
            Verdict::NoKeys => FindingKind::NoKeys,
            Verdict::TooFew => FindingKind::TooFewKeys,
            Verdict::Constant => FindingKind::Constant,
            Verdict::ByHand => FindingKind::OwnPartitioner,
            _ if self.has_finding(FindingKind::SplitKeys) => return None,
            _ if inference.may_hash_hidden_input() && key_decides => FindingKind::SeveralFit,
            _ if inference.may_hash_hidden_input() => FindingKind::KeyNotHashed,
            _ if key_decides => FindingKind::OwnPartitioner,
            _ => FindingKind::UnknownPartitioner,
        })
    }
}

/// Whether a key is on more than one partition, and should not be.
pub(crate) fn is_split_key(key: &[u8], seen: &[KeyOccurrence]) -> bool {
    KeyOccurrence::spans_partitions(seen) && !is_broadcast_key(key)
}

/// TiCDC sends some events to every partition on purpose.
pub(crate) fn is_broadcast_key(key: &[u8]) -> bool {
    matches!(CdcKey::parse(key), Some(CdcKey::Broadcast))
}

fn records(seen: &[KeyOccurrence]) -> u64 {
    seen.iter().map(|seen| seen.records).sum()
}
