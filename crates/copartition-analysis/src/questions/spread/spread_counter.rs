//! Counts a topic's records and keys, and assembles the [`Spread`] result from the counts.
//!
//! The first `impl` block of [`SpreadCounter`] runs for every record, and the second one computes
//! the result.
//!
//! An input **row** stands for as many records as its **weight** says. A record is **placed** if it
//! is counted on a partition, and **explicit** if that partition came from the input.

use copartition::{PartitionCount, Placement, Resolved};

use super::form_counts::FormCounts;
use super::key_counts::LookupHint;
use super::key_health::{KeyStatistics, check_key_health};
use super::key_sketch::{KeyHashes, KeySketch};
use super::key_weight::KeyWeight;
use super::load_pattern::LoadPattern;
use super::partition_keys::{PartitionSample, estimate_partition_keys};
use super::record_counter::RecordCounter;
use super::record_counts::{RecordTotals, fraction};
use super::result::{FullestPartition, HotKey, KeyTotals, KeylessLoad, PartitionLoad, Spread};
use super::simulated_assigner::SimulatedAssigner;
use super::timestamp_key::TimestampDetector;
use super::uniformity_test::HashChance;
use crate::answer::SCHEMA_VERSION;
use crate::error::Error;
use crate::forms::{InternalKeyLayout, NumberRanges};
use crate::key::{HashedForm, KeyDisplay, NULL_LIKE_TEXTS};
use crate::limits::DEFAULT_KEY_MEMORY;
use crate::observed::{OffsetRanges, Span};
use crate::records::{
    BatchPlacements, KEYS_PER_PREFETCH, LineError, Record, RecordSource, for_each_batch,
};
use crate::sampling::sample_one_in;

/// The fraction of the keys that must have exactly one record before compaction is said to affect
/// the numbers. It is below 1, because compaction skips the newest records.
const MIN_COMPACTED_SINGLE_RECORD_FRACTION: f64 = 0.95;

/// The fraction of the offsets that must be missing before compaction is said to affect the numbers.
const MIN_COMPACTED_MISSING_FRACTION: f64 = 0.05;

/// The number of input rows below which compaction is not mentioned, for lack of evidence.
const MIN_COMPACTED_ROWS: u64 = 20;

/// Counts the records and the distinct keys of each partition, and finds the hot keys.
///
/// Memory is bounded. Up to [`MAX_KEYS`](Self::MAX_KEYS) distinct keys are counted exactly, in at
/// most [`DEFAULT_KEY_MEMORY`] bytes. Beyond those limits:
///
/// - the number of distinct keys is a HyperLogLog estimate, with a standard error of 0.4%;
/// - a hot key's record count is too low by at most 128 / `MAX_KEYS` of all records (Space-Saving),
///   or by more if the keys are so long that few fit in memory;
/// - all other key statistics come from a sample of the keys.
///
/// ```
/// use copartition::{PartitionCount, resolve};
/// use copartition_input::{ReadOptions, InputFormat, open};
/// use copartition_analysis::{KeyDisplay, SimulatedAssigner, SpreadCounter};
///
/// let (java, partition_count) = (resolve("java")?, PartitionCount::try_from(6)?);
/// let mut counter = SpreadCounter::new(&java, partition_count, SimulatedAssigner::Apart, 0)?;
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
    record_counter: RecordCounter,
    /// The sums that `record_counter` does not keep, indexed by partition.
    partition_sums: Vec<PartitionSums>,
    keys: KeySketch,
    offsets: OffsetRanges,
    /// Whether the broker says that the topic is compacted. Missing offsets do not prove that,
    /// because transaction markers take up offsets too.
    is_compacted: bool,
    /// The period of the placed records that have a timestamp.
    period: Option<Span>,
    /// The name of the field that the keys were read from; empty if there is none.
    key_field: String,
    /// The record count of each of the [`NULL_LIKE_TEXTS`], which the sample of keys may lack.
    null_like_records: [u64; NULL_LIKE_TEXTS.len()],
    /// The number of placed rows for which the input does not have the value's size.
    rows_without_value_size: u64,
}

/// The running sums of one partition, other than its record count.
#[derive(Clone, Copy, Default)]
struct PartitionSums {
    /// The total size of the keys and values.
    bytes: u64,
    /// The records that have a null key, or that the simulated assigner placed.
    keyless_records: u64,
    /// The rows whose key is counted on this partition.
    keyed_rows: u64,
}

// Counting records.
impl SpreadCounter {
    /// The default limit on the number of distinct keys that are counted exactly.
    pub const MAX_KEYS: usize = 500_000;

    /// Creates a counter without records. `seed` makes the assigner's random choices repeatable.
    ///
    /// # Errors
    ///
    /// Fails if there are more partitions than
    /// [`MAX_COUNTED_PARTITIONS`](crate::limits::MAX_COUNTED_PARTITIONS).
    pub fn new(
        resolved: &Resolved,
        partition_count: PartitionCount,
        assigner: SimulatedAssigner,
        seed: u64,
    ) -> Result<Self, Error> {
        RecordCounter::new(resolved, partition_count, assigner, seed).map(Self::from_record_counter)
    }

    /// Wraps a record counter that has not counted anything yet.
    pub(super) fn from_record_counter(record_counter: RecordCounter) -> Self {
        let partition_count = record_counter.partition_count.get() as usize;
        Self {
            record_counter,
            partition_sums: vec![PartitionSums::default(); partition_count],
            keys: KeySketch::new(Self::MAX_KEYS, DEFAULT_KEY_MEMORY),
            offsets: OffsetRanges::default(),
            is_compacted: false,
            period: None,
            key_field: String::new(),
            null_like_records: [0; NULL_LIKE_TEXTS.len()],
            rows_without_value_size: 0,
        }
    }

    /// Sets the limits for exact counting: the number of distinct keys, instead of
    /// [`MAX_KEYS`](Self::MAX_KEYS), and their memory in bytes, instead of [`DEFAULT_KEY_MEMORY`].
    ///
    /// Keys that were counted before this call are discarded.
    pub fn with_limits(mut self, max_keys: usize, key_memory: usize) -> Self {
        self.keys = KeySketch::new(max_keys, key_memory);
        self
    }

    /// Makes this one of `counter_count` counters that share the default limits equally.
    pub(crate) fn with_shared_limits(mut self, counter_count: usize) -> Self {
        self.keys =
            KeySketch::with_shared_limits(Self::MAX_KEYS, DEFAULT_KEY_MEMORY, counter_count);
        self
    }

    /// Counts every record of a source.
    ///
    /// A record is counted on the partition that the source gives it. If the source gives none, the
    /// partition is computed from the key.
    ///
    /// # Errors
    ///
    /// Fails, with the line number, on a malformed record, a partition that the topic does not
    /// have, weights that add up to 2^64 or more, or a record that the client would reject.
    pub fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        // These buffers are reused for all batches.
        let mut placements = BatchPlacements::default();
        let mut key_hashes = Vec::new();
        let mut lookup_hints = Vec::new();

        for_each_batch(source, |batch| {
            let counter = &self.record_counter;
            counter.check_hashed_inputs(batch)?;
            if batch.has_only_keys() {
                placements.compute(batch, counter.partitioner, counter.partition_count);
            } else {
                placements.clear();
            }

            let mut records = batch.records().enumerate();
            for first_row in (0..batch.len()).step_by(KEYS_PER_PREFETCH) {
                // Prefetch a group of keys, so that their cache misses overlap.
                let rows = first_row..batch.len().min(first_row + KEYS_PER_PREFETCH);
                key_hashes.clear();
                key_hashes
                    .extend(rows.map(|row| self.keys.hash(batch.key(row).unwrap_or_default())));
                self.keys.prefetch(&key_hashes, &mut lookup_hints);

                // Count the group. `records` comes last, so that `zip` takes no record too many.
                let prefetched = key_hashes.iter().zip(&lookup_hints);
                for ((&hashes, &hint), (row, record)) in prefetched.zip(&mut records) {
                    self.count_record(&record, placements.get(row), hashes, hint)
                        .map_err(LineError::at_line(record.line))?;
                }
            }
            Ok(())
        })?;
        self.is_compacted = source.is_compacted() == Some(true);
        self.key_field = source.info().key_field.unwrap_or_default().into();
        Ok(())
    }

    /// Counts one row. `key_placement` is the placement of its key, if the caller has computed it.
    #[inline]
    fn count_record(
        &mut self,
        record: &Record<'_>,
        key_placement: Option<Placement>,
        hashes: KeyHashes,
        hint: LookupHint,
    ) -> Result<(), String> {
        let bytes = key_and_value_bytes(record);
        let partition_sums = &mut self.partition_sums;
        let update_sums = |partition: u32, records: u64, is_simulated: bool| {
            if let Some(sums) = partition_sums.get_mut(partition as usize) {
                sums.bytes = sums.bytes.saturating_add(records.saturating_mul(bytes));
                let is_keyless = is_simulated || record.key.is_none();
                sums.keyless_records += if is_keyless { records } else { 0 };
            }
        };
        let placement = self.record_counter.count_record(record, key_placement, update_sums)?;

        if let Some(key) = record.key {
            self.keys.add(key, hashes, hint, record.weight, placement.partition);
            if let Some(partition) = placement.partition
                && let Some(sums) = self.partition_sums.get_mut(partition as usize)
            {
                sums.keyed_rows += 1;
            }
            for (text, records) in NULL_LIKE_TEXTS.iter().zip(&mut self.null_like_records) {
                if key == text.as_bytes() {
                    *records += record.weight;
                }
            }
        }
        if let Some(partition) = record.partition {
            self.offsets.add(partition, record.metadata.offset);
        }
        if placement.is_placed {
            self.rows_without_value_size += u64::from(record.metadata.value_bytes.is_none());
            if let Some(timestamp) = record.metadata.timestamp {
                Span::at(timestamp, record.weight).add_to(&mut self.period);
            }
        }
        Ok(())
    }
}

// Computing the result.
impl SpreadCounter {
    /// Returns the result for the records that were counted so far. It lists the `top` keys that
    /// have the most records.
    pub fn to_result(&self, top: usize, key_display: &KeyDisplay) -> Spread {
        let totals = self.record_counter.totals();
        let partition_keys = self.distinct_keys_per_partition();
        // Rows may have a weight of 0, so even the hottest key can be without records.
        let hottest_key = self.keys.hottest_keys(1, totals.records, key_display).pop();
        let hottest_key = hottest_key.filter(|key| key.records > 0);

        Spread {
            schema: SCHEMA_VERSION,
            per_partition: self.partition_loads(&totals, &partition_keys),
            hot_keys: self.keys.hottest_keys(top, totals.records, key_display),
            keys: self.key_totals(&totals, &partition_keys, hottest_key.as_ref()),
            totals,
            hottest_key,
            is_partial: false,
        }
    }

    /// Returns each key such as the text `null` or `None` that occurred, with its record count.
    pub fn null_like_keys(&self) -> Vec<(&'static str, u64)> {
        NULL_LIKE_TEXTS
            .into_iter()
            .zip(self.null_like_records)
            .filter(|&(_, records)| records > 0)
            .collect()
    }

    /// Returns the number of distinct keys on each partition, extrapolated from the sample.
    fn distinct_keys_per_partition(&self) -> Vec<f64> {
        let mut samples: Vec<_> = self
            .partition_sums
            .iter()
            .map(|sums| PartitionSample { keys: 0, rows: sums.keyed_rows })
            .collect();
        for counted in self.keys.sample().iter() {
            for partition in counted.partitions.iter() {
                if let Some(sample) = samples.get_mut(partition as usize) {
                    sample.keys += 1;
                }
            }
        }
        estimate_partition_keys(&samples, self.keys.sample_scale())
    }

    /// Returns the records' period, unless a record has no timestamp, or all have the same one.
    fn period_for_rates(&self, totals: &RecordTotals) -> Option<Span> {
        self.period.filter(|period| period.records == totals.placed_records && period.length() > 0)
    }

    fn partition_loads(&self, totals: &RecordTotals, partition_keys: &[f64]) -> Vec<PartitionLoad> {
        let are_sizes_known = totals.placed_records > 0 && self.rows_without_value_size == 0;
        let time_range = self.period_for_rates(totals);
        let per_second =
            |amount: u64| time_range.map(|range| amount as f64 * 1000.0 / range.length() as f64);

        let mut loads = Vec::with_capacity(partition_keys.len());
        let counts = self.record_counter.partition_records.iter().zip(partition_keys);
        for (partition, ((&records, keys), sums)) in counts.zip(&self.partition_sums).enumerate() {
            let bytes = are_sizes_known.then_some(sums.bytes);
            loads.push(PartitionLoad {
                partition: partition as u32,
                records,
                share: fraction(records, totals.placed_records),
                keys: keys.round() as u64,
                bytes,
                keyless: sums.keyless_records,
                records_per_second: per_second(records),
                bytes_per_second: bytes.and_then(per_second),
            });
        }
        loads
    }

    fn key_totals(
        &self,
        totals: &RecordTotals,
        partition_keys: &[f64],
        hottest_key: Option<&HotKey>,
    ) -> KeyTotals {
        let distinct_keys = self.keys.distinct_keys();
        let key_weight = hottest_key.map(|hottest_key| self.key_weight(totals, hottest_key));
        let single_record_fraction = self.single_record_fraction();
        let compacted_fraction = self.compacted_fraction(totals.rows, single_record_fraction);
        let hashed_form = self.detect_hashed_form();

        let key_health = check_key_health(&KeyStatistics {
            partition_count: totals.partitions,
            empty_key_placement: self.empty_key_placement(totals),
            records: totals.records,
            null_key_records: totals.null_key_records,
            empty_key_records: totals.empty_key_records,
            null_like_records: self.null_like_keys().iter().map(|(_, records)| records).sum(),
            distinct_keys,
            is_exact: self.keys.is_exact(),
            single_record_fraction,
            is_compacted: compacted_fraction.is_some(),
            key_weight: key_weight.as_ref(),
            forms: self.count_key_forms(hashed_form),
        });

        let (sample, scale) = (self.keys.sample(), self.keys.sample_scale());
        // A partition is chosen independently once per distinct key, and once per null key record.
        let placements = distinct_keys as u64 + totals.null_key_records;
        let time_range = self.period_for_rates(totals);
        KeyTotals {
            keys: distinct_keys.round() as u64,
            keys_exact: self.keys.is_exact(),
            // The test of whether the keys are spread as a good hash would spread them.
            uniformity_test: HashChance::from_sample(sample, hashed_form, totals.partitions, scale),
            key_weight,
            fullest: self.find_fullest_partition(partition_keys),
            keyless: self.keyless_load(totals.placed_records),
            pattern: LoadPattern::detect(&self.record_counter.partition_records, placements),
            compacted_fraction,
            first_timestamp: time_range.map(|range| range.first),
            last_timestamp: time_range.map(|range| range.last),
            key_health,
        }
    }

    /// Measures how concentrated the load is. `hottest_key` must have at least one record.
    fn key_weight(&self, totals: &RecordTotals, hottest_key: &HotKey) -> KeyWeight {
        let keyed_records = totals.keyed_records() as f64;
        let records_per_partition = totals.records / u64::from(totals.partitions);
        let mut effective_keys = keyed_records.powi(2) / self.keys.sum_of_squared_records();
        if !self.keys.is_exact() {
            effective_keys = effective_keys.min(self.keys.distinct_keys());
        }
        KeyWeight {
            effective_keys,
            busiest_key_share: hottest_key.share,
            keys_above_mean_load: self.keys.count_keys_above(records_per_partition),
            most_even_partitions: totals.records / self.keys.max_records_per_key(),
        }
    }

    /// Returns where the partitioner puts an empty key. It is `None` if the input has partitions,
    /// because an unknown partitioner chose those.
    fn empty_key_placement(&self, totals: &RecordTotals) -> Option<Placement> {
        if totals.explicit_records > 0 {
            return None;
        }
        let counter = &self.record_counter;
        Some(counter.partitioner.place_input(Some(b""), counter.partition_count))
    }

    /// Finds the partition with the most keyed records, and measures whether it has more keys than
    /// average or busier ones. The lowest partition wins a tie.
    fn find_fullest_partition(&self, partition_keys: &[f64]) -> Option<FullestPartition> {
        let keyed_records: Vec<u64> = self
            .record_counter
            .partition_records
            .iter()
            .zip(&self.partition_sums)
            .map(|(records, sums)| records - sums.keyless_records)
            .collect();
        let max_records = *keyed_records.iter().max()?;
        let partition = keyed_records.iter().position(|&records| records == max_records)?;
        let keys = *partition_keys.get(partition)?;
        if max_records == 0 {
            return None;
        }

        let partition_count = f64::from(self.record_counter.partition_count.get());
        let total_records = keyed_records.iter().sum::<u64>() as f64;
        let total_keys: f64 = partition_keys.iter().sum();
        let times_mean = max_records as f64 / total_records * partition_count;
        let key_count_ratio = keys / total_keys * partition_count;
        let records_per_key_ratio = times_mean / key_count_ratio;
        Some(FullestPartition {
            partition: partition as u32,
            times_mean,
            key_count_ratio,
            records_per_key_ratio,
        })
    }

    /// Summarizes the placed records that no key placed, or returns `None` if there are none.
    fn keyless_load(&self, placed_records: u64) -> Option<KeylessLoad> {
        let per_partition = || self.partition_sums.iter().map(|sums| sums.keyless_records);
        let records = per_partition().sum();
        if records == 0 {
            return None;
        }
        Some(KeylessLoad {
            records,
            share: fraction(records, placed_records),
            min: per_partition().min().unwrap_or(0),
            max: per_partition().max().unwrap_or(0),
        })
    }

    /// Returns the fraction of the keys that have exactly one record, or 0 if there are no keys.
    fn single_record_fraction(&self) -> f64 {
        let sample = self.keys.sample();
        let single_record_keys = sample.iter().filter(|counted| counted.records == 1).count();
        fraction(single_record_keys as u64, sample.len() as u64)
    }

    /// Returns the fraction of the offsets that are missing, if the topic is compacted and that
    /// shows: every row has a key, nearly every key has one record, and the offsets have gaps.
    ///
    /// It shows with 300 different keys at every seventh offset. It does not with the same keys at
    /// consecutive offsets, or with 90 keys that repeat.
    fn compacted_fraction(&self, rows: u64, single_record_fraction: f64) -> Option<f64> {
        let missing_fraction = self.offsets.missing_fraction()?;
        let shows_compaction = self.is_compacted
            && self.keys.rows() == rows
            && rows >= MIN_COMPACTED_ROWS
            && single_record_fraction >= MIN_COMPACTED_SINGLE_RECORD_FRACTION
            && missing_fraction >= MIN_COMPACTED_MISSING_FRACTION;
        shows_compaction.then_some(missing_fraction)
    }

    /// Detects which bytes of the keys decide their partitions. That is the whole key, except in
    /// Kafka's internal topics, which hash only an inner key.
    fn detect_hashed_form(&self) -> HashedForm {
        let sample = self.keys.sample();
        let observations = sample
            .iter()
            .filter_map(|counted| Some((counted.key, counted.partitions.iter().next()?)));
        let partition_count = self.record_counter.partition_count;
        // The topic's name is not known here, so only the keys can show an internal topic.
        let topic_name = "";

        match InternalKeyLayout::detect_from_keys(
            observations,
            sample.len(),
            partition_count,
            topic_name,
        ) {
            Some(layout) if layout.is_inner_key_hashed => layout.form,
            _ => HashedForm::WholeKey,
        }
    }

    /// Classifies the hashed bytes of a sample of up to [`FormCounts::MAX_KEYS`] keys.
    fn count_key_forms(&self, hashed_form: HashedForm) -> FormCounts {
        let sample = self.keys.sample();
        let interval = sample.len().div_ceil(FormCounts::MAX_KEYS).max(1);
        let hashed_keys = || {
            let keys = sample_one_in(interval, sample.iter()).map(|counted| counted.key);
            keys.map(|key| hashed_form.inner_key(key).unwrap_or(key))
        };

        let number_ranges = NumberRanges::from_keys(hashed_keys());
        let detector = TimestampDetector::new(&self.key_field, self.period);
        let mut forms = FormCounts::default();
        forms.is_sample = interval > 1 || !self.keys.is_exact();
        for key in hashed_keys() {
            forms.add(key, &number_ranges, &detector);
        }
        forms
    }
}

/// Returns the size of a record's key plus that of its value. An unknown value size counts as 0.
fn key_and_value_bytes(record: &Record<'_>) -> u64 {
    let key_bytes = record.key.map_or(0, <[u8]>::len) as u64;
    key_bytes.saturating_add(record.metadata.value_bytes.unwrap_or(0))
}
