use copartition::{PartitionCount, Placement, Resolved};

use super::SimulatedAssigner;
use super::key_counts::Hint;
use super::key_health::{FormCounts, KeyStatistics, findings};
use super::key_sketch::{KeptKeys, KeyHash};
use super::key_weight::KeyWeight;
use super::load_pattern::LoadPattern;
use super::offset_gaps::Offsets;
use super::record_counter::RecordCounter;
use super::result::{FullestPartition, KeyTotals, KeylessLoad, PartitionLoad, Spread};
use super::time_range::Times;
use super::uniformity_test::HashChance;
use crate::answer::SCHEMA_VERSION;
use crate::error::Error;
use crate::forms::{InternalKeyLayout, NumberRanges};
use crate::key::{HashedForm, KeyDisplay, NULL_LIKE_TEXTS};
use crate::limits::DEFAULT_KEY_MEMORY;
use crate::records::{BatchPlacements, LineError, Record, RecordSource, for_each_batch};

/// A topic looks compacted if this share of its keys has one record. It is below 1, because
/// compaction leaves the newest records alone.
const LEAST_SINGLE_SHARE: f64 = 0.95;
/// This share of the offsets must be missing too. Smaller gaps may be the markers of transactions.
const LEAST_GONE: f64 = 0.05;
/// With fewer records nothing is known about a topic.
const LEAST_ROWS: u64 = 20;

/// How many keys are looked up at once: their data stays in the first-level cache.
const KEYS_PER_LOOKUP: usize = 64;

/// Counts the records and the keys of each partition, and which keys are hot.
///
/// Memory is bounded: [`MAX_KEYS`](Self::MAX_KEYS) distinct keys are counted exactly, in at most
/// [`DEFAULT_KEY_MEMORY`]. Of more, their number is an estimate (HyperLogLog,
/// with a standard error of 0.4 %), the hot keys have a guaranteed error (Space-Saving: at most 128
/// in `MAX_KEYS` of all records), and all other numbers about keys come from a sample.
///
/// ```
/// use copartition::{PartitionCount, resolve};
/// use copartition_input::{ReadOptions, InputFormat, open};
/// use copartition_analysis::{KeyDisplay, SimulatedAssigner, SpreadCounter};
///
/// let (java, n) = (resolve("java")?, PartitionCount::try_from(6)?);
/// let mut counter = SpreadCounter::new(&java, n, SimulatedAssigner::Apart, 0)?;
/// let keys = Box::new(&b"user-1\nuser-2\nuser-3\nuser-1\n"[..]);
/// let mut lines = open(InputFormat::Lines, "keys.txt", keys, &ReadOptions::default())?;
/// counter.read_source(lines.as_mut())?;
///
/// let spread = counter.to_result(1, &KeyDisplay::default());
/// assert_eq!(spread.per_partition[2].records, 3);
/// assert_eq!(spread.per_partition[2].keys, 2);
/// assert_eq!(spread.hot_keys[0].key.to_text(), "user-1");
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
pub struct SpreadCounter {
    records: RecordCounter,
    /// The bytes of each partition, and its records that no key has placed.
    loads: Vec<Load>,
    keys: KeptKeys,
    offsets: Offsets,
    times: Times,
    keyed_rows: u64,
    /// Rows of a partition without the size of the value.
    unsized_rows: u64,
}

#[derive(Clone, Copy, Default)]
struct Load {
    bytes: u64,
    keyless: u64,
}

impl SpreadCounter {
    /// The default for the most distinct keys that are counted exactly.
    pub const MAX_KEYS: usize = 500_000;

    /// Starts with no records. `seed` is for assigners that choose at random: the same seed gives
    /// the same choices.
    ///
    /// # Errors
    ///
    /// More partitions than [`MAX_COUNTED_PARTITIONS`](crate::limits::MAX_COUNTED_PARTITIONS).
    pub fn new(
        by: &Resolved,
        count: PartitionCount,
        assigner: SimulatedAssigner,
        seed: u64,
    ) -> Result<Self, Error> {
        RecordCounter::new(by, count, assigner, seed).map(Self::wrapping)
    }

    /// Counts keys in addition to what a new `records` counts.
    pub(super) fn wrapping(records: RecordCounter) -> Self {
        Self {
            loads: vec![Load::default(); records.count.get() as usize],
            records,
            keys: KeptKeys::new(Self::MAX_KEYS, DEFAULT_KEY_MEMORY),
            offsets: Offsets::default(),
            times: Times::default(),
            keyed_rows: 0,
            unsized_rows: 0,
        }
    }

    /// Sets how many distinct keys are counted exactly, instead of [`MAX_KEYS`](Self::MAX_KEYS), and
    /// the memory for them in bytes, instead of [`DEFAULT_KEY_MEMORY`]. Keys that were counted before are
    /// forgotten.
    pub fn with_limits(mut self, max_keys: usize, key_memory: usize) -> Self {
        self.keys = KeptKeys::new(max_keys, key_memory);
        self
    }

    /// Counts every record of a source.
    ///
    /// A record is counted on the partition that the source has. Only without one does the key
    /// decide.
    ///
    /// # Errors
    ///
    /// What the source finds malformed, a partition outside `0 .. n`, weights that add up to 2^64
    /// or more, and a record that the client refuses, with its line number.
    pub fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        let (mut placed, mut hashes, mut hints) =
            (BatchPlacements::default(), Vec::new(), Vec::new());
        for_each_batch(source, |batch| {
            self.records.require_inputs(batch)?;
            match batch.has_only_keys() {
                true => placed.compute(batch, self.records.partitioner, self.records.count),
                false => placed.clear(),
            }
            let mut records = batch.records().enumerate();
            for first in (0..batch.len()).step_by(KEYS_PER_LOOKUP) {
                let rows = first..batch.len().min(first + KEYS_PER_LOOKUP);
                hashes.clear();
                hashes.extend(rows.map(|row| self.keys.hash(batch.key(row).unwrap_or_default())));
                self.keys.look_up(&hashes, &mut hints);
                let hashes = hashes.iter().zip(&hints);
                for ((&hash, &hint), (row, record)) in hashes.zip(&mut records) {
                    self.count(&record, placed.get(row), hash, hint)
                        .map_err(LineError::at_line(record.line))?;
                }
            }
            Ok(())
        })
    }

    /// Returns the answer so far, with the `top` keys that have the most records.
    pub fn to_result(&self, top: usize, shown: &KeyDisplay) -> Spread {
        let totals = self.records.totals();
        let keys = self.keys_of_partitions();
        let has_bytes = totals.placed_records > 0 && self.unsized_rows == 0;
        let seen = self.times.seen();
        let per_second = |amount: Option<u64>| Some(seen?.per_second(amount?));
        let loads = self.loads().zip(&keys).zip(0..);
        let per_partition = loads.map(|(((records, load), &keys), partition)| {
            let bytes = has_bytes.then_some(load.bytes);
            PartitionLoad {
                partition,
                records,
                share: share(records, totals.placed_records),
                keys: keys.round() as u64,
                bytes,
                keyless: load.keyless,
                records_per_second: per_second(Some(records)),
                bytes_per_second: per_second(bytes),
            }
        });
        let heaviest = self.keys.hottest(1, totals.records, shown).pop();
        let heaviest = heaviest.filter(|key| key.records > 0);
        let keyed = totals.records - totals.null_key_records;
        let key_weight = heaviest.as_ref().map(|heaviest| KeyWeight {
            effective_keys: (keyed as f64).powi(2) / self.keys.squares(),
            heaviest_share: heaviest.share,
            keys_above_even: self.keys.above(totals.records / u64::from(totals.partitions)),
            most_even_partitions: totals.records / heaviest.records,
        });
        let single_share = self.single_share();
        let survivors = self.survivors(totals.rows, single_share);
        let (by, n) = (self.records.partitioner, self.records.count);
        let hashed = self.hashed();
        let key_health = findings(&KeyStatistics {
            n: totals.partitions,
            // The partitioner is not known if the input has the partitions.
            placement_of_empty: (totals.explicit_records == 0).then(|| by.place(Some(b""), n)),
            records: totals.records,
            missing: totals.null_key_records,
            empty: totals.empty_key_records,
            null_like: self.null_like_keys().iter().map(|(_, records)| records).sum(),
            distinct: self.keys.distinct(),
            single_share,
            is_compacted: survivors.is_some(),
            weight: key_weight.as_ref(),
            forms: self.forms(hashed),
        });
        let choices = self.keys.distinct() as u64 + totals.null_key_records;
        let (sample, scale) = (self.keys.sample(), self.keys.scale());
        Spread {
            schema: SCHEMA_VERSION,
            per_partition: per_partition.collect(),
            hot_keys: self.keys.hottest(top, totals.records, shown),
            keys: KeyTotals {
                keys: self.keys.distinct().round() as u64,
                keys_exact: self.keys.is_exact(),
                hash_chance: HashChance::test(sample, hashed, totals.partitions, scale),
                key_weight,
                fullest: self.fullest(&keys),
                keyless: self.keyless(totals.placed_records),
                pattern: LoadPattern::find(&self.records.partition_records, choices),
                survivors,
                first_timestamp: seen.map(|seen| seen.first),
                last_timestamp: seen.map(|seen| seen.last),
                key_health,
            },
            totals,
            heaviest,
            is_partial: false,
        }
    }

    /// Returns the keys with a text that programs write for a null key, and their records.
    pub fn null_like_keys(&self) -> Vec<(&'static str, u64)> {
        let texts =
            NULL_LIKE_TEXTS.into_iter().map(|text| (text, self.keys.records(text.as_bytes())));
        texts.filter(|(_, records)| *records > 0).collect()
    }

    #[inline]
    fn count(
        &mut self,
        record: &Record<'_>,
        placed: Option<Placement>,
        hash: KeyHash,
        hint: Hint,
    ) -> Result<(), String> {
        let (loads, bytes) = (&mut self.loads, bytes_of(record));
        let counted = self.records.count(record, placed, |partition, records, is_assigned| {
            if let Some(load) = loads.get_mut(partition as usize) {
                load.bytes = load.bytes.saturating_add(records.saturating_mul(bytes));
                load.keyless += if is_assigned || record.key.is_none() { records } else { 0 };
            }
        })?;
        if let Some(key) = record.key {
            self.keys.add(key, hash, hint, record.weight, counted.partition);
            self.keyed_rows += 1;
        }
        if let Some(partition) = record.partition {
            self.offsets.add(partition, &record.metadata);
        }
        if counted.is_placed {
            self.unsized_rows += u64::from(record.metadata.value_bytes.is_none());
            self.times.add(&record.metadata);
        }
        Ok(())
    }

    /// The records of each partition, and what else it holds.
    fn loads(&self) -> impl DoubleEndedIterator<Item = (u64, &Load)> + ExactSizeIterator {
        self.records.partition_records.iter().copied().zip(&self.loads)
    }

    /// The distinct keys of each partition, as far as they are known.
    fn keys_of_partitions(&self) -> Vec<f64> {
        let mut keys = vec![0.0; self.loads.len()];
        let scale = self.keys.scale();
        for key in self.keys.sample().iter() {
            for partition in key.partitions.iter() {
                if let Some(keys) = keys.get_mut(partition as usize) {
                    *keys += scale;
                }
            }
        }
        keys
    }

    /// Finds the partition with the most keyed records, and whether it has more keys or busier
    /// ones.
    fn fullest(&self, keys: &[f64]) -> Option<FullestPartition> {
        let keyed = |(records, load): (u64, &Load)| records - load.keyless;
        let all = self.loads().map(keyed).sum::<u64>() as f64;
        let all_keys: f64 = keys.iter().sum();
        let loads = self.loads().zip(keys).enumerate();
        // `max_by_key` returns the last of equal ones; the first one is wanted.
        let (partition, (load, &keys)) = loads.rev().max_by_key(|(_, (load, _))| keyed(*load))?;
        let partition = partition as u32;
        let n = f64::from(self.records.count.get());
        let (times_mean, by_keys) = (keyed(load) as f64 / all * n, keys / all_keys * n);
        // A partition may have no key of the sample.
        let is_known = all > 0.0 && by_keys > 0.0;
        let by_weight = times_mean / by_keys;
        is_known.then_some(FullestPartition { partition, times_mean, by_keys, by_weight })
    }

    fn keyless(&self, placed_records: u64) -> Option<KeylessLoad> {
        let keyless = || self.loads.iter().map(|load| load.keyless);
        let records = keyless().sum();
        (records > 0).then(|| KeylessLoad {
            records,
            share: share(records, placed_records),
            min: keyless().min().unwrap_or(0),
            max: keyless().max().unwrap_or(0),
        })
    }

    /// The share of the keys that have one record; 0 without keys.
    fn single_share(&self) -> f64 {
        let single_share = self.keys.sample().iter().filter(|key| key.records == 1).count();
        share(single_share as u64, self.keys.sample().len() as u64)
    }

    /// Returns the share of missing offsets if the topic looks compacted.
    fn survivors(&self, rows: u64, single_share: f64) -> Option<f64> {
        let gone = self.offsets.gone()?;
        let looks_compacted = self.keyed_rows == rows
            && rows >= LEAST_ROWS
            && single_share >= LEAST_SINGLE_SHARE
            && gone >= LEAST_GONE;
        looks_compacted.then_some(gone)
    }

    /// Which bytes of the keys decide their partitions: in Kafka's own topics, not all.
    fn hashed(&self) -> HashedForm {
        let (sample, n) = (self.keys.sample(), self.records.count);
        let keys = sample.iter().filter_map(|it| Some((it.key, it.partitions.iter().next()?)));
        let layout = InternalKeyLayout::detect_from_keys(keys, sample.len(), n, "")
            .filter(|layout| layout.is_inner_key_hashed);
        layout.map_or(HashedForm::WholeKey, |layout| layout.form)
    }

    /// What the hashed bytes of some of the keys look like.
    fn forms(&self, hashed: HashedForm) -> FormCounts {
        let step = self.keys.sample().len().div_ceil(FormCounts::MOST).max(1);
        let mut forms = FormCounts::default();
        let sample = self.keys.sample();
        let keys = || {
            sample
                .iter()
                .step_by(step)
                .map(|counted| hashed.inner_key(counted.key).unwrap_or(counted.key))
        };
        let numbers = NumberRanges::from_keys(keys());
        for key in keys() {
            forms.add(key, &numbers);
        }
        forms
    }
}

/// The size of a record's key and value.
fn bytes_of(record: &Record<'_>) -> u64 {
    let key = record.key.map_or(0, <[u8]>::len) as u64;
    key.saturating_add(record.metadata.value_bytes.unwrap_or(0))
}

fn share(part: u64, of: u64) -> f64 {
    if of == 0 { 0.0 } else { part as f64 / of as f64 }
}
