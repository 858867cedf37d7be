//! What is kept of a topic's records: for each key, where and when it was seen. It is bounded, and
//! the parts that several threads have read can be merged.

mod activity;
mod metadata;
mod occurrence;
mod period;

pub(crate) use activity::{Activity, ActivityBuilder, ObservationWindow};
pub(crate) use metadata::DeadLetterEvidence;
pub use metadata::SOURCE_PARTITION_HEADERS;
pub use occurrence::KeyOccurrence;
pub(crate) use occurrence::PartitionSpread;
pub(crate) use period::{MINUTE_MILLIS, Period};

use copartition::{PartitionCount, Rule};
use hashbrown::HashMap;

use crate::error::Error;
use crate::key::HashedForm;
use crate::limits::{DEFAULT_KEY_MEMORY, IDENTIFY_KEY_MEMORY, MAX_COUNTED_PARTITIONS};
use crate::records::{
    Batch, Coverage, HeapBytes, KeyTable, Record, RecordMetadata, RecordSource,
    checked_add_records, partition_range_error,
};
use metadata::TopicMetadata;
use occurrence::SeenList;

/// The distinct keys of a topic, with the partitions and times of their records.
///
/// Memory is bounded: if there are too many keys, those with the smallest digests are kept, each
/// with all its records. The samples of two topics then have the same keys.
#[derive(Clone)]
pub struct ObservedTopic {
    count: PartitionCount,
    /// Whether a source returned only a sample of its keys.
    is_sample: bool,
    /// Whether a source knows that the topic has this count; otherwise a user gave it.
    is_count_known: bool,
    origin: TopicMetadata,
    keys: KeyTable<Places>,
    labels: Vec<String>,
    records: u64,
    null_key_records: u64,
    null_keys_on: PartitionSpread,
    empty_keys_on: PartitionSpread,
    /// When the records with a null key or an empty one were written.
    keyless_period: Option<Period>,
    /// Empty for a topic of more than [`MAX_COUNTED_PARTITIONS`].
    partition_records: Vec<u64>,
    /// How many records are on the partition after that of the record before them, and the last
    /// record's partition.
    in_turn_records: u64,
    last_partition: Option<u32>,
    rest: Rest,
}

/// The records that are not where most others' rule puts them, if these are collected. A sample of the
/// keys would miss the few.
#[derive(Clone)]
enum Rest {
    /// They are not.
    Ignored,
    /// They will be, by the rule that this function finds, before keys must be left out.
    Later(FindDominantRule),
    Of(&'static Rule, HashedForm, Box<ObservedTopic>),
}

/// Finds the rule that placed most keys, and which of their bytes it hashed.
pub(crate) type FindDominantRule = fn(&ObservedTopic) -> Option<(&'static Rule, HashedForm)>;

/// The records of one key.
#[derive(Clone, Default)]
struct Places {
    seen: SeenList,
    /// Where those of a partition and a label are, if there are many.
    index: Option<Box<HashMap<Place, usize>>>,
}

/// A partition and a label.
type Place = (u32, Option<u32>);

/// The most memory for the parts of keys, which are kept beside the keys.
const PARTS_MEMORY: usize = 16 << 20;

/// With more places, an index is faster than a look at each.
const MOST_LOOKED_AT: usize = 64;

impl ObservedTopic {
    /// The most keys that `identify` needs: this many are enough to tell all rules apart, also in a
    /// mixture.
    pub const MAX_INFERENCE_KEYS: usize = 20_000;

    /// Starts with no records of a topic of `count` partitions, and keeps at most `max_keys` keys,
    /// but at least one, in [`DEFAULT_KEY_MEMORY`]; if that is enough for `identify`, in
    /// [`IDENTIFY_KEY_MEMORY`].
    pub fn new(count: PartitionCount, max_keys: usize) -> Self {
        Self::with_memory_limit(
            count,
            max_keys,
            match max_keys {
                ..=Self::MAX_INFERENCE_KEYS => IDENTIFY_KEY_MEMORY,
                _ => DEFAULT_KEY_MEMORY,
            },
        )
    }

    /// The same with another limit than [`DEFAULT_KEY_MEMORY`] for the memory of the keys, in bytes.
    pub fn with_memory_limit(count: PartitionCount, max_keys: usize, key_memory: usize) -> Self {
        Self {
            count,
            is_sample: false,
            is_count_known: false,
            origin: TopicMetadata::default(),
            keys: KeyTable::new(max_keys.max(1), key_memory),
            labels: Vec::new(),
            records: 0,
            null_key_records: 0,
            null_keys_on: PartitionSpread::Empty,
            empty_keys_on: PartitionSpread::Empty,
            keyless_period: None,
            partition_records: Vec::new(),
            in_turn_records: 0,
            last_partition: None,
            rest: Rest::Ignored,
        }
    }

    /// Also collects all records that are not where the rule of most others puts them.
    pub(crate) fn with_outlier_tracking(self, find: FindDominantRule) -> Self {
        Self { rest: Rest::Later(find), ..self }
    }

    /// Returns the records that are not where the rule of most others puts them, and that rule; nothing
    /// if all keys are kept.
    pub(crate) fn outliers(&self) -> Option<(&'static Rule, &Self)> {
        match &self.rest {
            Rest::Of(rule, _, rest) => Some((rule, rest)),
            Rest::Ignored | Rest::Later(_) => None,
        }
    }

    #[cold]
    fn start_rest(&mut self, find: FindDominantRule) {
        self.rest = Rest::Ignored;
        // One very long key can fill the table at once. The keys that were dropped cannot be checked.
        if self.keys.is_sampled() {
            return;
        }
        let Some((rule, form)) = find(self) else { return };
        let mut rest = Self::new(self.count, Self::MAX_INFERENCE_KEYS);
        for (key, places) in self.keys.iter().filter(|(key, _)| !key.is_empty()) {
            let partition = form.partition(rule, key, self.count);
            for seen in places.seen.iter().filter(|seen| Some(seen.partition) != partition) {
                rest.add_occurrence(key, seen);
            }
        }
        self.rest = Rest::Of(rule, form, Box::new(rest));
    }

    /// Adds every record of a source. A record without a partition is an error.
    ///
    /// # Errors
    ///
    /// What the source finds malformed, a record without a partition, and one whose partition is
    /// outside `0 .. n`, with its line number.
    pub fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        let mut batch = Batch::new();
        let description = source.info();
        self.is_sample |= description.is_key_sample;
        self.is_count_known |= description.partition_count == Some(self.count);
        // The labels of this source, as indexes of all labels.
        let mut labels: Vec<u32> = Vec::new();
        while source.read(&mut batch)? {
            for label in source.info().labels.iter().skip(labels.len()) {
                labels.push(label_index(&mut self.labels, label));
            }
            self.origin.count(&batch, self.count);
            for (row, record) in batch.records().enumerate() {
                if let Some(keys) = batch.keys_to_prefetch(row) {
                    self.keys.prefetch(keys);
                }
                let label =
                    record.metadata.label.and_then(|label| labels.get(label as usize).copied());
                let record =
                    Record { metadata: RecordMetadata { label, ..record.metadata }, ..record };
                self.add_record(&record)
                    .map_err(|why| why.with_context(&source.location(record.line)))?;
            }
        }
        self.read_metadata(source);
        self.origin.coverage.merge(source.info().coverage());
        self.read_cleanup_policy(source);
        Ok(())
    }

    pub(crate) fn read_cleanup_policy(&mut self, source: &dyn RecordSource) {
        self.origin.is_compacted = source.is_compacted().or(self.origin.is_compacted);
    }

    /// Counts the records that keep their source's partition, for a batch whose keys are added one by one.
    pub(crate) fn count_dead_letters(&mut self, batch: &Batch) {
        self.origin.count(batch, self.count);
    }

    /// Takes the name of a source's topic, after some of its records were read.
    pub(crate) fn read_metadata(&mut self, source: &dyn RecordSource) {
        self.origin.take_name(source);
    }

    /// Gives the topic a name, for records that come without a source.
    pub(crate) fn with_name(mut self, name: &str) -> Self {
        self.origin.name = name.into();
        self
    }

    /// Adds the records of a live topic. Those of partitions that were added since are left out.
    pub(crate) fn add_batch(&mut self, batch: &Batch) {
        self.origin.count(batch, self.count);
        for record in batch.records() {
            if let Some(partition) = record.partition.filter(|at| *at < self.count.get()) {
                self.add_key(record.key, partition, record.weight, record.metadata);
            }
        }
    }

    /// Says that only some stretches of the log were added, with these gaps besides.
    pub(crate) fn set_partial(&mut self, coverage: Coverage) {
        self.origin.is_partial = true;
        self.origin.coverage.merge(coverage);
    }

    pub(crate) const fn metadata(&self) -> &TopicMetadata {
        &self.origin
    }

    /// Returns the same topic with a part of each key in its place.
    pub(crate) fn map_keys(&self, part: impl Fn(&[u8]) -> &[u8]) -> Self {
        let mut other = Self::with_memory_limit(self.count, usize::MAX, PARTS_MEMORY);
        for (key, seen) in self.unsorted_keys() {
            for seen in seen {
                other.add_occurrence(part(key), seen);
            }
        }
        Self {
            is_sample: self.is_sampled(),
            is_count_known: self.is_count_known,
            origin: self.origin.clone(),
            labels: self.labels.clone(),
            records: other.records.saturating_add(self.null_key_records),
            null_key_records: self.null_key_records,
            ..other
        }
    }

    /// Returns the keys that were kept, in the order of their first records.
    pub(crate) fn unsorted_keys(&self) -> impl Iterator<Item = (&[u8], &[KeyOccurrence])> {
        self.keys.iter().map(|(key, places)| (key, places.seen.as_slice()))
    }

    /// Returns how many of these keys are on more than one partition.
    pub(crate) fn split_key_count(&self) -> usize {
        self.unsorted_keys().filter(|(_, seen)| KeyOccurrence::spans_partitions(seen)).count()
    }

    /// Returns which share of the keys that were added is kept.
    pub(crate) fn sampling_rate(&self) -> f64 {
        self.keys.sampling_rate()
    }

    /// Returns the partition that all records with an empty key are on; `None` if they are on several.
    pub(crate) fn only_partition_of_empty_keys(&self) -> Option<u32> {
        self.empty_keys_on.only()
    }

    pub(crate) const fn is_count_known(&self) -> bool {
        self.is_count_known
    }

    fn add_record(&mut self, record: &Record<'_>) -> Result<(), Error> {
        let partition = record.partition.ok_or_else(Error::missing_partition)?;
        if let Some(why) = partition_range_error(partition, self.count.get()) {
            return Err(Error::new(why));
        }
        checked_add_records(self.records, record.weight).map_err(Error::new)?;
        self.add_key(record.key, partition, record.weight, record.metadata);
        Ok(())
    }

    /// Adds records of one key, or without one, on a partition that is below the count.
    pub fn add_key(
        &mut self,
        key: Option<&[u8]>,
        partition: u32,
        records: u64,
        log: RecordMetadata,
    ) {
        self.records = self.records.saturating_add(records);
        if self.count.get() <= MAX_COUNTED_PARTITIONS {
            let at = partition as usize;
            if self.partition_records.len() <= at {
                self.partition_records.resize(at + 1, 0);
            }
            if let Some(on_partition) = self.partition_records.get_mut(at) {
                *on_partition = on_partition.saturating_add(records);
            }
        }
        let in_turn =
            |last: u32| partition == if last + 1 == self.count.get() { 0 } else { last + 1 };
        self.in_turn_records += u64::from(self.last_partition.is_some_and(in_turn));
        self.last_partition = Some(partition);
        if let Some(time) = log.timestamp.filter(|_| key.is_none_or(<[u8]>::is_empty)) {
            let added = Period { first: time, last: time, records };
            self.keyless_period = Period::spanning(self.keyless_period.into_iter().chain([added]));
        }
        let Some(key) = key else {
            self.null_key_records = self.null_key_records.saturating_add(records);
            self.null_keys_on.add(partition);
            return;
        };
        if key.is_empty() {
            self.empty_keys_on.add(partition);
        }
        self.keys.update(key, |places| places.add(partition, records, log));
        match &mut self.rest {
            Rest::Ignored => {}
            Rest::Later(find) => {
                let find = *find;
                if self.keys.is_half_full() {
                    self.start_rest(find);
                }
            }
            Rest::Of(rule, form, rest) => {
                if !key.is_empty() && form.partition(rule, key, self.count) != Some(partition) {
                    rest.add_key(Some(key), partition, records, log);
                }
            }
        }
    }

    /// Adds the records of a key that another [`ObservedTopic`] has collected.
    pub(crate) fn add_occurrence(&mut self, key: &[u8], seen: &KeyOccurrence) {
        self.add_key(Some(key), seen.partition, seen.records, seen.first());
        self.add_key(Some(key), seen.partition, 0, seen.last());
    }

    /// Adds all keys to an empty [`ObservedTopic`] that may keep fewer of them, and returns that one.
    pub(crate) fn copy_into(&self, empty: Self) -> Self {
        let mut copy = Self { origin: self.origin.clone(), is_sample: self.is_sampled(), ..empty };
        for (key, seen) in self.unsorted_keys() {
            seen.iter().for_each(|seen| copy.add_occurrence(key, seen));
        }
        copy
    }

    /// Returns the keys that were kept, without the empty one: clients that agree on all other keys
    /// differ for it.
    pub(crate) fn nonempty_keys(&self) -> impl Iterator<Item = (&[u8], &[KeyOccurrence])> {
        self.unsorted_keys().filter(|(key, _)| !key.is_empty())
    }

    pub(crate) const fn keyless_period(&self) -> Option<Period> {
        self.keyless_period
    }

    /// Returns the time that the records with a key cover; `None` if they have no timestamps.
    pub(crate) fn observation_window(&self) -> Option<ObservationWindow> {
        let period = Period::from_occurrences(self.nonempty_keys().flat_map(|(_, seen)| seen))?;
        let TopicMetadata { is_partial, coverage, .. } = self.origin;
        Some(ObservationWindow { period, is_partial, is_missing_newest: !coverage.has_newest() })
    }

    /// Returns the topic's partition count.
    pub fn partition_count(&self) -> PartitionCount {
        self.count
    }

    /// Returns the number of all records, including those without a key and those of keys that were
    /// not kept.
    pub fn record_count(&self) -> u64 {
        self.records
    }

    /// Returns the number of records without a key.
    pub fn null_key_records(&self) -> u64 {
        self.null_key_records
    }

    /// Returns the partition that all records without a key are on; `None` if they are on several.
    pub(crate) fn only_partition_of_null_keys(&self) -> Option<u32> {
        self.null_keys_on.only()
    }

    /// Returns whether records with an empty key are on several partitions, also outside of the sample.
    pub(crate) fn is_empty_key_split(&self) -> bool {
        self.empty_keys_on == PartitionSpread::Several
    }

    /// Returns the number of records with an empty key.
    pub fn empty_key_records(&self) -> u64 {
        self.occurrences(b"").iter().map(|seen| seen.records).sum()
    }

    /// Returns the number of records on each partition, up to the last that has one; nothing for a
    /// topic of more than a million partitions.
    pub fn partition_records(&self) -> &[u64] {
        &self.partition_records
    }

    /// Returns which share of the records follow the record before them to the next partition, from
    /// 0 to 1; this is only useful if the input is in the order in which records were sent.
    pub fn round_robin_fraction(&self) -> f64 {
        self.in_turn_records as f64 / self.records.max(1) as f64
    }

    /// Replaces each label by a digest.
    pub(crate) fn redact_labels(&mut self) {
        self.labels
            .iter_mut()
            .for_each(|label| *label = crate::records::LabelInterner::redact(label));
    }

    /// Returns the labels of the records.
    pub fn labels(&self) -> &[String] {
        &self.labels
    }

    /// Returns whether the keys are a sample: there were too many, or a source returned only a
    /// sample.
    pub fn is_sampled(&self) -> bool {
        self.is_sample || self.keys.is_sampled()
    }

    /// Returns whether a source returned only a sample of its keys.
    pub(crate) fn is_source_sampled(&self) -> bool {
        self.is_sample
    }

    /// Returns whether the keys needed more memory than they may take, so that only a sample was kept.
    pub fn is_memory_full(&self) -> bool {
        self.keys.is_memory_full()
    }

    /// Returns whether a key would be in the sample.
    pub(crate) fn is_in_sample(&self, key: &[u8]) -> bool {
        self.keys.is_in_sample(key)
    }

    /// Returns the number of keys that were kept.
    pub fn key_count(&self) -> usize {
        self.keys.len()
    }

    /// Returns where the records of a key are; empty for an unknown key.
    pub fn occurrences(&self, key: &[u8]) -> &[KeyOccurrence] {
        self.keys.get(key).map_or(&[], |places| &places.seen)
    }

    /// Returns the keys that were kept, in ascending order.
    pub fn sorted_keys(&self) -> Vec<(&[u8], &[KeyOccurrence])> {
        self.sorted_keys_where(|_| true)
    }

    /// Returns some of them, in the same order.
    pub(crate) fn sorted_keys_where(
        &self,
        is_wanted: impl Fn(&[KeyOccurrence]) -> bool,
    ) -> Vec<(&[u8], &[KeyOccurrence])> {
        let mut keys: Vec<_> = self.unsorted_keys().filter(|(_, seen)| is_wanted(seen)).collect();
        keys.sort_unstable_by_key(|(key, _)| *key);
        keys
    }
}

impl Places {
    #[inline]
    fn add(&mut self, partition: u32, records: u64, log: RecordMetadata) {
        let Self { seen, index } = self;
        let place = (partition, log.label);
        let at = match index {
            Some(index) => index.get(&place).copied(),
            None => seen.iter().position(|seen| (seen.partition, seen.label) == place),
        };
        if let Some(seen) = at.and_then(|at| seen.as_mut_slice().get_mut(at)) {
            return seen.add(records, log);
        }
        seen.push(KeyOccurrence::new(partition, records, log));
        if let Some(index) = index {
            index.insert(place, seen.len() - 1);
        } else if seen.len() > MOST_LOOKED_AT {
            let places = seen.iter().map(|seen| (seen.partition, seen.label));
            *index = Some(Box::new(places.zip(0..).collect()));
        }
    }
}

impl HeapBytes for Places {
    const RESULT_BYTES: usize = size_of::<(&[u8], &[KeyOccurrence])>();

    fn heap_bytes(&self) -> usize {
        let index = self.index.as_ref().map_or(0, |index| index.capacity());
        self.seen.heap_bytes() + index * size_of::<(Place, usize)>()
    }
}

fn label_index(labels: &mut Vec<String>, label: &str) -> u32 {
    let at = labels.iter().position(|known| known == label).unwrap_or_else(|| {
        labels.push(label.to_string());
        labels.len() - 1
    });
    at as u32
}
