//! Chooses the verdict for a topic in which no rule explains any records.
//!
//! The producer then either ignores the keys (it uses one partition, round robin, or random
//! partitions), or it has a formula that we do not know.
//!
//! An *observation* is one distinct key on one partition. A *split key* is on several partitions,
//! and so has several observations.

use hashbrown::HashMap;

use super::observation::{Observation, count_records, group_by_key, only_partition};
use super::p_value_limits::MAX_COMPONENT_P_VALUE;
use super::verdict::Verdict;
use crate::observed::{ObservedTopic, Span};

/// Round robin requires that more than this fraction of the records are on the partition after the
/// previous record's. It is below 1 because retries disturb the order: one retry in 30 records is
/// accepted, and one in 6 is not.
const MIN_ROUND_ROBIN_FRACTION: f64 = 0.9;

/// The fewest split keys that show that keys are ignored. One or two may have been moved manually.
const MIN_SPLIT_KEYS: usize = 3;

/// The largest ratio of uninterrupted stays on a partition to interleaved stays at which keys may
/// be ignored. Random partitions give a ratio of at most 2, and this limit is twice that.
const MAX_STAYS_PER_INTERLEAVING: usize = 4;

/// If keys are ignored, they reach at least this fraction of the additional partitions that random
/// partitioning would give them. Lowering it reports more topics with split keys as ignoring keys.
const MIN_SCATTER_RATIO: f64 = 0.7;

/// Keys are few if the `n^k` ways to put them on their partitions are fewer than 2 to this power:
/// up to 63 keys on 2 partitions, 24 on 6, and 17 on 12. The inference can then miss two
/// partitioners or two partition counts, which put each key on at most two partitions.
/// `tests/README.md` of this crate has the measurement.
const FEW_KEYS_BITS: f64 = 64.0;

/// Returns the verdict and its p-value, which is 1 for [`Verdict::TooFew`], and otherwise 0 except
/// for [`Verdict::Constant`].
///
/// With two partitions, 22 keys on one partition are [`Verdict::Constant`], but 20 may be chance.
pub(super) fn choose_fallback_verdict(
    observed: &ObservedTopic,
    observations: &[&Observation<'_>],
    key_sample: Option<&[&Observation<'_>]>,
) -> (Verdict, f64) {
    let key_count = group_by_key(observations).count();
    let partitions = f64::from(observed.partition_count().get());
    let probability_of_matches = |matches: f64| partitions.powf(-matches);

    // The first key may be on any partition, and all others must match it.
    let constant_p_value = probability_of_matches(key_count.saturating_sub(1) as f64);
    if only_partition(observations).is_some() && constant_p_value <= MAX_COMPONENT_P_VALUE {
        return (Verdict::Constant, constant_p_value);
    }

    let round_robin_fraction = observed.round_robin_fraction();
    let round_robin_records = round_robin_fraction * observed.record_count() as f64;
    if round_robin_fraction > MIN_ROUND_ROBIN_FRACTION
        && probability_of_matches(round_robin_records) <= MAX_COMPONENT_P_VALUE
    {
        return (Verdict::RoundRobin, 0.0);
    }

    // These tests need every record of each key, which weighted representatives do not have.
    let observations = key_sample.unwrap_or(observations);
    let split_keys = group_by_key(observations).filter(|group| group.len() > 1).count();
    let are_keys_ignored = split_keys >= MIN_SPLIT_KEYS
        && !is_less_scattered_than_random(observations)
        && !do_keys_move_in_phases(observations);
    if !are_keys_ignored {
        return (Verdict::None, 0.0);
    }

    let may_be_two_rules = key_count as f64 * partitions.log2() < FEW_KEYS_BITS
        && group_by_key(observations).all(|group| group.len() <= 2);
    if may_be_two_rules { (Verdict::TooFew, 1.0) } else { (Verdict::KeysIgnored, 0.0) }
}

/// Returns whether split keys stay on a partition for several records, and seldom return to it.
///
/// Such keys moved at certain moments, such as deployments, and are not ignored. A key whose
/// records go to partitions 1, 1, 2, 2 has two uninterrupted stays. With 1, 2, 1, 2, both are
/// interleaved.
fn do_keys_move_in_phases(observations: &[&Observation<'_>]) -> bool {
    let mut uninterrupted = 0;
    let mut interleaved = 0;
    for group in group_by_key(observations).filter(|group| group.len() > 1) {
        let stays: Vec<Span> =
            group.iter().filter_map(|observation| observation.period()).collect();
        for stay in stays.iter().filter(|stay| stay.first < stay.last) {
            let overlaps_another = stays
                .iter()
                .any(|other| other != stay && other.first < stay.last && stay.first < other.last);
            if overlaps_another {
                interleaved += 1;
            } else {
                uninterrupted += 1;
            }
        }
    }
    // With random partitions, a key's third record lies between the other two once in three times.
    uninterrupted > MAX_STAYS_PER_INTERLEAVING * (interleaved + 1)
}

/// Returns whether the keys are on clearly fewer partitions than if each record had gone to a
/// random partition, with the topic's observed distribution.
///
/// Take 300 keys with two records each, on two partitions. Random partitioning splits about 150 of
/// them. 100 split keys are clearly fewer, and 130 are not.
fn is_less_scattered_than_random(observations: &[&Observation<'_>]) -> bool {
    let key_count = group_by_key(observations).count();
    let total_records = count_records(observations) as f64;
    let mut share_by_partition: HashMap<u32, f64> = HashMap::new();
    for observation in observations {
        *share_by_partition.entry(observation.partition).or_default() +=
            observation.records as f64 / total_records;
    }

    // A key with r records misses a partition with the probability (1 - share)^r.
    let expected_partitions = |group: &[&Observation<'_>]| -> f64 {
        let records = count_records(group) as f64;
        share_by_partition.values().map(|share| 1.0 - (1.0 - share).max(0.0).powf(records)).sum()
    };
    let expected_observations: f64 = group_by_key(observations).map(expected_partitions).sum();

    // Each key has a first partition, so only the additional partitions are compared.
    let actual_additional = (observations.len() - key_count) as f64;
    let expected_additional = expected_observations - key_count as f64;
    actual_additional < MIN_SCATTER_RATIO * expected_additional
}
