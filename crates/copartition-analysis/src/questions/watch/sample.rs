//! What a sample of all records of a watched topic shows, also of the right ones.

use copartition::{PartitionCount, Resolved, resolve};

use super::{MAX_CHANCE, MOST_KEYS};
use crate::advice::Diagnosis;
use crate::clients::common_partitioner_name;
use crate::health::{DeadLetterSources, FindingKind};
use crate::inference::infer;
use crate::observed::ObservedTopic;
use crate::records::Batch;

/// Some keys of a topic, with all their records.
pub(super) struct TopicSample {
    observed: ObservedTopic,
    /// How many keys are kept if they are only needed for advice: a cluster has thousands of topics.
    few_keys: usize,
    is_searching: bool,
    has_dead_letters: bool,
    /// How many records there were at the last search.
    searched_at: u64,
    /// Whether new records had split a key at the last search.
    had_new_splits: bool,
    /// The result of the last search, if it found split keys and no partitioner.
    split_keys: Option<Diagnosis>,
    sources: Option<DeadLetterSources>,
}

/// Fewer keys would not show two partitioners.
const LEAST_KEYS: usize = 100;
/// The most memory for one of the few keys, on average.
const KEY_BYTES: usize = 1024;

impl TopicSample {
    pub(super) fn new(topic: &str, count: PartitionCount, keys: usize, is_searching: bool) -> Self {
        let observed = ObservedTopic::new(count, MOST_KEYS).with_name(topic);
        let few_keys = keys.clamp(LEAST_KEYS, MOST_KEYS);
        let mut sample = Self {
            observed,
            few_keys,
            is_searching,
            has_dead_letters: false,
            searched_at: 0,
            had_new_splits: false,
            split_keys: None,
            sources: None,
        };
        sample.shrink();
        sample
    }

    /// Starts again, and searches the topic's own partitioner.
    pub(super) fn searching(&self) -> Self {
        Self::new(
            &self.observed.metadata().name,
            self.observed.partition_count(),
            self.few_keys,
            true,
        )
    }

    /// Goes on with another partition count. The sources of dead letters stay what they were.
    pub(super) fn grow(&mut self, count: PartitionCount) {
        let new =
            Self::new(&self.observed.metadata().name, count, self.few_keys, self.is_searching);
        *self = Self { sources: self.sources.take(), ..new };
    }

    /// Keeps only a few keys, unless a partitioner or the sources of dead letters are searched.
    fn shrink(&mut self) {
        self.has_dead_letters = self.observed.metadata().dead_letter_evidence().is_some();
        if self.is_searching || self.has_dead_letters {
            return;
        }
        let few = ObservedTopic::with_memory_limit(
            self.observed.partition_count(),
            self.few_keys,
            self.few_keys * KEY_BYTES,
        );
        self.observed = self.observed.copy_into(few);
    }

    pub(super) const fn observed(&self) -> &ObservedTopic {
        &self.observed
    }

    /// Whether the topic's own partitioner is wanted, and not found yet.
    pub(super) const fn is_searching(&self) -> bool {
        self.is_searching
    }

    pub(super) fn add(&mut self, batch: &Batch) {
        self.observed.add_batch(batch);
    }

    /// Returns the partitioner that `identify` says to match, once. Some topics have none, so that the next
    /// attempt waits for an eighth more records, or for the first key that new records have split.
    pub(super) fn find_own(&mut self, has_new_splits: bool) -> Option<Resolved> {
        let records = self.observed.record_count();
        let is_due = records > self.searched_at + self.searched_at / 8
            || has_new_splits != self.had_new_splits;
        if !self.is_searching || !is_due {
            return None;
        }
        (self.searched_at, self.had_new_splits) = (records, has_new_splits);
        let diagnosis = Diagnosis::new(&self.observed);
        let Diagnosis { inference, health, advice } = &diagnosis;
        // It names none for the coordinators' topics, nor if several rules fit.
        let first_that_fits = || inference.components.first()?.rule().map(common_partitioner_name);
        let own = advice
            .target_partitioner
            .or_else(first_that_fits)
            .filter(|_| inference.p_value <= MAX_CHANCE);
        let own = own.and_then(|name| resolve(name).ok());
        if own.is_some() {
            self.is_searching = false;
            self.shrink();
        } else if has_new_splits && health.has_finding(FindingKind::SplitKeys) {
            self.split_keys = Some(diagnosis);
        }
        own
    }

    pub(super) const fn take_split_keys(&mut self) -> Option<Diagnosis> {
        self.split_keys.take()
    }

    /// Looks for the producers of the sources, if the topic has dead letters.
    pub(super) fn find_sources(&mut self) {
        if self.has_dead_letters {
            let found = DeadLetterSources::find(&self.observed, &infer(&self.observed));
            self.sources = found.or(self.sources.take());
        }
    }

    /// Whether a record is a dead letter that keeps the partition of its source.
    pub(super) fn is_forwarded(&self, key: Option<&[u8]>, partition: u32) -> bool {
        let known = self.sources.as_ref().zip(key);
        known.is_some_and(|(sources, key)| sources.explains(&self.observed, key, partition))
    }
}
