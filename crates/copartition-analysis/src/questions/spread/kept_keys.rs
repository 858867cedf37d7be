use std::cmp::Reverse;
use std::collections::BinaryHeap;

use hashbrown::DefaultHashBuilder;
use hyperloglockless::HyperLogLog;

use super::answer::HotKey;
use super::heavy_keys::HeavyKeys;
use super::key_counts::{Counted, Hint, KeyCounts};
use crate::digest::digest;
use crate::key::{Shown, ShownKey};

/// The distinct keys. While they fit in memory, all are kept with their records. After that, their
/// number is estimated, the heaviest keys are kept with a guaranteed error, and of the others a
/// sample is kept.
pub(super) struct KeptKeys {
    max_keys: usize,
    max_bytes: usize,
    /// Every key, or a sample: the keys whose digest is below `digest_below`, each with all its
    /// records.
    counts: KeyCounts,
    beyond: Option<Beyond>,
}

/// The hashes of a key.
#[derive(Clone, Copy)]
pub(super) struct KeyHash {
    /// The one in the tables, which nobody can foresee.
    table: u64,
    /// The one that decides whether the key is in the sample: the same in every run. `None` while all
    /// keys are kept.
    sample: Option<u64>,
}

struct Beyond {
    digest_below: u64,
    distinct: HyperLogLog<DefaultHashBuilder>,
    heavy: HeavyKeys,
}

/// If not all keys fit, the sample has one key for this many that would: it nearly fits in the
/// processor's cache.
const SAMPLED: usize = 4;

/// 64 KiB of registers: a standard error of 0.4 %.
const PRECISION: u8 = 16;

/// One heavy key is kept for this many that would fit: they are then in the processor's cache, and
/// their error is still below 128 in a million records.
const HEAVY: usize = 128;

impl KeptKeys {
    pub(super) fn new(max_keys: usize, max_bytes: usize) -> Self {
        let max_keys = max_keys.max(2);
        Self { max_keys, max_bytes, counts: KeyCounts::default(), beyond: None }
    }

    /// Returns the hashes of a key, for the methods below.
    #[inline]
    pub(super) fn hash(&self, key: &[u8]) -> KeyHash {
        let sample = self.beyond.is_some().then(|| digest(key));
        KeyHash { table: self.counts.hash(key), sample }
    }

    /// Looks up the keys that are added next, and returns a hint for each. Heavy keys need none:
    /// they are in the cache.
    pub(super) fn look_up(&self, hashes: &[KeyHash], hints: &mut Vec<Hint>) {
        let below = self.beyond.as_ref().map_or(u64::MAX, |beyond| beyond.digest_below);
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
        if let Some(beyond) = &mut self.beyond {
            // The limit may have been met since the key was hashed.
            let digest = hash.sample.unwrap_or_else(|| digest(key));
            beyond.distinct.insert_hash(digest);
            beyond.heavy.add(key, hash.table, records, partition);
            if digest >= beyond.digest_below {
                return;
            }
        }
        self.counts.add(key, hash.table, hint, records, partition, 0);
        if self.counts.len() > self.max_keys || self.counts.memory() > self.max_bytes {
            self.sample_fewer();
        }
    }

    /// Whether all keys are kept, each with all its records.
    pub(super) fn is_exact(&self) -> bool {
        self.beyond.is_none()
    }

    /// How many distinct keys there are.
    pub(super) fn distinct(&self) -> f64 {
        let kept = self.counts.len() as f64;
        self.beyond.as_ref().map_or(kept, |beyond| beyond.distinct.raw_count().max(kept))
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
        let heavy = self.beyond.as_ref().map_or(0, |beyond| beyond.heavy.counts().records(key));
        self.counts.records(key).max(heavy)
    }

    /// Returns the sum of the squares of all keys' records.
    pub(super) fn squares(&self) -> f64 {
        let square = |key: &Counted<'_>| (key.records as f64).powi(2);
        let Some(beyond) = &self.beyond else {
            return self.counts.iter().map(|key| square(&key)).sum();
        };
        // Every key is counted once: as a heavy one, or as one that the sample stands for.
        let heavy = beyond.heavy.counts();
        let is_heavy = |records: u64| records > beyond.heavy.floor();
        let of_heavy: f64 =
            heavy.iter().filter(|key| is_heavy(key.records)).map(|key| square(&key)).sum();
        let is_light = |key: &Counted<'_>| !is_heavy(heavy.records(key.key));
        let of_light: f64 =
            self.counts.iter().filter(|key| is_light(key)).map(|key| square(&key)).sum();
        of_heavy + of_light * self.scale()
    }

    /// Returns how many keys certainly have more than this many records.
    pub(super) fn above(&self, records: u64) -> u64 {
        self.heaviest().iter().filter(|key| key.records > records).count() as u64
    }

    /// Returns the keys with the most records, most first; equal ones in the order of their bytes.
    pub(super) fn hottest(&self, top: usize, of: u64, shown: &Shown) -> Vec<HotKey> {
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
                share: if of == 0 { 0.0 } else { counted.records as f64 / of as f64 },
                lies_on: counted.partitions.iter().collect(),
                records_at_most: counted.records.saturating_add(counted.unseen),
            })
        });
        hottest.collect()
    }

    fn heaviest(&self) -> &KeyCounts {
        self.beyond.as_ref().map_or(&self.counts, |beyond| beyond.heavy.counts())
    }

    #[cold]
    fn sample_fewer(&mut self) {
        let beyond = self.beyond.get_or_insert_with(|| {
            let mut distinct = HyperLogLog::with_hasher(PRECISION, DefaultHashBuilder::default());
            self.counts.iter().for_each(|key| distinct.insert_hash(digest(key.key)));
            let heavy = (self.max_keys / HEAVY).max(1);
            let heavy = HeavyKeys::of(&self.counts, heavy, self.max_bytes);
            self.max_keys = (self.max_keys / SAMPLED).max(2);
            Beyond { digest_below: u64::MAX / SAMPLED as u64, distinct, heavy }
        });
        beyond.digest_below /= 2;
        let below = beyond.digest_below;
        self.counts.retain(|key| digest(key.key) < below);
    }
}
