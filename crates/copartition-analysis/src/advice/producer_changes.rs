//! The text of the repair steps that change producers, such as "Make the librdkafka producers match
//! java". The `advisor` module decides which of them a topic needs.
//!
//! A `Fix` is the client settings that make the producers with `Fix::rule` match the target
//! partitioner, `Fix::target`.

use std::collections::BTreeSet;

use copartition::Rule;

use crate::clients::{Fix, OTHER_TOPICS_SUMMARY, OTHER_TOPICS_WARNING};
use crate::inference::{Part, describe_rule};
use crate::observed::KeyEstimate;
use crate::report::{Instruction, SuggestedCommand, SummaryRole, shell_quote};

/// What the records show about producers whose partitioner is not known. It tells the user what to
/// look for in their code.
#[derive(Clone, Debug)]
pub(super) enum ProducerClue {
    /// The records give no clue.
    Nothing,
    /// The search reached its limit before it examined their records.
    NotExamined,
    /// All their records are on this partition.
    OnePartition(u32),
    /// They may not exist, because growth from one partition explains their records too.
    BeforeGrowth,
    /// They spread the records of one key over many partitions.
    KeysIgnored,
    /// They differ from the target only for empty or null keys.
    EmptyKeys,
    /// They hash a part of the key with this rule, which does not reveal their client.
    KeyPart(&'static Rule),
    /// A common client fits their records, which are too few to be sure. This is that client's fix.
    ProbableClient(Fix),
    /// Their records look like those of a known tool. This is a hint about the tool's setting.
    Tool(String),
}

impl ProducerClue {
    /// Returns whether these producers may keep related keys together on purpose.
    pub(super) fn may_be_intentional(&self) -> bool {
        !matches!(
            self,
            Self::OnePartition(_) | Self::BeforeGrowth | Self::EmptyKeys | Self::ProbableClient(_)
        )
    }
}

/// Why a topic has records that were placed with an old partition count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OldCountCause {
    /// Partitions were added. The records show no producer that kept the old count.
    Growth,
    /// A producer kept using the old count long after others used the new one.
    StaleProducer,
}

const STALE_COUNT_REMEDY: &str = "Remove that number from its code or its configuration, or \
    restart it if it never reads the topic's metadata again";

/// Returns the step that makes the producers with a known partitioner match the target.
/// `moved_keys` is the number of keys, not split so far, that this change moves. `is_silent` means
/// that these producers no longer write.
pub(super) fn match_partitioner(
    fix: &Fix,
    moved_keys: KeyEstimate,
    is_silent: bool,
) -> Instruction {
    let client = fix.client_name();
    let target = shell_quote(fix.target.name());
    let mut text = format!(
        "Make the {client} producers match {target}, including idle jobs and other clients that \
         hash with {}.",
        fix.rule.name()
    );
    if moved_keys.count > 0 {
        text +=
            &format!(" This also moves {} that only these producers wrote.", moved_keys.describe());
    }
    let task = if is_silent {
        format!("if {client} producers remain, make them match {target}")
    } else {
        format!("make the {client} producers match {target}")
    };
    with_settings(text, &task, fix)
}

/// Returns the step for producers without a known partitioner. `target` is the partitioner to
/// match, or `None` if an earlier step lets the user choose it.
pub(super) fn match_unknown_producers(clue: &ProducerClue, target: Option<&str>) -> Instruction {
    let producers = match (clue, target) {
        (_, None) => "all producers".into(),
        (ProducerClue::KeyPart(rule), _) => {
            format!("the producers that use {}", describe_rule(rule))
        }
        (ProducerClue::EmptyKeys, _) => "the producers of the empty or null keys".into(),
        _ => "the producers of the unexplained records".into(),
    };
    let target_name = target.map_or("PARTITIONER".into(), shell_quote);
    let task = format!("Change {producers} to match {target_name}.");
    let short_task =
        format!("make {producers} match {}", target.map_or("one partitioner".into(), shell_quote));

    let hint = match clue {
        ProducerClue::ProbableClient(fix) => {
            return with_settings(
                format!(
                    "{task} They probably use {}, but there are too few records to be sure.",
                    fix.client_name()
                ),
                &format!("{short_task}; they probably use {}", fix.client_name()),
                fix,
            );
        }
        ProducerClue::OnePartition(partition) => {
            let default_field_hint =
                if *partition == 0 { " or leaves the partition field at zero" } else { "" };
            return Instruction::new(format!(
                "{task} These records are all on partition {partition}: look for a call that sets \
                 the partition{default_field_hint}. Leave their other topics as they are."
            )).with_summary(SummaryRole::Fix, format!("{short_task}: look for a call that sets partition {partition}{default_field_hint}"));
        }
        ProducerClue::BeforeGrowth => {
            return Instruction::new(format!(
                "Change any producer that always chooses partition 0 to match {target_name}. Its \
                 records would look like those from before the topic grew. Leave its other topics \
                 as they are."
            ))
            .with_summary(SummaryRole::Fix, "make sure that no producer sets partition 0");
        }
        ProducerClue::NotExamined => {
            " They may be the same producers: to find out, add --since TIME.".into()
        }
        ProducerClue::KeysIgnored => {
            " Look for a random, sticky or round-robin partitioner.".into()
        }
        ProducerClue::KeyPart(_) | ProducerClue::EmptyKeys => String::new(),
        ProducerClue::Tool(setting) => {
            format!(" A tool seems to have written the records: {setting}.")
        }
        ProducerClue::Nothing => String::from(
            " Look for another client, an explicit partition, Flink's fixed partitions, another \
             partition count, or a random or custom partitioner.",
        ),
    };

    let command = target.map(|target| {
        SuggestedCommand::WithoutInput(format!("settings CLIENT --like {}", shell_quote(target)))
    });
    Instruction { command, ..Instruction::new(format!("{task}{hint} {OTHER_TOPICS_WARNING}")) }
        .with_summary(SummaryRole::Fix, format!("{short_task}.{hint}").trim_end_matches('.'))
        .with_summary(SummaryRole::Caution, OTHER_TOPICS_SUMMARY)
}

/// Returns the step for producers that use, or may still use, one of the old partition counts.
pub(super) fn stop_using_old_counts(
    old_counts: &[u32],
    current_count: u32,
    cause: OldCountCause,
) -> Instruction {
    let counts = old_counts.iter().map(ToString::to_string).collect::<Vec<_>>().join(" or ");
    let noun = if old_counts == [1] { "partition" } else { "partitions" };
    let summary = match cause {
        OldCountCause::StaleProducer => {
            format!("make each producer that assumes {counts} {noun} use {current_count}")
        }
        OldCountCause::Growth => {
            format!("make sure that no producer still assumes {counts} {noun}")
        }
    };
    // A few records fit several counts, so the producer may use a count that is not listed.
    let counts = format!("{counts} {noun}, or any count other than {current_count}");
    Instruction::new(if cause == OldCountCause::StaleProducer {
        format!("Fix each producer that assumes {counts}. Check its code and its configuration.")
    } else {
        format!(
            "Make sure that no producer assumes {counts}. A restart does not fix a hard-coded \
             count."
        )
    })
    .with_summary(SummaryRole::Fix, summary)
}

/// Returns the step for producers that write one id in several forms. `hints` say how to unify each
/// group of forms.
pub(super) fn use_one_key_form(hints: BTreeSet<&str>) -> Instruction {
    let hints = Vec::from_iter(hints).join("; ");
    Instruction::new(format!(
        "Write every id in the chosen format: {hints}. Leave the keys of other topics as they are."
    ))
    .with_summary(SummaryRole::Fix, hints)
    .with_summary(SummaryRole::Caution, "leave the keys of other topics as they are")
}

/// Returns what to do about a producer that keeps using an old partition count. `stale` is the
/// component of the inference, that is, the set of records, that was placed with that count.
pub(crate) fn stale_count_hint(stale: &Part) -> String {
    format!(
        "find the producer that assumes {} partitions. {STALE_COUNT_REMEDY}",
        stale.partition_count.get()
    )
}

/// Returns a step with the settings to paste. If the rule's most common client has no such setting,
/// the step has the command that prints the alternatives instead. `task` begins its summary.
fn with_settings(text: String, task: &str, fix: &Fix) -> Instruction {
    let mut step = build_settings_step(text, fix);
    for text in fix.summarize(task) {
        step = step.with_summary(SummaryRole::Fix, text);
    }
    step.with_summary(SummaryRole::Caution, OTHER_TOPICS_SUMMARY)
}

fn build_settings_step(text: String, fix: &Fix) -> Instruction {
    if fix.covers_most_common_client() {
        return Instruction {
            setting_lines: fix.setting_lines(),
            ..Instruction::new(format!("{text} {OTHER_TOPICS_WARNING} Set:"))
        };
    }
    let client = fix.client_name();
    let target = shell_quote(fix.target.name());
    Instruction::new(format!(
        "{text} {OTHER_TOPICS_WARNING} This command shows how (replace {client} \
         with your client's name):"
    ))
    .with_command(SuggestedCommand::WithoutInput(format!(
        "settings {} --like {target}",
        shell_quote(&client)
    )))
}
