//! When some records were written.

use super::KeyOccurrence;

/// One minute, in milliseconds.
pub(crate) const MINUTE_MILLIS: i64 = 60_000;
/// A gap is far longer than a pause if it lasts this many times as long.
pub(super) const FAR_LONGER: i64 = 10;

/// The times of the first and the last of some records, in milliseconds since 1970.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Period {
    pub(crate) first: i64,
    pub(crate) last: i64,
    pub(crate) records: u64,
}

impl Period {
    /// Returns `None` if no record has a time.
    pub(crate) fn from_occurrences<'a>(
        seen: impl IntoIterator<Item = &'a KeyOccurrence>,
    ) -> Option<Self> {
        Self::spanning(seen.into_iter().filter_map(|seen| {
            let (one, other) = (seen.first().timestamp?, seen.last().timestamp?);
            Some(Self { first: one.min(other), last: one.max(other), records: seen.records })
        }))
    }

    /// Returns the period that contains all of these.
    pub(crate) fn spanning(periods: impl IntoIterator<Item = Self>) -> Option<Self> {
        periods.into_iter().reduce(|one, other| Self {
            first: one.first.min(other.first),
            last: one.last.max(other.last),
            records: one.records.saturating_add(other.records),
        })
    }

    /// Returns the first time, if these records began clearly later than those of the whole topic.
    pub(crate) fn late_start_within(self, topic: Self) -> Option<i64> {
        (self.first.saturating_sub(topic.first) > self.longest_random_gap()).then_some(self.first)
    }

    /// Returns the last time, if these records end clearly earlier than those of the whole topic. Their
    /// producer may still come back.
    pub(crate) fn early_end_within(self, topic: Self) -> Option<i64> {
        (topic.last.saturating_sub(self.last) > self.longest_random_gap()).then_some(self.last)
    }

    /// Returns the longest gap that a steady producer of these records leaves by chance. Only one gap in
    /// e^10 is longer.
    pub(super) fn longest_random_gap(self) -> i64 {
        let records = i64::try_from(self.records).unwrap_or(i64::MAX).max(1);
        (self.last.saturating_sub(self.first) / records).saturating_mul(FAR_LONGER)
    }
}
