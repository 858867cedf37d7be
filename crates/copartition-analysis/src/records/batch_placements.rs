use copartition::{HashedInput, PartitionCount, Partitioner, Placement, UNASSIGNED};

use super::Batch;

/// Places the keys of a batch all at once.
#[derive(Default)]
pub(crate) struct BatchPlacements {
    partitions: Vec<i32>,
}

impl BatchPlacements {
    /// Places every key of a batch; none if the client refuses one of them. Placing the keys one by
    /// one then finds it. None are placed either if the client hashes something else than the key.
    pub(crate) fn compute(
        &mut self,
        batch: &Batch,
        partitioner: &Partitioner,
        count: PartitionCount,
    ) {
        if partitioner.hashed_input() != HashedInput::Key {
            return self.clear();
        }
        self.partitions.resize(batch.len(), UNASSIGNED);
        let keys = batch.keys();
        let placed =
            keys.and_then(|keys| partitioner.place_batch(&keys, count, &mut self.partitions));
        if placed.is_err() {
            self.clear();
        }
    }

    /// Forgets all partitions, so that each key is placed by itself.
    pub(crate) fn clear(&mut self) {
        self.partitions.clear();
    }

    /// Returns where the key of a row goes; `None` if it must be placed by itself.
    #[inline]
    pub(crate) fn get(&self, row: usize) -> Option<Placement> {
        let partition = *self.partitions.get(row)?;
        let partition = u32::try_from(partition).map(Placement::Partition);
        Some(partition.unwrap_or(Placement::Unassigned))
    }
}
