//! Orders a record against the earlier records of its partition, without an offset per key.
//!
//! A digest has no room for an offset. But nearly every input has the records of a partition in
//! ascending or descending order, so the range of the offsets that were read so far is enough.

use crate::limits::MAX_COUNTED_PARTITIONS;

/// Where a record is in the log, compared with all records of its partition that were read before.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ReadOrder {
    After,
    Before,
    /// The input is not sorted by offset.
    Unknown,
}

/// The smallest and the largest offset that were read, indexed by partition.
#[derive(Clone, Default)]
pub(super) struct OffsetRanges(Vec<(i64, i64)>);

impl OffsetRanges {
    /// Notes a record's offset, and returns its order. Returns `None` if it has no offset.
    #[inline]
    pub(super) fn add(&mut self, partition: u32, offset: Option<i64>) -> Option<ReadOrder> {
        let (offset, index) = (offset?, partition as usize);
        if self.0.len() <= index && partition < MAX_COUNTED_PARTITIONS {
            self.0.resize(index + 1, (i64::MAX, i64::MIN));
        }
        let Some((min, max)) = self.0.get_mut(index) else { return Some(ReadOrder::Unknown) };

        let order = if offset >= *max {
            ReadOrder::After
        } else if offset <= *min {
            ReadOrder::Before
        } else {
            ReadOrder::Unknown
        };
        (*min, *max) = (offset.min(*min), offset.max(*max));
        Some(order)
    }
}
