use std::borrow::Cow;
use std::fs::File;
use std::panic::{AssertUnwindSafe, catch_unwind};

use copartition::key::KeyFormat;
use parquet::basic::{ConvertedType, LogicalType, TimeUnit, Type};
use parquet::column::reader::{ColumnReader, ColumnReaderImpl};
use parquet::data_type::{
    BoolType, ByteArrayType, DataType, DoubleType, FixedLenByteArrayType, FloatType, Int32Type,
    Int64Type, Int96Type,
};
use parquet::errors::ParquetError;
use parquet::file::reader::{FileReader, SerializedFileReader};
use parquet::schema::types::ColumnDescriptor;

use copartition_analysis::Error;
use copartition_analysis::records::{Batch, By, Labels, LogEntry, Source};

use super::fields::{self, Fields, KeyField};

/// Reads the rows of a Parquet file, only with the named columns.
pub(super) struct Parquet {
    name: String,
    reader: SerializedFileReader<File>,
    fields: Fields,
    columns: [Option<Column>; COLUMNS],
    /// The columns of a key with several fields, or of an event.
    parts: Vec<Column>,
    labels: Labels,
    /// The next row group, the remaining rows of this one, and how many are read at once.
    group: usize,
    left: usize,
    step: usize,
    /// The rows that were read last, and how many of them were returned.
    read: usize,
    returned: usize,
    /// How many long values may still be returned, in bytes.
    long_bytes: u64,
    /// The last returned row, from 1.
    row: u64,
}

/// Key, partition, weight, offset, timestamp, value and label.
const COLUMNS: usize = 7;

/// A column, and its rows that were read last.
struct Column {
    field: String,
    at: usize,
    time_unit: Option<TimeUnit>,
    /// The definition level of a value; a lower level means null.
    defined: i16,
    reader: Option<ColumnReader>,
    levels: Vec<i16>,
    values: Vec<Cell>,
    /// How many of the values were returned.
    taken: usize,
}

/// A value of a column.
#[derive(Clone, Debug)]
enum Cell {
    Bytes(parquet::data_type::ByteArray),
    Whole(i64),
    Fraction(f64),
    Boolean(bool),
    /// Milliseconds since 1970, from the old time format of Spark.
    Time(i64),
}

/// The most bytes and the most rows that are in memory at once.
const MOST_BYTES: usize = 4 << 20;
const MOST_ROWS: usize = 4096;

/// A value is stored once for all its rows, so that a file of a few kilobytes could hold terabytes.
/// Values above this length may only take so many times the bytes of the file.
const LONG: usize = 4096;
const LONG_TIMES: u64 = 100;
const LONG_BYTES: u64 = 1 << 30;

impl Parquet {
    pub(super) fn new(name: &str, file: File, fields: &Fields) -> Result<Self, Error> {
        let has_timestamp = fields.timestamp.is_some();
        let labels = Labels::new(fields.by.as_ref(), name, "parquet", |by| match by {
            By::Field(_) => true,
            By::Hour => has_timestamp,
            By::Header(_) | By::ProducerId => false,
        })?;
        let label = match &fields.by {
            Some(By::Field(field)) => Some(field.clone()),
            _ => None,
        };
        let length = file.metadata().map_or(0, |file| file.len());
        let reader = unless_damaged(|| SerializedFileReader::new(file));
        let reader = reader.map_err(|why| malformed(name, &why))?;
        let schema = reader.metadata().file_metadata().schema_descr_ptr();
        let paths: Vec<_> = schema.columns().iter().map(|column| column.path().string()).collect();
        let key = fields.needed_key(name, &paths)?;
        let column = |field: String| -> Result<Column, Error> {
            let mut columns = schema.columns().iter().enumerate();
            let Some((at, column)) = columns.find(|(_, column)| column.path().string() == field)
            else {
                let columns = paths.join(", ");
                let why = format_args!("file must have a column {field}, got {columns}");
                return Err(Error::of(name, why));
            };
            if column.max_rep_level() > 0 {
                let why = format_args!("column {field} must have one value per row, got a list");
                return Err(Error::of(name, why));
            }
            Ok(Column {
                field,
                at,
                time_unit: time_unit(column),
                defined: column.max_def_level(),
                reader: None,
                levels: Vec::new(),
                values: Vec::new(),
                taken: 0,
            })
        };
        let named = |field: Option<String>| field.map(column).transpose();
        let (key, parts) = match key {
            KeyField::One(name) => (Some(name.clone()), Vec::new()),
            KeyField::Joined(names, _) => (None, names.clone()),
            KeyField::Event => {
                let columns = schema.columns().iter().filter(|column| column.max_rep_level() == 0);
                (None, columns.map(|column| column.path().string()).collect())
            }
        };
        let parts = parts.into_iter().map(column).collect::<Result<_, _>>()?;
        let columns = [
            named(key)?,
            named(fields.partition.clone())?,
            named(fields.weight.clone())?,
            named(fields.offset.clone())?,
            named(fields.timestamp.clone())?,
            named(fields.value.clone())?,
            named(label)?,
        ];
        Ok(Self {
            name: name.into(),
            reader,
            fields: fields.clone(),
            columns,
            parts,
            labels,
            group: 0,
            left: 0,
            step: 1,
            read: 0,
            returned: 0,
            long_bytes: length.saturating_mul(LONG_TIMES).saturating_add(LONG_BYTES),
            row: 0,
        })
    }

    /// Starts the next row group; `false` at the end.
    fn start_group(&mut self) -> Result<bool, ParquetError> {
        if self.group == self.reader.num_row_groups() {
            return Ok(false);
        }
        let group = self.reader.get_row_group(self.group)?;
        let metadata = group.metadata();
        self.left = usize::try_from(metadata.num_rows()).unwrap_or(0);
        let mut bytes = 0;
        for column in self.columns.iter_mut().flatten().chain(&mut self.parts) {
            let chunk = metadata.column(column.at);
            let starts = [chunk.dictionary_page_offset(), Some(chunk.data_page_offset())];
            let sizes = [Some(chunk.compressed_size())];
            // The crate would panic.
            if starts.iter().chain(&sizes).flatten().any(|number| *number < 0) {
                return Err(ParquetError::General("a negative size".into()));
            }
            column.reader = Some(group.get_column_reader(column.at)?);
            let size = chunk.uncompressed_size();
            bytes += usize::try_from(size).unwrap_or(0);
        }
        let row_bytes = bytes / self.left.max(1) + 1;
        self.step = (MOST_BYTES / row_bytes).clamp(1, MOST_ROWS);
        self.group += 1;
        Ok(true)
    }

    /// Returns rows that were read last, until the batch is full.
    fn push(&mut self, batch: &mut Batch) -> Result<(), String> {
        while self.returned < self.read && !batch.is_full() {
            let at = self.returned;
            self.returned += 1;
            self.row += 1;
            for column in self.columns.iter_mut().flatten().chain(&mut self.parts) {
                column.go_to(at);
            }
            let cells = self.columns.each_ref().map(|column| column.as_ref()?.cell(at));
            let [key, partition, weight, offset, timestamp, value, label] = cells;
            let [_, partition_column, weight_column, offset_column, timestamp_column, ..] =
                &self.columns;
            let parts = self.parts.iter().map(|column| (column, column.cell(at)));
            let long = parts.clone().map(|(_, cell)| cell).chain([key]).map(Cell::long_bytes).sum();
            self.long_bytes = self.long_bytes.checked_sub(long).ok_or_else(|| {
                format!(
                    "values above {LONG} bytes must take less than {LONG_TIMES} times the bytes of \
                     the file, got more"
                )
            })?;
            let valid = match (&self.fields.key, key) {
                (Some(KeyField::Joined(_, separator)), _) => {
                    let parts = parts.map(|(_, cell)| cell.map(Cell::part).transpose());
                    let parts = parts.collect::<Result<Vec<_>, _>>()?;
                    let parts = parts.iter().map(Option::as_deref);
                    let valid = self.fields.joined_into(parts, separator, batch);
                    valid.map_err(|why| why.to_string())?
                }
                (Some(KeyField::Event), _) => {
                    for (column, cell) in parts {
                        let value = cell.map(Cell::bytes);
                        self.fields.field_into(&column.field, value.as_deref(), batch);
                    }
                    true
                }
                (_, None) => false,
                (_, Some(key)) => key_into(key, &self.fields, batch)?,
            };
            let partition = number(partition, partition_column, fields::partition_wanted)?;
            let weight = match (weight_column, weight) {
                (None, _) => 1,
                (Some(column), None) => {
                    return Err(format!("{}, got null", fields::weight_wanted(&column.field)));
                }
                (Some(_), weight) => {
                    number(weight, weight_column, fields::weight_wanted)?.unwrap_or(1)
                }
            };
            let timestamp = match (timestamp, timestamp_column) {
                (Some(cell), Some(column)) => column.timestamp(cell)?,
                _ => None,
            };
            let is_asked = self.fields.value.is_some();
            let value_bytes = match value {
                Some(Cell::Bytes(bytes)) => Some(bytes.len() as u64),
                Some(_) => None,
                None => is_asked.then_some(0),
            };
            let label = match label {
                None => self.labels.of(timestamp, None),
                Some(Cell::Bytes(bytes)) => self.labels.of(timestamp, Some(bytes.data())),
                Some(other) => self.labels.of(timestamp, Some(other.text().as_bytes())),
            };
            let log = LogEntry {
                offset: number(offset, offset_column, fields::offset_wanted)?,
                timestamp,
                value_bytes,
                tombstone: is_asked.then_some(value.is_none()),
                label,
            };
            batch.push(valid, partition, weight, self.row, log);
        }
        Ok(())
    }
}

impl Source for Parquet {
    fn name(&self) -> &str {
        &self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        if self.returned < self.read {
            self.push(batch).map_err(|why| Error::at(&self.name, self.row, why))?;
            return Ok(true);
        }
        if self.left == 0 {
            let started = unless_damaged(|| self.start_group());
            if !started.map_err(|why| malformed(&self.name, &why))? {
                return Ok(false);
            }
        }
        let rows = self.left.min(self.step);
        for column in self.columns.iter_mut().flatten().chain(&mut self.parts) {
            let read = unless_damaged(|| column.read(rows));
            let read = read.map_err(|why| malformed(&self.name, &why))?;
            if read != rows {
                let field = &column.field;
                let why = format_args!("column {field} must have {rows} more rows, got {read}");
                return Err(Error::at(&self.name, self.row + 1, why));
            }
        }
        self.left -= rows;
        (self.read, self.returned) = (rows, 0);
        self.push(batch).map_err(|why| Error::at(&self.name, self.row, why))?;
        Ok(true)
    }

    fn labels(&self) -> &[String] {
        self.labels.texts()
    }
}

impl Column {
    /// Reads the next rows, and returns their number.
    fn read(&mut self, rows: usize) -> Result<usize, ParquetError> {
        let Self { reader, levels, values, taken, .. } = self;
        levels.clear();
        values.clear();
        *taken = 0;
        let Some(reader) = reader else {
            return Ok(0);
        };
        match reader {
            ColumnReader::BoolColumnReader(it) => {
                read::<BoolType>(it, rows, levels, values, Cell::Boolean)
            }
            ColumnReader::Int32ColumnReader(it) => {
                read::<Int32Type>(it, rows, levels, values, |value| Cell::Whole(value.into()))
            }
            ColumnReader::Int64ColumnReader(it) => {
                read::<Int64Type>(it, rows, levels, values, Cell::Whole)
            }
            ColumnReader::Int96ColumnReader(it) => {
                read::<Int96Type>(it, rows, levels, values, |value| Cell::Time(value.to_millis()))
            }
            ColumnReader::FloatColumnReader(it) => {
                read::<FloatType>(it, rows, levels, values, |value| Cell::Fraction(value.into()))
            }
            ColumnReader::DoubleColumnReader(it) => {
                read::<DoubleType>(it, rows, levels, values, Cell::Fraction)
            }
            ColumnReader::ByteArrayColumnReader(it) => {
                read::<ByteArrayType>(it, rows, levels, values, Cell::Bytes)
            }
            ColumnReader::FixedLenByteArrayColumnReader(it) => {
                read::<FixedLenByteArrayType>(it, rows, levels, values, |value| {
                    Cell::Bytes(value.into())
                })
            }
        }
    }

    /// Goes to a row, the one after the last.
    fn go_to(&mut self, row: usize) {
        self.taken += usize::from(self.has(row));
    }

    /// Returns the value of the row that it went to.
    fn cell(&self, row: usize) -> Option<&Cell> {
        self.values.get(self.taken.checked_sub(1)?).filter(|_| self.has(row))
    }

    fn has(&self, row: usize) -> bool {
        self.defined == 0 || self.levels.get(row) == Some(&self.defined)
    }

    fn timestamp(&self, cell: &Cell) -> Result<Option<i64>, String> {
        let is_time = |time: &i64| *time >= 0;
        match cell {
            Cell::Time(milliseconds) => Ok(Some(*milliseconds).filter(is_time)),
            Cell::Whole(time) => Ok(Some(match self.time_unit {
                Some(TimeUnit::MICROS) => time.div_euclid(1000),
                Some(TimeUnit::NANOS) => time.div_euclid(1_000_000),
                Some(TimeUnit::MILLIS) | None => *time,
            })
            .filter(is_time)),
            Cell::Bytes(text) => fields::timestamp(text.data()).map_err(|()| self.not_time(cell)),
            Cell::Fraction(_) | Cell::Boolean(_) => Err(self.not_time(cell)),
        }
    }

    #[cold]
    fn not_time(&self, cell: &Cell) -> String {
        format!("{}, got {}", fields::timestamp_wanted(&self.field), cell.shown())
    }
}

impl Cell {
    /// The length of a long value; 0 for others.
    fn long_bytes(cell: Option<&Self>) -> u64 {
        match cell {
            Some(Self::Bytes(bytes)) if bytes.len() > LONG => bytes.len() as u64,
            _ => 0,
        }
    }

    fn bytes(&self) -> Cow<'_, [u8]> {
        match self {
            Self::Bytes(bytes) => bytes.data().into(),
            other => other.text().into_bytes().into(),
        }
    }

    /// Returns its text in a key with several fields. Fractions and booleans are refused, since
    /// languages write them differently.
    fn part(&self) -> Result<Cow<'_, [u8]>, String> {
        match self {
            Self::Bytes(_) | Self::Whole(_) => Ok(self.bytes()),
            got => {
                let wanted = "text or whole numbers if it has several fields";
                Err(copartition::Error::key_type(wanted, got.shown()).to_string())
            }
        }
    }

    fn text(&self) -> String {
        match self {
            Self::Bytes(bytes) => String::from_utf8_lossy(bytes.data()).into_owned(),
            Self::Whole(number) | Self::Time(number) => number.to_string(),
            Self::Fraction(number) => format!("{number:e}"),
            Self::Boolean(value) => value.to_string(),
        }
    }

    fn shown(&self) -> String {
        match self {
            Self::Bytes(_) => format!("{:?}", self.text()),
            other => other.text(),
        }
    }
}

fn read<T: DataType>(
    reader: &mut ColumnReaderImpl<T>,
    rows: usize,
    levels: &mut Vec<i16>,
    values: &mut Vec<Cell>,
    cell: fn(T::T) -> Cell,
) -> Result<usize, ParquetError> {
    let mut typed = Vec::new();
    let (read, _, _) = reader.read_records(rows, Some(levels), None, &mut typed)?;
    values.extend(typed.into_iter().map(cell));
    Ok(read)
}

/// Bytes, text and whole numbers can be keys, and a fraction or a boolean with a key format for it.
fn key_into(key: &Cell, fields: &Fields, batch: &mut Batch) -> Result<bool, String> {
    use KeyFormat::{Boolean, Double, Float, Int, KafkajsNumber, Long, Short, Utf8};
    let text = match (key, fields.key_format) {
        (Cell::Bytes(bytes), _) => {
            return fields.key_into(bytes.data(), batch).map_err(|why| why.to_string());
        }
        (Cell::Whole(_), Utf8 | Int | Long | Short | Float | Double | KafkajsNumber)
        | (Cell::Fraction(_), Float | Double | KafkajsNumber)
        | (Cell::Boolean(_), Boolean) => key.text(),
        _ => {
            let why = copartition::Error::key_type(fields::KEY_WANTED, key.shown());
            return Err(why.to_string());
        }
    };
    fields.key_into(text.as_bytes(), batch).map_err(|why| why.to_string())
}

fn number<N: TryFrom<i64>>(
    cell: Option<&Cell>,
    column: &Option<Column>,
    wanted: fn(&str) -> String,
) -> Result<Option<N>, String> {
    let (Some(cell), Some(column)) = (cell, column) else {
        return Ok(None);
    };
    let number = match cell {
        Cell::Whole(number) => N::try_from(*number).ok(),
        _ => None,
    };
    number.map(Some).ok_or_else(|| format!("{}, got {}", wanted(&column.field), cell.shown()))
}

/// The unit of a column of times; others have milliseconds, like Kafka.
fn time_unit(column: &ColumnDescriptor) -> Option<TimeUnit> {
    if column.physical_type() != Type::INT64 {
        return None;
    }
    match (column.logical_type_ref(), column.converted_type()) {
        (Some(LogicalType::Timestamp(time)), _) => Some(time.unit),
        (_, ConvertedType::TIMESTAMP_MICROS) => Some(TimeUnit::MICROS),
        _ => None,
    }
}

/// Turns a panic of the Parquet crate into an error: it panics for some damaged files (60.1.0). The
/// buffers are not used again after that.
fn unless_damaged<T>(read: impl FnOnce() -> Result<T, ParquetError>) -> Result<T, ParquetError> {
    let damaged = |_| Err(ParquetError::General("it is damaged".into()));
    catch_unwind(AssertUnwindSafe(read)).unwrap_or_else(damaged)
}

#[cold]
fn malformed(name: &str, why: &ParquetError) -> Error {
    let why = why.to_string();
    let why = why.strip_prefix("Parquet error: ").unwrap_or(&why);
    Error::of(name, format_args!("file must be Parquet, got a malformed one: {why}"))
}
