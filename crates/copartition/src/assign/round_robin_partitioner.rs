use alloc::borrow::ToOwned;
use alloc::collections::BTreeMap;
use alloc::string::String;

use super::{Partitions, RoundRobin};

/// Java's `RoundRobinPartitioner`: one counter per topic, from 0, and the effect of new batches on
/// it.
///
/// Older producers call it twice for a record that opens a batch, so that the class skips
/// partitions (KAFKA-9965). The details depend on the version. Pass Java's list:
/// [`java_partition_order`](super::java_partition_order).
///
/// ```
/// use copartition::{PartitionCount, assign::RoundRobinPartitioner};
///
/// // Every record opens a batch.
/// let n = PartitionCount::try_from(4)?;
/// let mut assigner = RoundRobinPartitioner::since_2_4();
/// let four: Vec<u32> = (0..4).map(|_| assigner.place("t", n, |_| false)).collect();
/// assert_eq!(four, [1, 3, 1, 3]);
///
/// let mut assigner = RoundRobinPartitioner::since_4_0();
/// let four: Vec<u32> = (0..4).map(|_| assigner.place("t", n, |_| false)).collect();
/// assert_eq!(four, [0, 1, 2, 3]);
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoundRobinPartitioner {
    topics: BTreeMap<String, RoundRobin>,
    new_batch: NewBatchBehaviour,
}

/// What happens to a record that opens a batch.
#[derive(Clone, Debug, PartialEq, Eq)]
enum NewBatchBehaviour {
    /// It is placed twice.
    PlacedTwice,
    /// It is placed twice, but the second time on the partition (and topic) of the first call.
    Repeated(Option<(String, u32)>),
    /// It is placed once.
    PlacedOnce,
}

impl RoundRobinPartitioner {
    /// The class of kafka-clients 2.4.0 to 3.9.1: a record that opens a batch uses two turns and
    /// goes to the second partition.
    ///
    /// Behaviour: apache/kafka 3.9.1 `RoundRobinPartitioner.java`, `KafkaProducer.doSend`.
    pub const fn since_2_4() -> Self {
        Self::with_behaviour(NewBatchBehaviour::PlacedTwice)
    }

    /// The class of kafka-clients 3.9.2: the partition of a new batch is stored and returned a
    /// second time (KAFKA-17632).
    ///
    /// It is stored in a `ThreadLocal`: use one of these per sending thread. A record with an
    /// explicit partition that opens a batch stores its partition too, and the next record follows
    /// it.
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

    /// The class of kafka-clients 4.0.0 and later: each record uses one turn (KAFKA-18295).
    ///
    /// Behaviour: apache/kafka 4.4.0 `RoundRobinPartitioner.java`.
    pub const fn since_4_0() -> Self {
        Self::with_behaviour(NewBatchBehaviour::PlacedOnce)
    }

    /// Returns the partition of the topic's next turn, in `0 .. n`.
    pub fn partition<'a>(&mut self, topic: &str, partitions: impl Into<Partitions<'a>>) -> u32 {
        if let NewBatchBehaviour::Repeated(repeated) = &mut self.new_batch
            && let Some((of, partition)) = repeated.take()
            && of == topic
        {
            return partition;
        }
        match self.topics.get_mut(topic) {
            Some(counter) => counter.partition(partitions),
            None => {
                let mut counter = RoundRobin::new();
                let partition = counter.partition(partitions);
                self.topics.insert(topic.to_owned(), counter);
                partition
            }
        }
    }

    /// Must be called when a record for partition `prev` finds no room and opens a batch.
    ///
    /// Only 3.9.2 stores it; 4.0.0 and later do not have this method.
    pub fn on_new_batch(&mut self, topic: &str, prev: u32) {
        if let NewBatchBehaviour::Repeated(repeated) = &mut self.new_batch {
            *repeated = Some((topic.to_owned(), prev));
        }
    }

    /// Returns the partition to which the producer sends the next record.
    ///
    /// `has_room` returns whether a partition has an open batch with room for the record. If not,
    /// producers before 4.0.0 call [`Self::on_new_batch`] and ask again; later ones do not call it.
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
