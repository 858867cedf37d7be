//! The default partitioners of the three most common clients. `table.rs` has all others.
//!
//! Each has its name, its aliases, its rule, and what happens to an empty key and to a null key.

use super::Assigner::{BuiltIn, Random, Sticky};
use super::EmptyKey::{self, Hashed};
use super::NullKey::Unassigned;
use super::Partitioner;
use crate::rule;

/// The default of every function here too: `toPositive(murmur2(key)) % n`.
pub(super) const JAVA: Partitioner = Partitioner::new(
    "java",
    &["BuiltInPartitioner", "org.apache.kafka.clients.producer.internals.BuiltInPartitioner"],
    &rule::MURMUR2,
    Hashed,
    Unassigned(BuiltIn),
);

pub(super) const LIBRDKAFKA: Partitioner = Partitioner::new(
    "librdkafka:consistent_random",
    &["consistent_random"],
    &rule::CRC32,
    EmptyKey::Unassigned(Sticky),
    Unassigned(Sticky),
);

pub(super) const SARAMA: Partitioner = Partitioner::new(
    "sarama:hash",
    &["NewHashPartitioner"],
    &rule::FNV1A_ABS,
    Hashed,
    Unassigned(Random),
);
