//! Waits for the transactions that were open when reading began.
//!
//! A consumer of committed records cannot read past the first record of an open transaction, and a busy
//! transactional producer nearly always has one. So a reader first asks how far each partition is
//! written, and then waits until it may read that far. Later transactions do not hold it up.

use std::time::{Duration, Instant};

use super::offset_range::offset_count;

/// Kafka Streams commits every 100 ms. A producer that commits once a minute is not worth the wait.
const TIME_TO_COMMIT: Duration = Duration::from_secs(5);

/// The pause before the brokers are asked again how far partitions can be read.
pub(super) const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// How far each partition of a topic was written when reading began, open transactions included.
pub(super) struct HighWatermarks {
    offsets: Vec<i64>,
    deadline: Instant,
}

impl HighWatermarks {
    /// Starts the wait. Ask for `offsets` before the readable ends: otherwise the records that arrive
    /// between the two requests would look like an open transaction.
    pub(super) fn new(offsets: Vec<i64>) -> Self {
        Self { offsets, deadline: Instant::now() + TIME_TO_COMMIT }
    }

    /// Counts the hidden offsets of a partition that can be read up to `end`.
    pub(super) fn hidden_offsets(&self, partition: usize, end: i64) -> u64 {
        self.offsets.get(partition).map_or(0, |written| offset_count(&(end..*written)))
    }

    /// Returns whether to keep waiting, given how far each partition can be read now.
    pub(super) fn should_wait(&self, ends: impl Iterator<Item = i64>) -> bool {
        Instant::now() < self.deadline
            && ends.enumerate().any(|(partition, end)| self.hidden_offsets(partition, end) > 0)
    }
}
