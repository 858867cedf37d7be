//! Recognizes keys that are timestamps. Such keys are a poor choice, because they scatter the
//! records of one customer or order over all partitions.

use std::ops::Range;

use crate::observed::Span;

/// The Unix times that count as timestamps: from 2001-09-09, when the seconds reached ten digits,
/// to 2039-09-18. A wider range would mistake more numeric ids for timestamps.
const PLAUSIBLE_UNIX_SECONDS: Range<u64> = 1_000_000_000..2_200_000_000;

const MILLIS_PER_SECOND: u64 = 1_000;
const MICROS_PER_SECOND: u64 = 1_000_000;
const NANOS_PER_SECOND: u64 = 1_000_000_000;

/// How far a time in a key may be from the records' own times. A day allows for time zones, and for
/// times that are rounded to their day.
const MAX_CLOCK_DIFFERENCE_SECONDS: i64 = 24 * 60 * 60;

/// The last words of the names of fields that hold times, besides those that end in `time` or
/// `stamp`.
const TIME_WORDS: &str = "at on ts date day hour minute second seconds sec secs ms millis us \
    micros ns nanos epoch unix utc created updated modified";

/// Decides whether the keys of a topic, or the values of a field, are points in time.
///
/// Text that starts with an ISO 8601 date is one. A number's size proves nothing, because account
/// numbers and Snowflake ids have the size of Unix times. So a number also needs a field that is
/// named like a time, or must lie in the period in which the records were written.
///
/// It accepts `1764460800` in `created_at`, or in records of 2025-11-30. It rejects that number in
/// `account`, in records of 2026.
#[derive(Clone, Copy, Default)]
pub(crate) struct TimestampDetector {
    has_time_name: bool,
    record_times: Option<Span>,
}

impl TimestampDetector {
    /// Creates the detector for the values of a field, whose name is empty if it is unknown.
    pub(crate) fn new(field_name: &str, record_times: Option<Span>) -> Self {
        Self { has_time_name: is_time_name(field_name), record_times }
    }

    pub(crate) fn is_timestamp(&self, key: &[u8]) -> bool {
        let Some(seconds) = parse_unix_seconds(key) else { return starts_with_iso_date(key) };
        let is_near = |range: Span| {
            let first = range.first / 1000 - MAX_CLOCK_DIFFERENCE_SECONDS;
            let last = range.last / 1000 + MAX_CLOCK_DIFFERENCE_SECONDS;
            (first..=last).contains(&seconds.cast_signed())
        };
        self.has_time_name || self.record_times.is_some_and(is_near)
    }
}

/// Returns whether a field is named like a time, as `created_at` and `eventTime` are, but not
/// `candidate` or `created_by`.
fn is_time_name(name: &str) -> bool {
    let mut words = name.rsplit(|c: char| !c.is_ascii_alphabetic());
    let word = words.find(|word| !word.is_empty()).unwrap_or_default();
    let camel_case_start =
        word.as_bytes().windows(2).rposition(|pair| matches!(pair, [b'a'..=b'z', b'A'..=b'Z']));
    let word = word.split_at(camel_case_start.map_or(0, |index| index + 1)).1.to_ascii_lowercase();
    word.ends_with("time")
        || word.ends_with("stamp")
        || TIME_WORDS.split(' ').any(|time_word| time_word == word)
}

/// Returns the time in [`PLAUSIBLE_UNIX_SECONDS`] that a key may be: as seconds, milliseconds,
/// microseconds or nanoseconds in decimal digits, or as milliseconds in a big-endian `long`.
pub(crate) fn parse_unix_seconds(key: &[u8]) -> Option<u64> {
    let parse_decimal = || std::str::from_utf8(key).ok()?.parse::<u64>().ok();
    let seconds = match key.len() {
        8 => u64::from_be_bytes(key.try_into().ok()?) / MILLIS_PER_SECOND,
        10 => parse_decimal()?,
        13 => parse_decimal()? / MILLIS_PER_SECOND,
        16 => parse_decimal()? / MICROS_PER_SECOND,
        19 => parse_decimal()? / NANOS_PER_SECOND,
        _ => return None,
    };
    PLAUSIBLE_UNIX_SECONDS.contains(&seconds).then_some(seconds)
}

/// Returns whether a key starts with `YYYY-MM-DD`. The year must start with 1 or 2 and then 0 or
/// 9, which covers 19xx and 20xx. Month and day may be any digits.
fn starts_with_iso_date(key: &[u8]) -> bool {
    match *key {
        [b'1' | b'2', b'0' | b'9', year3, year4, b'-', month1, month2, b'-', day1, day2, ..] => {
            [year3, year4, month1, month2, day1, day2].iter().all(u8::is_ascii_digit)
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::{TimestampDetector, parse_unix_seconds};

    #[test]
    fn iso_times_of_every_precision_are_timestamps() {
        for key in ["2026-11-30", "2026-11-30T10", "2026-11-30T10:00", "2026-11-30T10:00:00"] {
            assert!(TimestampDetector::default().is_timestamp(key.as_bytes()), "{key}");
        }
    }

    #[test]
    fn ids_with_the_length_of_a_unix_time_are_not_timestamps() {
        for key in ["8999999999", "customer-1234", "customer-1234567"] {
            assert_eq!(parse_unix_seconds(key.as_bytes()), None, "{key}");
        }
    }
}
