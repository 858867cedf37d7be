//! The [`RecordParser`] trait, which the parser of every text format implements, and its helpers.
//!
//! A parser does not advance through its text. It only reports the kind and the length of the next
//! *span*, and [`RecordParser::parse_chunk`] advances and counts what is skipped. So no text is
//! dropped without a trace.

use copartition_analysis::records::SkippedKind;
use copartition_analysis::{Error, Secret};

use super::dump_tools::is_tool_message;
use super::row::Row;
use super::text_bytes::{BYTE_ORDER_MARK, strip_carriage_return};

/// A line number, and the error that was found there.
pub(super) type LineError = (u64, Error);

/// A piece of text that a parser has recognized at the start of its input.
pub(super) struct Span {
    pub(super) kind: SpanKind,
    /// The length in bytes.
    pub(super) length: usize,
    /// The number of line feeds in the span.
    pub(super) line_count: u64,
}

/// What a span of text is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SpanKind {
    /// A record or a part of one. The sink has received it, or will when it is complete.
    Record,
    /// What the format has around its records: a header, a bracket, the line of a batch.
    Structure,
    /// Text that is not a part of any record, and is reported to the user.
    Skipped(SkippedKind),
}

/// Splits text into records, and records into the wanted fields.
pub(super) trait RecordParser: Send {
    /// Parses the span at the start of `text`, which is on line `line`. Returns `None` if the span
    /// is incomplete. `is_end` is whether the input ends with this text.
    fn parse_next(
        &mut self,
        text: &[u8],
        is_end: bool,
        line: u64,
        sink: &mut dyn RowSink,
    ) -> Result<Option<Span>, LineError>;

    /// Ends the input after its last span, on line `line`. A parser may flush a pending record
    /// here.
    fn finish(&mut self, _line: u64, _sink: &mut dyn RowSink) -> Result<(), LineError> {
        Ok(())
    }

    /// Returns whether a line is a header of this format. Such a line in the preamble is not
    /// counted as skipped.
    fn is_header(&self, _line: &[u8]) -> bool {
        false
    }

    /// Returns the partition of a line that would be a valid record among the others.
    fn partition_if_record(&self, _line: &[u8]) -> Option<u64> {
        None
    }

    /// Returns whether a byte order mark before this line starts a concatenated file, and is not a
    /// part of a record.
    fn is_file_start(&self, _line: &[u8]) -> bool {
        true
    }

    /// Returns a parser for a worker thread, if later lines can be parsed without the lines before
    /// them.
    fn fork(&self) -> Option<Box<dyn RecordParser>> {
        None
    }

    /// Returns a number that grows when the parser learns something that later lines depend on.
    fn state_version(&self) -> u64 {
        0
    }

    /// Names what was incomplete at the end of the last text, for the error message.
    fn unterminated_item(&self) -> &'static str {
        "line"
    }

    /// Returns what is suspicious about the text so far.
    fn warnings(&self) -> Vec<String> {
        Vec::new()
    }

    /// Passes the complete spans at the start of `text` to the sink until it is full, and returns
    /// their total length. `line` is the number of line feeds before `text`, and is advanced.
    ///
    /// No parser overrides this. It is in the trait so that `parse_next` is inlined into it.
    fn parse_chunk(
        &mut self,
        text: &[u8],
        is_end: bool,
        line: &mut u64,
        sink: &mut dyn RowSink,
    ) -> Result<usize, LineError> {
        let mut rest = text;
        while !rest.is_empty() && !sink.is_full() {
            // A byte order mark in the middle of an input is where files were concatenated.
            if let [0xef, 0xbb, 0xbf, after @ ..] = rest {
                let Some(first) = peek_line(after, is_end) else { break };
                if self.is_file_start(first) {
                    sink.skip(SkippedKind::ByteOrderMark, BYTE_ORDER_MARK, *line + 1)?;
                    rest = after;
                    continue;
                }
            }

            let Some(span) = self.parse_next(rest, is_end, *line + 1, sink)? else { break };
            let (span_text, after_span) = rest.split_at(span.length);
            if let SpanKind::Skipped(kind) = span.kind {
                let may_be_record = kind == SkippedKind::Total
                    && self
                        .partition_if_record(span_text)
                        .is_some_and(|partition| sink.may_be_partition(partition));
                let kind = if may_be_record { SkippedKind::PossibleRecord } else { kind };
                sink.skip(kind, span_text, *line + 1)?;
            }
            *line += span.line_count;
            rest = after_span;
        }

        if is_end && rest.is_empty() {
            self.finish(*line + 1, sink)?;
        }
        Ok(text.len() - rest.len())
    }
}

/// Receives the rows and the skipped text from a parser. Detection's samples only need the rows.
pub(super) trait RowSink {
    /// Receives the fields of one record.
    fn add_row(&mut self, row: &Row<'_>) -> Result<(), Error>;

    /// Receives skipped text that starts on line `line`.
    fn skip(&mut self, _kind: SkippedKind, _text: &[u8], _line: u64) -> Result<(), LineError> {
        Ok(())
    }

    /// Returns whether the topic may have a partition with this number.
    fn may_be_partition(&self, _number: u64) -> bool {
        true
    }

    /// Receives the name of a topic that is written outside the records.
    fn observe_topic(&mut self, _topic: &[u8]) -> Result<(), Error> {
        Ok(())
    }

    /// Returns whether the parser should stop passing rows for now.
    fn is_full(&self) -> bool;
}

/// Implements [`RecordParser::parse_next`] for a line-based format. `parse_line` gets a line
/// without its line feed, and whether it had one.
#[inline(always)]
pub(super) fn parse_next_line(
    text: &[u8],
    is_end: bool,
    parse_line: impl FnOnce(&[u8], bool) -> Result<SpanKind, LineError>,
) -> Result<Option<Span>, LineError> {
    let end = memchr::memchr(b'\n', text);
    let Some(length) = end.or(is_end.then_some(text.len())) else { return Ok(None) };
    let (line, _) = text.split_at(length);
    let kind = parse_line(line, end.is_some())?;
    Ok(Some(Span { kind, length: length + usize::from(end.is_some()), line_count: 1 }))
}

/// Returns the first line of a text, or its first 64 KiB; `None` if these have not arrived yet.
#[cold]
pub(super) fn peek_line(text: &[u8], is_end: bool) -> Option<&[u8]> {
    const MAX_PEEKED_BYTES: usize = 64 * 1024;
    let start = text.get(..MAX_PEEKED_BYTES).unwrap_or(text);
    match memchr::memchr(b'\n', start) {
        Some(end) => start.get(..end).map(strip_carriage_return),
        None => (is_end || start.len() == MAX_PEEKED_BYTES).then_some(start),
    }
}

/// Returns the kind of a line that any format may have between its records: a blank line, a comment
/// or a tool message.
pub(super) fn classify_filler_line(line: &[u8]) -> Option<SkippedKind> {
    match line {
        _ if line.trim_ascii().is_empty() => Some(SkippedKind::Blank),
        [b'#', ..] => Some(SkippedKind::Comment),
        _ => is_tool_message(line).then_some(SkippedKind::Message),
    }
}

/// Returns the start of the error message for a file whose records change their shape.
pub(super) fn inconsistent_records_message(requirement: &str) -> String {
    format!(
        "each record of a file must have {requirement} (if you concatenated files, pass them \
         separately)"
    )
}

/// Quotes the start of a line for an error message. It is a [`Secret`], so `--redact` hides it.
pub(super) fn excerpt(line: &[u8]) -> Secret {
    Secret::from_excerpt(line)
}
