//! [`RoundRobin`], with the variations in how clients start, advance and wrap their counter.

use core::num::NonZeroU32;

use super::Partitions;

/// A round-robin assigner for one topic, which returns one partition after another.
///
/// The assigner keeps a counter, turns it into an index, and returns the partition at that index in
/// the list of [`Partitions`], modulo the list's length. The counter has 32 bits, like Java's and
/// Go's, and wraps around.
///
/// If all partitions are available, pass the topic's partition count to
/// [`partition`](Self::partition). Otherwise pass [`Partitions::available`].
///
/// ```
/// use copartition::{PartitionCount, assign::RoundRobin};
///
/// let n = PartitionCount::try_from(3)?;
/// let mut assigner = RoundRobin::new();
/// let partitions: Vec<u32> = (0..4).map(|_| assigner.partition(n)).collect();
/// assert_eq!(partitions, [0, 1, 2, 0]);
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RoundRobin {
    counter: u32,
    mode: CounterMode,
}

/// How a [`RoundRobin`] turns its counter into an index in the partition list. The index may exceed
/// the list, because [`Partitions::choose`] takes it modulo the list's length.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum CounterMode {
    /// The index is the counter without its sign bit.
    #[default]
    Masked,
    /// The index is the counter, which restarts at 0 when it reaches the length of the list.
    Resetting,
    /// The index is the counter divided by this chunk size, so consecutive records share an index.
    Chunks(NonZeroU32),
    /// The counter holds the previous index, and the next index is one higher.
    Stepping,
}

impl RoundRobin {
    /// Creates a round robin that starts at the first partition in the list and ignores the
    /// counter's sign bit.
    ///
    /// Behaviour: apache/kafka 4.4.0 `RoundRobinPartitioner.java`: after 2^31-1 the sequence starts
    /// again at 0. @platformatic/kafka 2.12.1 and kafka-node 5.0.0 keep counting instead, so they
    /// match for the first 2^31 records.
    pub const fn new() -> Self {
        Self::starting_at(0)
    }

    /// Creates a round robin that behaves as if it had already placed `counter` records, for
    /// clients that do not start at the first partition.
    ///
    /// Behaviour: apache/kafka 2.3.1 `DefaultPartitioner.java` starts at a random number. So does
    /// tulios/kafkajs 2.2.4 (`src/producer/partitioners/legacy/partitioner.js`, used by both
    /// partitioners), but it adds 1 before the first record: `counter` is its start plus 1.
    ///
    /// ```
    /// use copartition::{PartitionCount, assign::RoundRobin};
    ///
    /// let n = PartitionCount::try_from(3)?;
    /// let mut assigner = RoundRobin::starting_at(2_147_483_646);
    /// let partitions: Vec<u32> = (0..6).map(|_| assigner.partition(n)).collect();
    /// assert_eq!(partitions, [0, 1, 0, 1, 2, 0]);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub const fn starting_at(counter: u32) -> Self {
        Self { counter, mode: CounterMode::Masked }
    }

    /// Creates a round robin that starts at the first partition in the list, and restarts there
    /// whenever the counter reaches or exceeds the length of the list.
    ///
    /// Behaviour: IBM/sarama 1.61.1 `partitioner.go` (`NewRoundRobinPartitioner`) and
    /// twmb/franz-go 1.22.3 `pkg/kgo/partitioner.go` (`RoundRobinPartitioner`).
    ///
    /// ```
    /// use copartition::{PartitionCount, assign::RoundRobin};
    ///
    /// let mut assigner = RoundRobin::resetting();
    /// let mut placed = Vec::new();
    /// for n in [3, 3, 3, 3, 5, 5, 2, 2, 2] {
    ///     placed.push(assigner.partition(PartitionCount::try_from(n)?));
    /// }
    /// assert_eq!(placed, [0, 1, 2, 0, 1, 2, 0, 1, 0]);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub const fn resetting() -> Self {
        Self::resetting_at(0)
    }

    /// Restores a [`Self::resetting`] round robin from a saved [`counter`](Self::counter).
    pub const fn resetting_at(counter: u32) -> Self {
        Self { counter, mode: CounterMode::Resetting }
    }

    /// Creates a round robin that starts at the first partition in the list and returns each
    /// partition for `size` consecutive records. A size of 0 is treated as 1.
    ///
    /// Behaviour: segmentio/kafka-go 0.4.51 `balancer.go`. `size` is the `ChunkSize` field of its
    /// `RoundRobin` balancer. Its `Hash` balancer uses a size of 1 for records without a key.
    /// Unlike [`Self::new`], this variant uses all 32 bits of the counter, which wraps at 2^32.
    ///
    /// ```
    /// use copartition::{PartitionCount, assign::RoundRobin};
    ///
    /// let n = PartitionCount::try_from(3)?;
    /// let mut assigner = RoundRobin::chunks(2);
    /// let partitions: Vec<u32> = (0..9).map(|_| assigner.partition(n)).collect();
    /// assert_eq!(partitions, [0, 0, 1, 1, 2, 2, 0, 0, 1]);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub const fn chunks(size: u32) -> Self {
        let size = match NonZeroU32::new(size) {
            Some(size) => size,
            None => NonZeroU32::MIN,
        };
        Self { counter: 0, mode: CounterMode::Chunks(size) }
    }

    /// Creates a round robin that starts at the second partition in the list and always advances by
    /// one from the previous index.
    ///
    /// Behaviour: Parsely/pykafka 2.8.0 `partitioners.py` (`RandomPartitioner`, which is not
    /// random): it keeps the last used index, not a count.
    ///
    /// ```
    /// use copartition::{PartitionCount, assign::RoundRobin};
    ///
    /// let n = PartitionCount::try_from(3)?;
    /// let mut assigner = RoundRobin::stepping();
    /// let partitions: Vec<u32> = (0..4).map(|_| assigner.partition(n)).collect();
    /// assert_eq!(partitions, [1, 2, 0, 1]);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub const fn stepping() -> Self {
        Self { counter: 0, mode: CounterMode::Stepping }
    }

    /// Returns the current counter, so that a caller can save the state.
    ///
    /// To restore the state, pass the counter to [`Self::starting_at`], or to
    /// [`Self::resetting_at`] for a [`Self::resetting`] round robin. No constructor restores the
    /// state of [`Self::chunks`] or [`Self::stepping`].
    ///
    /// ```
    /// use copartition::{PartitionCount, assign::RoundRobin};
    ///
    /// let n = PartitionCount::try_from(3)?;
    /// let mut assigner = RoundRobin::new();
    /// assigner.partition(n);
    /// assert_eq!(RoundRobin::starting_at(assigner.counter()), assigner);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub const fn counter(&self) -> u32 {
        self.counter
    }

    /// Returns the next record's partition, and advances the counter.
    pub fn partition<'a>(&mut self, partitions: impl Into<Partitions<'a>>) -> u32 {
        let partitions = partitions.into();
        let index = match self.mode {
            CounterMode::Masked => self.counter & 0x7fff_ffff,
            CounterMode::Resetting if self.counter >= partitions.candidate_count() => 0,
            CounterMode::Resetting => self.counter,
            CounterMode::Chunks(size) => self.counter / size,
            CounterMode::Stepping => (self.counter + 1) % partitions.candidate_count(),
        };
        self.counter = match self.mode {
            CounterMode::Masked | CounterMode::Chunks(_) => self.counter.wrapping_add(1),
            CounterMode::Resetting => index + 1,
            CounterMode::Stepping => index,
        };
        // `choose` takes the index modulo the number of partitions to choose from.
        partitions.choose(index)
    }
}
