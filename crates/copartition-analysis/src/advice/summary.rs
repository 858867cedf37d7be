//! The short form of the advice, which a terminal prints instead of the numbered steps.
//!
//! Each step has its own summary lines, if it needs any. So the summary names a change or a risk
//! exactly if the steps do.

use super::Advice;
use super::producer_changes::match_partitioner;
use super::remedies::summarize_harm;
use super::report::{Facts, describe_cause, describe_silence, distinct_faults, missed_deletes};
use crate::health::{FindingKind, Health, TopicFinding};
use crate::report::{Instruction, SummaryRole, format_time_to_minute};

impl Advice {
    /// Says what is wrong and since when, what to change, whether the topic must be moved, and
    /// what can do harm.
    pub(super) fn summarize(&self, health: &Health, steps: &[Instruction]) -> Facts {
        let mut facts = summarize_faults(health, self.last_misplaced);
        if self.repair.is_optional {
            facts.push((
                "note",
                "no fix is needed if no consumer needs a key's records together".into(),
            ));
        }
        facts.extend(collect_lines(steps, SummaryRole::Check, "check"));
        facts.extend(collect_lines(steps, SummaryRole::Fix, "fix"));
        facts.extend(self.describe_move().map(|text| ("topic", text)));
        facts.extend(collect_lines(steps, SummaryRole::Caution, "caution"));
        facts.push(("steps", "add --details for the numbered steps and their commands".into()));
        facts
    }

    /// Says what to set in the producers of a topic that needs no steps.
    pub(super) fn summarize_fixes(&self) -> Facts {
        let changes: Vec<_> =
            self.fixes.iter().map(|fix| match_partitioner(fix, self.moved_keys)).collect();
        let mut facts = collect_lines(&changes, SummaryRole::Fix, "fix");
        facts.extend(collect_lines(&changes, SummaryRole::Caution, "caution"));
        facts
    }

    /// Says whether the records must be copied to a new topic, if the steps make such a copy.
    fn describe_move(&self) -> Option<String> {
        let migration = self.repair.migration.as_ref()?;
        if migration.in_place_alternative(self.context.key_origin).is_empty() {
            let reason =
                if migration.is_compacted == Some(true) { "it is compacted, so " } else { "" };
            return Some(format!("{reason}you must copy it to a new topic"));
        }
        let compacted = if migration.is_compacted.is_none() { "compacted, " } else { "" };
        Some(format!(
            "keep it, unless it is {compacted}joined, replayed or read by Kafka Streams: then copy \
             it to a new topic before the fix"
        ))
    }
}

/// Returns the steps' distinct summary lines with one role. Only the first has the label.
fn collect_lines(steps: &[Instruction], role: SummaryRole, label: &'static str) -> Facts {
    let mut lines: Vec<&String> = Vec::new();
    for (line_role, line) in steps.iter().flat_map(|step| &step.summary) {
        if *line_role == role {
            // A line that several steps share, such as "other clients", follows the last of them.
            lines.retain(|earlier| *earlier != line);
            lines.push(line);
        }
    }
    let labels = std::iter::once(label).chain(std::iter::repeat(""));
    labels.zip(lines.into_iter().flat_map(|text| text.lines()).map(String::from)).collect()
}

/// Describes the harm and the period of the most urgent fault, and the deletes that failed.
fn summarize_faults(health: &Health, last_misplaced: Option<i64>) -> Facts {
    let faults = distinct_faults(health);
    let Some(worst) = faults.first() else {
        // A topic without faults gets steps only if it does not match the expected partitioner.
        let harm = summarize_harm(FindingKind::WrongPartition);
        return Facts::from_iter(harm.map(|harm| ("impact", harm.into())));
    };

    let mut facts = Facts::from_iter(summarize_harm(worst.kind).map(|harm| ("fault", harm.into())));
    facts.extend(missed_deletes(health).into_iter().map(|(outcome, _)| ("", outcome)));

    // A conflict ends when either side pauses, but the user asks about the side that must change.
    let mut worst = **worst;
    if worst.kind == FindingKind::TwoPartitioners {
        worst.last_seen = worst.last_seen.max(last_misplaced);
    }
    if let Some(mut period) = describe_period(&worst, health) {
        if faults.len() > 1 {
            period = format!("{} {period}", describe_cause(worst.kind));
        }
        facts.push(("when", period));
    }
    facts
}

/// Says when a fault began and when it was last seen. Returns `None` without timestamps.
fn describe_period(fault: &TopicFinding, health: &Health) -> Option<String> {
    let start = fault.since.map(|since| format!("since {}Z", format_time_to_minute(since)));
    // Growth is a one-time event, whose harm lasts after the old count was last seen.
    if fault.kind == FindingKind::Grown {
        return start;
    }
    let last_seen = describe_silence(fault, health)?;
    let start = start.unwrap_or_else(|| "from the first records".into());
    Some(format!("{start}; last seen: {last_seen}"))
}
