use std::hint::black_box;

use super::TableKey;
use super::key_index::KeyIndex;
use crate::digest::digest;

/// A map from record keys to values.
///
/// Memory is bounded: if there are too many keys, or too long ones, those with the smallest digests
/// are kept. The samples of two topics then have the same keys.
#[derive(Clone)]
pub(crate) struct KeyTable<V> {
    /// A plain hash table would take up to three times the memory of its entries while it grows.
    keys: Vec<(TableKey, V)>,
    index: KeyIndex,
    max_keys: usize,
    max_bytes: usize,
    /// How many bytes the keys and their values take.
    bytes: usize,
    /// Only keys whose digest is below this are kept.
    digest_below: u64,
    /// Whether the table has ever exceeded `max_bytes`.
    is_full: bool,
}

/// How many keys [`KeyTable::prefetch`] takes at once.
pub(super) const PREFETCHED_KEYS: usize = 64;

/// A table with fewer keys is in the cache anyway.
pub(super) const CACHED_KEYS: usize = 1 << 15;

/// A value that reports its memory on the heap, so that the table can keep its limit.
pub(crate) trait HeapBytes {
    /// The bytes that an answer needs for each such value, such as its place in a sorted list.
    const RESULT_BYTES: usize = 0;

    fn heap_bytes(&self) -> usize;
}

impl<V: Default + HeapBytes> KeyTable<V> {
    /// The bytes of an entry, with its share of the index while that grows.
    const ENTRY: usize = size_of::<(TableKey, V)>() + 32 + V::RESULT_BYTES;

    /// Starts without keys, and keeps at most `max_keys` in at most `max_bytes`.
    pub(crate) fn new(max_keys: usize, max_bytes: usize) -> Self {
        let (keys, index) = Default::default();
        let max_keys = max_keys.min(KeyIndex::MOST);
        Self { keys, index, max_keys, max_bytes, bytes: 0, digest_below: u64::MAX, is_full: false }
    }

    /// Calls `change` with the value of a key; not if the key is not in the sample.
    pub(crate) fn update(&mut self, key: &[u8], change: impl FnOnce(&mut V)) {
        if !self.is_in_sample(key) {
            return;
        }
        let hash = self.index.hash(key);
        let at = self.find(hash, key).unwrap_or_else(|| {
            let key = TableKey::from(key);
            self.bytes += Self::ENTRY + allocated(key.heap_bytes());
            self.index.push(hash);
            self.keys.push((key, V::default()));
            self.keys.len() - 1
        });
        let Some((_, value)) = self.keys.get_mut(at) else { return };
        let before = allocated(value.heap_bytes());
        change(value);
        self.bytes = self.bytes + allocated(value.heap_bytes()) - before;
        if self.is_over_limit() {
            self.is_full |= self.bytes > self.max_bytes;
            self.shrink_sample();
        }
    }

    /// Brings the entries of the next few keys into the processor's cache. In a large table each look-up
    /// waits for memory two or three times, and here these waits overlap.
    pub(crate) fn prefetch<'a>(&self, keys: impl Iterator<Item = &'a [u8]>) {
        if self.keys.len() < CACHED_KEYS {
            return;
        }
        let (mut hashes, mut held) = ([0; PREFETCHED_KEYS], 0);
        for key in keys.take(PREFETCHED_KEYS) {
            if let Some(hash) = hashes.get_mut(held) {
                *hash = self.index.hash(key);
            }
            // A key outside the sample is overwritten by the next one, which avoids a branch.
            held += usize::from(self.is_in_sample(key));
        }
        let hashes = hashes.get(..held).unwrap_or_default();
        self.index.prefetch(hashes);
        let mut entries = [None; PREFETCHED_KEYS];
        for (entry, hash) in entries.iter_mut().zip(hashes) {
            *entry = self.index.find(*hash, |_| true).and_then(|at| self.keys.get(at));
        }
        for (key, value) in entries.into_iter().flatten() {
            let key = key.bytes();
            black_box((key.first().copied(), key.last().copied(), value.heap_bytes()));
        }
    }

    #[inline]
    fn find(&self, hash: u32, key: &[u8]) -> Option<usize> {
        let is_key = |(other, _): &(TableKey, V)| other.bytes() == key;
        self.index.find(hash, |at| self.keys.get(at).is_some_and(is_key))
    }

    /// Whether it has half of the keys, or of the bytes, that it may have.
    pub(crate) fn is_half_full(&self) -> bool {
        self.keys.len() >= self.max_keys / 2 || self.bytes >= self.max_bytes / 2
    }

    fn is_over_limit(&self) -> bool {
        self.keys.len() > self.max_keys || self.bytes > self.max_bytes
    }

    #[cold]
    fn shrink_sample(&mut self) {
        while self.is_over_limit() {
            self.digest_below = match self.digest_below {
                u64::MAX => 1 << 63,
                below => below / 2,
            };
            let below = self.digest_below;
            self.keys.retain(|(key, _)| digest(key.bytes()) < below);
            let size = |(key, value): &(TableKey, V)| {
                Self::ENTRY + allocated(key.heap_bytes()) + allocated(value.heap_bytes())
            };
            self.bytes = self.keys.iter().map(size).sum();
        }
        self.index.clear();
        for (key, _) in &self.keys {
            self.index.push(self.index.hash(key.bytes()));
        }
    }

    /// Whether some keys were left out.
    pub(crate) fn is_sampled(&self) -> bool {
        self.digest_below != u64::MAX
    }

    /// Whether some keys were left out because they needed too much memory.
    pub(crate) fn is_memory_full(&self) -> bool {
        self.is_full
    }

    /// Which share of all keys is kept.
    pub(crate) fn sampling_rate(&self) -> f64 {
        self.digest_below as f64 / u64::MAX as f64
    }

    /// Whether a key would be kept.
    pub(crate) fn is_in_sample(&self, key: &[u8]) -> bool {
        !self.is_sampled() || digest(key) < self.digest_below
    }

    /// The number of keys that were kept.
    pub(crate) fn len(&self) -> usize {
        self.keys.len()
    }

    pub(crate) fn get(&self, key: &[u8]) -> Option<&V> {
        Some(&self.keys.get(self.find(self.index.hash(key), key)?)?.1)
    }

    /// The keys that were kept, in the order in which they were first seen.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&[u8], &V)> {
        self.keys.iter().map(|(key, value)| (key.bytes(), value))
    }
}

/// How much memory an allocator takes for so many bytes.
fn allocated(bytes: usize) -> usize {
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
    fn keys_and_values_stay_within_their_memory() {
        const MOST: usize = 1 << 20;
        let mut table: KeyTable<Vec<u8>> = KeyTable::new(usize::MAX, MOST);
        for number in 0..3000_usize {
            // Long keys, then long values.
            let key = number.to_string().into_bytes().repeat(if number < 1500 { 500 } else { 1 });
            table.update(&key, |value| value.resize(if number < 1500 { 0 } else { 2000 }, 0));
            let bytes: usize = table.iter().map(|(key, value)| key.len() + value.len()).sum();
            assert!(bytes <= MOST, "{bytes}");
        }
        assert!(table.is_memory_full() && table.len() > 100, "{}", table.len());
        // A key in the sample has all that was added to it.
        assert!(
            table.iter().all(|(key, value)| value.len() == if key.len() > 4 { 0 } else { 2000 })
        );
    }
}
