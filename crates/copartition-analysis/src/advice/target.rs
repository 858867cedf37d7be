//! Chooses the partitioner and the key form that all producers of a topic should use after a
//! repair.
//!
//! The [glossary](crate#glossary) defines *component*. A *key form* is one way to serialize an id,
//! such as text or a `long`.

use copartition::Rule;

use crate::clients::{clients_using, common_partitioner_name};
use crate::defaults;
use crate::health::{FindingKind, Health};
use crate::inference::{Inference, Part, Verdict, partitioner_name_for_rule};
use crate::key::HashedForm;
use crate::observed::{Activity, ObservationWindow, ObservedTopic};

/// The smallest fraction of the active producers' records at which Java's partitioner becomes the
/// target, although more keys then move. Java is favored because most clients have a setting to
/// match it, while it has none to match them.
const MIN_JAVA_FRACTION: f64 = 0.25;

/// A silent partitioner stays the target if it wrote more than this many times as many keys
/// as its successor. Lowering it more often advises undoing a recent change of client.
const MAX_PREDECESSOR_KEY_RATIO: usize = 20;

/// Returns the name of the partitioner that the topic's producers use, or that all of them should
/// use. Returns `None` if the records do not show one.
pub(super) fn choose_partitioner(
    observed: &ObservedTopic,
    inference: &Inference,
    health: &Health,
) -> Option<&'static str> {
    if let Some(tool) = &inference.tool {
        return tool.partitioner;
    }
    // Nobody hashes a part of the key by accident, and any other rule would scatter related keys.
    if let Some(rule) = inference.key_part_rule() {
        return Some(partitioner_name_for_rule(rule));
    }

    let rule = match inference.verdict {
        Verdict::Mixture if inference.internal_form().is_none() => {
            let active = choose_among_rules(inference, health)?;
            find_larger_predecessor(active, observed, inference, health).or(Some(active))
        }
        Verdict::One | Verdict::OtherBytes | Verdict::OtherCount | Verdict::Mixture => {
            main_rule(inference)
        }
        // No key can tell the candidates apart at this partition count, so any of them will do.
        Verdict::Several
            if inference.distinguishing_keys.is_empty() && !inference.has_competing_formula() =>
        {
            main_rule(inference)
        }
        _ => None,
    };
    rule.map(partitioner_name_for_rule)
}

/// Returns the rule of the largest component, if it hashes the whole key or, as Kafka Streams does,
/// an inner key. For other hashed bytes, no partitioner of that name would place the keys the same
/// way.
fn main_rule(inference: &Inference) -> Option<&'static Rule> {
    let main = inference.components.first()?;
    let form = main.hashed_form;
    if form == HashedForm::WholeKey || (form.is_internal() && form != HashedForm::Coordinator) {
        main.rule()
    } else {
        None
    }
}

/// Chooses which rule of a mixture to keep, among those that are still in use.
///
/// In order of priority, this prefers a rule that a known client has, Java's rule if it has
/// [`MIN_JAVA_FRACTION`] of the records, a rule that was there from the start (if the topic is
/// known not to be compacted), and the rule with the largest component. Beside librdkafka, a Java
/// producer with a third of the records is kept, and one with a sixth is changed.
fn choose_among_rules(inference: &Inference, health: &Health) -> Option<&'static Rule> {
    let active_rules = find_active_rules(inference, health);
    let active_fraction: f64 = active_rules.iter().map(|rule| inference.rule_share(rule)).sum();

    // `false` sorts first. Among equals, `min_by_key` returns the first, which is the largest.
    active_rules.into_iter().min_by_key(|rule| {
        let has_no_client = clients_using(rule).is_empty();
        let is_favored_java = common_partitioner_name(rule) == defaults::PARTITIONER
            && inference.rule_share(rule) >= MIN_JAVA_FRACTION * active_fraction;
        // Compaction removes early records, which makes any busy producer look like a newcomer,
        // and a dump does not say whether its topic is compacted.
        // A component has a `since` only if it began clearly later than the topic.
        let is_newcomer = health.is_compacted == Some(false)
            && inference.components_with_rule(rule).all(|component| component.since.is_some());
        (has_no_client, !is_favored_java, is_newcomer)
    })
}

/// Returns the rules of a mixture whose producers still write.
fn find_active_rules(inference: &Inference, health: &Health) -> Vec<&'static Rule> {
    keep_active(inference.whole_key_rules(), |rule| inference.rule_activity(rule), health)
}

/// Returns whether the producers with `rule` have stopped writing, while others continue.
pub(super) fn is_silent(rule: &Rule, inference: &Inference, health: &Health) -> bool {
    inference.rule_activity(rule).is_some()
        && find_active_rules(inference, health).iter().all(|active| active.name() != rule.name())
}

/// Returns the partitioner that `target` has replaced: one that stopped when `target` began, or
/// else the one with the most records, if it began earlier and is silent now.
pub(super) fn find_replaced_partitioner(
    target: &str,
    observed: &ObservedTopic,
    inference: &Inference,
    health: &Health,
) -> Option<&'static str> {
    let rules = inference.whole_key_rules();
    let new_rule = rules.iter().find(|rule| partitioner_name_for_rule(rule) == target)?;
    let old_rule = match inference.find_handover(observed) {
        Some((old_rule, _)) => old_rule,
        None => rules.first()?,
    };

    let start = |rule| inference.rule_activity(rule).map(|activity| activity.period.first);
    let is_replaced = start(old_rule)? < start(new_rule)?
        && inference.components_with_rule(new_rule).all(|component| component.since.is_some())
        && is_silent(old_rule, inference, health);
    is_replaced.then(|| partitioner_name_for_rule(old_rule))
}

/// Returns an earlier, silent rule that has placed nearly all values, so that keeping `active`
/// instead would move most keys.
///
/// A load of 8,000 keys outweighs a later producer with 40 values, or with any number of
/// tombstones. It does not outweigh one with 800 values.
fn find_larger_predecessor(
    active: &Rule,
    observed: &ObservedTopic,
    inference: &Inference,
    health: &Health,
) -> Option<&'static Rule> {
    if !health.has_finding(FindingKind::TwoPartitioners) {
        return None;
    }
    let active_since = inference.rule_activity(active)?.period.first;
    let predecessor = inference.whole_key_rules().into_iter().find(|rule| {
        is_silent(rule, inference, health)
            && !clients_using(rule).is_empty()
            && inference.rule_activity(rule).is_some_and(|old| old.period.first < active_since)
    })?;

    // A record that fits both rules is no evidence for either.
    let count_keys = |rule: &Rule, other: &Rule| {
        let is_exclusive = |key: &[u8], partition| {
            let explains = |component: &Part| component.explains(key, partition);
            inference.components_with_rule(rule).any(explains)
                && !inference.components_with_rule(other).any(explains)
        };
        let has_values = observed.representatives().any(|(key, occurrence)| {
            occurrence.last().tombstone != Some(true) && is_exclusive(key, occurrence.partition)
        });
        if has_values { observed.estimate_keys(is_exclusive).count } else { 0 }
    };
    let limit = MAX_PREDECESSOR_KEY_RATIO.saturating_mul(count_keys(active, predecessor));
    (count_keys(predecessor, active) > limit).then_some(predecessor)
}

/// Returns the description of the form that all keys should have, such as "as text". Of the forms
/// that are still written, it is the one with the most records.
///
/// Returns `None` if the forms differ only in their escapes. Most keys have nothing to escape, so
/// they do not show which producer writes more.
pub(super) fn choose_key_form(health: &Health) -> Option<&str> {
    let pairs = health.key_forms.ids_in_two_forms.iter();
    let forms = pairs.filter(|pair| !pair.differs_in_escapes).flat_map(|pair| &pair.forms);
    let active_forms = keep_active(forms.collect(), |form| form.activity, health);
    Some(&active_forms.into_iter().max_by_key(|form| form.records)?.description)
}

/// Keeps the candidates that are still being written alongside the most recent one. Keeps all of
/// them if the records have no timestamps.
fn keep_active<T>(
    mut candidates: Vec<T>,
    activity_of: impl Fn(&T) -> Option<Activity>,
    health: &Health,
) -> Vec<T> {
    let periods = candidates.iter().filter_map(&activity_of).map(|activity| activity.period);
    let newest = periods.max_by_key(|period| period.last);
    if let Some((newest, window)) = newest.zip(health.observation_window) {
        // Measure silence up to the newest candidate's last record. A choice must be made even if
        // the topic has later records that were not read.
        let window = ObservationWindow { period: newest, is_missing_newest: false, ..window };
        candidates.retain(|candidate| {
            activity_of(candidate)
                .is_some_and(|activity| activity.is_ongoing(newest.first, window) == Some(true))
        });
    }
    candidates
}
