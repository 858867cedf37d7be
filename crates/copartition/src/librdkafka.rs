//! What librdkafka's partitioner callback returns. The drop-ins for C, Python and Rust all ask here.

use core::cell::Cell;

use crate::assign::UnassignedTopic;
use crate::{DropIn, PartitionCount, Placement, Unassigned};

/// This is greater than any partition, so librdkafka fails the record. With -1, the record would wait
/// until it times out.
pub const NO_PARTITION: i32 = i32::MAX;

/// The topic for which librdkafka has called back. It is only asked about unassigned records.
pub trait Topic {
    /// Returns whether a partition has a leader.
    fn is_available(&self, partition: u32) -> bool;

    /// Returns a random number, or a random partition.
    fn draw(&self) -> i32;

    /// Returns the milliseconds of any clock.
    fn now_ms(&self) -> u64;

    /// Calls `advance` with the topic's round robin or sticky partition, and stores the change. No two
    /// threads may get the same turn, so this either holds a lock or calls `advance` again.
    fn update(&self, advance: impl Fn(&mut UnassignedTopic) -> Option<u32>) -> Option<u32>;
}

/// Returns the partition of a record, or [`NO_PARTITION`] if the record must fail.
#[inline]
pub fn partition(drop_in: DropIn, key: Option<&[u8]>, partitions: i32, topic: &impl Topic) -> i32 {
    let Some(n) = PartitionCount::new(partitions.cast_unsigned()) else { return NO_PARTITION };
    let partition = match drop_in.partitioner().place(key, n) {
        Placement::Partition(partition) => Some(partition),
        Placement::Unassigned => choose_for_unassigned(drop_in.unassigned(), n, topic),
        Placement::Refused => None,
    };
    partition.map_or(NO_PARTITION, u32::cast_signed)
}

fn choose_for_unassigned(
    unassigned: Unassigned,
    n: PartitionCount,
    topic: &impl Topic,
) -> Option<u32> {
    match unassigned {
        Unassigned::Error => None,
        Unassigned::Client => {
            // librdkafka's own rd_kafka_msg_partitioner_random also draws twice at most.
            let random = || topic.draw().unsigned_abs() % n.get();
            let first = random();
            Some(if topic.is_available(first) { first } else { random() })
        }
        Unassigned::RoundRobin => topic.update(|state| advance_round_robin(state, n, topic)),
        Unassigned::Sticky => topic.update(|state| {
            let is_available = |partition| topic.is_available(partition);
            state.partition_where(unassigned, n, is_available, topic.now_ms(), || topic.draw())
        }),
    }
}

/// When a topic's metadata arrives, its partitions become available one after the other, while
/// librdkafka already places the waiting records. Skipping the last partitions would make a round robin
/// uneven. So it skips none for this long after most of them were unavailable.
const METADATA_GRACE_MS: u64 = 100;

/// A round robin has no sticky partition, so `sticky_until` holds the end of [`METADATA_GRACE_MS`].
fn advance_round_robin(
    state: &mut UnassignedTopic,
    n: PartitionCount,
    topic: &impl Topic,
) -> Option<u32> {
    let (before, now_ms, has_gaps) = (*state, topic.now_ms(), Cell::new(false));
    let is_available = |partition| {
        let is_available = topic.is_available(partition);
        has_gaps.set(has_gaps.get() || !is_available);
        is_available
    };
    let partition = state.partition_where(Unassigned::RoundRobin, n, is_available, now_ms, || 0);
    let has_skipped = state.counter != before.counter.wrapping_add(1);
    if has_skipped && (1..=METADATA_GRACE_MS).contains(&before.sticky_until.saturating_sub(now_ms))
    {
        *state = before;
        return state.partition(Unassigned::RoundRobin, n, now_ms, || 0);
    }
    if has_gaps.get() && !has_skipped {
        state.sticky_until = now_ms.saturating_add(METADATA_GRACE_MS);
    }
    partition
}
