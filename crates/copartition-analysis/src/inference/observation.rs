//! The unit of evidence for the inference: one distinct key on one partition.
//!
//! The records of a key are not independent evidence, because a partitioner sends all of them to
//! one partition. So the tests count observations, and only the reported shares count records.
//!
//! Lists of observations are sorted by key, so the observations of one key are adjacent.

use hashbrown::HashMap;

use crate::limits::{MAX_HASHED_BYTES, MAX_HASHED_KEY_BYTES};
use crate::observed::{Activity, KeyOccurrence, ObservedTopic, Span};
use crate::sampling::offset_in_run;

/// The most observations that are kept of one key. This many partitions already show that the
/// producer ignores the key.
const MAX_PARTITIONS_PER_KEY: usize = 1000;

/// The size of the sample against which every hypothesis is tested.
///
/// It is enough to find two partitioners that each wrote half of a topic with 2 partitions, and a
/// partitioner that wrote a sixth of a topic with 25. A larger sample finds smaller components, and
/// takes longer.
pub(super) const MAX_SAMPLE_SIZE: usize = 256;

/// One distinct key on one partition.
pub(super) struct Observation<'a> {
    pub(super) key: &'a [u8],
    pub(super) partition: u32,
    /// The number of records with this key on this partition.
    pub(super) records: u64,
    /// The offsets and times of those records, with one entry per label.
    pub(super) occurrences: Vec<&'a KeyOccurrence>,
}

impl<'a> Observation<'a> {
    /// Returns the observations of some distinct keys, sorted by key and then by partition.
    pub(super) fn from_keys(keys: &[(&'a [u8], &'a [KeyOccurrence])]) -> Vec<Self> {
        let mut observations: Vec<Self> = Vec::with_capacity(keys.len());
        let mut index_by_partition: HashMap<u32, usize> = HashMap::new();
        for &(key, occurrences) in keys {
            index_by_partition.clear();
            for occurrence in occurrences {
                let &KeyOccurrence { partition, records, .. } = occurrence;
                let is_full = index_by_partition.len() == MAX_PARTITIONS_PER_KEY;
                if is_full && !index_by_partition.contains_key(&partition) {
                    continue;
                }

                let index = *index_by_partition.entry(partition).or_insert(observations.len());
                if let Some(observation) = observations.get_mut(index) {
                    observation.records = observation.records.saturating_add(records);
                    observation.occurrences.push(occurrence);
                } else {
                    let occurrences = vec![occurrence];
                    observations.push(Self { key, partition, records, occurrences });
                }
            }
        }

        // Without this sort, the order of the records would decide what `stratified_sample` picks.
        observations.sort_unstable_by_key(|observation| (observation.key, observation.partition));
        observations
    }

    /// Returns the observations of records whose keys may repeat, sorted by key and then by
    /// partition.
    pub(super) fn from_records(
        records: impl Iterator<Item = (&'a [u8], &'a KeyOccurrence)>,
    ) -> Vec<Self> {
        let mut sorted: Vec<_> = records.collect();
        sorted.sort_by_key(|(key, occurrence)| (*key, occurrence.partition));

        let mut observations: Vec<Self> = Vec::with_capacity(sorted.len());
        for (key, occurrence) in sorted {
            let &KeyOccurrence { partition, records, .. } = occurrence;
            match observations.last_mut() {
                Some(last) if (last.key, last.partition) == (key, partition) => {
                    last.records = last.records.saturating_add(records);
                    last.occurrences.push(occurrence);
                }
                _ => observations.push(Self {
                    key,
                    partition,
                    records,
                    occurrences: vec![occurrence],
                }),
            }
        }
        observations
    }

    /// Returns when the records were written, or `None` if they have no timestamps.
    pub(super) fn period(&self) -> Option<Span> {
        Span::from_occurrences(self.occurrences.iter().copied())
    }
}

/// The stored keys that the inference hashes with every rule.
pub(super) struct HashedKeys<'a> {
    pub(super) keys: Vec<(&'a [u8], &'a [KeyOccurrence])>,
    /// Whether the observations of these keys lack some records of the non-empty keys.
    pub(super) is_sample: bool,
}

impl<'a> HashedKeys<'a> {
    /// Selects about [`ObservedTopic::MAX_INFERENCE_KEYS`] keys with [`MAX_HASHED_BYTES`] at most,
    /// by their digest.
    pub(super) fn select(observed: &'a ObservedTopic) -> Self {
        let max_keys = ObservedTopic::MAX_INFERENCE_KEYS;
        let keys = observed.nonempty_keys().filter(|(key, _)| key.len() <= MAX_HASHED_KEY_BYTES);
        let total_bytes: usize = keys.clone().map(|(key, _)| key.len()).sum();
        let interval =
            total_bytes.div_ceil(MAX_HASHED_BYTES).max(observed.key_count().div_ceil(max_keys));
        if interval <= 1 {
            let is_sample = observed.census().is_some()
                || observed.nonempty_keys().any(|(key, occurrences)| {
                    key.len() > MAX_HASHED_KEY_BYTES || has_too_many_partitions(occurrences)
                });
            return Self { keys: keys.collect(), is_sample };
        }

        // The stored keys may already be those with the smallest digests.
        let sample = observed.stored_sample().scaled_by(1.0 / interval as f64);
        Self { keys: keys.filter(|(key, _)| sample.contains_key(key)).collect(), is_sample: true }
    }
}

fn has_too_many_partitions(occurrences: &[KeyOccurrence]) -> bool {
    occurrences.len() > MAX_PARTITIONS_PER_KEY
        && KeyOccurrence::merge_by_partition(occurrences).len() > MAX_PARTITIONS_PER_KEY
}

/// Sorts and deduplicates keys with their partitions. The empty key is left out, because each
/// client treats it differently.
pub(super) fn to_distinct_observations<'a>(keys: &[(&'a [u8], u32)]) -> Vec<Observation<'a>> {
    let mut distinct: Vec<_> = keys.iter().filter(|(key, _)| !key.is_empty()).collect();
    distinct.sort_unstable();
    distinct.dedup();
    distinct
        .into_iter()
        .map(|&(key, partition)| Observation {
            key,
            partition,
            records: 1,
            occurrences: Vec::new(),
        })
        .collect()
}

/// Splits sorted observations into one slice per key.
pub(super) fn group_by_key<'a, 'b, 'key>(
    observations: &'a [&'b Observation<'key>],
) -> impl Iterator<Item = &'a [&'b Observation<'key>]> {
    observations.chunk_by(|left, right| left.key == right.key)
}

/// Returns up to [`MAX_SAMPLE_SIZE`] observations: one from each of that many runs of about equal
/// length (a stratified sample).
pub(super) fn stratified_sample<'a, 'key>(
    observations: &[&'a Observation<'key>],
) -> Vec<&'a Observation<'key>> {
    let size = observations.len().min(MAX_SAMPLE_SIZE);
    let run_start = |run_index: usize| run_index * observations.len() / size;
    (0..size)
        .filter_map(|run_index| {
            let start = run_start(run_index);
            let run_length = run_start(run_index + 1) - start;
            observations.get(start + offset_in_run(run_index, run_length)).copied()
        })
        .collect()
}

/// Returns the key and the partition of each observation.
pub(super) fn keys_with_partitions<'key>(
    observations: &[&Observation<'key>],
) -> Vec<(&'key [u8], u32)> {
    observations.iter().map(|observation| (observation.key, observation.partition)).collect()
}

/// Returns the total number of records behind the observations.
pub(super) fn count_records(observations: &[&Observation<'_>]) -> u64 {
    observations.iter().map(|observation| observation.records).sum()
}

/// Returns when the observations' records were written, or `None` if they have no timestamps.
///
/// An event can be sent long after its time, so only each partition's first record dates the start.
pub(super) fn combined_activity(observations: &[&Observation<'_>]) -> Option<Activity> {
    let occurrences = observations.iter().flat_map(|observation| &observation.occurrences);
    let mut activity = Activity::from_occurrences(occurrences.clone().copied())?;

    let mut first_records = HashMap::new();
    for occurrence in occurrences.filter(|occurrence| occurrence.first().timestamp.is_some()) {
        let first = first_records.entry(occurrence.partition).or_insert_with(|| occurrence.first());
        if occurrence.first().is_before(first) {
            *first = occurrence.first();
        }
    }
    let start = first_records.values().filter_map(|first| first.timestamp).min()?;
    activity.period.first = start.min(activity.period.last);
    Some(activity)
}

/// Returns the partition that all observations are on, or `None` unless there is exactly one.
pub(super) fn only_partition(observations: &[&Observation<'_>]) -> Option<u32> {
    let first = observations.first()?.partition;
    observations.iter().all(|observation| observation.partition == first).then_some(first)
}

/// Returns whether any key is on more than one partition.
pub(super) fn has_split_key(observations: &[&Observation<'_>]) -> bool {
    group_by_key(observations).any(|group| group.len() > 1)
}

/// The set of byte values that occur in some keys, for skipping separators that no key contains.
pub(super) struct ByteSet([bool; 256]);

impl ByteSet {
    /// Collects the bytes of the observations' keys.
    pub(super) fn from_keys(observations: &[&Observation<'_>]) -> Self {
        let mut is_present = [false; 256];
        for &byte in observations.iter().flat_map(|observation| observation.key) {
            if let Some(slot) = is_present.get_mut(usize::from(byte)) {
                *slot = true;
            }
        }
        Self(is_present)
    }

    /// Returns whether any of the keys contains `byte`.
    pub(super) fn contains(&self, byte: u8) -> bool {
        self.0.get(usize::from(byte)) == Some(&true)
    }
}
