//! The weighted random choice with which [`BuiltIn`](super::BuiltIn) prefers partitions that have
//! fewer batches waiting (KIP-794).

use alloc::vec::Vec;

/// The weights of a topic's partitions, derived from the lengths of their queues.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct LoadStats {
    /// The weights of all partitions that may be chosen.
    all_partitions: WeightTable,
    /// The weights of only the partitions whose leader is in the producer's rack.
    in_rack: WeightTable,
}

impl LoadStats {
    /// Computes the weights. Returns `None` if the choice should be uniform, because there are no
    /// partitions to weight or all of the topic's partitions are equally busy.
    ///
    /// `sizes` has the queue length of each of the topic's partitions. The first `length` entries
    /// belong to the partitions in `ids`, and the rest to partitions that must not be chosen.
    pub(super) fn new(sizes: &[i32], ids: &[u32], length: usize, in_rack: &[u32]) -> Option<Self> {
        let queues = || ids.iter().copied().zip(sizes.iter().copied()).take(length);
        let (_, first_size) = queues().next()?;
        let includes_all_partitions = length == sizes.len();
        if includes_all_partitions && queues().all(|(_, size)| size == first_size) {
            return None;
        }

        // A partition's weight depends on the longest queue, so the rack needs its own table.
        Some(Self {
            all_partitions: WeightTable::new(queues()),
            in_rack: WeightTable::new(queues().filter(|(id, _)| in_rack.contains(id))),
        })
    }

    /// Returns the partition that `random` selects, from the producer's rack if the rack has any.
    pub(super) fn choose(&self, random: u32) -> Option<u32> {
        self.in_rack.choose(random).or_else(|| self.all_partitions.choose(random))
    }
}

/// A cumulative weight table for choosing a partition at random.
#[derive(Clone, Debug, PartialEq, Eq)]
struct WeightTable(Vec<WeightEntry>);

/// One partition in a [`WeightTable`].
#[derive(Clone, Debug, PartialEq, Eq)]
struct WeightEntry {
    partition: u32,
    /// The sum of this partition's weight and the weights of all entries before it.
    cumulative_weight: u64,
}

impl WeightTable {
    /// Builds the table from pairs of a partition and its queue length.
    ///
    /// The longest queue gets weight 1, and every other queue gets 1 more for each batch by which
    /// it is shorter. Queue lengths of 0, 3 and 1 give the weights 4, 1 and 3.
    fn new(queues: impl Iterator<Item = (u32, i32)> + Clone) -> Self {
        let max_size = queues.clone().map(|(_, size)| size).max().unwrap_or_default();
        let mut cumulative_weight = 0;
        let entries = queues.map(|(partition, size)| {
            cumulative_weight += u64::from(max_size.abs_diff(size)) + 1;
            WeightEntry { partition, cumulative_weight }
        });
        Self(entries.collect())
    }

    /// Returns the partition that `random` selects, or `None` if the table is empty.
    fn choose(&self, random: u32) -> Option<u32> {
        let total_weight = self.0.last()?.cumulative_weight;
        let target = u64::from(random) % total_weight;
        let index = self.0.partition_point(|entry| entry.cumulative_weight <= target);
        self.0.get(index).map(|entry| entry.partition)
    }
}
