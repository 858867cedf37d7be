//! A bounded map that identifies keys by a 64-bit digest, and does not store their bytes.
//!
//! It needs less memory than a [`KeyTable`](super::KeyTable), but cannot list its keys. Like that
//! table's index, it is written by hand because library hash tables cannot prefetch.

use std::hint::black_box;

use super::key_table::{KEYS_PER_PREFETCH, MIN_KEYS_FOR_PREFETCH};
use crate::digest::{DigestSample, digest};

/// The digest of a free slot. A key with this digest is stored as if it had the next one.
const FREE: u64 = 0;

/// The number of slots of a new map, however small its memory limit is.
const MIN_SLOTS: usize = 64;

/// A value for each distinct key. Beyond `max_keys` keys, only a sample of the keys is kept.
#[derive(Clone)]
pub(crate) struct KeyDigestMap<V> {
    max_keys: usize,
    len: usize,
    /// An open-addressing hash table with linear probing, which always has a free slot.
    slots: Vec<(u64, V)>,
    /// The keys that are kept.
    sample: DigestSample,
}

impl<V: Copy + Default> KeyDigestMap<V> {
    /// Creates an empty map that keeps at most `max_keys` keys, in 8 slots for every 7 of them.
    pub(crate) fn new(max_keys: usize) -> Self {
        let slots = vec![(FREE, V::default()); MIN_SLOTS];
        Self { max_keys: max_keys.max(1), len: 0, slots, sample: DigestSample::ALL }
    }

    /// Creates an empty map that grows to about `max_bytes`.
    pub(crate) fn with_memory_limit(max_bytes: usize) -> Self {
        let slots = (max_bytes / size_of::<(u64, V)>()).max(MIN_SLOTS);
        Self::new(slots / 8 * 7)
    }

    pub(crate) fn max_keys(&self) -> usize {
        self.max_keys
    }

    /// Calls `modify` with a key's value, which starts as the default. It does nothing if the key
    /// is outside the sample.
    pub(crate) fn update(&mut self, key: &[u8], modify: impl FnOnce(&mut V)) {
        self.update_by_digest(digest(key), modify);
    }

    /// Updates the value of the key with this [`digest`], as [`update`](Self::update) describes.
    #[inline]
    pub(crate) fn update_by_digest(&mut self, digest: u64, modify: impl FnOnce(&mut V)) {
        if !self.sample.contains(digest) {
            return;
        }
        let digest = digest.max(FREE + 1);
        let position = self.find_position(digest);
        let Some((slot_digest, value)) = self.slots.get_mut(position) else { return };
        self.len += usize::from(*slot_digest == FREE);
        *slot_digest = digest;
        modify(value);

        while self.len > self.max_keys {
            self.halve_sample();
        }
        self.reserve(self.len);
    }

    /// Returns which keys the map keeps if they are added.
    #[inline]
    pub(crate) const fn sample(&self) -> DigestSample {
        self.sample
    }

    /// Returns the position of the slot with this digest, or else of the free slot where it
    /// belongs.
    #[inline]
    fn find_position(&self, digest: u64) -> usize {
        let mut position = self.first_position(digest);
        loop {
            match self.slots.get(position) {
                Some(&(found, _)) if found == digest || found == FREE => return position,
                Some(_) => position += 1,
                None => position = 0,
            }
        }
    }

    /// Returns the position at which probing starts. It comes from the digest's low half, because
    /// the high half selects the sample.
    #[inline]
    fn first_position(&self, digest: u64) -> usize {
        ((u128::from(digest << 32) * self.slots.len() as u128) >> 64) as usize
    }

    /// Puts an entry that the table does not have into a free slot.
    fn place(&mut self, (digest, value): (u64, V)) {
        let position = self.find_position(digest);
        if let Some(slot) = self.slots.get_mut(position) {
            *slot = (digest, value);
        }
    }

    /// Makes room for `key_count` keys in total, so that at most two thirds of the slots are used,
    /// as far as the limit allows.
    #[inline]
    pub(crate) fn reserve(&mut self, key_count: usize) {
        let needed = key_count + key_count / 2;
        // The map briefly holds one key more than its limit, and still needs a free slot then.
        let max_slots = self.max_keys.saturating_add(self.max_keys / 7 + 2);
        if needed > self.slots.len() && self.slots.len() < max_slots {
            let wanted = needed.next_power_of_two();
            // A last small step would move all entries for little gain.
            self.grow(if wanted > max_slots / 2 { max_slots } else { wanted });
        }
    }

    /// Enlarges the table in place, so that the old and the new one never exist together.
    #[cold]
    fn grow(&mut self, slot_count: usize) {
        let old_count = self.slots.len();
        self.slots.reserve_exact(slot_count - old_count);
        self.slots.resize(slot_count, (FREE, V::default()));

        // Nearly every entry moves towards the end, into slots that were already visited. The few
        // others must wait, because their probe sequences may cross slots that are yet to be freed.
        let mut deferred = Vec::new();
        for position in (0..old_count).rev() {
            if let Some((digest, value)) = self.slots.get_mut(position).map(std::mem::take)
                && digest != FREE
            {
                if (position..=self.find_position(digest)).contains(&self.first_position(digest)) {
                    self.place((digest, value));
                } else {
                    deferred.push((digest, value));
                }
            }
        }
        for entry in deferred {
            self.place(entry);
        }
    }

    /// Drops about half of the keys, without allocating.
    #[cold]
    fn halve_sample(&mut self) {
        self.sample.halve();
        self.len = 0;
        // No probe sequence crosses a free slot. Starting at one, each entry therefore moves only
        // into slots that were already visited.
        let start = self.find_position(FREE);
        for position in (start..self.slots.len()).chain(0..start) {
            if let Some((digest, value)) = self.slots.get_mut(position).map(std::mem::take)
                && digest != FREE
                && self.sample.contains(digest)
            {
                self.place((digest, value));
                self.len += 1;
            }
        }
    }

    /// Returns the value of the key with this [`digest`].
    pub(crate) fn get(&self, digest: u64) -> Option<&V> {
        let (found, value) = self.slots.get(self.find_position(digest.max(FREE + 1)))?;
        (*found != FREE).then_some(value)
    }

    /// Returns the digest and the value of each key, in no particular order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (u64, &V)> {
        let used = self.slots.iter().filter(|(digest, _)| *digest != FREE);
        used.map(|(digest, value)| (*digest, value))
    }

    /// Loads the slots of up to [`KEYS_PER_PREFETCH`] keys into the CPU cache. Loading them in one
    /// tight loop lets their cache misses overlap.
    pub(crate) fn prefetch<'a>(&self, keys: impl Iterator<Item = &'a [u8]>) {
        /// In a sparser sample, hashing all keys twice costs more than the few cache misses.
        const MIN_SAMPLING_RATE: f64 = 0.25;
        const CACHE_LINE_BYTES: usize = 64;

        if self.slots.len() < MIN_KEYS_FOR_PREFETCH || self.sample.rate() < MIN_SAMPLING_RATE {
            return;
        }

        let mut positions = [0; KEYS_PER_PREFETCH];
        for (position, digest) in positions.iter_mut().zip(keys.map(digest)) {
            *position = self.first_position(digest) * usize::from(self.sample.contains(digest));
        }
        // In a well-filled table, probing often continues into the next cache line.
        let slots_per_line = CACHE_LINE_BYTES / size_of::<(u64, V)>();
        let positions = positions.iter().flat_map(|first| [*first, first + slots_per_line]);
        // Using the slots' contents keeps the compiler from removing the loads.
        let slots = positions.filter_map(|position| self.slots.get(position));
        black_box(slots.fold(0, |checksum, (digest, _)| checksum ^ digest));
    }

    /// Adds a key with the default value, unless it is already there or outside the sample.
    pub(crate) fn insert(&mut self, key: &[u8]) {
        self.update(key, |_| {});
    }

    /// Counts the keys whose value satisfies `predicate`. The count is exact if all keys were kept,
    /// and is otherwise extrapolated from the sample.
    pub(crate) fn estimate_count(&self, predicate: impl Fn(&V) -> bool) -> usize {
        self.sample.extrapolate(self.iter().filter(|(_, value)| predicate(value)).count())
    }

    /// Removes all keys, and stops sampling.
    pub(crate) fn clear(&mut self) {
        *self = Self::new(self.max_keys);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn count_is_exact_within_the_limit_and_within_five_percent_beyond_it() {
        let (mut exact, mut estimated) = (KeyDigestMap::new(50_000), KeyDigestMap::new(10_000));
        for key in (0..100_000).map(|key| (key % 50_000_u32).to_be_bytes()) {
            exact.update(&key, |(): &mut ()| {});
            estimated.update(&key, |(): &mut ()| {});
        }
        assert_eq!(exact.estimate_count(|()| true), 50_000);
        let count = estimated.estimate_count(|()| true);
        assert!((47_500..52_500).contains(&count), "{count}");
        assert!(estimated.iter().count() <= 10_000);
    }

    #[test]
    fn every_key_in_the_sample_has_all_its_updates() {
        for max_keys in 1..100 {
            let mut map = KeyDigestMap::new(max_keys);
            let keys = || (0..500_u32).map(u32::to_be_bytes);
            for key in keys().chain(keys()) {
                map.update(&key, |updates: &mut u8| *updates += 1);
            }
            for digest in keys().map(|key| digest(&key)) {
                assert_eq!(
                    map.get(digest),
                    map.sample.contains(digest).then_some(&2),
                    "{max_keys}"
                );
            }
        }
    }
}
