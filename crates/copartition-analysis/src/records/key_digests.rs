//! A bounded map that identifies keys by a 64-bit digest, and does not store their bytes.
//!
//! `verify` and `watch` use it to count distinct keys. It needs less memory than a
//! [`KeyTable`](super::KeyTable), but cannot list its keys.

use std::hint::black_box;

use hashbrown::HashMap;

use super::key_table::{KEYS_PER_PREFETCH, MIN_KEYS_FOR_PREFETCH};
use crate::digest::digest;

/// A value for each distinct key. Beyond `max_keys` keys, only a sample of the keys is kept.
pub(crate) struct KeyDigestMap<V> {
    max_keys: usize,
    values: HashMap<u64, V>,
    /// A key is in the sample if its digest starts with at least this many zero bits. So the sample
    /// has one key in 2^`min_leading_zeros`.
    min_leading_zeros: u32,
}

impl<V: Default> KeyDigestMap<V> {
    /// Creates an empty map that keeps at most `max_keys` keys.
    pub(crate) fn new(max_keys: usize) -> Self {
        Self { max_keys, values: HashMap::new(), min_leading_zeros: 0 }
    }

    pub(crate) fn max_keys(&self) -> usize {
        self.max_keys
    }

    /// Calls `modify` with a key's value, which starts as the default. It does nothing if the key
    /// is outside the sample.
    pub(crate) fn update(&mut self, key: &[u8], modify: impl FnOnce(&mut V)) {
        let digest = digest(key);
        if digest.leading_zeros() < self.min_leading_zeros {
            return;
        }
        modify(self.values.entry(digest).or_default());

        // Halve the sample until it fits.
        while self.values.len() > self.max_keys {
            self.min_leading_zeros += 1;
            self.values.retain(|digest, _| digest.leading_zeros() >= self.min_leading_zeros);
        }
    }

    /// Loads the entries of up to [`KEYS_PER_PREFETCH`] keys into the CPU cache. Looking them up in
    /// one tight loop lets their cache misses overlap.
    pub(crate) fn prefetch<'a>(&self, keys: impl Iterator<Item = &'a [u8]>) {
        if self.values.len() < MIN_KEYS_FOR_PREFETCH {
            return;
        }

        let mut digests = [0; KEYS_PER_PREFETCH];
        let mut sampled_count = 0;
        for digest in keys.take(KEYS_PER_PREFETCH).map(digest) {
            if let Some(slot) = digests.get_mut(sampled_count) {
                *slot = digest;
            }
            // A key outside the sample is overwritten by the next one, which avoids a branch.
            sampled_count += usize::from(digest.leading_zeros() >= self.min_leading_zeros);
        }

        let sampled_digests = digests.iter().take(sampled_count);
        black_box(sampled_digests.filter(|digest| self.values.contains_key(*digest)).count());
    }

    /// Adds a key with the default value, unless it is already there or outside the sample.
    pub(crate) fn insert(&mut self, key: &[u8]) {
        self.update(key, |_| {});
    }

    /// Counts the keys whose value satisfies `predicate`. The count is exact if all keys were kept,
    /// and is otherwise extrapolated from the sample.
    pub(crate) fn estimate_count(&self, predicate: impl Fn(&V) -> bool) -> usize {
        self.values.values().filter(|value| predicate(value)).count() << self.min_leading_zeros
    }

    /// Removes all keys, and stops sampling.
    pub(crate) fn clear(&mut self) {
        self.values.clear();
        self.min_leading_zeros = 0;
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
        assert!(estimated.values.len() <= 10_000);
    }
}
