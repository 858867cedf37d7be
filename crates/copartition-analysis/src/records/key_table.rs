//! A map from record keys to values, which switches to a sample of the keys when it gets too large.
//!
//! Analyses such as `ObservedTopic` keep their per-key state in it. A key's digest decides whether
//! it is in the sample, and the sample only ever shrinks. So a key that is in the table at the end
//! has received all of its updates.

use std::hint::black_box;

use super::key_index::KeyIndex;
use super::table_key::TableKey;
use crate::digest::DigestSample;

/// The largest number of keys that one call to [`KeyTable::prefetch`] handles.
pub(crate) const KEYS_PER_PREFETCH: usize = 64;

/// The number of keys from which a table is prefetched. A smaller one is in the CPU cache anyway.
pub(super) const MIN_KEYS_FOR_PREFETCH: usize = 1 << 15;

/// The memory that is budgeted for the index per entry, including the old slots while it grows.
const INDEX_BYTES_PER_ENTRY: usize = 32;

/// A map from record keys to values, in bounded memory.
///
/// If the keys are too many or too large, only a [`DigestSample`] of them is kept.
#[derive(Clone)]
pub(crate) struct KeyTable<V> {
    /// The entries in insertion order. They are outside the index, because a plain hash table needs
    /// up to three times the memory of its entries while it grows.
    entries: Vec<(TableKey, V)>,
    index: KeyIndex,
    max_keys: usize,
    max_bytes: usize,
    /// The estimated memory use of all entries.
    used_bytes: usize,
    /// The keys that are kept.
    sample: DigestSample,
    /// Whether `used_bytes` has ever exceeded `max_bytes`.
    has_exceeded_max_bytes: bool,
}

/// A value that reports its heap memory, so that a [`KeyTable`] can stay within its limit.
pub(crate) trait HeapBytes {
    /// The memory to reserve per value for building the result, such as an element of a sorted
    /// list.
    const RESULT_BYTES: usize = 0;

    /// Returns the size of the value's heap allocation.
    fn heap_bytes(&self) -> usize;
}

impl<V: Default + HeapBytes> KeyTable<V> {
    /// The memory use of one entry, without the heap allocations of its key and its value.
    const BYTES_PER_ENTRY: usize =
        size_of::<(TableKey, V)>() + INDEX_BYTES_PER_ENTRY + V::RESULT_BYTES;

    /// Creates an empty table that keeps at most `max_keys` keys in at most `max_bytes`.
    pub(crate) fn new(max_keys: usize, max_bytes: usize) -> Self {
        Self {
            entries: Vec::new(),
            index: KeyIndex::default(),
            max_keys: max_keys.min(KeyIndex::MAX_ENTRIES),
            max_bytes,
            used_bytes: 0,
            sample: DigestSample::ALL,
            has_exceeded_max_bytes: false,
        }
    }

    /// Calls `modify` with a key's value, which starts as the default. It does nothing if the key
    /// is outside the sample.
    pub(crate) fn update(&mut self, key: &[u8], modify: impl FnOnce(&mut V)) {
        self.update_without_shrinking(key, modify);
        if self.is_over_limit() {
            self.shrink_sample();
        }
    }

    /// Updates a key's value like [`update`](Self::update), but drops no key. If the table [is over
    /// its limit](Self::is_over_limit) afterwards, the caller can still read all keys, and must
    /// then shrink or discard the table.
    #[inline]
    pub(crate) fn update_without_shrinking(&mut self, key: &[u8], modify: impl FnOnce(&mut V)) {
        if !self.sample.contains_key(key) {
            return;
        }

        let hash = self.index.hash(key);
        let entry_index = self.find(hash, key).unwrap_or_else(|| self.push_entry(hash, key));
        let Some((_, value)) = self.entries.get_mut(entry_index) else { return };

        let bytes_before = allocation_size(value.heap_bytes());
        modify(value);
        self.used_bytes = self.used_bytes + allocation_size(value.heap_bytes()) - bytes_before;
    }

    /// Loads the entries of up to [`KEYS_PER_PREFETCH`] keys into the CPU cache.
    ///
    /// In a large table, each lookup has two or three cache misses. Performing each step for all
    /// keys before the next step lets those misses overlap.
    pub(crate) fn prefetch<'a>(&self, keys: impl Iterator<Item = &'a [u8]>) {
        if self.entries.len() < MIN_KEYS_FOR_PREFETCH {
            return;
        }

        let mut hashes = [0; KEYS_PER_PREFETCH];
        let mut sampled_count = 0;
        for key in keys.take(KEYS_PER_PREFETCH) {
            if let Some(hash) = hashes.get_mut(sampled_count) {
                *hash = self.index.hash(key);
            }
            // A key outside the sample is overwritten by the next one, which avoids a branch.
            sampled_count += usize::from(self.sample.contains_key(key));
        }
        let hashes = hashes.get(..sampled_count).expect("there is at most one hash per key");

        // Load the index slots, and find each key's probable entry without comparing key bytes.
        self.index.prefetch(hashes);
        let mut entries = [None; KEYS_PER_PREFETCH];
        for (entry, hash) in entries.iter_mut().zip(hashes) {
            *entry = self.index.find(*hash, |_| true).and_then(|index| self.entries.get(index));
        }

        // Load the entries and both ends of their keys.
        for (key, value) in entries.into_iter().flatten() {
            let key = key.bytes();
            black_box((key.first().copied(), key.last().copied(), value.heap_bytes()));
        }
    }

    /// Returns the index of a key's entry.
    #[inline]
    fn find(&self, hash: u32, key: &[u8]) -> Option<usize> {
        let has_key = |(entry_key, _): &(TableKey, V)| entry_key.bytes() == key;
        self.index.find(hash, |entry_index| self.entries.get(entry_index).is_some_and(has_key))
    }

    /// Adds an entry with the default value for a new key, and returns the entry's index.
    #[inline]
    fn push_entry(&mut self, hash: u32, key: &[u8]) -> usize {
        let key = TableKey::from(key);
        self.used_bytes += Self::BYTES_PER_ENTRY + allocation_size(key.heap_bytes());
        self.index.push(hash);
        if self.entries.len() == self.entries.capacity() {
            self.grow_entries();
        }
        self.entries.push((key, V::default()));
        self.entries.len() - 1
    }

    /// Doubles the room for entries, but not beyond the first entry that exceeds the limits.
    #[cold]
    fn grow_entries(&mut self) {
        let len = self.entries.len();
        let max_len = self.max_keys.min(self.max_bytes / Self::BYTES_PER_ENTRY);
        self.entries.reserve_exact(len.min(max_len.saturating_sub(len)) + 1);
    }

    /// Lowers the limit on the number of keys to one per `bytes_per_key` of the memory limit. The
    /// caller must then [shrink the sample](Self::shrink_sample).
    pub(crate) fn limit_keys(&mut self, bytes_per_key: usize) {
        self.max_keys = self.max_keys.min(self.max_bytes / bytes_per_key);
    }

    /// Returns whether the table has too many keys, or uses too much memory.
    pub(crate) fn is_over_limit(&self) -> bool {
        self.entries.len() > self.max_keys || self.used_bytes > self.max_bytes
    }

    /// Halves the sampling rate until the table is within its limits, and rebuilds the index.
    #[cold]
    pub(crate) fn shrink_sample(&mut self) {
        self.has_exceeded_max_bytes |= self.used_bytes > self.max_bytes;
        let entry_bytes = |(key, value): &(TableKey, V)| {
            Self::BYTES_PER_ENTRY
                + allocation_size(key.heap_bytes())
                + allocation_size(value.heap_bytes())
        };
        while self.is_over_limit() {
            self.sample.halve();
            // No sample is small enough to drop a key whose digest is 0.
            let has_keys = self.sample.rate() > 0.0;
            self.entries.retain(|(key, _)| has_keys && self.sample.contains_key(key.bytes()));
            self.used_bytes = self.entries.iter().map(entry_bytes).sum();
        }

        self.index.clear();
        for (key, _) in &self.entries {
            self.index.push(self.index.hash(key.bytes()));
        }
    }

    /// Lowers the memory limit to `max_bytes`, and frees the memory of the keys that no longer fit.
    ///
    /// Before that, it calls `summarize` with all entries, and returns the result. The index is
    /// already freed then, which makes room for the summary.
    pub(crate) fn shrink_to<T>(
        &mut self,
        max_bytes: usize,
        summarize: impl FnOnce(&[(TableKey, V)]) -> T,
    ) -> T {
        self.index = KeyIndex::default();
        let summary = summarize(&self.entries);

        let has_exceeded_max_bytes =
            self.has_exceeded_max_bytes || self.used_bytes > self.max_bytes;
        self.max_bytes = self.max_bytes.min(max_bytes);
        self.shrink_sample();
        self.entries.shrink_to_fit();
        self.has_exceeded_max_bytes = has_exceeded_max_bytes;
        summary
    }

    /// Returns whether the table keeps only a sample of the keys.
    pub(crate) fn is_sampled(&self) -> bool {
        !self.sample.is_complete()
    }

    /// Returns whether keys were dropped because of the memory limit, as opposed to the key limit.
    pub(crate) fn is_memory_full(&self) -> bool {
        self.has_exceeded_max_bytes
    }

    /// Returns which keys the table keeps if they are added.
    #[inline]
    pub(crate) const fn sample(&self) -> DigestSample {
        self.sample
    }

    /// Returns the number of keys in the table.
    pub(crate) fn len(&self) -> usize {
        self.entries.len()
    }

    /// Returns a key's value, or `None` if the key was never added or is outside the sample.
    pub(crate) fn get(&self, key: &[u8]) -> Option<&V> {
        let entry_index = self.find(self.index.hash(key), key)?;
        self.entries.get(entry_index).map(|(_, value)| value)
    }

    /// Returns the keys and their values, in the order in which the keys were first seen.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&[u8], &V)> + Clone {
        self.entries.iter().map(|(key, value)| (key.bytes(), value))
    }
}

/// Estimates the memory that an allocation uses: its size plus an 8-byte header, rounded up to 16.
fn allocation_size(bytes: usize) -> usize {
    if bytes == 0 { 0 } else { (bytes + 8).next_multiple_of(16) }
}

#[cfg(test)]
mod tests {
    use super::*;

    impl HeapBytes for Vec<u8> {
        fn heap_bytes(&self) -> usize {
            self.capacity()
        }
    }

    #[test]
    fn large_keys_and_values_are_sampled_to_stay_within_the_memory_limit() {
        const MAX_BYTES: usize = 1 << 20;
        let mut table: KeyTable<Vec<u8>> = KeyTable::new(usize::MAX, MAX_BYTES);
        for number in 0..3000_usize {
            // The first half has long keys, and the second half has long values.
            let (key_repeats, value_len) = if number < 1500 { (500, 0) } else { (1, 2000) };
            let key = number.to_string().into_bytes().repeat(key_repeats);
            table.update(&key, |value| value.resize(value_len, 0));

            let bytes: usize = table.iter().map(|(key, value)| key.len() + value.len()).sum();
            assert!(bytes <= MAX_BYTES, "{bytes}");
        }
        assert!(table.is_memory_full() && table.len() > 100, "{}", table.len());

        // Every key that remains in the sample has its complete value.
        for (key, value) in table.iter() {
            let is_long_key = key.len() > 4;
            assert_eq!(value.len(), if is_long_key { 0 } else { 2000 });
        }
    }
}
