//! The wording of the steps that change producers.

use std::collections::BTreeSet;

use copartition::Rule;

use crate::clients::Fix;
use crate::inference::{Part, describe_rule};
use crate::report::{Instruction, SuggestedCommand, format_key_count, shell_quote};

/// What the records show about producers without a known partitioner.
#[derive(Clone, Debug)]
pub(super) enum Lead {
    Nothing,
    OnePartition(u32),
    KeysIgnored,
    /// They differ only for empty or null keys.
    EmptyKeys,
    /// They hash a part of the key, which does not show their client.
    KeyPart(&'static Rule),
    /// The setting for a client that fits their few records.
    ProbableClient(Fix),
    /// The setting of a tool whose records look like theirs.
    Tool(String),
}

impl Lead {
    /// Returns whether these producers may keep related keys together on purpose.
    pub(super) fn may_be_intended(&self) -> bool {
        !matches!(self, Self::OnePartition(_) | Self::EmptyKeys | Self::ProbableClient(_))
    }
}

const DROP_COUNT: &str = "Remove that number from its code or its settings, or restart it if it never \
     reads the topic's metadata again";

/// Returns the step for the producers of a known partitioner.
pub(super) fn match_partitioner(fix: &Fix, moved_keys: usize) -> Instruction {
    let (whose, like) = (fix.client_name(), shell_quote(fix.like.name()));
    let mut text = format!(
        "Make the {whose} producers match {like}, also idle jobs and other clients that hash with {}.",
        fix.rule.name()
    );
    if moved_keys > 0 {
        text += &format!(" That also moves {} that only they wrote.", format_key_count(moved_keys));
    }
    with_settings(text, fix)
}

/// Returns the step for producers without a known partitioner. `like` is the partitioner to match, or
/// `None` if the user has chosen one.
pub(super) fn match_unknown_producers(lead: &Lead, like: Option<&str>) -> Instruction {
    let producers = match (lead, like) {
        (_, None) => "all producers".into(),
        (Lead::KeyPart(rule), _) => format!("the producers that use {}", describe_rule(rule)),
        (Lead::EmptyKeys, _) => "the producers of the empty or null keys".into(),
        _ => "the producers of the unexplained records".into(),
    };
    let task =
        format!("Change {producers} to match {}.", like.map_or("PARTITIONER".into(), shell_quote));
    let text = match lead {
        Lead::ProbableClient(fix) => {
            return with_settings(
                format!("{task} Their few records fit {}.", fix.client_name()),
                fix,
            );
        }
        Lead::OnePartition(partition) => {
            return Instruction::new(format!(
                "{task} These records are all on partition {partition}: look for a call that sets the \
                 partition{}.",
                if *partition == 0 { " or leaves its field at zero" } else { "" }
            ));
        }
        Lead::KeysIgnored => {
            format!("{task} Look for a random, sticky or round-robin partitioner.")
        }
        Lead::KeyPart(_) | Lead::EmptyKeys => task,
        Lead::Tool(setting) => format!("{task} The records look like a tool's: {setting}."),
        Lead::Nothing => format!(
            "{task} Look for an explicit partition, Flink's fixed partitions, another partition count, or a \
             partitioner of their own."
        ),
    };
    let command = like.map(|like| {
        SuggestedCommand::WithoutInput(format!("settings CLIENT --like {}", shell_quote(like)))
    });
    Instruction { command, ..Instruction::new(text) }
}

/// Returns the step for producers that may use one of the `old_counts` of partitions. `is_stale` means
/// that the records show such a producer.
pub(super) fn drop_old_counts(old_counts: &[u32], current: u32, is_stale: bool) -> Instruction {
    let counts = old_counts.iter().map(ToString::to_string).collect::<Vec<_>>().join(" or ");
    // A few records fit several counts, so the producer's own may be another one.
    let counts = format!("{counts} partitions, or with any count other than {current}");
    Instruction::new(if is_stale {
        format!(
            "Correct each producer that computes with {counts}. Look in its code and its settings."
        )
    } else {
        format!(
            "Make sure that no producer computes with {counts}. A number in the code outlasts a restart."
        )
    })
}

/// Returns the step for producers that write one id in several forms.
pub(super) fn use_one_key_form(fixes: BTreeSet<&str>) -> Instruction {
    let fixes = Vec::from_iter(fixes).join("; ");
    Instruction::new(format!("Write each id in one form, the chosen one: {fixes}."))
}

/// Returns what to do about a producer that uses an old partition count.
pub(crate) fn stale_count_hint(stale: &Part) -> String {
    format!(
        "find the producer that computes partitions with {}. {DROP_COUNT}",
        stale.partition_count.get()
    )
}

fn with_settings(text: String, fix: &Fix) -> Instruction {
    if fix.covers_most_common_client() {
        return Instruction {
            setting_lines: fix.setting_lines(),
            ..Instruction::new(format!("{text} Set:"))
        };
    }
    let (whose, like) = (fix.client_name(), shell_quote(fix.like.name()));
    Instruction::new(format!("{text} This prints how; put your client's name for {whose}:"))
        .with_command(SuggestedCommand::WithoutInput(format!(
            "settings {} --like {like}",
            shell_quote(&whose)
        )))
}
