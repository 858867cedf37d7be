//! Which keys of a topic are on more than one partition.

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

/// Asks which keys are on more than one partition.
#[derive(Clone, Debug, Default)]
pub struct SplitKeysOptions {
    /// The most memory for keys in bytes; [`DEFAULT_KEY_MEMORY`] by default.
    pub key_memory: Option<usize>,
    /// The most keys to keep; by default all that fit in this memory.
    pub max_keys: Option<usize>,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

impl SplitKeysOptions {
    /// Starts with no records of a topic with this many partitions.
    ///
    /// If the keys do not fit in memory, all records are also compared with the rule that placed the
    /// first ones. So a healthy topic of any size gets a sure answer.
    ///
    /// # Errors
    ///
    /// None: all values of these options are valid.
    pub fn start(self, partitions: PartitionCount) -> Result<SplitKeysAnalysis, Error> {
        let key_memory = self.key_memory.unwrap_or(DEFAULT_KEY_MEMORY);
        let max_keys = self.max_keys.unwrap_or(usize::MAX);
        let observed = ObservedTopic::with_memory_limit(partitions, max_keys, key_memory)
            .with_outlier_tracking(fitting_rule);
        Ok(SplitKeysAnalysis { options: self, observed })
    }
}

/// Reads the records for [`SplitKeysOptions`].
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

/// A rule that fits nearly all keys. It need not be the producers' own: any rule gives a key one partition.
fn fitting_rule(observed: &ObservedTopic) -> Option<(&'static Rule, HashedForm)> {
    const TRIED_KEYS: usize = 200;
    const LONGEST_KEY: usize = 4096;
    let tried = observed.unsorted_keys().step_by(observed.key_count() / TRIED_KEYS + 1);
    let tried: Vec<_> = tried.filter(|(key, _)| key.len() <= LONGEST_KEY).collect();
    let form = InternalKeyLayout::detect_hashed_form(observed);
    RULES.iter().map(|rule| (*rule, form)).find(|(rule, form)| {
        let fitting = tried.iter().filter(|(key, seen)| {
            let partition = form.partition(rule, key, observed.partition_count());
            seen.iter().any(|seen| Some(seen.partition) == partition)
        });
        fitting.count() * 10 > tried.len() * 9
    })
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
pub fn find_split_keys(observed: &ObservedTopic, shown: &KeyDisplay) -> SplitKeys {
    let keys = observed.sorted_keys_where(|seen| seen.len() > 1);
    let split: Vec<SplitKey> =
        keys.iter().filter_map(|(key, seen)| split_key(key, seen, shown)).collect();
    let mut health = Health::from_keys(observed, Some(shown));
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
        misplaced_records: observed
            .outliers()
            .filter(|_| observed.is_memory_full() && !observed.is_source_sampled())
            .filter(|_| !observed.is_empty_key_split())
            .map(|(_, rest)| rest.record_count()),
        keys: observed.key_count(),
        split_keys: split.len(),
        undead_keys: split.iter().filter(|key| key.undead).count(),
        undecided_keys: keys.iter().filter(|(key, seen)| is_undecided(key, seen)).count(),
        two_encodings: health.key_forms.two_encodings.clone(),
        two_spellings: health.key_forms.two_spellings.clone(),
        split_inner_keys: health.key_forms.split_inner_keys,
        passed: None,
    };
    let per_partition = observed.partition_records().to_vec();
    let lacks_keys = totals.sampled && split.is_empty() && totals.misplaced_records != Some(0);
    let coverage = Coverage { is_missing_keys: lacks_keys, ..observed.metadata().coverage };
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
        per_partition,
        is_memory_full: observed.is_memory_full(),
        shown: *shown,
    }
}

/// Returns whether a split key has a delete and a value whose timestamps do not show which is newer.
fn is_undecided(key: &[u8], seen: &[KeyOccurrence]) -> bool {
    is_split_key(key, seen)
        && KeyOccurrence::compare_tombstone_to_value(&KeyOccurrence::merge_by_partition(seen))
            .is_some_and(|order| order.is_eq())
}

fn split_key(key: &[u8], seen: &[KeyOccurrence], shown: &KeyDisplay) -> Option<SplitKey> {
    if !is_split_key(key, seen) {
        return None;
    }
    let places = KeyOccurrence::merge_by_partition(seen);
    let place = |on: &KeyOccurrence| KeyPlace {
        partition: on.partition,
        records: on.records,
        last_offset: on.last().offset,
        last_timestamp: on.last().timestamp,
        last_is_tombstone: on.last().tombstone,
    };
    Some(SplitKey {
        key: ShownKey::new(Some(key), shown),
        undead: KeyOccurrence::compare_tombstone_to_value(&places)
            .is_some_and(|order| order.is_gt()),
        lies_on: places.iter().map(place).collect(),
    })
}
