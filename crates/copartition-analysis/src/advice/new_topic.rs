//! The steps that give the new topic of a migration the settings of the old one.
//!
//! Some settings would make Kafka change, reject or delete copied records, so the topic copier
//! refuses them. The new topic gets a *temporary* value for those, until the copy is checked.

use std::collections::BTreeMap;

use crate::report::{Instruction, SuggestedCommand, TopicConfig, TopicSettings, shell_quote};

/// Java's `Long.MAX_VALUE`, with which Kafka accepts a timestamp of any age.
const UNLIMITED_MS: &str = "9223372036854775807";

/// The settings that can obstruct a copy, each with a value that does not.
const TEMPORARY_VALUES: [(&str, &str); 4] = [
    ("message.timestamp.before.max.ms", UNLIMITED_MS),
    ("message.timestamp.difference.max.ms", UNLIMITED_MS),
    ("message.timestamp.type", "CreateTime"),
    ("retention.bytes", "-1"),
];

/// Returns the step that creates the new topic, with placeholders for what is not known.
pub(super) fn create_topic(settings: &TopicSettings, partition_count: u32) -> Instruction {
    let replicas = settings.replication_factor.map_or("REPLICAS".into(), |count| count.to_string());
    let mut command = format!(
        "kafka-topics.sh --bootstrap-server BROKER --create --topic NEW --partitions \
         {partition_count} --replication-factor {replicas}"
    );
    if settings.configs.is_empty() {
        return Instruction::new(
            "Create the topic NEW with the old topic's settings, especially cleanup.policy. Until \
             the copy is checked, use message.timestamp.type=CreateTime and retention.bytes=-1.",
        )
        .with_command(SuggestedCommand::KafkaTool(command + " --config NAME=VALUE"));
    }

    let mut values = BTreeMap::new();
    for (name, config) in &settings.configs {
        // The throttles of a reassignment name replicas of the old topic.
        if config.is_override && !name.ends_with(".throttled.replicas") {
            values.insert(name.as_str(), config.value.as_str());
        }
    }
    let temporary = find_temporary_settings(settings);
    values.extend(temporary.iter().map(|setting| (setting.name, setting.value)));
    for (name, value) in values {
        command += &format!(" --config {}", shell_quote(&format!("{name}={value}")));
    }

    let exception = if temporary.is_empty() { "" } else { ", except those that obstruct a copy" };
    let mut text = format!("Create the topic NEW with the old topic's settings{exception}.");
    if settings.configs.get("cleanup.policy").is_some_and(|policy| policy.value.contains("compact"))
    {
        text += " Give it a longer delete.retention.ms if you may need more time for a rollback.";
    }
    Instruction::new(text).with_command(SuggestedCommand::KafkaTool(command))
}

/// Returns the step that compares the copy's size with the old topic's `retention.bytes`, or `None`
/// if there is no such limit. It applies to each partition, so even an equally large copy can
/// exceed it.
pub(super) fn compare_size(settings: &TopicSettings) -> Option<Instruction> {
    let limit = if settings.configs.is_empty() {
        String::from(", unless that is -1")
    } else {
        let temporary = find_temporary_settings(settings);
        let setting = temporary.iter().find(|setting| setting.name == "retention.bytes")?;
        format!(" ({})", setting.original.value)
    };
    let text = format!(
        "Compare the size of the largest partition of NEW with the old topic's \
         retention.bytes{limit}. If the partition is larger, Kafka would remove records: in the \
         next step, set retention.bytes above that size instead, with room to grow."
    );
    let command = "kafka-log-dirs.sh --bootstrap-server BROKER --describe --topic-list NEW";
    Some(Instruction::new(text).with_command(SuggestedCommand::KafkaTool(command.into())))
}

/// Returns the step that replaces the temporary values, or `None` if there are none.
pub(super) fn restore_settings(settings: &TopicSettings) -> Option<Instruction> {
    if settings.configs.is_empty() {
        return Some(Instruction::new(
            "Restore the old topic's message.timestamp.type and retention.bytes in NEW.",
        ));
    }
    let temporary = find_temporary_settings(settings);
    if temporary.is_empty() {
        return None;
    }

    let text = "Restore the old topic's remaining settings in NEW.";
    let (mut overrides, mut inherited) = (Vec::new(), Vec::new());
    for TemporarySetting { name, original, .. } in temporary {
        if original.is_override {
            overrides.push(format!("{name}={}", original.value));
        } else {
            inherited.push(name.to_string());
        }
    }

    let mut command =
        String::from("kafka-configs.sh --bootstrap-server BROKER --topic NEW --alter");
    for (flag, items) in [("--add-config", overrides), ("--delete-config", inherited)] {
        if !items.is_empty() {
            command += &format!(" {flag} {}", shell_quote(&items.join(",")));
        }
    }
    Some(Instruction::new(text).with_command(SuggestedCommand::KafkaTool(command)))
}

/// A setting in which the new topic differs from the old one during the copy.
struct TemporarySetting<'a> {
    name: &'static str,
    value: &'static str,
    original: &'a TopicConfig,
}

fn find_temporary_settings(settings: &TopicSettings) -> Vec<TemporarySetting<'_>> {
    let policy = settings.configs.get("cleanup.policy");
    let has_retention = policy.is_none_or(|policy| policy.value.contains("delete"));

    let mut temporary = Vec::new();
    for (name, value) in TEMPORARY_VALUES {
        if let Some(original) = settings.configs.get(name)
            && original.value != value
            && (name != "retention.bytes" || has_retention)
        {
            temporary.push(TemporarySetting { name, value, original });
        }
    }
    temporary
}
