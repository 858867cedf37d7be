use std::collections::BTreeMap;

use copartition::PartitionCount;
use serde::Serialize;

use super::hypothesis::Hypothesis;
use super::mixture_weights::Fits;
use super::{LogPosition, Pair, explains};
use crate::answer::as_json;

/// A change to a greater partition count: partitions were added, or the records were copied from a topic
/// with fewer partitions.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct CountChange {
    /// The count before.
    #[serde(serialize_with = "as_json::count")]
    #[cfg_attr(feature = "schema", schemars(with = "u32"))]
    pub from: PartitionCount,
    /// The count after.
    #[serde(serialize_with = "as_json::count")]
    #[cfg_attr(feature = "schema", schemars(with = "u32"))]
    pub to: PartitionCount,
    /// Between which records the change is on each partition; empty without offsets.
    pub bounds: Vec<CountBound>,
}

/// Between which records of a partition the count changed.
///
/// Offsets decide, since producers set the timestamps. A producer uses the old count until it reads the
/// topic's metadata again. So the last record with the old count can come after the first with the new one.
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

/// Finds the changes between the counts of the first part's rule, up to the topic's count today.
pub(super) fn changes(
    parts: &[Hypothesis],
    fits: &Fits,
    pairs: &[&Pair<'_>],
    n: PartitionCount,
) -> Vec<CountChange> {
    let Some(first) = parts.first() else { return Vec::new() };
    let is_same =
        |part: &Hypothesis| (part.rule.name(), part.form) == (first.rule.name(), first.form);
    let mut counts: Vec<PartitionCount> =
        parts.iter().filter(|part| is_same(part)).map(|part| part.count).collect();
    counts.push(n);
    counts.sort_unstable();
    counts.dedup();
    let place = |count| parts.iter().position(|part| is_same(part) && part.count == count);
    let change = |counts: &[PartitionCount]| {
        let &[from, to] = counts else { return None };
        let [before, after] = [from, to].map(|count| Hypothesis { count, ..*first });
        let of_both: Vec<usize> = [from, to].into_iter().filter_map(place).collect();
        let bounds = bounds(&before, &after, fits.among(&of_both, pairs));
        Some(CountChange { from, to, bounds })
    };
    counts.windows(2).filter_map(change).collect()
}

fn bounds<'a, 'b: 'a>(
    before: &Hypothesis,
    after: &Hypothesis,
    pairs: impl Iterator<Item = &'a Pair<'b>>,
) -> Vec<CountBound> {
    let mut bounds: BTreeMap<u32, CountBound> = BTreeMap::new();
    for pair in pairs {
        let is_before = explains(before, pair);
        if is_before == explains(after, pair) {
            continue;
        }
        for seen in pair.seen.iter().filter(|seen| seen.first().offset.is_some()) {
            let partition = pair.partition;
            let unknown = CountBound { partition, last_before: None, first_after: None };
            let bound = bounds.entry(partition).or_insert(unknown);
            if is_before {
                let last = seen.last();
                let last = bound.last_before.map_or(last.into(), |before| before.later(last));
                bound.last_before = Some(last);
            } else {
                let first = seen.first();
                let first = bound.first_after.map_or(first.into(), |after| after.earlier(first));
                bound.first_after = Some(first);
            }
        }
    }
    bounds.into_values().collect()
}
