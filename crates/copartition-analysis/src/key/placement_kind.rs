//! The outcome of placing a key, as results name it.

use copartition::Placement;

use crate::names::named_enum;

named_enum! {
    /// What a client does with a record, without the number of the partition.
    pub enum PlacementKind {
        /// The key determines the partition.
        Partition = "partition",
        /// The client chooses a partition when it sends the record.
        Unassigned = "unassigned",
        /// The client rejects the record.
        Refused = "refused",
        /// The key does not contain what the client hashes.
        Unknown = "unknown",
    }
}

impl From<Placement> for PlacementKind {
    fn from(placement: Placement) -> Self {
        match placement {
            Placement::Partition(_) => Self::Partition,
            Placement::Unassigned => Self::Unassigned,
            Placement::Refused => Self::Refused,
        }
    }
}
