//! Reads times as tools and spreadsheets write them.
//!
//! With chrono, each record would have to try one pattern per spelling.

use chrono::NaiveDate;

use super::row::parse_digits;

/// The days of the years 2000 to 2099 as a spreadsheet counts them. As milliseconds they are in 1970.
pub(super) const SPREADSHEET_DAYS: std::ops::Range<i64> = 36_526..73_051;

/// Which of the first two numbers of a date such as `01/02/2026` is the day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DateOrder {
    /// The first.
    DayFirst,
    /// The second.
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

    /// Returns the order of the first date that can be read in only one.
    pub(super) fn infer<'a>(mut times: impl Iterator<Item = &'a [u8]>) -> Option<Self> {
        times.find_map(|time| match Self::ALL.map(|order| written(time, Some(order)).is_some()) {
            [true, false] => Some(Self::DayFirst),
            [false, true] => Some(Self::MonthFirst),
            _ => None,
        })
    }
}

/// Reads a time, in milliseconds since 1970. For Kafka a negative number means that there is none. The
/// error says what is wanted.
#[inline]
pub(super) fn parse_timestamp(
    text: &[u8],
    order: Option<DateOrder>,
) -> Result<Option<i64>, &'static str> {
    const WANTED: &str = "be milliseconds since 1970 or like 2026-11-30T02:10:08";
    const AMBIGUOUS: &str = "show which number is the day (add --date-order dmy or mdy)";
    if let Some(number) = parse_digits(text).filter(|_| text.len() == 13) {
        return Ok(Some(number as i64));
    }
    let text = text.trim_ascii();
    if text.is_empty() || text.strip_prefix(b"-").and_then(parse_digits).is_some() {
        return Ok(None);
    }
    if let Some(time) = compact(text).or_else(|| number(text)).or_else(|| written(text, order)) {
        return Ok(Some(time));
    }
    match DateOrder::ALL.map(|it| written(text, order.or(Some(it)))) {
        [Some(one), Some(other)] if one != other => Err(AMBIGUOUS),
        [one, other] => one.or(other).map(Some).ok_or(WANTED),
    }
}

/// Reads a number since 1970. Its size shows the unit, as Kafka has no records from before 2001.
fn number(text: &[u8]) -> Option<i64> {
    if let Some(number) = parse_digits(text).and_then(|number| i64::try_from(number).ok()) {
        return Some(match number.checked_ilog10() {
            Some(9) => number * 1000,
            Some(15) => number / 1000,
            Some(18) => number / 1_000_000,
            _ => number,
        });
    }
    let is_number = text.iter().all(|byte| byte.is_ascii_digit() || b".,eE+".contains(byte));
    let text = std::str::from_utf8(text).ok().filter(|_| is_number)?;
    let number: f64 = text.replace(',', ".").parse().ok()?;
    let unit = [(1e9, 1000.0), (1e12, 1.0)];
    let (_, unit) = unit.into_iter().find(|(least, _)| (*least..least * 10.0).contains(&number))?;
    // The nearest double may be a little below the written number.
    Some((number * unit + 0.001) as i64)
}

/// Reads `20261130`, `20261130021008` and `20261130T021008Z`.
fn compact(text: &[u8]) -> Option<i64> {
    let (date, time) = text.split_at_checked(8)?;
    let date = parse_digits(date).filter(|date| (20_000_000..21_000_000).contains(date))?;
    let time = time.strip_prefix(b"T").unwrap_or(time);
    let time = match time.strip_suffix(b"Z").unwrap_or(time) {
        [] => 0,
        time => parse_digits(time).filter(|_| time.len() == 6)?,
    };
    let parts = |number: u64| [number / 10_000, number / 100 % 100, number % 100];
    Some(day(parts(date))? + clock(parts(time))?)
}

/// Reads a date, and perhaps a time of day. Without an offset it is UTC.
fn written(text: &[u8], order: Option<DateOrder>) -> Option<i64> {
    let Some(colon) = text.iter().position(|byte| *byte == b':') else {
        return date([text, b""], order);
    };
    let hour = text.get(..colon)?.iter().rposition(|byte| !byte.is_ascii_digit())? + 1;
    let (before, mut rest) = text.split_at(hour);
    let time = time_of_day(&mut rest)?;
    Some(date([before, rest], order)? + time)
}

/// Takes `14:13`, `2:13:20.5 PM` or `14:13:20 +0100`, and returns the milliseconds since midnight in UTC.
fn time_of_day(rest: &mut &[u8]) -> Option<i64> {
    let mut hour = parse_digits(take_while(rest, u8::is_ascii_digit))?;
    let mut next = || take(rest, ":").then(|| parse_digits(take_while(rest, u8::is_ascii_digit)));
    let (minute, second) = (next()??, next().unwrap_or(Some(0))?);
    let mut millis = 0;
    if let [b'.' | b',', fraction @ ..] = *rest {
        *rest = fraction;
        let fraction = take_while(rest, u8::is_ascii_digit).iter().chain(b"000").take(3);
        millis = fraction.fold(0, |millis, digit| millis * 10 + i64::from(digit - b'0'));
    }
    // Newer systems write a narrow space before PM.
    take_while(rest, |byte| *byte == b' ' || !byte.is_ascii());
    for (name, hours) in [("am", 0), ("pm", 12)] {
        if hour <= 12 && take(rest, name) {
            hour = hour % 12 + hours;
        }
    }
    take_while(rest, |byte| *byte == b' ');
    let _is_utc = ["z", "utc", "gmt"].iter().any(|name| take(rest, name));
    let mut offset = 0;
    if let Some((_, sign)) = [("+", 1), ("-", -1)].into_iter().find(|(it, _)| take(rest, it)) {
        let first = take_while(rest, u8::is_ascii_digit);
        let minutes = take(rest, ":").then(|| take_while(rest, u8::is_ascii_digit));
        let (hours, minutes) = match first.len() {
            4 => first.split_at(2),
            _ => (first, minutes.unwrap_or(b"0")),
        };
        offset = sign * clock([parse_digits(hours)?, parse_digits(minutes)?, 0])?;
        // Only the zone's name or the year can follow.
        take_while(rest, |byte| !byte.is_ascii_digit());
    }
    Some(clock([hour, minute, second])? + millis - offset)
}

/// Reads a date from the texts before and after the time of day.
fn date(texts: [&[u8]; 2], order: Option<DateOrder>) -> Option<i64> {
    const MONTHS: [&str; 12] =
        ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
    const OTHERS: [&str; 13] =
        ["mon", "tue", "wed", "thu", "fri", "sat", "sun", "t", "at", "st", "nd", "rd", "th"];
    let (mut numbers, mut count, mut month) = ([(0, 0); 3], 0, None);
    for mut rest in texts {
        while !rest.is_empty() {
            let number = take_while(&mut rest, u8::is_ascii_digit);
            if !number.is_empty() {
                *numbers.get_mut(count)? = (parse_digits(number)?, number.len());
                count += 1;
            }
            let word = take_while(&mut rest, u8::is_ascii_alphabetic);
            let is =
                |name: &&str| word.get(..3).unwrap_or(word).eq_ignore_ascii_case(name.as_bytes());
            if !word.is_empty() && !OTHERS.iter().any(is) {
                month = Some(MONTHS.iter().position(is)? as u64 + 1);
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
    day(match (month, numbers.get(..count)?) {
        (Some(month), &[(year, 4), (day, _)]) => [year, month, day],
        (Some(month), &[(day, _), last]) => [year(last)?, month, day],
        (None, &[(year, 4), (month, _), (day, _)]) => [year, month, day],
        (None, &[(first, _), (second, _), last]) => {
            match has_dots.then_some(DateOrder::DayFirst).or(order)? {
                DateOrder::DayFirst => [year(last)?, second, first],
                DateOrder::MonthFirst => [year(last)?, first, second],
            }
        }
        _ => return None,
    })
}

fn day(parts: [u64; 3]) -> Option<i64> {
    let [year, month, day] = parts.map(|part| u16::try_from(part).ok());
    let date = NaiveDate::from_ymd_opt(year?.into(), month?.into(), day?.into())?;
    Some(date.and_hms_opt(0, 0, 0)?.and_utc().timestamp_millis())
}

/// A minute may have a leap second.
fn clock([hour, minute, second]: [u64; 3]) -> Option<i64> {
    (hour < 24 && minute < 60 && second <= 60)
        .then(|| ((hour * 60 + minute) * 60 + second) as i64 * 1000)
}

fn take(rest: &mut &[u8], word: &str) -> bool {
    let split = rest.split_at_checked(word.len());
    let split = split.filter(|(start, _)| start.eq_ignore_ascii_case(word.as_bytes()));
    split.map(|(_, behind)| *rest = behind).is_some()
}

fn take_while<'a>(rest: &mut &'a [u8], is: impl Fn(&u8) -> bool) -> &'a [u8] {
    let (taken, behind) = rest.split_at(rest.iter().take_while(|byte| is(byte)).count());
    *rest = behind;
    taken
}
