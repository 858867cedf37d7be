//! What every container of records does: a table, JSON, or the lines that a tool prints.
//!
//! A container does not move through its text. It names the role of the next piece, and
//! [`RecordParser::parse_chunk`] moves on and counts what is skipped. So no text is dropped without a trace.

use copartition_analysis::records::SkippedKind;
use copartition_analysis::{Error, Secret};

use super::dump_tools::is_tool_message;
use super::row::Row;
use super::text_bytes::{BYTE_ORDER_MARK, strip_carriage_return};

/// An error, and its line.
pub(super) type LineError = (u64, Error);

/// The start of a text that a container has read.
pub(super) struct Span {
    pub(super) kind: SpanKind,
    pub(super) length: usize,
    /// The line ends in it.
    pub(super) line_count: u64,
}

/// What a piece of text is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SpanKind {
    /// A record or a part of one. The sink has it, or gets it when it is complete.
    Record,
    /// What the format has around its records: a header, a bracket, the line of a batch.
    Structure,
    Skipped(SkippedKind),
}

/// Splits text into records, and records into the wanted fields.
pub(super) trait RecordParser: Send {
    /// Reads the piece at the start of `text`, which is in this line; `None` if it is not whole.
    /// `is_end` is whether the input ends with this text.
    fn parse_next(
        &mut self,
        text: &[u8],
        is_end: bool,
        line: u64,
        sink: &mut dyn RowSink,
    ) -> Result<Option<Span>, LineError>;

    /// Ends the input after its last piece, in this line.
    fn finish(&mut self, _line: u64, _sink: &mut dyn RowSink) -> Result<(), LineError> {
        Ok(())
    }

    /// Whether a line before the container's text is its header.
    fn is_header(&self, _line: &[u8]) -> bool {
        false
    }

    /// Returns the partition of a line that would be a valid record among the others.
    fn partition_if_record(&self, _line: &[u8]) -> Option<u64> {
        None
    }

    /// Whether a byte order mark before this line starts another file, and is no part of a record.
    fn is_file_start(&self, _line: &[u8]) -> bool {
        true
    }

    /// Returns a container for later lines, if these can be read without the lines before them.
    fn fork(&self) -> Option<Box<dyn RecordParser>> {
        None
    }

    /// Returns a number that grows when the container learns something that later lines depend on.
    fn state_version(&self) -> u64 {
        0
    }

    /// Names what was not finished at the end of the last text.
    fn unterminated_item(&self) -> &'static str {
        "line"
    }

    /// Returns what is suspicious about the text so far.
    fn warnings(&self) -> Vec<String> {
        Vec::new()
    }

    /// Gives the whole pieces at the start of `text` to the sink until that is full, and returns their
    /// length. `line` counts the line ends before the rest.
    ///
    /// No container overrides this. It is in the trait so that `next` is inlined into it.
    fn parse_chunk(
        &mut self,
        text: &[u8],
        is_end: bool,
        line: &mut u64,
        sink: &mut dyn RowSink,
    ) -> Result<usize, LineError> {
        let mut rest = text;
        while !rest.is_empty() && !sink.is_full() {
            if let [0xef, 0xbb, 0xbf, after @ ..] = rest {
                let Some(first) = peek_line(after, is_end) else { break };
                if self.is_file_start(first) {
                    sink.skip(SkippedKind::ByteOrderMark, BYTE_ORDER_MARK, *line + 1)?;
                    rest = after;
                    continue;
                }
            }
            let Some(piece) = self.parse_next(rest, is_end, *line + 1, sink)? else { break };
            let (own, later) = rest.split_at(piece.length);
            if let SpanKind::Skipped(kind) = piece.kind {
                let may_be_record = kind == SkippedKind::Total
                    && self.partition_if_record(own).is_some_and(|it| sink.may_be_partition(it));
                let kind = if may_be_record { SkippedKind::PossibleRecord } else { kind };
                sink.skip(kind, own, *line + 1)?;
            }
            *line += piece.line_count;
            rest = later;
        }
        if is_end && rest.is_empty() {
            self.finish(*line + 1, sink)?;
        }
        Ok(text.len() - rest.len())
    }
}

/// Takes records, and what is skipped. A sample only needs the records.
pub(super) trait RowSink {
    fn add_row(&mut self, row: &Row<'_>) -> Result<(), Error>;

    /// Takes a text that starts in this line.
    fn skip(&mut self, _kind: SkippedKind, _text: &[u8], _line: u64) -> Result<(), LineError> {
        Ok(())
    }

    /// Whether the topic may have a partition with this number.
    fn may_be_partition(&self, _number: u64) -> bool {
        true
    }

    /// Takes the name of a topic that stands outside the records.
    fn observe_topic(&mut self, _topic: &[u8]) -> Result<(), Error> {
        Ok(())
    }

    fn is_full(&self) -> bool;
}

/// Does [`RecordParser::parse_next`] for a container of lines. `read` gets a line without its `\n`, and whether
/// it had one.
#[inline(always)]
pub(super) fn parse_next_line(
    text: &[u8],
    is_end: bool,
    read: impl FnOnce(&[u8], bool) -> Result<SpanKind, LineError>,
) -> Result<Option<Span>, LineError> {
    let end = memchr::memchr(b'\n', text);
    let Some(length) = end.or(is_end.then_some(text.len())) else { return Ok(None) };
    let role = read(text.get(..length).unwrap_or_default(), end.is_some())?;
    Ok(Some(Span { kind: role, length: length + usize::from(end.is_some()), line_count: 1 }))
}

/// Returns the first line of a text, or its first 64 KiB; `None` if these have not come yet.
#[cold]
pub(super) fn peek_line(text: &[u8], is_end: bool) -> Option<&[u8]> {
    const MOST: usize = 64 * 1024;
    let start = text.get(..MOST).unwrap_or(text);
    match memchr::memchr(b'\n', start) {
        Some(end) => start.get(..end).map(strip_carriage_return),
        None => (is_end || start.len() == MOST).then_some(start),
    }
}

/// Returns what a line is that any format may have between its records.
pub(super) fn classify_filler_line(line: &[u8]) -> Option<SkippedKind> {
    match line {
        _ if line.trim_ascii().is_empty() => Some(SkippedKind::Blank),
        [b'#', ..] => Some(SkippedKind::Comment),
        _ => is_tool_message(line).then_some(SkippedKind::Message),
    }
}

/// Words the error for the place where a file changes its shape.
pub(super) fn inconsistent_records_message(wanted: &str) -> String {
    format!("each record of a file must have {wanted} (if files were joined, give each on its own)")
}

/// Shows the start of a line in an error.
pub(super) fn excerpt(line: &[u8]) -> Secret {
    const MOST: usize = 60;
    let text = String::from_utf8_lossy(line.get(..MOST).unwrap_or(line));
    format!("{text:?}{}", if line.len() > MOST { "..." } else { "" }).into()
}
