//! Counts the records of each distinct key in bounded memory.
//!
//! [`KeySketch`] is exact until the keys exceed its limits. It then switches to three summaries:
//!
//! - a HyperLogLog, which estimates the number of distinct keys;
//! - [`HeavyHitters`], which finds the keys with the most records;
//! - a sample of the keys, for all other statistics. A key's digest decides whether it is in the
//!   sample, so a sampled key has all of its records counted.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use hashbrown::DefaultHashBuilder;
use hyperloglockless::HyperLogLog;

use super::heavy_hitters::HeavyHitters;
use super::key_counts::{CountedKey, KeyCounts, LookupHint};
use super::record_counts::fraction;
use super::result::HotKey;
use crate::digest::{DigestSample, digest};
use crate::key::{KeyDisplay, ShownKey};

/// When sampling starts, the key limit is divided by this, so that the sample nearly fits in the
/// CPU cache. The range of sampled digests is divided by it too. A larger divisor makes the
/// estimates noisier.
const SAMPLE_SIZE_DIVISOR: usize = 4;

/// The key limit divided by this is the number of heavy hitters, which then fit in the CPU cache.
/// A larger divisor raises the error bound of a hot key's record count in proportion.
const HEAVY_HITTERS_DIVISOR: usize = 128;

/// The HyperLogLog has 2^16 registers (64 KiB), which gives a standard error of 0.4%.
const HYPERLOGLOG_PRECISION: u8 = 16;

/// The distinct keys of a topic with their record counts: exact if they fit, else summarized.
pub(super) struct KeySketch {
    /// The number of keys in `counts` above which the sample shrinks.
    max_keys: usize,
    /// The memory use of `counts` above which the sample shrinks.
    max_bytes: usize,
    /// The number of heavy hitters that survive an eviction.
    max_heavy_hitters: usize,
    /// The number of calls to [`add`](Self::add), which the distinct keys cannot exceed.
    rows: u64,
    /// Every key, or only the sampled keys once `estimators` is set.
    counts: KeyCounts,
    /// `None` as long as the counts are exact.
    estimators: Option<Estimators>,
}

/// The state that a [`KeySketch`] needs once it no longer keeps every key.
struct Estimators {
    /// The keys that are still counted exactly.
    sample: DigestSample,
    distinct_keys: HyperLogLog<DefaultHashBuilder>,
    heavy_hitters: HeavyHitters,
}

/// The hashes of a key, computed once for both [`KeySketch::prefetch`] and [`KeySketch::add`].
#[derive(Clone, Copy)]
pub(super) struct KeyHashes {
    /// The hash for the hash tables. Its seed is random, so that an input cannot force collisions.
    table_hash: u64,
    /// The digest that decides whether the key is in the sample. It is the same in every run, and
    /// `None` while all keys are kept.
    sample_digest: Option<u64>,
}

impl KeySketch {
    /// Creates an empty sketch that is exact for up to `max_keys` keys in up to `max_bytes`.
    pub(super) fn new(max_keys: usize, max_bytes: usize) -> Self {
        Self::with_shared_limits(max_keys, max_bytes, 1)
    }

    /// Creates one of `sketch_count` empty sketches that share the limits equally.
    ///
    /// The number of heavy hitters is not divided while their table fits in the share, because the
    /// error of a hot key's record count would grow with the number of sketches.
    pub(super) fn with_shared_limits(
        total_keys: usize,
        total_bytes: usize,
        sketch_count: usize,
    ) -> Self {
        let max_keys = (total_keys / sketch_count).max(2);
        Self {
            max_keys,
            max_bytes: total_bytes / sketch_count,
            max_heavy_hitters: (total_keys / HEAVY_HITTERS_DIVISOR).clamp(1, max_keys / 2),
            rows: 0,
            counts: KeyCounts::default(),
            estimators: None,
        }
    }

    /// Computes the hashes that [`prefetch`](Self::prefetch) and [`add`](Self::add) need.
    #[inline]
    pub(super) fn hash(&self, key: &[u8]) -> KeyHashes {
        let sample_digest = if self.is_exact() { None } else { Some(digest(key)) };
        KeyHashes { table_hash: self.counts.hash(key), sample_digest }
    }

    /// Loads the keys that will be added next into the CPU cache, and fills `hints` with one hint
    /// per key. The heavy hitters are not prefetched, because their table stays in the cache.
    pub(super) fn prefetch(&self, key_hashes: &[KeyHashes], hints: &mut Vec<LookupHint>) {
        let sample =
            self.estimators.as_ref().map_or(DigestSample::ALL, |estimators| estimators.sample);
        let table_hashes = key_hashes.iter().map(|hashes| {
            let is_in_sample = hashes.sample_digest.is_none_or(|digest| sample.contains(digest));
            is_in_sample.then_some(hashes.table_hash)
        });
        self.counts.prefetch(table_hashes, hints);
    }

    /// Adds records of a key, and notes their partition if they have one.
    #[inline]
    pub(super) fn add(
        &mut self,
        key: &[u8],
        hashes: KeyHashes,
        hint: LookupHint,
        records: u64,
        partition: Option<u32>,
    ) {
        self.rows += 1;
        if let Some(estimators) = &mut self.estimators {
            // The digest is missing if sampling began after this key was hashed.
            let digest = hashes.sample_digest.unwrap_or_else(|| digest(key));
            estimators.distinct_keys.insert_hash(digest);
            estimators.heavy_hitters.add(key, hashes.table_hash, records, partition);
            if !estimators.sample.contains(digest) {
                return;
            }
        }

        // The `0` is `max_uncounted`, the records that a new entry may have missed. It has missed
        // none, because a key that leaves the sample never comes back.
        self.counts.add(key, hashes.table_hash, hint, records, partition, 0);
        if self.counts.len() > self.max_keys || self.counts.memory_bytes() > self.max_bytes {
            self.shrink_sample();
        }
    }

    /// Returns whether every key is kept, each with all its records.
    pub(super) fn is_exact(&self) -> bool {
        self.estimators.is_none()
    }

    /// Returns the number of input rows that were added.
    pub(super) fn rows(&self) -> u64 {
        self.rows
    }

    /// Returns the number of distinct keys, which is an estimate unless the sketch is exact.
    pub(super) fn distinct_keys(&self) -> f64 {
        let kept_keys = self.counts.len() as f64;
        match &self.estimators {
            Some(estimators) => {
                estimators.distinct_keys.raw_count().clamp(kept_keys, self.rows as f64)
            }
            None => kept_keys,
        }
    }

    /// Returns how many distinct keys each sampled key represents. It is 1 if the sketch is exact.
    pub(super) fn sample_scale(&self) -> f64 {
        match self.counts.len() {
            0 => 1.0,
            kept_keys => self.distinct_keys() / kept_keys as f64,
        }
    }

    /// Returns the sampled keys, which are all keys if the sketch is exact.
    pub(super) fn sample(&self) -> &KeyCounts {
        &self.counts
    }

    /// Returns an upper bound on the record count of the busiest key, which is exact if the sketch
    /// is.
    pub(super) fn max_records_per_key(&self) -> u64 {
        let untracked = self.heavy_hitters().map_or(0, |hitters| hitters.max_untracked_records);
        self.hot_key_candidates().map(|counted| counted.max_records()).fold(untracked, u64::max)
    }

    /// Returns the sum over all keys of the squared record count, estimated unless the sketch is
    /// exact.
    pub(super) fn sum_of_squared_records(&self) -> f64 {
        let square = |counted: CountedKey<'_>| (counted.records as f64).powi(2);
        let Some(Estimators { heavy_hitters, .. }) = &self.estimators else {
            return self.counts.iter().map(square).sum();
        };

        // Heavy keys are summed directly. The sum of the others is extrapolated from the sample,
        // which must therefore leave out the heavy keys.
        let is_heavy = |records: u64| records > heavy_hitters.max_untracked_records;
        let heavy_keys = heavy_hitters.counts.iter().filter(|counted| is_heavy(counted.records));
        let light_keys = self
            .counts
            .iter()
            .filter(|counted| !is_heavy(heavy_hitters.counts.records(counted.key)));

        let heavy_sum: f64 = heavy_keys.map(square).sum();
        let sampled_light_sum: f64 = light_keys.map(square).sum();
        heavy_sum + sampled_light_sum * self.sample_scale()
    }

    /// Counts the keys that certainly have more than `records` records.
    pub(super) fn count_keys_above(&self, records: u64) -> u64 {
        self.hot_key_candidates().filter(|counted| counted.records > records).count() as u64
    }

    /// Returns up to `limit` keys with the most records, in descending order of records. Ties are
    /// ordered by key bytes.
    pub(super) fn hottest_keys(
        &self,
        limit: usize,
        total_records: u64,
        key_display: &KeyDisplay,
    ) -> Vec<HotKey> {
        // `Reverse` puts the key with the fewest records on top, where a hotter key replaces it.
        let mut hottest: BinaryHeap<(Reverse<u64>, &[u8])> = BinaryHeap::new();
        for counted in self.hot_key_candidates() {
            let rank = (Reverse(counted.records), counted.key);
            if hottest.len() < limit {
                hottest.push(rank);
            } else if let Some(mut coldest) = hottest.peek_mut()
                && rank < *coldest
            {
                *coldest = rank;
            }
        }

        hottest
            .into_sorted_vec()
            .into_iter()
            .filter_map(|(_, key)| {
                self.counts.get(key).or_else(|| self.heavy_hitters()?.counts.get(key))
            })
            .map(|counted| HotKey {
                key: ShownKey::new(Some(counted.key), key_display),
                records: counted.records,
                share: fraction(counted.records, total_records),
                // The partitions on which the key has records.
                locations: counted.partitions.iter().collect(),
                records_at_most: counted.max_records(),
            })
            .collect()
    }

    /// Returns each key that has a count: the sampled keys, whose counts are exact, and the other
    /// heavy hitters. If all keys are equally busy, there may be no heavy hitter.
    fn hot_key_candidates(&self) -> impl Iterator<Item = CountedKey<'_>> {
        let heavy_keys = self.heavy_hitters().into_iter().flat_map(|hitters| hitters.counts.iter());
        self.counts.iter().chain(heavy_keys.filter(|heavy| self.counts.get(heavy.key).is_none()))
    }

    fn heavy_hitters(&self) -> Option<&HeavyHitters> {
        self.estimators.as_ref().map(|estimators| &estimators.heavy_hitters)
    }

    /// Drops keys from the sample.
    ///
    /// The first call starts sampling, and keeps about an eighth of the keys: it divides both the
    /// key limit and the range of digests by `SAMPLE_SIZE_DIVISOR`, and then halves that range so
    /// that the sample has room to grow. Each later call keeps about half of the sample.
    #[cold]
    fn shrink_sample(&mut self) {
        let estimators = self.estimators.get_or_insert_with(|| {
            let estimators =
                Estimators::from_exact_counts(&self.counts, self.max_heavy_hitters, self.max_bytes);
            self.max_keys = (self.max_keys / SAMPLE_SIZE_DIVISOR).max(2);
            estimators
        });

        estimators.sample.halve();
        self.counts.retain(|counted| estimators.sample.contains_key(counted.key));
    }
}

impl Estimators {
    /// Initializes the estimators from a table that has counted every record so far.
    fn from_exact_counts(exact: &KeyCounts, max_heavy_hitters: usize, max_bytes: usize) -> Self {
        let mut distinct_keys =
            HyperLogLog::with_hasher(HYPERLOGLOG_PRECISION, DefaultHashBuilder::default());
        for counted in exact.iter() {
            distinct_keys.insert_hash(digest(counted.key));
        }

        let heavy_hitters = HeavyHitters::from_exact_counts(exact, max_heavy_hitters, max_bytes);
        let sample = DigestSample::ALL.scaled_by(1.0 / SAMPLE_SIZE_DIVISOR as f64);
        Self { sample, distinct_keys, heavy_hitters }
    }
}
