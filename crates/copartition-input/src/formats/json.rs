//! Records as JSON objects: one per line, indented, in arrays, or in the arrays of a document.

use std::sync::Arc;

use copartition_analysis::Error;
use copartition_analysis::records::SkippedKind;

use super::dump_tools::is_tool_message;
use super::json_document::{DocumentState, StepResult};
use super::json_field_order::FieldOrder;
use super::json_paths::FieldPaths;
use super::json_rows::{self, ArrayRows};
use super::json_scanner::{JsonScanner, ScanError};
use super::json_shapes::{ObjectShape, ShapeCache, ShapeLookup};
use super::parser::{LineError, RecordParser, RowSink, Span, SpanKind, excerpt, peek_line};
use super::read_options::ReadOptions;
use super::row::{Cell, FIXED_SLOT_COUNT, KEY_SLOT, Row};

/// Reads one record after the other, so that an array may be larger than memory.
#[derive(Clone)]
pub(super) struct JsonParser {
    wanted: Arc<Wanted>,
    order: FieldOrder,
    /// The member of a document that has the records: an array, or an object of arrays.
    wrapper: Option<String>,
    document: DocumentState,
    /// Whether the next piece is the first of its line.
    is_line_start: bool,
    /// `None` if every object counts as a record, whatever members it has.
    shapes: Option<Box<ShapeCache>>,
    /// The columns, if the records are arrays.
    rows: Option<ArrayRows>,
}

struct Wanted {
    /// The field of each slot.
    names: Vec<Option<String>>,
    paths: FieldPaths,
}

impl Wanted {
    fn new(names: Vec<Option<String>>) -> Arc<Self> {
        let mut paths = FieldPaths::default();
        for (slot, name) in names.iter().enumerate() {
            name.iter().for_each(|name| paths.add(name, slot));
        }
        Arc::new(Self { names, paths })
    }
}

impl JsonParser {
    /// `names` has the field of each slot. If the key has none, it gets the whole record.
    pub(super) fn new(names: Vec<Option<String>>, wrapper: Option<String>) -> Self {
        let document = DocumentState::new(wrapper.as_deref(), &names);
        Self {
            wanted: Wanted::new(names),
            order: FieldOrder::default(),
            wrapper,
            document,
            is_line_start: true,
            shapes: None,
            rows: None,
        }
    }

    /// Reads arrays as records.
    pub(super) fn for_array_rows(rows: ArrayRows) -> Self {
        Self { rows: Some(rows), ..Self::new(Vec::new(), None) }
    }

    /// Follows fields that change their names, as far as these options allow it.
    pub(super) fn with_shape_tracking(self, fields: &ReadOptions) -> Self {
        Self { shapes: Some(Box::new(ShapeCache::new(self.wanted.names.clone(), fields))), ..self }
    }

    /// Reads a record, or one of the things around records.
    #[inline(always)]
    fn step(
        &mut self,
        scanner: &mut JsonScanner<'_>,
        is_end: bool,
        line: u64,
        sink: &mut dyn RowSink,
    ) -> StepResult {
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
            [b'{', ..] if self.document.is_at_records() => return self.record(scanner, line, sink),
            [b' ' | b'\t' | b'\r' | b'\n', ..] => return Ok(Ok(SpanKind::Structure)),
            [b'#' | b'/', ..] => SkippedKind::Comment,
            [b'%', ..] => SkippedKind::Message,
            [next @ (b',' | b'"' | b'{' | b'}' | b']'), ..]
            | [next @ b'[', b'{' | b'"' | b'[', ..] => {
                return self.document.parse_structure(*next, scanner, sink);
            }
            // A log line may start with a bracket or a number too. It is only looked for at a line's start.
            rest @ [next, ..] => {
                let is_message = self.is_line_start && {
                    let line = peek_line(rest, is_end).ok_or(ScanError::UnexpectedEnd)?;
                    is_tool_message(line) || is_tool_message(&[b"\t", line].concat())
                };
                if !is_message {
                    return self.document.parse_structure(*next, scanner, sink);
                }
                SkippedKind::Message
            }
            [] => return Err(ScanError::UnexpectedEnd),
        };
        let rest = scanner.rest();
        scanner.position += memchr::memchr(b'\n', rest)
            .or(is_end.then_some(rest.len()))
            .ok_or(ScanError::UnexpectedEnd)?;
        Ok(Ok(SpanKind::Skipped(kind)))
    }

    #[inline]
    fn record(
        &mut self,
        scanner: &mut JsonScanner<'_>,
        line: u64,
        sink: &mut dyn RowSink,
    ) -> StepResult {
        let Wanted { names, paths } = &*self.wanted;
        let mut in_texts = Vec::new();
        let mut row = Row::new(line, names.len().saturating_sub(FIXED_SLOT_COUNT));
        let mut object: JsonScanner<'_> = JsonScanner::new(scanner.rest());
        if self.order.try_parse(&mut object, &mut row) {
            (scanner.position, scanner.line_count, scanner.names_hash) =
                (object.position, object.line_count, object.names_hash);
        } else {
            let mut found = Row::new(line, row.key_fields.len());
            paths.parse_object(scanner, &mut found, &mut in_texts)?;
            self.order.record_miss(scanner, paths);
            row = found;
            for (slot, found) in &in_texts {
                row.set(*slot, found.as_cell());
            }
        }
        if names.first().is_none_or(Option::is_none) {
            row.set(KEY_SLOT, Cell::NestedJson(scanner.text_since(0)));
        }
        if let Some(shapes) = &mut self.shapes {
            let object = (scanner.text_since(0), scanner.names_hash);
            let examined = match shapes.get(scanner.names_hash) {
                Some(shape) => Ok(ShapeLookup::Known(shape)),
                None => shapes.examine(object, names, self.wrapper.as_deref()),
            };
            match examined {
                Ok(ShapeLookup::Known(ObjectShape::Record(shape))) => row.shape = shape,
                Ok(ShapeLookup::Known(ObjectShape::LogLine)) => {
                    return Ok(Ok(SpanKind::Skipped(SkippedKind::Message)));
                }
                Ok(ShapeLookup::Renamed(names)) => {
                    // An empty piece makes the same text come again.
                    (self.wanted, self.order) = (Wanted::new(names), FieldOrder::default());
                    (scanner.position, scanner.line_count) = (0, 0);
                    return Ok(Ok(SpanKind::Structure));
                }
                Err(why) => return Ok(Err(why)),
            }
        }
        Ok(sink.add_row(&row).map(|()| SpanKind::Record))
    }

    #[cold]
    fn why(&self, stop: ScanError, scanner: &JsonScanner<'_>) -> Error {
        let rest = scanner.rest().split(|byte| *byte == b'\n').next().unwrap_or_default();
        match stop {
            ScanError::UnexpectedEnd => "JSON must be complete, got the end of the input".into(),
            ScanError::Expected(what) if rest.is_empty() => {
                format!("JSON must have {what} here, got the end of the line").into()
            }
            ScanError::Expected(what) => {
                Error::invalid_value(format_args!("JSON must have {what} here"), excerpt(rest))
            }
            ScanError::DuplicateField(slot) => {
                let name = self.wanted.names.get(slot).cloned().flatten().unwrap_or_default();
                format!("line must have the field {name} once, got it twice").into()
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
        let role = match self.step(&mut scanner, is_end, line, sink) {
            Ok(role) => role.map_err(|why| (line, why))?,
            Err(ScanError::UnexpectedEnd) if !is_end => return Ok(None),
            Err(stop @ ScanError::Expected(_)) => {
                return Err((line + scanner.line_count, self.why(stop, &scanner)));
            }
            Err(stop) => return Err((line, self.why(stop, &scanner))),
        };
        // The white space after a piece belongs to it.
        let (length, lines) = (scanner.position, scanner.line_count);
        let _ = scanner.peek();
        self.is_line_start = scanner.line_count > lines || self.is_line_start && length == 0;
        Ok(Some(Span { kind: role, length: scanner.position, line_count: scanner.line_count }))
    }

    fn finish(&mut self, line: u64, _sink: &mut dyn RowSink) -> Result<(), LineError> {
        match self.document.is_closed() {
            true => Ok(()),
            false => Err((line, self.why(ScanError::UnexpectedEnd, &JsonScanner::new(b"")))),
        }
    }

    fn fork(&self) -> Option<Box<dyn RecordParser>> {
        self.document
            .is_closed()
            .then(|| Box::new(Self { is_line_start: true, ..self.clone() }) as _)
    }

    fn state_version(&self) -> u64 {
        self.shapes.as_ref().map_or(0, |shapes| shapes.state_version())
            + self.document.state_version()
    }

    fn unterminated_item(&self) -> &'static str {
        "record"
    }
}
