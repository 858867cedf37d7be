//! The queries of an [`ObservedTopic`] that cover all its keys, also those outside the sample.
//!
//! Each is answered by the census if there is one, and otherwise by the stored keys. A verdict must
//! rest on these queries, because the sample alone misses rare faults.

use std::borrow::Cow;

use hashbrown::HashSet;

use super::activity::ObservationWindow;
use super::census::{FormSamples, KeyCounts, KeyLocation, PlacementCheck, ProposeRules};
use super::occurrence::{KeyOccurrence, flatten_occurrences};
use super::span::Span;
use super::topic::ObservedTopic;
use crate::digest::{DigestSample, digest};
use crate::key::is_broadcast_key;
use crate::limits::IDENTIFY_KEY_MEMORY;
use crate::report::format_key_count;

/// The fewest sampled keys from which a count is extrapolated. Its standard error is then 20%.
const MIN_KEYS_TO_EXTRAPOLATE: usize = 25;

/// A number of keys that may be an estimate. It is displayed as `12` or as `about 12`.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct KeyEstimate {
    pub(crate) count: usize,
    pub(crate) is_estimate: bool,
}

impl KeyEstimate {
    pub(crate) const fn exact(count: usize) -> Self {
        Self { count, is_estimate: false }
    }

    /// Returns the number with its noun, such as `1 key` or `about 12 keys`.
    pub(crate) fn describe(self) -> String {
        format!("{}{}", self.qualifier(), format_key_count(self.count))
    }

    const fn qualifier(self) -> &'static str {
        if self.is_estimate { "about " } else { "" }
    }
}

impl std::fmt::Display for KeyEstimate {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}{}", self.qualifier(), self.count)
    }
}

impl ObservedTopic {
    /// Returns whether each key that was read is stored or has a digest, so that
    /// [`key_counts`](Self::key_counts) is exact.
    pub(crate) fn is_every_key_tracked(&self) -> bool {
        self.tracked_sample().is_complete()
    }

    /// Returns which keys are stored or have a digest.
    pub(crate) fn tracked_sample(&self) -> DigestSample {
        self.census().map_or(self.stored_sample(), |census| census.locations.sample())
    }

    /// Returns whether [`key_counts`](Self::key_counts) is extrapolated from a sample.
    pub(crate) fn are_key_counts_estimated(&self) -> bool {
        self.census().is_some() && !self.is_every_key_tracked()
    }

    /// Returns whether the counts of keys and records describe only a sample of the keys: the
    /// source skipped the others, or they were dropped without a census.
    pub(crate) fn is_only_sample_counted(&self) -> bool {
        self.is_source_sampled() || (self.is_sampled() && self.census().is_none())
    }

    /// Counts the distinct, the repeated and the split keys, without the empty key.
    pub(crate) fn key_counts(&self) -> KeyCounts<KeyEstimate> {
        let Some(census) = self.census() else {
            let locations = self
                .nonempty_keys()
                .filter_map(|(key, occurrences)| KeyLocation::from_occurrences(key, occurrences));
            return KeyCounts::from_locations(locations).map(KeyEstimate::exact);
        };

        let mut counts = census.locations.counts();
        let is_estimate = self.are_key_counts_estimated();
        if is_estimate {
            // An estimate must not contradict what is known for certain.
            let max_keys = usize::try_from(self.keyed_record_count()).unwrap_or(usize::MAX);
            counts.distinct = counts.distinct.min(max_keys);
            // Whatever the rule is, each split key has a record that the rule does not explain.
            let explained = census.placements.max_explained_records();
            let unexplained = self.keyed_record_count().saturating_sub(explained);
            counts.split = counts.split.min(usize::try_from(unexplained).unwrap_or(usize::MAX));
            counts.split = counts.split.max(self.split_keys().count()).min(counts.distinct);
            counts.repeated = counts.repeated.clamp(counts.split, counts.distinct);
        }
        counts.map(|count| KeyEstimate { count, is_estimate })
    }

    /// Returns the number of distinct keys, including the empty key.
    pub(crate) fn distinct_key_count(&self) -> KeyEstimate {
        if self.census().is_none() {
            return KeyEstimate::exact(self.key_count());
        }
        let mut keys = self.key_counts().distinct;
        keys.count += usize::from(!self.empty_key_occurrences().is_empty());
        keys
    }

    /// Returns the number of records whose key is neither null nor empty.
    pub(crate) fn keyed_record_count(&self) -> u64 {
        self.record_count() - self.null_key_records() - self.empty_key_records()
    }

    /// Returns where a non-empty key is, or `None` if the topic lacks it or it is not tracked.
    pub(crate) fn locate(&self, key: &[u8]) -> Option<KeyLocation> {
        match self.census() {
            Some(census) => census.locations.get(digest(key)),
            None => KeyLocation::from_occurrences(key, self.occurrences(key)),
        }
    }

    /// Returns the non-empty keys that are on more than one partition, except for broadcast keys.
    /// If they do not fit in memory, it returns a sample of them.
    pub(crate) fn split_keys(&self) -> impl Iterator<Item = (&[u8], &[KeyOccurrence])> {
        let sampled = self.nonempty_keys().filter(|(key, occurrences)| {
            KeyOccurrence::spans_partitions(occurrences) && !is_broadcast_key(key)
        });
        let others = self.census().into_iter().flat_map(|census| census.split_keys.iter());
        let others = others.filter(|(key, _)| !self.is_in_sample(key));
        sampled.chain(others.map(|(key, occurrences)| (key, occurrences.as_slice())))
    }

    /// Returns the first partition of a split key that is outside the key sample. The key's records
    /// there may be known only as far as [`KeyLocation::to_occurrence`] describes them.
    pub(crate) fn partly_known_partition(&self, key: &[u8]) -> Option<u32> {
        if self.is_in_sample(key) {
            return None;
        }
        Some(self.known_occurrences(key).first()?.partition)
    }

    /// Returns whether [`split_keys`](Self::split_keys) returns only a sample.
    pub(crate) fn are_split_keys_sampled(&self) -> bool {
        self.are_key_counts_estimated()
            || self.census().is_some_and(|census| census.split_keys.is_sampled())
    }

    /// Converts a count among the results of [`split_keys`](Self::split_keys) to one among all
    /// split keys.
    pub(crate) fn extrapolate_split_keys(&self, count: usize) -> KeyEstimate {
        let is_estimate = self.are_split_keys_sampled();
        if count == 0 || !is_estimate {
            return KeyEstimate { count, is_estimate };
        }
        let fraction = count as f64 / self.split_keys().count() as f64;
        let count = (fraction * self.key_counts().split.count as f64).round() as usize;
        KeyEstimate { count, is_estimate }
    }

    /// Returns the occurrences of a key that is in the sample or among the
    /// [`split_keys`](Self::split_keys), and otherwise an empty slice.
    pub(crate) fn known_occurrences(&self, key: &[u8]) -> &[KeyOccurrence] {
        match self.census() {
            Some(census) if !self.is_in_sample(key) => {
                census.split_keys.get(key).map_or(&[], |occurrences| occurrences.as_slice())
            }
            _ => self.occurrences(key),
        }
    }

    /// Returns the check of every record against the rules that the keys suggest.
    pub(crate) fn check_placements(&self, propose_rules: ProposeRules) -> Cow<'_, PlacementCheck> {
        if let Some(census) = self.census() {
            return Cow::Borrowed(&census.placements);
        }
        let (keys, count) = (self.nonempty_keys(), self.partition_count());
        Cow::Owned(PlacementCheck::from_keys(keys, count, IDENTIFY_KEY_MEMORY, propose_rules))
    }

    /// Returns a sample of the keys of each form.
    pub(crate) fn sample_forms(&self) -> Cow<'_, FormSamples> {
        if let Some(census) = self.census() {
            return Cow::Borrowed(&census.forms);
        }
        let mut forms = FormSamples::new(IDENTIFY_KEY_MEMORY);
        for (key, occurrences) in self.nonempty_keys() {
            forms.add(key, digest(key), None, occurrences);
        }
        Cow::Owned(forms)
    }

    /// Returns records that stand for all records with a non-empty key. They have the same total
    /// weight and time span, and include some records of even the rarest partitioner.
    pub(crate) fn representatives(&self) -> Box<dyn Iterator<Item = (&[u8], &KeyOccurrence)> + '_> {
        match self.census() {
            Some(census) => Box::new(census.placements.representatives()),
            None => Box::new(flatten_occurrences(self.nonempty_keys())),
        }
    }

    /// Returns the [`representatives`](Self::representatives), and the records with an empty key.
    pub(crate) fn representatives_with_empty_key(
        &self,
    ) -> impl Iterator<Item = (&[u8], &KeyOccurrence)> {
        let empty_key =
            self.empty_key_occurrences().iter().map(|occurrence| (&b""[..], occurrence));
        self.representatives().chain(empty_key)
    }

    /// Counts the non-empty keys that have a record for whose key and partition `predicate` holds.
    pub(crate) fn estimate_keys(&self, predicate: impl Fn(&[u8], u32) -> bool) -> KeyEstimate {
        let in_sample = self
            .nonempty_keys()
            .filter(|(key, occurrences)| {
                occurrences.iter().any(|occurrence| predicate(key, occurrence.partition))
            })
            .count();
        if self.census().is_none() {
            return KeyEstimate::exact(in_sample);
        }

        // The sample has too few keys of a rare producer, but the representatives have most of
        // them.
        let known_keys: HashSet<&[u8]> = self
            .representatives()
            .filter(|(key, occurrence)| predicate(key, occurrence.partition))
            .map(|(key, _)| key)
            .collect();
        let scale =
            if in_sample < MIN_KEYS_TO_EXTRAPOLATE { 1.0 } else { 1.0 / self.sampling_rate() };
        let count = known_keys.len().max((in_sample as f64 * scale) as usize);
        KeyEstimate { count: count.min(self.key_counts().distinct.count), is_estimate: true }
    }

    /// Returns the time that the records with a non-empty key cover, or `None` if they have no
    /// timestamps.
    pub(crate) fn observation_window(&self) -> Option<ObservationWindow> {
        let occurrences = self.representatives().map(|(_, occurrence)| occurrence);
        Some(ObservationWindow {
            period: Span::from_occurrences(occurrences)?,
            is_partial: self.metadata().is_partial,
            is_missing_newest: !self.metadata().coverage.has_newest(),
        })
    }
}
