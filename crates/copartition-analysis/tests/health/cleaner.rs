//! Kafka's log cleaner, with the delete horizon of KIP-534.

use std::collections::BTreeMap;

use crate::history::compact;
use crate::topic::Topic;

pub(crate) struct Cleaner {
    /// The topic's `delete.retention.ms`, in days.
    pub(crate) retention_days: u32,
    today: u32,
    /// The day from which each tombstone is removed, by the tombstone's timestamp.
    horizons: BTreeMap<i64, u32>,
}

impl Cleaner {
    /// Starts with Kafka's default retention.
    pub(crate) fn new() -> Self {
        Self { retention_days: 1, today: 0, horizons: BTreeMap::new() }
    }

    /// Cleans a compacted topic while `days` pass. A tombstone gets its horizon when it is first seen,
    /// and a later change of the retention does not move it.
    pub(crate) fn run(&mut self, topic: &mut Topic, days: u32) {
        if !topic.is_compacted {
            return;
        }
        compact(&mut topic.records);
        let new_horizon = self.today + self.retention_days;
        self.today += days;
        topic.records.retain(|record| {
            !record.is_tombstone
                || self.today < *self.horizons.entry(record.time).or_insert(new_horizon)
        });
    }
}
