//! A model of Java's `RoundRobinPartitioner` class, including its version-specific bugs.

use alloc::borrow::ToOwned;
use alloc::collections::BTreeMap;
use alloc::string::String;

use super::{Partitions, RoundRobin};

/// Java's `RoundRobinPartitioner`, which keeps one counter per topic, starting at 0.
///
/// Producers before 4.0.0 call the partitioner twice for a record that opens a new batch, which can
/// make it skip partitions (KAFKA-9965). Each constructor models one range of versions. To get
/// Java's exact sequence, pass the partitions in
/// [`java_partition_order`](fn@super::java_partition_order).
///
/// ```
/// use copartition::{PartitionCount, assign::RoundRobinPartitioner};
///
/// // Every record opens a batch.
/// let n = PartitionCount::try_from(4)?;
/// let mut assigner = RoundRobinPartitioner::since_2_4();
/// let partitions: Vec<u32> = (0..4).map(|_| assigner.place("t", n, |_| false)).collect();
/// assert_eq!(partitions, [1, 3, 1, 3]);
///
/// let mut assigner = RoundRobinPartitioner::since_4_0();
/// let partitions: Vec<u32> = (0..4).map(|_| assigner.place("t", n, |_| false)).collect();
/// assert_eq!(partitions, [0, 1, 2, 3]);
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoundRobinPartitioner {
    topics: BTreeMap<String, RoundRobin>,
    new_batch: NewBatchBehaviour,
}

/// What a version of the producer does with a record that opens a new batch.
#[derive(Clone, Debug, PartialEq, Eq)]
enum NewBatchBehaviour {
    /// The partitioner is called twice, and the counter advances both times.
    PlacedTwice,
    /// The partitioner is called twice, and the second call repeats the first result. Between the
    /// calls, this holds the topic and the partition to repeat.
    Repeated(Option<(String, u32)>),
    /// The partitioner is called once.
    PlacedOnce,
}

impl RoundRobinPartitioner {
    /// Creates the partitioner of kafka-clients 2.4.0 to 3.9.1. A record that opens a batch
    /// advances the counter twice, and goes to the second of the two partitions.
    ///
    /// Behaviour: apache/kafka 3.9.1 `RoundRobinPartitioner.java`, `KafkaProducer.doSend`.
    pub const fn since_2_4() -> Self {
        Self::with_behaviour(NewBatchBehaviour::PlacedTwice)
    }

    /// Creates the partitioner of kafka-clients 3.9.2, which saves the partition of a new batch and
    /// returns it again on the next call (KAFKA-17632).
    ///
    /// Java saves the partition in a `ThreadLocal`, so use one instance per sending thread. If a
    /// record with an explicit partition opens a batch, that partition is saved too, and the next
    /// record goes there.
    ///
    /// Behaviour: apache/kafka 3.9.2 `RoundRobinPartitioner.java`.
    ///
    /// ```
    /// use copartition::{PartitionCount, assign::RoundRobinPartitioner};
    ///
    /// let n = PartitionCount::try_from(5)?;
    /// let mut assigner = RoundRobinPartitioner::since_3_9_2();
    /// assert_eq!(assigner.partition("t", n), 0);
    /// assigner.on_new_batch("t", 4); // for a record that names partition 4
    /// assert_eq!(assigner.partition("t", n), 4);
    /// assert_eq!(assigner.partition("t", n), 1);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub const fn since_3_9_2() -> Self {
        Self::with_behaviour(NewBatchBehaviour::Repeated(None))
    }

    /// Creates the partitioner of kafka-clients 4.0.0 and later, in which each record advances the
    /// counter once (KAFKA-18295).
    ///
    /// Behaviour: apache/kafka 4.4.0 `RoundRobinPartitioner.java`.
    pub const fn since_4_0() -> Self {
        Self::with_behaviour(NewBatchBehaviour::PlacedOnce)
    }

    /// Returns the topic's next partition, in `0 .. n`, like one call of Java's `partition` method.
    pub fn partition<'a>(&mut self, topic: &str, partitions: impl Into<Partitions<'a>>) -> u32 {
        // A saved partition is used at most once. `take` discards it even if the topic differs.
        if let NewBatchBehaviour::Repeated(saved) = &mut self.new_batch
            && let Some((saved_topic, partition)) = saved.take()
            && saved_topic == topic
        {
            return partition;
        }

        // The `entry` API would allocate the topic's name on every call.
        match self.topics.get_mut(topic) {
            Some(round_robin) => round_robin.partition(partitions),
            None => {
                let mut round_robin = RoundRobin::new();
                let partition = round_robin.partition(partitions);
                self.topics.insert(topic.to_owned(), round_robin);
                partition
            }
        }
    }

    /// Reports that a record for partition `prev` did not fit into an open batch and opens a new
    /// one. Callers of [`partition`](Self::partition) must call this for every such record.
    ///
    /// Only the 3.9.2 partitioner saves `prev`. Java 4.0.0 and later do not have this method.
    pub fn on_new_batch(&mut self, topic: &str, prev: u32) {
        if let NewBatchBehaviour::Repeated(saved) = &mut self.new_batch {
            *saved = Some((topic.to_owned(), prev));
        }
    }

    /// Returns the partition to which the producer sends the next record.
    ///
    /// `has_room` returns whether a partition has an open batch with room for the record. If it
    /// does not, producers before 4.0.0 call [`Self::on_new_batch`] and then [`Self::partition`]
    /// again. For 4.0.0 and later, `has_room` is never called.
    pub fn place<'a>(
        &mut self,
        topic: &str,
        partitions: impl Into<Partitions<'a>>,
        mut has_room: impl FnMut(u32) -> bool,
    ) -> u32 {
        let partitions = partitions.into();
        let first = self.partition(topic, partitions);
        if matches!(self.new_batch, NewBatchBehaviour::PlacedOnce) || has_room(first) {
            return first;
        }
        self.on_new_batch(topic, first);
        self.partition(topic, partitions)
    }

    const fn with_behaviour(new_batch: NewBatchBehaviour) -> Self {
        Self { topics: BTreeMap::new(), new_batch }
    }
}
