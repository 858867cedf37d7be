//! Adds advice to a report: the summary of the topic's faults, the numbered steps that repair them,
//! and the meaning of its notices.

use super::fault_period::FaultPeriod;
use super::producer_changes::stale_count_hint;
use super::{Advice, key_field};
use crate::health::{FindingKind, Health, KeyBytesDoubt};
use crate::inference::Inference;
use crate::report::{
    Facts, Instruction, Report, ReportBlock, SuggestedCommand, SummaryRole, format_time,
};

impl Advice {
    /// Adds the summary, and the numbered steps, which a terminal prints only with `--details`.
    /// `command` is the subcommand that produced the report, without its input arguments.
    pub(crate) fn add_to_report(&self, health: &Health, command: &str, report: &mut Report) {
        let steps = self.build_steps(health, command);
        if self.has_steps() {
            report.add_block(ReportBlock::Summary(self.summarize(health, &steps)));
            report.add_abridged(
                |_short| {},
                |full| {
                    let mut facts = describe_tombstones(health);
                    if health.has_fault() {
                        let pauses = self.periods.iter().filter_map(FaultPeriod::describe_pause);
                        facts.extend(pauses.map(|text| ("pauses", text)));
                    }
                    facts.extend(self.in_place_alternative(&steps).map(|text| ("in place", text)));
                    full.add_facts(facts);
                    self.add_steps(steps, full);
                },
            );
            report.abridge_next_steps();
            return;
        }
        if !self.fixes.is_empty() {
            report.add_facts(key_field::condition_fact(self.context.key_origin));
        }
        if !steps.is_empty() {
            self.add_steps(steps, report);
        }
    }

    /// Returns the summary that the report of `command` has. It is empty if there are no steps.
    pub(crate) fn to_summary(&self, health: &Health, command: &str) -> Facts {
        if !self.has_steps() {
            return Facts::new();
        }
        self.summarize(health, &self.build_steps(health, command))
    }

    /// Returns the repair steps, after one that gets the exact keys if the input may lack them.
    fn build_steps(&self, health: &Health, command: &str) -> Vec<Instruction> {
        let is_partitioner_unknown = health.has_finding(FindingKind::UnknownPartitioner)
            || health.has_finding(FindingKind::OwnPartitioner);
        let needs_exact_keys = self.has_steps()
            || health.suspected_original_form().is_some()
            || is_partitioner_unknown;
        let mut steps = Vec::new();
        if needs_exact_keys && let Some(doubt) = health.key_doubt {
            steps.push(reread_keys_step(doubt, command));
        }
        steps.extend(self.repair.steps(&self.context));
        steps
    }

    /// Adds the settings for a topic that has no fault, and therefore no steps.
    pub(crate) fn add_optional_fixes(&self, report: &mut Report) {
        if self.has_steps() {
            return;
        }
        report.add_abridged(
            |short| short.add_facts(self.summarize_fixes()),
            |full| {
                for fix in &self.fixes {
                    full.add_block(ReportBlock::Facts(fix.to_facts()));
                }
            },
        );
    }

    /// Adds the numbered steps.
    fn add_steps(&self, mut steps: Vec<Instruction>, report: &mut Report) {
        self.context.script_login.add_to_steps(&mut steps);
        report.add_heading("What to do");
        report.add_block(ReportBlock::Instructions(steps));
        report.add_facts(self.repair.note.map(|note| ("note", note.into())));
    }

    /// Returns the text that lists the numbers of the `steps` that are enough if the user keeps the
    /// topic. Returns `None` if keeping it is not an option.
    fn in_place_alternative(&self, steps: &[Instruction]) -> Option<String> {
        let migration = self.repair.migration.as_ref()?;
        let in_place_steps = migration.in_place_alternative(self.context.key_origin);
        let mut numbers = Vec::new();
        for (number, step) in (1..).zip(steps) {
            if in_place_steps.contains(step) {
                numbers.push(u32::to_string(&number));
            }
        }
        let last = numbers.pop()?;

        let mut text = format!(
            "you can keep the topic, unless it is {}. Do only steps {} and {last}, then start the \
             clients, and check with --since TIME. If a producer's timestamps lag or run ahead, \
             use -o -N (the last N offsets) instead. Until Kafka deletes the old records, a \
             consumer that replays them gets a key's records out of order",
            migration.describe_reasons(),
            numbers.join(", ")
        );
        if migration.has_split_keys {
            text += ", and so cannot repair its stored state";
        }
        Some(text)
    }
}

/// Returns the step that runs `command` again on the exact key bytes: with a `--key-format` that
/// restores them if there is one, and otherwise on the live topic.
fn reread_keys_step(doubt: KeyBytesDoubt, command: &str) -> Instruction {
    let KeyBytesDoubt::OtherBytes { key_format: Some(format), .. } = doubt else {
        return Instruction::new(EXACT_KEYS_HINT)
            .with_summary(
                SummaryRole::Check,
                "the export may have changed the keys: before you change anything, read the topic \
                 directly, with -b BROKER -t TOPIC",
            )
            .with_command(SuggestedCommand::WithoutInput(format!("{command} -b BROKER -t TOPIC")));
    };
    Instruction::new(format!(
        "Read the keys with --key-format {format}, because the dump probably shows them decoded. \
         If they were really sent as this text, use --key-format utf8."
    ))
    .with_summary(
        SummaryRole::Check,
        format!("the dump probably shows decoded keys: first try --key-format {format}"),
    )
    .with_command(SuggestedCommand::OnInput(format!("{command} --key-format {format}")))
}

/// Explains why deletes have failed, and names those that may have.
fn describe_tombstones(health: &Health) -> Facts {
    let mut facts = Facts::new();
    if health.total_ineffective_tombstones() > 0 {
        let mut text =
            String::from("a tombstone deletes only a key with the same bytes on its own partition");
        if health.oldest_ineffective_tombstone.is_some() && health.is_compacted != Some(false) {
            let time = format_time(health.oldest_ineffective_tombstone);
            let sample =
                if health.ineffective_tombstones.is_estimate { " in a sample" } else { "" };
            text +=
                &format!(". The oldest one{sample} that missed its value was written at {time}");
        }
        facts.push(("tombstones", text));
    }
    if health.unordered_tombstones.count > 0 {
        let keys = health.unordered_tombstones.describe();
        let text = format!(
            "for {keys}, the timestamps do not show whether the tombstone or the value is newer: \
             check the source system"
        );
        facts.push(("tombstones", text));
    }
    facts
}

/// The advice for an input whose keys may differ from those that the producers sent.
pub(crate) const EXACT_KEYS_HINT: &str = "Get the exact keys before you change anything, because \
    the export may have decoded them or dropped leading zeros. Read the topic directly, or dump it \
    with kcat -C -J -e, and follow that report instead.";

/// Explains what a topic's notices mean, and when they call for a change.
pub(crate) fn describe_notices(inference: &Inference, health: &Health) -> Facts {
    use FindingKind::*;
    let mut facts = Facts::new();
    for finding in health.findings() {
        let (label, text) = match finding.kind {
            HeartbeatKeys => (
                "why",
                "a producer probably sends such a key to every partition on purpose, as a \
                 heartbeat or a control record. No fix is needed, unless these records must be \
                 ordered or joined",
            ),
            KeysStopped => (
                "check",
                "records without a key are not ordered per entity, and joins miss them. If this is \
                 not intended, look for a deployment at that time",
            ),
            KeysGainedPrefix => (
                "check",
                "to Kafka, an id with a prefix is a different key, usually on a different \
                 partition. If the old records matter, copy them to a new topic with a program \
                 that adds the prefix, following docs/tasks/new-topic.md",
            ),
            // The notices below are about changing producers, which the steps for a fault already
            // cover.
            _ if health.has_fault() => continue,
            // The key forms have their own notice.
            TooManyKeys if health.completeness.has_uncompared_forms => continue,
            TooManyKeys => (
                "check",
                "there are too many keys to remember each one's partition. Run split-keys, which \
                 remembers more, or set a larger --key-memory",
            ),
            _ if health.has_finding(TooManyKeys) => continue,
            SeparatePartitioners | PinnedKeys if health.completeness.is_only_sample_counted => (
                "check",
                "cannot tell whether a key outside the sample is split. Read all keys before you \
                 change a producer",
            ),
            PinnedKeys if health.may_residual_split_keys => (
                "check",
                "too few keys repeat to tell whether other producers also write these keys. If \
                 they do, the keys will be split. Read more records to find out",
            ),
            SeparatePartitioners | StaleWithUniqueKeys if !health.may_keys_repeat() => (
                "note",
                "no key has two records, so none is split. If keys never repeat, the fix below is \
                 needed only for a join with another topic",
            ),
            SeparatePartitioners | PinnedKeys => (
                "note",
                "no key is on two partitions. Change a producer only if the topic is joined with \
                 another one: the change moves its keys away from their old records",
            ),
            _ => continue,
        };
        facts.push((label, text.into()));
    }
    facts.dedup();

    // If no key repeats, a stale producer can be corrected without splitting any.
    let is_change_safe = !health.has_fault()
        && !health.has_finding(TooManyKeys)
        && !health.may_keys_repeat()
        && health.dead_letter_topic.is_none();
    if is_change_safe && let Some(stale) = inference.stale_component() {
        facts.push(("fix", stale_count_hint(stale)));
    }
    facts
}
