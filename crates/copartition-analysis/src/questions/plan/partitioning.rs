//! One side of the change that `plan` examines: a partitioner together with a partition count.

use copartition::{HashedInput, PartitionCount, Partitioner, Placement, Resolved};

/// A partitioner and a partition count, which together determine the partition of each key.
#[derive(Clone, Copy, Debug)]
pub struct Partitioning {
    /// The partitioner, and the client that its name was resolved to.
    pub resolved: Resolved,
    /// The partition count.
    pub partition_count: PartitionCount,
}

impl Partitioning {
    pub(super) fn partitioner(self) -> &'static Partitioner {
        self.resolved.partitioner
    }

    /// Returns where a record with `key` goes.
    pub(super) fn place(self, key: Option<&[u8]>) -> Placement {
        self.partitioner().place_input(key, self.partition_count)
    }

    /// Returns whether the partitioner hashes something other than the record's key, as Maxwell
    /// hashes the database's name.
    pub(super) fn hashes_other_input(self) -> bool {
        self.partitioner().hashed_input() != HashedInput::Key
    }

    /// Returns whether both partitioners can hash the same bytes of a record.
    pub(super) fn may_hash_same_input(self, other: Self) -> bool {
        self.partitioner().hashed_input().can_equal(other.partitioner().hashed_input())
    }

    /// Returns whether both partitioners apply the same rule to the same input, so that only a
    /// different partition count can move a non-empty key.
    pub(super) fn has_same_rule(self, other: Self) -> bool {
        match (self.partitioner().rule(), other.partitioner().rule()) {
            (Some(rule), Some(other_rule)) => {
                rule.name() == other_rule.name() && self.may_hash_same_input(other)
            }
            _ => false,
        }
    }
}
