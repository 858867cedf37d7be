//! Recognizes inputs that cannot be read at all, such as an Avro file or an HTML page.
//!
//! Their lines would otherwise be read as keys. The errors name the format, and say how to
//! convert it.

use copartition_analysis::{Error, parse_unsigned};

use super::key_list::{
    INPUT_LINES_HINT, MAX_LINE_BYTES, first_lines, is_binary, starts_vertical_row,
};
use super::sample::record_lines;
use crate::formats::dump_tools::DUMP_HINT;
use crate::formats::input_head::InputHead;
use crate::formats::parser::excerpt;
use crate::formats::printed_table::is_border;
use crate::formats::read_options::{ReadOptions, ReadPurpose};

const EXPORT_HINT: &str = "export it as CSV, JSON or Parquet";
const UNPACK_HINT: &str = "unpack it";

/// The signatures of binary formats: the offset of the magic bytes, those bytes, the format's
/// description, and a hint.
const BINARY_FORMATS: [(usize, &[u8], &str, &str); 11] = [
    (0, b"Obj\x01", "an Avro file", EXPORT_HINT),
    (0, b"ORC\x00", "an ORC file", EXPORT_HINT),
    (0, b"ARROW1\0\0", "an Arrow file", EXPORT_HINT),
    (0, b"SQLite format 3\0", "an SQLite database", EXPORT_HINT),
    (8, b"DUCK", "a DuckDB database", EXPORT_HINT),
    (0, b"\xfd7zXZ\0", "an xz file", UNPACK_HINT),
    (4, b"1AY&SY", "a bzip2 file", UNPACK_HINT),
    (0, b"\x04\x22\x4d\x18", "an LZ4 file", UNPACK_HINT),
    (0, b"\xff\x06\0\0sNaPpY", "a Snappy file", UNPACK_HINT),
    (0, b"%PDF-", "a PDF file", EXPORT_HINT),
    (257, b"ustar", "a tar archive", UNPACK_HINT),
];

/// A format that cannot be read.
struct UnsupportedFormat {
    description: &'static str,
    /// How to convert the input to a format that can be read.
    hint: &'static str,
}

/// Rejects a binary file of a known format, whatever its file name says.
pub(super) fn reject_binary_formats(head: &InputHead) -> Result<(), Error> {
    match find_binary_format(head.text()) {
        Some(UnsupportedFormat { description, hint }) => {
            Err(Error::in_source(&head.name, format_args!("{description} cannot be read: {hint}")))
        }
        None => Ok(()),
    }
}

/// Identifies a binary format by the first bytes of a file.
fn find_binary_format(data: &[u8]) -> Option<UnsupportedFormat> {
    let has_bytes_at = |offset: usize, bytes: &[u8]| {
        data.get(offset..).is_some_and(|rest| rest.starts_with(bytes))
    };
    for (offset, magic, description, hint) in BINARY_FORMATS {
        if has_bytes_at(offset, magic) && is_binary(data) {
            return Some(UnsupportedFormat { description, hint });
        }
    }

    // A Kafka record batch starts with a big-endian offset (8 bytes) and length (4 bytes), and has
    // the format version 2 in byte 16. Lengths from 49 bytes up to 16 MiB are accepted.
    let is_batch_length = |length: &[u8]| (&[0, 0, 0, 49][..]..&[1, 0, 0, 0][..]).contains(&length);
    let is_log_segment = has_bytes_at(0, &[0, 0])
        && data.get(8..12).is_some_and(is_batch_length)
        && has_bytes_at(16, &[2]);
    is_log_segment.then_some(UnsupportedFormat {
        description: "a Kafka log segment",
        hint: "print it with kafka-dump-log.sh --print-data-log",
    })
}

/// Rejects binary data and documents, whose lines are neither keys nor records.
pub(super) fn reject_documents(head: &InputHead, options: &ReadOptions) -> Result<(), Error> {
    // A key list may hold integers or UUIDs as raw bytes, but then its lines are short.
    let has_long_line =
        || head.text().split(|byte| *byte == b'\n').any(|line| line.len() > MAX_LINE_BYTES);
    let format = if is_binary(head.text()) && has_long_line() && !options.exact_bytes {
        Some(UnsupportedFormat { description: "binary data", hint: EXPORT_HINT })
    } else {
        find_document_format(head)
    };
    let Some(UnsupportedFormat { description, hint }) = format else { return Ok(()) };

    let first_line = excerpt(head.lines().next().unwrap_or(head.text()));
    let error = match options.purpose {
        ReadPurpose::KeysAndPartitions => {
            let reason = format_args!("{description} cannot be read as keys with their partitions");
            Error::new(reason)
                .with_value("; the first line is ", first_line)
                .with_hint(&format!(". {DUMP_HINT}"))
        }
        _ => Error::new(format_args!(
            "{description} cannot be read as one key per line ({hint}{INPUT_LINES_HINT})"
        ))
        .with_value("; the first line is ", first_line),
    };
    Err(Error::at_line(&head.name, 1, error))
}

/// Identifies a text that is a single document: a JSON array, XML, HTML, YAML, a printed table or
/// a topic's end offsets.
fn find_document_format(head: &InputHead) -> Option<UnsupportedFormat> {
    let lines: Vec<_> = first_lines(head).map(<[u8]>::trim_ascii).collect();
    let first_line = lines.first().copied().unwrap_or(head.text());
    let markup_prefixes = [&b"<?xml"[..], b"<!DOCTYPE", b"<html", b"<table"];
    let is_printed_table = || {
        let is_underlined = lines.get(1).is_some_and(|line| is_border(line));
        is_underlined || lines.iter().any(|line| is_drawn_border(line) || starts_vertical_row(line))
    };

    let (description, hint) = if is_json_array(first_line, &lines) {
        ("a JSON array", "write one key per line, as jq -r '.[]' does")
    } else if markup_prefixes.iter().any(|prefix| first_line.starts_with(prefix)) {
        ("XML or HTML", EXPORT_HINT)
    } else if first_line == b"---" {
        ("YAML", EXPORT_HINT)
    } else if is_printed_table() {
        ("a printed table in this form", EXPORT_HINT)
    } else if is_offset_list(head) {
        (
            "the output of kafka-get-offsets.sh",
            "to count the records of each partition, run copartition spread -b BROKER -t TOPIC \
             --counts-only",
        )
    } else {
        return None;
    };
    Some(UnsupportedFormat { description, hint })
}

/// Returns whether the whole input is lines of `TOPIC:PARTITION:OFFSET` with one topic, and with
/// each of the partitions 0 to n-1 once.
///
/// `orders:0:17` and `orders:1:20` are such a list. `shop:1:17` and `shop:2:20` are keys, and so is
/// a single line.
fn is_offset_list(head: &InputHead) -> bool {
    if !head.is_entire_input {
        return false;
    }

    let mut first_topic = None;
    let mut partitions = Vec::new();
    for line in record_lines(head) {
        let fields: Vec<_> = line.split(|byte| *byte == b':').collect();
        let &[topic, partition, offset] = fields.as_slice() else { return false };
        let Some(partition) = parse_unsigned::<usize>(partition) else { return false };
        if *first_topic.get_or_insert(topic) != topic || parse_unsigned::<u64>(offset).is_none() {
            return false;
        }
        partitions.push(partition);
    }
    partitions.sort_unstable();
    partitions.len() > 1 && partitions.iter().copied().eq(0..partitions.len())
}

/// Returns whether the lines form a single JSON array, as `["a","b"]` does.
///
/// Several lines that are each a complete array, such as `[1,2]` and `[3,4]`, may be keys.
fn is_json_array(first_line: &[u8], lines: &[&[u8]]) -> bool {
    let may_start_elements = |text: &[u8]| {
        matches!(text.trim_ascii_start(), [] | [b'"' | b'[' | b'{' | b'-' | b'0'..=b'9', ..])
    };
    if !first_line.strip_prefix(b"[").is_some_and(may_start_elements) {
        return false;
    }
    match lines {
        [_, .., last_line] => !first_line.contains(&b']') || !last_line.starts_with(b"["),
        _ => first_line.contains(&b',') || first_line.starts_with(b"[\""),
    }
}

/// Returns whether a line is certainly a table's border, such as `+----+`. A line of only dashes
/// does not count, because it may be a key that stands for an unknown value.
pub(super) fn is_drawn_border(line: &[u8]) -> bool {
    is_border(line) && line.iter().any(|byte| *byte != b'-')
}
