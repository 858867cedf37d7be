//! Chooses the partitioner that all producers of a topic should have.

use copartition::Rule;

use crate::clients::{clients_of, partitioner_of};
use crate::defaults;
use crate::health::{FindingKind, Health};
use crate::inference::{Inference, Verdict};
use crate::key::HashedForm;
use crate::observed::{Activity, TimeFrame};

/// Most clients have a setting to match Java, and Java has none to match them. So Java's partitioner is
/// kept from this share of the records on, although more keys then move.
const LEAST_JAVA_SHARE: f64 = 0.25;

/// Names the partitioner that the topic's producers have, or that all of them should have.
pub(super) fn partitioner(inference: &Inference, health: &Health) -> Option<&'static str> {
    if let Some(tool) = &inference.tool {
        return tool.partitioner;
    }
    let main = inference.parts.first().filter(|part| {
        part.form == HashedForm::Itself
            || part.form.is_kafkas() && part.form != HashedForm::Coordinated
    });
    let rule = match inference.verdict {
        Verdict::ByHand => return inference.own_formula()?.partitioner,
        Verdict::None => return inference.mostly_by_part,
        Verdict::Mixture if inference.kafkas_form().is_none() => rule_to_keep(inference, health),
        Verdict::One | Verdict::OtherBytes | Verdict::OtherCount | Verdict::Mixture => main?.rule(),
        // The candidates are the same with the topic's count.
        Verdict::Several if inference.deciding_keys.is_empty() && !inference.is_disputed() => {
            main?.rule()
        }
        _ => None,
    };
    rule.map(partitioner_of)
}

/// Of the rules that still write, this returns Java's if it has a quarter of their records. Otherwise it
/// returns the one that was there first, and of equals the biggest.
fn rule_to_keep(inference: &Inference, health: &Health) -> Option<&'static Rule> {
    let current = current_rules(inference, health);
    let all: f64 = current.iter().map(|rule| inference.share_of(rule)).sum();
    current.into_iter().min_by_key(|rule| {
        let is_java = partitioner_of(rule) == defaults::PARTITIONER
            && inference.share_of(rule) >= LEAST_JAVA_SHARE * all;
        // Compaction makes any busy producer look like a newcomer.
        let is_newcomer = health.is_compacted != Some(true)
            && inference.parts_of(rule).all(|part| part.since.is_some());
        (clients_of(rule).is_empty(), !is_java, is_newcomer)
    })
}

/// Returns the rules that still write beside the newest writer, the biggest first.
fn current_rules(inference: &Inference, health: &Health) -> Vec<&'static Rule> {
    let mut writers: Vec<(Option<&'static Rule>, Option<Activity>)> = inference
        .rules()
        .into_iter()
        .map(|rule| (Some(rule), inference.activity_of(rule)))
        .collect();
    // A producer that has just taken over may have too few records to be a part.
    let unexplained = inference.unexplained;
    if health.has(FindingKind::MisplacedRecords) && unexplained.probable_rule.is_some() {
        writers.push((unexplained.probable_rule, unexplained.activity));
    }
    let newest =
        writers.iter().filter_map(|(_, activity)| *activity).max_by_key(|it| it.period.last);
    if let Some((newest, frame)) = newest.zip(inference.time_frame) {
        // The choice is among the writers whose records were read, up to the newest of them.
        let frame = TimeFrame { period: newest.period, lacks_newest: false, ..frame };
        writers.retain(|(_, activity)| {
            activity.is_some_and(|it| it.is_ongoing(newest.period.first, frame) == Some(true))
        });
    }
    writers.into_iter().filter_map(|(rule, _)| rule).collect()
}
