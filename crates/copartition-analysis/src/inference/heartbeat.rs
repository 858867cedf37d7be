//! Recognizes the few keys that a producer sends to every partition on purpose, such as a heartbeat.

use super::Pair;
use crate::observed::{KeyOccurrence, ObservedTopic};

/// If more than one in so many keys are on every partition, a producer rather ignores its keys.
const HEARTBEAT_ONE_IN: usize = 10;
/// A key with fewer records can reach all of three or four partitions by a few misplaced records.
const LEAST_RECORDS: u64 = 6;

/// Counts the split keys, if they are few and each is on every partition about equally.
pub(crate) fn count_heartbeat_keys(observed: &ObservedTopic) -> Option<usize> {
    let split = observed.nonempty_keys().filter(|(_, seen)| KeyOccurrence::spans_partitions(seen));
    count_if_few(split.map(|(_, seen)| is_heartbeat(seen, observed)), observed)
}

/// Counts the keys of these pairs under the same condition.
pub(super) fn among(pairs: &[&Pair<'_>], observed: &ObservedTopic) -> Option<usize> {
    let is_one = |of_key: &[&Pair<'_>]| match of_key.first().map(|it| observed.occurrences(it.key))
    {
        // The sample lacks this key, so its records on the partition of the main rule are not known.
        None | Some([]) => {
            let records: Vec<u64> = of_key.iter().map(|pair| pair.records).collect();
            are_even(&records, observed.partition_count().get() - 1, observed)
        }
        Some(seen) => is_heartbeat(seen, observed),
    };
    count_if_few(pairs.chunk_by(|one, other| one.key == other.key).map(is_one), observed)
}

fn count_if_few(
    mut are_heartbeats: impl Iterator<Item = bool>,
    observed: &ObservedTopic,
) -> Option<usize> {
    let keys = are_heartbeats.try_fold(0, |keys, is_heartbeat| is_heartbeat.then_some(keys + 1))?;
    (1..=observed.key_count() / HEARTBEAT_ONE_IN).contains(&keys).then_some(keys)
}

fn is_heartbeat(seen: &[KeyOccurrence], observed: &ObservedTopic) -> bool {
    let records: Vec<u64> =
        KeyOccurrence::merge_by_partition(seen).iter().map(|on| on.records).collect();
    are_even(&records, observed.partition_count().get(), observed)
}

/// Whether this many partitions have about the same number of records. It takes three, because two
/// partitioners can put a key on two.
fn are_even(records: &[u64], partitions: u32, observed: &ObservedTopic) -> bool {
    // The fullest partition is left out, because a copy of the topic puts all old heartbeats there.
    let mut sorted = records.to_vec();
    sorted.sort_unstable();
    let [least, .., most, _] = sorted.as_slice() else { return false };
    records.len() == partitions as usize
        && least.saturating_mul(partitions.into()) >= LEAST_RECORDS
        // The stretches of a sample cover different times on each partition.
        && (most - least <= least / 2 || observed.metadata().is_partial)
}
