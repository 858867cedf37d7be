//! Reads a Parquet column, and converts its stored values to cells according to its logical type.
//!
//! For example, a date is stored as a number of days, and becomes the text `2026-11-30`.

use std::io::Write;

use chrono::{DateTime, Datelike};
use parquet::basic::{ConvertedType, LogicalType, TimeUnit, Type};
use parquet::column::reader::{ColumnReader, ColumnReaderImpl};
use parquet::data_type::{ByteArray, DataType};
use parquet::errors::ParquetError;
use parquet::schema::types::ColumnDescriptor;

use super::row::Cell;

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
    /// The values of the decoded rows that are not null.
    values: Vec<StoredValue>,
    /// How many of the values belong to the current row or an earlier one.
    consumed_values: usize,
    /// Whether the current row is not null.
    has_value: bool,
    /// The text of the current value, if it is not stored as text.
    text: Vec<u8>,
}

/// A value as it is stored.
enum StoredValue {
    Bytes(ByteArray),
    Integer(i64),
    Float(f64),
    Boolean(bool),
}

/// The logical type of a column.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ValueType {
    /// The value is used as it is stored.
    AsStored,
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
    /// that are stored.
    pub(super) fn new(index: usize, column: &ColumnDescriptor, wants_numbers: bool) -> Self {
        let value_type = match ValueType::from_descriptor(column) {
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
            consumed_values: 0,
            has_value: false,
            text: Vec::new(),
        }
    }

    /// Returns whether the column's values could be keys.
    pub(super) fn can_be_key(&self) -> bool {
        self.value_type != ValueType::Other
    }

    /// Decodes up to `rows` further rows, and returns how many there were.
    pub(super) fn read_rows(&mut self, rows: usize) -> Result<usize, ParquetError> {
        let Self { reader, definition_levels, values, consumed_values, .. } = self;
        definition_levels.clear();
        values.clear();
        *consumed_values = 0;
        let output = (rows, definition_levels, values);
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
                read_values(reader, output, StoredValue::Bytes)
            }
            Some(ColumnReader::FixedLenByteArrayColumnReader(reader)) => {
                read_values(reader, output, |value| StoredValue::Bytes(value.into()))
            }
        }
    }

    /// Makes `row` the current one, and formats its value. The decoded rows must be visited in
    /// order.
    pub(super) fn advance_to_row(&mut self, row: usize) -> Result<(), String> {
        self.has_value = self.max_definition_level == 0
            || self.definition_levels.get(row) == Some(&self.max_definition_level);
        self.consumed_values += usize::from(self.has_value);
        self.text.clear();
        if !self.has_value {
            return Ok(());
        }
        let Some(value) = self.values.get(self.consumed_values.wrapping_sub(1)) else {
            return Ok(());
        };

        let text = &mut self.text;
        // Writing to a vector cannot fail.
        let _ = match (value, self.value_type) {
            (StoredValue::Integer(number), ValueType::Unsigned(32)) => {
                write!(text, "{}", *number as u32)
            }
            (StoredValue::Integer(number), ValueType::Unsigned(64)) => {
                write!(text, "{}", *number as u64)
            }
            (StoredValue::Integer(number), ValueType::Decimal(scale)) => {
                write_decimal((*number).into(), scale, text)
            }
            (StoredValue::Bytes(bytes), ValueType::Decimal(scale)) => {
                let overflow_message =
                    || format!("a decimal in column {} does not fit in 128 bits", self.path);
                write_decimal(
                    parse_big_endian(bytes.data()).ok_or_else(overflow_message)?,
                    scale,
                    text,
                )
            }
            (StoredValue::Bytes(bytes), ValueType::Uuid) => {
                let bytes = bytes.data().try_into().unwrap_or_default();
                text.write_all(&copartition::key::uuid(bytes))
            }
            (StoredValue::Integer(days), ValueType::Date) => {
                let seconds = days.saturating_mul(SECONDS_PER_DAY);
                let date = DateTime::from_timestamp(seconds, 0).unwrap_or_default();
                write!(text, "{:04}-{:02}-{:02}", date.year(), date.month(), date.day())
            }
            (StoredValue::Integer(_), ValueType::Time(_))
            | (StoredValue::Bytes(_) | StoredValue::Boolean(_), _) => Ok(()),
            (StoredValue::Integer(number), _) => {
                text.write_all(itoa::Buffer::new().format(*number).as_bytes())
            }
            (StoredValue::Float(number), _) => write!(text, "{number:?}"),
        };
        Ok(())
    }

    /// Returns the value of the current row.
    pub(super) fn current_cell(&self) -> Cell<'_> {
        let value = if self.has_value {
            self.values.get(self.consumed_values.wrapping_sub(1))
        } else {
            None
        };
        match (value, self.value_type) {
            (None, _) => Cell::Null,
            (_, ValueType::Uuid | ValueType::Date | ValueType::Decimal(1..)) => {
                Cell::Text(&self.text)
            }
            (Some(StoredValue::Integer(time)), ValueType::Time(units_per_milli)) => {
                Cell::Timestamp(time.div_euclid(units_per_milli))
            }
            (Some(StoredValue::Boolean(boolean)), _) => Cell::Boolean(*boolean),
            (Some(StoredValue::Bytes(text)), ValueType::Text) => Cell::Text(text.data()),
            (Some(StoredValue::Bytes(bytes)), ValueType::AsStored | ValueType::Other) => {
                Cell::Bytes(bytes.data())
            }
            _ => Cell::Number(&self.text),
        }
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
fn read_values<T: DataType>(
    reader: &mut ColumnReaderImpl<T>,
    (rows, definition_levels, values): (usize, &mut Vec<i16>, &mut Vec<StoredValue>),
    convert: fn(T::T) -> StoredValue,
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

/// Appends `unscaled` with `scale` digits after the point: 5 with a scale of 2 is `0.05`.
fn write_decimal(unscaled: i128, scale: u32, text: &mut Vec<u8>) -> std::io::Result<()> {
    let (sign, scale) = (if unscaled < 0 { "-" } else { "" }, scale as usize);
    write!(text, "{sign}{:01$}", unscaled.unsigned_abs(), scale + 1)?;
    if scale > 0 {
        text.insert(text.len() - scale, b'.');
    }
    Ok(())
}
