//! [`ObservedTopic`], which collects a topic's records into a summary per distinct key.
//!
//! The first `impl` block creates a summary and adds records, and the second reads it.
//! [`ObservedTopic::add_key`] runs for every record, so it must stay cheap.
//!
//! The records of one key on one partition are summarized in a `KeyOccurrence`. A key has one for
//! each partition and *label*, the value by which the user groups records, such as a header.

use copartition::{PartitionCount, Rule};

use super::activity::ObservationWindow;
use super::metadata::TopicMetadata;
use super::occurrence::KeyOccurrence;
use super::occurrence_list::OccurrenceList;
use super::partition_spread::PartitionSpread;
use super::period::Period;
use crate::error::Error;
use crate::key::HashedForm;
use crate::limits::{DEFAULT_KEY_MEMORY, IDENTIFY_KEY_MEMORY, MAX_COUNTED_PARTITIONS};
use crate::records::{
    Batch, Coverage, KeyTable, LabelInterner, Record, RecordMetadata, RecordSource,
    checked_add_records, partition_range_error,
};

/// The memory limit, in bytes, for the copy that [`ObservedTopic::map_keys`] makes. The copy exists
/// in addition to the original keys.
const MAX_MAPPED_KEY_MEMORY: usize = 16 << 20;

/// The distinct keys of a topic, with the partitions and times of their records.
///
/// Memory is bounded. If there are too many keys, those with the smallest digests are kept, each
/// with all its records. So if two topics have the same keys, the smaller of their samples is
/// contained in the larger one.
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
    empty_key_partitions: PartitionSpread,
    /// When the records with a null or empty key were written.
    keyless_period: Option<Period>,
    /// The number of records on each partition. Empty above [`MAX_COUNTED_PARTITIONS`] partitions.
    partition_records: Vec<u64>,
    /// The number of records whose partition directly follows the previous record's partition.
    round_robin_records: u64,
    /// The partition of the record that was added last.
    last_partition: Option<u32>,
    outlier_tracking: OutlierTracking,
}

/// The state of collecting *outliers*: the records that the topic's dominant rule does not explain.
/// A sample of the keys would miss them if they are rare.
#[derive(Clone)]
enum OutlierTracking {
    /// Outliers are not collected.
    Disabled,
    /// Outliers will be collected once the key table is half full, which is before any key must be
    /// dropped. The function then finds the dominant rule.
    Pending(FindDominantRule),
    /// Each record with a non-empty key that `rule` over `form` does not explain is also added to
    /// `outliers`.
    Active { rule: &'static Rule, form: HashedForm, outliers: Box<ObservedTopic> },
}

/// A function that finds the rule which explains most keys, and the bytes that the rule hashes. The
/// inference supplies it, because this earlier stage must not import the inference.
pub(crate) type FindDominantRule = fn(&ObservedTopic) -> Option<(&'static Rule, HashedForm)>;

impl ObservedTopic {
    /// The most keys that `identify` needs. This many tell all rules apart, even in a mixture.
    pub const MAX_INFERENCE_KEYS: usize = 20_000;

    /// Creates an empty summary that keeps at most `max_keys` keys, but at least one.
    ///
    /// The keys' memory is limited to [`IDENTIFY_KEY_MEMORY`] if `max_keys` is at most
    /// [`Self::MAX_INFERENCE_KEYS`], and otherwise to [`DEFAULT_KEY_MEMORY`].
    pub fn new(partition_count: PartitionCount, max_keys: usize) -> Self {
        let key_memory = if max_keys <= Self::MAX_INFERENCE_KEYS {
            IDENTIFY_KEY_MEMORY
        } else {
            DEFAULT_KEY_MEMORY
        };
        Self::with_memory_limit(partition_count, max_keys, key_memory)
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
            empty_key_partitions: PartitionSpread::Empty,
            keyless_period: None,
            partition_records: Vec::new(),
            round_robin_records: 0,
            last_partition: None,
            outlier_tracking: OutlierTracking::Disabled,
        }
    }

    /// Makes the summary also collect the records that the dominant rule does not explain.
    pub(crate) fn with_outlier_tracking(self, find_rule: FindDominantRule) -> Self {
        Self { outlier_tracking: OutlierTracking::Pending(find_rule), ..self }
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
        let info = source.info();
        self.is_source_sampled |= info.is_key_sample;
        self.is_count_known |= info.partition_count == Some(self.partition_count);

        // Each source numbers its labels itself. This maps its numbers to indexes of `self.labels`.
        let mut label_indexes: Vec<u32> = Vec::new();
        while source.read(&mut batch)? {
            for label in source.info().labels.iter().skip(label_indexes.len()) {
                label_indexes.push(intern_label(&mut self.labels, label));
            }
            self.count_dead_letters(&batch);

            for (row, mut record) in batch.records().enumerate() {
                if let Some(keys) = batch.keys_to_prefetch(row) {
                    self.keys.prefetch(keys);
                }
                record.metadata.label = record
                    .metadata
                    .label
                    .and_then(|label| label_indexes.get(label as usize).copied());
                self.add_record(&record)
                    .map_err(|error| error.with_context(&source.location(record.line)))?;
            }
        }

        self.read_metadata(source);
        self.metadata.coverage.merge(source.info().coverage());
        self.read_cleanup_policy(source);
        Ok(())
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

    /// Counts the dead letters in a batch. A caller that adds a batch's records with
    /// [`Self::add_key`] must call this too.
    pub(crate) fn count_dead_letters(&mut self, batch: &Batch) {
        self.metadata.count_dead_letters(batch, self.partition_count);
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

    /// Validates a record's partition and weight, and adds the record.
    fn add_record(&mut self, record: &Record<'_>) -> Result<(), Error> {
        let partition = record.partition.ok_or_else(Error::missing_partition)?;
        if let Some(message) = partition_range_error(partition, self.partition_count.get()) {
            return Err(Error::new(message));
        }
        checked_add_records(self.record_count, record.weight).map_err(Error::new)?;
        self.add_key(record.key, partition, record.weight, record.metadata);
        Ok(())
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
            let added = Period { first: timestamp, last: timestamp, records };
            self.keyless_period = Period::spanning(self.keyless_period.into_iter().chain([added]));
        }

        let Some(key) = key else {
            self.null_key_records = self.null_key_records.saturating_add(records);
            self.null_key_partitions.add(partition);
            return;
        };
        if key.is_empty() {
            self.empty_key_records = self.empty_key_records.saturating_add(records);
            self.empty_key_partitions.add(partition);
        }
        self.keys.update(key, |occurrences| occurrences.add(partition, records, metadata));

        match &mut self.outlier_tracking {
            OutlierTracking::Disabled => {}
            &mut OutlierTracking::Pending(find_rule) => {
                if self.keys.is_half_full() {
                    self.start_outlier_tracking(find_rule);
                }
            }
            OutlierTracking::Active { rule, form, outliers } => {
                if !key.is_empty()
                    && form.partition(rule, key, self.partition_count) != Some(partition)
                {
                    outliers.add_key(Some(key), partition, records, metadata);
                }
            }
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

    /// Finds the dominant rule, and collects the outliers among the keys so far. If there is no
    /// such rule, tracking stays disabled.
    #[cold]
    fn start_outlier_tracking(&mut self, find_rule: FindDominantRule) {
        self.outlier_tracking = OutlierTracking::Disabled;
        // One very long key can fill the table at once, and the dropped keys cannot be checked.
        if self.keys.is_sampled() {
            return;
        }
        let Some((rule, form)) = find_rule(self) else { return };

        let mut outliers = Box::new(Self::new(self.partition_count, Self::MAX_INFERENCE_KEYS));
        for (key, occurrences) in self.nonempty_keys() {
            let expected_partition = form.partition(rule, key, self.partition_count);
            for occurrence in occurrences {
                if Some(occurrence.partition) != expected_partition {
                    outliers.add_occurrence(key, occurrence);
                }
            }
        }
        self.outlier_tracking = OutlierTracking::Active { rule, form, outliers };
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
        for (key, occurrences) in self.unsorted_keys() {
            for occurrence in occurrences {
                mapped.add_occurrence(extract(key), occurrence);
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

    /// Returns the distinct labels of the records.
    pub fn labels(&self) -> &[String] {
        &self.labels
    }

    /// Returns the number of keys that were kept.
    pub fn key_count(&self) -> usize {
        self.keys.len()
    }

    /// Returns how many of the kept keys are on more than one partition.
    pub(crate) fn split_key_count(&self) -> usize {
        self.unsorted_keys()
            .filter(|(_, occurrences)| KeyOccurrence::spans_partitions(occurrences))
            .count()
    }

    /// Returns where a key's records are, or an empty slice if the key was not kept.
    pub fn occurrences(&self, key: &[u8]) -> &[KeyOccurrence] {
        self.keys.get(key).map_or(&[], OccurrenceList::as_slice)
    }

    /// Returns the keys that were kept, in the order of their first records.
    pub(crate) fn unsorted_keys(&self) -> impl Iterator<Item = (&[u8], &[KeyOccurrence])> {
        self.keys.iter().map(|(key, occurrences)| (key, occurrences.as_slice()))
    }

    /// Returns the keys that were kept, except for the empty key. Clients that agree on all other
    /// keys may still differ on the empty key.
    pub(crate) fn nonempty_keys(&self) -> impl Iterator<Item = (&[u8], &[KeyOccurrence])> {
        self.unsorted_keys().filter(|(key, _)| !key.is_empty())
    }

    /// Returns the keys that were kept, in ascending order.
    pub fn sorted_keys(&self) -> Vec<(&[u8], &[KeyOccurrence])> {
        self.sorted_keys_where(|_| true)
    }

    /// Returns the kept keys whose occurrences satisfy `predicate`, in ascending order.
    pub(crate) fn sorted_keys_where(
        &self,
        predicate: impl Fn(&[KeyOccurrence]) -> bool,
    ) -> Vec<(&[u8], &[KeyOccurrence])> {
        let mut keys: Vec<_> =
            self.unsorted_keys().filter(|(_, occurrences)| predicate(occurrences)).collect();
        keys.sort_unstable_by_key(|(key, _)| *key);
        keys
    }

    /// Returns the dominant rule and the records that it does not explain, or `None` if outlier
    /// tracking has not started, as in a topic with few keys.
    pub(crate) fn outliers(&self) -> Option<(&'static Rule, &Self)> {
        match &self.outlier_tracking {
            OutlierTracking::Active { rule, outliers, .. } => Some((rule, outliers)),
            OutlierTracking::Disabled | OutlierTracking::Pending(_) => None,
        }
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

    /// Returns the time that the records of the kept non-empty keys cover, or `None` if they have
    /// no timestamps.
    pub(crate) fn observation_window(&self) -> Option<ObservationWindow> {
        let occurrences = self.nonempty_keys().flat_map(|(_, occurrences)| occurrences);
        let period = Period::from_occurrences(occurrences)?;
        let TopicMetadata { is_partial, coverage, .. } = self.metadata;
        Some(ObservationWindow { period, is_partial, is_missing_newest: !coverage.has_newest() })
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
        self.empty_key_partitions.only_partition()
    }

    /// Returns whether the empty key is on several partitions, even if that key is not in the
    /// sample.
    pub(crate) fn is_empty_key_split(&self) -> bool {
        self.empty_key_partitions == PartitionSpread::Several
    }

    /// Returns when the records with a null or empty key were written.
    pub(crate) const fn keyless_period(&self) -> Option<Period> {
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

    /// Returns the fraction of the added keys that is kept.
    pub(crate) fn sampling_rate(&self) -> f64 {
        self.keys.sampling_rate()
    }

    /// Returns whether a key would be kept if it were added.
    pub(crate) fn is_in_sample(&self, key: &[u8]) -> bool {
        self.keys.is_in_sample(key)
    }
}

/// Returns the index of `label` in `labels`, after appending it if it is new.
fn intern_label(labels: &mut Vec<String>, label: &str) -> u32 {
    let index = labels.iter().position(|known| known == label).unwrap_or_else(|| {
        labels.push(label.to_string());
        labels.len() - 1
    });
    index as u32
}
