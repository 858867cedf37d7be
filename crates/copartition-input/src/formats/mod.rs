//! Reads records from files and streams: one file per format, and what the formats share.

mod byte_order_mark;
mod compressed;
mod console_consumer;
mod csv;
mod dump_log;
mod fields;
mod format;
mod headers;
mod json_bytes;
mod json_line;
mod kcat;
mod lines;
mod lost;
mod ndjson;
#[cfg_attr(not(feature = "parquet"), path = "no_parquet.rs")]
mod parquet;

use std::io::Read;

use copartition_analysis::Error;
use copartition_analysis::records::Source;

pub use self::fields::{Fields, KeyField};
pub use self::format::InputFormat;

/// Opens an input; `name` is its name in messages. One that ends in `.gz` or `.zst` is
/// decompressed.
///
/// # Errors
///
/// Fields that this format does not have, no key field where the format needs one, or an input in
/// UTF-16.
pub fn open(
    format: InputFormat,
    name: &str,
    input: Box<dyn Read>,
    fields: &Fields,
) -> Result<Box<dyn Source>, Error> {
    let input = compressed::decompressed(name, input);
    let input = byte_order_mark::checked(format, name, input)?;
    let name = name.to_string();
    Ok(match format {
        InputFormat::Lines => Box::new(lines::Lines::new(name, input, fields)?),
        InputFormat::Csv => Box::new(csv::Csv::new(name, input, fields, "csv", b',')?),
        InputFormat::Tsv => Box::new(csv::Csv::new(name, input, fields, "tsv", b'\t')?),
        InputFormat::Ndjson if fields.key.is_none() => {
            Box::new(kcat::Kcat::new(name, input, fields, false)?)
        }
        // With a key field, the envelopes are read as any other objects.
        InputFormat::Kcat if fields.key.is_some() => {
            Box::new(ndjson::Ndjson::new(name, input, fields)?)
        }
        InputFormat::Ndjson => Box::new(ndjson::Ndjson::new(name, input, fields)?),
        InputFormat::Kcat => Box::new(kcat::Kcat::new(name, input, fields, true)?),
        InputFormat::ConsoleConsumer => {
            Box::new(console_consumer::ConsoleConsumer::new(name, input, fields)?)
        }
        InputFormat::DumpLog => Box::new(dump_log::DumpLog::new(name, input, fields)?),
        InputFormat::Parquet => {
            return Err(Error::of(
                &name,
                "parquet must be a file that is not compressed, got a stream",
            ));
        }
    })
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
pub fn open_parquet(
    name: &str,
    file: std::fs::File,
    fields: &Fields,
) -> Result<Box<dyn Source>, Error> {
    Ok(Box::new(parquet::Parquet::new(name, file, fields)?))
}
