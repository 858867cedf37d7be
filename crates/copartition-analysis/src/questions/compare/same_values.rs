//! Finds ids that two topics serialize differently, such as `42` as text and as a `long`.
//!
//! Kafka compares key bytes, so a join never matches such keys.

use super::suggestion::Suggestion;
use crate::forms::{DuplicateIds, KeySet, UncomparedForms, find_duplicate_ids};
use crate::observed::ObservedTopic;

/// Ids that can be equal by chance count only if one matches per this many keys that could. A higher
/// value reports smaller overlaps.
const MAX_KEYS_PER_MATCH: f64 = 10.0;

/// Keys of two topics that have equal values but different bytes, because of another serializer or
/// another schema.
pub(super) struct SameValues(DuplicateIds);

/// The result of comparing the key forms of two topics.
#[derive(Default)]
pub(super) struct FormComparison {
    /// Ids that the topics serialize differently, such as `42` as text and as a `long`.
    pub(super) same_values: Option<SameValues>,
    /// Ids whose spellings differ in a way that may be intentional, such as letter case.
    pub(super) similar_values: Option<SameValues>,
    /// Shared ids that one topic also has under a second schema. Those are either keys that a join
    /// misses, or the keys of another type of entity.
    pub(super) ambiguous_values: Option<SameValues>,
    /// The forms that may hide `same_values`, if none were found.
    pub(super) uncompared: Option<UncomparedForms>,
}

impl FormComparison {
    /// Finds the two key forms, one in each topic, under which the most ids are equal. `shared_keys`
    /// is the number of keys that have the same bytes in both.
    pub(super) fn new(topics: [&ObservedTopic; 2], shared_keys: usize) -> Self {
        let mut key_sets = KeySet::for_topics(topics);
        let found = find_duplicate_ids(&key_sets);
        // The second search assumes keys that may not exist, so it cannot show two types of entity.
        let (across_topics, within_a_topic): (Vec<_>, Vec<_>) =
            found.into_iter().partition(is_across_topics);
        let select =
            |found| select_same_entities(found, &within_a_topic, topics, shared_keys).into_iter();
        let is_fault = |ids: &DuplicateIds| !ids.may_be_intentional();

        let ambiguous_values = across_topics
            .iter()
            .find(|ids| is_ambiguous(ids, &within_a_topic))
            .cloned()
            .map(SameValues);
        let mut matches = select(across_topics);
        let same_values = matches.clone().find(is_fault).map(SameValues);
        let similar_values = matches.find(DuplicateIds::may_be_intentional).map(SameValues);
        let uncompared = match same_values {
            Some(_) => None,
            None => UncomparedForms::find(&mut key_sets, |found| select(found).find(is_fault)),
        };
        Self { same_values, similar_values, ambiguous_values, uncompared }
    }
}

fn is_across_topics(ids: &DuplicateIds) -> bool {
    ids.groups[0].topic_index != ids.groups[1].topic_index
}

/// Returns whether exactly one of the topics has ids under both of these schemas at the same time.
///
/// Orders with the schema ids 41 and 57 are ambiguous beside customers with only 41. Beside their
/// own mirror they are not, because its keys have the same two schemas.
fn is_ambiguous(across: &DuplicateIds, within_a_topic: &[DuplicateIds]) -> bool {
    let [in_one, in_other] = across.groups.each_ref().map(|group| {
        within_a_topic.iter().any(|within| {
            within.groups[0].topic_index == group.topic_index
                && within.may_be_different_types
                && within.has_same_forms(across)
        })
    });
    in_one != in_other
}

/// Returns the duplicate ids that are between the two topics, and are no coincidence.
///
/// One UUID in two forms is enough. So are the same 60 numbers, as text and as `long`. If one topic
/// has the `long` keys 1 to 100, and a larger one has only the texts `1` and `2` in common with it,
/// that is a coincidence.
fn select_same_entities(
    mut found: Vec<DuplicateIds>,
    within_a_topic: &[DuplicateIds],
    [one, other]: [&ObservedTopic; 2],
    shared_keys: usize,
) -> Vec<DuplicateIds> {
    let smaller_key_count = one.distinct_key_count().count.min(other.distinct_key_count().count);
    found.retain(is_across_topics);
    found.retain(|ids| {
        // If one topic has duplicates in the same two forms, it shows whether the forms stand for
        // two types of entity, such as customer 1 and order 1.
        if let Some(within) = within_a_topic.iter().find(|within| within.has_same_forms(ids)) {
            return !within.may_be_different_types;
        }

        // A key that the other topic also has needs no counterpart there.
        let [one_key, other_key] = &ids.examples;
        let is_unshared = other.locate(one_key).is_none() && one.locate(other_key).is_none();
        if is_unshared && !ids.may_match_by_chance() {
            return true;
        }
        let candidates =
            smaller_key_count.saturating_sub(if is_unshared { shared_keys } else { 0 });
        // Two forms that both topics use without any duplicates are two types of entity.
        !ids.both_topics_have_both_forms
            && ids.id_count as f64 * MAX_KEYS_PER_MATCH >= candidates as f64
    });
    found
}

impl SameValues {
    /// Returns the number of values, if each of them is on the same partition in both topics.
    pub(super) fn count_if_copartitioned(&self) -> Option<usize> {
        (self.0.split_id_count == 0).then_some(self.0.id_count)
    }

    /// Describes how each of the two named topics writes the values, and how many there are. It
    /// says nothing about a topic's other keys, which may have either form.
    pub(super) fn describe(&self, [one, other]: [&str; 2]) -> String {
        let DuplicateIds { id_count, split_id_count, is_estimate, .. } = self.0;
        let [one_form, other_form] = self.0.describe_forms();
        let about = if is_estimate { "about " } else { "" };
        format!(
            "{about}{id_count} keys have the same value in both topics, but are written {one_form} \
             in {one} and {other_form} in {other}; {about}{} of these are on the same partition",
            id_count.saturating_sub(split_id_count)
        )
    }

    /// Suggests how to give both topics the same key form.
    pub(super) fn advice(&self) -> Suggestion {
        Suggestion::CopyTopic(format!(
            "copy one of the topics into a new one with the other topic's key format (a topic \
             with both formats must be copied). After the cutover, for both topics, {}",
            self.0.hint()
        ))
    }

    /// Describes spellings that may be intentional, and what to do if they are not.
    pub(super) fn notice(&self, names: [&str; 2]) -> String {
        format!(
            "{}. That is fine if they are different ids. If not, {}",
            self.describe(names),
            self.0.hint()
        )
    }
}
