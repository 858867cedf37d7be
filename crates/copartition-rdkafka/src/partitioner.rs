//! Implements the `rdkafka` crate's `Partitioner` trait with the partitioners of [`copartition`].

use std::collections::hash_map::RandomState;
use std::hash::BuildHasher;
use std::sync::{Mutex, PoisonError};
use std::time::{SystemTime, UNIX_EPOCH};

use copartition::assign::{UnassignedTopic, UnassignedTopics};
use copartition::{DropIn, Error, librdkafka};

/// Any client's partitioner, for a producer of the `rdkafka` crate.
///
/// A record is *unassigned* if its key does not determine the partition. An
/// [`Unassigned`](copartition::Unassigned) mode selects what happens to such records:
///
/// - `client` chooses a random partition that has a leader, as librdkafka does.
/// - `round_robin` and `sticky` keep a separate state for each topic.
/// - `error` fails the record.
///
/// A record also fails if the partitioner rejects its key. In both cases the error is
/// [`UnknownPartition`](rdkafka::types::RDKafkaErrorCode::UnknownPartition). It is returned by
/// `send`, or in the delivery report if the producer did not have the topic's metadata yet.
///
/// Any number of threads may share a partitioner. It takes no lock for a record whose key
/// determines the partition.
///
/// ```
/// # #[cfg(feature = "rdkafka-0-40")] use rdkafka_0_40 as rdkafka;
/// use copartition_rdkafka::Partitioner;
/// use rdkafka::producer::Partitioner as _;
///
/// let sarama = Partitioner::named("sarama:hash", "round_robin")?;
/// assert_eq!(sarama.partition("orders", Some(b"user-2"), 6, |_| true), 3);
///
/// let first = sarama.partition("orders", None, 6, |_| true);
/// assert_eq!(sarama.partition("orders", None, 6, |_| true), (first + 1) % 6);
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Debug)]
pub struct Partitioner {
    drop_in: DropIn,
    /// The round-robin or sticky state of each topic.
    topic_states: Mutex<UnassignedTopics>,
}

impl Partitioner {
    /// Creates a partitioner from its name and the name of a mode for unassigned records.
    ///
    /// # Errors
    ///
    /// Fails with `unknown_partitioner` or `unknown_unassigned` if either name is unknown.
    ///
    /// ```
    /// use copartition_rdkafka::Partitioner;
    ///
    /// let error = Partitioner::named("jaba", "client").unwrap_err();
    /// assert_eq!(error.to_string(), r#"unknown partitioner "jaba", did you mean java?"#);
    /// ```
    pub fn named(partitioner: &str, unassigned: &str) -> Result<Self, Error> {
        DropIn::named(partitioner, unassigned).map(Self::from)
    }

    /// Returns whether this partitioner must be called for records without a key. If not, they can
    /// be left to librdkafka.
    pub(crate) fn places_null_keys(&self) -> bool {
        !self.drop_in.leaves_null_key()
    }
}

impl From<DropIn> for Partitioner {
    fn from(drop_in: DropIn) -> Self {
        Self { drop_in, topic_states: Mutex::new(UnassignedTopics::new(drop_in.unassigned())) }
    }
}

impl rdkafka::producer::Partitioner for Partitioner {
    fn partition(
        &self,
        topic_name: &str,
        key: Option<&[u8]>,
        partition_cnt: i32,
        is_partition_available: impl Fn(i32) -> bool,
    ) -> i32 {
        let topic = CallbackTopic {
            name: topic_name,
            is_partition_available,
            topic_states: &self.topic_states,
        };
        librdkafka::partition(self.drop_in, key, partition_cnt, &topic)
    }
}

/// The topic of one `partition` call, which the core queries to place an unassigned record.
struct CallbackTopic<'a, F> {
    name: &'a str,
    is_partition_available: F,
    topic_states: &'a Mutex<UnassignedTopics>,
}

impl<F: Fn(i32) -> bool> librdkafka::Topic for CallbackTopic<'_, F> {
    fn is_available(&self, partition: u32) -> bool {
        (self.is_partition_available)(partition.cast_signed())
    }

    fn draw(&self) -> i32 {
        // Each `RandomState` has different hash keys, so this gives a new random number.
        RandomState::new().hash_one(()) as i32
    }

    fn now_ms(&self) -> u64 {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        u64::try_from(now.as_millis()).unwrap_or_default()
    }

    fn update(&self, advance: impl Fn(&mut UnassignedTopic) -> Option<u32>) -> Option<u32> {
        let mut topic_states = self.topic_states.lock().unwrap_or_else(PoisonError::into_inner);
        let state = topic_states.topic(self.name, || self.draw())?;
        advance(state)
    }
}
