//! The wording of harm and steps.

use super::Advice;
use super::steps::{Lead, Step};
use super::table::{Remedy, row};
use crate::clients::Fix;
use crate::health::{FindingKind, Health, KeyDoubt, TopicFinding};
use crate::inference::{Inference, Part, rule_name};
use crate::report::{Block, Command, Instruction, Report, duration, key_count, quoted, time};

type Facts = Vec<(&'static str, String)>;

impl Advice {
    /// Adds the harm of each fault, when its cause was last seen, and the numbered steps.
    /// `command` makes this report, without its input.
    pub(crate) fn report(&self, health: &Health, command: &str, report: &mut Report) {
        if self.has_steps() {
            report.facts(harm_facts(health));
        }
        let is_unknown =
            health.has(FindingKind::UnknownPartitioner) || health.has(FindingKind::OwnPartitioner);
        let is_open = self.has_steps() || health.sent_form().is_some() || is_unknown;
        let first = health.key_doubt.filter(|_| is_open).map(|doubt| read_again(doubt, command));
        let steps =
            Vec::from_iter(first.into_iter().chain(self.steps.iter().map(Step::instruction)));
        if !steps.is_empty() {
            report.heading("What to do");
            report.put(Block::Instructions(steps));
        }
    }
}

/// Returns the step that gives a command the bytes that were sent.
fn read_again(doubt: KeyDoubt, command: &str) -> Instruction {
    let KeyDoubt::OtherBytes { key_format: Some(format), .. } = doubt else {
        return Instruction::new(GET_EXACT_KEYS)
            .with_command(Command::Plain(format!("{command} -b BROKER -t TOPIC")));
    };
    Instruction::new(format!(
        "Read the keys with --key-format {format}, since the dump probably shows them decoded. If they were \
         sent as the text that it shows, use --key-format utf8."
    ))
    .with_command(Command::OnInput(format!("{command} --key-format {format}")))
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
    if health.missed_deletes > 0 {
        facts.push(missed(health.missed_deletes.to_string(), "on its own partition"));
    }
    if health.unordered_deletes > 0 {
        let keys = key_count(health.unordered_deletes);
        facts.push(("deletes", format!("the times do not show whether the delete or the value of {keys} is newer: ask their source")));
    }
    let undead = health
        .forms
        .two_encodings
        .iter()
        .filter(|it| it.undead_ids > 0)
        .max_by_key(|it| it.undead_ids);
    facts.extend(undead.map(|it| missed(it.number(it.undead_ids), "a key with the same bytes")));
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
    let silence = health.time_frame?.period.last.saturating_sub(fault.last_seen?);
    let when = match silence {
        ..=0 => "the newest record".into(),
        _ => format!("{} before the newest record", duration(silence)),
    };
    let pause = fault.longest_pause.filter(|pause| *pause > 0 && fault.kind != FindingKind::Grown);
    let pause =
        pause.map(|pause| format!("; its longest pause so far was up to {}", duration(pause)));
    Some(format!("{cause} at {}, {when}{}", time(fault.last_seen), pause.unwrap_or_default()))
}

impl Step {
    fn instruction(&self) -> Instruction {
        let text = |text: &str| Instruction::new(text);
        match self {
            Self::KeepDeletes { saves_list: false } => text(KEEP_DELETES),
            Self::KeepDeletes { saves_list: true } => {
                text(&format!("{KEEP_DELETES} Also save the list of split keys now:"))
                    .with_command(Command::OnInput("split-keys --format csv".into()))
            }
            Self::Match { fix, moved_keys } => match_instruction(fix, *moved_keys),
            Self::DropOldCounts { counts, current, is_stale } => {
                let counts =
                    counts.iter().map(ToString::to_string).collect::<Vec<_>>().join(" or ");
                // A few records fit several counts, so the producer's own may be another one.
                let counts = format!("{counts} partitions, or with any count other than {current}");
                text(&match is_stale {
                    true => {
                        format!("Find each producer that computes with {counts}. {DROP_COUNT}.")
                    }
                    false => format!(
                        "Make sure that no producer still computes with {counts}. Clients learn \
                         a new count within 5 minutes, but a number in the code stays."
                    ),
                })
            }
            Self::FindProducers { lead, like } => find_instruction(lead, *like),
            Self::OneKeyForm { fixes, kept } => text(&format!(
                "Write each id in one form: {}. Most current records have their keys {kept}.",
                Vec::from_iter(fixes.iter().copied()).join("; ")
            )),
            Self::StopOtherProducers { has_dead_letters: true } => text(
                "Find the producer of the records that are not on their source's partition. Let it keep \
                 that partition, or stop it. Its records stay where they are until Kafka deletes them.",
            ),
            Self::StopOtherProducers { has_dead_letters: false } => text(
                "Stop every other producer: only Kafka or Kafka Streams may write this topic, and no \
                 setting makes another producer match it.",
            ),
            Self::DeleteAgain => text(
                "Send the deletes again, for each listed key whose newest record is still a delete. In your \
                 producer's call, set the partition that still has the value. Pause the other producers \
                 meanwhile, or you may delete a value that they have just written.",
            ),
            Self::Copy { remedy: Remedy::CopiedWindows, .. } => text(
                "Copy the original topic again, to a new topic NEW, and give each record its old partition. \
                 A plain producer hashes the whole key with its window; Kafka Streams hashes only the key \
                 inside.",
            ),
            Self::Copy { remedy: Remedy::KeyForms, like, is_compacted } => text(&format!(
                "{COPY}, with a program of your own that converts each key to the form that all producers now write, also in deletes, \
                 which then reach their values. It must use {}, keep the order of the timestamps, and save \
                 the offsets where it ends. {}",
                like.unwrap_or("PARTITIONER"),
                waiting(*is_compacted)
            )),
            Self::Copy { like, is_compacted, .. } => text(&format!(
                "{COPY}, because Kafka never moves a record. {}",
                waiting(*is_compacted)
            ))
            .with_command(Command::Copy(like.map_or("PARTITIONER".into(), quoted))),
            Self::CopyTheRest => text(COPY_THE_REST),
            Self::CompareWithSource { listed_by, is_compacted } => {
                let start = if is_compacted.is_some() {
                    "Check"
                } else {
                    "If the topic is compacted, check"
                };
                let which = listed_by
                    .map_or("It can be any key.", |_| "It can be any key, but start with these:");
                let list = |by| Command::OnInput(format!("verify -P {} --format csv", quoted(by)));
                Instruction {
                    command: listed_by.map(list),
                    ..text(&format!("{start} {EXPIRED_DELETES}. {which}"))
                }
            }
            Self::ResetApplication => text(
                "If it is a topic of Kafka Streams, reset the application, which then writes it again. Do \
                 not copy it with a plain producer, which would hash the whole keys.",
            ),
            Self::CheckCopy { like: None } => check_of_copy("split-keys".into()),
            Self::CheckCopy { like: Some(like) } => {
                check_of_copy(format!("verify -P {}", quoted(like)))
            }
            // Only `scan` passes a topic with a heartbeat key.
            Self::CheckCopyWithHeartbeats => check_of_copy("scan".into()),
            Self::CheckInPlace => {
                text("Check the topic again. While it has the old records, add --since TIME:")
                    .with_command(Command::OnInput("identify".into()))
            }
        }
    }
}

pub(crate) const GET_EXACT_KEYS: &str = "Get the exact keys before you change anything, since a tool may \
     have decoded them or dropped zeros. Read the topic itself, or a dump by kcat -C -J -e, and follow that \
     report instead.";
const COPY: &str = "Copy the records to a new topic NEW with the same settings";
pub(crate) const COPY_THE_REST: &str = "Stop the producers, and let the consumers read to the end. Then \
     copy again, from where the first copy ended.";
pub(crate) const EXPIRED_DELETES: &str = "the keys against their source, such as a database, and delete \
     in the new topic those that are gone: no record shows a delete that has expired";
const KEEP_DELETES: &str = "Raise the topic's delete.retention.ms until the last step is done. Once \
     compaction removes a delete, a value that it missed looks current.";
const DROP_COUNT: &str = "Remove that number from its code or its settings, or restart it if it never \
     reads the topic's metadata again";

fn match_instruction(fix: &Fix, moved_keys: usize) -> Instruction {
    let (whose, like) = (fix.whose(), quoted(fix.like.name()));
    let moved = match moved_keys {
        0 => String::new(),
        keys => format!(" That also moves {} that only they wrote.", key_count(keys)),
    };
    let text = format!(
        "Make the {whose} producers match {like}, also jobs that are not running now, and other clients that \
         hash with {} (identify --all lists them).{moved}",
        fix.rule.name()
    );
    with_settings(text, fix)
}

fn with_settings(text: String, fix: &Fix) -> Instruction {
    let (whose, like) = (fix.whose(), quoted(fix.like.name()));
    match fix.is_for_the_commonest() {
        true => Instruction { lines: fix.lines(), ..Instruction::new(format!("{text} Set:")) },
        false => {
            Instruction::new(format!("{text} This prints how; put your client's name for {whose}:"))
                .with_command(Command::Plain(format!("settings {} --like {like}", quoted(&whose))))
        }
    }
}

fn find_instruction(lead: &Lead, like: Option<&str>) -> Instruction {
    let whose = match lead {
        Lead::KeyPart(rule) => format!("that use {}", rule_name(rule)),
        _ => "of the records that no known partitioner explains".into(),
    };
    let task = match like.map(quoted) {
        Some(like) => format!("Find the producers {whose}, and make them match {like}."),
        None => "Find out how each producer chooses the partition, and give all the same PARTITIONER from \
                 `copartition clients`."
            .into(),
    };
    let text = match lead {
        Lead::ProbableClient(fix) => {
            return with_settings(format!("{task} Their few records fit {}.", fix.whose()), fix);
        }
        Lead::OnePartition(partition) => {
            return Instruction::new(format!(
                "{task} These records are all on partition {partition}: look for a call that sets the \
                 partition{}, and leave the choice to the partitioner.",
                if *partition == 0 { " or leaves its field at zero" } else { "" }
            ));
        }
        Lead::KeysIgnored => {
            format!(
                "{task} Look for a random, sticky or round-robin partitioner. If no consumer needs \
                 the records of a key together, you can leave the topic as it is."
            )
        }
        Lead::KeyPart(_) => task,
        Lead::Tool(setting) => format!("{task} The records look like a tool's: {setting}."),
        Lead::Nothing => format!(
            "{task} Look for an explicit partition, Flink's fixed partitions, another partition count, or a \
             partitioner of their own."
        ),
    };
    let text = format!(
        "{text} The records cannot show whether a producer keeps related keys together on purpose, such \
         as a tenant's. If one does, use its rule instead, in all steps."
    );
    let command =
        like.map(|like| Command::Plain(format!("settings CLIENT --like {}", quoted(like))));
    Instruction { command, ..Instruction::new(text) }
}

const fn waiting(is_compacted: Option<bool>) -> &'static str {
    match is_compacted {
        Some(true) => "Waiting does not help, since the topic is compacted.",
        Some(false) => {
            "You can instead wait until Kafka has deleted the old records, and check this topic."
        }
        None => {
            "If the topic is compacted, first raise its delete.retention.ms; if not, you can instead wait \
             until Kafka has deleted the old records, and check this topic."
        }
    }
}

fn check_of_copy(command: String) -> Instruction {
    let text = "Switch all clients to NEW, as docs/tasks/new-topic.md describes. Check NEW after every \
                producer has written to it, also each periodic job:";
    Instruction::new(text).with_command(Command::OnNewTopic(command))
}

/// Returns what to do about a producer that uses an old partition count.
pub(crate) fn fix_of_stale(stale: &Part) -> String {
    format!("find the producer that computes partitions with {}. {DROP_COUNT}", stale.count.get())
}

/// Says what the notices of a topic mean, and when they need a change.
pub(crate) fn notice_facts(inference: &Inference, health: &Health) -> Facts {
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
            PinnedKeys if health.may_unexplained_split => (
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
        !health.has_fault() && !health.may_keys_repeat() && health.forwarded.is_none();
    facts.extend(
        inference.stale_part().filter(|_| is_harmless).map(|stale| ("fix", fix_of_stale(stale))),
    );
    facts
}
