//! The partitioners of the names that the program has used.
//!
//! To look a name up in the core's tables takes longer than to hash a key, and `partition` gets the name
//! with every key. This is a hash table that only grows, so that reading it needs no lock.

use std::sync::OnceLock;

use copartition::Partitioner;

type Slot = OnceLock<(Box<[u8]>, &'static Partitioner)>;

/// There are more slots than names without a version.
const SLOT_BITS: u32 = 10;
static SLOTS: [Slot; 1 << SLOT_BITS] = [const { OnceLock::new() }; 1 << SLOT_BITS];

/// How many slots a name may be in. If all are taken, it is looked up in the core each time.
const MAX_PROBES: usize = 8;

/// A version can have any number of parts, and memory must stay bounded.
const MAX_NAME_LEN: usize = 200;

/// Returns the partitioner of a name, if it was inserted.
#[inline]
pub(crate) fn get(name: &[u8]) -> Option<&'static Partitioner> {
    let mut taken = slots(name).map_while(OnceLock::get);
    taken.find(|(known, _)| **known == *name).map(|(_, partitioner)| *partitioner)
}

/// Keeps the partitioner of a name, if there is room.
pub(crate) fn insert(name: &[u8], partitioner: &'static Partitioner) {
    for slot in slots(name).filter(|_| name.len() <= MAX_NAME_LEN) {
        if *slot.get_or_init(|| (name.into(), partitioner)).0 == *name {
            return;
        }
    }
}

/// The hash has only the length and both ends of the name, which is enough to tell most names apart.
#[inline]
fn slots(name: &[u8]) -> impl Iterator<Item = &'static Slot> {
    let word = |bytes: Option<&[u8; 4]>| u64::from(bytes.copied().map_or(0, u32::from_le_bytes));
    let ends = (word(name.first_chunk()) << 32 | word(name.last_chunk())) ^ name.len() as u64;
    let first = ends.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> (64 - SLOT_BITS);
    SLOTS.iter().skip(first as usize).take(MAX_PROBES)
}
