//! Lines of `kcat -f` whose keys are raw binary data.
//!
//! The tool escapes nothing, so a key is cut where one of its bytes is a line end or a separator. The
//! `long`s 10 and 13 would both be read as seven zeros. Such records are skipped, and the others are read.

use copartition_analysis::records::SkippedKind;

use super::binary_keys::{BinaryKeyProfile, MAX_SAMPLED_LINES};
use super::dump_tools::is_tool_message;
use super::line_format::LineFormatParser;
use super::parser::{LineError, RecordParser, RowSink, Span, SpanKind, parse_next_line, peek_line};
use super::row::{Cell, KEY_SLOT, PARTITION_SLOT, Row, VALUE_SLOT};
use super::text_bytes::strip_carriage_return;

/// A line format that skips the records whose binary key is cut.
#[derive(Clone)]
pub(super) struct BinaryLineParser {
    template: LineFormatParser,
    keys: BinaryKeyProfile,
    /// Whether a carriage return belongs to each line end, and so not to a key.
    has_crlf: bool,
    follows_fragment: bool,
}

impl BinaryLineParser {
    /// Returns `None` if the keys at the start of an input are text.
    pub(super) fn detect(template: &LineFormatParser, start: &[u8]) -> Option<Self> {
        if template.skips_other_lines() {
            return None;
        }

        let mut has_crlf = true;
        let (mut records, mut fragments) = (Vec::new(), Vec::new());
        let lines = start.split_inclusive(|byte| *byte == b'\n').take(MAX_SAMPLED_LINES);
        for line in lines.filter_map(|line| line.strip_suffix(b"\n")) {
            has_crlf &= line.ends_with(b"\r");
            match template.split(strip_carriage_return(line), 0) {
                Some(row) => records.push((field(&row, KEY_SLOT), field(&row, VALUE_SLOT))),
                None => fragments.push((line, &b""[..])),
            }
        }
        // Every key can have a line end: in Protobuf, that byte is the tag of the first string.
        let has_keys = records.iter().any(|(key, _)| !key.is_empty());
        let may_be_cut = !has_keys && (records.is_empty() || template.ends_with_key());
        let sample = if may_be_cut { fragments } else { records };

        let keys = BinaryKeyProfile::detect(&sample, template.text_after_key())?;
        let template = template.clone().with_binary_key_width(keys.width);
        Some(Self { template, keys, has_crlf, follows_fragment: false })
    }

    /// Returns the fields of a line; `None` if it is only a fragment of a record.
    fn split<'a>(&self, line: &'a [u8]) -> Option<Row<'a>> {
        let row = self.template.split(strip_carriage_return(line), 0)?;
        let has_partition = matches!(row.get(PARTITION_SLOT).parse_integer(), Ok(Some(_)));
        (has_partition || !self.template.has_slot(PARTITION_SLOT)).then_some(row)
    }

    /// Returns whether a line has only a part of its key. `following` is the next line, if there is one.
    fn is_cut(&self, line: &[u8], row: &Row<'_>, following: Option<&[u8]>) -> bool {
        if self.template.starts_with_key() && self.follows_fragment {
            return true;
        }
        let is_continued =
            || following.is_some_and(|next| !is_tool_message(next) && self.split(next).is_none());
        if self.template.ends_with_key() {
            return line.ends_with(b"\r") && !self.has_crlf || is_continued();
        }
        let (key, value) = (field(row, KEY_SLOT), field(row, VALUE_SLOT));
        self.keys.is_cut_at_separator(key, value)
            || is_continued()
                && self.keys.may_continue_on_next_line(key, following.unwrap_or_default())
    }
}

impl RecordParser for BinaryLineParser {
    fn parse_next(
        &mut self,
        text: &[u8],
        is_end: bool,
        number: u64,
        sink: &mut dyn RowSink,
    ) -> Result<Option<Span>, LineError> {
        let mut parts = text.splitn(2, |byte| *byte == b'\n');
        let (line, rest) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
        let Some(following) = peek_line(rest, is_end) else { return Ok(None) };
        if is_tool_message(line) {
            return self.template.parse_next(text, is_end, number, sink);
        }

        let following = (!rest.is_empty()).then_some(following);
        let row = self.split(line);
        let is_whole = row.as_ref().is_some_and(|row| !self.is_cut(line, row, following));
        self.follows_fragment = row.is_none();
        if is_whole {
            self.template.parse_next(text, is_end, number, sink)
        } else {
            parse_next_line(text, is_end, |_, _| Ok(SpanKind::Skipped(SkippedKind::CutKey)))
        }
    }
}

/// Returns a field of a line; empty if the line format has no such field.
fn field<'a>(row: &Row<'a>, slot: usize) -> &'a [u8] {
    match row.get(slot) {
        Cell::Text(text) => text,
        _ => b"",
    }
}
