use alloc::borrow::ToOwned;
use alloc::collections::BTreeMap;
use alloc::string::String;

use super::partitions::to_positive;
use super::{Partitions, RoundRobin};
use crate::{PartitionCount, Unassigned};

/// How long [`Unassigned::Sticky`] keeps a partition, in milliseconds: the default of librdkafka's
/// `sticky.partitioning.linger.ms`.
pub const STICKY_LINGER_MS: u64 = 10;

/// Places the unassigned records of one topic, in the way that [`Unassigned`] sets.
///
/// Its fields are public for callers that store them; all zeros is a valid start.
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
    /// When the next sticky partition is chosen, in milliseconds of the caller's clock; 0 means at
    /// once.
    pub sticky_until: u64,
}

impl UnassignedTopic {
    /// Starts a topic. A round robin starts at `draw`, a random signed 32-bit number: otherwise
    /// many producers with few records each would all send to partition 0.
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

    /// Returns the next unassigned record's partition, in `0 .. n`; `None` for `client` and
    /// `error`, which do not choose one.
    ///
    /// `now_ms` can be from any clock, and `draw` returns random signed 32-bit numbers; only
    /// [`Unassigned::Sticky`] uses them. A sticky partition changes early if it is no longer
    /// available, or if the clock was set back.
    ///
    /// Behaviour of sticky: confluentinc/librdkafka 2.16.0 `rd_kafka_msg_sticky_partition`.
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
                let mut turn = RoundRobin::starting_at(self.counter);
                let partition = turn.partition(partitions);
                self.counter = turn.counter();
                Some(partition)
            }
            Unassigned::Sticky => {
                let left = self.sticky_until.saturating_sub(now_ms);
                let kept = (1..=STICKY_LINGER_MS).contains(&left);
                if !kept || !partitions.has_candidate(self.sticky) {
                    self.sticky = partitions.choose(to_positive(draw()));
                    self.sticky_until = now_ms.saturating_add(STICKY_LINGER_MS);
                }
                Some(self.sticky)
            }
        }
    }

    /// The same for a client that can only check one partition at a time for availability.
    ///
    /// Unavailable partitions are skipped. If less than half are available, none is skipped:
    /// librdkafka finds the leaders of a new topic one after the other, and all waiting records
    /// would go to the first one.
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
        // librdkafka allows no more partitions. With billions, one record would take seconds.
        let asked = n.get().min(100_000);
        let in_turn = (first..n.get()).chain(0..first).zip(0..asked);
        let mut available = in_turn.filter(|(partition, _)| is_available(*partition));
        let next: Option<(u32, u32)> = available.next();
        let half = asked.div_ceil(2) as usize;
        let Some((partition, passed)) = next.filter(|_| available.count() + 1 >= half) else {
            return Some(first);
        };
        match unassigned {
            // Each skipped turn is used up; otherwise the partition after it would get two.
            Unassigned::RoundRobin => self.counter = self.counter.wrapping_add(passed),
            _ => self.sticky = partition,
        }
        Some(partition)
    }
}

/// Places the unassigned records of all topics of one producer, each topic separately.
///
/// ```
/// use copartition::{PartitionCount, Unassigned, assign::UnassignedTopics};
///
/// let n = PartitionCount::try_from(6)?;
/// let mut topics = UnassignedTopics::new(Unassigned::RoundRobin);
/// let mut next = |topic| topics.partition(topic, n, 0, || 4);
/// // The first draw is where a topic starts.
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
    /// Starts without any topic.
    pub const fn new(unassigned: Unassigned) -> Self {
        Self { unassigned, topics: BTreeMap::new() }
    }

    /// Returns the partition of the topic's next unassigned record, like
    /// [`UnassignedTopic::partition`]. A new topic starts with [`UnassignedTopic::starting_at`] and
    /// a draw.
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

    /// The same, like [`UnassignedTopic::partition_where`].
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

    /// Finds the topic, or starts it; `None` for `client` and `error`, which place nothing.
    #[doc(hidden)]
    pub fn topic(
        &mut self,
        name: &str,
        draw: impl FnOnce() -> i32,
    ) -> Option<&mut UnassignedTopic> {
        if matches!(self.unassigned, Unassigned::Client | Unassigned::Error) {
            return None;
        }
        // No `entry` here: it would allocate the name for known topics too.
        if !self.topics.contains_key(name) {
            let start = if self.unassigned == Unassigned::RoundRobin { draw() } else { 0 };
            let started = UnassignedTopic::starting_at(self.unassigned, start);
            self.topics.insert(name.to_owned(), started);
        }
        self.topics.get_mut(name)
    }
}
