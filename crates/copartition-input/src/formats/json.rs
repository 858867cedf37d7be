//! Records as JSON objects: one per line, indented, in arrays, or in the arrays of a document.

use std::sync::Arc;

use copartition_analysis::Error;
use copartition_analysis::records::SkippedKind;

use super::cell::{Cell, KEY, Row, SLOTS};
use super::container::{At, Container, Piece, Role, Sink, shown, start_of_line};
use super::fields::Fields;
use super::json_document::{Document, Step};
use super::json_order::Order;
use super::json_paths::Paths;
use super::json_rows::{self, JsonRows};
use super::json_scanner::{Scanner, Stop};
use super::json_shapes::{Examined, Shape, Shapes};
use super::tools::is_notice;

/// Reads one record after the other, so that an array may be larger than memory.
#[derive(Clone)]
pub(super) struct Json {
    wanted: Arc<Wanted>,
    order: Order,
    /// The member of a document that has the records: an array, or an object of arrays.
    wrapper: Option<String>,
    document: Document,
    /// Whether the next piece is the first of its line.
    is_line_start: bool,
    /// `None` if every object counts as a record, whatever members it has.
    shapes: Option<Box<Shapes>>,
    /// The columns, if the records are arrays.
    rows: Option<JsonRows>,
}

struct Wanted {
    /// The field of each slot.
    names: Vec<Option<String>>,
    paths: Paths,
}

impl Wanted {
    fn new(names: Vec<Option<String>>) -> Arc<Self> {
        let mut paths = Paths::default();
        for (slot, name) in names.iter().enumerate() {
            name.iter().for_each(|name| paths.add(name, slot));
        }
        Arc::new(Self { names, paths })
    }
}

impl Json {
    /// `names` has the field of each slot. If the key has none, it gets the whole record.
    pub(super) fn new(names: Vec<Option<String>>, wrapper: Option<String>) -> Self {
        let document = Document::new(wrapper.as_deref(), &names);
        Self {
            wanted: Wanted::new(names),
            order: Order::default(),
            wrapper,
            document,
            is_line_start: true,
            shapes: None,
            rows: None,
        }
    }

    /// Reads arrays as records.
    pub(super) fn of_rows(rows: JsonRows) -> Self {
        Self { rows: Some(rows), ..Self::new(Vec::new(), None) }
    }

    /// Follows fields that change their names, as far as these options allow it.
    pub(super) fn following(self, fields: &Fields) -> Self {
        Self { shapes: Some(Box::new(Shapes::new(self.wanted.names.clone(), fields))), ..self }
    }

    /// Reads a record, or one of the things around records.
    #[inline(always)]
    fn step(
        &mut self,
        scanner: &mut Scanner<'_>,
        is_end: bool,
        line: u64,
        sink: &mut dyn Sink,
    ) -> Step {
        if let Some(rows) = &self.rows {
            match scanner.rest() {
                [b'{', ..] => return Err(Stop::Expected(&"an array")),
                rest @ [b'[', ..] if json_rows::is_row(rest)? => {
                    return rows.read(scanner, line, sink);
                }
                _ => {}
            }
        }
        let kind = match scanner.rest() {
            [b'{', ..] if self.document.is_at_records() => return self.record(scanner, line, sink),
            [b' ' | b'\t' | b'\r' | b'\n', ..] => return Ok(Ok(Role::Header)),
            [b'#' | b'/', ..] => SkippedKind::Comment,
            [b'%', ..] => SkippedKind::Message,
            [next @ (b',' | b'"' | b'{' | b'}' | b']'), ..]
            | [next @ b'[', b'{' | b'"' | b'[', ..] => {
                return self.document.step(*next, scanner, sink);
            }
            // A log line may start with a bracket or a number too. It is only looked for at a line's start.
            rest @ [next, ..] => {
                let is_message = self.is_line_start && {
                    let line = start_of_line(rest, is_end).ok_or(Stop::End)?;
                    is_notice(line) || is_notice(&[b"\t", line].concat())
                };
                if !is_message {
                    return self.document.step(*next, scanner, sink);
                }
                SkippedKind::Message
            }
            [] => return Err(Stop::End),
        };
        let rest = scanner.rest();
        scanner.at +=
            memchr::memchr(b'\n', rest).or(is_end.then_some(rest.len())).ok_or(Stop::End)?;
        Ok(Ok(Role::Skipped(kind)))
    }

    #[inline]
    fn record(&mut self, scanner: &mut Scanner<'_>, line: u64, sink: &mut dyn Sink) -> Step {
        let Wanted { names, paths } = &*self.wanted;
        let mut in_texts = Vec::new();
        let mut row = Row::new(line, names.len().saturating_sub(SLOTS));
        let mut object: Scanner<'_> = Scanner::new(scanner.rest());
        if self.order.read(&mut object, &mut row) {
            (scanner.at, scanner.lines, scanner.names) = (object.at, object.lines, object.names);
        } else {
            let mut found = Row::new(line, row.parts.len());
            paths.read(scanner, &mut found, &mut in_texts)?;
            self.order.miss(scanner, paths);
            row = found;
            for (slot, found) in &in_texts {
                row.set(*slot, found.cell());
            }
        }
        if names.first().is_none_or(Option::is_none) {
            row.set(KEY, Cell::Nested(scanner.since(0)));
        }
        if let Some(shapes) = &mut self.shapes {
            let object = (scanner.since(0), scanner.names);
            let examined = match shapes.get(scanner.names) {
                Some(shape) => Ok(Examined::Known(shape)),
                None => shapes.examine(object, names, self.wrapper.as_deref()),
            };
            match examined {
                Ok(Examined::Known(Shape::Record(shape))) => row.shape = shape,
                Ok(Examined::Known(Shape::LogLine)) => {
                    return Ok(Ok(Role::Skipped(SkippedKind::Message)));
                }
                Ok(Examined::Renamed(names)) => {
                    // An empty piece makes the same text come again.
                    (self.wanted, self.order) = (Wanted::new(names), Order::default());
                    (scanner.at, scanner.lines) = (0, 0);
                    return Ok(Ok(Role::Header));
                }
                Err(why) => return Ok(Err(why)),
            }
        }
        Ok(sink.add(&row).map(|()| Role::Record))
    }

    #[cold]
    fn why(&self, stop: Stop, scanner: &Scanner<'_>) -> Error {
        let rest = scanner.rest().split(|byte| *byte == b'\n').next().unwrap_or_default();
        match stop {
            Stop::End => "JSON must be complete, got the end of the input".into(),
            Stop::Expected(what) if rest.is_empty() => {
                format!("JSON must have {what} here, got the end of the line").into()
            }
            Stop::Expected(what) => {
                Error::got(format_args!("JSON must have {what} here"), shown(rest))
            }
            Stop::Twice(slot) => {
                let name = self.wanted.names.get(slot).cloned().flatten().unwrap_or_default();
                format!("line must have the field {name} once, got it twice").into()
            }
        }
    }
}

impl Container for Json {
    #[inline(always)]
    fn next(
        &mut self,
        text: &[u8],
        is_end: bool,
        line: u64,
        sink: &mut dyn Sink,
    ) -> Result<Option<Piece>, At> {
        // The rest of a byte order mark has not come yet.
        if !is_end && matches!(text, [0xef] | [0xef, _]) {
            return Ok(None);
        }
        let mut scanner = Scanner::new(text);
        let role = match self.step(&mut scanner, is_end, line, sink) {
            Ok(role) => role.map_err(|why| (line, why))?,
            Err(Stop::End) if !is_end => return Ok(None),
            Err(stop @ Stop::Expected(_)) => {
                return Err((line + scanner.lines, self.why(stop, &scanner)));
            }
            Err(stop) => return Err((line, self.why(stop, &scanner))),
        };
        // The white space after a piece belongs to it.
        let (length, lines) = (scanner.at, scanner.lines);
        let _ = scanner.peek();
        self.is_line_start = scanner.lines > lines || self.is_line_start && length == 0;
        Ok(Some(Piece { role, length: scanner.at, lines: scanner.lines }))
    }

    fn end(&mut self, line: u64, _sink: &mut dyn Sink) -> Result<(), At> {
        match self.document.is_closed() {
            true => Ok(()),
            false => Err((line, self.why(Stop::End, &Scanner::new(b"")))),
        }
    }

    fn fork(&self) -> Option<Box<dyn Container>> {
        self.document
            .is_closed()
            .then(|| Box::new(Self { is_line_start: true, ..self.clone() }) as _)
    }

    fn changes(&self) -> u64 {
        self.shapes.as_ref().map_or(0, |shapes| shapes.changes()) + self.document.changes()
    }

    fn unfinished(&self) -> &'static str {
        "record"
    }
}
