//! The policies of a [`Partitioner`](super::Partitioner) for non-empty, empty and null keys.
//!
//! A record whose key does not determine its partition is *unassigned*. The client then chooses the
//! partition with an [`Assigner`], such as a round robin.

use core::fmt;

use crate::Rule;

/// What a partitioner does with a non-empty key.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Keyed {
    /// The rule computes the partition from the key.
    Rule(&'static Rule),
    /// Keys are ignored; each record is placed by the assigner.
    Ignored(Assigner),
    /// Keys are ignored; every record goes to partition 0.
    Partition0,
    /// The caller chooses the partition of each record; the client has no rule.
    Caller,
}

/// What a partitioner does with an empty key (zero bytes).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum EmptyKey {
    /// Hashed like any key.
    Hashed,
    /// Placed by the assigner, like a null key.
    Unassigned(Assigner),
    /// Always partition 0.
    Partition0,
    /// The client fails.
    Refused,
}

/// What a partitioner does with a record whose key is null.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum NullKey {
    /// Placed by the assigner.
    Unassigned(Assigner),
    /// Hashed like an empty key: all such records go to one partition.
    HashedAsEmpty,
    /// Placed like a key with this hash.
    HashedAs(u32),
    /// Always partition 0.
    Partition0,
    /// The client fails.
    Refused,
}

/// The client's own strategy for unassigned records.
///
/// Most are state machines in [`assign`](crate::assign), which also lists the clients that use
/// them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Assigner {
    /// A random partition for each record.
    Random,
    /// One partition after another. See [`RoundRobin`](crate::assign::RoundRobin), and
    /// [`RoundRobinPartitioner`](crate::assign::RoundRobinPartitioner) for Java's class.
    RoundRobin,
    /// The same partition for a batch, a number of bytes or a period (KIP-480 and similar).
    /// [`StickyCache`](crate::assign::StickyCache) models Java's and kafka-python's.
    Sticky,
    /// The least busy partition, by sent bytes or waiting records.
    Balanced,
    /// Java's built-in assigner since 3.3, which is sticky by bytes and prefers less busy
    /// partitions (KIP-794). See [`BuiltIn`](crate::assign::BuiltIn).
    BuiltIn,
    /// The caller chooses; the client has no strategy.
    Caller,
}

impl Assigner {
    /// Every assigner.
    pub const ALL: &[Self] = &[
        Self::Random,
        Self::RoundRobin,
        Self::Sticky,
        Self::Balanced,
        Self::BuiltIn,
        Self::Caller,
    ];

    /// Returns the assigner's name, such as `round_robin`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Random => "random",
            Self::RoundRobin => "round_robin",
            Self::Sticky => "sticky",
            Self::Balanced => "balanced",
            Self::BuiltIn => "built_in",
            Self::Caller => "caller",
        }
    }
}

impl fmt::Display for Keyed {
    /// Writes the policy's name, which every language binding shares: a rule's name; `ignored:` and
    /// the assigner or `partition_0`; or `caller`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Rule(rule) => f.write_str(rule.name()),
            Self::Ignored(assigner) => write!(f, "ignored:{}", assigner.name()),
            Self::Partition0 => f.write_str("ignored:partition_0"),
            Self::Caller => f.write_str("caller"),
        }
    }
}

impl fmt::Display for EmptyKey {
    /// Writes the policy's name, which every language binding shares: `hashed`, the name of the
    /// assigner, `partition_0` or `refused`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Hashed => f.write_str("hashed"),
            Self::Unassigned(assigner) => f.write_str(assigner.name()),
            Self::Partition0 => f.write_str("partition_0"),
            Self::Refused => f.write_str("refused"),
        }
    }
}

impl fmt::Display for NullKey {
    /// Writes the policy's name, which every language binding shares: the name of the assigner,
    /// `hashed_as_empty`, `hashed_as:` and a hash, `partition_0` or `refused`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unassigned(assigner) => f.write_str(assigner.name()),
            Self::HashedAsEmpty => f.write_str("hashed_as_empty"),
            Self::HashedAs(hash) => write!(f, "hashed_as:{hash}"),
            Self::Partition0 => f.write_str("partition_0"),
            Self::Refused => f.write_str("refused"),
        }
    }
}
