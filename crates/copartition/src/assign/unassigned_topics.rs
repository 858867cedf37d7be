//! The round-robin and sticky state that drop-in partitioners keep for unassigned records.
//!
//! A record is unassigned if its key does not determine its partition. The user's [`Unassigned`]
//! setting selects how a [`DropIn`](crate::DropIn) spreads such records. [`UnassignedTopic`] holds
//! the state for one topic, and [`UnassignedTopics`] for all topics of a producer.

use alloc::borrow::ToOwned;
use alloc::collections::BTreeMap;
use alloc::string::String;

use super::partitions::to_positive;
use super::{Partitions, RoundRobin};
use crate::{PartitionCount, Unassigned};

/// How long [`Unassigned::Sticky`] keeps a partition, in milliseconds: the default of librdkafka's
/// `sticky.partitioning.linger.ms`.
pub const STICKY_LINGER_MS: u64 = 10;

/// The maximum number of partitions whose availability is checked for one record. librdkafka allows
/// no more in a topic, and checking billions would take seconds.
const MAX_CHECKED_PARTITIONS: u32 = 100_000;

/// The state for spreading one topic's unassigned records, as selected by [`Unassigned`].
///
/// The fields are public so that callers can save the state. All zeros is a valid initial state.
///
/// ```
/// use copartition::{PartitionCount, Unassigned, assign::UnassignedTopic};
///
/// let n = PartitionCount::try_from(3)?;
/// let mut topic = UnassignedTopic::default();
/// let mut draws = [7, 11].into_iter();
/// let mut at = |now_ms| {
///     topic.partition(Unassigned::Sticky, n, now_ms, || draws.next().unwrap_or_default())
/// };
/// assert_eq!([at(1_000), at(1_009), at(1_010)], [Some(1), Some(1), Some(2)]);
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct UnassignedTopic {
    /// The round robin's counter, as in [`RoundRobin`].
    pub counter: u32,
    /// The sticky partition, valid until `sticky_until`.
    pub sticky: u32,
    /// The time at which the sticky partition expires, in milliseconds on the caller's clock. With
    /// 0, the next record chooses a partition.
    pub sticky_until: u64,
}

impl UnassignedTopic {
    /// Creates the state for a new topic. A round robin starts at `draw`, a random signed 32-bit
    /// integer, because many producers with few records each would otherwise all send to partition
    /// 0.
    ///
    /// ```
    /// use copartition::{PartitionCount, Unassigned, assign::UnassignedTopic};
    ///
    /// let n = PartitionCount::try_from(6)?;
    /// let mut topic = UnassignedTopic::starting_at(Unassigned::RoundRobin, 4);
    /// let mut next = || topic.partition(Unassigned::RoundRobin, n, 0, || 0);
    /// assert_eq!([next(), next(), next()], [Some(4), Some(5), Some(0)]);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn starting_at(unassigned: Unassigned, draw: i32) -> Self {
        let counter = if unassigned == Unassigned::RoundRobin { to_positive(draw) } else { 0 };
        Self { counter, ..Self::default() }
    }

    /// Returns the partition for the next unassigned record, in `0 .. n`. Returns `None` for
    /// [`Unassigned::Client`] and [`Unassigned::Error`], which do not choose a partition.
    ///
    /// `now_ms` can come from any clock, and `draw` returns random signed 32-bit integers. Only
    /// [`Unassigned::Sticky`] uses these two. The sticky partition changes early if it becomes
    /// unavailable or if the clock is set back.
    ///
    /// Sticky behaviour: confluentinc/librdkafka 2.16.0 `rd_kafka_msg_sticky_partition`.
    pub fn partition<'a>(
        &mut self,
        unassigned: Unassigned,
        partitions: impl Into<Partitions<'a>>,
        now_ms: u64,
        mut draw: impl FnMut() -> i32,
    ) -> Option<u32> {
        let partitions = partitions.into();
        match unassigned {
            Unassigned::Client | Unassigned::Error => None,
            Unassigned::RoundRobin => {
                let mut round_robin = RoundRobin::starting_at(self.counter);
                let partition = round_robin.partition(partitions);
                self.counter = round_robin.counter();
                Some(partition)
            }
            Unassigned::Sticky => {
                // More than the whole linger time can remain only if the clock was set back.
                let remaining_ms = self.sticky_until.saturating_sub(now_ms);
                let is_current = (1..=STICKY_LINGER_MS).contains(&remaining_ms);
                if !is_current || !partitions.has_candidate(self.sticky) {
                    self.sticky = partitions.choose(to_positive(draw()));
                    self.sticky_until = now_ms.saturating_add(STICKY_LINGER_MS);
                }
                Some(self.sticky)
            }
        }
    }

    /// Like [`partition`](Self::partition), for a client that has no list of available partitions
    /// and can only test one partition at a time with `is_available`.
    ///
    /// Unavailable partitions are skipped, unless fewer than half of the partitions are available.
    /// The exception exists because librdkafka learns the leaders of a new topic one by one, so all
    /// waiting records would go to the first partition with a known leader.
    ///
    /// ```
    /// use copartition::{PartitionCount, Unassigned, assign::UnassignedTopic};
    ///
    /// let n = PartitionCount::try_from(4)?;
    /// let mut topic = UnassignedTopic::default();
    /// let mut next = || {
    ///     topic.partition_where(Unassigned::RoundRobin, n, |partition| partition != 1, 0, || 0)
    /// };
    /// assert_eq!([next(), next(), next(), next()], [Some(0), Some(2), Some(3), Some(0)]);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn partition_where(
        &mut self,
        unassigned: Unassigned,
        n: PartitionCount,
        is_available: impl Fn(u32) -> bool,
        now_ms: u64,
        draw: impl FnMut() -> i32,
    ) -> Option<u32> {
        let first = self.partition(unassigned, n, now_ms, draw)?;
        if is_available(first) {
            return Some(first);
        }

        // Search from `first`, wrapping around. The `zip` limits the search, and pairs each
        // partition with the number of partitions that are skipped to reach it.
        let checked_count = n.get().min(MAX_CHECKED_PARTITIONS);
        let candidates = (first..n.get()).chain(0..first).zip(0..checked_count);
        let mut available = candidates.filter(|(partition, _)| is_available(*partition));
        let Some((partition, skipped)) = available.next() else {
            return Some(first);
        };

        // The 1 is `partition`, which the iterator has already returned.
        let available_count = 1 + available.count();
        if available_count < checked_count.div_ceil(2) as usize {
            return Some(first);
        }

        match unassigned {
            // Advance past the skipped partitions, or `partition` would be chosen again next.
            Unassigned::RoundRobin => self.counter = self.counter.wrapping_add(skipped),
            // This is `Sticky`. For `Client` and `Error`, the first line has returned `None`.
            _ => self.sticky = partition,
        }
        Some(partition)
    }
}

/// The [`UnassignedTopic`] state for each topic of one producer.
///
/// ```
/// use copartition::{PartitionCount, Unassigned, assign::UnassignedTopics};
///
/// let n = PartitionCount::try_from(6)?;
/// let mut topics = UnassignedTopics::new(Unassigned::RoundRobin);
/// let mut next = |topic| topics.partition(topic, n, 0, || 4);
/// // Each topic starts at the partition that its first draw selects.
/// let turns = [next("a"), next("b"), next("a"), next("a")];
/// assert_eq!(turns, [Some(4), Some(4), Some(5), Some(0)]);
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnassignedTopics {
    unassigned: Unassigned,
    topics: BTreeMap<String, UnassignedTopic>,
}

impl UnassignedTopics {
    /// Creates an empty set of topics whose records are spread as `unassigned` selects.
    pub const fn new(unassigned: Unassigned) -> Self {
        Self { unassigned, topics: BTreeMap::new() }
    }

    /// Calls [`UnassignedTopic::partition`] on the state of `topic`. A new topic is first
    /// initialized with [`UnassignedTopic::starting_at`].
    pub fn partition<'a>(
        &mut self,
        topic: &str,
        partitions: impl Into<Partitions<'a>>,
        now_ms: u64,
        mut draw: impl FnMut() -> i32,
    ) -> Option<u32> {
        let unassigned = self.unassigned;
        self.topic(topic, &mut draw)?.partition(unassigned, partitions, now_ms, draw)
    }

    /// Calls [`UnassignedTopic::partition_where`] on the state of `topic`. A new topic is first
    /// initialized with [`UnassignedTopic::starting_at`].
    pub fn partition_where(
        &mut self,
        topic: &str,
        n: PartitionCount,
        is_available: impl Fn(u32) -> bool,
        now_ms: u64,
        mut draw: impl FnMut() -> i32,
    ) -> Option<u32> {
        let unassigned = self.unassigned;
        self.topic(topic, &mut draw)?.partition_where(unassigned, n, is_available, now_ms, draw)
    }

    /// Returns the state of a topic, creating it on first use. Returns `None` for
    /// [`Unassigned::Client`] and [`Unassigned::Error`], which need no state.
    #[doc(hidden)]
    pub fn topic(
        &mut self,
        name: &str,
        draw: impl FnOnce() -> i32,
    ) -> Option<&mut UnassignedTopic> {
        if matches!(self.unassigned, Unassigned::Client | Unassigned::Error) {
            return None;
        }
        // The `entry` API would allocate the name even for known topics.
        if !self.topics.contains_key(name) {
            // Only a round robin has a random start, so the other choices consume no random number.
            let start = if self.unassigned == Unassigned::RoundRobin { draw() } else { 0 };
            let state = UnassignedTopic::starting_at(self.unassigned, start);
            self.topics.insert(name.to_owned(), state);
        }
        self.topics.get_mut(name)
    }
}
