//! The hash index of a [`KeyTable`](super::KeyTable): it maps a key's hash to the position of the
//! key's entry in the table's vector.
//!
//! It is written by hand because library hash tables cannot prefetch, and a table of millions of
//! keys spends most of its time waiting for memory.

use std::hash::{BuildHasher, Hasher};
use std::hint::black_box;

use hashbrown::DefaultHashBuilder;

/// The number of slots (positions in the hash table) that the first entry allocates.
const MIN_SLOTS: usize = 8;

/// An open-addressing hash index with linear probing. It stores no keys, and numbers its entries in
/// the order in which they were pushed.
#[derive(Clone, Default)]
pub(super) struct KeyIndex {
    hasher: DefaultHashBuilder,
    /// The length is 0 or a power of two. At most half of the slots are used, so every probe
    /// sequence reaches a free slot.
    slots: Vec<Slot>,
    /// The number of entries.
    len: u32,
}

/// A key's hash and its entry number. The entry number is the entry's index plus 1, or 0 in a free
/// slot.
///
/// This is a tuple because `vec!` allocates zeroed tuples without writing to their memory, which it
/// cannot do for a struct.
type Slot = (u32, u32);

const FREE_SLOT: Slot = (0, 0);

impl KeyIndex {
    /// The largest key limit that a `KeyTable` may have. Only the table enforces it.
    ///
    /// The table adds one entry beyond its limit before it shrinks. Those 2^30 entries need 2^31
    /// slots, which is the largest power of two that fits in 32 bits.
    pub(super) const MAX_ENTRIES: usize = (1 << 30) - 1;

    /// Returns the hash of a key in this index.
    #[inline]
    pub(super) fn hash(&self, key: &[u8]) -> u32 {
        let mut hasher = self.hasher.build_hasher();
        hasher.write(key);
        // Linear probing needs better mixed bits than the hasher gives, so add Fibonacci hashing.
        (hasher.finish().wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32) as u32
    }

    /// Returns the index of the first entry with this hash for which `is_match` returns `true`.
    #[inline]
    pub(super) fn find(&self, hash: u32, mut is_match: impl FnMut(usize) -> bool) -> Option<usize> {
        let mut position = self.first_position(hash);
        loop {
            let (slot_hash, entry_number) = *self.slots.get(position)?;
            if entry_number == 0 {
                return None;
            }

            let entry_index = (entry_number - 1) as usize;
            if slot_hash == hash && is_match(entry_index) {
                return Some(entry_index);
            }
            position = (position + 1) & (self.slots.len() - 1);
        }
    }

    /// Loads the first slot of each hash into the CPU cache.
    pub(super) fn prefetch(&self, hashes: &[u32]) {
        let slots = hashes.iter().filter_map(|hash| self.slots.get(self.first_position(*hash)));
        // Using the slots' contents keeps the compiler from removing the loads.
        black_box(slots.fold(0, |checksum, (hash, _)| checksum ^ hash));
    }

    /// Adds an entry with this hash. Its index is the number of entries before the call.
    #[inline]
    pub(super) fn push(&mut self, hash: u32) {
        self.len += 1;
        if 2 * self.len as usize > self.slots.len() {
            self.grow();
        }
        self.insert((hash, self.len));
    }

    /// Removes all entries, and keeps the allocation.
    pub(super) fn clear(&mut self) {
        self.slots.fill(FREE_SLOT);
        self.len = 0;
    }

    /// Doubles the number of slots.
    fn grow(&mut self) {
        let new_slots = vec![FREE_SLOT; (2 * self.slots.len()).max(MIN_SLOTS)];
        for (hash, entry_number) in std::mem::replace(&mut self.slots, new_slots) {
            if entry_number > 0 {
                self.insert((hash, entry_number));
            }
        }
    }

    /// Writes to the first free slot of a hash's probe sequence.
    #[inline]
    fn insert(&mut self, (hash, entry_number): Slot) {
        let mask = self.slots.len() - 1;
        let mut position = self.first_position(hash);
        while let Some(slot) = self.slots.get_mut(position) {
            let (_, existing_number) = *slot;
            if existing_number == 0 {
                *slot = (hash, entry_number);
                return;
            }
            position = (position + 1) & mask;
        }
    }

    /// Returns the position at which probing for a hash starts.
    ///
    /// It uses the hash's top bits, so the slots are roughly sorted by hash. Growing the index then
    /// reads and writes memory sequentially.
    #[inline]
    fn first_position(&self, hash: u32) -> usize {
        ((u64::from(hash) * self.slots.len() as u64) >> 32) as usize
    }
}
