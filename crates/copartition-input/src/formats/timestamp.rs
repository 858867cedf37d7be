//! Parses timestamps as dump tools and spreadsheets write them.
//!
//! The parser is written by hand because with jiff each record would have to try one pattern per
//! spelling.

use copartition_analysis::{epoch_to_millis, fractional_epoch_to_millis};
use jiff::civil::{self, Date};

use super::row::parse_digits;

/// The days of the years 2000 to 2099 as a spreadsheet counts them. Read as milliseconds, they
/// would be in 1970.
pub(super) const SPREADSHEET_DAYS: std::ops::Range<i64> = 36_526..73_051;

/// The day from which timestamps are counted.
pub(super) const EPOCH: Date = civil::date(1970, 1, 1);

/// The number of digits of a time in milliseconds since 1970, for the years 2001 to 2286.
const MILLISECOND_DIGITS: usize = 13;

/// Which of the first two numbers of a date such as `01/02/2026` is the day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DateOrder {
    /// The first number is the day.
    DayFirst,
    /// The second number is the day.
    MonthFirst,
}

impl DateOrder {
    /// Both orders.
    pub const ALL: [Self; 2] = [Self::DayFirst, Self::MonthFirst];

    /// Returns the order's name: `dmy` or `mdy`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::DayFirst => "dmy",
            Self::MonthFirst => "mdy",
        }
    }

    /// Finds an order by its name.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|order| order.name() == name)
    }

    /// Returns the order of the first date that is valid in only one order, such as `30/11/2026`.
    pub(super) fn infer<'a>(mut times: impl Iterator<Item = &'a [u8]>) -> Option<Self> {
        times.find_map(|time| {
            match Self::ALL.map(|order| parse_date_time(time, Some(order)).is_some()) {
                [true, false] => Some(Self::DayFirst),
                [false, true] => Some(Self::MonthFirst),
                _ => None,
            }
        })
    }
}

/// Parses a time to milliseconds since 1970. Returns `Ok(None)` for an empty text and for a
/// negative integer, which in Kafka means that there is no timestamp. The error is the requirement
/// that the text violates.
#[inline]
pub(super) fn parse_timestamp(
    text: &[u8],
    order: Option<DateOrder>,
) -> Result<Option<i64>, &'static str> {
    const REQUIREMENT: &str = "be milliseconds since 1970 or a date such as 2026-11-30T02:10:08";
    const AMBIGUOUS: &str = "have an unambiguous day and month (add --date-order dmy or mdy)";

    if text.len() == MILLISECOND_DIGITS
        && let Some(number) = parse_digits(text)
    {
        return Ok(Some(number as i64));
    }
    let text = text.trim_ascii();
    if text.is_empty() || text.strip_prefix(b"-").and_then(parse_digits).is_some() {
        return Ok(None);
    }
    if let Some(time) = parse_compact(text)
        .or_else(|| parse_epoch_number(text))
        .or_else(|| parse_date_time(text, order))
    {
        return Ok(Some(time));
    }

    // Without a known order, a date is accepted if it is valid in one order, or the same in both.
    match DateOrder::ALL.map(|fallback| parse_date_time(text, order.or(Some(fallback)))) {
        [Some(day_first), Some(month_first)] if day_first != month_first => Err(AMBIGUOUS),
        [day_first, month_first] => day_first.or(month_first).map(Some).ok_or(REQUIREMENT),
    }
}

/// Parses a number of seconds, milliseconds, microseconds or nanoseconds since 1970.
fn parse_epoch_number(text: &[u8]) -> Option<i64> {
    if let Some(number) = parse_digits(text).and_then(|number| i64::try_from(number).ok()) {
        return Some(epoch_to_millis(number));
    }

    // Seconds or milliseconds may also have a fraction or an exponent.
    if !text.iter().all(|byte| byte.is_ascii_digit() || b".,eE+".contains(byte)) {
        return None;
    }
    let number: f64 = std::str::from_utf8(text).ok()?.replace(',', ".").parse().ok()?;
    fractional_epoch_to_millis(number)
}

/// Parses `20261130`, `20261130021008` and `20261130T021008Z`, in the years 2000 to 2099.
fn parse_compact(text: &[u8]) -> Option<i64> {
    let (date, time) = text.split_at_checked(8)?;
    let date = parse_digits(date).filter(|date| (20_000_000..21_000_000).contains(date))?;
    let time = time.trim_prefix(b"T");
    let time = match time.trim_suffix(b"Z") {
        [] => 0,
        time if time.len() == 6 => parse_digits(time)?,
        _ => return None,
    };
    let parts = |number: u64| [number / 10_000, number / 100 % 100, number % 100];
    Some(date_to_millis(parts(date))? + clock_to_millis(parts(time))?)
}

/// Parses a date with an optional time of day. Without a UTC offset, it is taken as UTC.
fn parse_date_time(text: &[u8], order: Option<DateOrder>) -> Option<i64> {
    let Some(colon) = text.iter().position(|byte| *byte == b':') else {
        return parse_date([text, b""], order);
    };
    let hour_start = text.get(..colon)?.iter().rposition(|byte| !byte.is_ascii_digit())? + 1;
    let (before, mut rest) = text.split_at(hour_start);
    let time = take_time_of_day(&mut rest)?;
    Some(parse_date([before, rest], order)? + time)
}

/// Consumes `14:13`, `2:13:20.5 PM` or `14:13:20 +0100` from the start of `rest`, and returns the
/// milliseconds since midnight in UTC.
fn take_time_of_day(rest: &mut &[u8]) -> Option<i64> {
    let mut hour = parse_digits(take_while(rest, u8::is_ascii_digit))?;
    let mut take_component =
        || take_word(rest, ":").then(|| parse_digits(take_while(rest, u8::is_ascii_digit)));
    let minute = take_component()??;
    let second = take_component().unwrap_or(Some(0))?;

    let mut millis = 0;
    if let [b'.' | b',', fraction @ ..] = *rest {
        *rest = fraction;
        let fraction = take_while(rest, u8::is_ascii_digit).iter().chain(b"000").take(3);
        millis = fraction.fold(0, |millis, digit| millis * 10 + i64::from(digit - b'0'));
    }

    // Newer systems write a narrow space before PM.
    take_while(rest, |byte| *byte == b' ' || !byte.is_ascii());
    for (name, hours) in [("am", 0), ("pm", 12)] {
        if hour <= 12 && take_word(rest, name) {
            hour = hour % 12 + hours;
        }
    }

    let offset = take_utc_offset(rest)?;
    Some(clock_to_millis([hour, minute, second])? + millis - offset)
}

/// Consumes a time zone such as `Z`, `+01:00` or `GMT-0500`, and returns its offset in
/// milliseconds. No time zone is an offset of 0, and an invalid one is `None`.
fn take_utc_offset(rest: &mut &[u8]) -> Option<i64> {
    take_while(rest, |byte| *byte == b' ');
    // The names of UTC are consumed, and an offset may follow them.
    let _is_utc = ["z", "utc", "gmt"].iter().any(|name| take_word(rest, name));
    let sign = if take_word(rest, "+") {
        1
    } else if take_word(rest, "-") {
        -1
    } else {
        return Some(0);
    };

    let digits = take_while(rest, u8::is_ascii_digit);
    let minutes = take_word(rest, ":").then(|| take_while(rest, u8::is_ascii_digit));
    let (hours, minutes) = match digits.len() {
        4 => digits.split_at(2),
        _ => (digits, minutes.unwrap_or(b"0")),
    };
    let offset = sign * clock_to_millis([parse_digits(hours)?, parse_digits(minutes)?, 0])?;
    // Only the zone's name or the year can follow.
    take_while(rest, |byte| !byte.is_ascii_digit());
    Some(offset)
}

/// Parses a date from the texts before and after the time of day, and returns its midnight in
/// milliseconds since 1970.
///
/// `2026-11-30`, `30 Nov 2026` and `30.11.2026` need no `order`, but `30/11/2026` does.
fn parse_date(texts: [&[u8]; 2], order: Option<DateOrder>) -> Option<i64> {
    const MONTHS: [&str; 12] =
        ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
    // Weekdays, the `T` of ISO 8601, and the words in `30th at 2:10`.
    const IGNORED_WORDS: [&str; 13] =
        ["mon", "tue", "wed", "thu", "fri", "sat", "sun", "t", "at", "st", "nd", "rd", "th"];

    // Collect up to three numbers, each with its count of digits, and the name of a month.
    let mut numbers = [(0, 0); 3];
    let mut count = 0;
    let mut month = None;
    for mut rest in texts {
        while !rest.is_empty() {
            let number = take_while(&mut rest, u8::is_ascii_digit);
            if !number.is_empty() {
                *numbers.get_mut(count)? = (parse_digits(number)?, number.len());
                count += 1;
            }
            let word = take_while(&mut rest, u8::is_ascii_alphabetic);
            let is_word =
                |name: &&str| word.get(..3).unwrap_or(word).eq_ignore_ascii_case(name.as_bytes());
            if !word.is_empty() && !IGNORED_WORDS.iter().any(is_word) {
                month = Some(MONTHS.iter().position(is_word)? as u64 + 1);
            }
            let gap = take_while(&mut rest, |byte| b" ,./-".contains(byte));
            if number.is_empty() && word.is_empty() && gap.is_empty() {
                return None;
            }
        }
    }

    let year = |(year, length)| match length {
        2 => Some(2000 + year),
        4 => Some(year),
        _ => None,
    };
    let has_dots = texts.first().is_some_and(|text| text.contains(&b'.'));
    date_to_millis(match (month, numbers.get(..count)?) {
        (Some(month), &[(year, 4), (day, _)]) => [year, month, day],
        (Some(month), &[(day, _), last]) => [year(last)?, month, day],
        (None, &[(year, 4), (month, _), (day, _)]) => [year, month, day],
        (None, &[(first, _), (second, _), last]) => {
            // A date with dots that ends with the year starts with the day, whatever `order` is.
            let order = if has_dots { DateOrder::DayFirst } else { order? };
            match order {
                DateOrder::DayFirst => [year(last)?, second, first],
                DateOrder::MonthFirst => [year(last)?, first, second],
            }
        }
        _ => return None,
    })
}

/// Converts a year, a month and a day to milliseconds since 1970; `None` if there is no such date.
fn date_to_millis([year, month, day]: [u64; 3]) -> Option<i64> {
    let date = Date::new(year.try_into().ok()?, month.try_into().ok()?, day.try_into().ok()?);
    Some(date.ok()?.duration_since(EPOCH).as_secs() * 1000)
}

/// Converts a time of day to milliseconds; `None` if it is invalid. A minute may have a leap
/// second.
fn clock_to_millis([hour, minute, second]: [u64; 3]) -> Option<i64> {
    (hour < 24 && minute < 60 && second <= 60)
        .then(|| ((hour * 60 + minute) * 60 + second) as i64 * 1000)
}

/// Consumes `word` in any letter case if `rest` starts with it, and returns whether it did.
fn take_word(rest: &mut &[u8], word: &str) -> bool {
    match rest.split_at_checked(word.len()) {
        Some((start, after)) if start.eq_ignore_ascii_case(word.as_bytes()) => {
            *rest = after;
            true
        }
        _ => false,
    }
}

/// Consumes and returns the bytes at the start of `rest` that satisfy `predicate`.
fn take_while<'a>(rest: &mut &'a [u8], predicate: impl Fn(&u8) -> bool) -> &'a [u8] {
    let (taken, after) = rest.split_at(rest.iter().take_while(|byte| predicate(byte)).count());
    *rest = after;
    taken
}
