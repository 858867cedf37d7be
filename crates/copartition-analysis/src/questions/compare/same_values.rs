//! Finds keys of two topics that have the same value but different bytes.

use crate::forms::{Twins, twins};
use crate::observed::Observed;

/// Keys of two topics that are the same values, written as other bytes: by another serializer, or with
/// another schema.
pub(super) struct SameValues(Twins);

impl SameValues {
    /// Finds the two forms in which the most keys are equal. These must be at least a tenth of the smaller
    /// topic's keys: a few numbers are equal by chance. The second result is the same for spellings that
    /// may be meant, which are no fault.
    pub(super) fn find(topics: [&Observed; 2]) -> [Option<Self>; 2] {
        let fewer = topics.map(|it| it.key_count() as f64 / it.kept_share());
        let fewer = fewer[0].min(fewer[1]);
        let (between, within): (Vec<Twins>, Vec<Twins>) =
            twins(&topics).into_iter().partition(|it| it.groups[0].topic != it.groups[1].topic);
        // A topic that has both forms shows whether they are two types of keys.
        let is_sure = |pair: &Twins| match within.iter().find(|it| it.has_forms_of(pair)) {
            Some(of_one) => !of_one.is_doubtful,
            None => !pair.is_of_two_types && pair.ids as f64 * 10.0 >= fewer,
        };
        let sure = between.iter().filter(|pair| is_sure(pair));
        [false, true]
            .map(|is_so| sure.clone().find(|it| it.may_be_meant() == is_so).cloned().map(Self))
    }

    /// Returns the number of values, if each of them is on the same partition in both topics.
    pub(super) fn all_together(&self) -> Option<usize> {
        (self.0.split_ids == 0).then_some(self.0.ids)
    }

    /// How each topic writes the values, and how many they are.
    pub(super) fn words(&self, [one, other]: [&str; 2]) -> String {
        let Twins { ids, split_ids, is_estimate, .. } = self.0;
        let [of_one, of_other] = self.0.words();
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
            self.0.fix()
        )
    }

    /// The same for spellings that may be meant.
    pub(super) fn notice(&self, names: [&str; 2]) -> String {
        format!(
            "{}. That is fine if they are different ids. If not, {}",
            self.words(names),
            self.0.fix()
        )
    }
}
