//! Measures how many offsets are missing between the records that were read.
//!
//! Compaction deletes records but never renumbers offsets, so many gaps are a sign of a compacted
//! topic.

use crate::records::RecordMetadata;

/// The lowest and highest offset seen on one partition, and the number of records seen there.
#[derive(Clone, Copy)]
struct OffsetRange {
    first: i64,
    last: i64,
    records: u64,
}

/// Tracks the gaps in the offsets of all partitions.
#[derive(Default)]
pub(super) struct OffsetGaps {
    /// Indexed by partition. An element is `None` until its partition has a record with an offset.
    ranges: Vec<Option<OffsetRange>>,
}

impl OffsetGaps {
    /// Adds a record's offset. A record without an offset is ignored.
    pub(super) fn add(&mut self, partition: u32, metadata: &RecordMetadata) {
        let Some(offset) = metadata.offset else { return };
        let index = partition as usize;
        if self.ranges.len() <= index {
            self.ranges.resize(index + 1, None);
        }

        if let Some(range) = self.ranges.get_mut(index) {
            let range =
                range.get_or_insert(OffsetRange { first: offset, last: offset, records: 0 });
            range.first = range.first.min(offset);
            range.last = range.last.max(offset);
            range.records += 1;
        }
    }

    /// Returns the fraction of the offsets between each partition's first and last record that have
    /// no record, or `None` if the input has no offsets.
    pub(super) fn missing_fraction(&self) -> Option<f64> {
        let ranges = || self.ranges.iter().flatten();
        let offsets: f64 = ranges().map(|range| range.last as f64 - range.first as f64 + 1.0).sum();
        let records: f64 = ranges().map(|range| range.records as f64).sum();
        (offsets > 0.0).then(|| (1.0 - records / offsets).max(0.0))
    }
}
