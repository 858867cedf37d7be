//! The numbers of one key's records on each partition, which `plan` keeps for every key.

use std::collections::BTreeMap;

use copartition::Placement;

use crate::key::assigned_partition;
use crate::records::HeapBytes;

/// The record counts of one key.
///
/// Most keys are on one partition, which is stored without an allocation. The size of this type
/// decides how many keys fit in memory, so the other partitions are behind a pointer.
#[derive(Default)]
pub(super) struct KeyRecords {
    /// The number of records, including those without a known partition.
    pub(super) total: u64,
    /// The lowest partition that has records of the key, if any partition is known.
    lowest_partition: Option<u32>,
    lowest_partition_records: u64,
    /// The number of records on each higher partition.
    #[expect(clippy::box_collection, reason = "a box has a third of the size of an empty map")]
    other_partitions: Option<Box<BTreeMap<u32, u64>>>,
}

impl HeapBytes for KeyRecords {
    fn heap_bytes(&self) -> usize {
        /// The size of a `BTreeMap` node, which has room for eleven entries and a header.
        const NODE_BYTES: usize = 11 * size_of::<(u32, u64)>() + 16;
        /// The estimate assumes that nodes are about half full.
        const ENTRIES_PER_NODE: usize = 6;

        let entries = self.other_partitions.as_ref().map_or(0, |others| others.len());
        entries.div_ceil(ENTRIES_PER_NODE) * NODE_BYTES
    }
}

impl KeyRecords {
    /// Adds a number of `records`. `partition` is `None` if it is not known.
    pub(super) fn add(&mut self, partition: Option<u32>, records: u64) {
        self.total = self.total.saturating_add(records);
        let Some(partition) = partition else { return };

        let lowest = *self.lowest_partition.get_or_insert(partition);
        if partition < lowest {
            let lowest_records = std::mem::take(&mut self.lowest_partition_records);
            self.other_partitions.get_or_insert_default().insert(lowest, lowest_records);
            self.lowest_partition = Some(partition);
        }
        let count = if partition <= lowest {
            &mut self.lowest_partition_records
        } else {
            self.other_partitions.get_or_insert_default().entry(partition).or_default()
        };
        *count = count.saturating_add(records);
    }

    /// Returns each known partition with its number of records, in ascending order.
    pub(super) fn by_partition(&self) -> impl Iterator<Item = (u32, u64)> {
        let lowest = self.lowest_partition.map(|lowest| (lowest, self.lowest_partition_records));
        let others = self.other_partitions.iter().flat_map(|others| others.iter());
        lowest.into_iter().chain(others.map(|(&partition, &records)| (partition, records)))
    }

    /// Returns the number of records on the partition of `placement`, or 0 if it has none.
    pub(super) fn count_at(&self, placement: Placement) -> u64 {
        let Some(partition) = assigned_partition(placement) else { return 0 };
        if self.lowest_partition == Some(partition) {
            return self.lowest_partition_records;
        }
        let others = self.other_partitions.as_ref();
        others.and_then(|others| others.get(&partition)).copied().unwrap_or(0)
    }

    /// Counts the records that the old partitioner wrote. `old` and `new` are the key's placements
    /// by the old and the new partitioner, both with the partition count before the change.
    ///
    /// All records count if their partitions do not show which partitioner wrote them.
    pub(super) fn count_from_old_partitioner(&self, old: Placement, new: Placement) -> u64 {
        if old == new {
            return self.total;
        }

        let on_old_partition = self.count_at(old);
        let on_new_partition = self.count_at(new);
        // If the old partitioner gives the key a partition, and records are on the old or the new
        // one, it wrote those on the old one. Otherwise it may have written any record that is not
        // on the new partition.
        if matches!(old, Placement::Partition(_)) && on_old_partition + on_new_partition > 0 {
            on_old_partition
        } else {
            self.total - on_new_partition
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_equal_those_of_a_map_in_any_order() {
        for partitions in [[3, 3, 3, 3], [1, 2, 3, 1], [3, 2, 1, 3], [2, 3, 1, 2]] {
            let mut counts = KeyRecords::default();
            let mut expected = BTreeMap::new();
            counts.add(None, 100);
            for (partition, records) in partitions.into_iter().zip(1..) {
                counts.add(Some(partition), records);
                *expected.entry(partition).or_insert(0) += records;
            }

            assert_eq!(counts.total, 110);
            assert!(counts.by_partition().eq(expected.clone()));
            for partition in 0..5 {
                let records = expected.get(&partition).copied().unwrap_or(0);
                assert_eq!(counts.count_at(Placement::Partition(partition)), records);
            }
        }
    }

    #[test]
    fn a_key_on_one_partition_takes_32_bytes() {
        let mut counts = KeyRecords::default();
        counts.add(Some(7), 1);
        assert_eq!(size_of::<KeyRecords>() + counts.heap_bytes(), 32);
    }
}
