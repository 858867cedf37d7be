//! [`ObservedTopic`], which collects a topic's records into a summary per distinct key.
//!
//! The first `impl` block creates a summary and adds records, and the second reads it.
//! `all_keys` has the queries that also cover the keys outside the sample.
//! [`ObservedTopic::add_key`] runs for every record, so it must stay cheap.
//!
//! The records of one key on one partition are summarized in a `KeyOccurrence`. A key has one for
//! each partition and *label*, the value by which the user groups records, such as a header.

use copartition::PartitionCount;
use hashbrown::HashMap;

use super::census::{Census, CensusOptions};
use super::metadata::TopicMetadata;
use super::occurrence::KeyOccurrence;
use super::occurrence_list::OccurrenceList;
use super::partition_spread::PartitionSpread;
use super::span::Span;
use crate::digest::{DigestSample, digest};
use crate::error::Error;
use crate::limits::{IDENTIFY_KEY_MEMORY, MAX_COUNTED_PARTITIONS};
use crate::records::{
    Batch, Coverage, DoubtfulLines, KeyFidelity, KeyTable, LabelInterner, LineError, Record,
    RecordMetadata, RecordSource, checked_add_records, for_each_batch, partition_range_error,
};

/// The memory limit, in bytes, for the copy that [`ObservedTopic::map_keys`] makes. The copy exists
/// in addition to the original keys.
const MAX_MAPPED_KEY_MEMORY: usize = 16 << 20;

/// The most partitions on which the records with an empty key are summarized outside the sample.
const MAX_EMPTY_KEY_PARTITIONS: usize = 1 << 16;

/// The distinct keys of a topic, with the partitions and times of their records.
///
/// Memory is bounded. If there are too many keys, those with the smallest digests are kept, each
/// with all its records. So if two topics have the same keys, the smaller of their samples is
/// contained in the larger one. The analyses also attach a `Census`, which accounts for the records
/// of all other keys.
#[derive(Clone)]
pub struct ObservedTopic {
    partition_count: PartitionCount,
    /// Whether a source returned only a sample of its keys.
    is_source_sampled: bool,
    /// Whether a source confirmed the partition count. Otherwise, a user supplied it.
    is_count_known: bool,
    metadata: TopicMetadata,
    keys: KeyTable<OccurrenceList>,
    /// The distinct labels. An occurrence refers to its label by an index into this list.
    labels: Vec<String>,
    record_count: u64,
    null_key_records: u64,
    empty_key_records: u64,
    null_key_partitions: PartitionSpread,
    /// The records with an empty key, which are kept even if that key is not in the sample.
    empty_key: OccurrenceList,
    /// When the records with a null or empty key were written.
    keyless_period: Option<Span>,
    /// The number of records on each partition. Empty above [`MAX_COUNTED_PARTITIONS`] partitions.
    partition_records: Vec<u64>,
    /// The number of records whose partition directly follows the previous record's partition.
    round_robin_records: u64,
    /// The partition of the record that was added last.
    last_partition: Option<u32>,
    /// How to start the census, or `None` if a sample of the keys is enough.
    census_options: Option<CensusOptions>,
    /// Present once `keys` has become a sample, if there are `census_options`.
    census: Option<Box<Census>>,
    doubtful_lines: DoubtfulLines,
    /// A second summary that lacks the doubtful records. It starts at the first of them.
    without_doubtful: Option<Box<Self>>,
}

impl ObservedTopic {
    /// The most keys that `identify` needs. This many tell all rules apart, even in a mixture.
    pub const MAX_INFERENCE_KEYS: usize = 20_000;

    /// Creates an empty summary that keeps at most `max_keys` keys in [`IDENTIFY_KEY_MEMORY`].
    pub fn new(partition_count: PartitionCount, max_keys: usize) -> Self {
        Self::with_memory_limit(partition_count, max_keys, IDENTIFY_KEY_MEMORY)
    }

    /// Creates an empty summary that keeps at most `max_keys` keys, but at least one, in at most
    /// `key_memory` bytes.
    pub fn with_memory_limit(
        partition_count: PartitionCount,
        max_keys: usize,
        key_memory: usize,
    ) -> Self {
        Self {
            partition_count,
            is_source_sampled: false,
            is_count_known: false,
            metadata: TopicMetadata::default(),
            keys: KeyTable::new(max_keys.max(1), key_memory),
            labels: Vec::new(),
            record_count: 0,
            null_key_records: 0,
            empty_key_records: 0,
            null_key_partitions: PartitionSpread::Empty,
            empty_key: OccurrenceList::default(),
            keyless_period: None,
            partition_records: Vec::new(),
            round_robin_records: 0,
            last_partition: None,
            census_options: None,
            census: None,
            doubtful_lines: DoubtfulLines::default(),
            without_doubtful: None,
        }
    }

    /// Makes an empty summary account for all records, even if it must drop keys.
    pub(crate) fn with_census(self, options: CensusOptions) -> Self {
        Self { census_options: Some(options), ..self }
    }

    /// Sets the topic's name, for records that are added without a source.
    pub(crate) fn with_name(mut self, name: &str) -> Self {
        self.metadata.name = name.into();
        self
    }

    /// Adds every record of a source.
    ///
    /// # Errors
    ///
    /// Fails if the source is malformed, if a record has no partition, or if a record's partition
    /// is not below the partition count. The error includes the record's line number.
    pub fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        let mut batch = Batch::new();
        let name = source.name().to_string();
        let info = source.info();
        self.is_source_sampled |= info.is_key_sample;
        self.is_count_known |= info.partition_count == Some(self.partition_count);

        // Each source numbers its labels itself. This maps its numbers to indexes of `self.labels`.
        let mut label_indexes: Vec<u32> = Vec::new();
        let known_labels: HashMap<String, u32> = self.labels.iter().cloned().zip(0..).collect();
        while source.read(&mut batch)? {
            for label in source.info().labels.iter().skip(label_indexes.len()) {
                let index = known_labels.get(label).copied().unwrap_or_else(|| {
                    self.labels.push(label.clone());
                    self.labels.len() as u32 - 1
                });
                label_indexes.push(index);
            }
            self.add_checked_batch(&name, &batch, |label| {
                label_indexes.get(label as usize).copied()
            })
            .map_err(|error| error.into_located_error(source))?;

            // Adding keys mostly waits for memory, so the source reads ahead. New labels cannot be
            // translated meanwhile, so the numbers must already agree.
            if self.labels == source.info().labels {
                for_each_batch(source, |batch| self.add_checked_batch(&name, batch, Some))?;
                self.labels = source.info().labels.to_vec();
                break;
            }
        }

        self.read_metadata(source);
        self.doubtful_lines.read_confirming_flags(source);
        self.metadata.coverage.merge(source.info().coverage());
        self.read_cleanup_policy(source);
        Ok(())
    }

    /// Validates and adds the records of a batch. `to_index` converts a label's number in the source
    /// to an index of `self.labels`.
    fn add_checked_batch(
        &mut self,
        source: &str,
        batch: &Batch,
        to_index: impl Fn(u32) -> Option<u32>,
    ) -> Result<(), LineError> {
        self.count_dead_letters(batch);
        for (row, mut record) in batch.records().enumerate() {
            self.prefetch(batch, row);
            record.metadata.label = record.metadata.label.and_then(&to_index);
            if record.metadata.logged_key_doubt.is_some() {
                self.doubtful_lines.add(source, &record);
            }
            self.add_record(&record).map_err(LineError::at_line(record.line))?;
        }
        Ok(())
    }

    /// Loads what is stored about the keys from `row` on into the CPU cache. Call this before
    /// adding each row of a batch.
    #[inline]
    pub(crate) fn prefetch(&self, batch: &Batch, row: usize) {
        let Some(keys) = batch.keys_to_prefetch(row) else { return };
        match &self.census {
            // The sample beside a census is small enough to stay in the cache.
            Some(census) => census.locations.prefetch(keys),
            None => self.keys.prefetch(keys),
        }
    }

    /// Notes whether the topic is compacted, if the source knows that.
    pub(crate) fn read_cleanup_policy(&mut self, source: &dyn RecordSource) {
        self.metadata.is_compacted = source.is_compacted().or(self.metadata.is_compacted);
    }

    /// Takes the topic's name, key fidelity and first values from a source. Call this after some of
    /// the source's records were read.
    pub(crate) fn read_metadata(&mut self, source: &dyn RecordSource) {
        self.metadata.update_from_source(source);
    }

    /// Notes that some keys have only this fidelity, which a source may learn after its first batch.
    pub(crate) fn lower_key_fidelity(&mut self, fidelity: KeyFidelity) {
        self.metadata.key_fidelity = self.metadata.key_fidelity.max(fidelity);
    }

    /// Counts the dead letters in a batch. A caller that adds a batch's records with
    /// [`Self::add_key`] must call this too.
    pub(crate) fn count_dead_letters(&mut self, batch: &Batch) {
        self.metadata.dead_letters.add_batch(batch, self.partition_count);
    }

    /// Notes that only some offset ranges of the topic were read, and adds what `coverage` reports
    /// as unread.
    pub(crate) fn set_partial(&mut self, coverage: Coverage) {
        self.metadata.is_partial = true;
        self.metadata.coverage.merge(coverage);
    }

    /// Adds a batch from a live topic. Records on partitions that were added after this summary was
    /// created are skipped.
    pub(crate) fn add_batch(&mut self, batch: &Batch) {
        self.count_dead_letters(batch);
        for record in batch.records() {
            if let Some(partition) = record.partition
                && partition < self.partition_count.get()
            {
                self.add_key(record.key, partition, record.weight, record.metadata);
            }
        }
    }

    /// Validates a record's partition and weight, and adds the record. A row with the weight 0
    /// stands for no record, so it does not show that its key is on its partition.
    fn add_record(&mut self, record: &Record<'_>) -> Result<(), Error> {
        let partition = record.partition.ok_or_else(Error::missing_partition)?;
        if let Some(message) = partition_range_error(partition, self.partition_count.get()) {
            return Err(Error::new(message));
        }
        checked_add_records(self.record_count, record.weight).map_err(Error::new)?;
        if record.weight > 0 {
            self.add_valid_record(record, partition);
        }
        Ok(())
    }

    /// Adds a record like [`Self::add_key`], and keeps [`Self::without_doubtful`] up to date.
    #[inline]
    pub(crate) fn add_valid_record(&mut self, record: &Record<'_>, partition: u32) {
        if record.metadata.logged_key_doubt.is_some() {
            if self.without_doubtful.is_none() {
                self.without_doubtful = Some(Box::new(self.map_keys(|key| key)));
            }
        } else if let Some(topic) = &mut self.without_doubtful {
            topic.add_key(record.key, partition, record.weight, record.metadata);
        }
        self.add_key(record.key, partition, record.weight, record.metadata);
    }

    /// Adds a number of `records` that have the same key and metadata. `None` is the null key, and
    /// `partition` must be below the partition count.
    pub fn add_key(
        &mut self,
        key: Option<&[u8]>,
        partition: u32,
        records: u64,
        metadata: RecordMetadata,
    ) {
        self.update_totals(partition, records);
        if let Some(timestamp) = metadata.timestamp
            && key.is_none_or(<[u8]>::is_empty)
        {
            Span::at(timestamp, records).add_to(&mut self.keyless_period);
        }

        let Some(key) = key else {
            self.null_key_records = self.null_key_records.saturating_add(records);
            self.null_key_partitions.add(partition);
            return;
        };
        if key.is_empty() {
            self.empty_key_records = self.empty_key_records.saturating_add(records);
            if self.empty_key.as_slice().len() < MAX_EMPTY_KEY_PARTITIONS {
                self.empty_key.add(partition, records, RecordMetadata { label: None, ..metadata });
            }
        } else if let Some(census) = &mut self.census {
            let digest = digest(key);
            census.add(key, digest, partition, records, metadata);
            if !self.keys.sample().contains(digest) {
                return;
            }
        }

        self.keys.update_without_shrinking(key, |list| list.add(partition, records, metadata));
        if self.keys.is_over_limit() {
            self.shrink_sample();
        }
    }

    /// Drops keys until the others fit. The first time, it starts the census from all of them.
    #[cold]
    fn shrink_sample(&mut self) {
        if let Some(options) = self.census_options
            && self.census.is_none()
        {
            let census = self.keys.shrink_to(options.sample_memory(), |entries| {
                let keys = entries.iter().map(|(key, list)| (key.bytes(), list.as_slice()));
                let nonempty_keys = keys.filter(|(key, _)| !key.is_empty());
                Census::from_keys(nonempty_keys, self.partition_count, options)
            });
            self.census = Some(Box::new(census));
        } else {
            self.keys.shrink_sample();
        }
    }

    /// Updates the counts that do not depend on the key.
    #[inline(always)]
    fn update_totals(&mut self, partition: u32, records: u64) {
        self.record_count = self.record_count.saturating_add(records);

        if self.partition_count.get() <= MAX_COUNTED_PARTITIONS {
            let index = partition as usize;
            if self.partition_records.len() <= index {
                self.partition_records.resize(index + 1, 0);
            }
            if let Some(count) = self.partition_records.get_mut(index) {
                *count = count.saturating_add(records);
            }
        }

        if let Some(last) = self.last_partition {
            let next = if last + 1 == self.partition_count.get() { 0 } else { last + 1 };
            self.round_robin_records += u64::from(partition == next);
        }
        self.last_partition = Some(partition);
    }

    /// Adds a key's records that another [`ObservedTopic`] has collected.
    pub(crate) fn add_occurrence(&mut self, key: &[u8], occurrence: &KeyOccurrence) {
        self.add_key(Some(key), occurrence.partition, occurrence.records, occurrence.first());
        // This adds no records, and only extends the range of offsets and timestamps.
        self.add_key(Some(key), occurrence.partition, 0, occurrence.last());
    }

    /// Copies the keys and the metadata into an `empty` summary, which may keep fewer keys, and
    /// returns that summary.
    pub(crate) fn copy_into(&self, empty: Self) -> Self {
        let mut copy =
            Self { metadata: self.metadata.clone(), is_source_sampled: self.is_sampled(), ..empty };
        for (key, occurrences) in self.unsorted_keys() {
            for occurrence in occurrences {
                copy.add_occurrence(key, occurrence);
            }
        }
        copy
    }

    /// Returns a copy in which each key is replaced by the slice that `extract` returns. Keys with
    /// equal slices are merged.
    pub(crate) fn map_keys(&self, extract: impl Fn(&[u8]) -> &[u8]) -> Self {
        let mut mapped =
            Self::with_memory_limit(self.partition_count, usize::MAX, MAX_MAPPED_KEY_MEMORY);
        mapped.census_options = self.census_options.map(|options| CensusOptions {
            key_memory: options.key_memory.min(IDENTIFY_KEY_MEMORY),
            ..options
        });
        for (key, occurrences) in self.unsorted_keys() {
            for occurrence in occurrences {
                mapped.add_occurrence(extract(key), occurrence);
            }
        }
        // The census has the rare misplaced records that the sample lacks.
        for (key, occurrence) in self.representatives() {
            if !self.is_in_sample(key) {
                mapped.add_occurrence(extract(key), &occurrence.without_weight());
            }
        }
        Self {
            is_source_sampled: self.is_sampled(),
            is_count_known: self.is_count_known,
            metadata: self.metadata.clone(),
            labels: self.labels.clone(),
            record_count: mapped.record_count.saturating_add(self.null_key_records),
            null_key_records: self.null_key_records,
            ..mapped
        }
    }

    /// Replaces each label with its digest.
    pub(crate) fn redact_labels(&mut self) {
        for label in &mut self.labels {
            *label = LabelInterner::redact(label);
        }
    }
}

impl ObservedTopic {
    /// Returns the topic's partition count.
    pub fn partition_count(&self) -> PartitionCount {
        self.partition_count
    }

    /// Returns whether a source confirmed the partition count, as opposed to a user supplying it.
    pub(crate) const fn is_count_known(&self) -> bool {
        self.is_count_known
    }

    /// Returns what is known about the topic besides its keys.
    pub(crate) const fn metadata(&self) -> &TopicMetadata {
        &self.metadata
    }

    /// Returns the lines of a log whose keys may include a message.
    pub(crate) const fn doubtful_lines(&self) -> &DoubtfulLines {
        &self.doubtful_lines
    }

    /// Returns a summary of the records that are not doubtful.
    pub(crate) fn without_doubtful(&self) -> Self {
        let topic = self.without_doubtful.as_deref().unwrap_or(self).clone();
        Self { metadata: self.metadata.clone(), labels: self.labels.clone(), ..topic }
    }

    /// Returns the distinct labels of the records.
    pub fn labels(&self) -> &[String] {
        &self.labels
    }

    /// Returns the number of keys that were kept.
    pub fn key_count(&self) -> usize {
        self.keys.len()
    }

    /// Returns where a key's records are, or an empty slice if the key was not kept.
    pub fn occurrences(&self, key: &[u8]) -> &[KeyOccurrence] {
        self.keys.get(key).map_or(&[], OccurrenceList::as_slice)
    }

    /// Returns the keys that were kept, in the order of their first records.
    pub(crate) fn unsorted_keys(&self) -> impl Iterator<Item = (&[u8], &[KeyOccurrence])> + Clone {
        self.keys.iter().map(|(key, occurrences)| (key, occurrences.as_slice()))
    }

    /// Returns the keys that were kept, except for the empty key. Clients that agree on all other
    /// keys may still differ on the empty key.
    pub(crate) fn nonempty_keys(&self) -> impl Iterator<Item = (&[u8], &[KeyOccurrence])> + Clone {
        self.unsorted_keys().filter(|(key, _)| !key.is_empty())
    }

    /// Returns the keys that were kept, in ascending order.
    pub fn sorted_keys(&self) -> Vec<(&[u8], &[KeyOccurrence])> {
        let mut keys: Vec<_> = self.unsorted_keys().collect();
        keys.sort_unstable_by_key(|(key, _)| *key);
        keys
    }

    /// Returns the census of all records, or `None` if no key was dropped or none was asked for.
    pub(crate) fn census(&self) -> Option<&Census> {
        self.census.as_deref()
    }

    /// Returns the number of all records, including those with a null key and those whose key was
    /// not kept.
    pub fn record_count(&self) -> u64 {
        self.record_count
    }

    /// Returns the number of records on each partition, up to the last partition that has any. The
    /// slice is empty for a topic with more than a million partitions.
    pub fn partition_records(&self) -> &[u64] {
        &self.partition_records
    }

    /// Returns the fraction of the records whose partition directly follows the previous record's.
    /// This is meaningful only if the input is in the order in which the records were sent.
    pub fn round_robin_fraction(&self) -> f64 {
        self.round_robin_records as f64 / self.record_count.max(1) as f64
    }

    /// Returns the number of records with a null key.
    pub fn null_key_records(&self) -> u64 {
        self.null_key_records
    }

    /// Returns the number of records with an empty key, even if that key is not in the sample.
    pub fn empty_key_records(&self) -> u64 {
        self.empty_key_records
    }

    /// Returns the partition of the records with a null key, or `None` unless there is exactly one.
    pub(crate) fn only_partition_of_null_keys(&self) -> Option<u32> {
        self.null_key_partitions.only_partition()
    }

    /// Returns the partition of the records with an empty key, or `None` unless there is exactly
    /// one.
    pub(crate) fn only_partition_of_empty_keys(&self) -> Option<u32> {
        let [only] = self.empty_key_occurrences() else { return None };
        Some(only.partition)
    }

    /// Returns whether the empty key is on several partitions, even if that key is not in the
    /// sample.
    pub(crate) fn is_empty_key_split(&self) -> bool {
        KeyOccurrence::spans_partitions(self.empty_key_occurrences())
    }

    /// Returns where the records with an empty key are, even if that key is not in the sample.
    pub(crate) fn empty_key_occurrences(&self) -> &[KeyOccurrence] {
        self.empty_key.as_slice()
    }

    /// Returns when the records with a null or empty key were written.
    pub(crate) const fn keyless_period(&self) -> Option<Span> {
        self.keyless_period
    }

    /// Returns whether the keys are a sample, either because there were too many to keep, or
    /// because a source returned only a sample.
    pub fn is_sampled(&self) -> bool {
        self.is_source_sampled || self.keys.is_sampled()
    }

    /// Returns whether a source returned only a sample of its keys.
    pub(crate) fn is_source_sampled(&self) -> bool {
        self.is_source_sampled
    }

    /// Returns whether the keys exceeded their memory limit, so that only a sample was kept.
    pub fn is_memory_full(&self) -> bool {
        self.keys.is_memory_full()
    }

    /// Returns which keys are stored with all their records.
    pub(crate) const fn stored_sample(&self) -> DigestSample {
        self.keys.sample()
    }

    /// Returns the fraction of the added keys that is kept.
    pub(crate) fn sampling_rate(&self) -> f64 {
        self.stored_sample().rate()
    }

    /// Returns whether a key would be kept if it were added.
    pub(crate) fn is_in_sample(&self, key: &[u8]) -> bool {
        self.stored_sample().contains_key(key)
    }
}
