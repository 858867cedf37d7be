//! Parses records that are JSON arrays, such as `["user-1",3]`: one after the other, or inside
//! another array.

use copartition_analysis::Error;
use copartition_analysis::limits::MAX_FIELDS;

use super::json_document::SpanResult;
use super::json_scanner::{JsonScanner, ScanError};
use super::parser::{RowSink, SpanKind, inconsistent_records_message};
use super::row::{Cell, Row, count_key_fields};

/// The columns of records that are JSON arrays.
#[derive(Clone)]
pub(super) struct ArrayRows {
    pub(super) column_names: Vec<String>,
    /// Whether the first row has the column names.
    pub(super) has_header: bool,
    /// Each [slot](crate#glossary) that is read, with the index of its column, in ascending order
    /// of slots.
    pub(super) slot_columns: Vec<(usize, usize)>,
}

/// Returns whether the array at the start of a text is a row, and not an array of rows or objects.
pub(super) fn is_row(text: &[u8]) -> Result<bool, ScanError> {
    let mut scanner = JsonScanner::new(text);
    // Skip the opening bracket.
    scanner.position = 1;
    Ok(!matches!(scanner.peek()?, b'[' | b'{' | b']'))
}

/// Parses the array at the scanner's position. Elements after the first `MAX_FIELDS` are dropped.
pub(super) fn parse_cells<'a>(scanner: &mut JsonScanner<'a>) -> Result<Vec<Cell<'a>>, ScanError> {
    let mut cells = Vec::new();
    scanner.scan_array(1, |cell| {
        if cells.len() < MAX_FIELDS {
            cells.push(cell);
        }
    })?;
    Ok(cells)
}

impl ArrayRows {
    /// Parses the array at the scanner's position, and passes it to the sink unless it is the
    /// header. The outer error is from scanning the JSON. The inner error is for a row with the
    /// wrong number of elements, or one that the sink rejects.
    pub(super) fn parse_row(
        &self,
        scanner: &mut JsonScanner<'_>,
        line: u64,
        sink: &mut dyn RowSink,
    ) -> SpanResult {
        let cells = parse_cells(scanner)?;
        if cells.len() != self.column_names.len() {
            let requirement =
                inconsistent_records_message(&format!("{} elements", self.column_names.len()));
            return Ok(Err(Error::new(format_args!("{requirement}, got {}", cells.len()))));
        }

        let is_name = |(cell, name): (&Cell<'_>, &String)| {
            cell.text().is_some_and(|text| *text == *name.as_bytes())
        };
        if self.has_header && cells.iter().zip(&self.column_names).all(is_name) {
            return Ok(Ok(SpanKind::Structure));
        }

        let mut row = Row::new(line, count_key_fields(&self.slot_columns));
        for &(slot, column) in &self.slot_columns {
            row.set(slot, cells.get(column).copied().unwrap_or_default());
        }
        Ok(sink.add_row(&row).map(|()| SpanKind::Record))
    }
}
