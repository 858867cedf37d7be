//! Counts the moved and the misplaced records of a topic, and the load of its partitions.
//!
//! If the keys do not fit in memory, a sample of them would miss a busy key or a rare producer. So
//! each record is then counted as it is read, with the partitioners that are known by then.

use copartition::Placement;

use super::partition_load::PartitionLoad;
use super::partitioning::Partitioning;
use crate::key::HashedForm;

/// The numbers of records with a key that one change moves, or cannot explain.
#[derive(Clone)]
pub(super) struct RecordTotals {
    from: Partitioning,
    to: Partitioning,
    hashed_form: HashedForm,
    changes_rule: bool,
    pub(super) moved: u64,
    /// The records that are neither where the old partitioner puts them, nor where the new one does
    /// with the old partition count.
    pub(super) misplaced: u64,
    /// The load if the old partitioner placed every record, wherever the record really is.
    pub(super) load_before: PartitionLoad,
    pub(super) load_after: PartitionLoad,
}

impl RecordTotals {
    pub(super) fn new([from, to]: [Partitioning; 2], hashed_form: HashedForm) -> Self {
        Self {
            from,
            to,
            hashed_form,
            changes_rule: !from.has_same_rule(to),
            moved: 0,
            misplaced: 0,
            load_before: PartitionLoad::new(from.partition_count),
            load_after: PartitionLoad::new(to.partition_count),
        }
    }

    /// Returns whether both totals count the same change.
    pub(super) fn has_same_change(&self, other: &Self) -> bool {
        // A partitioner that ignores keys has no rule, so only its name can be compared.
        let is_same = |one: Partitioning, other: Partitioning| {
            one.has_same_rule(other) || one.partitioner().name() == other.partitioner().name()
        };
        is_same(self.from, other.from)
            && is_same(self.to, other.to)
            && self.to.partition_count == other.to.partition_count
            && self.hashed_form == other.hashed_form
    }

    /// Counts a number of `records` with one key. `partition` is `None` if the input has none.
    pub(super) fn add(&mut self, key: &[u8], partition: Option<u32>, records: u64) {
        let place = |side: Partitioning, partition_count| {
            self.hashed_form.place(side.partitioner(), Some(key), partition_count)
        };
        let old_count = self.from.partition_count;
        let mut origin = place(self.from, old_count);
        let destination = place(self.to, self.to.partition_count);
        self.load_before.add(origin, records);
        self.load_after.add(destination, records);

        if let Some(actual) = partition.map(Placement::Partition)
            && actual != origin
        {
            if self.changes_rule && place(self.to, old_count) == actual {
                // The record's producer already has the new partitioner.
                origin = actual;
            } else if matches!(origin, Placement::Partition(_)) {
                self.misplaced = self.misplaced.saturating_add(records);
            }
        }
        if origin != destination {
            self.moved = self.moved.saturating_add(records);
        }
    }
}
