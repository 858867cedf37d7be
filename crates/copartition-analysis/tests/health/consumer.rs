//! A model of a lagging consumer, which detects repair steps that break the order of a key's
//! records.
//!
//! The consumer reads nothing until a step waits for it, and then reads the partitions in any
//! order. So a key loses its order if a step moves it away from a partition on which it has unread
//! records. It also keeps a table with the last value that it has read of each key.

use std::collections::{BTreeMap, BTreeSet};

use crate::key_form::Entity;
use crate::topic::Record;

/// A consumer that lags as far behind as the repair steps allow.
#[derive(Default)]
pub(crate) struct Consumer {
    /// The partitions on which each entity has unread records.
    unread: BTreeMap<Entity, BTreeSet<u32>>,
    unread_records: Vec<Record>,
    /// The timestamp of each key's stored value.
    pub(crate) table: BTreeMap<Vec<u8>, i64>,
    /// Whether a step has reordered an entity that would otherwise have been read in order.
    pub(crate) has_reordered: bool,
}

impl Consumer {
    /// Adds records to the consumer's lag.
    pub(crate) fn add_unread(&mut self, records: &[Record]) {
        self.unread_records.extend_from_slice(records);
        for record in records {
            self.unread.entry(record.entity).or_default().insert(record.partition);
        }
    }

    pub(crate) fn read_everything(&mut self) {
        self.unread.clear();
        self.unread_records.sort_by_key(|record| record.partition);
        for record in self.unread_records.drain(..) {
            let Some(key) = record.key else { continue };
            if record.is_tombstone {
                self.table.remove(&key);
            } else {
                self.table.insert(key, record.timestamp);
            }
        }
    }

    /// Clears the table, and fills it from `records`.
    pub(crate) fn rebuild_table(&mut self, records: &[Record]) {
        self.table.clear();
        self.unread_records = records.into();
        self.read_everything();
    }

    pub(crate) fn has_read_everything(&self) -> bool {
        self.unread.is_empty()
    }

    /// Checks a record from a producer that a step has changed. Without the change, the record
    /// would be on `previous_partition`.
    pub(crate) fn add_moved(&mut self, record: &Record, previous_partition: u32) {
        // If the entity has unread records on other partitions too, its order was lost before the
        // step, and the step is not to blame.
        let was_in_order =
            self.unread.get(&record.entity) == Some(&BTreeSet::from([previous_partition]));
        self.has_reordered |= was_in_order && record.partition != previous_partition;
    }
}
