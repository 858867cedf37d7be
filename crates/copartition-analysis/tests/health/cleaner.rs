//! A model of Kafka's log cleaner, which compacts the topic while the user follows the repair
//! steps.
//!
//! When the cleaner first sees a tombstone, it sets the tombstone's *delete horizon* (KIP-534) to
//! the current time plus `delete.retention.ms`. From then on it may remove the tombstone. So steps
//! that take too long lose tombstones, and a copy of the topic keeps values that were deleted.

use std::collections::BTreeMap;

use crate::history::compact;
use crate::topic::Topic;

/// The log cleaner of one topic, with its own clock in days.
pub(crate) struct Cleaner {
    /// The topic's `delete.retention.ms`, in days.
    pub(crate) retention_days: u32,
    /// The number of days that have passed since the cleaner was created.
    today: u32,
    /// The day from which each tombstone is removed. The map's key is the tombstone's timestamp,
    /// which identifies it.
    horizons: BTreeMap<i64, u32>,
}

impl Cleaner {
    /// Creates a cleaner with Kafka's default retention of one day.
    pub(crate) fn new() -> Self {
        Self { retention_days: 1, today: 0, horizons: BTreeMap::new() }
    }

    /// Lets `days` pass. If the topic is compacted, compacts it and removes the tombstones whose
    /// horizon is reached. A later change of the retention does not move a horizon.
    pub(crate) fn run(&mut self, topic: &mut Topic, days: u32) {
        if !topic.is_compacted {
            return;
        }
        compact(&mut topic.records);
        let new_horizon = self.today + self.retention_days;
        self.today += days;
        topic.records.retain(|record| {
            if !record.is_tombstone {
                return true;
            }
            let horizon = *self.horizons.entry(record.timestamp).or_insert(new_horizon);
            self.today < horizon
        });
    }
}
