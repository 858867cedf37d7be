//! Finds when a topic's partition count changed, as a pair of offsets on each partition.
//!
//! A change shows as two [components](crate#glossary) with the same rule and different counts. Only
//! records that fit exactly one of the two counts can locate it. `growth` later discards doubtful
//! changes.

use std::collections::BTreeMap;

use copartition::PartitionCount;
use serde::Serialize;

use super::log_spans::LogPosition;
use super::mixture_weights::Memberships;
use super::observation::Observation;
use crate::answer::as_json;
use crate::key::Hypothesis;

/// An increase of the partition count: partitions were added, or the records were copied from a
/// topic with fewer partitions.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct CountChange {
    /// The partition count before the change.
    #[serde(serialize_with = "as_json::count")]
    #[cfg_attr(feature = "schema", schemars(with = "u32"))]
    pub from: PartitionCount,
    /// The partition count after the change.
    #[serde(serialize_with = "as_json::count")]
    #[cfg_attr(feature = "schema", schemars(with = "u32"))]
    pub to: PartitionCount,
    /// The records just before and after the change on each partition; empty if the input has no
    /// offsets.
    pub bounds: Vec<CountBound>,
}

/// The two records of one partition between which the partition count changed.
///
/// Records are ordered by offset, because producers set the timestamps. A producer uses the old
/// count until it refreshes its metadata, so the last record with the old count can come after the
/// first record with the new count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct CountBound {
    /// The partition.
    pub partition: u32,
    /// The last record that fits only the old count; null if there is none.
    pub last_before: Option<LogPosition>,
    /// The first record that fits only the new count; null if there is none.
    pub first_after: Option<LogPosition>,
}

/// Returns the changes between the partition counts that the first component's rule was used with,
/// in ascending order. `topic_count` is the last count even if no component has it, so no component
/// may have a larger one.
///
/// `memberships` says which components explain each observation (a key on a partition). It must
/// have been built from the same `components` and `observations`, in the same order. Its
/// `exclusive_to` drops the observations that any component outside the given ones explains, and
/// keeps the unexplained ones. It gets a single index if no component has the rule with
/// `topic_count`, and the records with the new count are then among the unexplained ones.
pub(super) fn find_count_changes(
    components: &[Hypothesis],
    memberships: &Memberships,
    observations: &[&Observation<'_>],
    topic_count: PartitionCount,
) -> Vec<CountChange> {
    let Some(first) = components.first() else { return Vec::new() };
    let has_first_rule = |component: &Hypothesis| {
        component.rule.name() == first.rule.name() && component.form == first.form
    };
    let index_with_count = |count| {
        components
            .iter()
            .position(|component| has_first_rule(component) && component.partition_count == count)
    };

    let mut counts: Vec<PartitionCount> = components
        .iter()
        .filter(|component| has_first_rule(component))
        .map(|component| component.partition_count)
        .chain([topic_count])
        .collect();
    counts.sort_unstable();
    counts.dedup();

    let mut changes = Vec::new();
    for (&from, &to) in counts.iter().zip(counts.iter().skip(1)) {
        let indexes: Vec<usize> = [from, to].into_iter().filter_map(index_with_count).collect();
        let exclusive = memberships.exclusive_to(&indexes, observations);
        let bounds = find_bounds(&first.with_count(from), &first.with_count(to), exclusive);
        changes.push(CountChange { from, to, bounds });
    }
    changes
}

/// Returns, for each partition, the last record that only `old` explains and the first record that
/// only `new` explains.
fn find_bounds<'a, 'key: 'a>(
    old: &Hypothesis,
    new: &Hypothesis,
    observations: impl Iterator<Item = &'a Observation<'key>>,
) -> Vec<CountBound> {
    let mut bounds: BTreeMap<u32, CountBound> = BTreeMap::new();
    for observation in observations {
        let fits_old = old.explains(observation);
        if fits_old == new.explains(observation) {
            continue;
        }

        let partition = observation.partition;
        for occurrence in &observation.occurrences {
            let (first, last) = (occurrence.first(), occurrence.last());
            if first.offset.is_none() {
                continue;
            }
            let empty_bound = CountBound { partition, last_before: None, first_after: None };
            let bound = bounds.entry(partition).or_insert(empty_bound);
            if fits_old {
                bound.last_before = Some(bound.last_before.unwrap_or(last.into()).later(last));
            } else {
                bound.first_after = Some(bound.first_after.unwrap_or(first.into()).earlier(first));
            }
        }
    }
    bounds.into_values().collect()
}
