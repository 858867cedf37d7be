//! Assigners: how each client spreads *unassigned* records over a topic's partitions.
//!
//! A record is unassigned if its key does not determine its partition, usually because the key is
//! null or because the partitioner ignores keys.
//!
//! Each assigner is a state machine for one topic of one producer, except
//! [`RoundRobinPartitioner`], which handles all topics. The caller passes in the topic's
//! [`Partitions`], as the client currently sees them, and a `draw` function that returns random
//! signed 32-bit integers, like Java's `nextInt()`. The same random numbers give the same
//! partitions, so a trace of the real client can be replayed exactly.
//!
//! A doc line that starts with `Behaviour:` names the client, version and source that an item
//! reproduces.
//!
//! | client | assigner |
//! |---|---|
//! | kafka-clients up to 2.3, no key | [`RoundRobin::starting_at`] |
//! | kafka-clients 2.4 to 3.2, no key; `UniformStickyPartitioner` | [`StickyCache::new`] |
//! | kafka-clients 3.3 and later, no key | [`BuiltIn`] |
//! | kafka-clients `RoundRobinPartitioner` | [`RoundRobinPartitioner`] |
//! | kafka-python 3 `StickyPartitioner` | [`StickyCache::kafka_python`] |
//! | platformatic and kafka-ts, no key; kafka-node's cyclic, for all topics | [`RoundRobin::new`] |
//! | kafkajs, no-kafka, no key | [`RoundRobin::starting_at`] |
//! | Sarama and franz-go, their round robin | [`RoundRobin::resetting`] |
//! | kafka-go, its round robin and its hash without a key | [`RoundRobin::chunks`] |
//! | pykafka `RandomPartitioner` | [`RoundRobin::stepping`] |
//!
//! A [`DropIn`](crate::DropIn) can be configured to spread unassigned records with
//! [`UnassignedTopics`] instead of leaving them to the client.

mod built_in;
mod java_partition_order;
mod load_stats;
mod partitions;
mod round_robin;
mod round_robin_partitioner;
mod sticky_cache;
mod unassigned_topics;

pub use built_in::{BuiltIn, Sticky};
pub use java_partition_order::java_partition_order;
pub use partitions::Partitions;
pub use round_robin::RoundRobin;
pub use round_robin_partitioner::RoundRobinPartitioner;
pub use sticky_cache::StickyCache;
pub use unassigned_topics::{STICKY_LINGER_MS, UnassignedTopic, UnassignedTopics};

#[doc(hidden)]
#[deprecated = "use `UnassignedTopic`"]
pub type UnkeyedTopic = UnassignedTopic;

#[doc(hidden)]
#[deprecated = "use `UnassignedTopics`"]
pub type UnkeyedTopics = UnassignedTopics;
