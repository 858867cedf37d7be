//! The partition that each Kafka client gives a key, bit for bit.
//!
//! The client chooses a Kafka record's partition, and clients differ. This crate computes it for
//! all of them: [`hash`] -> [`Rule`] -> [`Partitioner`]. Java's is `(murmur2(key) & 0x7fffffff) % n`.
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
//! A key is the serialized key **bytes**. `None` is no key; zero bytes are an *empty* key, which is
//! a key. A placement is a partition, [`Placement::Unassigned`] (the client or its caller chooses
//! when it sends) or [`Placement::Refused`] (the client itself fails).
//!
//! Everything here is a pure function of its arguments or a plain state machine: no I/O, no clock,
//! no randomness, no global state. All of it can be called from any thread.
//!
//! # Features
//!
//! `digests` (default) adds the rules with digests of more than 32 bits, and the `sha1` crate.
//! Without it the crate has no dependency. `std` (default) detects the processor's vector
//! instructions and uses them for batches; without it the crate is `no_std`, and needs `alloc`.
//! `small-tables` saves 7 kB, and makes CRC-32 slower.

#![no_std]
// Only `simd` has unsafe code, and allows it there.
#![deny(unsafe_code)]

extern crate alloc;
#[cfg(feature = "std")]
extern crate std;

pub mod assign;
mod batch;
mod client;
#[doc(hidden)]
pub mod column;
mod deprecated;
mod drop_in;
mod error;
mod group;
pub mod hash;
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
pub use client::{parts as client_parts, setting_declarations, version};
#[doc(hidden)]
pub use deprecated::deprecated_policy;
#[expect(deprecated, reason = "programs still import them")]
pub use deprecated::{MissingKey, UNKEYED, Unkeyed};
pub use drop_in::{DropIn, Unassigned};
pub use error::{Error, ErrorId};
pub use group::{COORDINATOR_PARTITIONS, group_partition};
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

/// The pages with Rust, whose blocks run as doctests.
#[cfg(doctest)]
#[doc = include_str!("../../../docs/rust.md")]
#[doc = include_str!("../../../docs/README.md")]
mod pages {}
