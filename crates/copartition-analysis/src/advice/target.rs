//! Chooses the partitioner and the key form that all producers of a topic should have.

use copartition::Rule;

use crate::clients::{clients_using, common_partitioner_name};
use crate::defaults;
use crate::health::Health;
use crate::inference::{Inference, Verdict, partitioner_name_for_rule};
use crate::key::HashedForm;
use crate::observed::{Activity, ObservationWindow};

/// Most clients have a setting to match Java, and Java has none to match them. So Java's partitioner is
/// kept from this share of the records on, although more keys then move.
const LEAST_JAVA_SHARE: f64 = 0.25;

/// Names the partitioner that the topic's producers have, or that all of them should have.
pub(super) fn partitioner(inference: &Inference, health: &Health) -> Option<&'static str> {
    if let Some(tool) = &inference.tool {
        return tool.partitioner;
    }
    let main = inference.components.first().filter(|part| {
        part.hashed_form == HashedForm::WholeKey
            || part.hashed_form.is_internal() && part.hashed_form != HashedForm::Coordinator
    });
    let rule = match inference.verdict {
        // Nobody hashes a part of the key by accident, and any other rule would scatter related keys.
        _ if inference.key_part_rule().is_some() => inference.key_part_rule(),
        Verdict::Mixture if inference.internal_form().is_none() => rule_to_keep(inference, health),
        Verdict::One | Verdict::OtherBytes | Verdict::OtherCount | Verdict::Mixture => main?.rule(),
        // The candidates are the same with the topic's count.
        Verdict::Several
            if inference.distinguishing_keys.is_empty() && !inference.has_competing_formula() =>
        {
            main?.rule()
        }
        _ => None,
    };
    rule.map(partitioner_name_for_rule)
}

/// Of the rules that still write, this returns Java's if it has a quarter of their records. Otherwise it
/// returns the one that was there first, and of equals the biggest.
fn rule_to_keep(inference: &Inference, health: &Health) -> Option<&'static Rule> {
    let current =
        current(inference.whole_key_rules(), |rule| inference.rule_activity(rule), health);
    let all: f64 = current.iter().map(|rule| inference.rule_share(rule)).sum();
    current.into_iter().min_by_key(|rule| {
        let is_java = common_partitioner_name(rule) == defaults::PARTITIONER
            && inference.rule_share(rule) >= LEAST_JAVA_SHARE * all;
        // Compaction makes any busy producer look like a newcomer.
        let is_newcomer = health.is_compacted != Some(true)
            && inference.components_with_rule(rule).all(|part| part.since.is_some());
        (clients_using(rule).is_empty(), !is_java, is_newcomer)
    })
}

/// Describes the form that all keys should have: of those that are still written, the most common one.
pub(super) fn key_form(health: &Health) -> Option<&str> {
    let forms = health.key_forms.two_encodings.iter().flat_map(|it| &it.forms);
    let current = current(forms.collect(), |form| form.activity, health);
    Some(&current.into_iter().max_by_key(|form| form.records)?.written)
}

/// Returns those that still write beside the newest of these writers; all of them without timestamps.
fn current<T>(
    mut writers: Vec<T>,
    activity: impl Fn(&T) -> Option<Activity>,
    health: &Health,
) -> Vec<T> {
    let newest = writers.iter().filter_map(&activity).map(|it| it.period).max_by_key(|it| it.last);
    if let Some((newest, frame)) = newest.zip(health.observation_window) {
        // The choice is among the writers whose records were read, up to the newest of them.
        let frame = ObservationWindow { period: newest, is_missing_newest: false, ..frame };
        writers.retain(|it| {
            activity(it).is_some_and(|it| it.is_ongoing(newest.first, frame) == Some(true))
        });
    }
    writers
}
