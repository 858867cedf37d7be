use core::num::NonZeroU32;

use super::Partitions;

/// Round robin: one partition after the other, with the counter of one topic.
///
/// The counter has 32 bits, like Java's and Go's, and wraps. Pass `n` if all partitions are
/// available, otherwise [`Partitions::available`].
///
/// ```
/// use copartition::{PartitionCount, assign::RoundRobin};
///
/// let n = PartitionCount::try_from(3)?;
/// let mut assigner = RoundRobin::new();
/// let four: Vec<u32> = (0..4).map(|_| assigner.partition(n)).collect();
/// assert_eq!(four, [0, 1, 2, 0]);
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RoundRobin {
    counter: u32,
    turn: CounterMode,
}

/// How the counter is used, and how it continues.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum CounterMode {
    /// Its sign bit is dropped.
    #[default]
    Masked,
    /// It starts again at 0 when it reaches the list's length.
    Resetting,
    /// This many records share a value.
    Chunks(NonZeroU32),
    /// It is the last used index.
    Stepping,
}

impl RoundRobin {
    /// Starts at the list's first partition and drops the counter's sign bit.
    ///
    /// Behaviour: apache/kafka 4.4.0 `RoundRobinPartitioner.java`: after 2^31-1 the sequence starts
    /// again at 0. @platformatic/kafka 2.12.1 and kafka-node 5.0.0 continue to count instead: the
    /// first 2^31 records are the same.
    pub const fn new() -> Self {
        Self::starting_at(0)
    }

    /// Starts as if `counter` records had been placed, for a client that does not start at the
    /// first partition.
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
    /// let six: Vec<u32> = (0..6).map(|_| assigner.partition(n)).collect();
    /// assert_eq!(six, [0, 1, 0, 1, 2, 0]);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub const fn starting_at(counter: u32) -> Self {
        Self { counter, turn: CounterMode::Masked }
    }

    /// Starts at the list's first partition, and starts again there if the list became shorter than
    /// the counter.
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

    /// Continues a [`Self::resetting`] round robin whose counter is `counter`.
    pub const fn resetting_at(counter: u32) -> Self {
        Self { counter, turn: CounterMode::Resetting }
    }

    /// Starts at the list's first partition, and returns each partition for `size` records in a
    /// row; a size of 0 counts as 1.
    ///
    /// Behaviour: segmentio/kafka-go 0.4.51 `balancer.go` (`RoundRobin`, its `ChunkSize`; `Hash`
    /// without a key, in chunks of 1). The sign bit is kept; the counter wraps at 2^32.
    ///
    /// ```
    /// use copartition::{PartitionCount, assign::RoundRobin};
    ///
    /// let n = PartitionCount::try_from(3)?;
    /// let mut assigner = RoundRobin::chunks(2);
    /// let nine: Vec<u32> = (0..9).map(|_| assigner.partition(n)).collect();
    /// assert_eq!(nine, [0, 0, 1, 1, 2, 2, 0, 0, 1]);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub const fn chunks(size: u32) -> Self {
        let size = match NonZeroU32::new(size) {
            Some(size) => size,
            None => NonZeroU32::MIN,
        };
        Self { counter: 0, turn: CounterMode::Chunks(size) }
    }

    /// Starts at the list's second partition, and continues from the last used index.
    ///
    /// Behaviour: Parsely/pykafka 2.8.0 `partitioners.py` (`RandomPartitioner`, which is not
    /// random): it keeps the last used index, not a count.
    ///
    /// ```
    /// use copartition::{PartitionCount, assign::RoundRobin};
    ///
    /// let n = PartitionCount::try_from(3)?;
    /// let mut assigner = RoundRobin::stepping();
    /// let four: Vec<u32> = (0..4).map(|_| assigner.partition(n)).collect();
    /// assert_eq!(four, [1, 2, 0, 1]);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub const fn stepping() -> Self {
        Self { counter: 0, turn: CounterMode::Stepping }
    }

    /// Returns the counter before the next record, for a caller that stores it.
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

    /// Returns the next record's partition, in `0 .. n`, and advances the counter.
    pub fn partition<'a>(&mut self, partitions: impl Into<Partitions<'a>>) -> u32 {
        let partitions = partitions.into();
        let number = match self.turn {
            CounterMode::Masked => self.counter & 0x7fff_ffff,
            CounterMode::Resetting if self.counter >= partitions.candidate_count() => 0,
            CounterMode::Resetting => self.counter,
            CounterMode::Chunks(size) => self.counter / size,
            CounterMode::Stepping => (self.counter + 1) % partitions.candidate_count(),
        };
        self.counter = match self.turn {
            CounterMode::Masked | CounterMode::Chunks(_) => self.counter.wrapping_add(1),
            CounterMode::Resetting => number + 1,
            CounterMode::Stepping => number,
        };
        partitions.choose(number)
    }
}
