//! Reads the values of a Parquet column as what they mean, not as they are stored.

use std::io::Write;

use chrono::{DateTime, Datelike};
use parquet::basic::{ConvertedType, LogicalType, TimeUnit, Type};
use parquet::column::reader::{ColumnReader, ColumnReaderImpl};
use parquet::data_type::{ByteArray, DataType};
use parquet::errors::ParquetError;
use parquet::schema::types::ColumnDescriptor;

use super::row::Cell;

/// A column, and its rows that were read last.
pub(super) struct ParquetColumn {
    pub(super) path: String,
    pub(super) index: usize,
    pub(super) reader: Option<ColumnReader>,
    meaning: Meaning,
    /// The definition level of a value; a lower level means null.
    defined: i16,
    levels: Vec<i16>,
    values: Vec<Stored>,
    /// How many of the values were returned.
    taken: usize,
    /// Whether the current row has a value, and the text of that value if it is not stored as text.
    has_value: bool,
    text: Vec<u8>,
}

/// A value as it is stored.
enum Stored {
    Bytes(ByteArray),
    Whole(i64),
    Fraction(f64),
    Boolean(bool),
}

/// The logical type of a column.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Meaning {
    AsStored,
    Text,
    /// A number of this many bits without a sign.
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
    /// With `wants_numbers`, dates and times are the numbers that are stored.
    pub(super) fn new(at: usize, column: &ColumnDescriptor, wants_numbers: bool) -> Self {
        let meaning = match Meaning::of(column) {
            Meaning::Date | Meaning::Time(_) | Meaning::Other if wants_numbers => Meaning::AsStored,
            meaning => meaning,
        };
        Self {
            path: column.path().string(),
            index: at,
            reader: None,
            meaning,
            defined: column.max_def_level(),
            levels: Vec::new(),
            values: Vec::new(),
            taken: 0,
            has_value: false,
            text: Vec::new(),
        }
    }

    /// Whether its values could be keys.
    pub(super) fn can_be_key(&self) -> bool {
        self.meaning != Meaning::Other
    }

    /// Reads the next rows, and returns their number.
    pub(super) fn read_rows(&mut self, rows: usize) -> Result<usize, ParquetError> {
        let Self { reader, levels, values, taken, .. } = self;
        levels.clear();
        values.clear();
        *taken = 0;
        let into = (rows, levels, values);
        match reader {
            None => Ok(0),
            Some(ColumnReader::BoolColumnReader(it)) => read(it, into, Stored::Boolean),
            Some(ColumnReader::Int32ColumnReader(it)) => {
                read(it, into, |it| Stored::Whole(it.into()))
            }
            Some(ColumnReader::Int64ColumnReader(it)) => read(it, into, Stored::Whole),
            Some(ColumnReader::Int96ColumnReader(it)) => {
                read(it, into, |it| Stored::Whole(it.to_millis()))
            }
            Some(ColumnReader::FloatColumnReader(it)) => {
                read(it, into, |it| Stored::Fraction(it.into()))
            }
            Some(ColumnReader::DoubleColumnReader(it)) => read(it, into, Stored::Fraction),
            Some(ColumnReader::ByteArrayColumnReader(it)) => read(it, into, Stored::Bytes),
            Some(ColumnReader::FixedLenByteArrayColumnReader(it)) => {
                read(it, into, |it| Stored::Bytes(it.into()))
            }
        }
    }

    /// Goes to a row, the one after the last.
    pub(super) fn advance_to_row(&mut self, row: usize) -> Result<(), String> {
        self.has_value = self.defined == 0 || self.levels.get(row) == Some(&self.defined);
        self.taken += usize::from(self.has_value);
        self.text.clear();
        let text = &mut self.text;
        let Some(value) = self.values.get(self.taken.wrapping_sub(1)).filter(|_| self.has_value)
        else {
            return Ok(());
        };
        // Writing to a vector cannot fail.
        let _ = match (value, self.meaning) {
            (Stored::Whole(number), Meaning::Unsigned(32)) => write!(text, "{}", *number as u32),
            (Stored::Whole(number), Meaning::Unsigned(64)) => write!(text, "{}", *number as u64),
            (Stored::Whole(number), Meaning::Decimal(scale)) => {
                decimal((*number).into(), scale, text)
            }
            (Stored::Bytes(bytes), Meaning::Decimal(scale)) => {
                let wanted =
                    || format!("decimal in column {} must fit in 128 bits, got more", self.path);
                decimal(signed(bytes.data()).ok_or_else(wanted)?, scale, text)
            }
            (Stored::Bytes(bytes), Meaning::Uuid) => {
                let bytes = bytes.data().try_into().unwrap_or_default();
                text.write_all(&copartition::key::uuid(bytes))
            }
            (Stored::Whole(days), Meaning::Date) => {
                let date =
                    DateTime::from_timestamp(days.saturating_mul(86_400), 0).unwrap_or_default();
                write!(text, "{:04}-{:02}-{:02}", date.year(), date.month(), date.day())
            }
            (Stored::Whole(_), Meaning::Time(_)) | (Stored::Bytes(_) | Stored::Boolean(_), _) => {
                Ok(())
            }
            (Stored::Whole(number), _) => write!(text, "{number}"),
            (Stored::Fraction(number), _) => write!(text, "{number:?}"),
        };
        Ok(())
    }

    /// Returns the value of the row that it went to.
    pub(super) fn current_cell(&self) -> Cell<'_> {
        let value = self.values.get(self.taken.wrapping_sub(1)).filter(|_| self.has_value);
        match (value, self.meaning) {
            (None, _) => Cell::Null,
            (_, Meaning::Uuid | Meaning::Date | Meaning::Decimal(1..)) => Cell::Text(&self.text),
            (Some(Stored::Whole(time)), Meaning::Time(units)) => {
                Cell::Timestamp(time.div_euclid(units))
            }
            (Some(Stored::Boolean(flag)), _) => Cell::Boolean(*flag),
            (Some(Stored::Bytes(text)), Meaning::Text) => Cell::Text(text.data()),
            (Some(Stored::Bytes(bytes)), Meaning::AsStored | Meaning::Other) => {
                Cell::Bytes(bytes.data())
            }
            _ => Cell::Number(&self.text),
        }
    }
}

impl Meaning {
    fn of(column: &ColumnDescriptor) -> Self {
        use ConvertedType as Old;
        match (column.logical_type_ref(), column.converted_type()) {
            _ if column.physical_type() == Type::INT96 => Self::Time(1),
            (Some(LogicalType::Timestamp(time)), _) => Self::Time(match time.unit {
                TimeUnit::MILLIS => 1,
                TimeUnit::MICROS => 1000,
                TimeUnit::NANOS => 1_000_000,
            }),
            (Some(LogicalType::Uuid), _) => Self::Uuid,
            (_, Old::TIMESTAMP_MILLIS) => Self::Time(1),
            (_, Old::TIMESTAMP_MICROS) => Self::Time(1000),
            (_, Old::DECIMAL) => Self::Decimal(column.type_scale().clamp(0, 100).unsigned_abs()),
            (_, Old::DATE) => Self::Date,
            (_, Old::UINT_32) => Self::Unsigned(32),
            (_, Old::UINT_64) => Self::Unsigned(64),
            (_, Old::UTF8 | Old::ENUM | Old::JSON) => Self::Text,
            (_, Old::TIME_MILLIS | Old::TIME_MICROS | Old::INTERVAL) => Self::Other,
            (Some(LogicalType::Unknown), _) => Self::AsStored,
            (Some(_), Old::NONE) => Self::Other,
            _ => Self::AsStored,
        }
    }
}

fn read<T: DataType>(
    reader: &mut ColumnReaderImpl<T>,
    (rows, levels, values): (usize, &mut Vec<i16>, &mut Vec<Stored>),
    stored: fn(T::T) -> Stored,
) -> Result<usize, ParquetError> {
    let mut typed = Vec::new();
    let (read, _, _) = reader.read_records(rows, Some(levels), None, &mut typed)?;
    values.extend(typed.into_iter().map(stored));
    Ok(read)
}

/// Reads a big-endian number in two's complement.
fn signed(bytes: &[u8]) -> Option<i128> {
    let sign = -i128::from(bytes.first().is_some_and(|first| *first >= 0x80));
    bytes.iter().try_fold(sign, |number, byte| number.checked_mul(256)?.checked_add((*byte).into()))
}

fn decimal(unscaled: i128, scale: u32, text: &mut Vec<u8>) -> std::io::Result<()> {
    let (sign, scale) = (if unscaled < 0 { "-" } else { "" }, scale as usize);
    write!(text, "{sign}{:01$}", unscaled.unsigned_abs(), scale + 1)?;
    if scale > 0 {
        text.insert(text.len() - scale, b'.');
    }
    Ok(())
}
