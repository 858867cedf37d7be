//! Which keys of a topic are on more than one partition.

mod answer;
mod report;

use copartition::{PartitionCount, RULES, Rule};

pub use self::answer::{KeyPlace, SplitKey, SplitKeys, SplitTotals};
use crate::advice::{Advice, notice_facts};
use crate::analysis::Analysis;
use crate::answer::SCHEMA;
use crate::error::Error;
use crate::forms::KeyLayout;
use crate::health::{Check, FindingKind, Health, is_split};
use crate::inference::infer_from_sample;
use crate::key::{HashedForm, Shown, ShownKey};
use crate::limits::KEY_MEMORY;
use crate::observed::{Observed, Seen};
use crate::records::{Coverage, Source};

/// Asks which keys are on more than one partition.
#[derive(Clone, Debug, Default)]
pub struct SplitKeysOptions {
    /// The most memory for keys in bytes; [`KEY_MEMORY`] by default.
    pub key_memory: Option<usize>,
    /// The most keys to keep; by default all that fit in this memory.
    pub max_keys: Option<usize>,
    /// How keys are shown.
    pub shown: Shown,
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
        let key_memory = self.key_memory.unwrap_or(KEY_MEMORY);
        let max_keys = self.max_keys.unwrap_or(usize::MAX);
        let observed = Observed::within(partitions, max_keys, key_memory).with_rest(fitting_rule);
        Ok(SplitKeysAnalysis { options: self, observed })
    }
}

/// Reads the records for [`SplitKeysOptions`].
pub struct SplitKeysAnalysis {
    options: SplitKeysOptions,
    observed: Observed,
}

impl Analysis for SplitKeysAnalysis {
    type Answer = SplitKeys;

    fn add(&mut self, source: &mut dyn Source) -> Result<(), Error> {
        self.observed.add(source)
    }

    fn finish(self) -> Result<SplitKeys, Error> {
        Ok(split_keys(&self.observed, &self.options.shown))
    }
}

/// A rule that fits nearly all keys. It need not be the producers' own: any rule gives a key one partition.
fn fitting_rule(observed: &Observed) -> Option<(&'static Rule, HashedForm)> {
    const TRIED_KEYS: usize = 200;
    const LONGEST_KEY: usize = 4096;
    let tried = observed.unsorted_keys().step_by(observed.key_count() / TRIED_KEYS + 1);
    let tried: Vec<_> = tried.filter(|(key, _)| key.len() <= LONGEST_KEY).collect();
    let form = KeyLayout::hashed_form(observed);
    RULES.iter().map(|rule| (*rule, form)).find(|(rule, form)| {
        let fitting = tried.iter().filter(|(key, seen)| {
            let partition = form.partition(rule, key, observed.count());
            seen.iter().any(|seen| Some(seen.partition) == partition)
        });
        fitting.count() * 10 > tried.len() * 9
    })
}

/// Finds the keys that are on more than one partition. It needs no partitioner.
///
/// ```
/// use copartition::PartitionCount;
/// use copartition_analysis::records::LogEntry;
/// use copartition_analysis::{Observed, Shown, split_keys};
///
/// let mut observed = Observed::new(PartitionCount::try_from(6)?, usize::MAX);
/// for (key, partition) in [("user-1", 2), ("user-2", 2), ("user-1", 0)] {
///     observed.add_key(Some(key.as_bytes()), partition, 1, LogEntry::default());
/// }
/// let found = split_keys(&observed, &Shown::default());
/// assert_eq!((found.totals.keys, found.totals.split_keys), (2, 1));
/// assert_eq!(found.split[0].key.text(), "user-1");
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn split_keys(observed: &Observed, shown: &Shown) -> SplitKeys {
    let keys = observed.keys_where(|seen| seen.len() > 1);
    let split: Vec<SplitKey> =
        keys.iter().filter_map(|(key, seen)| split_key(key, seen, shown)).collect();
    let mut health = Health::from_keys(observed, Some(shown));
    let (mut advice, mut notices) = (Advice::default(), Vec::new());
    if health.has_fault() || health.has(FindingKind::HeartbeatKeys) {
        let inference = infer_from_sample(observed);
        health = health.with_causes(observed, &inference);
        advice = Advice::new(observed, &inference, &health);
        notices = notice_facts(&inference, &health);
    }
    let mut totals = SplitTotals {
        partitions: observed.count().get(),
        records: observed.records(),
        null_key_records: observed.null_key_records(),
        sampled: observed.is_sampled(),
        misplaced_records: observed
            .rest()
            .filter(|_| observed.is_full() && !observed.is_sample_of_source())
            .filter(|_| !observed.is_empty_key_split())
            .map(|(_, rest)| rest.records()),
        keys: observed.key_count(),
        split_keys: split.len(),
        undead_keys: split.iter().filter(|key| key.undead).count(),
        undecided_keys: keys.iter().filter(|(key, seen)| is_undecided(key, seen)).count(),
        two_encodings: health.forms.two_encodings.clone(),
        two_spellings: health.forms.two_spellings.clone(),
        split_inner_keys: health.forms.scattered,
        passed: None,
    };
    let per_partition = observed.partition_records().to_vec();
    let lacks_keys = totals.sampled && split.is_empty() && totals.misplaced_records != Some(0);
    let coverage = Coverage { lacks_keys, ..observed.origin().coverage };
    if !coverage.is_enough() {
        health.add(FindingKind::NotChecked);
    }
    totals.passed = coverage.status(health.status(Check::SplitKeys)).passed();
    SplitKeys {
        health,
        advice,
        notices,
        schema: SCHEMA,
        totals,
        split,
        per_partition,
        is_memory_full: observed.is_full(),
        shown: *shown,
    }
}

/// Returns whether a split key has a delete and a value whose timestamps do not show which is newer.
fn is_undecided(key: &[u8], seen: &[Seen]) -> bool {
    is_split(key, seen)
        && Seen::delete_order(&Seen::by_partition(seen)).is_some_and(|order| order.is_eq())
}

fn split_key(key: &[u8], seen: &[Seen], shown: &Shown) -> Option<SplitKey> {
    if !is_split(key, seen) {
        return None;
    }
    let places = Seen::by_partition(seen);
    let place = |on: &Seen| KeyPlace {
        partition: on.partition,
        records: on.records,
        last_offset: on.last().offset,
        last_timestamp: on.last().timestamp,
        last_is_tombstone: on.last().tombstone,
    };
    Some(SplitKey {
        key: ShownKey::new(Some(key), shown),
        undead: Seen::delete_order(&places).is_some_and(|order| order.is_gt()),
        lies_on: places.iter().map(place).collect(),
    })
}
