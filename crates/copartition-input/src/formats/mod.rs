//! Reads records from files and streams.
//!
//! `encoding` makes text of the bytes, and `detect` finds its container and its fields, with the help
//! of the table in `tools`. The container splits the text into rows, and `recorder` makes records of these.
//! `ledger` counts all other text.

mod alignment;
mod binary_keys;
mod binary_lines;
mod cell;
mod chunks;
mod compressed;
mod console_consumer;
mod container;
mod detect;
mod dump_log;
mod encoding;
mod fields;
mod first_records;
mod format;
mod headers;
mod json;
mod json_document;
mod json_order;
mod json_paths;
mod json_rows;
mod json_scanner;
mod json_shapes;
mod json_string;
mod key_text;
mod key_writer;
mod ksql;
mod layout;
mod ledger;
mod lines;
mod log_lines;
mod names;
mod notation;
mod null_words;
#[cfg_attr(not(feature = "parquet"), path = "no_parquet.rs")]
mod parquet;
#[cfg(feature = "parquet")]
mod parquet_column;
#[cfg(feature = "parquet")]
mod parquet_pages;
mod pipe;
mod printed_table;
mod recorder;
mod table;
mod table_rows;
mod template;
mod time;
mod tools;
mod words;
mod workers;

use std::fs::File;
use std::io::Read;

use copartition_analysis::Error;
use copartition_analysis::records::RecordSource;

use self::chunks::Chunks;
use self::detect::key_list::LINE_FORMAT;
use self::encoding::Start;
pub use self::fields::{Fields, KeyField, Purpose};
pub use self::format::InputFormat;
pub use self::pipe::Pipe;
use self::recorder::Recorder;
pub use self::time::DateOrder;
use self::tools::HOW_TO_DUMP;

/// An input that is ready to be read.
pub struct Detected {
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
    fields: &Fields,
) -> Result<Detected, Error> {
    let said = format.or_else(|| InputFormat::of_file(name));
    let may_be_lines = said.is_none_or(|format| format == InputFormat::Lines);
    let is_table = matches!(said, Some(InputFormat::Csv | InputFormat::Tsv));
    let is_interactive = fields.purpose == Purpose::EachKey;
    let is_exact = fields.exact_bytes && may_be_lines && fields.key.is_none();
    let mut start =
        Start::new(name, input, is_interactive && !is_table && !fields.is_file, is_exact)?;
    // An input without records cannot lack what they are grouped by.
    let is_empty = start.is_whole
        && start.lines().all(|line| line == b"[]" || container::between_records(line).is_some());
    let fields = if is_empty { &Fields { by: None, ..fields.clone() } } else { fields };
    let found = detect::records(&mut start, format, fields)?;
    let note = detect::note(&start, found.as_ref());
    let Some(found) = found else {
        let doubt = detect::key_list::doubt(&start).filter(|_| format.is_none());
        let source = Box::new(lines::Lines::new(start, fields, doubt)?);
        let partition_hint =
            format!("; it was read as one key per line. {LINE_FORMAT}. {HOW_TO_DUMP}");
        return Ok(Detected { source, format: InputFormat::Lines, note, partition_hint });
    };
    let partition_hint = detect::partition_hint(&mut start, format, &found);
    let (container, mut recorder) = ((found.container)(), Recorder::new(found.layout));
    let above = start.text().get(..found.skipped).unwrap_or_default();
    recorder.skip_above(above, &*container).map_err(|(line, why)| Error::at(name, line, why))?;
    let source =
        Chunks::new(name, start.after(found.skipped), container, recorder, !is_interactive);
    Ok(Detected { source: Box::new(source), format: found.format, note, partition_hint })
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
    fields: &Fields,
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
pub fn open_parquet(name: &str, file: File, fields: &Fields) -> Result<Detected, Error> {
    let source = parquet::Parquet::new(name, file, fields)?;
    let partition_hint =
        format!("; if a column has it, name that with --partition-field. {HOW_TO_DUMP}");
    let (note, format) = (source.note(), InputFormat::Parquet);
    Ok(Detected { source: Box::new(source), format, note, partition_hint })
}
