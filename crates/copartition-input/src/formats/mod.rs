//! Reads records from files and streams.
//!
//! `input_head` makes text of the bytes, and `detect` finds its container and its fields, with the help
//! of the table in `dump_tools`. The container splits the text into rows, and `record_builder` makes records of these.
//! `skip_tracker` counts all other text.

mod binary_keys;
mod binary_lines;
mod byte_search;
mod chunked_source;
mod column_alignment;
mod compression;
mod console_consumer;
mod delimited;
mod detect;
mod dump_log;
mod dump_tools;
mod field_mapping;
mod field_names;
mod first_records;
mod input_format;
mod input_head;
mod json;
mod json_document;
mod json_field_order;
mod json_paths;
mod json_rows;
mod json_scanner;
mod json_shapes;
mod json_string;
mod key_encoding;
mod key_lines;
mod key_notation;
mod key_writer;
mod ksql;
mod line_format;
mod log_lines;
mod null_words;
#[cfg_attr(not(feature = "parquet"), path = "no_parquet.rs")]
mod parquet;
#[cfg(feature = "parquet")]
mod parquet_column;
#[cfg(feature = "parquet")]
mod parquet_pages;
mod parser;
mod pipe;
mod printed_table;
mod read_options;
mod record_builder;
mod record_headers;
mod row;
mod skip_tracker;
mod special_rows;
mod text_bytes;
mod timestamp;
mod worker_pool;

use std::fs::File;
use std::io::Read;

use copartition_analysis::Error;
use copartition_analysis::records::RecordSource;

use self::chunked_source::ChunkedSource;
use self::detect::key_list::LINE_FORMAT_HINT;
use self::dump_tools::DUMP_HINT;
pub use self::input_format::InputFormat;
use self::input_head::InputHead;
pub use self::pipe::PipeReader;
pub use self::read_options::{KeyField, ReadOptions, ReadPurpose};
use self::record_builder::RecordBuilder;
pub use self::timestamp::DateOrder;

/// An input that is ready to be read.
pub struct DetectedInput {
    /// Its records.
    pub source: Box<dyn RecordSource>,
    /// The format that is nearest to what was found.
    pub format: InputFormat,
    /// What was found, in one line; `None` if the options or the input's name say it all.
    pub note: Option<String>,
    /// The way out if a record turns out to have no partition. It starts with its own separator.
    pub partition_hint: String,
}

/// Opens an input, and finds what `format` and `fields` leave open: its compression, its encoding, what its
/// records are in, and their fields. `name` is its name in messages.
///
/// # Errors
///
/// An input that cannot be read, and fields that it does not have. If its reading would be a guess that the
/// partitions do not prove, the error is of the kind `CannotTell`.
pub fn detect(
    format: Option<InputFormat>,
    name: &str,
    input: Box<dyn Read>,
    fields: &ReadOptions,
) -> Result<DetectedInput, Error> {
    let said = format.or_else(|| InputFormat::from_file_name(name));
    let may_be_lines = said.is_none_or(|format| format == InputFormat::Lines);
    let is_table = matches!(said, Some(InputFormat::Csv | InputFormat::Tsv));
    let is_interactive = fields.purpose == ReadPurpose::EachKey;
    let is_exact = fields.exact_bytes && may_be_lines && fields.key_field.is_none();
    let mut start =
        InputHead::new(name, input, is_interactive && !is_table && !fields.is_file, is_exact)?;
    // An input without records cannot lack what they are grouped by.
    let is_empty = start.is_entire_input
        && start.lines().all(|line| line == b"[]" || parser::classify_filler_line(line).is_some());
    let fields = if is_empty { &ReadOptions { group_by: None, ..fields.clone() } } else { fields };
    let found = detect::detect_format(&mut start, format, fields)?;
    let note = detect::detection_note(&start, found.as_ref());
    let Some(found) = found else {
        let doubt = detect::key_list::format_warning(&start).filter(|_| format.is_none());
        let source = Box::new(key_lines::KeyLineSource::new(start, fields, doubt)?);
        let partition_hint =
            format!("; it was read as one key per line. {LINE_FORMAT_HINT}. {DUMP_HINT}");
        return Ok(DetectedInput { source, format: InputFormat::Lines, note, partition_hint });
    };
    let partition_hint = detect::partition_hint(&mut start, format, &found);
    let (container, mut recorder) = ((found.make_parser)(), RecordBuilder::new(found.mapping));
    let above = start.text().get(..found.preamble_bytes).unwrap_or_default();
    recorder
        .skip_preamble(above, &*container)
        .map_err(|(line, why)| Error::at_line(name, line, why))?;
    let source = ChunkedSource::new(
        name,
        start.into_reader_after(found.preamble_bytes),
        container,
        recorder,
        !is_interactive,
    );
    Ok(DetectedInput { source: Box::new(source), format: found.format, note, partition_hint })
}

/// The same for an input of a known format, without the note.
///
/// # Errors
///
/// As of [`detect()`].
pub fn open(
    format: InputFormat,
    name: &str,
    input: Box<dyn Read>,
    fields: &ReadOptions,
) -> Result<Box<dyn RecordSource>, Error> {
    Ok(detect(Some(format), name, input, fields)?.source)
}

/// Opens a Parquet file, whose lines in messages are its rows from 1; `name` is its name in
/// messages.
///
/// Columns are named by their dotted path, and must have one value per row. A key is a column of
/// bytes, text or whole numbers, or of fractions or booleans with a key format for them.
///
/// # Errors
///
/// No key field, a column that does not exist or has lists, or a file that is not Parquet.
pub fn open_parquet(name: &str, file: File, fields: &ReadOptions) -> Result<DetectedInput, Error> {
    let source = parquet::ParquetSource::new(name, file, fields)?;
    let partition_hint =
        format!("; if a column has it, name that with --partition-field. {DUMP_HINT}");
    let (note, format) = (source.detection_note(), InputFormat::Parquet);
    Ok(DetectedInput { source: Box::new(source), format, note, partition_hint })
}
