//! Tracks in constant memory whether some records, such as those with a null key, share a
//! partition.

/// Whether a set of records is on no partition, on one, or on several.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum PartitionSpread {
    /// No record was added.
    #[default]
    Empty,
    /// All records are on this partition.
    One(u32),
    /// The records are on at least two partitions.
    Several,
}

impl PartitionSpread {
    /// Adds a record that is on `partition`.
    pub(crate) fn add(&mut self, partition: u32) {
        *self = match *self {
            Self::Empty => Self::One(partition),
            Self::One(previous) if previous == partition => Self::One(partition),
            Self::One(_) | Self::Several => Self::Several,
        };
    }

    /// Returns the partition if there is exactly one.
    pub(super) const fn only_partition(self) -> Option<u32> {
        match self {
            Self::One(partition) => Some(partition),
            Self::Empty | Self::Several => None,
        }
    }
}
