//! Finds a printed table by its borders, or by the spaces that align its header.

use copartition_analysis::Error;

use super::candidate_format::{CandidateFormat, Candidates};
use super::delimited::slot_columns;
use super::named_fields;
use crate::formats::column_alignment::{ColumnAlignment, split_words};
use crate::formats::dump_tools::{PRINTED_TABLE, is_tool_message};
use crate::formats::field_mapping::{FieldChoice, FieldMapping, RowKind};
use crate::formats::field_names::{self, is_conventional};
use crate::formats::input_format::InputFormat;
use crate::formats::input_head::InputHead;
use crate::formats::printed_table::{PrintedTableParser, TableFrame, is_aligned_row, is_border};
use crate::formats::read_options::ReadOptions;
use crate::formats::row::{KEY_SLOT, PARTITION_SLOT};
use crate::formats::text_bytes::strip_carriage_return;

/// A prompt, a query and log lines may come before the table.
const MOST_LINES: usize = 100;

/// Below the names, DuckDB prints one row with types, and Polars two.
const MOST_ROWS_OF_TYPES: usize = 2;

/// This many rows show how a table is aligned.
const MOST_ROWS: usize = 1000;

/// More words in a line are a text, and no header.
const MOST_COLUMNS: usize = 100;

/// Returns the readings of a printed table; `None` if there is none with a header.
///
/// `other` is the line of another table's header. A printed table below that is a field of that table.
pub(super) fn find_candidates(
    start: &InputHead,
    fields: &ReadOptions,
    other: Option<u64>,
) -> Option<Candidates> {
    let (frame, line, skipped) = header(start)
        .or_else(|| aligned_header(start, fields))
        .filter(|(_, line, _)| other.is_none_or(|it| it >= *line))?;
    let only =
        Some(&frame.column_names).filter(|names| names.len() == 1).and_then(|names| names.first());
    Some(named_fields::build_candidates(&frame.column_names, fields, |choice| {
        let choice = FieldChoice { key: choice.key.or(only.map(String::as_str)), ..choice };
        let has = (RowKind::Table, frame.column_names.as_slice());
        let layout =
            FieldMapping::from_field_choice(&start.name, has, &PRINTED_TABLE, fields, choice)?;
        let slots = slot_columns(&layout, &frame.column_names)
            .map_err(|why| Error::at_line(&start.name, line, why))?;
        let table = PrintedTableParser::new(frame.clone(), slots);
        let reading =
            CandidateFormat::new(InputFormat::Csv, "a printed table".into(), layout, move || {
                table.clone()
            });
        Ok(CandidateFormat { preamble_bytes: skipped, ..reading })
    }))
}

/// Returns the header, its line, and where the rows start.
fn header(start: &InputHead) -> Option<(TableFrame, u64, usize)> {
    let whole: Vec<_> =
        start.text().split_inclusive(|byte| *byte == b'\n').take(MOST_LINES).collect();
    let lines: Vec<_> = whole
        .iter()
        .map(|it| strip_carriage_return(it.strip_suffix(b"\n").unwrap_or(it)))
        .collect();
    let (first, border) = lines.iter().enumerate().find(|(_, line)| is_border(line))?;
    let border = String::from_utf8_lossy(border);
    let is_top = border.trim_start().starts_with(['+', '┌', '╭', '┏', '╔']);
    let (header, below) = match is_top {
        true => {
            let rows = lines.iter().skip(first + 2).position(|line| is_border(line))?;
            // MySQL without names has only records between its two borders.
            let most = if border.is_ascii() { 0 } else { MOST_ROWS_OF_TYPES };
            (first + 1, (rows <= most).then_some(first + 2 + rows)?)
        }
        false => (first.checked_sub(1)?, first),
    };
    let frame = TableFrame::from_header(lines.get(header)?);
    // The border has one run of dashes for each column, which a line below a title has not.
    let columns = border.split(|it| !"-─═━".contains(it)).filter(|run| !run.is_empty()).count();
    let is_table = frame.is_row(lines.get(header)?) && columns == frame.column_names.len();
    let skipped = whole.iter().take(below + 1).map(|line| line.len()).sum();
    is_table.then_some((frame, header as u64 + 1, skipped))
}

/// The same for names that only spaces keep apart, as sqlite3, pandas and `column -t` print them.
fn aligned_header(start: &InputHead, fields: &ReadOptions) -> Option<(TableFrame, u64, usize)> {
    let lines: Vec<_> = start.lines().take(MOST_ROWS).collect();
    let (at, frame) = (0..MOST_LINES).find_map(|at| {
        let (header, below) = lines.get(at..)?.split_first()?;
        Some((at, aligned_frame(header, below, at == 0, fields)?))
    })?;
    Some((frame, at as u64 + 1, memchr::memchr_iter(b'\n', start.text()).nth(at)? + 1))
}

fn aligned_frame(
    header: &[u8],
    below: &[&[u8]],
    is_first: bool,
    fields: &ReadOptions,
) -> Option<TableFrame> {
    memchr::memmem::find(header, b"  ")?;
    let border =
        Some(*below.first()?).filter(|line| is_border(line)).map(ColumnAlignment::from_border);
    let border = border.filter(|it| (2..MOST_COLUMNS).contains(&it.column_count()));
    let cells = border
        .as_ref()
        .map_or_else(|| Some(split_words(header, MOST_COLUMNS)), |it| it.split_row(header))?;
    let names: Vec<String> =
        cells.into_iter().map(|it| String::from_utf8_lossy(it).into()).collect();
    if let Some(alignment) = border {
        return Some(TableFrame::from_alignment(names, alignment));
    }
    let is_name = |name: &String| {
        name.chars().all(|it| it.is_alphanumeric() || "_-.".contains(it))
            && name.parse::<u64>().is_err()
    };
    if !names.iter().all(is_name) {
        return None;
    }
    let mut named = fields
        .key_field
        .iter()
        .flat_map(|key| key.names())
        .map(|it| field_names::resolve_explicit(&names, it));
    let named = named.find(|name| names.contains(name));
    let is_key = |name: &String| is_conventional(name, KEY_SLOT) || named.as_ref() == Some(name);
    let signs =
        [names.iter().any(is_key), names.iter().any(|name| is_conventional(name, PARTITION_SLOT))];
    if signs == [false; 2] || !is_first && signs != [true; 2] {
        return None;
    }
    // A later table may have other widths.
    let own = below
        .iter()
        .take_while(|line| split_words(line, MOST_COLUMNS) != split_words(header, MOST_COLUMNS));
    let rows: Vec<_> =
        own.copied().filter(|line| is_aligned_row(line) && !is_tool_message(line)).collect();
    let alignment = ColumnAlignment::from_header(header, &rows, names.first().is_some_and(is_key));
    Some(TableFrame::from_alignment(names, alignment))
}
