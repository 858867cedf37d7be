//! Computes the partitions of all keys of a [`Batch`] in one call, which is faster than one call
//! per key.
//!
//! This is only an optimization. Whenever [`BatchPlacements::get`] has no result, the caller places
//! that key individually.

use copartition::{HashedInput, PartitionCount, Partitioner, Placement, UNASSIGNED};

use super::batch::Batch;

/// The precomputed placement of each key of one batch. It is reused from batch to batch.
#[derive(Default)]
pub(crate) struct BatchPlacements {
    /// One partition or [`UNASSIGNED`] per row. Empty if the keys must be placed individually.
    partitions: Vec<i32>,
}

impl BatchPlacements {
    /// Computes the placements of a batch's keys.
    ///
    /// It stores none if the partitioner hashes something other than the key. It also stores none
    /// if the partitioner rejects a key, so that the caller finds that key's line.
    pub(crate) fn compute(
        &mut self,
        batch: &Batch,
        partitioner: &Partitioner,
        partition_count: PartitionCount,
    ) {
        if partitioner.hashed_input() != HashedInput::Key {
            self.clear();
            return;
        }

        self.partitions.resize(batch.len(), UNASSIGNED);
        let result = batch
            .keys()
            .and_then(|keys| partitioner.place_batch(&keys, partition_count, &mut self.partitions));
        if result.is_err() {
            self.clear();
        }
    }

    /// Discards the placements, so that [`get`](Self::get) returns `None` for every row.
    pub(crate) fn clear(&mut self) {
        self.partitions.clear();
    }

    /// Returns the placement of a row's key, or `None` if the caller must compute it.
    #[inline]
    pub(crate) fn get(&self, row: usize) -> Option<Placement> {
        let partition = *self.partitions.get(row)?;
        // `UNASSIGNED` is the only negative value.
        Some(u32::try_from(partition).map_or(Placement::Unassigned, Placement::Partition))
    }
}
