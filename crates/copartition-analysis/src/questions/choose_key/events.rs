use hashbrown::HashMap;

use crate::records::{Batch, KEY_SEPARATOR, RecordMetadata, event_fields, join_key};

/// The fields by their names, in the order in which they first came.
#[derive(Default)]
pub(super) struct FieldNames {
    names: Vec<String>,
    columns: HashMap<Vec<u8>, usize>,
    is_closed: bool,
}

/// More fields are ignored: if field names are data, such as ids, their number has no limit.
const MOST_FIELDS: usize = 200;

impl FieldNames {
    pub(super) fn all(&self) -> &[String] {
        &self.names
    }

    pub(super) fn column(&self, name: &str) -> Option<usize> {
        self.columns.get(name.as_bytes()).copied()
    }

    /// From now on, all fields but these are ignored.
    pub(super) fn keep(&mut self, columns: &[usize]) {
        self.columns.retain(|_, column| columns.contains(column));
        self.is_closed = true;
    }

    fn column_or_new(&mut self, name: &[u8]) -> Option<usize> {
        let column = self.columns.get(name).copied();
        if column.is_some() || self.is_closed || self.names.len() == MOST_FIELDS {
            return column;
        }
        self.names.push(String::from_utf8_lossy(name).into_owned());
        self.columns.insert(name.into(), self.names.len() - 1);
        Some(self.names.len() - 1)
    }
}

/// The memory of a value besides its bytes: its end, its line and its weight.
const ROW_BYTES: usize = 24;

/// Events as a table, with a column per field. A column stores its values as the keys of a
/// [`Batch`].
#[derive(Default)]
pub(super) struct Events {
    /// The weight and the line of each event.
    rows: Vec<(u64, u64)>,
    columns: Vec<Batch>,
}

impl Events {
    /// Reads the events that a source gave as its keys.
    pub(super) fn from_batch(batch: &Batch, names: &mut FieldNames) -> Self {
        let mut events = Self::default();
        for record in batch.records() {
            for (name, value) in event_fields(record.key.unwrap_or_default()) {
                let Some(at) = names.column_or_new(name) else { continue };
                while events.columns.len() <= at {
                    events.columns.push(Batch::new());
                }
                if let Some(column) = events.columns.get_mut(at) {
                    pad_with_nulls(column, &events.rows);
                    // If a name occurs twice, the first value counts.
                    if column.len() == events.rows.len() {
                        let bytes = value.unwrap_or_default();
                        column.key_buffer().extend_from_slice(bytes);
                        let (weight, line) = (record.weight, record.line);
                        // An empty value counts as missing, because CSV cannot leave a field out.
                        let is_there = !bytes.is_empty();
                        column.push(is_there, None, weight, line, RecordMetadata::default());
                    }
                }
            }
            events.rows.push((record.weight, record.line));
        }
        events.columns.iter_mut().for_each(|column| pad_with_nulls(column, &events.rows));
        events
    }

    pub(super) fn len(&self) -> usize {
        self.rows.len()
    }

    /// Returns about how many bytes they take.
    pub(super) fn bytes(&self) -> usize {
        let values = self.columns.iter().flat_map(|it| (0..it.len()).map(|row| it.key(row)));
        values.map(|value| ROW_BYTES + value.map_or(0, <[u8]>::len)).sum()
    }

    /// Returns the values of a field; `None` where no event here has it.
    pub(super) fn column(&self, at: usize) -> Option<&Batch> {
        self.columns.get(at)
    }

    /// Returns the key of each event, made of these fields.
    pub(super) fn keys(&self, columns: &[usize]) -> Batch {
        let mut keys = Batch::new();
        for (row, (weight, line)) in self.rows.iter().enumerate() {
            let values = columns.iter().map(|at| self.columns.get(*at)?.key(row));
            let is_there = join_key(values, KEY_SEPARATOR, keys.key_buffer());
            keys.push(is_there, None, *weight, *line, RecordMetadata::default());
        }
        keys
    }
}

/// Appends a null for each event that did not have the column's field.
fn pad_with_nulls(column: &mut Batch, rows: &[(u64, u64)]) {
    for (weight, line) in rows.iter().skip(column.len()) {
        column.push(false, None, *weight, *line, RecordMetadata::default());
    }
}
