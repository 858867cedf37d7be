use std::cmp::Reverse;
use std::collections::BinaryHeap;

use hashbrown::DefaultHashBuilder;
use hyperloglockless::HyperLogLog;

use super::heavy_hitters::HeavyKeys;
use super::key_counts::{Counted, Hint, KeyCounts};
use super::result::HotKey;
use crate::digest::digest;
use crate::key::{KeyDisplay, ShownKey};

/// The distinct keys. While they fit in memory, all are kept with their records. After that, their
/// number is estimated, the heaviest keys are kept with a guaranteed error, and of the others a
/// sample is kept.
pub(super) struct KeptKeys {
    max_keys: usize,
    max_bytes: usize,
    /// Every key, or a sample: the keys whose digest is below `digest_below`, each with all its
    /// records.
    counts: KeyCounts,
    estimates: Option<Estimates>,
}

/// The hashes of a key.
#[derive(Clone, Copy)]
pub(super) struct KeyHash {
    /// The hash for the tables. Its seed is random, so that an input cannot force collisions.
    table: u64,
    /// The digest that decides whether the key is in the sample. It is the same in every run, and
    /// `None` while all keys are kept.
    sample: Option<u64>,
}

/// Replaces the exact counts once the keys no longer fit in memory.
struct Estimates {
    digest_below: u64,
    distinct: HyperLogLog<DefaultHashBuilder>,
    heavy: HeavyKeys,
}

/// The sample has at most `max_keys` divided by this, so that it nearly fits in the CPU's cache.
const SAMPLE_DIVISOR: usize = 4;

/// 64 KiB of registers: a standard error of 0.4 %.
const PRECISION: u8 = 16;

/// `max_keys` divided by this is the number of heavy keys, which then fit in the CPU's cache.
const HEAVY_DIVISOR: usize = 128;

impl KeptKeys {
    pub(super) fn new(max_keys: usize, max_bytes: usize) -> Self {
        let max_keys = max_keys.max(2);
        Self { max_keys, max_bytes, counts: KeyCounts::default(), estimates: None }
    }

    /// Returns the hashes of a key, for the methods below.
    #[inline]
    pub(super) fn hash(&self, key: &[u8]) -> KeyHash {
        let sample = self.estimates.is_some().then(|| digest(key));
        KeyHash { table: self.counts.hash(key), sample }
    }

    /// Looks up the keys that are added next, and returns a hint for each. Heavy keys need none:
    /// they are in the cache.
    pub(super) fn look_up(&self, hashes: &[KeyHash], hints: &mut Vec<Hint>) {
        let below = self.estimates.as_ref().map_or(u64::MAX, |estimates| estimates.digest_below);
        let is_kept = |hash: &KeyHash| hash.sample.is_none_or(|sample| sample < below);
        let hashes = hashes.iter().map(|hash| is_kept(hash).then_some(hash.table));
        self.counts.look_up(hashes, hints);
    }

    #[inline]
    pub(super) fn add(
        &mut self,
        key: &[u8],
        hash: KeyHash,
        hint: Hint,
        records: u64,
        partition: Option<u32>,
    ) {
        if let Some(estimates) = &mut self.estimates {
            // The digest is missing if sampling began after this key was hashed.
            let digest = hash.sample.unwrap_or_else(|| digest(key));
            estimates.distinct.insert_hash(digest);
            estimates.heavy.add(key, hash.table, records, partition);
            if digest >= estimates.digest_below {
                return;
            }
        }
        self.counts.add(key, hash.table, hint, records, partition, 0);
        if self.counts.len() > self.max_keys || self.counts.memory() > self.max_bytes {
            self.halve_sample();
        }
    }

    /// Whether all keys are kept, each with all its records.
    pub(super) fn is_exact(&self) -> bool {
        self.estimates.is_none()
    }

    /// How many distinct keys there are.
    pub(super) fn distinct(&self) -> f64 {
        let kept = self.counts.len() as f64;
        self.estimates.as_ref().map_or(kept, |estimates| estimates.distinct.raw_count().max(kept))
    }

    /// How many keys each key of the sample stands for; 1 if all are kept.
    pub(super) fn scale(&self) -> f64 {
        match self.counts.len() {
            0 => 1.0,
            kept => self.distinct() / kept as f64,
        }
    }

    /// All keys, or a sample of them.
    pub(super) fn sample(&self) -> &KeyCounts {
        &self.counts
    }

    /// Returns the least number of records that a key has.
    pub(super) fn records(&self, key: &[u8]) -> u64 {
        let heavy =
            self.estimates.as_ref().map_or(0, |estimates| estimates.heavy.counts.records(key));
        self.counts.records(key).max(heavy)
    }

    /// Returns the sum of the squares of all keys' records.
    pub(super) fn squares(&self) -> f64 {
        let square = |key: Counted<'_>| (key.records as f64).powi(2);
        let Some(estimates) = &self.estimates else {
            return self.counts.iter().map(square).sum();
        };
        // Every key is counted once: as a heavy one, or as one that the sample stands for.
        let heavy = &estimates.heavy.counts;
        let is_heavy = |records: u64| records > estimates.heavy.floor;
        let of_heavy: f64 = heavy.iter().filter(|key| is_heavy(key.records)).map(square).sum();
        let is_light = |key: &Counted<'_>| !is_heavy(heavy.records(key.key));
        let of_light: f64 = self.counts.iter().filter(is_light).map(square).sum();
        of_heavy + of_light * self.scale()
    }

    /// Returns how many keys certainly have more than this many records.
    pub(super) fn above(&self, records: u64) -> u64 {
        self.heaviest().iter().filter(|key| key.records > records).count() as u64
    }

    /// Returns the keys with the most records, most first; equal ones in the order of their bytes.
    pub(super) fn hottest(&self, top: usize, all_records: u64, shown: &KeyDisplay) -> Vec<HotKey> {
        // The heap's first is the lightest.
        let mut heap: BinaryHeap<(Reverse<u64>, &[u8])> = BinaryHeap::new();
        let keys = self.heaviest();
        for counted in keys.iter() {
            let key = (Reverse(counted.records), counted.key);
            if heap.len() < top {
                heap.push(key);
            } else if let Some(mut lightest) = heap.peek_mut().filter(|lightest| key < **lightest) {
                *lightest = key;
            }
        }
        let hottest = heap.into_sorted_vec().into_iter().filter_map(|(_, key)| {
            let counted = keys.get(key)?;
            Some(HotKey {
                key: ShownKey::new(Some(key), shown),
                records: counted.records,
                share: if all_records == 0 {
                    0.0
                } else {
                    counted.records as f64 / all_records as f64
                },
                lies_on: counted.partitions.iter().collect(),
                records_at_most: counted.records.saturating_add(counted.unseen),
            })
        });
        hottest.collect()
    }

    fn heaviest(&self) -> &KeyCounts {
        self.estimates.as_ref().map_or(&self.counts, |estimates| &estimates.heavy.counts)
    }

    #[cold]
    fn halve_sample(&mut self) {
        let estimates = self.estimates.get_or_insert_with(|| {
            let mut distinct = HyperLogLog::with_hasher(PRECISION, DefaultHashBuilder::default());
            self.counts.iter().for_each(|key| distinct.insert_hash(digest(key.key)));
            let heavy = (self.max_keys / HEAVY_DIVISOR).max(1);
            let heavy = HeavyKeys::from_exact_counts(&self.counts, heavy, self.max_bytes);
            self.max_keys = (self.max_keys / SAMPLE_DIVISOR).max(2);
            Estimates { digest_below: u64::MAX / SAMPLE_DIVISOR as u64, distinct, heavy }
        });
        estimates.digest_below /= 2;
        let below = estimates.digest_below;
        self.counts.retain(|key| digest(key.key) < below);
    }
}
