//! The summary of a topic's faults and their fix. The short report, `--details`, HTML and `scan`
//! all show these lines.
//!
//! Each step has its own summary lines, if it needs any. So the summary names a change or a risk
//! exactly if the steps do.

use super::Advice;
use super::producer_changes::match_partitioner;
use super::remedies::describe_harm;
use crate::health::{FindingKind, Health};
use crate::report::{Facts, Instruction, SummaryRole, shell_quote};

impl Advice {
    /// Says what is wrong and since when, what to change, whether the topic must be moved, and
    /// what can do harm.
    pub(super) fn summarize(&self, health: &Health, steps: &[Instruction]) -> Facts {
        let mut facts = self.summarize_faults(health);
        if self.repair.is_optional {
            facts.push((
                "note",
                "no fix is needed if no consumer needs a key's records together".into(),
            ));
        }
        if let Some(old) = self.replaced_partitioner.map(shell_quote) {
            let text = format!("if the switch was a mistake, run verify -P {old}");
            facts.push(("undo", text));
        }
        facts.extend(collect_lines(steps, SummaryRole::Check, "check"));
        facts.extend(collect_lines(steps, SummaryRole::Fix, "fix"));
        facts.extend(self.describe_move().map(|text| ("topic", text)));
        facts.extend(collect_lines(steps, SummaryRole::Caution, "caution"));
        facts
    }

    /// Describes the harm and the period of each fault, and the deletes that failed.
    fn summarize_faults(&self, health: &Health) -> Facts {
        if !health.has_fault() {
            // A topic without faults gets steps only if it does not match the expected partitioner.
            let harm = describe_harm(FindingKind::WrongPartition);
            return label_lines("impact", harm.map(String::from));
        }

        let harms = self.periods.iter().filter_map(|period| describe_harm(period.kind));
        let mut lines: Vec<String> = Vec::new();
        for harm in harms.map(String::from) {
            if !lines.contains(&harm) {
                lines.push(harm);
            }
        }
        lines.extend(describe_missed_deletes(health));

        let names_cause = self.periods.len() > 1;
        let periods = self.periods.iter().filter_map(|period| period.describe(health, names_cause));
        [label_lines("fault", lines), label_lines("when", periods)].concat()
    }

    /// Says what to set in the producers of a topic that needs no steps.
    pub(super) fn summarize_fixes(&self) -> Facts {
        let is_silent = false;
        let changes: Vec<_> = self
            .fixes
            .iter()
            .map(|fix| match_partitioner(fix, self.moved_keys, is_silent))
            .collect();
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
        let reasons = migration.describe_reasons();
        Some(format!("keep it, unless it is {reasons}: then copy it to a new topic before the fix"))
    }
}

/// Returns the steps' distinct summary lines with one role.
fn collect_lines(steps: &[Instruction], role: SummaryRole, label: &'static str) -> Facts {
    let mut lines: Vec<&String> = Vec::new();
    for (line_role, line) in steps.iter().flat_map(|step| &step.summary) {
        if *line_role == role {
            // A line that several steps share, such as "other clients", follows the last of them.
            lines.retain(|earlier| *earlier != line);
            lines.push(line);
        }
    }
    label_lines(label, lines.into_iter().flat_map(|text| text.lines()).map(String::from))
}

/// Returns the lines as facts, of which only the first has the label.
fn label_lines(label: &'static str, lines: impl IntoIterator<Item = String>) -> Facts {
    std::iter::once(label).chain(std::iter::repeat("")).zip(lines).collect()
}

/// Says how many deleted keys still have a value: on another partition, and under another key form.
fn describe_missed_deletes(health: &Health) -> Vec<String> {
    let describe = |count: usize| {
        if count == 1 { "deleted key still has a value" } else { "deleted keys still have a value" }
    };

    let mut lines = Vec::new();
    let keys = health.ineffective_tombstones;
    if keys.count > 0 {
        lines.push(format!("{keys} {}", describe(keys.count)));
    }
    let duplicates = health.key_forms.ids_in_two_forms.iter();
    if let Some(worst) = duplicates.max_by_key(|group| group.ineffective_tombstones)
        && let count @ 1.. = worst.ineffective_tombstones
    {
        lines.push(format!(
            "{} {} in the other format",
            worst.format_count(count),
            describe(count)
        ));
    }
    lines
}
