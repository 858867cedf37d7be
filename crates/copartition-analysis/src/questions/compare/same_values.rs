//! Finds ids that two topics serialize differently, such as `42` as text and as a `long`.
//!
//! Kafka compares key bytes, so a join never matches such keys.

use super::suggestion::Suggestion;
use crate::forms::{DuplicateIds, find_duplicate_ids};
use crate::observed::ObservedTopic;

/// A pair of key forms must have at least one matching id per this many keys of the smaller topic,
/// because a few numbers are equal by chance. A higher value reports smaller overlaps.
const MAX_KEYS_PER_MATCH: f64 = 10.0;

/// Keys of two topics that have equal values but different bytes, because of another serializer or
/// another schema.
pub(super) struct SameValues(DuplicateIds);

impl SameValues {
    /// Finds the two key forms, one in each topic, under which the most ids are equal.
    /// Returns `[fault, possibly_intentional]`. The second is for spellings such as letter case,
    /// which may be different ids.
    ///
    /// Two topics that hold the same 60 ids, one as text and one as `long`, are reported. If one
    /// topic has the `long` keys 1 to 100, and a larger one has only the texts `1` and `2` in
    /// common with it, they are not.
    pub(super) fn find(topics: [&ObservedTopic; 2]) -> [Option<Self>; 2] {
        let [one_keys, other_keys] =
            topics.map(|topic| topic.key_count() as f64 / topic.sampling_rate());
        let smaller_key_count = one_keys.min(other_keys);
        // Each entry has two groups of keys: the same ids in two forms.
        let (across_topics, within_a_topic): (Vec<_>, Vec<_>) = find_duplicate_ids(&topics)
            .into_iter()
            .partition(|ids| ids.groups[0].topic_index != ids.groups[1].topic_index);

        let are_same_entities = |ids: &DuplicateIds| {
            // If one topic has duplicates in the same two forms, it shows whether the forms stand
            // for two types of entity, such as customer 1 and order 1.
            if let Some(within) = within_a_topic.iter().find(|within| within.has_same_forms(ids)) {
                return !within.may_be_different_types;
            }
            // Two forms that both topics use without any duplicates are two types of entity.
            !ids.both_topics_have_both_forms
                && ids.id_count as f64 * MAX_KEYS_PER_MATCH >= smaller_key_count
        };

        let matches = across_topics.iter().filter(|ids| are_same_entities(ids));
        let fault = matches.clone().find(|ids| !ids.may_be_intentional());
        let possibly_intentional = matches.clone().find(|ids| ids.may_be_intentional());
        [fault, possibly_intentional].map(|ids| ids.cloned().map(Self))
    }

    /// Returns the number of values, if each of them is on the same partition in both topics.
    pub(super) fn count_if_copartitioned(&self) -> Option<usize> {
        (self.0.split_id_count == 0).then_some(self.0.id_count)
    }

    /// Describes how each of the two named topics writes the values, and how many there are.
    pub(super) fn describe(&self, [one, other]: [&str; 2]) -> String {
        let DuplicateIds { id_count, split_id_count, is_estimate, .. } = self.0;
        let [one_form, other_form] = self.0.describe_forms();
        format!(
            "{one} has keys {one_form}, {other} {other_form}; {}{id_count} keys have the same \
             value in both, and {} of these are on the same partition",
            if is_estimate { "about " } else { "" },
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
