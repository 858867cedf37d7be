//! The records that no part of a mixture explains.

use std::collections::HashSet;

use copartition::{PartitionCount, Rule};

use super::hypothesis::{Hypothesis, of_key_parts, simple};
use super::{MAX_P_VALUE, Pair, Part, explains, heartbeat, only_partition, significance};
use crate::observed::{Activity, KeyOccurrence, ObservedTopic, Period};

/// What the records that no part explains have in common.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Residual {
    pub(crate) key_count: usize,
    /// The partition that all of them are on, if that is no coincidence.
    pub(crate) only_partition: Option<u32>,
    /// Whether they are all on one partition of a sample that has too few other partitions of their time.
    pub(crate) is_undersampled: bool,
    /// Whether each of their keys is on every partition about equally.
    pub(crate) are_heartbeats: bool,
    /// A common rule that fits all of them, although they are too few to be a part.
    pub(crate) probable_rule: Option<&'static Rule>,
    pub(crate) activity: Option<Activity>,
}

impl Residual {
    pub(super) fn from_pairs(pairs: &[&Pair<'_>], observed: &ObservedTopic) -> Self {
        let activity =
            Activity::from_occurrences(pairs.iter().flat_map(|pair| pair.seen.iter().copied()));
        let by_accident =
            f64::from(observed.partition_count().get()).powf(1.0 - pairs.len() as f64);
        let partition = only_partition(pairs).filter(|_| by_accident <= MAX_P_VALUE);
        let is_one_stretch = partition.is_some()
            && observed.metadata().is_partial
            && !activity.is_some_and(|it| were_most_partitions_read(it.period, observed));
        Self {
            key_count: pairs.chunk_by(|one, other| one.key == other.key).count(),
            only_partition: partition.filter(|_| !is_one_stretch),
            is_undersampled: is_one_stretch,
            are_heartbeats: heartbeat::among(pairs, observed).is_some(),
            probable_rule: probable_rule(pairs, observed.partition_count())
                .filter(|_| partition.is_none()),
            activity,
        }
    }
}

/// Any producer seems to write one partition, if only that partition was read at its time.
fn were_most_partitions_read(period: Period, observed: &ObservedTopic) -> bool {
    let is_in_period = |seen: &&KeyOccurrence| {
        let mut times = [seen.first(), seen.last()].into_iter().filter_map(|it| it.timestamp);
        times.any(|time| (period.first..=period.last).contains(&time))
    };
    let seen = observed.unsorted_keys().flat_map(|(_, seen)| seen);
    let read: HashSet<u32> = seen.filter(is_in_period).map(|seen| seen.partition).collect();
    read.len() * 2 > observed.partition_count().get() as usize
}

/// Finds a rule over a part of the key that fits all pairs that `parts` do not explain.
///
/// Three tenants with 20 keys each are enough, although they prove nothing. Keys that all start with
/// `order-` are not, because some rule fits any one partition.
pub(super) fn find_possible_key_part(
    pairs: &[Pair<'_>],
    parts: &[Part],
    n: PartitionCount,
) -> Option<&'static Rule> {
    let is_unexplained =
        |pair: &&Pair<'_>| !parts.iter().any(|part| part.explains(pair.key, pair.partition));
    let pairs: Vec<_> = pairs.iter().filter(is_unexplained).collect();
    let min_groups = if only_partition(&pairs).is_some() { 3 } else { 2 };
    let fits = |hypothesis: &Hypothesis| {
        pairs.iter().all(|pair| explains(hypothesis, pair))
            && (min_groups..=pairs.len() / 2).contains(&hypothesis.inputs(&pairs))
    };
    of_key_parts(&pairs, n).into_iter().find(fits).map(|hypothesis| hypothesis.rule)
}

/// Only the few common rules are tried, so that fewer keys are evidence than for a part.
fn probable_rule(pairs: &[&Pair<'_>], n: PartitionCount) -> Option<&'static Rule> {
    let common: Vec<_> = simple(pairs, n).into_iter().filter(Hypothesis::is_common).collect();
    let fit = common.iter().find(|it| pairs.iter().all(|pair| explains(it, pair)))?;
    (significance::of_inputs(common.len(), fit.inputs(pairs), n) <= MAX_P_VALUE).then_some(fit.rule)
}
