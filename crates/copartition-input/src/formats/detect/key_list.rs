//! Decides whether an input is a list of keys. That is a format too: what is something else is named.

use std::io::{self, BufRead, BufReader, Cursor, Read};

use copartition_analysis::Error;
use memchr::memmem;
use regex_lite::Regex;

use super::sample;
use crate::formats::dump_tools::{DUMP_HINT, is_tool_message};
use crate::formats::input_head::InputHead;
use crate::formats::line_format::has_key_label;
use crate::formats::parser::excerpt;
use crate::formats::printed_table::is_border;
use crate::formats::read_options::{ReadOptions, ReadPurpose};
use crate::formats::row::KEY_SLOT;
use crate::formats::{console_consumer, field_names};

const MOST_LINES: usize = 100;
const LONGEST_LINE: usize = 500;

/// What people put between a key and its value, and seldom into a key.
const SPACED_SEPARATORS: [&str; 7] = [": ", " | ", " - ", " = ", " -> ", " => ", "  "];

const EXPORT: &str = "export it as CSV, JSON or Parquet";
const IF_KEYS: &str = "--input lines says that this is right";
const NO_PARTITION: &str = "no field was found that has the partition of each record";
const UNPACK: &str = "unpack it";
pub(in crate::formats) const LINE_FORMAT_HINT: &str =
    "If each line has a key and its partition, --line-format says where, with %k and %p";
pub(super) const INPUT_LINES_HINT: &str = "; or use --input lines if each line is a key";

/// Where a file has these bytes, what it is then, and the way out.
const BINARY_FORMATS: [(usize, &[u8], &str, &str); 11] = [
    (0, b"Obj\x01", "an Avro file", EXPORT),
    (0, b"ORC\x00", "an ORC file", EXPORT),
    (0, b"ARROW1\0\0", "an Arrow file", EXPORT),
    (0, b"SQLite format 3\0", "an SQLite database", EXPORT),
    (8, b"DUCK", "a DuckDB database", EXPORT),
    (0, b"\xfd7zXZ\0", "an xz file", UNPACK),
    (4, b"1AY&SY", "a bzip2 file", UNPACK),
    (0, b"\x04\x22\x4d\x18", "an LZ4 file", UNPACK),
    (0, b"\xff\x06\0\0sNaPpY", "a Snappy file", UNPACK),
    (0, b"%PDF-", "a PDF file", EXPORT),
    (257, b"ustar", "a tar archive", UNPACK),
];

/// Refuses a binary file of a known format, whatever its name says.
pub(super) fn reject_binary_formats(start: &InputHead) -> Result<(), Error> {
    let text = start.text();
    let has = |at: usize, bytes: &[u8]| text.get(at..).is_some_and(|it| it.starts_with(bytes));
    let known = BINARY_FORMATS.iter().find(|(at, bytes, ..)| has(*at, bytes) && is_binary(text));
    // A batch of records starts with its offset and its length, and has the version 2 in byte 16.
    let is_batch_length = |length: &[u8]| (&[0, 0, 0, 49][..]..&[1, 0, 0, 0][..]).contains(&length);
    let is_segment =
        has(0, &[0, 0]) && text.get(8..12).is_some_and(is_batch_length) && has(16, &[2]);
    let segment = ("a log segment of Kafka", "print it with kafka-dump-log.sh --print-data-log");
    match known.map(|(.., what, way_out)| (*what, *way_out)).or(is_segment.then_some(segment)) {
        Some((what, way_out)) => {
            Err(Error::in_source(&start.name, format_args!("{what} cannot be read: {way_out}")))
        }
        None => Ok(()),
    }
}

/// Refuses binary data and documents, whose lines are neither keys nor records.
pub(super) fn reject_documents(start: &InputHead, fields: &ReadOptions) -> Result<(), Error> {
    // Numbers and UUIDs may be listed as bytes, but these are short.
    let has_long_line = || start.text().split(|it| *it == b'\n').any(|it| it.len() > LONGEST_LINE);
    let is_data = is_binary(start.text()) && has_long_line() && !fields.exact_bytes;
    let other = is_data.then_some(("binary data", EXPORT)).or_else(|| document(start));
    let Some((what, way_out)) = other else { return Ok(()) };
    let got = excerpt(start.lines().next().unwrap_or(start.text()));
    let why = match fields.purpose {
        ReadPurpose::KeysAndPartitions => {
            let why = format_args!("{what} cannot be read as keys with their partitions");
            Error::invalid_value(why, got).with_hint(&format!(". {DUMP_HINT}"))
        }
        _ => Error::invalid_value(
            format_args!("{what} cannot be read as one key per line ({way_out}{INPUT_LINES_HINT})"),
            got,
        ),
    };
    Err(Error::at_line(&start.name, 1, why))
}

/// Makes the one error for records that no option can read: what they lack, and how to dump them again.
pub(super) fn missing_field_error(start: &InputHead, fields: &ReadOptions) -> Error {
    let text = start.text().to_ascii_lowercase();
    let has_partitions = memmem::find(&text, b"partition").is_some();
    let is_for_verdict = fields.purpose == ReadPurpose::KeysAndPartitions;
    let why = match fields.partition_count {
        _ if has_partitions && has_key_label(&text) => {
            "each record must be one line or one JSON object, with \
             its key and its partition in the same places"
                .into()
        }
        _ if has_partitions || !is_for_verdict => {
            "no field was found that has the key of each record".into()
        }
        Some(count) => format!("{NO_PARTITION}, from 0 to {}", count.get() - 1),
        None => NO_PARTITION.into(),
    };
    let first = records(start).next().unwrap_or_default();
    // No line format reads JSON, or a record whose partition is in a later line.
    let is_one_line = !first.starts_with(b"{")
        && has_partitions == memmem::find(&first.to_ascii_lowercase(), b"partition").is_some();
    let hint = match is_for_verdict {
        true if is_one_line && fields.line_format.is_none() => {
            format!(". {LINE_FORMAT_HINT}. {DUMP_HINT}")
        }
        true => format!(". {DUMP_HINT}"),
        false => format!(". {DUMP_HINT}{INPUT_LINES_HINT}"),
    };
    Error::invalid_value(why, excerpt(first)).with_hint(&hint)
}

/// Text in any encoding has no zeros, and control characters only if it is valid UTF-8.
fn is_binary(text: &[u8]) -> bool {
    let is_control = |byte: &u8| byte.is_ascii_control() && !byte.is_ascii_whitespace();
    let is_invalid = || std::str::from_utf8(text).is_err_and(|why| why.error_len().is_some());
    memchr::memchr(0, text).is_some() || is_invalid() && text.iter().any(is_control)
}

/// Names a text that is one document, and the way out.
fn document(start: &InputHead) -> Option<(&'static str, &'static str)> {
    let mut lines = records(start).map(<[u8]>::trim_ascii);
    let first = lines.clone().next().unwrap_or(start.text());
    let has_elements = |text: &[u8]| {
        matches!(text.trim_ascii_start(), [] | [b'"' | b'[' | b'{' | b'-' | b'0'..=b'9', ..])
    };
    // Lines that each are a whole array may be keys.
    let is_array = first.strip_prefix(b"[").is_some_and(has_elements)
        && match lines.clone().last() {
            Some(last) if lines.clone().count() > 1 => {
                !first.contains(&b']') || !last.starts_with(b"[")
            }
            _ => first.contains(&b',') || first.starts_with(b"[\""),
        };
    if is_array {
        Some(("a JSON array", "write one key per line, as jq -r '.[]' does"))
    } else if [&b"<?xml"[..], b"<!DOCTYPE", b"<html", b"<table"]
        .iter()
        .any(|it| first.starts_with(it))
    {
        Some(("XML or HTML", EXPORT))
    } else if first == b"---" {
        Some(("YAML", EXPORT))
    } else {
        let is_underlined = lines.clone().nth(1).is_some_and(is_border);
        lines
            .any(|line| is_underlined || is_drawn_border(line) || starts_vertical_row(line))
            .then_some(("a printed table in this form", EXPORT))
    }
}

/// A line of dashes only may also be a key that stands for an unknown value.
fn is_drawn_border(line: &[u8]) -> bool {
    is_border(line) && line.iter().any(|byte| *byte != b'-')
}

/// Whether each field of a printed table has a line of its own, as after psql's `\x` or MySQL's `\G`.
pub(super) fn is_vertical_table(start: &InputHead) -> bool {
    records(start).take(3).any(starts_vertical_row)
}

fn starts_vertical_row(line: &[u8]) -> bool {
    [&b"-[ RECORD "[..], b"-RECORD "].iter().any(|it| line.starts_with(it))
        || line.ends_with(b". row ***************************")
}

/// Why lines are probably records with several fields, and not keys.
pub(super) struct RecordEvidence {
    pub(super) description: &'static str,
    /// The line format of such records, if no tabs or labels show their fields.
    pub(super) line_format: Option<String>,
    is_sure: bool,
}

/// Returns a sign that keeps lines from being read as keys. Keys may have tabs too, and a command that
/// prints each key shows what it has read.
pub(super) fn disqualifying_record_evidence(
    start: &InputHead,
    fields: &ReadOptions,
) -> Option<RecordEvidence> {
    find_record_evidence(start)
        .filter(|it| fields.purpose != ReadPurpose::EachKey || it.is_sure && start.may_block())
}

/// Whether lines have white space, as records do. A key such as `orders/partition=3` has none.
pub(super) fn has_whitespace(start: &InputHead) -> bool {
    records(start).flatten().any(u8::is_ascii_whitespace)
}

pub(super) fn find_record_evidence(start: &InputHead) -> Option<RecordEvidence> {
    let share = |has: &dyn Fn(&[u8]) -> bool| {
        records(start).filter(|line| has(line)).count() as f64
            / records(start).count().max(1) as f64
    };
    let position =
        r#"(?i)\b(partition|offset|createtime|logappendtime)(['"]?\s*[:=]\s*|\s+)\d|^NO_TIMESTAMP"#;
    let position = Regex::new(position).ok()?;
    let has_position = |line: &[u8]| {
        position.is_match(&String::from_utf8_lossy(line.get(..LONGEST_LINE).unwrap_or(line)))
    };
    let before_value = |line: &[u8]| {
        let before = line.get(..memmem::find(line, b"{\"")?).filter(|_| line.ends_with(b"}"))?;
        let key_end = before.iter().rposition(|it| !b":,;|#- ".contains(it)).map_or(0, |at| at + 1);
        String::from_utf8(before.get(key_end..)?.into()).ok().filter(|it| !it.is_empty())
    };
    // A record may take several lines, of which one has its position.
    if share(&has_position) > 0.125 {
        Some(RecordEvidence {
            description: "partitions, offsets or times",
            line_format: None,
            is_sure: has_whitespace(start),
        })
    } else if share(&|line| line.contains(&b'\t')) > 0.5 {
        Some(RecordEvidence { description: "tabs", line_format: None, is_sure: false })
    } else {
        let format = records(start).find_map(before_value).map(|it| format!("%k{it}{{%s"));
        let sign = RecordEvidence {
            description: "JSON after other text",
            line_format: format,
            is_sure: false,
        };
        (share(&|line| before_value(line).is_some()) > 0.5).then_some(sign)
    }
}

fn records(start: &InputHead) -> impl Iterator<Item = &[u8]> + Clone {
    sample::record_lines(start).take(MOST_LINES)
}

/// Returns a warning about an input whose lines are read as keys, although no option says so.
pub(in crate::formats) fn format_warning(start: &InputHead) -> Option<String> {
    let is_table = |separator: &u8| {
        let mut counts = records(start).map(|line| memchr::memchr_iter(*separator, line).count());
        counts.next().is_some_and(|first| first > 0 && counts.all(|count| count == first))
    };
    let is_in_all =
        |text: &&str| records(start).all(|line| memmem::find(line, text.as_bytes()).is_some());
    let is_yaml = |line: &[u8]| {
        line.trim_ascii_start().starts_with(b"- ")
            || line.ends_with(b":")
            || memmem::find(line, b": ").is_some()
    };
    let (looks_like, way_out) = match records(start).next()? {
        _ if is_binary(start.text()) => ("binary data", IF_KEYS),
        _ if records(start).all(is_tool_message) => ("a log", IF_KEYS),
        [b'{'] | [b'{', .., b'}' | b','] => {
            ("JSON", "if the key is one of their fields, name it with --key-field")
        }
        first
            if first.starts_with(b"{")
                || find_record_evidence(start).is_some()
                || SPACED_SEPARATORS.iter().any(is_in_all) =>
        {
            ("records", "--line-format names their fields")
        }
        _ if records(start).all(is_yaml) => ("YAML", IF_KEYS),
        _ if records(start).count() > 1 && b",;".iter().any(is_table) => {
            ("a table", "if the key is one of its columns, give its name or number to --key-field")
        }
        first if first.eq_ignore_ascii_case(b"key") => {
            ("a table", "if it has a header, use --input csv")
        }
        _ => return None,
    };
    Some(format!("looks like {looks_like}, but each line was read as a key; {way_out}"))
}

/// Whether a first line is a key for certain: one word or one JSON object, and no title or row.
pub(super) fn is_plain_key(line: &[u8]) -> bool {
    let is_word = !line.starts_with(b"[") && !line.iter().any(|byte| b" \t,;|{".contains(byte));
    !line.is_empty() && (is_word || line.starts_with(b"{") && line.ends_with(b"}"))
}

/// Reads a pipe whose first lines were answered as keys, and stops where they turn out to be a title.
pub(super) struct KeyListGuard {
    input: BufReader<Box<dyn Read>>,
    line: Cursor<Vec<u8>>,
    lines: usize,
}

impl KeyListGuard {
    pub(super) fn new(input: Box<dyn Read>) -> Self {
        Self { input: BufReader::new(input), line: Cursor::default(), lines: 1 }
    }
}

impl Read for KeyListGuard {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.line.fill_buf()?.is_empty() {
            if self.lines >= MOST_LINES {
                return self.input.read(buffer);
            }
            let mut line = Vec::new();
            self.input.by_ref().take(LONGEST_LINE as u64).read_until(b'\n', &mut line)?;
            self.lines += 1;
            if starts_records(line.trim_ascii()) {
                return Err(io::Error::other(
                    "a table or a dump starts after lines that were read as keys: name its format with \
                     --input, or use --input lines if each line is a key",
                ));
            }
            self.line = Cursor::new(line);
        }
        self.line.read(buffer)
    }
}

/// Whether a line is a header with a key's column, a border, or a record of the console consumer.
fn starts_records(line: &[u8]) -> bool {
    let text = String::from_utf8_lossy(line);
    let separators = [',', ';', '\t', '|'];
    let is_header = text.contains(separators)
        && text.split(separators).any(|it| field_names::is_conventional(it, KEY_SLOT));
    is_header && !line.iter().any(u8::is_ascii_digit)
        || is_drawn_border(line)
        || console_consumer::is_record_line(line)
}
