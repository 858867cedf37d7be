//! Records as the rows of a table that was printed for people: by psql, MySQL, DuckDB or Spark's `show()`.

use copartition_analysis::Error;
use copartition_analysis::limits::MAX_FIELDS;
use copartition_analysis::records::SkippedKind;

use super::column_alignment::{ColumnAlignment, split_words};
use super::dump_tools::is_tool_message;
use super::parser::{
    LineError, RecordParser, RowSink, Span, SpanKind, classify_filler_line, parse_next_line,
};
use super::row::{Cell, FIXED_SLOT_COUNT, PARTITION_SLOT, Row};
use super::text_bytes::strip_carriage_return;

/// The rows after the header. The spaces around a field are padding.
#[derive(Clone)]
pub(super) struct PrintedTableParser {
    frame: TableFrame,
    /// Each wanted slot, and its column.
    slots: Vec<(usize, usize)>,
    /// Whether the header of a later table was read, and rows of types may follow before its border.
    is_in_header: bool,
}

/// How the rows of a table are drawn, as its header shows.
#[derive(Clone)]
pub(super) struct TableFrame {
    /// Whether a bar starts and ends each row.
    has_edges: bool,
    /// The bars between fields; none if only spaces align the fields.
    bars: &'static [&'static str],
    /// After how many characters the header has each bar.
    positions: Vec<usize>,
    /// Where the fields are, if there are no bars.
    alignment: Option<ColumnAlignment>,
    pub(super) column_names: Vec<String>,
}

const PLAIN_BARS: &[&str] = &["|"];
const DRAWN_BARS: &[&str] = &["│", "┆", "┃", "║"];

/// Whether a line is a border, such as `+----+--+`, `|---|--:|` or `├────┼──┤`.
pub(super) fn is_border(line: &[u8]) -> bool {
    let is_drawn = |it: char| "-+=|: ".contains(it) || ('\u{2500}'..='\u{257f}').contains(&it);
    // Polars has a row with `---` in each cell between its drawn bars.
    let has_dashes = |text: &str| match text.is_ascii() {
        true => text.contains("---") || text.contains("+-"),
        false => ["───", "═══", "━━━"].iter().any(|it| text.contains(it)),
    };
    matches!(line.trim_ascii_start(), [b'-' | b'+' | b'|' | 0xe2, _, _, _, ..])
        && std::str::from_utf8(line)
            .is_ok_and(|text| text.chars().all(is_drawn) && has_dashes(text))
}

/// Whether a text says how many rows there are, such as `(40 rows)` or `100 rows (40 shown)`.
pub(super) fn is_row_count(text: &[u8]) -> bool {
    let text = text.strip_prefix(b"(").or(text.strip_prefix(b"[")).unwrap_or(text);
    let digits = text.iter().take_while(|byte| byte.is_ascii_digit() || **byte == b'?').count();
    let rest = text.get(digits..).unwrap_or_default();
    digits > 0 && [&b" row"[..], b" shown)"].iter().any(|word| rest.starts_with(word))
}

/// Whether a line of a table without bars stands for rows that pandas has left out.
fn is_dots(line: &[u8]) -> bool {
    line.ends_with(b"...") && line.iter().all(|byte| b". ".contains(byte))
}

/// Whether a line of a table without bars may be a row.
pub(super) fn is_aligned_row(line: &[u8]) -> bool {
    let is_footer = matches!(line, [b'(' | b'[', .., b')' | b']']) && is_row_count(line);
    !(line.trim_ascii().is_empty() || is_footer || is_dots(line) || is_border(line))
}

impl TableFrame {
    pub(super) fn from_header(header: &[u8]) -> Self {
        let text = String::from_utf8_lossy(header);
        let is_drawn = DRAWN_BARS.iter().any(|bar| text.contains(bar));
        let bars = if is_drawn { DRAWN_BARS } else { PLAIN_BARS };
        let is_bar = |it: char| bars.iter().any(|bar| bar.starts_with(it));
        let positions =
            text.chars().enumerate().filter(|(_, it)| is_bar(*it)).map(|(at, _)| at).collect();
        let has_edges = text.trim_start().starts_with(is_bar);
        let mut frame =
            Self { has_edges, bars, positions, alignment: None, column_names: Vec::new() };
        let name = |field: &[u8]| String::from_utf8_lossy(field).trim().to_string();
        frame.column_names = frame.split(header, |_| true).into_iter().map(name).collect();
        frame
    }

    /// Makes the frame of a table without bars.
    pub(super) const fn from_alignment(names: Vec<String>, alignment: ColumnAlignment) -> Self {
        Self {
            has_edges: false,
            bars: &[],
            positions: Vec::new(),
            alignment: Some(alignment),
            column_names: names,
        }
    }

    /// Whether a line is drawn like a row. Without a bar, psql's only column starts with a space.
    pub(super) fn is_row(&self, line: &[u8]) -> bool {
        let mut bars = self.bars.iter().map(|bar| bar.as_bytes());
        match (self.has_edges, self.positions.is_empty()) {
            _ if self.bars.is_empty() => is_aligned_row(line),
            (true, _) => bars.any(|bar| line.trim_ascii_start().starts_with(bar)),
            (false, false) => bars.any(|bar| memchr::memmem::find(line, bar).is_some()),
            (false, true) => line.starts_with(b" "),
        }
    }

    /// Whether a line has the names of a table without bars, at any places. Numbers are no names.
    fn is_aligned_header(&self, line: &[u8]) -> bool {
        let mut names = self
            .column_names
            .iter()
            .flat_map(|it| it.split_whitespace())
            .map(str::as_bytes)
            .peekable();
        let starts = |name: &&[u8]| *name != b"1" && line.trim_ascii_start().starts_with(name);
        self.alignment.is_some()
            && names.peek().is_some_and(starts)
            && names.eq(split_words(line, MAX_FIELDS))
    }

    /// Returns the fields of a row. If a field has a bar in it, only those below the header's bars count.
    fn fields<'a>(&self, line: &'a [u8]) -> Vec<&'a [u8]> {
        if let Some(alignment) = &self.alignment {
            return alignment.split_row(line).unwrap_or_default();
        }
        let fields = self.split(line, |_| true);
        if fields.len() <= self.column_names.len() {
            return fields;
        }
        let aligned = self.split(line, |position| self.positions.binary_search(&position).is_ok());
        if aligned.len() == self.column_names.len() { aligned } else { fields }
    }

    /// Splits a row at the bars whose position in characters `counts`.
    fn split<'a>(&self, line: &'a [u8], counts: impl Fn(usize) -> bool) -> Vec<&'a [u8]> {
        let (mut fields, mut start) = (Vec::with_capacity(self.column_names.len() + 2), 0);
        let characters = line.iter().enumerate().filter(|(_, byte)| **byte & 0xc0 != 0x80);
        for (position, (at, _)) in
            characters.enumerate().filter(|(_, (_, it))| matches!(it, b'|' | 0xe2))
        {
            let rest = line.get(at..).unwrap_or_default();
            let bar = self.bars.iter().find(|bar| rest.starts_with(bar.as_bytes()));
            if let Some(bar) = bar.filter(|_| counts(position)) {
                fields.extend(line.get(start..at).filter(|_| start > 0 || !self.has_edges));
                start = at + bar.len();
            }
        }
        let last = line.get(start..).unwrap_or_default();
        fields.extend(Some(last).filter(|last| !self.has_edges || !last.trim_ascii().is_empty()));
        fields
    }
}

impl PrintedTableParser {
    pub(super) const fn new(frame: TableFrame, slots: Vec<(usize, usize)>) -> Self {
        Self { frame, slots, is_in_header: false }
    }

    /// Reads a line; `is_whole` is whether it has a line end.
    fn add(
        &mut self,
        line: &[u8],
        is_whole: bool,
        number: u64,
        sink: &mut dyn RowSink,
    ) -> Result<SpanKind, Error> {
        if is_border(line) {
            self.is_in_header = false;
            self.frame.alignment.iter_mut().for_each(|it| it.realign_to_border(line));
            return Ok(SpanKind::Structure);
        }
        if self.frame.is_aligned_header(line) {
            self.frame.alignment.iter_mut().for_each(|it| it.realign_to_header(line));
            return Ok(SpanKind::Structure);
        }
        let is_row = self.frame.is_row(line) && !is_tool_message(line);
        let fields = if is_row { self.frame.fields(line) } else { vec![line] };
        let trimmed = || fields.iter().map(|field| field.trim_ascii());
        // DuckDB puts dots for the rows that it leaves out, and Polars an ellipsis.
        let is_gap = is_dots(line)
            || !fields.is_empty()
                && trimmed().all(|field| field == "·".as_bytes() || field == "…".as_bytes())
            || line.starts_with(b"only showing top ");
        if is_gap {
            return Ok(SpanKind::Skipped(SkippedKind::OmittedRows));
        }
        let is_header = is_row
            && !self.frame.bars.is_empty()
            && trimmed().eq(self.frame.column_names.iter().map(String::as_bytes));
        self.is_in_header |= is_header && self.frame.bars == DRAWN_BARS;
        let is_footer = fields.len() == 1 && trimmed().all(is_row_count);
        if is_footer || is_header || is_row && self.is_in_header {
            return Ok(SpanKind::Structure);
        }
        if !is_row {
            return Ok(SpanKind::Skipped(
                classify_filler_line(line).unwrap_or(SkippedKind::Unknown),
            ));
        }
        let (wanted, got) = (self.frame.column_names.len(), fields.len());
        // psql marks a field that goes on in the next line with a plus sign before the bar.
        let is_wrapped = !self.frame.has_edges
            && !self.frame.bars.is_empty()
            && fields.iter().rev().skip(1).any(|it| it.ends_with(b"+"));
        if got != wanted || is_wrapped {
            return Err(format!(
                "row of a printed table must be one line with {wanted} fields, each in its column; \
                 export the table as CSV"
            )
            .into());
        }
        let parts =
            self.slots.last().map_or(0, |(slot, _)| (slot + 1).saturating_sub(FIXED_SLOT_COUNT));
        let mut row = Row::new(number, parts);
        for &(slot, column) in &self.slots {
            row.set(slot, Cell::Text(fields.get(column).copied().unwrap_or_default().trim_ascii()));
        }
        let is_closed = || self.frame.bars.iter().any(|bar| line.ends_with(bar.as_bytes()));
        if !is_whole && !is_closed() {
            // Without bars, the cells after a cut look empty.
            let filled =
                fields.iter().rposition(|it| !it.is_empty() || !self.frame.bars.is_empty());
            let last = self.slots.iter().find(|(_, column)| Some(*column) >= filled);
            row.unterminated_slot = last.map(|(slot, _)| (*slot).min(FIXED_SLOT_COUNT) as u8);
        }
        sink.add_row(&row).map(|()| SpanKind::Record)
    }
}

impl RecordParser for PrintedTableParser {
    fn parse_next(
        &mut self,
        text: &[u8],
        is_end: bool,
        line: u64,
        sink: &mut dyn RowSink,
    ) -> Result<Option<Span>, LineError> {
        parse_next_line(text, is_end, |text, has_end| {
            self.add(strip_carriage_return(text), has_end, line, sink).map_err(|why| (line, why))
        })
    }

    fn is_header(&self, line: &[u8]) -> bool {
        let is_drawn = self.frame.alignment.is_none() && self.frame.is_row(line);
        is_border(line) || is_drawn || self.frame.is_aligned_header(line)
    }

    fn partition_if_record(&self, line: &[u8]) -> Option<u64> {
        let (_, column) = self.slots.iter().find(|(slot, _)| *slot == PARTITION_SLOT)?;
        let fields = self.frame.fields(line);
        let is_row = self.frame.is_row(line) && fields.len() == self.frame.column_names.len();
        Cell::Text(fields.get(*column).filter(|_| is_row)?.trim_ascii()).parse_integer().ok()?
    }
}
