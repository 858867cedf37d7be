//! The `split-keys` question: finds the keys of a topic that are on more than one partition.
//!
//! This needs no partitioner. If the keys do not fit in memory, only a sample is kept, which cannot
//! prove that no key is split. So every record is then also checked against a rule that fits the
//! first keys: a rule gives each key one partition, so if no record deviates, no key is split.
//!
//! An *occurrence* summarizes a key's records on one partition. In the result, `lies_on` lists a
//! key's partitions, and `undead` marks a key whose tombstone is newer than a value on another
//! partition, and so did not delete it. The keys of events that TiCDC sends to every partition on
//! purpose do not count as split (`is_split_key`).

mod report;
mod result;

use copartition::{PartitionCount, RULES, Rule};

pub use self::result::{KeyPlace, SplitKey, SplitKeys, SplitTotals};
use crate::advice::{Advice, describe_notices};
use crate::analysis::Analysis;
use crate::answer::SCHEMA_VERSION;
use crate::error::Error;
use crate::forms::InternalKeyLayout;
use crate::health::{CheckCommand, FindingKind, Health, is_split_key};
use crate::inference::infer_from_sample;
use crate::key::{HashedForm, KeyDisplay, ShownKey};
use crate::limits::DEFAULT_KEY_MEMORY;
use crate::observed::{KeyOccurrence, ObservedTopic};
use crate::records::{Coverage, RecordSource};
use crate::sampling::sample_one_in;

/// The options of `split-keys`, which finds the keys that are on more than one partition.
#[derive(Clone, Debug, Default)]
pub struct SplitKeysOptions {
    /// The memory limit for keys, in bytes; [`DEFAULT_KEY_MEMORY`] by default.
    pub key_memory: Option<usize>,
    /// The maximum number of keys to keep; by default all that fit in `key_memory`.
    pub max_keys: Option<usize>,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

impl SplitKeysOptions {
    /// Starts an analysis of a topic with this many partitions.
    ///
    /// If the keys do not fit in memory, all records are also compared with the rule that placed
    /// the first ones. So a healthy topic of any size can get a definite result, if a known rule
    /// fits its keys.
    ///
    /// # Errors
    ///
    /// Never fails, because all values of these options are valid.
    pub fn start(self, partitions: PartitionCount) -> Result<SplitKeysAnalysis, Error> {
        let key_memory = self.key_memory.unwrap_or(DEFAULT_KEY_MEMORY);
        let max_keys = self.max_keys.unwrap_or(usize::MAX);
        let observed = ObservedTopic::with_memory_limit(partitions, max_keys, key_memory)
            .with_outlier_tracking(find_dominant_rule);
        Ok(SplitKeysAnalysis { options: self, observed })
    }
}

/// A running `split-keys`: reads records, and then builds a [`SplitKeys`].
pub struct SplitKeysAnalysis {
    options: SplitKeysOptions,
    observed: ObservedTopic,
}

impl Analysis for SplitKeysAnalysis {
    type Output = SplitKeys;

    fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        self.observed.read_source(source)
    }

    fn finish(self) -> Result<SplitKeys, Error> {
        Ok(find_split_keys(&self.observed, &self.options.key_display))
    }
}

/// Finds a rule that explains nearly all keys read so far, so that later records can be checked
/// against it.
///
/// It need not be the producers' own rule. A topic that Java wrote gets murmur2, even with a few
/// misplaced keys. A topic in which Java and librdkafka each wrote half of the keys gets `None`.
fn find_dominant_rule(observed: &ObservedTopic) -> Option<(&'static Rule, HashedForm)> {
    /// At most this many keys are tried. More would cost time for every rule.
    const MAX_TRIED_KEYS: usize = 200;
    /// Longer keys are not tried, which bounds the time for hashing.
    const MAX_KEY_BYTES: usize = 4096;
    /// A rule must explain more than this percentage of the tried keys. With a lower value, a rule
    /// is accepted although more records deviate from it.
    const MIN_EXPLAINED_PERCENT: usize = 90;

    let interval = observed.key_count() / MAX_TRIED_KEYS + 1;
    let tried: Vec<_> = sample_one_in(interval, observed.unsorted_keys())
        .filter(|(key, _)| key.len() <= MAX_KEY_BYTES)
        .collect();
    let form = InternalKeyLayout::detect_hashed_form(observed);

    let rule = RULES.iter().copied().find(|rule| {
        let explained = tried.iter().filter(|(key, occurrences)| {
            let partition = form.partition(rule, key, observed.partition_count());
            occurrences.iter().any(|occurrence| Some(occurrence.partition) == partition)
        });
        explained.count() * 100 > tried.len() * MIN_EXPLAINED_PERCENT
    })?;
    Some((rule, form))
}

/// Finds the keys that are on more than one partition. It needs no partitioner.
///
/// ```
/// use copartition::PartitionCount;
/// use copartition_analysis::records::RecordMetadata;
/// use copartition_analysis::{ObservedTopic, KeyDisplay, find_split_keys};
///
/// let mut observed = ObservedTopic::new(PartitionCount::try_from(6)?, usize::MAX);
/// for (key, partition) in [("user-1", 2), ("user-2", 2), ("user-1", 0)] {
///     observed.add_key(Some(key.as_bytes()), partition, 1, RecordMetadata::default());
/// }
/// let found = find_split_keys(&observed, &KeyDisplay::default());
/// assert_eq!((found.totals.keys, found.totals.split_keys), (2, 1));
/// assert_eq!(found.split[0].key.to_text(), "user-1");
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn find_split_keys(observed: &ObservedTopic, key_display: &KeyDisplay) -> SplitKeys {
    let keys = observed.sorted_keys_where(|occurrences| occurrences.len() > 1);
    let split: Vec<SplitKey> = keys
        .iter()
        .filter_map(|(key, occurrences)| describe_split_key(key, occurrences, key_display))
        .collect();

    // Inferring the partitioners takes time, so do it only if there is something to explain: a
    // fault, or heartbeat keys, which are sent to every partition about equally.
    let mut health = Health::from_keys(observed, Some(key_display));
    let (mut advice, mut notices) = (Advice::default(), Vec::new());
    if health.has_fault() || health.has_finding(FindingKind::HeartbeatKeys) {
        let inference = infer_from_sample(observed);
        health = health.with_causes(observed, &inference);
        advice = Advice::new(observed, &inference, &health);
        notices = describe_notices(&inference, &health);
    }

    let mut totals = SplitTotals {
        partitions: observed.partition_count().get(),
        records: observed.record_count(),
        null_key_records: observed.null_key_records(),
        sampled: observed.is_sampled(),
        misplaced_records: count_misplaced_records(observed),
        keys: observed.key_count(),
        split_keys: split.len(),
        undead_keys: split.iter().filter(|key| key.undead).count(),
        undecided_keys: keys
            .iter()
            .filter(|(key, occurrences)| has_undecided_tombstone(key, occurrences))
            .count(),
        two_encodings: health.key_forms.two_encodings.clone(),
        two_spellings: health.key_forms.two_spellings.clone(),
        split_inner_keys: health.key_forms.split_inner_keys,
        passed: None,
    };

    // A sample without split keys proves nothing, unless no record at all is misplaced.
    let is_missing_keys = totals.sampled && split.is_empty() && totals.misplaced_records != Some(0);
    let coverage = Coverage { is_missing_keys, ..observed.metadata().coverage };
    if !coverage.is_complete() {
        health.add_finding(FindingKind::NotChecked);
    }
    totals.passed = coverage.adjust_status(health.status(CheckCommand::SplitKeys)).passed();
    SplitKeys {
        health,
        advice,
        notices,
        schema: SCHEMA_VERSION,
        totals,
        split,
        partition_records: observed.partition_records().to_vec(),
        is_memory_full: observed.is_memory_full(),
        key_display: *key_display,
    }
}

/// Counts the records, inside and outside the sample, that deviate from the dominant rule.
/// Returns `None` unless the keys exceeded their memory limit. Also returns `None` if a count of 0
/// would not prove that no key is split: no rule was tracked, the source itself skipped keys, or
/// the empty key is split.
fn count_misplaced_records(observed: &ObservedTopic) -> Option<u64> {
    if !observed.is_memory_full() || observed.is_source_sampled() || observed.is_empty_key_split() {
        return None;
    }
    let (_rule, outliers) = observed.outliers()?;
    Some(outliers.record_count())
}

/// Returns whether a split key has a tombstone and a value whose timestamps do not show which is
/// newer.
fn has_undecided_tombstone(key: &[u8], occurrences: &[KeyOccurrence]) -> bool {
    if !is_split_key(key, occurrences) {
        return false;
    }
    let per_partition = KeyOccurrence::merge_by_partition(occurrences);
    KeyOccurrence::compare_tombstone_to_value(&per_partition).is_some_and(|order| order.is_eq())
}

/// Describes a key's records on each partition; `None` if the key does not count as split.
fn describe_split_key(
    key: &[u8],
    occurrences: &[KeyOccurrence],
    key_display: &KeyDisplay,
) -> Option<SplitKey> {
    if !is_split_key(key, occurrences) {
        return None;
    }

    let per_partition = KeyOccurrence::merge_by_partition(occurrences);
    let to_key_place = |occurrence: &KeyOccurrence| KeyPlace {
        partition: occurrence.partition,
        records: occurrence.records,
        last_offset: occurrence.last().offset,
        last_timestamp: occurrence.last().timestamp,
        last_is_tombstone: occurrence.last().tombstone,
    };
    Some(SplitKey {
        key: ShownKey::new(Some(key), key_display),
        undead: KeyOccurrence::compare_tombstone_to_value(&per_partition)
            .is_some_and(|order| order.is_gt()),
        lies_on: per_partition.iter().map(to_key_place).collect(),
    })
}
