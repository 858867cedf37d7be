//! Parses records that are JSON objects: one per line, indented, in arrays, or in the arrays of a
//! document.
//!
//! The helpers are in the `json_*` modules. `json_scanner` tokenizes, `json_paths` picks the wanted
//! fields, `json_field_order` is the fast path for that, `json_document` tracks the brackets around
//! the records, and `json_shapes` notices when the field names change.
//!
//! A *span* is the piece of text that one call of the parser consumes (see `parser`). The
//! [glossary](crate#glossary) defines *slot*. An object's *shape* says whether it is a log line or
//! a record, and how such records encode their keys.

use std::sync::Arc;

use copartition_analysis::Error;
use copartition_analysis::records::SkippedKind;

use super::dump_tools::is_tool_message;
use super::json_document::{DocumentState, SpanResult};
use super::json_field_order::FieldOrder;
use super::json_paths::FieldPaths;
use super::json_rows::{self, ArrayRows};
use super::json_scanner::{JsonScanner, ScanError};
use super::json_shapes::{ObjectShape, ShapeCache, ShapeLookup};
use super::parser::{LineError, RecordParser, RowSink, Span, SpanKind, excerpt, peek_line};
use super::read_options::ReadOptions;
use super::row::{Cell, FIXED_SLOT_COUNT, KEY_SLOT, Row};

/// The record parser for JSON. It reads one record at a time, so an array may be larger than
/// memory.
#[derive(Clone)]
pub(super) struct JsonParser {
    wanted: Arc<WantedFields>,
    order: FieldOrder,
    /// The field of a document that holds the records: an array, or an object of arrays.
    wrapper: Option<String>,
    document: DocumentState,
    /// Whether the next span is the first of its line.
    is_line_start: bool,
    /// `None` if every object counts as a record, whatever fields it has.
    shapes: Option<Box<ShapeCache>>,
    /// The columns, if the records are arrays.
    rows: Option<ArrayRows>,
}

/// The fields to extract from each record.
struct WantedFields {
    /// The dotted path of the field that fills each slot.
    names: Vec<Option<String>>,
    paths: FieldPaths,
}

impl WantedFields {
    fn new(names: Vec<Option<String>>) -> Arc<Self> {
        let mut paths = FieldPaths::default();
        for (slot, name) in names.iter().enumerate() {
            if let Some(name) = name {
                paths.add(name, slot);
            }
        }
        Arc::new(Self { names, paths })
    }
}

impl JsonParser {
    /// Creates a parser that fills each slot from the field in `names`. If the key's slot has no
    /// field, it gets the entire record.
    pub(super) fn new(names: Vec<Option<String>>, wrapper: Option<String>) -> Self {
        let document = DocumentState::new(wrapper.as_deref(), &names);
        Self {
            wanted: WantedFields::new(names),
            order: FieldOrder::default(),
            wrapper,
            document,
            is_line_start: true,
            shapes: None,
            rows: None,
        }
    }

    /// Creates a parser for records that are JSON arrays.
    pub(super) fn for_array_rows(rows: ArrayRows) -> Self {
        Self { rows: Some(rows), ..Self::new(Vec::new(), None) }
    }

    /// Makes the parser follow fields whose names change within the input, as far as `options`
    /// allow it (see [`ShapeCache`]).
    pub(super) fn with_shape_tracking(self, options: &ReadOptions) -> Self {
        Self { shapes: Some(Box::new(ShapeCache::new(self.wanted.names.clone(), options))), ..self }
    }

    /// Parses the next span: a record, a piece of the document around the records, or a line to
    /// skip.
    #[inline(always)]
    fn parse_span(
        &mut self,
        scanner: &mut JsonScanner<'_>,
        is_end: bool,
        line: u64,
        sink: &mut dyn RowSink,
    ) -> SpanResult {
        if let Some(rows) = &self.rows {
            match scanner.rest() {
                [b'{', ..] => return Err(ScanError::Expected(&"an array")),
                rest @ [b'[', ..] if json_rows::is_row(rest)? => {
                    return rows.parse_row(scanner, line, sink);
                }
                _ => {}
            }
        }

        let kind = match scanner.rest() {
            [b'{', ..] if self.document.is_at_records() => {
                return self.parse_record(scanner, line, sink);
            }
            [b' ' | b'\t' | b'\r' | b'\n', ..] => return Ok(Ok(SpanKind::Structure)),
            [b'#' | b'/', ..] => SkippedKind::Comment,
            // kcat and librdkafka start their messages with a percent sign.
            [b'%', ..] => SkippedKind::Message,
            [next @ (b',' | b'"' | b'{' | b'}' | b']'), ..]
            | [next @ b'[', b'{' | b'"' | b'[', ..] => {
                return self.document.parse_structure(*next, scanner, sink);
            }
            // A log line may also start with a bracket or a digit, but only at the start of a line.
            rest @ [next, ..] => {
                let is_message = self.is_line_start && {
                    let line = peek_line(rest, is_end).ok_or(ScanError::UnexpectedEnd)?;
                    // The indentation of a stack frame was consumed as white space.
                    is_tool_message(line) || is_tool_message(&[b"\t", line].concat())
                };
                if !is_message {
                    return self.document.parse_structure(*next, scanner, sink);
                }
                SkippedKind::Message
            }
            [] => return Err(ScanError::UnexpectedEnd),
        };

        // Skip the rest of the line.
        let rest = scanner.rest();
        scanner.position += memchr::memchr(b'\n', rest)
            .or(is_end.then_some(rest.len()))
            .ok_or(ScanError::UnexpectedEnd)?;
        Ok(Ok(SpanKind::Skipped(kind)))
    }

    /// Parses the object at the start of the scanner's text, and passes it to the sink if it is a
    /// record.
    #[inline]
    fn parse_record(
        &mut self,
        scanner: &mut JsonScanner<'_>,
        line: u64,
        sink: &mut dyn RowSink,
    ) -> SpanResult {
        let WantedFields { names, paths } = &*self.wanted;
        let mut embedded_cells = Vec::new();
        let mut row = Row::new(line, names.len().saturating_sub(FIXED_SLOT_COUNT));

        // Try the fast path first. It uses a scanner of its own, since it may fail midway.
        let mut object: JsonScanner<'_> = JsonScanner::new(scanner.rest());
        if self.order.try_parse(&mut object, &mut row) {
            (scanner.position, scanner.line_count, scanner.names_hash) =
                (object.position, object.line_count, object.names_hash);
        } else {
            let mut parsed_row = Row::new(line, row.key_fields.len());
            paths.parse_object(scanner, &mut parsed_row, &mut embedded_cells)?;
            self.order.record_miss(scanner, paths);
            row = parsed_row;
            for (slot, cell) in &embedded_cells {
                row.set(*slot, cell.as_cell());
            }
        }
        // The first name is that of `KEY_SLOT`. Without one, the entire object goes there.
        if names.first().is_none_or(Option::is_none) {
            row.set(KEY_SLOT, Cell::NestedJson(scanner.text_since(0)));
        }

        if let Some(shapes) = &mut self.shapes {
            let object = (scanner.text_since(0), scanner.names_hash);
            let lookup = match shapes.get(scanner.names_hash) {
                Some(shape) => Ok(ShapeLookup::Known(shape)),
                None => shapes.examine(object, names, self.wrapper.as_deref()),
            };
            match lookup {
                Ok(ShapeLookup::Known(ObjectShape::Record(shape))) => row.shape = shape,
                Ok(ShapeLookup::Known(ObjectShape::LogLine)) => {
                    return Ok(Ok(SpanKind::Skipped(SkippedKind::Message)));
                }
                Ok(ShapeLookup::Renamed(names)) => {
                    // An empty span makes the caller pass the same text again.
                    (self.wanted, self.order) = (WantedFields::new(names), FieldOrder::default());
                    (scanner.position, scanner.line_count) = (0, 0);
                    return Ok(Ok(SpanKind::Structure));
                }
                Err(error) => return Ok(Err(error)),
            }
        }
        Ok(sink.add_row(&row).map(|()| SpanKind::Record))
    }

    /// Converts a scanner's error to a message that shows the text at its position.
    #[cold]
    fn describe_error(&self, scan_error: ScanError, scanner: &JsonScanner<'_>) -> Error {
        let rest = scanner.rest().split(|byte| *byte == b'\n').next().unwrap_or_default();
        match scan_error {
            ScanError::UnexpectedEnd => "invalid JSON: unexpected end of input".into(),
            ScanError::Expected(expected) if rest.is_empty() => {
                format!("invalid JSON: expected {expected}, got the end of the line").into()
            }
            ScanError::Expected(expected) => Error::invalid_value(
                format_args!("invalid JSON: expected {expected}"),
                excerpt(rest),
            ),
            ScanError::DuplicateField(slot) => {
                let name = self.wanted.names.get(slot).cloned().flatten().unwrap_or_default();
                format!("the record has the field {name} twice").into()
            }
        }
    }
}

impl RecordParser for JsonParser {
    #[inline(always)]
    fn parse_next(
        &mut self,
        text: &[u8],
        is_end: bool,
        line: u64,
        sink: &mut dyn RowSink,
    ) -> Result<Option<Span>, LineError> {
        // The rest of a byte order mark has not come yet.
        if !is_end && matches!(text, [0xef] | [0xef, _]) {
            return Ok(None);
        }
        let mut scanner = JsonScanner::new(text);
        let kind = match self.parse_span(&mut scanner, is_end, line, sink) {
            Ok(kind) => kind.map_err(|error| (line, error))?,
            Err(ScanError::UnexpectedEnd) if !is_end => return Ok(None),
            Err(scan_error @ ScanError::Expected(_)) => {
                return Err((line + scanner.line_count, self.describe_error(scan_error, &scanner)));
            }
            Err(scan_error) => return Err((line, self.describe_error(scan_error, &scanner))),
        };

        // The white space after a span belongs to it, and `peek` skips that.
        let (length, lines) = (scanner.position, scanner.line_count);
        let _ = scanner.peek();
        self.is_line_start = scanner.line_count > lines || self.is_line_start && length == 0;
        Ok(Some(Span { kind, length: scanner.position, line_count: scanner.line_count }))
    }

    fn finish(&mut self, line: u64, _sink: &mut dyn RowSink) -> Result<(), LineError> {
        if self.document.is_closed() {
            return Ok(());
        }
        Err((line, self.describe_error(ScanError::UnexpectedEnd, &JsonScanner::new(b""))))
    }

    fn fork(&self) -> Option<Box<dyn RecordParser>> {
        if !self.document.is_closed() {
            return None;
        }
        Some(Box::new(Self { is_line_start: true, ..self.clone() }))
    }

    fn state_version(&self) -> u64 {
        self.shapes.as_ref().map_or(0, |shapes| shapes.state_version())
            + self.document.state_version()
    }

    fn unterminated_item(&self) -> &'static str {
        "record"
    }
}
