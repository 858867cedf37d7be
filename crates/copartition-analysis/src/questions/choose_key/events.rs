//! Stores the events of `choose-key` as a table, with one row per event and one column per field.
//!
//! An **event** is a set of named fields, such as a CSV row or a JSON object. A source delivers
//! each event encoded in the key of a record. [`EventTable`] decodes a batch of them, and
//! [`FieldNames`] gives each field the same column index in all batches.

use hashbrown::HashMap;

use crate::records::{Batch, KEY_SEPARATOR, RecordMetadata, event_fields, join_key};

/// The largest number of distinct fields. Later fields are ignored unless the user named them,
/// because their number is unbounded if the events use data, such as ids, as field names.
pub(super) const MAX_FIELDS: usize = 200;

/// The memory of one value, excluding its bytes: its end offset, line number and weight.
const VALUE_OVERHEAD_BYTES: usize = 24;

/// Maps field names to column indexes, which are assigned in order of first appearance.
#[derive(Default)]
pub(super) struct FieldNames {
    names: Vec<String>,
    columns: HashMap<Vec<u8>, usize>,
    /// Whether new names are ignored, which is the case after [`restrict_to`](Self::restrict_to).
    is_frozen: bool,
    /// The fields that the user named, to which [`MAX_FIELDS`] does not apply.
    explicit_names: Vec<String>,
    /// The number of values whose field was ignored.
    pub(super) ignored_values: u64,
}

impl FieldNames {
    pub(super) fn new(explicit_names: Vec<String>) -> Self {
        Self { explicit_names, ..Self::default() }
    }

    /// Returns the name of each column.
    pub(super) fn all(&self) -> &[String] {
        &self.names
    }

    pub(super) fn find_column(&self, name: &str) -> Option<usize> {
        self.columns.get(name.as_bytes()).copied()
    }

    /// Ignores all fields except those in `columns` from now on.
    pub(super) fn restrict_to(&mut self, columns: &[usize]) {
        self.columns.retain(|_, column| columns.contains(column));
        self.is_frozen = true;
    }

    /// Returns the column of `name`, adding one if necessary, or `None` if the field is ignored.
    fn find_or_add_column(&mut self, name: &[u8]) -> Option<usize> {
        if let Some(&column) = self.columns.get(name) {
            return Some(column);
        }
        let is_explicit = || self.explicit_names.iter().any(|explicit| explicit.as_bytes() == name);
        if self.is_frozen || (self.names.len() >= MAX_FIELDS && !is_explicit()) {
            self.ignored_values += 1;
            return None;
        }

        let column = self.names.len();
        self.names.push(String::from_utf8_lossy(name).into_owned());
        self.columns.insert(name.into(), column);
        Some(column)
    }
}

/// A batch of events, stored by column.
#[derive(Default)]
pub(super) struct EventTable {
    rows: Vec<EventRow>,
    /// The values of each field, stored as the keys of a [`Batch`]. A missing value is a null key.
    columns: Vec<Batch>,
}

/// The properties of an event other than its fields.
#[derive(Clone, Copy)]
struct EventRow {
    /// The number of records that the event stands for.
    weight: u64,
    /// The event's line in the input.
    line: u64,
}

impl EventRow {
    /// Ends this event's record in `batch`, after its bytes were written to the batch's key buffer.
    /// The record has no partition, and its key is null unless `has_value` is true.
    fn push_to(self, batch: &mut Batch, has_value: bool) {
        batch.push(has_value, None, self.weight, self.line, RecordMetadata::default());
    }
}

impl EventTable {
    /// Decodes the events in the keys of `batch`, and adds their new fields to `field_names`.
    pub(super) fn from_batch(batch: &Batch, field_names: &mut FieldNames) -> Self {
        let mut table = Self::default();
        for record in batch.records() {
            let row = EventRow { weight: record.weight, line: record.line };
            for (name, value) in event_fields(record.key.unwrap_or_default()) {
                if let Some(column_index) = field_names.find_or_add_column(name) {
                    table.set_value(row, column_index, value.unwrap_or_default());
                }
            }
            table.rows.push(row);
        }

        for column in &mut table.columns {
            pad_with_nulls(column, &table.rows);
        }
        table
    }

    /// Stores one value of `row`, which is the event that will be added to `self.rows` next.
    fn set_value(&mut self, row: EventRow, column_index: usize, value: &[u8]) {
        while self.columns.len() <= column_index {
            self.columns.push(Batch::new());
        }
        let Some(column) = self.columns.get_mut(column_index) else { return };
        pad_with_nulls(column, &self.rows);

        // If an event has the same field twice, only the first value counts.
        if column.len() == self.rows.len() {
            column.key_buffer().extend_from_slice(value);
            // An empty value counts as missing, because CSV has no other way to omit a field.
            row.push_to(column, !value.is_empty());
        }
    }

    /// Returns the number of events.
    pub(super) fn len(&self) -> usize {
        self.rows.len()
    }

    /// Returns the approximate memory that the values take.
    pub(super) fn estimated_bytes(&self) -> usize {
        self.columns
            .iter()
            .flat_map(|column| (0..column.len()).map(|row| column.key(row)))
            .map(|value| VALUE_OVERHEAD_BYTES + value.map_or(0, <[u8]>::len))
            .sum()
    }

    /// Returns the values of a field. It may return `None` if no event in this table has the field.
    pub(super) fn column(&self, column_index: usize) -> Option<&Batch> {
        self.columns.get(column_index)
    }

    /// Returns one record per event, whose key is the event's values in these columns, joined with
    /// [`KEY_SEPARATOR`]. The key is null if any of the values is missing.
    pub(super) fn build_keys(&self, column_indexes: &[usize]) -> Batch {
        let mut keys = Batch::new();
        for (row_index, row) in self.rows.iter().enumerate() {
            let values =
                column_indexes.iter().map(|&index| self.columns.get(index)?.key(row_index));
            let has_key = join_key(values, KEY_SEPARATOR, keys.key_buffer());
            row.push_to(&mut keys, has_key);
        }
        keys
    }
}

/// Appends nulls to `column` until it has a value for each of `rows`.
fn pad_with_nulls(column: &mut Batch, rows: &[EventRow]) {
    for row in rows.iter().skip(column.len()) {
        row.push_to(column, false);
    }
}
