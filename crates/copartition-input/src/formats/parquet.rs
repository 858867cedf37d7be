//! Reads records from a Parquet file, one row group at a time.

use std::fs::File;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use copartition::key::KeyFormat;
use parquet::basic::Compression;
use parquet::column::reader::get_column_reader;
use parquet::errors::ParquetError;
use parquet::file::reader::{FileReader, SerializedFileReader, SerializedPageReader};

use copartition_analysis::records::{Batch, RecordSource, SourceInfo};
use copartition_analysis::report::shell_quote_option;
use copartition_analysis::{Error, KeyOrigin};

use super::dump_tools;
use super::field_mapping::{FieldMapping, RowKind};
use super::parquet_column::ParquetColumn;
use super::parquet_inflation::InflationCheck;
use super::parquet_page_size::PageFile;
use super::parquet_pages::CheckedPageReader;
use super::parser::RowSink;
use super::read_options::{KeyField, ReadOptions, ReadPurpose};
use super::record_builder::RecordBuilder;
use super::row::{
    Cell, FIXED_SLOT_COUNT, KEY_SLOT, OFFSET_SLOT, PARTITION_SLOT, Row, TIMESTAMP_SLOT, VALUE_SLOT,
    WEIGHT_SLOT, count_key_fields,
};

/// The record source for a Parquet file. It decodes only the columns that are needed.
pub(super) struct ParquetSource {
    name: String,
    reader: SerializedFileReader<File>,
    page_file: Arc<File>,
    /// The flags that read the same records without their values, if that column was detected.
    flags_without_values: Option<String>,
    /// Each [slot](crate#glossary) that is read, with its column, in ascending order of slots.
    columns: Vec<(usize, ParquetColumn)>,
    builder: RecordBuilder,
    /// Describes the fields that were detected rather than named by an option.
    detected_fields: Vec<String>,
    key_origin: KeyOrigin,
    /// The index of the next row group.
    next_group: usize,
    rows_left_in_group: usize,
    /// How many rows of the current group are decoded at once.
    rows_per_read: usize,
    /// How many rows were decoded last.
    buffered_rows: usize,
    /// How many of the buffered rows have been returned.
    returned_rows: usize,
    /// How many more bytes of long key values may be returned.
    long_key_budget: u64,
    /// The number of the last returned row, from 1.
    row_number: u64,
}

/// About how many bytes of column data are decoded at once.
const MAX_BUFFERED_BYTES: usize = 4 << 20;
/// The most rows that are decoded at once.
const MAX_BUFFERED_ROWS: usize = 4096;

/// Key values above this length count against a budget. Parquet stores a repeated value only once,
/// so a file of a few kilobytes could otherwise expand to terabytes.
const LONG_VALUE_BYTES: usize = 4096;
/// The budget grows by this many bytes for each byte of the file.
const MAX_EXPANSION_FACTOR: u64 = 100;
/// The part of the budget that does not depend on the file's size.
const BASE_LONG_KEY_BUDGET: u64 = 1 << 30;

impl ParquetSource {
    pub(super) fn new(name: &str, file: File, options: &ReadOptions) -> Result<Self, Error> {
        let file_bytes = file.metadata().map_or(0, |file| file.len());
        let page_file = file.try_clone().map_err(|error| Error::in_source(name, error))?;
        let reader = catch_panic(|| SerializedFileReader::new(file));
        let reader = reader.map_err(|error| malformed_file_error(name, &error))?;

        let schema = reader.metadata().file_metadata().schema_descr_ptr();
        // A column with a repetition level above 0 is inside a list.
        let scalar_columns = schema.columns().iter().filter(|column| column.max_rep_level() == 0);
        let scalar_paths: Vec<_> = scalar_columns.map(|column| column.path().string()).collect();
        let mapping = FieldMapping::from_field_names(
            name,
            (RowKind::Parquet, &scalar_paths),
            &dump_tools::UNKNOWN,
            options,
        )?;

        let paths: Vec<_> = schema.columns().iter().map(|column| column.path().string()).collect();
        let mut columns = Vec::new();
        for (slot, field) in mapping.slot_names.iter().enumerate() {
            let Some(field) = field else { continue };
            let column = open_column(&reader, &paths, slot, field, options);
            columns.push((slot, column.map_err(|message| Error::in_source(name, message))?));
        }

        if let Some((_, key)) = columns.iter().find(|(slot, _)| *slot == KEY_SLOT)
            && ParquetColumn::has_integers(&schema.column(key.index))
        {
            let has_partitions = mapping.field_name(PARTITION_SLOT).is_some();
            require_key_format(&key.path, has_partitions, options)
                .map_err(|message| Error::in_source(name, message))?;
        }

        Ok(Self {
            name: name.into(),
            reader,
            page_file: Arc::new(page_file),
            flags_without_values: format_flags_without_values(&mapping),
            columns,
            key_origin: mapping.key_origin,
            detected_fields: mapping.describe_detected_fields(),
            builder: RecordBuilder::new(mapping),
            next_group: 0,
            rows_left_in_group: 0,
            rows_per_read: 1,
            buffered_rows: 0,
            returned_rows: 0,
            long_key_budget: file_bytes
                .saturating_mul(MAX_EXPANSION_FACTOR)
                .saturating_add(BASE_LONG_KEY_BUDGET),
            row_number: 0,
        })
    }

    /// Returns the detection note, which names the detected fields; `None` if options named all.
    pub(super) fn detection_note(&self) -> Option<String> {
        let fields = self.detected_fields.join(", ");
        (!fields.is_empty()).then(|| format!("{}: read as Parquet; fields: {fields}", self.name))
    }

    pub(super) fn key_origin(&self) -> KeyOrigin {
        self.key_origin
    }

    /// Starts the next row group. Returns `false` if there is none.
    fn start_group(&mut self) -> Result<bool, ParquetError> {
        if self.next_group == self.reader.num_row_groups() {
            return Ok(false);
        }
        let group = self.reader.get_row_group(self.next_group)?;
        let metadata = group.metadata();
        self.rows_left_in_group = usize::try_from(metadata.num_rows()).unwrap_or(0);

        let mut bytes = 0;
        for (slot, column) in &mut self.columns {
            let chunk = metadata.column(column.index);
            let starts = [chunk.dictionary_page_offset(), Some(chunk.data_page_offset())];
            let sizes = [Some(chunk.compressed_size())];
            // The Parquet crate would panic on a negative offset or size.
            if starts.iter().chain(&sizes).flatten().any(|number| *number < 0) {
                return Err(ParquetError::General(
                    "a column chunk has a negative offset or size".into(),
                ));
            }
            let hint = match &self.flags_without_values {
                Some(flags) if *slot == VALUE_SLOT => {
                    format!("to read the records without their values, add {flags}")
                }
                _ => "write the file without its large values, or with smaller row groups".into(),
            };
            let file = Arc::new(PageFile {
                file: Arc::clone(&self.page_file),
                hint: hint.into(),
                page_size: Arc::default(),
            });
            let rows = self.rows_left_in_group;
            let descriptor = chunk.column_descr_ptr();
            let pages = CheckedPageReader {
                inflation: InflationCheck::new(&file, chunk, rows)?,
                pages: Box::new(SerializedPageReader::new(file, chunk, rows, None)?),
                max_definition_level: descriptor.max_def_level(),
            };
            column.reader = Some(get_column_reader(descriptor, Box::new(pages)));
            let size = chunk.uncompressed_size();
            bytes += usize::try_from(size).unwrap_or(0);
        }

        let row_bytes = bytes / self.rows_left_in_group.max(1) + 1;
        self.rows_per_read = (MAX_BUFFERED_BYTES / row_bytes).clamp(1, MAX_BUFFERED_ROWS);
        self.next_group += 1;
        Ok(true)
    }

    /// Fills `batch` with buffered rows, and checks their keys. Returns `true`, as
    /// [`RecordSource::read`] does while there may be more.
    fn return_rows(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        self.fill_batch(batch)
            .map_err(|error| Error::at_line(&self.name, self.row_number, error))?;

        let is_at_end = self.returned_rows == self.buffered_rows
            && self.rows_left_in_group == 0
            && self.next_group == self.reader.num_row_groups();
        self.builder.check_literals(&self.name, is_at_end).inspect_err(|_| batch.clear())?;
        Ok(true)
    }

    /// Moves buffered rows into `batch`, until it is full or none is left.
    fn fill_batch(&mut self, batch: &mut Batch) -> Result<(), Error> {
        // With `true`, the sink reports when the batch is full.
        let mut sink = self.builder.sink(batch, true);
        let key_field_count = count_key_fields(&self.columns);
        while self.returned_rows < self.buffered_rows && !sink.is_full() {
            self.row_number += 1;
            let mut row = Row::new(self.row_number, key_field_count);
            let mut long_key_bytes = 0;
            for (slot, column) in &mut self.columns {
                let Some(cell) = row.get_mut(*slot) else { continue };
                column.read_cell(self.returned_rows, cell)?;
                if let (KEY_SLOT | FIXED_SLOT_COUNT.., Cell::Text(bytes) | Cell::Bytes(bytes)) =
                    (*slot, *cell)
                    && bytes.len() > LONG_VALUE_BYTES
                {
                    long_key_bytes += bytes.len() as u64;
                }
            }
            self.returned_rows += 1;
            self.long_key_budget =
                self.long_key_budget.checked_sub(long_key_bytes).ok_or_else(|| {
                    format!(
                        "the file expands too much: its values longer than {LONG_VALUE_BYTES} \
                         bytes add up to more than {MAX_EXPANSION_FACTOR} times the file size"
                    )
                })?;
            sink.add_row(&row)?;
        }
        Ok(())
    }
}

impl RecordSource for ParquetSource {
    fn name(&self) -> &str {
        &self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        if self.returned_rows < self.buffered_rows {
            return self.return_rows(batch);
        }

        if self.rows_left_in_group == 0 {
            let started = catch_panic(|| self.start_group());
            if !started.map_err(|error| malformed_file_error(&self.name, &error))? {
                return Ok(false);
            }
        }

        let rows = self.rows_left_in_group.min(self.rows_per_read);
        for (_, column) in &mut self.columns {
            let row_count = catch_panic(|| column.read_rows(rows));
            let row_count = row_count.map_err(|error| malformed_file_error(&self.name, &error))?;
            if row_count != rows {
                let field = &column.path;
                let message = format_args!(
                    "column {field} ends early: expected {rows} more rows, got {row_count}"
                );
                return Err(Error::at_line(&self.name, self.row_number + 1, message));
            }
        }
        self.rows_left_in_group -= rows;
        (self.buffered_rows, self.returned_rows) = (rows, 0);
        self.return_rows(batch)
    }

    fn info(&self) -> SourceInfo<'_> {
        self.builder.describe(&self.name, Vec::new())
    }
}

/// Returns the flags that name the detected columns, except for the value. With `--key-field`, no
/// other column is detected. Returns `None` if the user has named the key or the value.
fn format_flags_without_values(mapping: &FieldMapping) -> Option<String> {
    let options = &mapping.options;
    if options.key_field.is_some() || options.value_field.is_some() {
        return None;
    }

    let mut flags = vec![shell_quote_option("--key-field", mapping.field_name(KEY_SLOT)?)];
    for (flag, slot) in [
        ("--partition-field", PARTITION_SLOT),
        ("--offset-field", OFFSET_SLOT),
        ("--timestamp-field", TIMESTAMP_SLOT),
    ] {
        if options.explicit_field(slot).is_none()
            && let Some(field) = mapping.field_name(slot)
        {
            flags.push(shell_quote_option(flag, field));
        }
    }
    Some(flags.join(" "))
}

/// Finds the column at the path `field`, and checks that it can fill `slot`. `paths` has the path
/// of each of the file's columns, in order.
fn open_column(
    reader: &SerializedFileReader<File>,
    paths: &[String],
    slot: usize,
    field: &str,
    options: &ReadOptions,
) -> Result<ParquetColumn, String> {
    let columns = reader.metadata().file_metadata().schema_descr().columns();
    let found = columns.iter().zip(paths).enumerate().find(|(_, (_, path))| *path == field);
    let Some((index, (descriptor, _))) = found else {
        return Err(format!(
            "the file has no column {field}; its columns are: {}",
            paths.join(", ")
        ));
    };
    if descriptor.max_rep_level() > 0 {
        return Err(format!("column {field} must have one value per row, got a list"));
    }
    if uses_lzo(reader, index) {
        return Err(format!(
            "column {field} uses LZO compression, which is not supported; write the file again \
             with Snappy, gzip, LZ4, Brotli, zstd or no compression"
        ));
    }

    // The slots from `FIXED_SLOT_COUNT` on hold the fields of a key that has several.
    let is_key = slot == KEY_SLOT || slot >= FIXED_SLOT_COUNT;
    let has_integer_format = matches!(options.key_format, KeyFormat::Int | KeyFormat::Long);
    let wants_numbers = is_key && (has_integer_format || options.reads_all_fields());
    let wants_integers = matches!(slot, PARTITION_SLOT | OFFSET_SLOT | WEIGHT_SLOT);
    let column = ParquetColumn::new(index, descriptor, wants_numbers, wants_integers);
    if is_key && !column.can_be_key() {
        return Err(format!(
            "column {field} cannot be the key: its type must be bytes, text or a number"
        ));
    }
    Ok(column)
}

/// Fails if the integers in the key's column `field` would be hashed as text, with nothing to show
/// that the producer does so. Partitions in the input show it, unless the command ignores them or
/// the topic has only one.
fn require_key_format(
    field: &str,
    has_partitions: bool,
    options: &ReadOptions,
) -> Result<(), String> {
    let is_checked = match options.purpose {
        ReadPurpose::KeysAndPartitions => true,
        ReadPurpose::Keys | ReadPurpose::PartitionLoad => {
            has_partitions && options.partition_count.is_none_or(|count| count.get() > 1)
        }
        ReadPurpose::EachKey => false,
    };
    let is_one_column = matches!(options.key_field, None | Some(KeyField::Single(_)));
    if is_checked || !is_one_column || options.has_key_format() {
        return Ok(());
    }

    let refusal = options.partitioner.and_then(|it| it.check_key_format(KeyFormat::Long).err());
    Err(match refusal {
        Some(refusal) => format!("column {field} has integers, and {refusal}"),
        None => format!(
            "column {field} has integers, whose bytes depend on the producer's serializer: add \
             --key-format long or int, or utf8 if it sends them as text"
        ),
    })
}

/// Returns whether a column uses LZO, the only compression that the Parquet crate cannot read.
fn uses_lzo(reader: &SerializedFileReader<File>, column: usize) -> bool {
    let groups = reader.metadata().row_groups().iter();
    let mut chunks = groups.filter_map(|group| group.columns().get(column));
    chunks.any(|chunk| chunk.compression() == Compression::LZO)
}

/// Turns a panic of the Parquet crate into an error: it panics for some damaged files (60.1.0). The
/// buffers are not used again after that.
fn catch_panic<T>(read: impl FnOnce() -> Result<T, ParquetError>) -> Result<T, ParquetError> {
    let damaged = |_| Err(ParquetError::General("its data is corrupt".into()));
    catch_unwind(AssertUnwindSafe(read)).unwrap_or_else(damaged)
}

#[cold]
fn malformed_file_error(name: &str, error: &ParquetError) -> Error {
    let message = match error {
        ParquetError::External(cause) => cause.to_string(),
        _ => error.to_string(),
    };
    let reason = message.trim_prefix("Parquet error: ");
    Error::in_source(name, format_args!("cannot read the file as Parquet: {reason}"))
}
