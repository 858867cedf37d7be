//! Tracks the time that the records span, so that `spread` can report rates per second.

use crate::records::RecordMetadata;

/// The time from the earliest record timestamp to the latest, in milliseconds since 1970.
///
/// Timestamps come from the producers, unless the topic uses `LogAppendTime`.
#[derive(Clone, Copy)]
pub(super) struct TimeRange {
    pub(super) first: i64,
    pub(super) last: i64,
}

impl TimeRange {
    /// Divides an amount, such as the bytes of a partition, by the range's length in seconds.
    pub(super) fn per_second(&self, amount: u64) -> f64 {
        amount as f64 * 1000.0 / (self.last as f64 - self.first as f64)
    }
}

/// Builds a [`TimeRange`] from records in any order.
#[derive(Default)]
pub(crate) struct TimeRangeTracker {
    range: Option<TimeRange>,
    has_record_without_timestamp: bool,
}

impl TimeRangeTracker {
    /// Extends the range to include a record's timestamp.
    #[inline]
    pub(crate) fn add(&mut self, metadata: &RecordMetadata) {
        let Some(timestamp) = metadata.timestamp else {
            self.has_record_without_timestamp = true;
            return;
        };
        let range = self.range.get_or_insert(TimeRange { first: timestamp, last: timestamp });
        range.first = range.first.min(timestamp);
        range.last = range.last.max(timestamp);
    }

    /// Returns the range of the records that have a timestamp.
    pub(super) const fn known_range(&self) -> Option<TimeRange> {
        self.range
    }

    /// Returns the range, or `None` if no rate can be computed from it: a record has no timestamp,
    /// or there are no two different timestamps.
    pub(super) fn range(&self) -> Option<TimeRange> {
        if self.has_record_without_timestamp {
            return None;
        }
        self.range.filter(|range| range.first < range.last)
    }
}
