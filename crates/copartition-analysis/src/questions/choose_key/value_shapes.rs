use serde::Serialize;

use crate::arguments::parse_unsigned;
use crate::questions::spread::looks_like_timestamp;
use crate::records::Batch;

/// How the values of a field change with time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum MadeFrom {
    /// They are points in time, or dates.
    Time,
    /// They are UUIDs of the versions 1, 6 or 7.
    TimeUuid,
    /// They are ULIDs.
    Ulid,
    /// They are numbers that count up.
    Sequence,
}

impl MadeFrom {
    pub(super) const fn words(self) -> &'static str {
        match self {
            Self::Time => "time",
            Self::TimeUuid => "time-based UUID",
            Self::Ulid => "ULID",
            Self::Sequence => "counts up",
        }
    }
}

/// Whether numbers are amounts, not ids.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Amounts {
    #[default]
    No,
    /// Whole numbers in a field whose name is not that of an id.
    Perhaps,
    /// Fractions, or numbers in a field that is named like an amount.
    Sure,
}

/// A field is of a kind if this share of its values is.
const MOST: f64 = 0.9;
/// A field has amounts if more than this share are fractions. Some prices are whole numbers.
const LEAST_FRACTIONS: f64 = 0.5;
/// What the names of fields with ids end in.
const IDS: [&str; 7] = ["id", "key", "no", "nr", "number", "code", "uuid"];

/// What the names of fields with amounts end in.
const AMOUNTS: [&str; 5] = ["amount", "price", "total", "quantity", "cost"];

/// Counts how many values of a field look like times, counters or amounts, to judge it as a key.
#[derive(Default)]
pub(super) struct ValueShapes {
    values: u64,
    numbers: u64,
    fractions: u64,
    times: u64,
    time_uuids: u64,
    ulids: u64,
    ascending: u64,
    last: Option<u64>,
}

impl ValueShapes {
    pub(super) fn count<'a>(columns: impl Iterator<Item = &'a Batch>) -> Self {
        let mut looks = Self::default();
        columns.for_each(|column| looks.add(column));
        looks
    }

    fn add(&mut self, column: &Batch) {
        let values = (0..column.len()).filter_map(|row| column.key(row));
        for value in values.filter(|value| !value.is_empty()) {
            self.values += 1;
            // Ids often count from 1000000000, which would be a time in 2001.
            self.times += u64::from(looks_like_timestamp(value) && !value.starts_with(b"10"));
            self.time_uuids += u64::from(is_time_uuid(value));
            self.ulids += u64::from(is_ulid(value));
            let decimal = std::str::from_utf8(value).ok().and_then(|text| text.parse::<f64>().ok());
            self.numbers += u64::from(decimal.is_some());
            self.fractions += u64::from(decimal.is_some_and(|decimal| decimal.fract() != 0.0));
            let number = parse_unsigned(value);
            self.ascending += u64::from(number.is_some() && number > self.last);
            self.last = number;
        }
    }

    pub(super) fn made_from(&self) -> Option<MadeFrom> {
        let kinds = [
            (self.times, MadeFrom::Time),
            (self.time_uuids, MadeFrom::TimeUuid),
            (self.ulids, MadeFrom::Ulid),
            (self.ascending, MadeFrom::Sequence),
        ];
        kinds.into_iter().find_map(|(values, kind)| self.is_most(values).then_some(kind))
    }

    /// Returns whether the field of this name has amounts.
    pub(super) fn amounts(&self, name: &str) -> Amounts {
        let name = name.to_ascii_lowercase();
        let ends_in = |ends: &[&str]| ends.iter().any(|end| name.ends_with(end));
        match self.is_most(self.numbers) {
            true if self.fractions as f64 > LEAST_FRACTIONS * self.values as f64 => Amounts::Sure,
            true if ends_in(&AMOUNTS) => Amounts::Sure,
            true if !ends_in(&IDS) => Amounts::Perhaps,
            _ => Amounts::No,
        }
    }

    fn is_most(&self, values: u64) -> bool {
        values > 0 && values as f64 >= MOST * self.values as f64
    }
}

/// Whether a value is the text of a UUID whose version holds the time.
fn is_time_uuid(value: &[u8]) -> bool {
    let at = |place: usize| value.get(place).copied().unwrap_or_default();
    value.len() == 36
        && [8, 13, 18, 23].into_iter().all(|dash| at(dash) == b'-')
        && matches!(at(14), b'1' | b'6' | b'7')
        && matches!(at(19).to_ascii_lowercase(), b'8' | b'9' | b'a' | b'b')
}

/// Whether a value is 26 digits of Crockford's base 32 whose first ten are a time since 2001. Other
/// text of this length rarely is.
fn is_ulid(value: &[u8]) -> bool {
    const DIGITS: &[u8] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    let digit = |byte: &u8| {
        let byte = byte.to_ascii_uppercase();
        DIGITS.iter().position(|digit| *digit == byte).map(|digit| digit as u64)
    };
    let Some((time, random)) = value.split_first_chunk::<10>() else { return false };
    let time = time.iter().try_fold(0, |time: u64, byte| Some(time << 5 | digit(byte)?));
    random.len() == 16
        && random.iter().all(|byte| digit(byte).is_some())
        && time.is_some_and(|time| looks_like_timestamp(&time.to_be_bytes()))
}
