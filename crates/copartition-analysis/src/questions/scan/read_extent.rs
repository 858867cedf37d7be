//! Describes how much of a topic a scan has read, and why the rest was not read.

use crate::records::{Coverage, HiddenOffsets};

/// How much of a topic was read, in offsets summed over all partitions. Offsets are not records:
/// compaction and transaction markers leave offsets without a record.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ReadExtent {
    /// The number of offsets that can be read.
    pub offsets: u64,
    /// How many of these were left out, because of the limits on records and bytes.
    pub skipped: u64,
    /// Further offsets, which cannot be read while a transaction before them stays open.
    pub behind_transaction: u64,
    /// Whether the limit on records was too small to reach the end of each partition.
    pub is_missing_newest: bool,
}

impl ReadExtent {
    /// Returns whether every record of the topic was read.
    pub const fn is_complete(&self) -> bool {
        self.skipped == 0 && self.behind_transaction == 0
    }

    /// Returns the gaps in what was read. The older records that a sample skips are not a gap.
    pub fn coverage(&self) -> Coverage {
        Coverage {
            hidden_offsets: HiddenOffsets::new(self.behind_transaction, self.offsets),
            is_missing_newest: self.is_missing_newest,
            ..Coverage::default()
        }
    }
}
