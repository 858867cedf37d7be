//! The range of the offsets that were read on each partition.
//!
//! It orders a record against the earlier records of its key, whose digest has no room for an
//! offset: nearly every input has a partition's records in ascending or descending order. It also
//! shows the gaps that compaction leaves, because Kafka never renumbers offsets.

use super::span::Span;
use crate::limits::MAX_COUNTED_PARTITIONS;

/// Where a record is in the log, compared with all records of its partition that were read before.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ReadOrder {
    After,
    Before,
    /// The input is not sorted by offset.
    Unknown,
}

/// The smallest and the largest offset that were read, indexed by partition.
#[derive(Clone, Default)]
pub(crate) struct OffsetRanges(Vec<Option<Span>>);

impl OffsetRanges {
    /// Notes a record's offset, and returns its order. Returns `None` if it has no offset.
    #[inline]
    pub(crate) fn add(&mut self, partition: u32, offset: Option<i64>) -> Option<ReadOrder> {
        let (offset, index) = (offset?, partition as usize);
        if self.0.len() <= index && partition < MAX_COUNTED_PARTITIONS {
            self.0.resize(index + 1, None);
        }
        let Some(range) = self.0.get_mut(index) else { return Some(ReadOrder::Unknown) };

        let order = match range {
            Some(range) if offset < range.last && offset <= range.first => ReadOrder::Before,
            Some(range) if offset < range.last => ReadOrder::Unknown,
            _ => ReadOrder::After,
        };
        Span::at(offset, 1).add_to(range);
        Some(order)
    }

    /// Returns the fraction of the offsets between each partition's first and last record that have
    /// no record, or `None` if the input has no offsets.
    pub(crate) fn missing_fraction(&self) -> Option<f64> {
        let ranges = || self.0.iter().flatten();
        let offsets: f64 = ranges().map(|range| range.length() as f64 + 1.0).sum();
        let records: f64 = ranges().map(|range| range.records as f64).sum();
        (offsets > 0.0).then(|| (1.0 - records / offsets).max(0.0))
    }
}
