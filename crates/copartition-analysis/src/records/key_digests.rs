use std::hint::black_box;

use hashbrown::HashMap;

use super::key_table::{CACHED_KEYS, PREFETCHED_KEYS};
use crate::digest::digest;

/// A value for each distinct key, by a digest of the key. With more than `most` keys, those of a sample.
pub(crate) struct KeyDigestMap<V> {
    most: usize,
    values: HashMap<u64, V>,
    /// Only digests that start with this many zeros are kept.
    zeros: u32,
}

impl<V: Default> KeyDigestMap<V> {
    pub(crate) fn new(most: usize) -> Self {
        Self { most, values: HashMap::new(), zeros: 0 }
    }

    pub(crate) fn max_keys(&self) -> usize {
        self.most
    }

    /// Changes the value of a key, at first the default; nothing for a key outside the sample.
    pub(crate) fn update(&mut self, key: &[u8], change: impl FnOnce(&mut V)) {
        let digest = digest(key);
        if digest.leading_zeros() < self.zeros {
            return;
        }
        change(self.values.entry(digest).or_default());
        while self.values.len() > self.most {
            self.zeros += 1;
            self.values.retain(|digest, _| digest.leading_zeros() >= self.zeros);
        }
    }

    /// Looks up the next few keys, only to bring their entries into the processor's cache. In this
    /// short loop the waits for memory overlap.
    pub(crate) fn prefetch<'a>(&self, keys: impl Iterator<Item = &'a [u8]>) {
        if self.values.len() < CACHED_KEYS {
            return;
        }
        let (mut digests, mut held) = ([0; PREFETCHED_KEYS], 0);
        for digest in keys.take(PREFETCHED_KEYS).map(digest) {
            if let Some(place) = digests.get_mut(held) {
                *place = digest;
            }
            // A key outside the sample is overwritten by the next one, which avoids a branch.
            held += usize::from(digest.leading_zeros() >= self.zeros);
        }
        black_box(digests.iter().take(held).filter(|it| self.values.contains_key(*it)).count());
    }

    /// Adds a key, and returns whether it is new and in the sample.
    pub(crate) fn insert(&mut self, key: &[u8]) -> bool {
        let before = self.values.len();
        self.update(key, |_| {});
        self.values.len() != before
    }

    /// Returns how many keys have such a value: an estimate if the keys are a sample.
    pub(crate) fn estimate_count(&self, has: impl Fn(&V) -> bool) -> usize {
        self.values.values().filter(|value| has(value)).count() << self.zeros
    }

    pub(crate) fn clear(&mut self) {
        self.values.clear();
        self.zeros = 0;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distinct_keys_are_counted_exactly_or_estimated() {
        let (mut exact, mut estimated) = (KeyDigestMap::new(50_000), KeyDigestMap::new(10_000));
        for key in (0..100_000).map(|key| (key % 50_000_u32).to_be_bytes()) {
            exact.update(&key, |(): &mut ()| {});
            estimated.update(&key, |(): &mut ()| {});
        }
        assert_eq!(exact.estimate_count(|()| true), 50_000);
        let count = estimated.estimate_count(|()| true);
        assert!((47_500..52_500).contains(&count), "{count}");
        assert!(estimated.values.len() <= 10_000);
    }
}
