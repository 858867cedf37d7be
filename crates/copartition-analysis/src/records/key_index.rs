//! Finds the entry of a key in a list. The hash tables of libraries cannot prefetch, and a table of
//! millions of keys spends most of its time waiting for memory.

use std::hash::{BuildHasher, Hasher};
use std::hint::black_box;

use hashbrown::DefaultHashBuilder;

/// A hash table with linear probing, of which at most half is used.
#[derive(Clone, Default)]
pub(super) struct KeyIndex {
    hasher: DefaultHashBuilder,
    /// Each key's hash, and the number of its entry from 1; 0 in a free slot.
    slots: Vec<(u32, u32)>,
    len: u32,
}

impl KeyIndex {
    /// The most entries.
    pub(super) const MOST: usize = (1 << 30) - 1;

    #[inline]
    pub(super) fn hash(&self, key: &[u8]) -> u32 {
        let mut hasher = self.hasher.build_hasher();
        hasher.write(key);
        // Linear probing needs bits that are mixed better than the hasher's.
        (hasher.finish().wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32) as u32
    }

    /// Returns the first entry with this hash that `is_key` accepts.
    #[inline]
    pub(super) fn find(&self, hash: u32, mut is_key: impl FnMut(usize) -> bool) -> Option<usize> {
        let mut at = self.home(hash);
        loop {
            let (other, number) = *self.slots.get(at)?;
            let entry = number.checked_sub(1)? as usize;
            if other == hash && is_key(entry) {
                return Some(entry);
            }
            at = (at + 1) & (self.slots.len() - 1);
        }
    }

    pub(super) fn prefetch(&self, hashes: &[u32]) {
        let slots = hashes.iter().filter_map(|hash| self.slots.get(self.home(*hash)));
        black_box(slots.fold(0, |all, (hash, _)| all ^ hash));
    }

    /// Adds the next entry.
    #[inline]
    pub(super) fn push(&mut self, hash: u32) {
        self.len += 1;
        if 2 * self.len as usize > self.slots.len() {
            let larger = vec![(0, 0); (2 * self.slots.len()).max(8)];
            let slots = std::mem::replace(&mut self.slots, larger);
            slots.into_iter().filter(|(_, number)| *number > 0).for_each(|slot| self.put(slot));
        }
        self.put((hash, self.len));
    }

    pub(super) fn clear(&mut self) {
        self.slots.fill((0, 0));
        self.len = 0;
    }

    #[inline]
    fn put(&mut self, slot: (u32, u32)) {
        let (mut at, last) = (self.home(slot.0), self.slots.len() - 1);
        while let Some(other) = self.slots.get_mut(at) {
            if other.1 == 0 {
                *other = slot;
                return;
            }
            at = (at + 1) & last;
        }
    }

    /// The slots are in the order of their hashes, so growing reads and writes memory in order.
    #[inline]
    fn home(&self, hash: u32) -> usize {
        ((u64::from(hash) * self.slots.len() as u64) >> 32) as usize
    }
}
