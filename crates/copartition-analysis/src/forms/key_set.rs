//! The keys of a topic among which duplicate ids and damaged keys are searched.
//!
//! For most topics, these are all keys. A sample of one key in 100, however, has both keys of only
//! one duplicate id in 10,000. So the sample of a large topic gets two additions from its census:
//! the keys of each rare form, and the *counterparts*. A counterpart is a stored key's id in
//! another form, for which the census has a digest.
//!
//! Sampling by the decoded id cannot replace these additions. It would miss a few duplicates among
//! millions of ids, and without the schema, a key with an added field has no known id.

use std::borrow::Cow;
use std::collections::BTreeMap;

use super::counterparts::{ParsedKey, Template};
use crate::observed::{FormSamples, KeyOccurrence, ObservedTopic, StratumSample};
use crate::records::RecordMetadata;

/// The keys with and without JSON escapes count as compared after this many lookups. One serializer
/// writes both, so their ranges overlap in every healthy topic.
const MIN_LOOKUPS_WITHIN_SERIALIZER: f64 = 16.0;

/// A topic's stored keys, and those that its census adds.
pub(crate) struct KeySet<'a> {
    observed: &'a ObservedTopic,
    /// The keys whose counterparts are looked up; `None` if all searched topics have all their keys.
    forms: Option<Cow<'a, FormSamples>>,
    /// The keys of the census's samples per form that are not in the topic's own sample.
    rare_keys: BTreeMap<&'a [u8], &'a [KeyOccurrence]>,
    /// One template for each form of which the topic has keys that are not stored.
    templates: Vec<Template<'a>>,
    counterparts: Counterparts,
    /// Whether `counterparts` includes keys that are only assumed to exist.
    has_assumed_keys: bool,
}

type Counterparts = BTreeMap<Vec<u8>, KeyOccurrence>;

impl<'a> KeySet<'a> {
    /// Returns the set of each topic, with the counterparts that it has for the keys of all of them.
    pub(crate) fn for_topics<const N: usize>(topics: [&'a ObservedTopic; N]) -> [Self; N] {
        let has_census = topics.iter().any(|topic| topic.census().is_some());
        let mut sets = topics.map(|observed| {
            let own_forms = || observed.census().into_iter().map(|census| &census.forms);
            let keys = own_forms().flat_map(FormSamples::keys);
            let samples = own_forms().flat_map(FormSamples::samples);
            Self {
                observed,
                forms: has_census.then(|| observed.sample_forms()),
                rare_keys: keys.filter(|(key, _)| !observed.is_in_sample(key)).collect(),
                templates: samples
                    .filter(|sample| sample.rate() < 1.0)
                    .filter_map(Template::new)
                    .collect(),
                counterparts: Counterparts::new(),
                has_assumed_keys: false,
            }
        });
        Self::add_counterparts(&mut sets, Self::look_up_counterparts);
        sets
    }

    /// Adds the counterparts that may exist unnoticed, because their forms could not be compared.
    /// Returns whether there are any.
    pub(super) fn assume_counterparts(sets: &mut [Self]) -> bool {
        for set in &mut *sets {
            set.has_assumed_keys = true;
            // Two ranges may overlap only at their ends, so those keys get counterparts too.
            let samples = set.forms.iter().flat_map(|forms| forms.samples());
            let extremes = samples.flat_map(|sample| sample.extremes.keys());
            let missing = extremes.filter(|key| set.occurrences(key).is_empty());
            let assumed = assume_keys(missing.map(<[u8]>::to_vec));
            set.counterparts.extend(assumed);
        }
        Self::add_counterparts(sets, Self::guess_counterparts)
    }

    /// Adds to each set what `find` returns for each form of each topic, and returns whether that
    /// was anything. `find` gets the set and the form's sample.
    fn add_counterparts(
        sets: &mut [Self],
        find: fn(&Self, &StratumSample) -> Counterparts,
    ) -> bool {
        let find_all = |target: &Self| {
            let mut found = Counterparts::new();
            for source in &*sets {
                for sample in source.forms.iter().flat_map(|forms| forms.samples()) {
                    if target.other_templates(sample).next().is_some() {
                        found.extend(find(target, sample));
                    }
                }
            }
            found.retain(|key, _| target.occurrences(key).is_empty());
            found
        };
        let all_found: Vec<Counterparts> = sets.iter().map(find_all).collect();

        let has_added = all_found.iter().any(|found| !found.is_empty());
        for (set, found) in sets.iter_mut().zip(all_found) {
            set.counterparts.extend(found);
        }
        has_added
    }

    /// Returns the templates of the forms other than that of `sample`.
    fn other_templates(&self, sample: &StratumSample) -> impl Iterator<Item = &Template<'a>> {
        self.templates.iter().filter(|template| !template.sample.has_same_stratum(sample))
    }

    /// Returns the counterparts of the keys of `sample` for which this topic has a digest.
    fn look_up_counterparts(&self, sample: &StratumSample) -> Counterparts {
        let mut found = Counterparts::new();
        for key in sample.keys().map(ParsedKey::new) {
            for counterpart in self.other_templates(sample).flat_map(|other| other.derive(&key)) {
                if let Some(location) = self.observed.locate(&counterpart) {
                    found.insert(counterpart, location.to_occurrence());
                }
            }
        }
        found
    }

    /// Returns the counterparts of the keys of `sample` that resemble this topic's keys, unless the
    /// lookups rule them out. A sample stands for keys that were not looked up, so it rules out none.
    ///
    /// Among the texts `100` to `999`, the counterpart of the `long` 500 is plausible, and that of
    /// the `long` 7 is not.
    fn guess_counterparts(&self, sample: &StratumSample) -> Counterparts {
        let tracked = self.observed.tracked_sample();
        let lookups = sample.keys().count() as f64 * tracked.rate();
        let is_lookalike = |key| self.other_templates(sample).any(|other| other.has_lookalike(key));
        let own_template = self.templates.iter().find(|it| it.sample.has_same_stratum(sample));

        let mut guesses = Vec::new();
        for template in self.other_templates(sample) {
            // The rarer form decides. If the counts are similar, either may be the rarer one.
            let is_more_common = sample.key_count() > 2.0 * template.sample.key_count();
            let is_one_serializer = sample.has_same_serializer(template.sample);
            if is_one_serializer && (is_more_common || lookups >= MIN_LOOKUPS_WITHIN_SERIALIZER) {
                continue;
            }
            let are_lookups_final = is_one_serializer || sample.rate() >= 1.0;
            let resembles = |key: &Vec<u8>| template.ranges.contains(key);
            let is_open = |key: &Vec<u8>| !(are_lookups_final && tracked.contains_key(key));

            // Both forms' extremes are tried, because only one of them may sort like its ids.
            let mut keys: Vec<&[u8]> = sample.extremes.keys().collect();
            if !is_more_common {
                keys.extend(sample.keys());
            }
            let mut derived = Vec::new();
            for key in keys.into_iter().filter(|key| !is_lookalike(*key)).map(ParsedKey::new) {
                derived.extend(template.derive(&key).into_iter().filter(resembles).filter(is_open));
                // A key with a further field cannot be looked up. Only one is assumed, because
                // several would look like the children of one id.
                if !is_more_common && !is_one_serializer {
                    guesses.extend(template.add_field(&key).into_iter().find(resembles));
                }
            }
            if is_more_common && let Some(own) = own_template {
                // Some random keys have a rare form by chance, so a counterpart in that form is
                // only another random key.
                derived.retain(|key| !own.has_lookalike(key));
            }
            // One key shows that the ranges overlap, but the search may need several matches.
            if derived.iter().any(|key| template.sample.extremes.enclose(key)) {
                guesses.append(&mut derived);
            }
        }
        assume_keys(guesses)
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
        if let stored @ [_, ..] = self.observed.occurrences(key) {
            return stored;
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
        self.forms.as_ref().map_or(0.0, |forms| forms.sampling_rate(key))
    }

    /// Returns the probability that both keys of an id like this one are in their sets.
    pub(super) fn pair_sampling_rate(keys: [(&Self, &[u8]); 2]) -> f64 {
        let [(first_set, first), (second_set, second)] = keys;
        if first_set.has_assumed_keys {
            // Each sampled key of the rarer form got a counterpart.
            return first_set.form_sampling_rate(first).max(second_set.form_sampling_rate(second));
        }

        // Each way to get both keys needs their digests to be below two limits. The probability is
        // the area that these rectangles cover together.
        let mut limits = vec![(first_set.sampling_rate(first), second_set.sampling_rate(second))];
        if second_set.can_derive(first, second) {
            limits.push((
                first_set.form_sampling_rate(first),
                second_set.observed.tracked_sample().rate(),
            ));
        }
        if first_set.can_derive(second, first) {
            limits.push((
                first_set.observed.tracked_sample().rate(),
                second_set.form_sampling_rate(second),
            ));
        }
        limits.sort_by(|(left, _), (right, _)| right.total_cmp(left));

        let (mut area, mut covered_height) = (0.0, 0.0);
        for (width, height) in limits {
            if height > covered_height {
                area += width * (height - covered_height);
                covered_height = height;
            }
        }
        area
    }

    /// Returns whether this topic's `counterpart` is looked up if `key` is sampled.
    fn can_derive(&self, key: &[u8], counterpart: &[u8]) -> bool {
        let key = ParsedKey::new(key);
        self.templates
            .iter()
            .flat_map(|template| template.derive(&key))
            .any(|other| other == counterpart)
    }

    /// Returns whether only a sample is kept of the keys with a partial spelling, such as JSON
    /// escapes. Their matches can then be missed, even if all other matches are found.
    pub(super) fn is_partial_spelling_sampled(&self) -> bool {
        let mut samples =
            self.observed.census().into_iter().flat_map(|census| census.forms.samples());
        samples.any(|sample| sample.has_partial_spelling() && sample.rate() < 1.0)
    }

    /// Counts the topic's keys that satisfy `predicate`, or extrapolates that count.
    pub(super) fn count_keys(&self, predicate: impl Fn(&[u8]) -> bool) -> f64 {
        let keys = self.sampled_keys().filter(|(key, _)| predicate(key));
        keys.map(|(key, _)| 1.0 / self.sampling_rate(key)).sum()
    }
}

/// Gives each key one record, of which nothing is known.
fn assume_keys(keys: impl IntoIterator<Item = Vec<u8>>) -> Counterparts {
    let unknown = KeyOccurrence::new(0, 1, RecordMetadata::default());
    keys.into_iter().map(|key| (key, unknown)).collect()
}
