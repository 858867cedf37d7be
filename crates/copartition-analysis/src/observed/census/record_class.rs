//! Summarizes records that the same rules explain by a few of them, the *representatives*.
//!
//! Each representative is a real record with a weight, and the weights of a label add up to exactly
//! its number of records. The first and the last record of each partition are representatives too.
//! So later stages count and date the representatives as they would the records themselves.
//!
//! Plain counters would not do. If another rule is discovered later, only keys can show how many of
//! the earlier records fit that rule too.

use std::collections::BTreeSet;
use std::sync::Arc;

use copartition::PartitionCount;
use fastrand::Rng;

use crate::observed::occurrence::KeyOccurrence;
use crate::records::RecordMetadata;

/// The memory of a representative without its key's bytes. It is the same on every platform, so
/// that all of them choose the same records.
const BYTES_PER_RECORD: usize = 96;

/// The memory limit, in bytes, for the first and last records of all partitions of one class. It
/// is enough for 10,000 partitions with keys of 100 bytes.
const MAX_BOUNDS_BYTES: usize = 4 << 20;

/// The records that the same set of rules explains.
#[derive(Clone)]
pub(super) struct RecordClass {
    /// One sample for the records without a label, and then one for each label.
    samples: Vec<WeightedSample>,
    /// The length and the index of each sample that has records, to find the largest quickly.
    samples_by_length: BTreeSet<(usize, usize)>,
    used_bytes: usize,
    max_bytes: usize,
    /// The first and last records in the log, indexed by partition.
    log_bounds: Vec<Option<Bounds>>,
    /// The memory limit, in bytes, for one record of `log_bounds`. Longer keys are skipped.
    max_bound_bytes: usize,
    /// The oldest and the newest record.
    time_bounds: Option<Bounds>,
    rng: Rng,
}

/// A sample in which each record stands for a run of consecutive records.
#[derive(Clone, Default)]
struct WeightedSample {
    records: Vec<(Arc<[u8]>, KeyOccurrence)>,
    /// How many times the sample was halved. A run has about `2^halvings` records.
    halvings: u32,
    /// How many more records the current run can take.
    run_capacity: u64,
}

/// The first and the last of some records. Both have the weight 0.
#[derive(Clone)]
struct Bounds {
    first: (Vec<u8>, KeyOccurrence),
    last: (Vec<u8>, KeyOccurrence),
}

impl RecordClass {
    /// Creates an empty class whose samples take about `max_bytes`.
    pub(super) fn new(partition_count: PartitionCount, max_bytes: usize) -> Self {
        Self {
            samples: Vec::new(),
            samples_by_length: BTreeSet::new(),
            used_bytes: 0,
            max_bytes,
            log_bounds: Vec::new(),
            max_bound_bytes: MAX_BOUNDS_BYTES / 2 / partition_count.get() as usize,
            time_bounds: None,
            rng: Rng::with_seed(0),
        }
    }

    /// Adds the records of one occurrence of a key.
    #[inline]
    pub(super) fn add(&mut self, key: &[u8], occurrence: &KeyOccurrence) {
        if occurrence.first().sort_key() != (None, None) {
            self.extend_bounds(key, occurrence);
        }

        let sample_index = occurrence.label.map_or(0, |label| label as usize + 1);
        if let Some(sample) = self.samples.get_mut(sample_index)
            && occurrence.records < sample.run_capacity
            && let Some((_, representative)) = sample.records.last_mut()
        {
            sample.run_capacity -= occurrence.records;
            representative.records = representative.records.saturating_add(occurrence.records);
        } else {
            self.start_run(sample_index, key, *occurrence);
        }
    }

    fn extend_bounds(&mut self, key: &[u8], occurrence: &KeyOccurrence) {
        if occurrence.first().timestamp.is_some() {
            let is_older =
                |left: &RecordMetadata, right: &RecordMetadata| left.timestamp < right.timestamp;
            Bounds::extend(&mut self.time_bounds, key, occurrence, is_older);
        }

        if BYTES_PER_RECORD + key.len() <= self.max_bound_bytes {
            let index = occurrence.partition as usize;
            if self.log_bounds.len() <= index {
                self.log_bounds.resize(index + 1, None);
            }
            if let Some(bounds) = self.log_bounds.get_mut(index) {
                Bounds::extend(bounds, key, occurrence, RecordMetadata::is_before);
            }
        }
    }

    /// Adds a representative to a sample.
    #[cold]
    fn start_run(&mut self, sample_index: usize, key: &[u8], occurrence: KeyOccurrence) {
        // Every label needs a representative. If their keys alone fill the memory, further labels
        // borrow a stored key, which the same rules explain.
        let samples =
            self.samples_by_length.iter().filter_map(|(_, index)| self.samples.get(*index));
        let mut stored = samples.flat_map(|sample| &sample.records);
        let representative = if self.used_bytes > self.max_bytes
            && let Some((stored_key, stored)) = stored.next()
        {
            let metadata = RecordMetadata { label: occurrence.label, ..stored.last() };
            (stored_key.clone(), KeyOccurrence::new(stored.partition, occurrence.records, metadata))
        } else {
            (key.into(), occurrence)
        };
        self.used_bytes += BYTES_PER_RECORD + representative.0.len();

        if self.samples.len() <= sample_index {
            self.samples.resize_with(sample_index + 1, WeightedSample::default);
        }
        if let Some(sample) = self.samples.get_mut(sample_index) {
            self.samples_by_length.remove(&(sample.records.len(), sample_index));
            sample.records.push(representative);
            self.samples_by_length.insert((sample.records.len(), sample_index));
            // Runs of one length would alias with producers that take turns.
            sample.run_capacity = self.rng.u64(0..(2 << sample.halvings) - 1);
        }

        // Halving the largest sample keeps all records of a rare label.
        while self.used_bytes > self.max_bytes
            && let Some(&(length @ 2.., index)) = self.samples_by_length.last()
            && let Some(largest) = self.samples.get_mut(index)
        {
            self.used_bytes -= largest.size();
            largest.halve(&mut self.rng);
            self.used_bytes += largest.size();
            self.samples_by_length.remove(&(length, index));
            self.samples_by_length.insert((largest.records.len(), index));
        }
    }

    /// Returns the representatives. An occurrence's `records` is its weight.
    pub(super) fn representatives(&self) -> impl Iterator<Item = (&[u8], &KeyOccurrence)> {
        let sampled = self.samples.iter().flat_map(|sample| &sample.records);
        let bounds = self.log_bounds.iter().chain([&self.time_bounds]).flatten();
        let bounds = bounds.flat_map(|bounds| [&bounds.first, &bounds.last]);
        sampled
            .map(|(key, occurrence)| (&**key, occurrence))
            .chain(bounds.map(|(key, occurrence)| (key.as_slice(), occurrence)))
    }

    /// Returns whether every record of the class is a representative.
    pub(super) fn is_complete(&self) -> bool {
        self.used_bytes <= self.max_bytes && self.samples.iter().all(|sample| sample.halvings == 0)
    }
}

impl WeightedSample {
    /// Returns the memory of the records, in bytes.
    fn size(&self) -> usize {
        self.records.iter().map(|(key, _)| BYTES_PER_RECORD + key.len()).sum()
    }

    /// Merges each two adjacent runs. A record survives with a probability that is proportional to
    /// its weight, which keeps the sample unbiased.
    fn halve(&mut self, rng: &mut Rng) {
        /// More halvings would overflow the length of a run.
        const MAX_HALVINGS: u32 = 62;

        let mut runs = std::mem::take(&mut self.records).into_iter();
        while let Some((mut key, mut occurrence)) = runs.next() {
            if let Some((next_key, next)) = runs.next() {
                let total = occurrence.records.saturating_add(next.records);
                if rng.u64(0..total.max(1)) >= occurrence.records {
                    (key, occurrence) = (next_key, next);
                }
                occurrence.records = total;
            }
            self.records.push((key, occurrence));
        }
        self.halvings = (self.halvings + 1).min(MAX_HALVINGS);
    }
}

impl Bounds {
    /// Makes `bounds` include the records of an occurrence, in the order that `is_before` defines.
    #[inline]
    fn extend(
        bounds: &mut Option<Self>,
        key: &[u8],
        occurrence: &KeyOccurrence,
        is_before: impl Fn(&RecordMetadata, &RecordMetadata) -> bool,
    ) {
        let occurrence = occurrence.without_weight();
        let Self { first: (first_key, first), last: (last_key, last) } =
            bounds.get_or_insert_with(|| Self {
                first: (key.into(), occurrence),
                last: (key.into(), occurrence),
            });

        if is_before(&occurrence.first(), &first.first()) {
            key.clone_into(first_key);
            *first = occurrence;
        }
        if is_before(&last.last(), &occurrence.last()) {
            key.clone_into(last_key);
            *last = occurrence;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_record_of_each_partition_is_kept_while_the_bounds_fit() {
        const PARTITIONS: PartitionCount = PartitionCount::new(1024).expect("a valid count");
        for (key_bytes, has_all_bounds) in [(2048 - BYTES_PER_RECORD, true), (8192, false)] {
            let (mut class, key) = (RecordClass::new(PARTITIONS, 64 << 10), vec![0; key_bytes]);
            for index in 0..4096 {
                let offset = Some(i64::from(index / 1024));
                let metadata = RecordMetadata { offset, ..RecordMetadata::default() };
                class.add(&key, &KeyOccurrence::new(index % 1024, 1, metadata));
            }

            let records = || class.representatives().map(|(_, occurrence)| occurrence);
            assert_eq!(records().map(|occurrence| occurrence.records).sum::<u64>(), 4096);
            let last_records = records().filter(|occurrence| occurrence.last().offset == Some(3));
            assert_eq!(last_records.count() >= 1024, has_all_bounds);
        }
    }
}
