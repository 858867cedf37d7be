//! The partition that each Kafka client gives a key, bit for bit.
//!
//! In Kafka, the client chooses a record's partition, and different clients choose differently.
//! This crate reproduces their choices in three layers:
//!
//! - A [`hash`] function turns the key's bytes into a number.
//! - A [`Rule`] reduces that number to a partition. Java's is [`java_partition`]:
//!   `(murmur2(key) & 0x7fffffff) % n`.
//! - A [`Partitioner`] adds the client's handling of empty and null keys.
//!
//! ```
//! use copartition::{PartitionCount, Partitioner, Placement};
//!
//! let n = PartitionCount::try_from(6)?;
//! let java = Partitioner::named("java")?;
//! assert_eq!(java.place(Some(b"user-3"), n), Placement::Partition(5));
//! assert_eq!(java.place(None, n), Placement::Unassigned);
//!
//! // librdkafka's default hashes with CRC-32: the same key is on another partition.
//! let librdkafka = Partitioner::named("librdkafka")?;
//! assert_eq!(librdkafka.name(), "librdkafka:consistent_random");
//! assert_eq!(librdkafka.place(Some(b"user-3"), n), Placement::Partition(0));
//! # Ok::<(), copartition::Error>(())
//! ```
//!
//! A key is always the serialized key **bytes**. `None` is a *null* key, which is different from an
//! *empty* key of length 0. The result is a [`Placement`]: a partition, [`Placement::Unassigned`]
//! if the client or its caller chooses the partition at send time, or [`Placement::Refused`] if the
//! client would fail.
//!
//! Throughout the crate, `n` is a topic's partition count. A doc line that starts with `Behaviour:`
//! names the client, version and source that an item reproduces.
//!
//! Everything here is a pure function of its arguments or a plain state machine: no I/O, no clock,
//! no randomness, no global state. All of it can be called from any thread.
//!
//! # Features
//!
//! - `digests` (default) adds the rules based on MD5, SHA-1 and xxHash. Without it, the crate has
//!   no dependencies.
//! - `std` (default) detects the CPU's SIMD instructions and uses them for batches. Without it, the
//!   crate is `no_std` and needs only `alloc`.
//! - `small-tables` saves 7 kB and makes CRC-32 slower.

#![no_std]
// Only submodules of `simd` opt out of this lint.
#![deny(unsafe_code)]

extern crate alloc;
#[cfg(feature = "std")]
extern crate std;

pub mod assign;
mod batch;
mod client;
#[doc(hidden)]
pub mod column;
mod drop_in;
mod error;
mod group;
pub mod hash;
mod java;
pub mod key;
mod key_part;
mod keys;
#[doc(hidden)]
pub mod librdkafka;
mod partition_count;
mod partitioner;
mod rule;
mod simd;

pub use batch::UNASSIGNED;
pub use client::{
    CLIENTS, Client, HOOKS, Known, MatchingSetting, ModuleSystem, Resolved, Snippet, Usage,
    VersionNote, client_rows, drop_in, drop_in_snippets, hook, resolve,
};
#[doc(hidden)]
pub use client::{
    client_and_package_names, parts as client_parts, resolve_client, setting, version,
};
pub use drop_in::{DropIn, Unassigned};
pub use error::{Error, ErrorId};
pub use group::{COORDINATOR_PARTITIONS, group_partition};
pub use java::java_partition;
pub use key_part::{Cut, KeyPart};
pub use keys::{Key, Keys, Validity};
pub use partition_count::PartitionCount;
#[doc(hidden)]
pub use partitioner::PARTITIONER_ROWS;
pub use partitioner::{
    Assigner, EmptyKey, HashedInput, Keyed, NullKey, PARTITIONERS, Partitioner, Placement,
};
pub use rule::{RULES, Reduction, Rule};
#[doc(hidden)]
pub use simd::Kernel;

/// Runs the Rust code blocks of the manual as doctests.
#[cfg(doctest)]
#[doc = include_str!("../../../docs/rust.md")]
mod pages {}
