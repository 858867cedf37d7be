//! Finds entities that are written in two spellings, such as `user-7` with and without a trailing
//! space, or a number in both byte orders.
//!
//! Each [`Spelling`] can recognize its keys and normalize them to the *plain* spelling. A *spelled*
//! key has a duplicate if its normalized form, the *counterpart*, is also a key. That is a lookup
//! in the topic itself, and needs no index.
//!
//! Some spellings have *variants*, such as a trailing space and a trailing tab. Two variants are
//! duplicates even if the plain key is absent, and only that search needs an index.

use hashbrown::HashMap;

use super::group::{FormGroup, ObservedKey};
use super::matches::MatchCounter;
use super::result::DuplicateIds;
use crate::forms::key_set::KeySet;
use crate::forms::number_ranges::{NumberRanges, are_numbers};
use crate::key::key_form::{KeyBody, KeyForm, is_text};
use crate::key::schema_id_prefix::PrefixDetection;
use crate::key::spelling::{SPELLINGS, Spelling, find_spellings};
use crate::sampling::sample_one_in;

/// The most spelled keys that are indexed in order to compare them with each other.
const MAX_INDEXED_KEYS: usize = 100_000;

/// The most keys that are looked up for a spelling that may be intentional, and so is no fault.
const MAX_KEYS_PER_NOTICE: usize = 50_000;

/// The longest key in a [`VariantIndex`]. The index copies its keys, so this limits its memory.
const MAX_VARIANT_KEY_BYTES: usize = 128;

/// If more than one in this many spelled keys looks intentional, the spelling is taken as
/// intentional in all keys, and is not reported. Raising this suppresses more notices.
const INTENTIONAL_KEY_DIVISOR: usize = 5;

/// The most lookalike keys per duplicate at which the duplicates are real. Among sequential binary
/// keys, about one in 256 has a counterpart by chance, so real duplicates must be far more
/// frequent.
const MAX_LOOKALIKES_PER_DUPLICATE: f64 = 32.0;

/// Returns the duplicate ids for every spelling and every ordered pair of topics, including each
/// topic with itself. `number_ranges` has one entry per topic.
pub(super) fn find_spelling_duplicates(
    topics: &[KeySet<'_>],
    number_ranges: &[NumberRanges],
) -> Vec<DuplicateIds> {
    let counts_by_topic: Vec<_> = topics.iter().map(count_spelled_keys).collect();
    let mut all_duplicates = Vec::new();
    for (spelling_index, spelling) in SPELLINGS.iter().enumerate() {
        let searched_topics: Vec<SearchedTopic<'_>> = topics
            .iter()
            .zip(number_ranges)
            .zip(&counts_by_topic)
            .enumerate()
            .map(|(index, ((key_set, number_ranges), counts))| SearchedTopic {
                index,
                key_set,
                number_ranges,
                spelled_key_count: counts.get(spelling_index).copied().unwrap_or(0),
            })
            .collect();

        for &target in &searched_topics {
            let has_variants = spelling.describe_variant.is_some();
            let variants = has_variants.then(|| target.index_variants(spelling));
            for &source in &searched_topics {
                let search = SpellingSearch { spelling, source, target, variants: None };
                all_duplicates.extend(search.run());
                if variants.is_some() {
                    all_duplicates
                        .extend(SpellingSearch { variants: variants.as_ref(), ..search }.run());
                }
            }
        }
    }
    all_duplicates
}

/// Counts a topic's keys that have each of [`SPELLINGS`].
fn count_spelled_keys(key_set: &KeySet<'_>) -> [usize; SPELLINGS.len()] {
    let mut counts = [0; SPELLINGS.len()];
    for (key, _) in key_set.iter() {
        let spellings = find_spellings(key);
        for (index, count) in counts.iter_mut().enumerate() {
            *count += usize::from(spellings >> index & 1);
        }
    }
    counts
}

/// Maps a plain key to the smallest of the keys that are its variants.
type VariantIndex<'a> = HashMap<Vec<u8>, &'a [u8]>;

/// A topic during the search for one spelling.
#[derive(Clone, Copy)]
struct SearchedTopic<'a> {
    /// The topic's index among the searched topics.
    index: usize,
    key_set: &'a KeySet<'a>,
    number_ranges: &'a NumberRanges,
    /// How many of the topic's keys have the spelling.
    spelled_key_count: usize,
}

impl<'a> SearchedTopic<'a> {
    /// Indexes up to [`MAX_INDEXED_KEYS`] spelled keys by their plain spelling.
    fn index_variants(self, spelling: &Spelling) -> VariantIndex<'a> {
        let spelled_keys = self
            .key_set
            .iter()
            .map(|(key, _)| key)
            .filter(|key| key.len() <= MAX_VARIANT_KEY_BYTES && (spelling.matches)(key))
            .take(self.spelled_key_count.min(MAX_INDEXED_KEYS));

        let mut variants = VariantIndex::new();
        for key in spelled_keys {
            let smallest = variants.entry((spelling.normalize)(key)).or_insert(key);
            *smallest = key.min(smallest);
        }
        variants
    }

    fn contains(self, key: &[u8]) -> bool {
        !self.key_set.occurrences(key).is_empty()
    }

    /// Counts the topic's keys of one length that satisfy `predicate`, or extrapolates that count.
    fn count_keys(self, length: usize, predicate: fn(&[u8]) -> bool) -> f64 {
        self.key_set.count_keys(|key| key.len() == length && predicate(key))
    }
}

/// A search for the counterparts of one topic's spelled keys.
#[derive(Clone, Copy)]
struct SpellingSearch<'a> {
    spelling: &'static Spelling,
    /// The topic whose spelled keys are looked up.
    source: SearchedTopic<'a>,
    /// The topic in which they are looked up, which may be `source` itself.
    target: SearchedTopic<'a>,
    /// The target's variants. If present, a key's counterpart is a variant instead of the plain
    /// key.
    variants: Option<&'a VariantIndex<'a>>,
}

/// What [`SpellingSearch::look_up_keys`] found.
struct LookupResult<'a> {
    matches: MatchCounter,
    /// The matched spelled keys, and their counterparts.
    groups: [FormGroup; 2],
    /// How many of the looked-up keys look intentionally spelled, whether or not they matched.
    intentional_keys: usize,
    /// The number of matched keys that do not start with a zero byte. The others may be small
    /// numbers in their own right, as 0x00010000 and its counterpart 0x00000100 both are.
    clear_matches: usize,
    /// The smallest matched key, preferring keys whose counterpart does not have the spelling too.
    example: &'a [u8],
}

impl<'a> SpellingSearch<'a> {
    /// Returns the duplicate ids, unless there are none, or they look intentional or accidental.
    fn run(self) -> Option<DuplicateIds> {
        let interval = self.sampling_interval()?;
        let mut lookup = self.look_up_keys(interval)?;
        let counterpart = self.counterpart(lookup.example);
        lookup.matches.examples = Some([lookup.example.to_vec(), counterpart.clone()]);
        // A match needs both keys to be in their sets.
        let sampling_rate =
            lookup.matches.sampling_rate([self.source.key_set, self.target.key_set]);
        let scale = interval as f64 / sampling_rate;

        let looked_up_keys = self.source.spelled_key_count / interval;
        let is_intentional = lookup.intentional_keys * INTENTIONAL_KEY_DIVISOR > looked_up_keys;
        if is_intentional || self.is_coincidence(&lookup, scale) {
            return None;
        }

        let LookupResult { matches, mut groups, example, .. } = lookup;
        let plain_key = (self.spelling.normalize)(example);
        let [source_group, target_group] = &mut groups;
        source_group.form = self.detect_form(example, &plain_key);
        source_group.spelling = Some(self.spelling);
        target_group.form = self.detect_form(&counterpart, &plain_key);
        if self.variants.is_some() {
            target_group.spelling = Some(self.spelling);
        }

        // `false` is `has_added_field`: two spellings never differ by a field.
        matches.into_duplicate_ids(groups.each_ref(), false, scale)
    }

    /// Returns n, such that one spelled key in n is looked up, or `None` if no key can match.
    fn sampling_interval(self) -> Option<usize> {
        let spelled_keys = self.source.spelled_key_count;
        let possible_counterparts = match self.variants {
            Some(variants) => variants.len(),
            None => self.target.key_set.len().saturating_sub(self.target.spelled_key_count),
        };
        if spelled_keys == 0 || possible_counterparts == 0 {
            return None;
        }

        // For a fault, one duplicate among very many keys matters.
        let is_notice = self.spelling.looks_intentional.is_some();
        Some(if is_notice { spelled_keys.div_ceil(MAX_KEYS_PER_NOTICE) } else { 1 })
    }

    /// Returns the key that would be a duplicate of `key`, or `key` itself if there is none.
    fn counterpart(self, key: &[u8]) -> Vec<u8> {
        let plain_key = (self.spelling.normalize)(key);
        let Some(variants) = self.variants else { return plain_key };
        // Only the larger of two variants finds the other, so that they count as one pair.
        variants.get(&plain_key).map_or(key, |smallest| key.min(smallest)).to_vec()
    }

    /// Looks up the counterpart of one spelled key in `interval`. Returns `None` if none exists.
    fn look_up_keys(self, interval: usize) -> Option<LookupResult<'a>> {
        let Self { spelling, source, target, variants } = self;
        // The real forms are detected later, from the example.
        let placeholder_form = KeyForm { schema_prefix: None, body: KeyBody::Binary };
        let mut source_group =
            FormGroup::new(source.index, placeholder_form, source.spelled_key_count);
        let mut target_group =
            FormGroup::new(target.index, placeholder_form, source.spelled_key_count);
        let mut matches = MatchCounter::default();
        let mut intentional_keys = 0;
        let mut clear_matches = 0;
        let mut best_example = None;

        let spelled_keys = source.key_set.iter().filter(|(key, _)| (spelling.matches)(key));
        for (key_index, (key, occurrences)) in sample_one_in(interval, spelled_keys).enumerate() {
            if spelling.looks_intentional.is_some_and(|looks_intentional| looks_intentional(key)) {
                intentional_keys += 1;
            }

            let counterpart = self.counterpart(key);
            let counterpart_occurrences = target.key_set.occurrences(&counterpart);
            if counterpart_occurrences.is_empty() || key == counterpart {
                continue;
            }
            if spelling.needs_text
                && are_numbers([(key, source.number_ranges), (&counterpart, target.number_ranges)])
            {
                continue;
            }
            // The little-endian 49 is not the text `1` with NUL bytes after it.
            if spelling.needs_text
                && source.number_ranges.contains(key)
                && source.number_ranges.byte_orders.is_small_little_endian(key)
            {
                continue;
            }
            // The bytes of some GUIDs are a valid UUID in both byte orders. Such a pair does not
            // show which key belongs to which group. It can be found from both keys, but must count
            // once.
            let is_mutual = variants.is_none() && (spelling.matches)(&counterpart);
            if is_mutual
                && *key < *counterpart
                && source.contains(&counterpart)
                && target.contains(key)
            {
                continue;
            }

            let source_key = ObservedKey { bytes: key, occurrences };
            let target_key =
                ObservedKey { bytes: &counterpart, occurrences: counterpart_occurrences };
            // `true` is `is_distinctive`: a match of spellings is not suspected of being the ids of
            // two types, such as customer 1 and order 1.
            matches.add(key_index, [source_key, target_key], true);
            clear_matches += usize::from(!key.starts_with(&[0]));
            if !is_mutual {
                source_group.add_records(source_key);
                target_group.add_records(target_key);
            }
            if best_example.is_none_or(|best| (is_mutual, key) < best) {
                best_example = Some((is_mutual, key));
            }
        }

        let (_, example) = best_example?;
        let groups = [source_group, target_group];
        Some(LookupResult { matches, groups, intentional_keys, clear_matches, example })
    }

    /// Returns whether unrelated binary numbers would give this many matches by chance.
    ///
    /// Among many sequential `int`s, a few are each other's bytes in reverse, which is a
    /// coincidence. If each of 100 ids occurs in both byte orders, it is not. *Lookalikes* are the
    /// keys that could match by chance, as [`Spelling::lookalike_tests`] defines them. Each match
    /// stands for `scale` matches in the topic.
    fn is_coincidence(self, lookup: &LookupResult<'_>, scale: f64) -> bool {
        let Self { spelling, source, target, .. } = self;
        let Some([is_source_lookalike, is_target_lookalike]) = spelling.lookalike_tests else {
            return false;
        };

        // Numbers of another width cannot have produced the example by chance.
        let width = lookup.example.len();
        let lookalikes = f64::min(
            source.count_keys(width, is_source_lookalike),
            target.count_keys(width, is_target_lookalike),
        );
        // A single match is enough only if there is at most one lookalike.
        let min_clear_matches = if lookalikes > 1.0 { 2 } else { 1 };
        let estimated_matches = lookup.clear_matches as f64 * scale;

        // An id may have two fields, such as a shard and a counter. Any two symmetric ids (a, a)
        // and (b, b) then come with the apparent duplicates (a, b) and (b, a). This bound is four
        // times the number of such pairs.
        let symmetric_in_source = source.count_keys(width, spelling.is_symmetric);
        let symmetric_in_target = target.count_keys(width, spelling.is_symmetric);
        let max_random_matches = 2.0 * symmetric_in_source * symmetric_in_target;

        lookup.clear_matches < min_clear_matches
            || estimated_matches * MAX_LOOKALIKES_PER_DUPLICATE < lookalikes
            || estimated_matches < max_random_matches
    }

    /// Returns the form of an example key, whose plain spelling is `plain_key`.
    fn detect_form(self, key: &[u8], plain_key: &[u8]) -> KeyForm {
        // UTF-16 is still text, although its zero bytes look like a number or a schema id.
        let key = if !is_text(key) && is_text(plain_key) { plain_key } else { key };
        // Spellings with lookalikes concern numbers, and a large number starts like a schema id.
        let detection = if self.spelling.lookalike_tests.is_some() {
            PrefixDetection::Disabled
        } else {
            PrefixDetection::Strict
        };
        KeyForm::detect(key, detection)
    }
}
