//! Adds advice to a report: the harm of the topic's faults, the numbered steps that repair them,
//! and the meaning of its notices.

use super::producer_changes::stale_count_hint;
use super::remedies::{Remedy, describe_harm, remedy_for};
use super::{Advice, key_field};
use crate::health::{FindingKind, Health, KeyBytesDoubt, TopicFinding};
use crate::inference::Inference;
use crate::report::{
    Instruction, Report, ReportBlock, SuggestedCommand, SummaryRole, format_duration, format_time,
};

/// Lines of a report, each a label and a text.
pub(super) type Facts = Vec<(&'static str, String)>;

impl Advice {
    /// Adds the harm of each fault, when its cause was last seen, and the numbered steps. A terminal
    /// prints their summary instead. `command` is the subcommand that produced the report, without
    /// its input arguments.
    pub(crate) fn add_to_report(&self, health: &Health, command: &str, report: &mut Report) {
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

        if self.has_steps() {
            let summary = self.summarize(health, &steps);
            report.add_abridged(
                |short| short.add_facts(summary),
                |full| {
                    full.add_facts(describe_faults(health));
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

    /// Adds the numbered steps. The repair in place comes before them if the topic is known not to
    /// be compacted, because it is then usually enough.
    fn add_steps(&self, mut steps: Vec<Instruction>, report: &mut Report) {
        let mut in_place = self.in_place_alternative(&steps);
        if self
            .repair
            .migration
            .as_ref()
            .is_some_and(|migration| migration.is_compacted == Some(false))
        {
            report.add_facts(in_place.take().map(|text| ("in place", text)));
        }
        let alternative = in_place.map(|text| ("alternative", text));

        self.context.script_login.add_to_steps(&mut steps);
        report.add_heading("What to do");
        report.add_block(ReportBlock::Instructions(steps));
        let note = self.repair.note.map(|note| ("note", note.into()));
        report.add_facts(note.into_iter().chain(alternative));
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

        let compacted = if migration.is_compacted.is_none() { "compacted, " } else { "" };
        let mut text = format!(
            "you can keep the topic, unless it is {compacted}joined or read by Kafka Streams. Do \
             only steps {} and {last}, then start the clients, and check with --since TIME. Until \
             Kafka deletes the old records, a consumer that replays them gets a key's records out \
             of order",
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

/// Returns the topic's faults, the most urgent first, without those that only result from another.
pub(super) fn distinct_faults(health: &Health) -> Vec<&TopicFinding> {
    let mut faults: Vec<&TopicFinding> =
        health.findings().iter().filter(|finding| finding.is_fault()).collect();
    // Split keys result from any other placement fault, and have its times, so they would only
    // repeat it.
    let is_placement_fault =
        |fault: &TopicFinding| remedy_for(fault.kind) == Some(Remedy::Placement);
    if faults.iter().filter(|fault| is_placement_fault(fault)).count() > 1 {
        faults.retain(|fault| fault.kind != FindingKind::SplitKeys);
    }
    faults
}

/// Describes the harm of the topic's faults, its ineffective tombstones, and when each cause was
/// last seen.
fn describe_faults(health: &Health) -> Facts {
    let faults = distinct_faults(health);
    let mut kinds: Vec<FindingKind> = faults.iter().map(|fault| fault.kind).collect();
    if kinds.is_empty() {
        // A topic without faults gets steps only if it does not match the expected partitioner.
        kinds.push(FindingKind::WrongPartition);
    }
    let mut facts = Facts::new();
    for harm in kinds.into_iter().filter_map(describe_harm) {
        let fact = ("impact", harm.into());
        if !facts.contains(&fact) {
            facts.push(fact);
        }
    }

    facts.extend(describe_tombstones(health));
    for fault in faults {
        if let Some(text) = describe_last_seen(fault, health) {
            facts.push(("last seen", text));
        }
    }
    facts
}

/// Describes the tombstones that missed their values, or may have, because the value is on another
/// partition or under another key form.
fn describe_tombstones(health: &Health) -> Facts {
    let mut facts = Facts::new();
    for (outcome, scope) in missed_deletes(health) {
        facts.push(("tombstones", format!("{outcome}, because a tombstone deletes only {scope}")));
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

/// Returns two texts for each reason why deletes failed: how many keys still have a value, and what
/// a tombstone is limited to.
pub(super) fn missed_deletes(health: &Health) -> Vec<(String, String)> {
    let describe_missed = |count: String, scope: &str| {
        let outcome = if count == "1" {
            "deleted key still has a value"
        } else {
            "deleted keys still have a value"
        };
        (format!("{count} {outcome}"), scope.to_string())
    };

    let mut facts = Vec::new();
    if health.ineffective_tombstones.count > 0 {
        let mut scope = String::from("on its own partition");
        if health.oldest_ineffective_tombstone.is_some() && health.is_compacted != Some(false) {
            let time = format_time(health.oldest_ineffective_tombstone);
            let sample =
                if health.ineffective_tombstones.is_estimate { " in a sample" } else { "" };
            scope += &format!(". The oldest such tombstone{sample} was written at {time}");
        }
        facts.push(describe_missed(health.ineffective_tombstones.to_string(), &scope));
    }

    let duplicates = health.key_forms.ids_in_two_forms.iter();
    if let Some(worst) = duplicates.max_by_key(|group| group.ineffective_tombstones)
        && worst.ineffective_tombstones > 0
    {
        facts.push(describe_missed(
            worst.format_count(worst.ineffective_tombstones),
            "a key with the same bytes",
        ));
    }
    facts
}

/// Names what the records of a fault show.
pub(super) fn describe_cause(kind: FindingKind) -> &'static str {
    match kind {
        FindingKind::TwoPartitioners => "conflicting partitioners",
        FindingKind::TwoKeyForms => "a second key format",
        FindingKind::StalePartitionCount | FindingKind::Grown => "a smaller partition count",
        FindingKind::SplitKeys => "split keys",
        _ => "a misplaced record",
    }
}

/// Says how long before the topic's newest record a fault's cause was last seen, if that is known.
pub(super) fn describe_silence(fault: &TopicFinding, health: &Health) -> Option<String> {
    let silence = health.observation_window?.period.last.saturating_sub(fault.last_seen?);
    Some(if silence > 0 {
        format!("{} before the newest record", format_duration(silence))
    } else {
        "the newest record".into()
    })
}

/// Describes when a fault's cause was last seen. Returns `None` if that is not known.
fn describe_last_seen(fault: &TopicFinding, health: &Health) -> Option<String> {
    let cause = describe_cause(fault.kind);
    let relative_time = describe_silence(fault, health)?;
    let mut text = format!("{cause} at {}, {relative_time}", format_time(fault.last_seen));
    // The longest pause helps the user judge whether the cause will return. Growth is a one-time
    // event, so its pauses say nothing.
    if let Some(pause) = fault.longest_pause
        && pause > 0
        && fault.kind != FindingKind::Grown
    {
        text += &format!(
            "; the longest gap between such records was at most {}",
            format_duration(pause)
        );
    }
    Some(text)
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
            // More memory would not help, and the key forms have their own notice.
            TooManyKeys if health.key_forms.has_unchecked_schemas => continue,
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
