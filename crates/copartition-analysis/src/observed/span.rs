//! The span of some records in time or in offsets, and whether a time span starts or ends clearly
//! inside the topic's.
//!
//! "Clearly" depends on the records' rate. An hour without records is significant for a producer
//! that writes every second, but not for one that writes twice a day.

use super::occurrence::KeyOccurrence;

/// A gap is significant if it is more than this many times as long as a producer's usual gap.
///
/// If records arrive at random (a Poisson process), only one gap in e^10, or about 22,000, exceeds
/// ten times the mean. Lowering this reports sooner that a producer stopped, and more often
/// wrongly.
pub(super) const SIGNIFICANT_GAP_FACTOR: i64 = 10;

/// The span of some records, and their number. It is measured in milliseconds since 1970, except
/// in a range of offsets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Span {
    /// The earliest timestamp or offset.
    pub(crate) first: i64,
    /// The latest timestamp or offset.
    pub(crate) last: i64,
    pub(crate) records: u64,
}

impl Span {
    /// Returns the span of records that have the same timestamp or offset.
    #[inline]
    pub(crate) const fn at(position: i64, records: u64) -> Self {
        Self { first: position, last: position, records }
    }

    /// Returns the span of the occurrences' records, or `None` if none has timestamps.
    pub(crate) fn from_occurrences<'a>(
        occurrences: impl IntoIterator<Item = &'a KeyOccurrence>,
    ) -> Option<Self> {
        Self::covering(occurrences.into_iter().filter_map(|occurrence| {
            // Producers set the timestamps, so the first record in the log may have the later time.
            let (start, end) = (occurrence.first().timestamp?, occurrence.last().timestamp?);
            Some(Self { first: start.min(end), last: start.max(end), records: occurrence.records })
        }))
    }

    /// Returns the smallest span that contains all `spans`, or `None` if there are none.
    pub(crate) fn covering(spans: impl IntoIterator<Item = Self>) -> Option<Self> {
        spans.into_iter().reduce(|left, right| Self {
            first: left.first.min(right.first),
            last: left.last.max(right.last),
            records: left.records.saturating_add(right.records),
        })
    }

    /// Extends `total` by this span.
    #[inline]
    pub(crate) fn add_to(self, total: &mut Option<Self>) {
        *total = Self::covering(total.iter().copied().chain([self]));
    }

    pub(crate) const fn length(self) -> i64 {
        self.last.saturating_sub(self.first)
    }

    /// Returns the length of the intersection, or 0 if the spans are disjoint.
    pub(crate) fn overlap(self, other: Self) -> i64 {
        self.last.min(other.last).saturating_sub(self.first.max(other.first)).max(0)
    }

    /// Returns the first timestamp, if these records begin clearly later than the `topic`'s.
    ///
    /// For hourly records, a start one day after the topic's is late, and five hours after is not.
    /// A start in the topic's second half is always late.
    pub(crate) fn late_start_within(self, topic: Self) -> Option<i64> {
        let delay = self.first.saturating_sub(topic.first);
        (delay > self.longest_random_gap().min(topic.length() / 2)).then_some(self.first)
    }

    /// Returns the last timestamp, if these records end clearly earlier than the `topic`'s. Their
    /// producer may still come back.
    pub(crate) fn early_end_within(self, topic: Self) -> Option<i64> {
        let silence = topic.last.saturating_sub(self.last);
        (silence > self.longest_random_gap()).then_some(self.last)
    }

    /// Returns the longest gap, in milliseconds, that a steady producer of these records plausibly
    /// leaves by chance.
    pub(super) fn longest_random_gap(self) -> i64 {
        let records = i64::try_from(self.records).unwrap_or(i64::MAX).max(1);
        let mean_gap = self.length() / records;
        mean_gap.saturating_mul(SIGNIFICANT_GAP_FACTOR)
    }
}
