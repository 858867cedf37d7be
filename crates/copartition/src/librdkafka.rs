//! The logic of a librdkafka partitioner callback, shared by the [`DropIn`]s for C, Python and
//! Rust.
//!
//! Each binding implements [`Topic`] on top of librdkafka's topic handle and calls [`partition`]
//! from its callback. The callback must return a partition even for an unassigned record, whose key
//! does not determine one.

use core::cell::Cell;

use crate::assign::UnassignedTopic;
use crate::{DropIn, PartitionCount, Placement, Unassigned};

/// The callback result that makes librdkafka fail the record at once, because it is greater than
/// any partition. With -1, the record would wait until it times out.
pub const NO_PARTITION: i32 = i32::MAX;

/// The topic for which librdkafka has invoked the callback. Its methods are only called for
/// unassigned records.
pub trait Topic {
    /// Returns whether a partition has a leader.
    fn is_available(&self, partition: u32) -> bool;

    /// Returns a random number. A random partition of the topic is enough, because callers only use
    /// the result modulo the partition count.
    fn draw(&self) -> i32;

    /// Returns the current time in milliseconds, on any clock.
    fn now_ms(&self) -> u64;

    /// Calls `advance` on the topic's round-robin or sticky state, stores the modified state, and
    /// returns the result of `advance`.
    ///
    /// Two threads must never get the same round-robin position, so an implementation either holds
    /// a lock or retries `advance` in a compare-and-swap loop.
    fn update(&self, advance: impl Fn(&mut UnassignedTopic) -> Option<u32>) -> Option<u32>;
}

/// Returns the partition of a record, or [`NO_PARTITION`] if the record must fail. `partitions` is
/// the topic's partition count, as librdkafka passes it to the callback.
#[inline]
pub fn partition(drop_in: DropIn, key: Option<&[u8]>, partitions: i32, topic: &impl Topic) -> i32 {
    // A negative count becomes too large when it is cast, and is rejected like 0.
    let Some(n) = PartitionCount::new(partitions.cast_unsigned()) else { return NO_PARTITION };
    let partition = match drop_in.partitioner().place(key, n) {
        Placement::Partition(partition) => Some(partition),
        Placement::Unassigned => choose_for_unassigned(drop_in.unassigned(), n, topic),
        Placement::Refused => None,
    };
    partition.map_or(NO_PARTITION, u32::cast_signed)
}

/// Chooses the partition of an unassigned record, or returns `None` if the record must fail.
fn choose_for_unassigned(
    unassigned: Unassigned,
    n: PartitionCount,
    topic: &impl Topic,
) -> Option<u32> {
    match unassigned {
        Unassigned::Error => None,
        Unassigned::Client => {
            // Like librdkafka's `rd_kafka_msg_partitioner_random`, retry once if the partition is
            // unavailable.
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

/// How long a round robin keeps using unavailable partitions after most partitions were
/// unavailable, in milliseconds.
///
/// When a topic's metadata arrives, its partitions become available one by one while librdkafka is
/// already placing the waiting records. Skipping the last partitions to become available would
/// spread those records unevenly.
const METADATA_GRACE_MS: u64 = 100;

/// Returns the next round-robin partition, skipping unavailable partitions except during the grace
/// period of [`METADATA_GRACE_MS`].
///
/// A round robin has no sticky partition, so `state.sticky_until` is reused for the end of the
/// grace period.
fn advance_round_robin(
    state: &mut UnassignedTopic,
    n: PartitionCount,
    topic: &impl Topic,
) -> Option<u32> {
    let previous_state = *state;
    let now_ms = topic.now_ms();
    let saw_unavailable = Cell::new(false);
    let is_available = |partition| {
        let is_available = topic.is_available(partition);
        saw_unavailable.set(saw_unavailable.get() || !is_available);
        is_available
    };
    // A round robin draws no random numbers, so `|| 0` is never called.
    let partition = state.partition_where(Unassigned::RoundRobin, n, is_available, now_ms, || 0);
    // The counter advances by 1 for the record, and by 1 more for each skipped partition.
    let has_skipped = state.counter != previous_state.counter.wrapping_add(1);

    // During the grace period, undo a skip and use the next partition even if it is unavailable.
    let grace_remaining_ms = previous_state.sticky_until.saturating_sub(now_ms);
    if has_skipped && (1..=METADATA_GRACE_MS).contains(&grace_remaining_ms) {
        *state = previous_state;
        return state.partition(Unassigned::RoundRobin, n, now_ms, || 0);
    }

    // `partition_where` keeps an unavailable partition only if most partitions are unavailable,
    // which starts the grace period.
    if saw_unavailable.get() && !has_skipped {
        state.sticky_until = now_ms.saturating_add(METADATA_GRACE_MS);
    }
    partition
}
