//! [`StickyCache`], the sticky assigner of kafka-clients 2.4 to 3.2 and of kafka-python 3.

use super::Partitions;
use super::partitions::to_positive;

/// A sticky assigner for one topic, which stays on one partition until a record opens a new batch
/// (KIP-480).
///
/// `draw` returns random signed 32-bit integers, like Java's `nextInt()`. It is called exactly when
/// the real client draws a random number. As in Java, changing the partition can loop forever if
/// `draw` always returns the same number.
///
/// The record that opens a batch goes to the *new* partition. [`StickyCache::place`] performs the
/// producer's sequence of calls for one record. In Java only, records with a key or an explicit
/// partition also call [`StickyCache::on_new_batch`] when they open a batch.
///
/// ```
/// use copartition::{PartitionCount, assign::StickyCache};
///
/// let n = PartitionCount::try_from(3)?;
/// let mut draws = [4, -1, 2].into_iter();
/// let mut draw = || draws.next().unwrap_or_default();
/// let mut assigner = StickyCache::new();
///
/// // The draw 4 selects partition 1, which has no open batch, so the partition must change.
/// // The draw -1 (2^31-1 without its sign bit) selects 1 again. The draw 2 selects partition 2.
/// assert_eq!(assigner.place(n, |_| false, &mut draw), 2);
/// // The next record fits into the open batch, so `draw` is not called.
/// assert_eq!(assigner.place(n, |_| true, &mut draw), 2);
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StickyCache {
    /// The sticky partition, or `None` before the first choice.
    partition: Option<u32>,
    /// Whether to behave like kafka-python instead of Java.
    is_kafka_python: bool,
}

impl StickyCache {
    /// Creates Java's sticky assigner, with no partition chosen yet. It matches kafka-clients 2.4
    /// to 3.2 for records without a key, and versions up to 3.9 if `DefaultPartitioner` or
    /// `UniformStickyPartitioner` is configured.
    ///
    /// The chosen partition is never revalidated, even if it loses its leader or the partition
    /// count changes.
    ///
    /// Behaviour: apache/kafka 3.9.1 `StickyPartitionCache.java`, `KafkaProducer.doSend`.
    pub const fn new() -> Self {
        Self { partition: None, is_kafka_python: false }
    }

    /// Creates the sticky assigner of kafka-python 3, with no partition chosen yet.
    ///
    /// Unlike Java, it changes the partition when that becomes unavailable. It chooses among the
    /// other partitions only, so one draw is always enough: the draw is the index that
    /// `random.choice` would use. A new batch does not choose a partition if none was chosen
    /// before.
    ///
    /// Behaviour: dpkp/kafka-python 3.0.12 `kafka/partitioner/sticky.py`, `KafkaProducer.send`.
    ///
    /// ```
    /// use copartition::{PartitionCount, assign::{Partitions, StickyCache}};
    ///
    /// let n = PartitionCount::try_from(3)?;
    /// let mut assigner = StickyCache::kafka_python();
    /// assert_eq!(assigner.partition(n, || 1), 1);
    /// assert_eq!(assigner.partition(Partitions::available(n, &[0, 2]), || 1), 2);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub const fn kafka_python() -> Self {
        Self { partition: None, is_kafka_python: true }
    }

    /// Returns the sticky partition, if one has been chosen, so that a caller can save the state.
    pub const fn current(&self) -> Option<u32> {
        self.partition
    }

    /// Replaces the sticky partition, to restore a state saved with [`current`](Self::current).
    ///
    /// ```
    /// use copartition::assign::StickyCache;
    ///
    /// assert_eq!(StickyCache::new().at(Some(3)).current(), Some(3));
    /// ```
    #[must_use]
    pub const fn at(self, partition: Option<u32>) -> Self {
        Self { partition, ..self }
    }

    /// Returns the sticky partition, in `0 .. n`, choosing one if none has been chosen yet.
    pub fn partition<'a>(
        &mut self,
        partitions: impl Into<Partitions<'a>>,
        draw: impl FnMut() -> i32,
    ) -> u32 {
        let partitions = partitions.into();
        match self.partition {
            // Java always keeps its partition. kafka-python keeps it only while it can be chosen.
            Some(partition) if !self.is_kafka_python || partitions.has_candidate(partition) => {
                partition
            }
            _ => self.choose_new_partition(None, partitions, draw),
        }
    }

    /// Reports that a record for partition `prev` opens a new batch, and returns the sticky
    /// partition after the change.
    ///
    /// If the sticky partition is no longer `prev`, another thread has already changed it, and it
    /// is kept. Otherwise the result depends on the number of available partitions:
    ///
    /// - With two or more, a different partition is drawn.
    /// - With one, that partition is used without a draw.
    /// - With none, a partition is drawn from all `n`, and may be `prev` again.
    ///
    /// Only a [`StickyCache::kafka_python`] assigner returns `None`, if it has not chosen a
    /// partition yet.
    pub fn on_new_batch<'a>(
        &mut self,
        prev: u32,
        partitions: impl Into<Partitions<'a>>,
        draw: impl FnMut() -> i32,
    ) -> Option<u32> {
        match self.partition {
            Some(partition) if partition != prev => Some(partition),
            None if self.is_kafka_python => None,
            _ => Some(self.choose_new_partition(self.partition, partitions.into(), draw)),
        }
    }

    /// Returns the partition to which the producer sends the next record without a key.
    ///
    /// `has_room` returns whether a partition has an open batch with room for the record. If it
    /// does not, the producer calls [`Self::on_new_batch`] and then [`Self::partition`] again.
    pub fn place<'a>(
        &mut self,
        partitions: impl Into<Partitions<'a>>,
        mut has_room: impl FnMut(u32) -> bool,
        mut draw: impl FnMut() -> i32,
    ) -> u32 {
        let partitions = partitions.into();
        let first = self.partition(partitions, &mut draw);
        if has_room(first) {
            return first;
        }
        self.on_new_batch(first, partitions, &mut draw);
        self.partition(partitions, draw)
    }

    /// Chooses and stores a sticky partition, avoiding `previous` if two or more are available.
    fn choose_new_partition(
        &mut self,
        previous: Option<u32>,
        partitions: Partitions<'_>,
        mut draw: impl FnMut() -> i32,
    ) -> u32 {
        let mut next_random = || to_positive(draw());
        let partition = match partitions.available_count() {
            // With no available partition, `choose` selects among all of the topic's partitions.
            0 => partitions.choose(next_random()),
            1 => partitions.choose(0),
            _ if self.is_kafka_python => {
                let random = next_random();
                partitions
                    .choose_other_than(random, previous)
                    .unwrap_or_else(|| partitions.choose(random))
            }
            _ => loop {
                // Java draws until it gets a different partition. Its lists have no duplicates, but
                // a caller's list might, so also stop if no different partition exists.
                let candidate = partitions.choose(next_random());
                if Some(candidate) != previous
                    || partitions.choose_other_than(0, previous).is_none()
                {
                    break candidate;
                }
            },
        };
        self.partition = Some(partition);
        partition
    }
}
