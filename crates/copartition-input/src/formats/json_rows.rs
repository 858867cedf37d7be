//! Records as JSON arrays, such as `["user-1",3]`: one after the other, or inside another array.

use copartition_analysis::Error;
use copartition_analysis::limits::MAX_FIELDS;

use super::json_document::StepResult;
use super::json_scanner::{JsonScanner, ScanError};
use super::parser::{RowSink, SpanKind, inconsistent_records_message};
use super::row::{Cell, FIXED_SLOT_COUNT, Row};

/// The columns of such rows.
#[derive(Clone)]
pub(super) struct ArrayRows {
    pub(super) column_names: Vec<String>,
    /// Whether the first row has the names.
    pub(super) has_header: bool,
    /// Each wanted slot, and its column.
    pub(super) slot_columns: Vec<(usize, usize)>,
}

/// Whether the array at the start of a text is a row, and no array of rows or of objects.
pub(super) fn is_row(text: &[u8]) -> Result<bool, ScanError> {
    let mut scanner = JsonScanner::new(text);
    scanner.position = 1;
    Ok(!matches!(scanner.peek()?, b'[' | b'{' | b']'))
}

/// Reads the row that starts at the scanner's place.
pub(super) fn parse_cells<'a>(scanner: &mut JsonScanner<'a>) -> Result<Vec<Cell<'a>>, ScanError> {
    let mut cells = Vec::new();
    scanner.scan_array(1, |cell| cells.extend((cells.len() < MAX_FIELDS).then_some(cell)))?;
    Ok(cells)
}

impl ArrayRows {
    pub(super) fn parse_row(
        &self,
        scanner: &mut JsonScanner<'_>,
        line: u64,
        sink: &mut dyn RowSink,
    ) -> StepResult {
        let cells = parse_cells(scanner)?;
        if cells.len() != self.column_names.len() {
            let wanted =
                inconsistent_records_message(&format!("{} elements", self.column_names.len()));
            return Ok(Err(Error::new(format_args!("{wanted}, got {}", cells.len()))));
        }
        let is_name = |(cell, name): (&Cell<'_>, &String)| {
            cell.text().is_some_and(|it| *it == *name.as_bytes())
        };
        if self.has_header && cells.iter().zip(&self.column_names).all(is_name) {
            return Ok(Ok(SpanKind::Structure));
        }
        let parts = self
            .slot_columns
            .last()
            .map_or(0, |(slot, _)| (slot + 1).saturating_sub(FIXED_SLOT_COUNT));
        let mut row = Row::new(line, parts);
        for &(slot, column) in &self.slot_columns {
            row.set(slot, cells.get(column).copied().unwrap_or_default());
        }
        Ok(sink.add_row(&row).map(|()| SpanKind::Record))
    }
}
