//! Records as JSON arrays, such as `["user-1",3]`: one after the other, or inside another array.

use copartition_analysis::Error;
use copartition_analysis::limits::MAX_FIELDS;

use super::cell::{Cell, Row, SLOTS};
use super::container::{Role, Sink, other_shape};
use super::json_document::Step;
use super::json_scanner::{Scanner, Stop};

/// The columns of such rows.
#[derive(Clone)]
pub(super) struct JsonRows {
    pub(super) names: Vec<String>,
    /// Whether the first row has the names.
    pub(super) has_header: bool,
    /// Each wanted slot, and its column.
    pub(super) slots: Vec<(usize, usize)>,
}

/// Whether the array at the start of a text is a row, and no array of rows or of objects.
pub(super) fn is_row(text: &[u8]) -> Result<bool, Stop> {
    let mut scanner = Scanner::new(text);
    scanner.at = 1;
    Ok(!matches!(scanner.peek()?, b'[' | b'{' | b']'))
}

/// Reads the row that starts at the scanner's place.
pub(super) fn cells<'a>(scanner: &mut Scanner<'a>) -> Result<Vec<Cell<'a>>, Stop> {
    let mut cells = Vec::new();
    scanner.elements(1, |cell| cells.extend((cells.len() < MAX_FIELDS).then_some(cell)))?;
    Ok(cells)
}

impl JsonRows {
    pub(super) fn read(&self, scanner: &mut Scanner<'_>, line: u64, sink: &mut dyn Sink) -> Step {
        let cells = cells(scanner)?;
        if cells.len() != self.names.len() {
            let wanted = other_shape(&format!("{} elements", self.names.len()));
            return Ok(Err(Error::asked(format_args!("{wanted}, got {}", cells.len()))));
        }
        let is_name = |(cell, name): (&Cell<'_>, &String)| {
            cell.text().is_some_and(|it| *it == *name.as_bytes())
        };
        if self.has_header && cells.iter().zip(&self.names).all(is_name) {
            return Ok(Ok(Role::Header));
        }
        let parts = self.slots.last().map_or(0, |(slot, _)| (slot + 1).saturating_sub(SLOTS));
        let mut row = Row::new(line, parts);
        for &(slot, column) in &self.slots {
            row.set(slot, cells.get(column).copied().unwrap_or_default());
        }
        Ok(sink.add(&row).map(|()| Role::Record))
    }
}
