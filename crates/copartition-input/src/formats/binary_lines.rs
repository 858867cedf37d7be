//! Parses lines of `kcat -f` whose keys are raw binary data.
//!
//! kcat escapes nothing, so a key is cut where one of its bytes is a line ending or a separator.
//! The `long`s 10 and 13 would both be read as seven zeros. Such records are skipped, and all
//! others are read. A *fragment* is a line that holds only a part of a record.

use copartition_analysis::records::SkippedKind;

use super::binary_keys::{BinaryKeyProfile, MAX_SAMPLED_LINES};
use super::dump_tools::is_tool_message;
use super::line_format::LineFormatParser;
use super::parser::{LineError, RecordParser, RowSink, Span, SpanKind, parse_next_line, peek_line};
use super::row::{Cell, KEY_SLOT, PARTITION_SLOT, Row, VALUE_SLOT};
use super::text_bytes::strip_carriage_return;

/// Wraps a [`LineFormatParser`], and skips the records whose binary key is cut.
#[derive(Clone)]
pub(super) struct BinaryLineParser {
    line_parser: LineFormatParser,
    key_profile: BinaryKeyProfile,
    /// Whether every line ends in CRLF, so that a final carriage return is not a part of a key.
    has_crlf: bool,
    /// Whether the previous line was a fragment, which may have held the start of this line's key.
    follows_fragment: bool,
}

impl BinaryLineParser {
    /// Returns a parser if the keys in the input's `head` are binary, or `None` if they are text.
    pub(super) fn detect(line_parser: &LineFormatParser, head: &[u8]) -> Option<Self> {
        if line_parser.skips_other_lines() {
            return None;
        }

        let mut has_crlf = true;
        let (mut records, mut fragments) = (Vec::new(), Vec::new());
        let lines = head.split_inclusive(|byte| *byte == b'\n').take(MAX_SAMPLED_LINES);
        for line in lines.filter_map(|line| line.strip_suffix(b"\n")) {
            has_crlf &= line.ends_with(b"\r");
            // The line number, 0, is irrelevant here and in `split` below: these rows reach no
            // sink.
            match line_parser.split(strip_carriage_return(line), 0) {
                Some(row) => {
                    records.push((field_text(&row, KEY_SLOT), field_text(&row, VALUE_SLOT)))
                }
                None => fragments.push((line, &b""[..])),
            }
        }

        // Every key may contain a line feed: in Protobuf, that byte is the tag of the first string.
        // The keys are then found only in the fragments.
        let has_keys = records.iter().any(|(key, _)| !key.is_empty());
        let may_be_cut = !has_keys && (records.is_empty() || line_parser.ends_with_key());
        let sample = if may_be_cut { fragments } else { records };

        let key_profile = BinaryKeyProfile::detect(&sample, line_parser.text_after_key())?;
        let line_parser = line_parser.clone().with_binary_key_width(key_profile.width);
        Some(Self { line_parser, key_profile, has_crlf, follows_fragment: false })
    }

    /// Returns the fields of a line; `None` if it is only a fragment of a record.
    fn split<'a>(&self, line: &'a [u8]) -> Option<Row<'a>> {
        let row = self.line_parser.split(strip_carriage_return(line), 0)?;
        let has_partition = matches!(row.get(PARTITION_SLOT).parse_integer(), Ok(Some(_)));
        if has_partition || !self.line_parser.has_slot(PARTITION_SLOT) { Some(row) } else { None }
    }

    /// Returns whether `line`, which was split into `row`, holds only a part of its key.
    fn is_cut(&self, line: &[u8], row: &Row<'_>, next_line: Option<&[u8]>) -> bool {
        if self.line_parser.starts_with_key() && self.follows_fragment {
            return true;
        }
        let is_continued =
            || next_line.is_some_and(|next| !is_tool_message(next) && self.split(next).is_none());
        if self.line_parser.ends_with_key() {
            // A final carriage return may be the key's last byte, and the next line may hold its
            // rest.
            return line.ends_with(b"\r") && !self.has_crlf || is_continued();
        }
        let (key, value) = (field_text(row, KEY_SLOT), field_text(row, VALUE_SLOT));
        self.key_profile.is_cut_at_separator(key, value)
            || is_continued()
                && self.key_profile.may_continue_on_next_line(key, next_line.unwrap_or_default())
    }
}

impl RecordParser for BinaryLineParser {
    fn parse_next(
        &mut self,
        text: &[u8],
        is_end: bool,
        line_number: u64,
        sink: &mut dyn RowSink,
    ) -> Result<Option<Span>, LineError> {
        let mut lines = text.splitn(2, |byte| *byte == b'\n');
        let line = lines.next().unwrap_or_default();
        let rest = lines.next().unwrap_or_default();
        let Some(next_line) = peek_line(rest, is_end) else { return Ok(None) };
        // Blank lines at the end of the input belong to no key, unless keys end their lines.
        let is_blank_end =
            |text: &[u8]| !self.line_parser.ends_with_key() && is_few_line_endings(text);
        if is_blank_end(rest) && !is_end {
            return Ok(None);
        }
        if is_tool_message(line) || is_blank_end(text) {
            return self.line_parser.parse_next(text, is_end, line_number, sink);
        }

        let next_line = (!rest.is_empty() && !is_blank_end(rest)).then_some(next_line);
        let row = self.split(line);
        let is_complete = row.as_ref().is_some_and(|row| !self.is_cut(line, row, next_line));
        self.follows_fragment = row.is_none();
        if is_complete {
            self.line_parser.parse_next(text, is_end, line_number, sink)
        } else {
            parse_next_line(text, is_end, |_, _| Ok(SpanKind::Skipped(SkippedKind::CutKey)))
        }
    }
}

/// Returns whether a text has only line endings. The limit on its length bounds the lookahead.
fn is_few_line_endings(text: &[u8]) -> bool {
    const MAX_BYTES: usize = 64;
    text.len() <= MAX_BYTES && text.iter().all(|byte| b"\r\n".contains(byte))
}

/// Returns the field in a [slot](crate#glossary); empty if the line format has no such field.
fn field_text<'a>(row: &Row<'a>, slot: usize) -> &'a [u8] {
    match row.get(slot) {
        Cell::Text(text) => text,
        _ => b"",
    }
}
