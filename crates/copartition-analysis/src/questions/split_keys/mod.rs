//! The `split-keys` question: finds the keys of a topic that are on more than one partition.
//!
//! This needs no partitioner. If the keys do not fit in memory, their digests still show each
//! split. If those do not fit either, the topic passes only if one rule explains every record: a
//! rule gives each key one partition.
//!
//! An *occurrence* summarizes a key's records on one partition. The keys of events that TiCDC sends
//! to every partition on purpose do not count as split.

mod report;
mod result;

use copartition::PartitionCount;

pub use self::result::{KeyPlace, SplitKey, SplitKeys, SplitTotals};
use crate::advice::{Advice, describe_notices};
use crate::analysis::Analysis;
use crate::answer::SCHEMA_VERSION;
use crate::error::Error;
use crate::health::{CheckCommand, FindingKind, Health};
use crate::inference::{Inference, infer, new_checked_topic};
use crate::key::{KeyDisplay, ShownKey};
use crate::limits::DEFAULT_KEY_MEMORY;
use crate::observed::{KeyOccurrence, ObservedTopic};
use crate::questions::doubtful_lines::{check_doubtful_lines, check_inferred_rules};
use crate::records::RecordSource;

/// The options of `split-keys`, which finds the keys that are on more than one partition.
#[derive(Clone, Debug, Default)]
pub struct SplitKeysOptions {
    /// The memory limit for keys, in bytes; [`DEFAULT_KEY_MEMORY`] by default.
    pub key_memory: Option<usize>,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

impl SplitKeysOptions {
    /// Starts an analysis of a topic with this many partitions.
    ///
    /// # Errors
    ///
    /// Never fails, because all values of these options are valid.
    pub fn start(self, partitions: PartitionCount) -> Result<SplitKeysAnalysis, Error> {
        let key_memory = self.key_memory.unwrap_or(DEFAULT_KEY_MEMORY);
        let observed = new_checked_topic(partitions, usize::MAX, key_memory);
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
        let Self { options, observed } = self;
        check_doubtful_lines(&observed, CheckCommand::SplitKeys)?;
        let result = find_split_keys(&observed, &options.key_display);
        // The report names partitioners only as the causes of a fault.
        if result.totals.passed == Some(false) {
            check_inferred_rules(&observed)?;
        }
        Ok(result)
    }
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
    let mut keys: Vec<_> = observed.split_keys().collect();
    if observed.is_empty_key_split() {
        keys.push((b"", observed.empty_key_occurrences()));
    }
    keys.sort_unstable_by_key(|(key, _)| *key);
    let split: Vec<SplitKey> = keys
        .iter()
        .map(|(key, occurrences)| describe_split_key(key, occurrences, observed, key_display))
        .collect();

    // Inferring the partitioners takes time, so do it only if keys were dropped, or if there is
    // something to explain: a fault, or heartbeat keys, which are sent to every partition.
    let mut health = Health::from_keys(observed, Some(key_display));
    let needs_causes = health.has_fault() || health.has_finding(FindingKind::HeartbeatKeys);
    let inference = (needs_causes || observed.census().is_some()).then(|| infer(observed));
    let (mut advice, mut notices) = (Advice::default(), Vec::new());
    if needs_causes && let Some(inference) = &inference {
        health = health.with_causes(observed, inference);
        advice = Advice::new(observed, inference, &health);
        notices = describe_notices(inference, &health);
    } else if let Some(inference) = &inference {
        health.rule_out_unchecked_splits(inference);
    }

    let split_key_count = if observed.are_split_keys_sampled() {
        observed.key_counts().split.count + usize::from(observed.is_empty_key_split())
    } else {
        split.len()
    };
    let undead_keys = split.iter().filter(|key| key.has_ineffective_tombstone).count();
    let undecided_keys =
        keys.iter().filter(|(_, occurrences)| has_undecided_tombstone(occurrences)).count();
    let all_keys = observed.distinct_key_count();
    let totals = SplitTotals {
        partitions: observed.partition_count().get(),
        records: observed.record_count(),
        null_key_records: observed.null_key_records(),
        sampled: observed.is_sampled(),
        misplaced_records: inference
            .and_then(|inference| count_misplaced_records(observed, &inference)),
        keys: all_keys.count,
        split_keys: split_key_count,
        keys_estimated: all_keys.is_estimate,
        split_sampled: observed.are_split_keys_sampled() && split_key_count > 0,
        undead_keys: observed.extrapolate_split_keys(undead_keys).count,
        undecided_tombstones: observed.extrapolate_split_keys(undecided_keys).count,
        ids_in_two_forms: health.key_forms.ids_in_two_forms.clone(),
        ids_in_two_spellings: health.key_forms.ids_in_two_spellings.clone(),
        split_inner_keys: health.key_forms.split_inner_keys.count,
        passed: health.status(CheckCommand::SplitKeys).passed(),
    };

    let is_missing_keys = totals.split_keys == 0 && health.completeness.is_missing_keys();
    SplitKeys {
        health,
        advice,
        notices,
        schema: SCHEMA_VERSION,
        totals,
        split,
        partition_records: observed.partition_records().to_vec(),
        is_missing_keys,
        is_memory_full: observed.is_memory_full(),
        key_display: *key_display,
    }
}

/// Counts the records, inside and outside the sample, that deviate from the dominant rule.
///
/// Returns `None` unless keys were dropped and one rule explains nearly all records. Also returns
/// `None` if a count of 0 would not prove that no key is split: the source itself skipped keys, or
/// the empty key is split.
fn count_misplaced_records(observed: &ObservedTopic, inference: &Inference) -> Option<u64> {
    /// A rule is dominant if at most one record in this many deviates from it.
    const MIN_RECORDS_PER_MISPLACED: u64 = 10;

    if observed.census().is_none() || observed.is_source_sampled() || observed.is_empty_key_split()
    {
        return None;
    }
    let max_misplaced = observed.keyed_record_count() / MIN_RECORDS_PER_MISPLACED;
    inference.misplaced_records.filter(|misplaced| *misplaced <= max_misplaced)
}

/// Returns whether a split key has a tombstone and a value whose timestamps do not show which is
/// newer.
fn has_undecided_tombstone(occurrences: &[KeyOccurrence]) -> bool {
    let per_partition = KeyOccurrence::merge_by_partition(occurrences);
    KeyOccurrence::compare_tombstone_to_value(&per_partition).is_some_and(|order| order.is_eq())
}

/// Describes a split key's records on each partition.
fn describe_split_key(
    key: &[u8],
    occurrences: &[KeyOccurrence],
    observed: &ObservedTopic,
    key_display: &KeyDisplay,
) -> SplitKey {
    let partly_known = observed.partly_known_partition(key);
    let per_partition = KeyOccurrence::merge_by_partition(occurrences);
    let to_key_place = |occurrence: &KeyOccurrence| KeyPlace {
        partition: occurrence.partition,
        records: occurrence.records,
        partial: partly_known == Some(occurrence.partition),
        last_offset: occurrence.last().offset,
        last_timestamp: occurrence.last().timestamp,
        last_is_tombstone: occurrence.last().tombstone,
    };
    SplitKey {
        key: ShownKey::new(Some(key), key_display),
        has_ineffective_tombstone: KeyOccurrence::compare_tombstone_to_value(&per_partition)
            .is_some_and(|order| order.is_gt()),
        locations: per_partition.iter().map(to_key_place).collect(),
    }
}
