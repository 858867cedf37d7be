//! Recognizes the few keys that a producer deliberately sends to every partition, such as a
//! heartbeat. Such keys are split, but they are no fault.
//!
//! A key with ten records on each of a topic's twelve partitions is a heartbeat. A key that misses
//! a partition is not, and neither are keys of a topic in which most keys are on every partition.

use super::observation::{Observation, group_by_key};
use crate::observed::{KeyOccurrence, ObservedTopic};

/// A topic needs at least this many keys for each heartbeat key. If more of its keys are on every
/// partition, the producer probably ignores keys.
const MIN_KEYS_PER_HEARTBEAT: usize = 10;

/// The fewest records of a heartbeat, counted as its minimum per partition times the partitions. A
/// key with fewer can reach all of three or four partitions through a few misplaced records.
const MIN_HEARTBEAT_RECORDS: u64 = 6;

/// Returns the number of split keys, if there are a few and all of them are heartbeats.
pub(crate) fn count_heartbeat_keys(observed: &ObservedTopic) -> Option<usize> {
    let mut heartbeats = 0;
    for (key, occurrences) in observed.split_keys() {
        if !is_heartbeat(key, occurrences, observed) {
            return None;
        }
        heartbeats += 1;
    }
    let heartbeats = observed.extrapolate_split_keys(heartbeats).count;
    is_plausible_heartbeat_count(heartbeats, observed).then_some(heartbeats)
}

/// Returns whether `residual` has a few keys, all of which are heartbeats. `residual` is the
/// observations (keys on partitions) that no inferred rule explains, sorted by key.
pub(super) fn are_heartbeats(residual: &[&Observation<'_>], observed: &ObservedTopic) -> bool {
    let is_heartbeat_group = |group: &[&Observation<'_>]| {
        let Some(Observation { key, .. }) = group.first() else { return false };
        match observed.known_occurrences(key) {
            // Only the key's misplaced records were kept. The one partition that the main rule
            // gives it is therefore missing.
            [] => {
                let records = group.iter().map(|observation| observation.records).collect();
                is_spread_evenly(records, observed.partition_count().get() - 1, observed)
            }
            occurrences => is_heartbeat(key, occurrences, observed),
        }
    };
    group_by_key(residual).all(is_heartbeat_group)
        && is_plausible_heartbeat_count(group_by_key(residual).count(), observed)
}

/// Returns whether there is at least one heartbeat key, and few compared with the topic's keys.
fn is_plausible_heartbeat_count(heartbeats: usize, observed: &ObservedTopic) -> bool {
    (1..=observed.distinct_key_count().count / MIN_KEYS_PER_HEARTBEAT).contains(&heartbeats)
}

/// Returns whether one key's records are on every partition about equally.
fn is_heartbeat(key: &[u8], occurrences: &[KeyOccurrence], observed: &ObservedTopic) -> bool {
    let by_partition = KeyOccurrence::merge_by_partition(occurrences);
    // A partition whose records were not all counted is exempt like the fullest one.
    let uncounted = observed.partly_known_partition(key);
    let count_records = |occurrence: &KeyOccurrence| {
        if Some(occurrence.partition) == uncounted { u64::MAX } else { occurrence.records }
    };
    let records = by_partition.iter().map(count_records).collect();
    is_spread_evenly(records, observed.partition_count().get(), observed)
}

/// Returns whether a key is on `expected_partitions` partitions, with at most 1.5 times as many
/// records on one as on another. The fullest partition is exempt from that limit, and so is a topic
/// that was read only partly. The key also needs `MIN_HEARTBEAT_RECORDS`.
///
/// At least three partitions are required, because two partitioners can put any key on two.
fn is_spread_evenly(
    mut records_by_partition: Vec<u64>,
    expected_partitions: u32,
    observed: &ObservedTopic,
) -> bool {
    // The fullest partition is ignored, because a copy of the topic puts all old heartbeats there.
    records_by_partition.sort_unstable();
    let [min, .., max, _fullest] = records_by_partition.as_slice() else { return false };

    // A partial read covers different times on each partition, so its counts need not be even.
    let is_even = max - min <= min / 2 || observed.metadata().is_partial;
    records_by_partition.len() == expected_partitions as usize
        && min.saturating_mul(expected_partitions.into()) >= MIN_HEARTBEAT_RECORDS
        && is_even
}
