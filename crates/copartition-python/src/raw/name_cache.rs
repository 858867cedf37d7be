//! A process-wide cache from partitioner names, such as `"kafkajs@2.2.4"`, to partitioners.
//!
//! `copartition.partition` receives the name with every key, and resolving a name in the core's
//! tables takes longer than hashing a key. The cache is a fixed-size hash table with linear
//! probing. Entries are never changed or removed, so reading needs no lock.
//!
//! The benchmark is `benches/single.py` (`cargo xtask bench single`): see the rows "partition with
//! a name" and "partition with a version" in `benches/results/single.md`.

use std::sync::OnceLock;

use copartition::Partitioner;

struct Entry {
    name: Box<[u8]>,
    partitioner: &'static Partitioner,
}

/// The base-2 logarithm of the number of slots. There are more slots than unversioned names.
const SLOT_BITS: u32 = 10;

/// How many consecutive slots are tried for a name. If other names occupy all of them, the name is
/// not cached, and the core resolves it on every call.
const MAX_PROBES: usize = 8;

/// The length in bytes of the longest name that is cached. It bounds the cache's memory, since a
/// version can have any number of components.
const MAX_NAME_LEN: usize = 200;

static SLOTS: [OnceLock<Entry>; 1 << SLOT_BITS] = [const { OnceLock::new() }; 1 << SLOT_BITS];

/// Returns the cached partitioner for a name.
#[inline]
pub(crate) fn get(name: &[u8]) -> Option<&'static Partitioner> {
    probe_sequence(name)
        .map_while(OnceLock::get)
        .find(|entry| *entry.name == *name)
        .map(|entry| entry.partitioner)
}

/// Caches the partitioner for a name, unless the name is too long or none of its slots is free.
pub(crate) fn insert(name: &[u8], partitioner: &'static Partitioner) {
    if name.len() > MAX_NAME_LEN {
        return;
    }
    for slot in probe_sequence(name) {
        let entry = slot.get_or_init(|| Entry { name: name.into(), partitioner });
        if *entry.name == *name {
            return;
        }
    }
}

/// Returns the slots that may hold a name, in the order in which they are tried.
///
/// Only the name's length and its first and last four bytes are hashed. That is enough to tell
/// most names apart.
#[inline]
fn probe_sequence(name: &[u8]) -> impl Iterator<Item = &'static OnceLock<Entry>> {
    /// 2^64 divided by the golden ratio, the multiplier of Fibonacci hashing.
    const MULTIPLIER: u64 = 0x9e37_79b9_7f4a_7c15;

    let to_word = |bytes: Option<&[u8; 4]>| u64::from(bytes.copied().map_or(0, u32::from_le_bytes));
    let (prefix, suffix) = (to_word(name.first_chunk()), to_word(name.last_chunk()));
    let fingerprint = (prefix << 32 | suffix) ^ name.len() as u64;

    let first_slot = fingerprint.wrapping_mul(MULTIPLIER) >> (64 - SLOT_BITS);
    SLOTS.iter().skip(first_slot as usize).take(MAX_PROBES)
}
