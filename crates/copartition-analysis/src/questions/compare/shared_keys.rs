//! Finds the keys that two topics share, and those of them that are not on the same partition.
//!
//! If a topic's keys do not fit in memory, the counts come from their digests. A different key can
//! then be listed only if one of the topics has kept its bytes.

use std::collections::BTreeSet;

use crate::digest::digest;
use crate::key::is_broadcast_key;
use crate::observed::{KeyLocation, KeyOccurrence, KeyStatus, ObservedTopic};

/// The numbers of non-empty keys that two topics share. Broadcast keys are left out.
#[derive(Clone, Copy, Default)]
pub(super) struct SharedKeyCounts {
    pub(super) shared: usize,
    /// The shared keys that are on the same single partition in both topics.
    pub(super) same_partition: usize,
    /// The shared keys that are on more than one partition of a topic.
    pub(super) split: usize,
}

impl SharedKeyCounts {
    /// Counts the shared keys. The counts are extrapolated if a topic's digests are sampled.
    pub(super) fn new(topics: [&ObservedTopic; 2]) -> Self {
        let [one, other] = topics;
        let mut counts = Self::default();
        match (one.census(), other.census()) {
            (Some(one), Some(other)) => {
                for (digest, location) in one.locations.iter() {
                    counts.add(Some(location), other.locations.get(digest));
                }
            }
            (None, _) => counts.add_stored_keys(one, other),
            (_, None) => counts.add_stored_keys(other, one),
        }

        if topics.into_iter().any(ObservedTopic::are_key_counts_estimated) {
            let sample = one.tracked_sample().min(other.tracked_sample());
            let max_shared = one.key_counts().distinct.count.min(other.key_counts().distinct.count);
            let shared = sample.extrapolate(counts.shared).min(max_shared);
            let different = sample.extrapolate(counts.shared - counts.same_partition).min(shared);
            let split = sample.extrapolate(counts.split).min(different);
            counts = Self { shared, same_partition: shared - different, split };
        }
        counts
    }

    fn add_stored_keys(&mut self, stored: &ObservedTopic, other: &ObservedTopic) {
        for (key, occurrences) in stored.nonempty_keys() {
            if !is_broadcast_key(key) {
                self.add(KeyLocation::from_occurrences(key, occurrences), other.locate(key));
            }
        }
    }

    /// Counts a key if it has a location in both topics.
    fn add(&mut self, one: Option<KeyLocation>, other: Option<KeyLocation>) {
        let Some((one, other)) = one.zip(other) else { return };
        let statuses = [one.status, other.status];
        if statuses.contains(&KeyStatus::Broadcast) {
            return;
        }

        let is_split = statuses.contains(&KeyStatus::Split);
        self.shared += 1;
        self.same_partition += usize::from(!is_split && one.partition == other.partition);
        self.split += usize::from(is_split);
    }
}

/// Returns the shared keys that are not on the same single partition, in ascending order, each with
/// its partitions in both topics. They may include the empty key.
pub(super) fn find_different_keys(topics: [&ObservedTopic; 2]) -> Vec<(&[u8], [Vec<u32>; 2])> {
    let is_different = |key: &&[u8]| match topics.map(|topic| topic.locate(key)) {
        [Some(one), Some(other)] => {
            one.partition != other.partition
                || [one.status, other.status].contains(&KeyStatus::Split)
        }
        _ => false,
    };

    let mut keys: Vec<&[u8]> = vec![b""];
    if let Some(complete) = topics.into_iter().find(|topic| topic.census().is_none()) {
        keys.extend(complete.nonempty_keys().map(|(key, _)| key).filter(is_different));
    } else {
        for topic in topics {
            let stored = topic.nonempty_keys().chain(topic.split_keys()).map(|(key, _)| key);
            let representatives = topic.representatives().map(|(key, _)| key);
            keys.extend(stored.chain(representatives).filter(is_different));
        }
    }
    keys.sort_unstable();
    keys.dedup();

    keys.into_iter()
        .filter(|key| !is_broadcast_key(key))
        .map(|key| (key, topics.map(|topic| find_partitions(topic, key))))
        .filter(|(_, [one, other])| {
            !one.is_empty() && !other.is_empty() && (one != other || one.len() > 1)
        })
        .collect()
}

/// Returns a key's partitions in ascending order, or none if they are not known.
fn find_partitions(topic: &ObservedTopic, key: &[u8]) -> Vec<u32> {
    let occurrences: &[KeyOccurrence] =
        if key.is_empty() { topic.empty_key_occurrences() } else { topic.known_occurrences(key) };
    let mut partitions: BTreeSet<u32> =
        occurrences.iter().map(|occurrence| occurrence.partition).collect();
    if let Some(location) = topic.census().and_then(|census| census.locations.get(digest(key)))
        && location.status != KeyStatus::Split
    {
        partitions.insert(location.partition);
    }
    partitions.into_iter().collect()
}

/// Returns the fraction of all records of `topic` whose non-empty key is not in `other`. It is an
/// estimate if `topic` has kept only a sample of its keys.
///
/// This counts weighted records and not the sampled keys, which may lack the one busy key.
pub(super) fn unshared_record_fraction(topic: &ObservedTopic, other: &ObservedTopic) -> f64 {
    let other_sample = other.tracked_sample();
    let (mut compared, mut unshared) = (0.0, 0.0);
    for (key, occurrence) in topic.representatives() {
        if other_sample.is_complete() || other_sample.contains(digest(key)) {
            compared += occurrence.records as f64;
            if other.locate(key).is_none() {
                unshared += occurrence.records as f64;
            }
        }
    }

    let keyed_fraction = topic.keyed_record_count() as f64 / topic.record_count().max(1) as f64;
    unshared / f64::max(compared, 1.0) * keyed_fraction
}
