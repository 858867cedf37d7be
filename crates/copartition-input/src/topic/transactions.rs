//! Waits for the transactions that were open when reading began.
//!
//! A consumer of committed records cannot read past the *last stable offset*, where the oldest open
//! transaction starts, and a busy transactional producer nearly always has one open. So a reader
//! first requests the *high watermarks*, which include open transactions, and then waits until the
//! last stable offsets reach them. Transactions that start later do not delay it.

use std::time::{Duration, Instant};

use super::offset_range::offset_count;

/// The longest wait for open transactions. It is ample for Kafka Streams, which commits every
/// 100 ms. A producer that commits once a minute is not worth the wait.
const MAX_TRANSACTION_WAIT: Duration = Duration::from_secs(5);

/// The pause between two requests for the last stable offsets.
pub(super) const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The high watermark of each partition of a topic when reading began, and the deadline for the
/// last stable offsets to reach them.
pub(super) struct HighWatermarks {
    offsets: Vec<i64>,
    deadline: Instant,
}

impl HighWatermarks {
    /// Starts the wait. Request `offsets` before the last stable offsets: otherwise the records
    /// that arrive between the two requests would look like an open transaction.
    pub(super) fn new(offsets: Vec<i64>) -> Self {
        Self { offsets, deadline: Instant::now() + MAX_TRANSACTION_WAIT }
    }

    /// Counts the offsets that open transactions hide in a partition whose last stable offset is
    /// `end`. Returns 0 for a partition without a known high watermark.
    pub(super) fn hidden_offsets(&self, partition: usize, end: i64) -> u64 {
        self.offsets
            .get(partition)
            .map_or(0, |high_watermark| offset_count(&(end..*high_watermark)))
    }

    /// Returns whether to keep waiting, given each partition's current last stable offset.
    pub(super) fn should_wait(&self, ends: impl Iterator<Item = i64>) -> bool {
        Instant::now() < self.deadline
            && ends.enumerate().any(|(partition, end)| self.hidden_offsets(partition, end) > 0)
    }
}
