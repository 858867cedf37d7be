//! Detects whether only one partition, or only every n-th partition, has records.
//!
//! Such a pattern points to a faulty partitioner. `skew_cause` explains the `every_nth` pattern.

use serde::Serialize;

use crate::names::named_enum;

/// A regular pattern in which partitions have records.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LoadPattern {
    /// The kind of pattern: one_partition or every_nth.
    pub name: LoadPatternKind,
    /// The first partition that has records.
    pub first: u32,
    /// The distance between partitions that have records, 2 or more; null for one_partition.
    pub step: Option<u32>,
}

named_enum! {
    /// Which partitions have records in a [`LoadPattern`].
    pub enum LoadPatternKind {
        /// A single partition.
        OnePartition = "one_partition",
        /// Partitions at a constant distance from each other.
        EveryNth = "every_nth",
    }
}

/// The number of non-empty partitions that is enough to treat a pattern as more than chance.
/// Lowering it reports patterns in smaller inputs, where more of them are coincidences.
const MIN_USED_PARTITIONS: usize = 4;

/// The number of independent placements that is enough to treat a pattern as more than chance,
/// even with fewer than [`MIN_USED_PARTITIONS`] non-empty partitions.
const MIN_PLACEMENTS: u64 = 10;

impl LoadPattern {
    /// Looks for a pattern in the record counts of a topic's partitions.
    ///
    /// `placements` is how often a partition was chosen independently: once per distinct key, and
    /// once per record without a key.
    ///
    /// With 8 partitions, records on 0, 2, 4 and 6 are a pattern. Records on 0, 2 and 4 are not,
    /// because the pattern must cover the entire topic.
    pub(super) fn detect(partition_records: &[u64], placements: u64) -> Option<Self> {
        let used_partitions: Vec<u32> = (0_u32..)
            .zip(partition_records)
            .filter(|(_, records)| **records > 0)
            .map(|(partition, _)| partition)
            .collect();
        if used_partitions.len() < MIN_USED_PARTITIONS && placements < MIN_PLACEMENTS {
            return None;
        }

        let partition_count = partition_records.len() as u32;
        match *used_partitions.as_slice() {
            [first] if partition_count > 1 => {
                Some(Self { name: LoadPatternKind::OnePartition, first, step: None })
            }
            [first, second, ..] if second - first > 1 => {
                let step = second - first;
                let expected = (first..partition_count).step_by(step as usize);
                let covers_topic = first < step && expected.eq(used_partitions.iter().copied());
                covers_topic.then_some(Self {
                    name: LoadPatternKind::EveryNth,
                    first,
                    step: Some(step),
                })
            }
            _ => None,
        }
    }
}
