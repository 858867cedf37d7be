//! Parses tables that were printed for people: by psql, MySQL, DuckDB, pandas or Spark's `show()`.
//!
//! A *bar* is a vertical line between two fields, such as `|`, and a *border* is a horizontal line.
//! Tables without bars are split by `column_alignment`.

use copartition_analysis::Error;
use copartition_analysis::limits::MAX_FIELDS;
use copartition_analysis::records::SkippedKind;

use super::column_alignment::{ColumnAlignment, split_words, starts_character};
use super::dump_tools::is_tool_message;
use super::parser::{
    LineError, RecordParser, RowSink, Span, SpanKind, classify_filler_line, parse_next_line,
};
use super::row::{Cell, FIXED_SLOT_COUNT, PARTITION_SLOT, Row, count_key_fields};
use super::text_bytes::strip_carriage_return;

/// The record parser for the rows after a printed table's header. Spaces around a field are
/// padding.
#[derive(Clone)]
pub(super) struct PrintedTableParser {
    frame: TableFrame,
    /// Each [slot](crate#glossary) that is read, with the index of its column, in ascending order
    /// of slots.
    slot_columns: Vec<(usize, usize)>,
    /// Whether the header of a later table was read, and rows of types may follow before its
    /// border.
    is_in_header: bool,
}

/// How the rows of a table are drawn, as its header shows.
#[derive(Clone)]
pub(super) struct TableFrame {
    /// Whether a bar starts and ends each row.
    has_edges: bool,
    /// The characters that may separate fields; empty if only spaces align the fields.
    bars: &'static [&'static str],
    /// The position of each bar in the header, in characters.
    bar_positions: Vec<usize>,
    /// Where the fields are, if there are no bars.
    alignment: Option<ColumnAlignment>,
    pub(super) column_names: Vec<String>,
}

const PLAIN_BARS: &[&str] = &["|"];
const BOX_DRAWING_BARS: &[&str] = &["│", "┆", "┃", "║"];
/// The first byte of every box-drawing character in UTF-8.
const BOX_DRAWING_START: u8 = 0xe2;

/// Returns whether a line is a border, such as `+----+--+`, `|---|--:|` or `├────┼──┤`. The row
/// `| - | - |` is not.
pub(super) fn is_border(line: &[u8]) -> bool {
    let is_drawn = |character: char| {
        "-+=|: ".contains(character) || ('\u{2500}'..='\u{257f}').contains(&character)
    };
    // Polars has a row with `---` in each cell between its drawn bars.
    let has_dashes = |text: &str| {
        if text.is_ascii() {
            text.contains("---") || text.contains("+-")
        } else {
            ["───", "═══", "━━━"].iter().any(|dashes| text.contains(dashes))
        }
    };
    matches!(line.trim_ascii_start(), [b'-' | b'+' | b'|' | BOX_DRAWING_START, _, _, _, ..])
        && std::str::from_utf8(line)
            .is_ok_and(|text| text.chars().all(is_drawn) && has_dashes(text))
}

/// Returns whether a text says how many rows there are, such as `(40 rows)` or
/// `100 rows (40 shown)`.
pub(super) fn is_row_count(text: &[u8]) -> bool {
    let text = text.strip_prefix(b"(").or(text.strip_prefix(b"[")).unwrap_or(text);
    let digits = text.iter().take_while(|byte| byte.is_ascii_digit() || **byte == b'?').count();
    let (_, rest) = text.split_at(digits);
    digits > 0 && [&b" row"[..], b" shown)"].iter().any(|word| rest.starts_with(word))
}

/// Returns whether a line has only dots and spaces, which stand for rows that pandas has omitted.
fn is_ellipsis_row(line: &[u8]) -> bool {
    line.ends_with(b"...") && line.iter().all(|byte| b". ".contains(byte))
}

/// Returns whether a line of a table without bars may be a row.
pub(super) fn is_aligned_row(line: &[u8]) -> bool {
    let is_footer = matches!(line, [b'(' | b'[', .., b')' | b']']) && is_row_count(line);
    !(line.trim_ascii().is_empty() || is_footer || is_ellipsis_row(line) || is_border(line))
}

impl TableFrame {
    /// Creates the frame of a table with bars from its header line.
    pub(super) fn from_header(header: &[u8]) -> Self {
        let text = String::from_utf8_lossy(header);
        let is_drawn = BOX_DRAWING_BARS.iter().any(|bar| text.contains(bar));
        let bars = if is_drawn { BOX_DRAWING_BARS } else { PLAIN_BARS };
        let is_bar = |character: char| bars.iter().any(|bar| bar.starts_with(character));
        let bar_positions = text
            .chars()
            .enumerate()
            .filter(|(_, character)| is_bar(*character))
            .map(|(index, _)| index)
            .collect();
        let has_edges = text.trim_start().starts_with(is_bar);
        let mut frame =
            Self { has_edges, bars, bar_positions, alignment: None, column_names: Vec::new() };
        let name = |field: &[u8]| String::from_utf8_lossy(field).trim().to_string();
        frame.column_names = frame.split(header, |_| true).into_iter().map(name).collect();
        frame
    }

    /// Creates the frame of a table without bars.
    pub(super) const fn from_alignment(names: Vec<String>, alignment: ColumnAlignment) -> Self {
        Self {
            has_edges: false,
            bars: &[],
            bar_positions: Vec::new(),
            alignment: Some(alignment),
            column_names: names,
        }
    }

    /// Returns whether a line is drawn like a row. If psql prints a single column, its rows have no
    /// bar, but start with a space.
    pub(super) fn is_row(&self, line: &[u8]) -> bool {
        let mut bars = self.bars.iter().map(|bar| bar.as_bytes());
        match (self.has_edges, self.bar_positions.is_empty()) {
            _ if self.bars.is_empty() => is_aligned_row(line),
            (true, _) => bars.any(|bar| line.trim_ascii_start().starts_with(bar)),
            (false, false) => bars.any(|bar| memchr::memmem::find(line, bar).is_some()),
            (false, true) => line.starts_with(b" "),
        }
    }

    /// Returns whether a line repeats the column names of a table without bars, at any positions. A
    /// table without a header has the names 1, 2 and so on, which never match.
    fn is_aligned_header(&self, line: &[u8]) -> bool {
        let mut names = self
            .column_names
            .iter()
            .flat_map(|name| name.split_whitespace())
            .map(str::as_bytes)
            .peekable();
        let starts_line = |name: &&[u8]| *name != b"1" && line.trim_ascii_start().starts_with(name);
        self.alignment.is_some()
            && names.peek().is_some_and(starts_line)
            && names.eq(split_words(line, MAX_FIELDS))
    }

    /// Returns the fields of a row. If a field contains a bar, only the bars below those of the
    /// header separate fields.
    fn fields<'a>(&self, line: &'a [u8]) -> Vec<&'a [u8]> {
        if let Some(alignment) = &self.alignment {
            return alignment.split_row(line).unwrap_or_default();
        }
        let fields = self.split(line, |_| true);
        if fields.len() <= self.column_names.len() {
            return fields;
        }
        let aligned_fields =
            self.split(line, |position| self.bar_positions.binary_search(&position).is_ok());
        if aligned_fields.len() == self.column_names.len() { aligned_fields } else { fields }
    }

    /// Splits a row at each bar for whose position in characters `is_separator` returns `true`.
    #[expect(clippy::indexing_slicing, reason = "the indices are those of bars in the line")]
    fn split<'a>(&self, line: &'a [u8], is_separator: impl Fn(usize) -> bool) -> Vec<&'a [u8]> {
        let mut fields = Vec::with_capacity(self.column_names.len() + 2);
        let mut field_start = 0;
        let characters = line.iter().enumerate().filter(|(_, byte)| starts_character(**byte));
        for (position, (index, byte)) in characters.enumerate() {
            if !matches!(*byte, b'|' | BOX_DRAWING_START) {
                continue;
            }
            let rest = &line[index..];
            if let Some(bar) = self.bars.iter().find(|bar| rest.starts_with(bar.as_bytes()))
                && is_separator(position)
            {
                // The text before the left edge is not a field.
                if field_start > 0 || !self.has_edges {
                    fields.extend(line.get(field_start..index));
                }
                field_start = index + bar.len();
            }
        }

        let last = &line[field_start..];
        if !self.has_edges || !last.trim_ascii().is_empty() {
            fields.push(last);
        }
        fields
    }
}

impl PrintedTableParser {
    pub(super) const fn new(frame: TableFrame, slot_columns: Vec<(usize, usize)>) -> Self {
        Self { frame, slot_columns, is_in_header: false }
    }

    /// Parses one line, and passes it to the sink if it is a record.
    fn parse_line(
        &mut self,
        line: &[u8],
        has_line_ending: bool,
        line_number: u64,
        sink: &mut dyn RowSink,
    ) -> Result<SpanKind, Error> {
        if is_border(line) {
            self.is_in_header = false;
            if let Some(alignment) = &mut self.frame.alignment {
                alignment.realign_to_border(line);
            }
            return Ok(SpanKind::Structure);
        }
        if self.frame.is_aligned_header(line) {
            if let Some(alignment) = &mut self.frame.alignment {
                alignment.realign_to_header(line);
            }
            return Ok(SpanKind::Structure);
        }

        let is_row = self.frame.is_row(line) && !is_tool_message(line);
        let fields = if is_row { self.frame.fields(line) } else { vec![line] };
        let trimmed = || fields.iter().map(|field| field.trim_ascii());
        if marks_omitted_rows(line, &fields) {
            return Ok(SpanKind::Skipped(SkippedKind::OmittedRows));
        }

        let is_header = is_row
            && !self.frame.bars.is_empty()
            && trimmed().eq(self.frame.column_names.iter().map(String::as_bytes));
        // DuckDB and Polars, which draw boxes, print the column types below the names.
        self.is_in_header |= is_header && self.frame.bars == BOX_DRAWING_BARS;
        let is_footer = fields.len() == 1 && trimmed().all(is_row_count);
        if is_footer || is_header || is_row && self.is_in_header {
            return Ok(SpanKind::Structure);
        }
        if !is_row {
            return Ok(SpanKind::Skipped(
                classify_filler_line(line).unwrap_or(SkippedKind::Unknown),
            ));
        }

        self.check_fields(&fields)?;
        let mut row = Row::new(line_number, count_key_fields(&self.slot_columns));
        for &(slot, column) in &self.slot_columns {
            row.set(slot, Cell::Text(fields.get(column).copied().unwrap_or_default().trim_ascii()));
        }
        if !has_line_ending {
            row.unterminated_slot = self.find_unterminated_slot(line, &fields);
        }
        sink.add_row(&row).map(|()| SpanKind::Record)
    }

    /// Returns an error unless a row has one field for each column, and is complete on its line.
    fn check_fields(&self, fields: &[&[u8]]) -> Result<(), Error> {
        let column_count = self.frame.column_names.len();
        // psql marks a field that continues on the next line with a plus sign before the bar.
        let is_wrapped = !self.frame.has_edges
            && !self.frame.bars.is_empty()
            && fields.iter().rev().skip(1).any(|field| field.ends_with(b"+"));
        if fields.len() != column_count || is_wrapped {
            return Err(format!(
                "each row of a printed table must be one line with {column_count} fields, each in \
                 its column; export the table as CSV"
            )
            .into());
        }
        Ok(())
    }

    /// Returns the slot whose field may be truncated, in a last line without a line ending.
    fn find_unterminated_slot(&self, line: &[u8], fields: &[&[u8]]) -> Option<u8> {
        if self.frame.bars.iter().any(|bar| line.ends_with(bar.as_bytes())) {
            return None;
        }
        // Without bars, the cells after the point of truncation look empty.
        let last_filled =
            fields.iter().rposition(|field| !field.is_empty() || !self.frame.bars.is_empty());
        let (slot, _) =
            self.slot_columns.iter().find(|(_, column)| Some(*column) >= last_filled)?;
        // `FIXED_SLOT_COUNT` stands for any field of a key that has several.
        Some((*slot).min(FIXED_SLOT_COUNT) as u8)
    }
}

/// Returns whether a line stands for rows that the tool has omitted. pandas and DuckDB print dots,
/// Polars prints an ellipsis, and Spark prints a sentence.
fn marks_omitted_rows(line: &[u8], fields: &[&[u8]]) -> bool {
    let is_placeholder =
        |field: &&[u8]| ["·".as_bytes(), "…".as_bytes()].contains(&field.trim_ascii());
    is_ellipsis_row(line)
        || !fields.is_empty() && fields.iter().all(is_placeholder)
        || line.starts_with(b"only showing top ")
}

impl RecordParser for PrintedTableParser {
    fn parse_next(
        &mut self,
        text: &[u8],
        is_end: bool,
        line: u64,
        sink: &mut dyn RowSink,
    ) -> Result<Option<Span>, LineError> {
        parse_next_line(text, is_end, |text, has_line_feed| {
            self.parse_line(strip_carriage_return(text), has_line_feed, line, sink)
                .map_err(|error| (line, error))
        })
    }

    fn is_header(&self, line: &[u8]) -> bool {
        let is_drawn = self.frame.alignment.is_none() && self.frame.is_row(line);
        is_border(line) || is_drawn || self.frame.is_aligned_header(line)
    }

    fn partition_if_record(&self, line: &[u8]) -> Option<u64> {
        let (_, column) = self.slot_columns.iter().find(|(slot, _)| *slot == PARTITION_SLOT)?;
        let fields = self.frame.fields(line);
        if !self.frame.is_row(line) || fields.len() != self.frame.column_names.len() {
            return None;
        }
        Cell::Text(fields.get(*column)?.trim_ascii()).parse_integer().ok()?
    }
}
