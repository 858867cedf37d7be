//! Parses and formats times, such as the value of `--since`. Every timestamp is in milliseconds
//! since 1970, as in Kafka.

use std::sync::OnceLock;
use std::time::{SystemTime, UNIX_EPOCH};

use jiff::Timestamp;
use jiff::civil::{self, DateTime};
use jiff::fmt::temporal::Pieces;
use jiff::tz::Offset;

use super::parse_unsigned;
use crate::error::Error;

const MILLIS_PER_DAY: i64 = 86_400_000;

/// The start of 1970. Times are counted from it as civil times, because jiff's `Timestamp` ends
/// before 9999-12-31, which is a common value for "never".
const EPOCH: DateTime = civil::datetime(1970, 1, 1, 0, 0, 0, 0);

/// Parses a time option, and returns milliseconds since 1970. The text is an age, such as `90s`,
/// `30m`, `1h` or `2d` before now, a date that [`parse_timestamp`] accepts, or an integer in
/// any unit of [`epoch_to_millis`]. Seconds and milliseconds may have a fraction.
///
/// # Errors
///
/// Fails for any other text.
///
/// ```
/// use copartition_analysis::parse_timestamp_or_age;
///
/// assert!(parse_timestamp_or_age("1h")? < parse_timestamp_or_age("1m")?);
/// assert_eq!(parse_timestamp_or_age("1796004608")?, 1_796_004_608_000);
/// assert_eq!(parse_timestamp_or_age("1796004608.25")?, 1_796_004_608_250);
/// # Ok::<(), copartition_analysis::Error>(())
/// ```
pub fn parse_timestamp_or_age(text: &str) -> Result<i64, Error> {
    if let Some(age) = parse_age_millis(text) {
        return Ok(now_millis() - age);
    }
    if let Some(time) = text.parse().ok().and_then(fractional_epoch_to_millis) {
        return Ok(time);
    }
    let Ok(time) = parse_timestamp(text) else {
        return Err(Error::new(format_args!(
            "time must be like 1h (an hour ago), 2026-11-30T02:10 (UTC) or milliseconds since \
             1970, got {text:?}"
        )));
    };
    let is_integer = text.bytes().all(|byte| byte.is_ascii_digit());
    Ok(if is_integer { epoch_to_millis(time) } else { time })
}

/// Converts a number of seconds, milliseconds, microseconds or nanoseconds since 1970 to
/// milliseconds. Its size shows the unit, since Kafka has no records from before 2001.
///
/// Seconds have 10 digits, microseconds 16 and nanoseconds 19. A number of any other size, such as
/// a test's 1, 2 or 3, stays as it is.
#[inline]
pub const fn epoch_to_millis(number: i64) -> i64 {
    match number {
        1_000_000_000..10_000_000_000 => number * 1000,
        1_000_000_000_000_000..10_000_000_000_000_000 => number / 1000,
        1_000_000_000_000_000_000.. => number / 1_000_000,
        _ => number,
    }
}

/// Converts seconds (10 digits) or milliseconds (13 digits) since 1970 that may have a fraction to
/// milliseconds, rounding down. Returns `None` for a number of any other size.
pub fn fractional_epoch_to_millis(number: f64) -> Option<i64> {
    let millis_per_unit = if (1e9..1e10).contains(&number) {
        1000.0
    } else if (1e12..1e13).contains(&number) {
        1.0
    } else {
        return None;
    };
    // The nearest double may be a little below the written number.
    Some((number * millis_per_unit + 0.001) as i64)
}

/// Returns whether a record's timestamp is before the time of an option.
///
/// A live topic and `kcat -J` give timestamps as the producer set them, which may be in the wrong
/// unit, and the user may have copied the option from such a record. So both are converted.
#[inline]
pub(crate) const fn is_before(timestamp: i64, limit: i64) -> bool {
    epoch_to_millis(timestamp) < epoch_to_millis(limit)
}

/// Checks that a time range is not empty, since a check of an empty range would always pass. The
/// times are in milliseconds since 1970, the end is exclusive, and `None` means no limit.
///
/// # Errors
///
/// Fails if the period does not end after its start.
pub fn check_period(start: Option<i64>, end: Option<i64>) -> Result<(), Error> {
    match start.zip(end) {
        Some((start, end)) if start >= end => Err(Error::new(format_args!(
            "the end time must be after the start time, got {} to {}; give the earlier time as the \
             start",
            format_timestamp(start),
            format_timestamp(end)
        ))),
        _ => Ok(()),
    }
}

/// Returns the current time, in milliseconds since 1970.
pub(crate) fn now_millis() -> i64 {
    CLOCK.get_or_init(|| system_time)()
}

/// Sets the function that returns the current time in milliseconds since 1970, as
/// [`parse_timestamp_or_age`] needs it. WebAssembly has no system clock, so it must call this
/// before the first analysis. The call has no effect once a clock has been set or used.
pub fn set_clock(now: fn() -> i64) {
    CLOCK.get_or_init(|| now);
}

/// The source of the current time: the function given to [`set_clock`], or else the system clock.
static CLOCK: OnceLock<fn() -> i64> = OnceLock::new();

fn system_time() -> i64 {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_millis();
    i64::try_from(now).unwrap_or(i64::MAX)
}

/// Parses a duration such as `30m`, and returns it in milliseconds.
fn parse_age_millis(text: &str) -> Option<i64> {
    let units = [('s', 1000), ('m', 60_000), ('h', 3_600_000), ('d', MILLIS_PER_DAY)];
    let (digits, unit_millis) =
        units.iter().find_map(|(suffix, millis)| Some((text.strip_suffix(*suffix)?, millis)))?;
    parse_unsigned::<i64>(digits.as_bytes())?.checked_mul(*unit_millis)
}

/// Parses a time, and returns milliseconds since 1970. The text is that integer, a date such as
/// `2026-11-30`, or an RFC 3339 time such as `2026-11-30T02:10:08.5Z` or
/// `2026-11-30T02:10:08+01:00`. The offset defaults to UTC, and the seconds are optional. Digits
/// after the milliseconds are dropped.
///
/// # Errors
///
/// Fails for any other text.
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
    let is_integer = text.bytes().all(|byte| byte.is_ascii_digit());
    let time = if is_integer { text.parse().ok() } else { parse_rfc_3339(text) };
    time.ok_or_else(|| {
        Error::new(format_args!(
            "time must be milliseconds since 1970, or in UTC like 2026-11-30 or \
             2026-11-30T02:10:08, got {text:?}"
        ))
    })
}

/// Formats milliseconds since 1970 as an RFC 3339 time in UTC. A client can send any 64 bits as a
/// timestamp, so a value outside the years -9999 to 9999 is printed as an integer.
pub fn format_timestamp(milliseconds: i64) -> String {
    // jiff's `Timestamp` reaches the ends of that range only with the largest offsets. Its civil
    // arithmetic and its own formats would add 15 kB to the web page.
    let offset = if milliseconds < 0 { Offset::MIN } else { Offset::MAX };
    let shifted = milliseconds - i64::from(offset.seconds()) * 1000;
    let Ok(time) = Timestamp::from_millisecond(shifted).map(|time| offset.to_datetime(time)) else {
        return milliseconds.to_string();
    };
    let (year, month, day) = (time.year(), time.month(), time.day());
    let (hour, minute, second) = (time.hour(), time.minute(), time.second());
    let millis = time.millisecond();
    format!("{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}.{millis:03}Z")
}

/// Parses an RFC 3339 time whose time of day, seconds or offset may be omitted. The shape is checked
/// first, because jiff also accepts the other forms of ISO 8601, such as `2026-11-30T02`.
fn parse_rfc_3339(text: &str) -> Option<i64> {
    let (date, rest) = text.split_at_checked("2026-11-30".len())?;
    let (time, offset) = match rest.find(['Z', 'z', '+', '-']) {
        Some(index) => rest.split_at_checked(index)?,
        None if rest.is_empty() => ("T00:00", "Z"),
        None => (rest, "Z"),
    };
    let time = time.strip_prefix(['T', 't', ' '])?;
    let (clock, fraction) = time.split_once('.').unwrap_or((time, "0"));

    let shape = |part: &str| part.replace(|character: char| character.is_ascii_digit(), "0");
    let is_rfc_3339 = shape(date) == "0000-00-00"
        && (shape(time) == "00:00" || shape(clock) == "00:00:00")
        && fraction.bytes().all(|byte| byte.is_ascii_digit())
        && matches!(shape(offset).as_str(), "Z" | "z" | "+00:00" | "-00:00");
    if !is_rfc_3339 {
        return None;
    }

    let seconds = if clock.len() == "02:10".len() { ":00" } else { "" };
    let complete = format!("{date}T{clock}{seconds}.{fraction:.3}{offset}");
    let pieces = Pieces::parse(&complete).ok()?;
    let offset_millis = i64::from(pieces.to_numeric_offset()?.seconds()) * 1000;
    if offset_millis.abs() >= MILLIS_PER_DAY {
        return None;
    }

    let local = pieces.date().to_datetime(pieces.time()?).duration_since(EPOCH);
    // jiff reads a leap second as the second before it.
    let leap_millis = if clock.ends_with(":60") { 1000 } else { 0 };
    Some(i64::try_from(local.as_millis()).ok()? + leap_millis - offset_millis)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formatted_timestamps_and_rfc_3339_variants_are_parsed() {
        let mut checked_count = 0;
        for day in (-800_000..800_000).step_by(97) {
            let time = day * MILLIS_PER_DAY + day.rem_euclid(86_400) * 1000 + 123;
            // The year 0 starts on this day.
            if day >= -719_528 {
                assert_eq!(
                    parse_timestamp(&format_timestamp(time)).ok(),
                    Some(time),
                    "{}",
                    format_timestamp(time)
                );
                checked_count += 1;
            }
        }
        assert!(checked_count > 10_000);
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
            ("2000-02-29T00:00:00.123456789012Z", 951_782_400_123),
            ("9999-12-31T23:59:59Z", 253_402_300_799_000),
        ] {
            assert_eq!(parse_timestamp(text).ok(), Some(expected), "{text}");
        }
    }

    #[test]
    fn timestamp_outside_the_years_with_four_digits_is_formatted_as_its_number() {
        let (first, last) = (-377_705_116_800_000, 253_402_300_799_999);
        assert_eq!(format_timestamp(first), "-9999-01-01T00:00:00.000Z");
        assert_eq!(format_timestamp(last), "9999-12-31T23:59:59.999Z");
        for time in [i64::MIN, first - 1, last + 1, 1_796_004_608_500_000, i64::MAX] {
            assert_eq!(format_timestamp(time), time.to_string());
        }
    }

    #[test]
    fn malformed_timestamp_is_rejected_and_quoted() {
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
            let message = parse_timestamp(text).map_err(|error| error.to_string());
            assert!(
                message.is_err_and(|message| message.ends_with(&format!("got {text:?}"))),
                "{text}"
            );
        }
    }

    #[test]
    fn only_numbers_with_10_or_16_or_19_digits_change_their_unit() {
        for (digits, first, last) in
            [(10, 1_000_000_000_000, 9_999_999_999_000), (16, 1_000_000_000_000, 9_999_999_999_999)]
        {
            let (start, end) = (10_i64.pow(digits - 1), 10_i64.pow(digits));
            let converted = [start - 1, start, end - 1, end].map(epoch_to_millis);
            assert_eq!(converted, [start - 1, first, last, end]);
        }
        let start = 10_i64.pow(18);
        let converted = [-1, 3, start - 1, start].map(epoch_to_millis);
        assert_eq!(converted, [-1, 3, start - 1, 1_000_000_000_000]);
    }

    #[test]
    fn ages_are_accepted_unless_they_are_malformed() -> Result<(), Error> {
        let ages = ["3600s", "60m", "1h", "2d"].map(parse_timestamp_or_age);
        let [seconds, minutes, hour, days] = ages;
        let (hour, days) = (hour?, days?);
        for also_hour in [seconds?, minutes?] {
            assert!((also_hour - hour).abs() < 60_000);
        }
        assert!((hour - days - 47 * 3_600_000).abs() < 60_000);
        for (text, expected) in [
            ("1x", "got \"1x\""),
            ("h", "got \"h\""),
            ("-1h", "got \"-1h\""),
            ("9223372036854775807d", "got \"9223372036854775807d\""),
        ] {
            let message = parse_timestamp_or_age(text)
                .err()
                .map(|error| error.to_string())
                .unwrap_or_default();
            assert!(message.ends_with(expected), "{text}: {message}");
        }
        assert_eq!(parse_timestamp_or_age("0")?, 0);
        assert_eq!(parse_timestamp_or_age("2026-11-30T00:00")?, parse_timestamp("2026-11-30")?);
        Ok(())
    }
}
