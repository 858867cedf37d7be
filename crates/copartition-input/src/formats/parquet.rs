use std::fs::File;
use std::panic::{AssertUnwindSafe, catch_unwind};

use copartition::key::KeyFormat;
use parquet::basic::Compression;
use parquet::column::reader::get_column_reader;
use parquet::errors::ParquetError;
use parquet::file::reader::{FileReader, SerializedFileReader};

use copartition_analysis::Error;
use copartition_analysis::records::{Batch, RecordSource, SourceInfo};

use super::dump_tools;
use super::field_mapping::{FieldMapping, RowKind};
use super::parquet_column::ParquetColumn;
use super::parquet_pages::CheckedPageReader;
use super::parser::RowSink;
use super::read_options::ReadOptions;
use super::record_builder::RecordBuilder;
use super::row::{Cell, FIXED_SLOT_COUNT, KEY_SLOT, Row};

/// Reads the rows of a Parquet file, only with the wanted columns.
pub(super) struct ParquetSource {
    name: String,
    reader: SerializedFileReader<File>,
    /// Each wanted slot, and its column.
    columns: Vec<(usize, ParquetColumn)>,
    recorder: RecordBuilder,
    /// The fields that no option named.
    found: Vec<String>,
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

/// The most bytes and the most rows that are in memory at once.
const MOST_BYTES: usize = 4 << 20;
const MOST_ROWS: usize = 4096;

/// A value is stored once for all its rows, so that a file of a few kilobytes could hold terabytes.
/// Values above this length may only take so many times the bytes of the file.
const LONG: usize = 4096;
const LONG_TIMES: u64 = 100;
const LONG_BYTES: u64 = 1 << 30;

impl ParquetSource {
    pub(super) fn new(name: &str, file: File, fields: &ReadOptions) -> Result<Self, Error> {
        let length = file.metadata().map_or(0, |file| file.len());
        let reader = unless_damaged(|| SerializedFileReader::new(file));
        let reader = reader.map_err(|why| malformed(name, &why))?;
        let schema = reader.metadata().file_metadata().schema_descr_ptr();
        let paths: Vec<_> = schema.columns().iter().map(|column| column.path().string()).collect();
        let single = schema.columns().iter().filter(|column| column.max_rep_level() == 0);
        let single: Vec<_> = single.map(|column| column.path().string()).collect();
        let layout = FieldMapping::from_field_names(
            name,
            (RowKind::Parquet, &single),
            &dump_tools::UNKNOWN,
            fields,
        )?;
        let column = |slot: usize, field: &String| {
            let mut columns = paths.iter().zip(schema.columns()).enumerate();
            let Some((at, (_, column))) = columns.find(|(_, (path, _))| *path == field) else {
                return Err(format!("file must have a column {field}, got {}", paths.join(", ")));
            };
            if column.max_rep_level() > 0 {
                return Err(format!("column {field} must have one value per row, got a list"));
            }
            if uses_lzo(&reader, at) {
                return Err(format!(
                    "column {field} must be uncompressed or use Snappy, gzip, LZ4, Brotli or zstd, got \
                     LZO; write the file again with one of these"
                ));
            }
            let is_key = slot == KEY_SLOT || slot >= FIXED_SLOT_COUNT;
            let is_number = matches!(fields.key_format, KeyFormat::Int | KeyFormat::Long);
            let column =
                ParquetColumn::new(at, column, is_key && (is_number || fields.reads_all_fields()));
            if is_key && !column.can_be_key() {
                return Err(format!(
                    "key in column {field} must be bytes, text or a number, got another type"
                ));
            }
            Ok((slot, column))
        };
        let wanted = layout.slot_names.iter().enumerate();
        let columns = wanted.filter_map(|(slot, field)| Some(column(slot, field.as_ref()?)));
        let columns =
            columns.collect::<Result<_, _>>().map_err(|why| Error::in_source(name, why))?;
        Ok(Self {
            name: name.into(),
            reader,
            columns,
            found: layout.describe_detected_fields(),
            recorder: RecordBuilder::new(layout),
            group: 0,
            left: 0,
            step: 1,
            read: 0,
            returned: 0,
            long_bytes: length.saturating_mul(LONG_TIMES).saturating_add(LONG_BYTES),
            row: 0,
        })
    }

    /// Tells which fields were found.
    pub(super) fn detection_note(&self) -> Option<String> {
        let fields = self.found.join(", ");
        (!fields.is_empty()).then(|| format!("{}: read as Parquet; fields: {fields}", self.name))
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
        for (_, column) in &mut self.columns {
            let chunk = metadata.column(column.index);
            let starts = [chunk.dictionary_page_offset(), Some(chunk.data_page_offset())];
            let sizes = [Some(chunk.compressed_size())];
            // The crate would panic.
            if starts.iter().chain(&sizes).flatten().any(|number| *number < 0) {
                return Err(ParquetError::General("a negative size".into()));
            }
            let (pages, kind) =
                (group.get_column_page_reader(column.index)?, chunk.column_descr_ptr());
            let pages = CheckedPageReader { pages, max_definition_level: kind.max_def_level() };
            column.reader = Some(get_column_reader(kind, Box::new(pages)));
            let size = chunk.uncompressed_size();
            bytes += usize::try_from(size).unwrap_or(0);
        }
        let row_bytes = bytes / self.left.max(1) + 1;
        self.step = (MOST_BYTES / row_bytes).clamp(1, MOST_ROWS);
        self.group += 1;
        Ok(true)
    }

    /// Returns rows that were read last, until the batch is full.
    fn push(&mut self, batch: &mut Batch) -> Result<(), Error> {
        let mut sink = self.recorder.sink(batch, true);
        let parts =
            self.columns.last().map_or(0, |(slot, _)| (slot + 1).saturating_sub(FIXED_SLOT_COUNT));
        while self.returned < self.read && !sink.is_full() {
            self.row += 1;
            for (_, column) in &mut self.columns {
                column.advance_to_row(self.returned)?;
            }
            self.returned += 1;
            let (mut row, mut long) = (Row::new(self.row, parts), 0);
            for (slot, column) in &self.columns {
                let cell = column.current_cell();
                if let (KEY_SLOT | FIXED_SLOT_COUNT.., Cell::Text(bytes) | Cell::Bytes(bytes)) =
                    (*slot, cell)
                {
                    long += if bytes.len() > LONG { bytes.len() as u64 } else { 0 };
                }
                row.set(*slot, cell);
            }
            self.long_bytes = self.long_bytes.checked_sub(long).ok_or_else(|| {
                format!(
                    "values above {LONG} bytes must take less than {LONG_TIMES} times the bytes of \
                     the file, got more"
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
        if self.returned < self.read {
            self.push(batch).map_err(|why| Error::at_line(&self.name, self.row, why))?;
            return Ok(true);
        }
        if self.left == 0 {
            let started = unless_damaged(|| self.start_group());
            if !started.map_err(|why| malformed(&self.name, &why))? {
                return Ok(false);
            }
        }
        let rows = self.left.min(self.step);
        for (_, column) in &mut self.columns {
            let read = unless_damaged(|| column.read_rows(rows));
            let read = read.map_err(|why| malformed(&self.name, &why))?;
            if read != rows {
                let field = &column.path;
                let why = format_args!("column {field} must have {rows} more rows, got {read}");
                return Err(Error::at_line(&self.name, self.row + 1, why));
            }
        }
        self.left -= rows;
        (self.read, self.returned) = (rows, 0);
        self.push(batch).map_err(|why| Error::at_line(&self.name, self.row, why))?;
        Ok(true)
    }

    fn info(&self) -> SourceInfo<'_> {
        self.recorder.describe(&self.name, Vec::new())
    }
}

/// Whether a column has the only compression that the Parquet crate cannot read.
fn uses_lzo(reader: &SerializedFileReader<File>, column: usize) -> bool {
    let groups = reader.metadata().row_groups().iter();
    groups.filter_map(|it| it.columns().get(column)).any(|it| it.compression() == Compression::LZO)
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
    Error::in_source(name, format_args!("file must be Parquet, got a malformed one: {why}"))
}
