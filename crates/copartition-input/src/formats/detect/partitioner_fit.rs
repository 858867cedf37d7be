//! Checks of sampled keys against their recorded partitions, for cases that [`RuleFit::find`] does
//! not cover: samples too small to be significant, and topics with a custom partitioner.
//!
//! An *observation* is a key together with the partition on which it was recorded.

use std::collections::HashMap;

use copartition::{PartitionCount, Rule};
use copartition_analysis::RuleFit;

use super::sample::SampledKeys;
use crate::formats::first_records::MIN_EXPLAINED_KEYS;

/// Largest probability that repeated keys have the same partitions by coincidence, at which the
/// keys still count as determining their partitions. A lower value needs more repeated keys.
const MAX_COINCIDENCE_PROBABILITY: f64 = 1e-6;

/// Returns the sampled keys that have a partition, each with that partition.
pub(super) fn observations(keys: &SampledKeys) -> Vec<(&[u8], u32)> {
    keys.iter().filter_map(|(key, partition)| Some((key.as_slice(), (*partition)?))).collect()
}

/// Returns whether there are observations and Java's default partitioner explains all of them,
/// however few. Without a `partition_count`, the highest observed partition is taken as the last.
pub(super) fn fits_java(
    observations: &[(&[u8], u32)],
    partition_count: Option<PartitionCount>,
) -> bool {
    java_rule().is_some_and(|java| fits_rule(java, observations, partition_count))
}

/// Returns whether there are observations and the default partitioner of Java, librdkafka or Sarama
/// explains all of them, however few.
pub(super) fn fits_common_client(
    observations: &[(&[u8], u32)],
    partition_count: Option<PartitionCount>,
) -> bool {
    ["java", "librdkafka", "sarama"]
        .into_iter()
        .filter_map(|client| copartition::resolve(client).ok()?.partitioner.rule())
        .any(|rule| fits_rule(rule, observations, partition_count))
}

fn fits_rule(
    rule: &Rule,
    observations: &[(&[u8], u32)],
    partition_count: Option<PartitionCount>,
) -> bool {
    let Some(max_partition) = observations.iter().map(|(_, partition)| *partition).max() else {
        return false;
    };
    let count = partition_count.or(PartitionCount::new(max_partition.saturating_add(1)));
    count.is_some_and(|count| {
        observations.iter().all(|(key, partition)| rule.partition(key, count) == *partition)
    })
}

/// Returns whether keys recur, always on the same partition, and too often for a coincidence. That
/// confirms the columns of a topic with a custom partitioner.
///
/// With 10 equally full partitions, seven keys that each recur on their partition are enough. A
/// single key on two partitions rules it out. Consecutive repetitions of a key count only once.
pub(super) fn keys_determine_partitions(observations: &[(&[u8], u32)]) -> bool {
    let mut records = observations.to_vec();
    records.dedup();

    let mut partition_by_key = HashMap::new();
    let mut probability = 1.0;
    for (key, partition) in &records {
        // A randomly placed record lands on a partition with that partition's share of records.
        let partition_fraction = || {
            let count = records.iter().filter(|(_, other)| other == partition).count();
            count as f64 / records.len() as f64
        };
        match partition_by_key.insert(key, partition) {
            Some(previous) if previous != partition => return false,
            Some(_) => probability *= partition_fraction(),
            None => {}
        }
    }
    probability <= MAX_COINCIDENCE_PROBABILITY
}

/// Returns the rule of the Java client's default partitioner.
pub(super) fn java_rule() -> Option<&'static Rule> {
    copartition::resolve("java").ok()?.partitioner.rule()
}

/// Describes a fit, as in "murmur2 explains the partitions of 98 of 100 sampled keys".
///
/// A second rule is left out if it adds so few keys that one of the many rules fits them by chance.
pub(super) fn describe_fit(fit: &RuleFit) -> String {
    let mut rules: Vec<_> = fit.rules.iter().map(|rule| rule.name()).collect();
    let (mut explained, checked) = (fit.explained, fit.checked);
    if rules.len() > 1 && explained - fit.explained_by_first < MIN_EXPLAINED_KEYS {
        rules.truncate(1);
        explained = fit.explained_by_first;
    }
    let verb = if rules.len() == 1 { "explains" } else { "explain" };
    format!(
        "{} {verb} the partitions of {explained} of {checked} sampled keys",
        rules.join(" and ")
    )
}
