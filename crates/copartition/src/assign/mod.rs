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
//! | client | records or setting | assigner that reproduces it |
//! |---|---|---|
//! | kafka-clients up to 2.3 | records without a key | [`RoundRobin::starting_at`] |
//! | kafka-clients 2.4 to 3.2 | records without a key | [`StickyCache::new`] |
//! | kafka-clients 3.3 and later | records without a key | [`BuiltIn`] |
//! | kafka-clients | `UniformStickyPartitioner` | [`StickyCache::new`] |
//! | kafka-clients | `RoundRobinPartitioner` | [`RoundRobinPartitioner`] |
//! | kafka-python 3 | `StickyPartitioner` | [`StickyCache::kafka_python`] |
//! | platformatic, kafka-ts | records without a key | [`RoundRobin::new`] |
//! | kafka-node | the cyclic partitioner (one counter for all topics) | [`RoundRobin::new`] |
//! | kafkajs, no-kafka | records without a key | [`RoundRobin::starting_at`] |
//! | Sarama | `NewRoundRobinPartitioner` | [`RoundRobin::resetting`] |
//! | franz-go | `RoundRobinPartitioner` | [`RoundRobin::resetting`] |
//! | kafka-go | the `RoundRobin` balancer | [`RoundRobin::chunks`] |
//! | kafka-go | records without a key in the `Hash` balancer | [`RoundRobin::chunks`] |
//! | pykafka | `RandomPartitioner` | [`RoundRobin::stepping`] |
//!
//! [`UnassignedTopics`] is not in the table, because it serves this project's own *drop-in*
//! partitioners ([`DropIn`](crate::DropIn)), which users install in their client. A drop-in can
//! leave unassigned records to the client, or spread them itself. In the second case,
//! [`UnassignedTopics`] holds the round-robin or sticky state of each of the producer's topics.

mod built_in;
mod java_partition_order;
mod load_stats;
mod partitions;
mod round_robin;
mod round_robin_partitioner;
mod sticky_cache;
mod unassigned_topics;

pub use built_in::{BuiltIn, Sticky};
pub use java_partition_order::{java_partition_order, sort_in_java_order};
pub use partitions::Partitions;
pub use round_robin::RoundRobin;
pub use round_robin_partitioner::RoundRobinPartitioner;
pub use sticky_cache::StickyCache;
pub use unassigned_topics::{STICKY_LINGER_MS, UnassignedTopic, UnassignedTopics};
