//! Prints the harm of a topic's faults, the steps that repair them, and its notices.

use super::Advice;
use super::producer_changes::stale_count_hint;
use super::remedies::row;
use crate::health::{FindingKind, Health, KeyBytesDoubt, TopicFinding};
use crate::inference::Inference;
use crate::report::{
    Instruction, Report, ReportBlock, SuggestedCommand, format_duration, format_key_count,
    format_time,
};

type Facts = Vec<(&'static str, String)>;

impl Advice {
    /// Adds the harm of each fault, when its cause was last seen, and the numbered steps.
    /// `command` makes this report, without its input.
    pub(crate) fn add_to_report(&self, health: &Health, command: &str, report: &mut Report) {
        if self.has_steps() {
            report.add_facts(harm_facts(health));
        }
        let is_unknown = health.has_finding(FindingKind::UnknownPartitioner)
            || health.has_finding(FindingKind::OwnPartitioner);
        let is_open = self.has_steps() || health.suspected_original_form().is_some() || is_unknown;
        let mut steps = Vec::new();
        if is_open && let Some(doubt) = health.key_doubt {
            steps.push(read_again(doubt, command));
        }
        steps.extend_from_slice(&self.repair.steps);
        if steps.is_empty() {
            return;
        }

        let alternative = self.in_place_alternative(&steps, health);
        report.add_heading("What to do");
        report.add_block(ReportBlock::Instructions(steps));
        report.add_facts(
            self.repair.note.map(|note| ("note", note.into())).into_iter().chain(alternative),
        );
    }

    /// Names the printed steps that are enough if the topic is not moved.
    fn in_place_alternative(
        &self,
        steps: &[Instruction],
        health: &Health,
    ) -> Option<(&'static str, String)> {
        let mut numbers = Vec::new();
        for (number, step) in (1..).zip(steps) {
            if self.repair.in_place.contains(step) {
                numbers.push(u32::to_string(&number));
            }
        }
        let last = numbers.pop()?;
        let compacted = if health.is_compacted.is_none() { "compacted, " } else { "" };
        let text = format!(
            "keep the topic, unless it is {compacted}joined or read by Kafka Streams: do only steps {} and \
             {last}, then start the clients, and check with --since TIME. Until Kafka deletes the old \
             records, a consumer that reads them again gets keys out of order",
            numbers.join(", ")
        );
        Some(("or", text))
    }
}

/// Returns the step that gives a command the bytes that were sent.
fn read_again(doubt: KeyBytesDoubt, command: &str) -> Instruction {
    let KeyBytesDoubt::OtherBytes { key_format: Some(format), .. } = doubt else {
        return Instruction::new(EXACT_KEYS_HINT)
            .with_command(SuggestedCommand::WithoutInput(format!("{command} -b BROKER -t TOPIC")));
    };
    Instruction::new(format!(
        "Read the keys with --key-format {format}, since the dump probably shows them decoded. If they were \
         sent as the text that it shows, use --key-format utf8."
    ))
    .with_command(SuggestedCommand::OnInput(format!("{command} --key-format {format}")))
}

fn harm_facts(health: &Health) -> Facts {
    let mut faults: Vec<&TopicFinding> =
        health.findings().iter().filter(|it| it.is_fault()).collect();
    // Split keys follow from any other fault of placement, and have its times.
    let remedy = |kind| row(kind).map(|(remedy, _)| remedy);
    if faults.iter().filter(|it| remedy(it.kind) == remedy(FindingKind::SplitKeys)).count() > 1 {
        faults.retain(|fault| fault.kind != FindingKind::SplitKeys);
    }
    let kinds = faults
        .iter()
        .map(|it| it.kind)
        .chain(faults.is_empty().then_some(FindingKind::WrongPartition));
    let mut facts = Facts::new();
    for fact in kinds.filter_map(row).map(|(_, harm)| ("harm", harm.into())) {
        facts.extend((!facts.contains(&fact)).then_some(fact));
    }
    let missed = |count: String, why: &str| {
        let what =
            if count == "1" { "delete missed its value" } else { "deletes missed their values" };
        ("deletes", format!("{count} {what}, because a tombstone deletes only {why}"))
    };
    if health.ineffective_tombstones > 0 {
        let mut reason = String::from("on its own partition");
        if health.oldest_ineffective_tombstone.is_some() && health.is_compacted != Some(false) {
            reason += &format!(
                ". The oldest was written at {}",
                format_time(health.oldest_ineffective_tombstone)
            );
        }
        facts.push(missed(health.ineffective_tombstones.to_string(), &reason));
    }
    if health.unordered_tombstones > 0 {
        let keys = format_key_count(health.unordered_tombstones);
        facts.push(("deletes", format!("the times do not show whether the delete or the value of {keys} is newer: ask their source")));
    }
    let undead = health
        .key_forms
        .two_encodings
        .iter()
        .filter(|it| it.undead_ids > 0)
        .max_by_key(|it| it.undead_ids);
    facts.extend(
        undead.map(|it| missed(it.format_count(it.undead_ids), "a key with the same bytes")),
    );
    facts.extend(faults.iter().filter_map(|fault| Some(("last seen", last_seen(fault, health)?))));
    facts
}

fn last_seen(fault: &TopicFinding, health: &Health) -> Option<String> {
    let cause = match fault.kind {
        FindingKind::TwoPartitioners => "a second partitioner",
        FindingKind::TwoKeyForms => "a second key form",
        FindingKind::StalePartitionCount | FindingKind::Grown => "a smaller partition count",
        FindingKind::SplitKeys => "a key on an earlier partition",
        _ => "a misplaced record",
    };
    let silence = health.observation_window?.period.last.saturating_sub(fault.last_seen?);
    let when = match silence {
        ..=0 => "the newest record".into(),
        _ => format!("{} before the newest record", format_duration(silence)),
    };
    let pause = fault.longest_pause.filter(|pause| *pause > 0 && fault.kind != FindingKind::Grown);
    let pause = pause
        .map(|pause| format!("; its longest pause so far was up to {}", format_duration(pause)));
    Some(format!(
        "{cause} at {}, {when}{}",
        format_time(fault.last_seen),
        pause.unwrap_or_default()
    ))
}

pub(crate) const EXACT_KEYS_HINT: &str = "Get the exact keys before you change anything, since a tool may \
     have decoded them or dropped zeros. Read the topic itself, or a dump by kcat -C -J -e, and follow that \
     report instead.";

/// Says what the notices of a topic mean, and when they need a change.
pub(crate) fn describe_notices(inference: &Inference, health: &Health) -> Facts {
    use FindingKind::*;
    let mut facts = Facts::new();
    for finding in health.findings() {
        let (name, text) = match finding.kind {
            HeartbeatKeys => (
                "why",
                "probably a producer sends such a key to every partition on purpose, as a heartbeat or a \
                 control record. That needs no fix, unless its records need an order or a join",
            ),
            KeysStopped => (
                "check",
                "records without a key have no order per entity, and no join finds them. If that is not \
                 meant, look for a release at that time",
            ),
            KeysGainedPrefix => (
                "check",
                "to Kafka, an id with a prefix is another key, mostly on another partition. If its old \
                 records matter, copy them to a new topic with a program that adds the prefix, by the \
                 steps of docs/tasks/new-topic.md",
            ),
            // The steps of a fault change every producer.
            _ if health.has_fault() => continue,
            PinnedKeys if health.may_residual_split_keys => (
                "check",
                "too few keys repeat to tell whether other producers write the keys of these records too. \
                 If they do, the keys will be split. More records can show it",
            ),
            SeparatePartitioners | StaleWithUniqueKeys if !health.may_keys_repeat() => (
                "note",
                "no key has two records, so none is split. If no key ever comes again, the fix below is \
                 needed only for a join with another topic",
            ),
            SeparatePartitioners | PinnedKeys => (
                "note",
                "no key is on two partitions. Change a producer only if the topic is joined with another \
                 one: the change moves its keys away from their old records",
            ),
            _ => continue,
        };
        facts.push((name, text.into()));
    }
    facts.dedup();
    let is_harmless =
        !health.has_fault() && !health.may_keys_repeat() && health.dead_letter_topic.is_none();
    facts.extend(
        inference
            .stale_component()
            .filter(|_| is_harmless)
            .map(|stale| ("fix", stale_count_hint(stale))),
    );
    facts
}
