//! Classifies a field by the look of its values: timestamps, time-based ids, counters or amounts.
//!
//! `choose-key` needs this because the load alone is misleading. Timestamps and prices spread
//! evenly over the partitions, but records with the same timestamp or price do not belong together.
//!
//! A value's **shape** is what its text looks like: a number, a timestamp, a ULID and so on.

use serde::Serialize;

use crate::arguments::{MAX_VERSION_BYTES, parse_unsigned, zero_fraction_separator};
use crate::questions::spread::{TimestampDetector, parse_unix_seconds};
use crate::records::Batch;

/// The fraction of a field's values that must have a shape, such as "timestamp", for the field to
/// be classified by that shape. A lower value tolerates more outliers.
const MIN_SHAPE_FRACTION: f64 = 0.9;

/// The largest fraction of a numeric field's values that may be non-integers, such as `9.99`,
/// before the field counts as an amount whatever its name is. Some prices are integers, so it is
/// below 1.
const MAX_NON_INTEGER_FRACTION: f64 = 0.5;

/// The endings of field names that suggest an id.
const ID_SUFFIXES: [&str; 7] = ["id", "key", "no", "nr", "number", "code", "uuid"];

/// The endings of field names that suggest an amount.
const AMOUNT_SUFFIXES: [&str; 5] = ["amount", "price", "total", "quantity", "cost"];

/// How the values of a field depend on time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum MadeFrom {
    /// The values are timestamps or dates.
    Time,
    /// The values are time-based UUIDs, of version 1, 6 or 7.
    TimeUuid,
    /// The values are ULIDs.
    Ulid,
    /// The values are increasing integers.
    Sequence,
}

impl MadeFrom {
    /// Returns the text for the report's table.
    pub(super) const fn label(self) -> &'static str {
        match self {
            Self::Time => "time",
            Self::TimeUuid => "time-based UUID",
            Self::Ulid => "ULID",
            Self::Sequence => "increasing",
        }
    }
}

/// How likely it is that a field holds amounts, such as prices, and not ids.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum AmountLikelihood {
    /// Too few values are numbers, or they are mostly integers in a field that is named like an id.
    #[default]
    Unlikely,
    /// The values are mostly integers, and the field's name suggests neither an id nor an amount.
    Possible,
    /// The values are mostly non-integers, or are numbers in a field that is named like an amount.
    Certain,
}

/// Counts how many of a field's values have each shape. One value can have several shapes.
#[derive(Default)]
pub(super) struct ValueShapes {
    /// The number of non-empty values.
    total: u64,
    numbers: u64,
    non_integers: u64,
    /// The number of integers that are written as floats, such as `5000.0`.
    zero_fractions: u64,
    /// Whether one of those integers is too long to be a version.
    pub(super) has_long_zero_fraction: bool,
    timestamps: u64,
    time_uuids: u64,
    ulids: u64,
    /// The number of unsigned integers that are greater than the value before them, or that do not
    /// follow an unsigned integer.
    increases: u64,
    /// The previous value, if it was an unsigned integer.
    previous_integer: Option<u64>,
}

impl ValueShapes {
    /// Counts the values of one field, which are the keys of `batches`.
    pub(super) fn count<'a>(
        batches: impl Iterator<Item = &'a Batch>,
        detector: &TimestampDetector,
    ) -> Self {
        let mut shapes = Self::default();
        for batch in batches {
            let values = (0..batch.len()).filter_map(|row| batch.key(row));
            for value in values.filter(|value| !value.is_empty()) {
                shapes.add_value(value, detector);
            }
        }
        shapes
    }

    fn add_value(&mut self, value: &[u8], detector: &TimestampDetector) {
        self.total += 1;

        self.timestamps += u64::from(detector.is_timestamp(value));
        self.time_uuids += u64::from(is_time_uuid(value));
        self.ulids += u64::from(is_ulid(value));

        let number = std::str::from_utf8(value).ok().and_then(|text| text.parse::<f64>().ok());
        self.numbers += u64::from(number.is_some());
        self.non_integers += u64::from(number.is_some_and(|number| number.fract() != 0.0));
        let trimmed = value.trim_ascii();
        if zero_fraction_separator(trimmed).is_some() {
            self.zero_fractions += 1;
            self.has_long_zero_fraction |= trimmed.len() > MAX_VERSION_BYTES;
        }

        // `None` is less than any `Some`, so an integer after any other value is an increase.
        let integer = parse_unsigned(value);
        self.increases += u64::from(integer.is_some() && integer > self.previous_integer);
        self.previous_integer = integer;
    }

    /// Returns how the values depend on time, if they do. Values such as `2026-11-30` are times,
    /// and `0, 1, 2, ...` is a sequence. Random (version 4) UUIDs have no pattern.
    pub(super) fn time_pattern(&self) -> Option<MadeFrom> {
        let patterns = [
            (self.timestamps, MadeFrom::Time),
            (self.time_uuids, MadeFrom::TimeUuid),
            (self.ulids, MadeFrom::Ulid),
            (self.increases, MadeFrom::Sequence),
        ];
        let (_, pattern) = patterns.into_iter().find(|&(count, _)| self.is_dominant(count))?;
        Some(pattern)
    }

    /// Returns how likely it is that the field holds amounts. Values such as `12.99` are amounts
    /// under any name. Integers are amounts in `quantity`, possibly in `age`, and not in `user_id`.
    pub(super) fn amount_likelihood(&self, field_name: &str) -> AmountLikelihood {
        if !self.is_dominant(self.numbers) {
            return AmountLikelihood::Unlikely;
        }

        let name = field_name.to_ascii_lowercase();
        let name_ends_with =
            |suffixes: &[&str]| suffixes.iter().any(|suffix| name.ends_with(suffix));
        let has_many_non_integers =
            self.non_integers as f64 > MAX_NON_INTEGER_FRACTION * self.total as f64;
        if has_many_non_integers || name_ends_with(&AMOUNT_SUFFIXES) {
            AmountLikelihood::Certain
        } else if name_ends_with(&ID_SUFFIXES) {
            AmountLikelihood::Unlikely
        } else {
            AmountLikelihood::Possible
        }
    }

    /// Returns whether the field seems to hold ids that became floats: `5000.0` does in `customer`,
    /// even if the other ids are integers, but not in `price`.
    pub(super) fn has_float_ids(&self, field_name: &str) -> bool {
        self.zero_fractions > 0
            && self.is_dominant(self.zero_fractions.max(self.numbers - self.non_integers))
            && self.amount_likelihood(field_name) != AmountLikelihood::Certain
    }

    /// Returns whether `count` values of one shape are enough to classify the field.
    fn is_dominant(&self, count: u64) -> bool {
        count > 0 && count as f64 >= MIN_SHAPE_FRACTION * self.total as f64
    }
}

/// Returns whether `value` is the text of a time-based UUID: `xxxxxxxx-xxxx-Vxxx-Nxxx-xxxxxxxxxxxx`
/// with the version `V` 1, 6 or 7, and the standard variant `N`.
fn is_time_uuid(value: &[u8]) -> bool {
    const LENGTH: usize = 36;
    const DASH_INDEXES: [usize; 4] = [8, 13, 18, 23];
    const VERSION_INDEX: usize = 14;
    const VARIANT_INDEX: usize = 19;

    let byte_at = |index: usize| value.get(index).copied().unwrap_or_default();
    value.len() == LENGTH
        && DASH_INDEXES.into_iter().all(|index| byte_at(index) == b'-')
        && matches!(byte_at(VERSION_INDEX), b'1' | b'6' | b'7')
        && matches!(byte_at(VARIANT_INDEX).to_ascii_lowercase(), b'8' | b'9' | b'a' | b'b')
}

/// Returns whether `value` is a ULID: 26 digits of Crockford's base 32, of which the first ten are
/// a time in milliseconds between 2001 and 2039. Other text of that length rarely has such a time.
fn is_ulid(value: &[u8]) -> bool {
    const TIME_DIGITS: usize = 10;
    const RANDOM_DIGITS: usize = 16;

    let Some((time, random)) = value.split_first_chunk::<TIME_DIGITS>() else { return false };
    let milliseconds =
        time.iter().try_fold(0, |sum: u64, &byte| Some(sum << 5 | decode_base32_digit(byte)?));
    random.len() == RANDOM_DIGITS
        && random.iter().all(|&byte| decode_base32_digit(byte).is_some())
        && milliseconds
            .is_some_and(|milliseconds| parse_unix_seconds(&milliseconds.to_be_bytes()).is_some())
}

/// Returns the value of a digit of Crockford's base 32, in either case.
fn decode_base32_digit(byte: u8) -> Option<u64> {
    const DIGITS: &[u8] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    let upper_case = byte.to_ascii_uppercase();
    DIGITS.iter().position(|digit| *digit == upper_case).map(|value| value as u64)
}
