//! Recognizes keys that are timestamps. Such keys are a poor choice, because they scatter the
//! records of one customer or order over all partitions.

use std::ops::Range;

/// The Unix times that count as timestamps: from 2001-09-09, when the seconds reached ten digits,
/// to 2039-09-18. A wider range would mistake more numeric ids for timestamps.
const PLAUSIBLE_UNIX_SECONDS: Range<u64> = 1_000_000_000..2_200_000_000;

const MILLIS_PER_SECOND: u64 = 1_000;
const MICROS_PER_SECOND: u64 = 1_000_000;
const NANOS_PER_SECOND: u64 = 1_000_000_000;

/// Returns whether a key looks like a point in time. Three notations are recognized:
///
/// - Unix seconds, milliseconds, microseconds or nanoseconds in decimal digits;
/// - Unix milliseconds as a big-endian `long`;
/// - text that starts with an ISO 8601 date.
///
/// It accepts `1764460800` and `2026-11-30T10:00:00Z`. It rejects `8999999999`, which as seconds
/// is outside [`PLAUSIBLE_UNIX_SECONDS`].
pub(crate) fn looks_like_timestamp(key: &[u8]) -> bool {
    let is_unix_time = match key.len() {
        8 => is_binary_unix_millis(key),
        10 => is_decimal_unix_time(key, 1),
        13 => is_decimal_unix_time(key, MILLIS_PER_SECOND),
        16 => is_decimal_unix_time(key, MICROS_PER_SECOND),
        19 => is_decimal_unix_time(key, NANOS_PER_SECOND),
        _ => false,
    };
    is_unix_time || starts_with_iso_date(key)
}

fn is_binary_unix_millis(key: &[u8]) -> bool {
    let Ok(bytes) = <[u8; 8]>::try_from(key) else { return false };
    is_plausible_unix_time(u64::from_be_bytes(bytes), MILLIS_PER_SECOND)
}

fn is_decimal_unix_time(key: &[u8], units_per_second: u64) -> bool {
    let Ok(text) = std::str::from_utf8(key) else { return false };
    text.parse().is_ok_and(|time| is_plausible_unix_time(time, units_per_second))
}

fn is_plausible_unix_time(time: u64, units_per_second: u64) -> bool {
    PLAUSIBLE_UNIX_SECONDS.contains(&(time / units_per_second))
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
    use super::looks_like_timestamp;

    #[test]
    fn iso_times_of_every_precision_are_timestamps() {
        for key in ["2026-11-30", "2026-11-30T10", "2026-11-30T10:00", "2026-11-30T10:00:00"] {
            assert!(looks_like_timestamp(key.as_bytes()), "{key}");
        }
    }

    #[test]
    fn ids_with_the_length_of_a_unix_time_are_not_timestamps() {
        for key in ["8999999999", "customer-1234", "customer-1234567"] {
            assert!(!looks_like_timestamp(key.as_bytes()), "{key}");
        }
    }
}
