//! Asks for the advice on wrong records, given all records that were read.

use copartition::Rule;

use super::TopicWatcher;
use crate::advice::{Advice, Diagnosis, describe_notices, partitioner_rule_name};
use crate::clients::Fix;
use crate::health::Health;
use crate::inference::{Inference, Part};

/// What to do about the records of one finding.
#[derive(Clone, Debug, Default)]
pub(super) struct Guidance {
    /// The settings for the producer of these records.
    pub(super) fixes: Vec<Fix>,
    /// What to know before a producer is changed.
    pub(super) note: Option<String>,
    /// Whether the topic is better judged by its own partitioner.
    pub(super) suggests_own: bool,
    pub(super) health: Health,
    pub(super) advice: Advice,
}

impl TopicWatcher {
    /// Advises on the records of `writer`, which is a part of `wrong`; `None` stands for an unknown one.
    ///
    /// The topic's own partitioner gets the advice of `identify`, and one that the user expects gets that
    /// of `verify`.
    pub(super) fn guidance(&self, writer: Option<&Part>, wrong: &Inference) -> Guidance {
        let (observed, expected) = (self.sample.observed(), self.resolved.partitioner);
        let whole = Diagnosis::new(observed);
        let Diagnosis { inference, health, advice: own } = &whole;
        let rule = writer.and_then(Part::rule);
        // A sample can miss a producer that writes little.
        let is_seen = match writer {
            Some(writer) => {
                inference.components.iter().any(|it| {
                    it.has_same_partitioner(writer) && it.partition_count == writer.partition_count
                }) && (inference.components.len() > 1
                    || writer.partition_count != inference.partition_count)
            }
            None => !inference.components.is_empty() && inference.unexplained_share > 0.0,
        };
        let expected_rule = expected.rule().map(Rule::name);
        let is_by_own = self.is_by_own && is_seen;
        let (advice, note) = match whole.explain_optional_change(expected) {
            Some(_)
                if is_by_own
                    && own.has_steps()
                    && own.target_partitioner.and_then(partitioner_rule_name) != expected_rule =>
            {
                let note = format!(
                    "restart watch after the steps: until then it expects {}",
                    expected.name()
                );
                (own.clone(), Some(note))
            }
            Some(why) if is_by_own && own.fixes.is_empty() => {
                let notes = describe_notices(inference, health).into_iter().map(|(_, text)| text);
                (own.clone(), notes.reduce(|one, other| format!("{one}; {other}")).or(Some(why)))
            }
            why => (
                whole.advice_to_match(expected, wrong, observed),
                why.map(|why| format!("in the records read so far, {why}")),
            ),
        };
        let is_its = |fix: &&Fix| {
            Some(fix.rule.name()) == rule.map(Rule::name)
                && fix.like.rule().map(Rule::name) == expected_rule
        };
        Guidance {
            fixes: advice.fixes.iter().filter(is_its).cloned().collect(),
            suggests_own: !self.is_by_own && note.is_some(),
            note,
            advice,
            health: whole.health,
        }
    }
}
