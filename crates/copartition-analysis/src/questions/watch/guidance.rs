//! Chooses the advice for the misplaced records of a watched topic.
//!
//! The advice depends on the whole topic, not only on the misplaced records, so it is based on a
//! diagnosis of the sample of all records that were read.
//!
//! The [glossary](crate#glossary) defines *component* and *residual*.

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
    /// What the user should know before changing a producer.
    pub(super) note: Option<String>,
    /// Whether to suggest `watch -P auto`, which judges the topic by its own partitioner.
    pub(super) suggests_auto: bool,
    pub(super) health: Health,
    pub(super) advice: Advice,
}

impl TopicWatcher {
    /// Chooses the advice for the records of `component`, which belongs to the inference of the
    /// misplaced records. `None` stands for a producer that is not recognized.
    ///
    /// If the expected partitioner was inferred, this is the advice of `identify`. If the user
    /// named it, this is the advice of `verify`.
    pub(super) fn choose_guidance(
        &self,
        component: Option<&Part>,
        misplaced_inference: &Inference,
    ) -> Guidance {
        let (observed, expected) = (self.sample.observed(), self.resolved.partitioner);
        let expected_rule = expected.rule().map(Rule::name);
        let diagnosis = Diagnosis::new(observed);
        let Diagnosis { inference, health, advice: identify_advice } = &diagnosis;

        let can_use_identify = self.infers_partitioner && shows_producer(inference, component);
        let changes_expected_rule = identify_advice.has_steps()
            && identify_advice.target_partitioner.and_then(partitioner_rule_name) != expected_rule;
        let (advice, note) = match diagnosis.explain_optional_change(expected) {
            // `identify` advises another rule than the one that `watch` inferred earlier.
            Some(_) if can_use_identify && changes_expected_rule => {
                let note = format!(
                    "restart watch after the steps: until then it expects {}",
                    expected.name()
                );
                (identify_advice.clone(), Some(note))
            }
            // `identify` changes no producer, so its notices explain the records.
            Some(reason) if can_use_identify && identify_advice.fixes.is_empty() => {
                let notices = describe_notices(inference, health).into_iter().map(|(_, text)| text);
                let note = notices.reduce(|one, other| format!("{one}; {other}")).unwrap_or(reason);
                (identify_advice.clone(), Some(note))
            }
            // Otherwise, advise making the producer match the expected partitioner.
            reason => (
                diagnosis.advice_to_match(expected, misplaced_inference, observed),
                reason.map(|reason| format!("in the records read so far, {reason}")),
            ),
        };

        let producer_rule = component.and_then(Part::rule).map(Rule::name);
        // A fix switches producers from its `rule` to the target partitioner `like`.
        let applies_to_producer = |fix: &&Fix| {
            Some(fix.rule.name()) == producer_rule
                && fix.target.rule().map(Rule::name) == expected_rule
        };
        Guidance {
            fixes: advice.fixes.iter().filter(applies_to_producer).cloned().collect(),
            suggests_auto: !self.infers_partitioner && note.is_some(),
            note,
            advice,
            health: diagnosis.health,
        }
    }
}

/// Returns whether the inference of the topic's sample shows the producer of `misplaced` as a
/// deviation. A sample can miss a producer that writes little. An unrecognized producer (`None`)
/// shows as a residual.
fn shows_producer(inference: &Inference, misplaced: Option<&Part>) -> bool {
    let Some(misplaced) = misplaced else {
        return !inference.components.is_empty() && inference.unexplained_share > 0.0;
    };
    let is_in_sample = inference.components.iter().any(|component| {
        component.has_same_partitioner(misplaced)
            && component.partition_count == misplaced.partition_count
    });
    let deviates =
        inference.components.len() > 1 || misplaced.partition_count != inference.partition_count;
    is_in_sample && deviates
}
