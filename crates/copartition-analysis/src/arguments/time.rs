use std::sync::OnceLock;
use std::time::{SystemTime, UNIX_EPOCH};

use chrono::{DateTime, Datelike, Timelike};

use crate::error::Error;

const DAY: i64 = 86_400_000;

/// Reads the time of a question: how long ago, such as `90s`, `30m`, `1h` or `2d`, or a time as
/// [`parse_timestamp`] reads it.
///
/// # Errors
///
/// Anything else, and a number that is probably in seconds.
///
/// ```
/// use copartition_analysis::parse_timestamp_or_age;
///
/// assert!(parse_timestamp_or_age("1h")? < parse_timestamp_or_age("1m")?);
/// let why = parse_timestamp_or_age("1796004608").unwrap_err().to_string();
/// assert!(why.contains("1796004608000"), "{why}");
/// # Ok::<(), copartition_analysis::Error>(())
/// ```
pub fn parse_timestamp_or_age(text: &str) -> Result<i64, Error> {
    if let Some(ago) = ago(text) {
        return Ok(now_millis() - ago);
    }
    let Ok(time) = parse_timestamp(text) else {
        return Err(Error::new(format_args!(
            "time must be like 1h (an hour ago), 2026-11-30T02:10 (UTC) or milliseconds since 1970, \
             got {text:?}"
        )));
    };
    // Read as milliseconds, such a number would be in 1970, which the user hardly means.
    if SECONDS.contains(&time) && text.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(Error::new(format_args!(
            "time must be in milliseconds since 1970, got seconds: write {text}000"
        )));
    }
    Ok(time)
}

/// Checks that a period can hold a record. Otherwise a check of it would always pass.
/// The times are in milliseconds since 1970, the end is excluded, and `None` means no limit.
///
/// # Errors
///
/// The period does not end after its start.
pub fn check_period(start: Option<i64>, end: Option<i64>) -> Result<(), Error> {
    match start.zip(end) {
        Some((start, end)) if start >= end => Err(Error::new(format_args!(
            "the period must end after its start, got {} to {}; give the earlier time as the start",
            format_timestamp(start),
            format_timestamp(end)
        ))),
        _ => Ok(()),
    }
}

/// The current time, in milliseconds since 1970.
pub(crate) fn now_millis() -> i64 {
    CLOCK.get_or_init(|| system_time)()
}

/// Gives [`parse_timestamp_or_age`] a clock, in milliseconds since 1970. WebAssembly needs this before the first
/// question, since it has none of its own.
pub fn set_clock(now: fn() -> i64) {
    CLOCK.get_or_init(|| now);
}

static CLOCK: OnceLock<fn() -> i64> = OnceLock::new();

fn system_time() -> i64 {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_millis();
    i64::try_from(now).unwrap_or(i64::MAX)
}

/// The years 1973 to 2286 in seconds.
const SECONDS: std::ops::Range<i64> = 100_000_000..10_000_000_000;

/// Reads a duration, in milliseconds.
fn ago(text: &str) -> Option<i64> {
    let units = [('s', 1000), ('m', 60_000), ('h', 3_600_000), ('d', DAY)];
    let (number, unit) =
        units.iter().find_map(|(unit, it)| Some((text.strip_suffix(*unit)?, it)))?;
    super::parse_unsigned::<i64>(number.as_bytes())?.checked_mul(*unit)
}

/// Reads a time: milliseconds since 1970, a date such as `2026-11-30`, or a date and a time as RFC
/// 3339 has them, such as `2026-11-30T02:10:08.5Z` or `2026-11-30T02:10:08+01:00`. Without an offset
/// it is UTC, and the seconds may be left out. Digits after the milliseconds are dropped.
///
/// # Errors
///
/// Anything else.
///
/// ```
/// use copartition_analysis::{parse_timestamp, format_timestamp};
///
/// assert_eq!(parse_timestamp("1796004608500")?, 1_796_004_608_500);
/// assert_eq!(parse_timestamp("2026-11-30T03:10:08.5+01:00")?, 1_796_004_608_500);
/// assert_eq!(format_timestamp(1_796_004_608_500), "2026-11-30T02:10:08.500Z");
/// assert_eq!(parse_timestamp("2026-11-30")?, parse_timestamp("2026-11-30T00:00:00Z")?);
/// # Ok::<(), copartition_analysis::Error>(())
/// ```
pub fn parse_timestamp(text: &str) -> Result<i64, Error> {
    let milliseconds = text.bytes().all(|byte| byte.is_ascii_digit());
    let time = if milliseconds { text.parse().ok() } else { rfc_3339(text) };
    time.ok_or_else(|| {
        Error::new(format_args!(
            "time must be milliseconds since 1970, or in UTC like 2026-11-30 or \
             2026-11-30T02:10:08, got {text:?}"
        ))
    })
}

/// Writes a time in milliseconds since 1970 as RFC 3339 has it, in UTC. A client can send any 64 bits
/// as a timestamp: beyond about 262,000 years it stays a number.
pub fn format_timestamp(milliseconds: i64) -> String {
    let Some(time) = DateTime::from_timestamp_millis(milliseconds) else {
        return milliseconds.to_string();
    };
    // chrono's own formats put a plus sign before a year above 9999.
    let (year, month, day) = (time.year(), time.month(), time.day());
    let (hour, minute, second) = (time.hour(), time.minute(), time.second());
    let millis = time.timestamp_subsec_millis();
    format!("{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}.{millis:03}Z")
}

/// Adds what a short form leaves out, since chrono only reads the complete one.
fn rfc_3339(text: &str) -> Option<i64> {
    let (date, rest) = text.split_at_checked("2026-11-30".len())?;
    let (time, offset) = match rest.find(['Z', 'z', '+', '-']) {
        Some(at) => rest.split_at_checked(at)?,
        None if rest.is_empty() => ("T00:00", "Z"),
        None => (rest, "Z"),
    };
    let seconds = if time.len() == "T02:10".len() { ":00" } else { "" };
    let complete = [date, time, seconds, offset].concat();
    Some(DateTime::parse_from_rfc3339(&complete).ok()?.timestamp_millis())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_is_read_as_it_is_written() {
        let mut times = 0;
        for day in (-800_000..800_000).step_by(97) {
            let time = day * DAY + day.rem_euclid(86_400) * 1000 + 123;
            // The year 0 starts on this day.
            if day >= -719_528 {
                assert_eq!(
                    parse_timestamp(&format_timestamp(time)).ok(),
                    Some(time),
                    "{}",
                    format_timestamp(time)
                );
                times += 1;
            }
        }
        assert!(times > 10_000);
        for (text, expected) in [
            ("1970-01-01T00:00:00Z", 0),
            ("1969-12-31t23:59:59.999z", -1),
            ("2000-02-29 00:00:00.1239+00:00", 951_782_400_123),
            ("2026-11-30T04:10:08-02:30", 1_796_020_808_000),
            ("1700000000000", 1_700_000_000_000),
            ("2000-02-29", 951_782_400_000),
            ("2000-02-29 00:00:00.123", 951_782_400_123),
            ("2016-12-31T23:59:60Z", 1_483_228_800_000),
            ("2000-02-28T23:00-01:00", 951_782_400_000),
            ("2000-02-29T00:00Z", 951_782_400_000),
            ("2000-02-29T00:01", 951_782_460_000),
            ("2000-02-29T01:00+01:00", 951_782_400_000),
        ] {
            assert_eq!(parse_timestamp(text).ok(), Some(expected), "{text}");
        }
    }

    #[test]
    fn a_timestamp_in_a_smaller_unit_is_still_written() {
        assert_eq!(format_timestamp(1_796_004_608_500_000), "58883-02-13T09:01:40.000Z");
        assert_eq!(format_timestamp(1_796_004_608_500_000_000), "1796004608500000000");
        assert_eq!(format_timestamp(i64::MIN), i64::MIN.to_string());
    }

    #[test]
    fn a_time_that_is_none_is_an_error() {
        for text in [
            "",
            "yesterday",
            "-1",
            "+1",
            "99999999999999999999",
            "2026-11",
            "2026-11-30T",
            "2026-11-30T02",
            "2026-11-30Z",
            "2026-11-30T02:1é",
            "2026-11-30T02:10:08+24:00",
            "2026-02-29",
            "2026-02-29T00:00:00Z",
            "2026-13-01T00:00:00Z",
            "2026-11-30T24:00:00Z",
            "2026-11-30T02:10:8Z",
            "2026-11-30T02:10.5Z",
            "2026-11-30T02:10:08.Z",
            "2026-11-30T02:10:08+0100",
            "2026-11-30T02:10:08Z ",
            "+026-11-30T02:10:08Z",
        ] {
            let why = parse_timestamp(text).map_err(|why| why.to_string());
            assert!(why.is_err_and(|why| why.ends_with(&format!("got {text:?}"))), "{text}");
        }
    }

    #[test]
    fn a_moment_may_be_an_age_and_is_never_in_seconds() -> Result<(), Error> {
        let ages = ["3600s", "60m", "1h", "2d"].map(parse_timestamp_or_age);
        let [seconds, minutes, hour, days] = ages;
        let (hour, days) = (hour?, days?);
        for same in [seconds?, minutes?] {
            assert!((same - hour).abs() < 60_000);
        }
        assert!((hour - days - 47 * 3_600_000).abs() < 60_000);
        for (given, expected) in [
            ("1796004608", "got seconds: write 1796004608000"),
            ("1x", "got \"1x\""),
            ("h", "got \"h\""),
            ("-1h", "got \"-1h\""),
            ("9223372036854775807d", "got \"9223372036854775807d\""),
        ] {
            let why =
                parse_timestamp_or_age(given).err().map(|why| why.to_string()).unwrap_or_default();
            assert!(why.ends_with(expected), "{given}: {why}");
        }
        assert_eq!(parse_timestamp_or_age("0")?, 0);
        assert_eq!(parse_timestamp_or_age("2026-11-30T00:00")?, parse_timestamp("2026-11-30")?);
        Ok(())
    }
}
