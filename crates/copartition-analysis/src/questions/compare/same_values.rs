//! Finds keys of two topics that have the same value but different bytes.

use crate::forms::{DuplicateIds, find_duplicate_ids};
use crate::observed::ObservedTopic;

/// Keys of two topics that are the same values, written as other bytes: by another serializer, or with
/// another schema.
pub(super) struct SameValues(DuplicateIds);

impl SameValues {
    /// Finds the two forms in which the most keys are equal. These must be at least a tenth of the smaller
    /// topic's keys: a few numbers are equal by chance. The second result is the same for spellings that
    /// may be meant, which are no fault.
    pub(super) fn find(topics: [&ObservedTopic; 2]) -> [Option<Self>; 2] {
        let fewer = topics.map(|it| it.key_count() as f64 / it.sampling_rate());
        let fewer = fewer[0].min(fewer[1]);
        let (between, within): (Vec<DuplicateIds>, Vec<DuplicateIds>) = find_duplicate_ids(&topics)
            .into_iter()
            .partition(|it| it.groups[0].topic_index != it.groups[1].topic_index);
        // A topic that has both forms shows whether they are two types of keys.
        let is_sure = |pair: &DuplicateIds| match within.iter().find(|it| it.has_same_forms(pair)) {
            Some(of_one) => !of_one.may_be_different_types,
            None => !pair.both_topics_have_both_forms && pair.id_count as f64 * 10.0 >= fewer,
        };
        let sure = between.iter().filter(|pair| is_sure(pair));
        [false, true].map(|is_so| {
            sure.clone().find(|it| it.may_be_intentional() == is_so).cloned().map(Self)
        })
    }

    /// Returns the number of values, if each of them is on the same partition in both topics.
    pub(super) fn all_together(&self) -> Option<usize> {
        (self.0.split_id_count == 0).then_some(self.0.id_count)
    }

    /// How each topic writes the values, and how many they are.
    pub(super) fn words(&self, [one, other]: [&str; 2]) -> String {
        let DuplicateIds { id_count: ids, split_id_count: split_ids, is_estimate, .. } = self.0;
        let [of_one, of_other] = self.0.describe_forms();
        format!(
            "{one} has keys {of_one}, {other} {of_other}; {}{ids} keys are the same value, and {} of these \
             are on the same partition in both",
            if is_estimate { "about " } else { "" },
            ids.saturating_sub(split_ids)
        )
    }

    pub(super) fn advice(&self) -> String {
        format!(
            "copy one of the topics into a new one with the key form of the other. From the switch on, for \
             both topics, {}",
            self.0.hint()
        )
    }

    /// The same for spellings that may be meant.
    pub(super) fn notice(&self, names: [&str; 2]) -> String {
        format!(
            "{}. That is fine if they are different ids. If not, {}",
            self.words(names),
            self.0.hint()
        )
    }
}
