//! Reads a Parquet column, and converts its stored values to cells according to its logical type.
//!
//! For example, a date is stored as a number of days, and becomes the text `2026-11-30`.

use std::fmt::NumBuffer;
use std::io::Write;

use jiff::SignedDuration;
use parquet::basic::{ConvertedType, LogicalType, TimeUnit, Type};
use parquet::column::reader::{ColumnReader, ColumnReaderImpl};
use parquet::data_type::{ByteArray, DataType};
use parquet::errors::ParquetError;
use parquet::schema::types::ColumnDescriptor;

use super::row::Cell;
use super::timestamp::EPOCH;

const SECONDS_PER_DAY: i64 = 86_400;

/// A column of a Parquet file, with the rows that were decoded last.
pub(super) struct ParquetColumn {
    pub(super) path: String,
    /// The column's index in the file's schema.
    pub(super) index: usize,
    /// The reader for the current row group.
    pub(super) reader: Option<ColumnReader>,
    value_type: ValueType,
    /// The definition level of a row that has a value; a lower level means null.
    max_definition_level: i16,
    /// The definition level of each decoded row.
    definition_levels: Vec<i16>,
    /// The values of the decoded rows that are not null, unless they are byte arrays.
    values: Vec<StoredValue>,
    /// The byte arrays of the decoded rows that are not null.
    byte_arrays: Vec<ByteArray>,
    /// How many of the values have been read.
    consumed_values: usize,
    /// The text of the current value, if it is not stored as text.
    text: Vec<u8>,
}

/// A value as it is stored, other than a byte array.
enum StoredValue {
    Integer(i64),
    Float(f64),
    Boolean(bool),
}

/// The logical type of a column.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ValueType {
    /// The value is used as it is stored.
    AsStored,
    /// An integer is not formatted, unless it is negative.
    Integer,
    Text,
    /// An unsigned integer of this many bits.
    Unsigned(u32),
    /// A number with this many digits after the point.
    Decimal(u32),
    Uuid,
    Date,
    /// A time since 1970, in this many units per millisecond.
    Time(i64),
    /// A type that has no usual text.
    Other,
}

impl ParquetColumn {
    /// Creates the column at `index`. With `wants_numbers`, dates and times are read as the numbers
    /// that are stored. With `wants_integers`, integers become [`Cell::Integer`].
    pub(super) fn new(
        index: usize,
        column: &ColumnDescriptor,
        wants_numbers: bool,
        wants_integers: bool,
    ) -> Self {
        let value_type = match ValueType::from_descriptor(column) {
            ValueType::AsStored if wants_integers => ValueType::Integer,
            ValueType::Date | ValueType::Time(_) | ValueType::Other if wants_numbers => {
                ValueType::AsStored
            }
            value_type => value_type,
        };
        Self {
            path: column.path().string(),
            index,
            reader: None,
            value_type,
            max_definition_level: column.max_def_level(),
            definition_levels: Vec::new(),
            values: Vec::new(),
            byte_arrays: Vec::new(),
            consumed_values: 0,
            text: Vec::new(),
        }
    }

    /// Returns whether a column holds plain integers, as opposed to decimals, dates or times.
    pub(super) fn has_integers(column: &ColumnDescriptor) -> bool {
        matches!(column.physical_type(), Type::INT32 | Type::INT64)
            && column.logical_type_ref() != Some(&LogicalType::Unknown)
            && matches!(
                ValueType::from_descriptor(column),
                ValueType::AsStored | ValueType::Unsigned(_)
            )
    }

    /// Returns whether the column's values could be keys.
    pub(super) fn can_be_key(&self) -> bool {
        self.value_type != ValueType::Other
    }

    /// Decodes up to `rows` further rows, and returns how many there were.
    pub(super) fn read_rows(&mut self, rows: usize) -> Result<usize, ParquetError> {
        let Self { reader, definition_levels, values, byte_arrays, consumed_values, .. } = self;
        definition_levels.clear();
        values.clear();
        byte_arrays.clear();
        *consumed_values = 0;
        let output = (rows, &mut *definition_levels, values);
        match reader {
            None => Ok(0),
            Some(ColumnReader::BoolColumnReader(reader)) => {
                read_values(reader, output, StoredValue::Boolean)
            }
            Some(ColumnReader::Int32ColumnReader(reader)) => {
                read_values(reader, output, |value| StoredValue::Integer(value.into()))
            }
            Some(ColumnReader::Int64ColumnReader(reader)) => {
                read_values(reader, output, StoredValue::Integer)
            }
            Some(ColumnReader::Int96ColumnReader(reader)) => {
                read_values(reader, output, |value| StoredValue::Integer(value.to_millis()))
            }
            Some(ColumnReader::FloatColumnReader(reader)) => {
                read_values(reader, output, |value| StoredValue::Float(value.into()))
            }
            Some(ColumnReader::DoubleColumnReader(reader)) => {
                read_values(reader, output, StoredValue::Float)
            }
            Some(ColumnReader::ByteArrayColumnReader(reader)) => {
                let (row_count, _, _) =
                    reader.read_records(rows, Some(definition_levels), None, byte_arrays)?;
                Ok(row_count)
            }
            Some(ColumnReader::FixedLenByteArrayColumnReader(reader)) => {
                read_values(reader, (rows, definition_levels, byte_arrays), ByteArray::from)
            }
        }
    }

    /// Writes the value of `row` to `cell`. The decoded rows must be read in order.
    ///
    /// Returning the cell would make a check a fifth slower, because copying it stalls the CPU.
    #[inline]
    pub(super) fn read_cell<'a>(
        &'a mut self,
        row: usize,
        cell: &mut Cell<'a>,
    ) -> Result<(), String> {
        *cell = Cell::Null;
        if self.max_definition_level > 0
            && self.definition_levels.get(row) != Some(&self.max_definition_level)
        {
            return Ok(());
        }
        let index = self.consumed_values;
        self.consumed_values += 1;
        let text = &mut self.text;
        text.clear();

        if let Some(bytes) = self.byte_arrays.get(index).map(ByteArray::data) {
            match self.value_type {
                ValueType::Text => *cell = Cell::Text(bytes),
                ValueType::Uuid => *cell = format_uuid(bytes, text),
                ValueType::Decimal(scale) => {
                    let unscaled = parse_big_endian(bytes).ok_or_else(|| {
                        format!("a decimal in column {} does not fit in 128 bits", self.path)
                    })?;
                    *cell = format_decimal(unscaled, scale, text);
                }
                _ => *cell = Cell::Bytes(bytes),
            }
            return Ok(());
        }
        match self.values.get(index) {
            Some(&StoredValue::Integer(number)) => match self.value_type {
                ValueType::Integer if number >= 0 => *cell = Cell::Integer(number as u64),
                ValueType::Time(per_milli) => *cell = Cell::Timestamp(number.div_euclid(per_milli)),
                ValueType::Unsigned(32) => *cell = format_unsigned((number as u32).into(), text),
                ValueType::Unsigned(64) => *cell = format_unsigned(number as u64, text),
                ValueType::Decimal(scale) => *cell = format_decimal(number.into(), scale, text),
                ValueType::Date => *cell = format_date(number, text),
                _ => *cell = format_signed(number, text),
            },
            Some(&StoredValue::Float(number)) => *cell = format_float(number, text),
            Some(&StoredValue::Boolean(boolean)) => *cell = Cell::Boolean(boolean),
            None => {}
        }
        Ok(())
    }
}

impl ValueType {
    /// Determines the type from a column's logical type, or from the legacy "converted type".
    fn from_descriptor(column: &ColumnDescriptor) -> Self {
        use ConvertedType as Legacy;
        match (column.logical_type_ref(), column.converted_type()) {
            _ if column.physical_type() == Type::INT96 => Self::Time(1),
            (Some(LogicalType::Timestamp(time)), _) => Self::Time(match time.unit {
                TimeUnit::MILLIS => 1,
                TimeUnit::MICROS => 1000,
                TimeUnit::NANOS => 1_000_000,
            }),
            (Some(LogicalType::Uuid), _) => Self::Uuid,
            (_, Legacy::TIMESTAMP_MILLIS) => Self::Time(1),
            (_, Legacy::TIMESTAMP_MICROS) => Self::Time(1000),
            (_, Legacy::DECIMAL) => Self::Decimal(column.type_scale().clamp(0, 100).unsigned_abs()),
            (_, Legacy::DATE) => Self::Date,
            (_, Legacy::UINT_32) => Self::Unsigned(32),
            (_, Legacy::UINT_64) => Self::Unsigned(64),
            (_, Legacy::UTF8 | Legacy::ENUM | Legacy::JSON) => Self::Text,
            (_, Legacy::TIME_MILLIS | Legacy::TIME_MICROS | Legacy::INTERVAL) => Self::Other,
            (Some(LogicalType::Unknown), _) => Self::AsStored,
            (Some(_), Legacy::NONE) => Self::Other,
            _ => Self::AsStored,
        }
    }
}

/// Decodes up to `rows` rows, appends their levels and values, and returns how many there were.
fn read_values<T: DataType, V>(
    reader: &mut ColumnReaderImpl<T>,
    (rows, definition_levels, values): (usize, &mut Vec<i16>, &mut Vec<V>),
    convert: impl Fn(T::T) -> V,
) -> Result<usize, ParquetError> {
    let mut typed = Vec::new();
    let (row_count, _, _) = reader.read_records(rows, Some(definition_levels), None, &mut typed)?;
    values.extend(typed.into_iter().map(convert));
    Ok(row_count)
}

/// Parses a big-endian integer in two's complement. Returns `None` if it overflows.
fn parse_big_endian(bytes: &[u8]) -> Option<i128> {
    let sign = -i128::from(bytes.first().is_some_and(|first| *first >= 0x80));
    bytes.iter().try_fold(sign, |number, byte| number.checked_mul(256)?.checked_add((*byte).into()))
}

/// Formats a signed integer in the empty buffer `text`.
fn format_signed(number: i64, text: &mut Vec<u8>) -> Cell<'_> {
    text.extend(number.format_into(&mut NumBuffer::new()).as_bytes());
    Cell::Number(text)
}

/// Formats an unsigned integer in the empty buffer `text`.
fn format_unsigned(number: u64, text: &mut Vec<u8>) -> Cell<'_> {
    text.extend(number.format_into(&mut NumBuffer::new()).as_bytes());
    Cell::Number(text)
}

/// Formats a float in the empty buffer `text`.
fn format_float(number: f64, text: &mut Vec<u8>) -> Cell<'_> {
    // Writing to a vector cannot fail.
    let _ = write!(text, "{number:?}");
    Cell::Number(text)
}

/// Formats the 16 bytes of a UUID in the empty buffer `text`.
fn format_uuid<'a>(bytes: &[u8], text: &'a mut Vec<u8>) -> Cell<'a> {
    text.extend(copartition::key::uuid(bytes.try_into().unwrap_or_default()));
    Cell::Text(text)
}

/// Formats a number of days since 1970 as a date in the empty buffer `text`. A date outside the
/// years -9999 to 9999 is written as that number.
fn format_date(days: i64, text: &mut Vec<u8>) -> Cell<'_> {
    let age = SignedDuration::from_secs(days.saturating_mul(SECONDS_PER_DAY));
    let _ = match EPOCH.checked_add(age) {
        Ok(date) => write!(text, "{:04}-{:02}-{:02}", date.year(), date.month(), date.day()),
        Err(_) => write!(text, "{days}"),
    };
    Cell::Text(text)
}

/// Formats `unscaled` in the empty buffer `text`, with `scale` digits after the point: 5 with a
/// scale of 2 is `0.05`.
fn format_decimal(unscaled: i128, scale: u32, text: &mut Vec<u8>) -> Cell<'_> {
    let (sign, scale) = (if unscaled < 0 { "-" } else { "" }, scale as usize);
    let _ = write!(text, "{sign}{:01$}", unscaled.unsigned_abs(), scale + 1);
    if scale == 0 {
        return Cell::Number(text);
    }
    text.insert(text.len() - scale, b'.');
    Cell::Text(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn date_outside_the_years_with_four_digits_is_formatted_as_its_number() {
        for (days, expected) in [
            (-4_371_588, "-4371588"),
            (-4_371_587, "-9999-01-01"),
            (2_932_896, "9999-12-31"),
            (2_932_897, "2932897"),
            (i32::MAX.into(), "2147483647"),
        ] {
            let mut text = Vec::new();
            format_date(days, &mut text);
            assert_eq!(text, expected.as_bytes(), "{days}");
        }
    }
}
