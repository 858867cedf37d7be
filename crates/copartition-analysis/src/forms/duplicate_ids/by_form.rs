//! Finds entities that are written in two key forms, such as the text `42` and the `long` 42.
//!
//! Nearly every topic has a single form, and then no key is decoded. With several forms, every key
//! is looked up in an [`EntityIndex`] of the others.
//!
//! An *entity* is the thing that a key identifies, such as customer 42. A *group* (`FormGroup`) is
//! the keys of one topic that are serialized in the same way.

use std::cmp::Reverse;

use hashbrown::{HashMap, HashSet};

use super::entity_index::{EntityIndex, GroupedKey, MAX_GROUPS, MatchesByPair};
use super::form_classifier::FormClassifier;
use super::group::FormGroup;
use super::result::DuplicateIds;
use crate::forms::key_set::KeySet;
use crate::forms::number_ranges::NumberRanges;
use crate::key::{KeyForm, PrefixDetection};

/// Returns the duplicate ids for each two groups of keys that have different forms.
/// `number_ranges` has one entry per topic.
pub(super) fn find_form_duplicates(
    topics: &[KeySet<'_>],
    number_ranges: &[NumberRanges],
) -> Vec<DuplicateIds> {
    let classifiers: Vec<_> = topics.iter().map(FormClassifier::new).collect();
    let Some(mut groups) = build_groups(&classifiers) else { return Vec::new() };
    let group_indexes: HashMap<(usize, KeyForm), usize> =
        groups.iter().map(|group| (group.topic_index, group.form)).zip(0..).collect();

    let all_keys = || grouped_keys(&classifiers, &group_indexes);
    let index = EntityIndex::new(&mut groups, number_ranges, all_keys);
    let mut matches_by_pair = MatchesByPair::new();
    for key in all_keys() {
        index.look_up(&groups, key, &mut matches_by_pair);
    }

    let is_in_every_topic = |group: &FormGroup| {
        (0..topics.len()).all(|topic_index| group_indexes.contains_key(&(topic_index, group.form)))
    };
    let mut all_duplicates = Vec::new();
    for (pair, matches) in matches_by_pair {
        let (Some(indexed), Some(other)) =
            (groups.get(pair.indexed_group), groups.get(pair.other_group))
        else {
            continue;
        };
        // A match needs both keys to be in their topics' samples.
        let (Some(indexed_set), Some(other_set), Some([_, other_key])) =
            (topics.get(indexed.topic_index), topics.get(other.topic_index), &matches.examples)
        else {
            continue;
        };
        let sampling_rate = matches.sampling_rate([indexed_set, other_set]);
        let scale = 1.0 / sampling_rate;

        let mut matched_groups = [indexed.clone(), other.clone()];
        for (group, is_little_endian) in matched_groups.iter_mut().zip(pair.are_little_endian) {
            group.is_little_endian = is_little_endian;
        }

        // `has_added_field` means that the keys of `other` match only after one of their fields is
        // dropped, as if a schema change had added it. Such matches need more evidence.
        if pair.has_added_field() {
            let has_short_form =
                |key: &[u8]| KeyForm::detect(key, PrefixDetection::Strict) == indexed.form;
            let is_too_many = sampling_rate < 1.0
                && matches.exceed(indexed_set.count_keys(has_short_form) / scale);
            if is_too_many
                || !matches.show_added_field(other_set.sampling_rate(other_key).max(sampling_rate))
            {
                continue;
            }
        }
        if let Some(mut duplicates) =
            matches.into_duplicate_ids(matched_groups.each_ref(), pair.has_added_field(), scale)
        {
            duplicates.is_estimate |= indexed_set.is_partial_spelling_sampled()
                || other_set.is_partial_spelling_sampled();
            duplicates.both_topics_have_both_forms =
                is_in_every_topic(indexed) && is_in_every_topic(other);
            all_duplicates.push(duplicates);
        }
    }

    keep_best_per_group_pair(&mut all_duplicates);
    all_duplicates
}

/// Returns whether a topic has so many schema ids that the search may miss the keys of some: more
/// than [`MAX_GROUPS`], or more than its census samples separately.
pub(super) fn has_unchecked_schemas(topic: &KeySet<'_>) -> bool {
    let classifier = FormClassifier::new(topic);
    if !classifier.has_clear_schema_ids() {
        return false;
    }

    let mut forms = HashSet::new();
    classifier.classify_keys().any(|(form, key)| {
        forms.insert(form);
        forms.len() > MAX_GROUPS
            || (form.schema_prefix.is_some() && topic.is_sampled_with_other_forms(key.bytes))
    })
}

/// Returns one group per topic and form, the smallest first, or `None` if there is only one form.
/// Only the [`MAX_GROUPS`] largest groups are kept.
///
/// [`EntityIndex`] relies on this order. It can find a match from both keys, and counts it
/// only when the indexed key has the lower group index: the smaller group.
fn build_groups(classifiers: &[FormClassifier<'_>]) -> Option<Vec<FormGroup>> {
    let mut key_counts: HashMap<(usize, KeyForm), usize> = HashMap::new();
    for (topic_index, classifier) in classifiers.iter().enumerate() {
        for (form, _) in classifier.classify_keys() {
            *key_counts.entry((topic_index, form)).or_default() += 1;
        }
    }
    let distinct_forms: HashSet<KeyForm> = key_counts.keys().map(|(_, form)| *form).collect();
    if distinct_forms.len() < 2 {
        return None;
    }

    let mut groups: Vec<FormGroup> = key_counts
        .into_iter()
        .map(|((topic_index, form), key_count)| FormGroup::new(topic_index, form, key_count))
        .collect();
    groups.sort_unstable_by_key(|group| (group.key_count, group.topic_index, group.form));
    groups.drain(..groups.len().saturating_sub(MAX_GROUPS));
    Some(groups)
}

/// Returns every key of every topic that belongs to a group. `group_indexes` maps a topic's index
/// and a form to the group's index.
fn grouped_keys<'a>(
    classifiers: &[FormClassifier<'a>],
    group_indexes: &HashMap<(usize, KeyForm), usize>,
) -> impl Iterator<Item = GroupedKey<'a>> {
    classifiers.iter().enumerate().flat_map(move |(topic_index, classifier)| {
        classifier.classify_keys().filter_map(move |(form, key)| {
            let group_index = *group_indexes.get(&(topic_index, form))?;
            Some(GroupedKey { group_index, key })
        })
    })
}

/// Sorts by the number of ids, descending, and keeps the first entry for each pair of groups. Two
/// groups can match in several ways, such as with different added fields, but only one is right.
fn keep_best_per_group_pair(all_duplicates: &mut Vec<DuplicateIds>) {
    all_duplicates.sort_by_key(|duplicates| Reverse(duplicates.id_count));
    let mut reported = HashSet::new();
    all_duplicates.retain(|duplicates| {
        reported.insert(duplicates.groups.each_ref().map(|group| (group.topic_index, group.form)))
    });
}
