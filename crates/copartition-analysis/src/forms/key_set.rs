//! The keys of a topic among which duplicate ids and damaged keys are searched.
//!
//! For most topics, these are all keys. A sample of one key in 100, however, has both keys of only
//! one duplicate id in 10,000. So the sample of a large topic gets two additions from its census:
//! the keys of each rare form, and the *counterparts*. A counterpart is a stored key's id in
//! another form, for which the census has a digest.

use std::collections::BTreeMap;

use super::counterparts::Respeller;
use super::number_ranges::NumberRanges;
use crate::observed::{KeyOccurrence, ObservedTopic};

/// If digests are sampled, a form needs this many keys on average whose counterparts can be looked
/// up. The chance that none of them can is then 1 in 3,000.
const MIN_LOOKUPS_PER_FORM: usize = 8;

/// A topic's stored keys, and those that its census adds.
pub(super) struct KeySet<'a> {
    observed: &'a ObservedTopic,
    /// The keys of the census's samples per form that are not in the topic's own sample.
    rare_keys: BTreeMap<&'a [u8], &'a [KeyOccurrence]>,
    counterparts: BTreeMap<Vec<u8>, KeyOccurrence>,
    /// Present if the census has keys of several forms.
    respeller: Option<Respeller<'a>>,
}

impl<'a> KeySet<'a> {
    pub(super) fn new(observed: &'a ObservedTopic) -> Self {
        let mut set = Self {
            observed,
            rare_keys: BTreeMap::new(),
            counterparts: BTreeMap::new(),
            respeller: None,
        };
        let Some(census) = observed.census() else { return set };
        set.rare_keys.extend(census.forms.keys().filter(|(key, _)| !observed.is_in_sample(key)));
        if census.forms.examples().count() < 2 {
            return set;
        }

        let respeller = Respeller::new(census.forms.examples());
        for (key, _) in census.forms.keys() {
            for counterpart in respeller.respell(key) {
                if let Some(location) = observed.locate(&counterpart)
                    && set.occurrences(&counterpart).is_empty()
                {
                    set.counterparts.insert(counterpart, location.to_occurrence());
                }
            }
        }
        Self { respeller: Some(respeller), ..set }
    }

    /// Adds the plausible counterparts that cannot be looked up, for the forms with so few keys
    /// that a sample of the digests may have none of their counterparts. Returns `None` if there
    /// are none.
    ///
    /// Among the texts `100` to `999`, the counterpart of the `long` 500 is plausible, and that of
    /// the `long` 7 is not.
    pub(super) fn with_assumed_counterparts(mut self) -> Option<Self> {
        let (census, respeller) = self.observed.census().zip(self.respeller.as_ref())?;
        let sample = || self.observed.nonempty_keys().map(|(key, _)| key);
        let numbers = NumberRanges::from_keys(sample());
        let mut ranges_by_length: BTreeMap<usize, (&[u8], &[u8])> = BTreeMap::new();
        for key in sample() {
            let (min, max) = ranges_by_length.entry(key.len()).or_insert((key, key));
            (*min, *max) = (key.min(min), key.max(max));
        }
        let is_plausible = |key: &[u8]| {
            ranges_by_length.get(&key.len()).is_some_and(|&(min, max)| min <= key && key <= max)
        };

        let known_count = self.counterparts.len();
        let max_keys = census.locations.sample().extrapolate(MIN_LOOKUPS_PER_FORM);
        for (key, occurrences) in census.forms.keys_of_small_strata(max_keys) {
            // A few of many binary ids look like another form by chance.
            if numbers.contains(key) && is_plausible(key) {
                continue;
            }
            for counterpart in respeller.respell(key) {
                if is_plausible(&counterpart)
                    && !census.locations.sample().contains_key(&counterpart)
                {
                    self.counterparts.insert(counterpart, *occurrences.first()?);
                }
            }
        }
        (self.counterparts.len() > known_count).then_some(self)
    }

    /// Returns all keys of the set.
    pub(super) fn iter(&self) -> impl Iterator<Item = (&[u8], &[KeyOccurrence])> {
        let counterparts = self.counterparts.iter();
        self.sampled_keys().chain(
            counterparts
                .map(|(key, occurrence)| (key.as_slice(), std::slice::from_ref(occurrence))),
        )
    }

    /// Returns the keys without the counterparts. Each was kept with the probability that
    /// [`sampling_rate`](Self::sampling_rate) gives.
    pub(super) fn sampled_keys(&self) -> impl Iterator<Item = (&[u8], &[KeyOccurrence])> {
        let rare_keys = self.rare_keys.iter().map(|(key, occurrences)| (*key, *occurrences));
        self.observed.unsorted_keys().chain(rare_keys)
    }

    pub(super) fn len(&self) -> usize {
        self.observed.key_count() + self.rare_keys.len() + self.counterparts.len()
    }

    /// Returns where a key's records are, or an empty slice if the key is not in the set.
    pub(super) fn occurrences(&self, key: &[u8]) -> &[KeyOccurrence] {
        if self.observed.is_in_sample(key) {
            return self.observed.occurrences(key);
        }
        let counterpart = || self.counterparts.get(key).map(std::slice::from_ref);
        self.rare_keys.get(key).copied().or_else(counterpart).unwrap_or_default()
    }

    /// Returns the number and the time span of all records whose keys are serialized like `key`, or
    /// `None` if the topic has no census.
    pub(super) fn summarize_form(&self, key: &[u8]) -> Option<KeyOccurrence> {
        self.observed.census()?.forms.all_records(key)
    }

    /// Returns the fraction that is sampled of the keys that are serialized like `key`.
    pub(super) fn sampling_rate(&self, key: &[u8]) -> f64 {
        if self.rare_keys.is_empty() {
            return self.observed.sampling_rate();
        }
        self.observed.sampling_rate().max(self.form_sampling_rate(key))
    }

    /// Returns whether the topic has a census that had no room for a sample of this key's form.
    pub(super) fn is_sampled_with_other_forms(&self, key: &[u8]) -> bool {
        self.observed.census().is_some_and(|census| census.forms.is_in_shared_sample(key))
    }

    fn form_sampling_rate(&self, key: &[u8]) -> f64 {
        self.observed.census().map_or(0.0, |census| census.forms.sampling_rate(key))
    }

    /// Returns the probability that both keys of an id like this one are in their sets.
    pub(super) fn pair_sampling_rate(keys: [(&Self, &[u8]); 2]) -> f64 {
        let [(first_set, first), (second_set, second)] = keys;
        let both_sampled = first_set.sampling_rate(first) * second_set.sampling_rate(second);
        if !std::ptr::eq(first_set, second_set) {
            return both_sampled;
        }

        let forward = first_set.lookup_rate(first, second);
        let backward = first_set.lookup_rate(second, first);
        both_sampled.max(1.0 - (1.0 - forward) * (1.0 - backward))
    }

    /// Returns the probability that a key like `counterpart` is found from a key like `key`.
    fn lookup_rate(&self, key: &[u8], counterpart: &[u8]) -> f64 {
        match &self.respeller {
            Some(respeller) if respeller.respell(key).iter().any(|other| other == counterpart) => {
                self.form_sampling_rate(key) * self.observed.tracked_sample().rate()
            }
            _ => 0.0,
        }
    }
}
