//! Counts the records that each partition gets on one side of a change, to find the fullest one.

use copartition::{PartitionCount, Placement};

use crate::limits::MAX_COUNTED_PARTITIONS;

/// The number of records per partition. Records that get no partition are not counted.
#[derive(Clone)]
pub(super) struct PartitionLoad {
    /// Indexed by partition. It is empty if there are more than [`MAX_COUNTED_PARTITIONS`].
    records: Vec<u64>,
}

impl PartitionLoad {
    pub(super) fn new(partition_count: PartitionCount) -> Self {
        let count = partition_count.get();
        let length = if count <= MAX_COUNTED_PARTITIONS { count as usize } else { 0 };
        Self { records: vec![0; length] }
    }

    pub(super) fn add(&mut self, placement: Placement, records: u64) {
        if let Placement::Partition(partition) = placement
            && let Some(count) = self.records.get_mut(partition as usize)
        {
            *count = count.saturating_add(records);
        }
    }

    /// Returns the fullest partition's share of the counted records, or `None` if there are none.
    pub(super) fn fullest_share(&self) -> Option<f64> {
        let max = *self.records.iter().max()?;
        let total = self.records.iter().copied().fold(0, u64::saturating_add);
        (total > 0).then(|| max as f64 / total as f64)
    }
}
