//! Finds the keys with the most records when there are too many distinct keys to count them all.
//!
//! [`KeySketch`](super::key_sketch::KeySketch) uses this once it exceeds its limits.

use super::key_counts::{KeyCounts, LookupHint};

/// The keys with the most records, counted in bounded memory and with a bounded error.
///
/// This is the Space-Saving algorithm (Metwally, Agrawal, El Abbadi 2005), except that the lighter
/// half of the tracked keys is evicted at once (Anderson et al. 2017), so that each record needs
/// only one lookup.
///
/// A tracked key has between `records` and `records + max_uncounted` records, and an untracked key
/// has at most [`max_untracked_records`](Self::max_untracked_records). With m keys kept out of N
/// records, that bound is at most N / m: whenever it rises by some amount, at least m tracked keys
/// each have that many records above it, and those records cannot raise it again.
pub(super) struct HeavyHitters {
    /// The tracked keys.
    pub(super) counts: KeyCounts,
    /// The largest number of keys that survive an eviction. The table may grow to twice this.
    max_keys: usize,
    /// The memory use of `counts` above which keys are evicted.
    max_bytes: usize,
    /// An upper bound on the records of any key that is not in `counts`.
    pub(super) max_untracked_records: u64,
}

impl HeavyHitters {
    /// Starts with the heaviest keys of a table that has counted every record so far.
    pub(super) fn from_exact_counts(exact: &KeyCounts, max_keys: usize, max_bytes: usize) -> Self {
        let counts = KeyCounts::with_same_hasher(exact);
        let mut hitters = Self { counts, max_keys, max_bytes, max_untracked_records: 0 };
        hitters.max_untracked_records = hitters.eviction_threshold(exact);

        for counted in exact.iter() {
            if counted.records > hitters.max_untracked_records {
                hitters.counts.add_counted(&counted);
            }
        }
        hitters
    }

    /// Adds records of a key. `hash` is the key's [`KeyCounts::hash`].
    #[inline]
    pub(super) fn add(&mut self, key: &[u8], hash: u64, records: u64, partition: Option<u32>) {
        let max_uncounted = self.max_untracked_records;
        self.counts.add(key, hash, LookupHint::NONE, records, partition, max_uncounted);
        if self.counts.len() > 2 * self.max_keys || self.counts.memory_bytes() > self.max_bytes {
            self.evict_lighter_half();
        }
    }

    #[cold]
    fn evict_lighter_half(&mut self) {
        let threshold = self.eviction_threshold(&self.counts);
        self.max_untracked_records = threshold;
        self.counts.retain(|counted| counted.max_records() > threshold);
    }

    /// Returns the record count that a key of `counts` must exceed to be kept.
    ///
    /// This is the count of the heaviest key to be evicted, so keys that tie with it are evicted
    /// too. The threshold never decreases.
    fn eviction_threshold(&self, counts: &KeyCounts) -> u64 {
        let mut upper_bounds: Vec<u64> =
            counts.iter().map(|counted| counted.max_records()).collect();
        if upper_bounds.is_empty() {
            return self.max_untracked_records;
        }

        let kept_keys = self.max_keys.min(upper_bounds.len() / 2);
        let (_, &mut heaviest_evicted, _) =
            upper_bounds.select_nth_unstable_by(kept_keys, |left, right| right.cmp(left));
        self.max_untracked_records.max(heaviest_evicted)
    }
}
