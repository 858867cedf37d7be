//! The default partitioners of the three most common clients. All others are in `table.rs`.
//!
//! The arguments of [`Partitioner::new`] are the name, the aliases, the rule, the policy for empty
//! keys and the policy for null keys.

use super::Assigner::{BuiltIn, Random, Sticky};
use super::EmptyKey::{self, Hashed};
use super::NullKey::Unassigned;
use super::Partitioner;
use crate::rule;

/// Java's default, `toPositive(murmur2(key)) % n`. It is also this library's default.
pub(super) const JAVA: Partitioner = Partitioner::new(
    "java",
    &["BuiltInPartitioner", "org.apache.kafka.clients.producer.internals.BuiltInPartitioner"],
    &rule::MURMUR2,
    Hashed,
    Unassigned(BuiltIn),
);

/// librdkafka's default, `crc32(key) % n`. It treats an empty key like a null key.
pub(super) const LIBRDKAFKA: Partitioner = Partitioner::new(
    "librdkafka:consistent_random",
    &["consistent_random"],
    &rule::CRC32,
    EmptyKey::Unassigned(Sticky),
    Unassigned(Sticky),
);

/// Sarama's default, `abs(fnv1a(key) % n)` with the hash read as a signed integer.
pub(super) const SARAMA: Partitioner = Partitioner::new(
    "sarama:hash",
    &["NewHashPartitioner"],
    &rule::FNV1A_ABS,
    Hashed,
    Unassigned(Random),
);
