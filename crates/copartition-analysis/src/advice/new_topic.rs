//! The steps that give the new topic of a migration the settings of the old one.
//!
//! Some settings would make Kafka change, reject or delete copied records, so the topic copier
//! refuses them. The new topic gets a *temporary* value for those, until the copy is checked.

use std::collections::BTreeMap;

use crate::report::{Instruction, SuggestedCommand, TopicConfig, TopicSettings, shell_quote};

/// Java's `Long.MAX_VALUE`, with which Kafka accepts a timestamp of any age.
const UNLIMITED_MS: &str = "9223372036854775807";

/// The setting that limits the size of each partition.
const RETENTION_BYTES: &str = "retention.bytes";

/// The settings that can change, reject or delete copied records, each with a value that does not.
const TEMPORARY_VALUES: [(&str, &str); 4] = [
    ("message.timestamp.before.max.ms", UNLIMITED_MS),
    ("message.timestamp.difference.max.ms", UNLIMITED_MS),
    ("message.timestamp.type", "CreateTime"),
    (RETENTION_BYTES, "-1"),
];

/// A change to fewer partitions, which hold less in total unless `retention.bytes` is raised.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PartitionReduction {
    old_count: u32,
    new_count: u32,
}

impl PartitionReduction {
    /// Returns `None` unless the count shrinks. More partitions keep the old limit, because a busy
    /// key still needs as much room on its one partition.
    pub(crate) fn new(old_count: u32, new_count: u32) -> Option<Self> {
        (new_count < old_count).then_some(Self { old_count, new_count })
    }

    /// Returns the lowest `retention.bytes` that keeps the topic's total, or `None` if `old_limit`
    /// is not a size.
    fn scale_limit(self, old_limit: &str) -> Option<i64> {
        let total = u128::from(old_limit.parse::<u64>().ok()?) * u128::from(self.old_count);
        // Kafka reads the setting as a Java `long`.
        Some(i64::try_from(total.div_ceil(self.new_count.into())).unwrap_or(i64::MAX))
    }

    /// Formats the factor by which the limit must grow, such as `3` or `12/5`.
    fn format_factor(self) -> String {
        let Self { old_count, new_count } = self;
        if old_count.is_multiple_of(new_count) {
            (old_count / new_count).to_string()
        } else {
            format!("{old_count}/{new_count}")
        }
    }

    /// Says why the limit must grow.
    fn describe_reason(self) -> String {
        let Self { old_count, new_count } = self;
        format!("it limits each partition, and NEW has {new_count} instead of {old_count}")
    }
}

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

    let mut text = String::from("Create the topic NEW with the old topic's settings.");
    if !temporary.is_empty() {
        text += " The command turns off those that could change, reject or remove copied records, \
                 and a later step restores them.";
    }
    if settings.configs.get("cleanup.policy").is_some_and(|policy| policy.value.contains("compact"))
    {
        text += " Give NEW a longer delete.retention.ms if you may need more time for a rollback.";
    }
    Instruction::new(text).with_command(SuggestedCommand::KafkaTool(command))
}

/// Returns the step that compares the copy's size with the `retention.bytes` that
/// [`restore_settings`] sets, or `None` if there is no such limit. It applies to each partition, so
/// even an equally large copy can exceed it.
pub(super) fn compare_size(
    settings: &TopicSettings,
    reduction: Option<PartitionReduction>,
) -> Option<Instruction> {
    let limit = if settings.configs.is_empty() {
        String::from(", unless that is -1")
    } else {
        let temporary = find_temporary_settings(settings);
        let setting = temporary.iter().find(|setting| setting.name == RETENTION_BYTES)?;
        let old_limit = &setting.original.value;
        match reduction.and_then(|reduction| reduction.scale_limit(old_limit)) {
            Some(limit) => format!(" ({limit})"),
            None => format!(" ({old_limit})"),
        }
    };

    // A vendor's own tiered storage need not use this setting, so `false` does not rule it out.
    let is_tiered =
        settings.configs.get("remote.storage.enable").is_some_and(|config| config.value == "true");
    let condition = if is_tiered { "NEW has tiered storage, so" } else { "With tiered storage," };
    let text = format!(
        "Compare the size of the largest partition of NEW with the next step's \
         retention.bytes{limit}. If the partition is larger, Kafka would remove records: set a \
         limit above that size instead, with room to grow. {condition} this command omits remote \
         segments: add the broker metric RemoteLogSizeBytes of NEW. If a hosted service refuses \
         the command, use its size metrics. Until you know the size, it is safe to keep \
         retention.bytes=-1, as long as the disk has room."
    );
    let command = "kafka-log-dirs.sh --bootstrap-server BROKER --describe --topic-list NEW";
    Some(Instruction::new(text).with_command(SuggestedCommand::KafkaTool(command.into())))
}

/// Returns the step that replaces the temporary values, or `None` if there are none.
pub(super) fn restore_settings(
    settings: &TopicSettings,
    reduction: Option<PartitionReduction>,
) -> Option<Instruction> {
    if settings.configs.is_empty() {
        let mut text = String::from(
            "Restore the old topic's message.timestamp.type and retention.bytes in NEW.",
        );
        if let Some(reduction) = reduction {
            text += &format!(
                " To retain as much as before, multiply retention.bytes by {} unless it is -1: {}.",
                reduction.format_factor(),
                reduction.describe_reason()
            );
        }
        return Some(Instruction::new(text));
    }
    let temporary = find_temporary_settings(settings);
    if temporary.is_empty() {
        return None;
    }

    let mut text = String::from("Restore the old topic's remaining settings in NEW.");
    let (mut overrides, mut inherited) = (Vec::new(), Vec::new());
    for TemporarySetting { name, original, .. } in temporary {
        if name == RETENTION_BYTES
            && let Some(reduction) = reduction
            && let Some(limit) = reduction.scale_limit(&original.value)
        {
            overrides.push(format!("{name}={limit}"));
            text += &format!(
                " To retain as much as before, this raises {name} from {} to {limit}: {}.",
                original.value,
                reduction.describe_reason()
            );
        } else if original.is_override {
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
            && (name != RETENTION_BYTES || has_retention)
        {
            temporary.push(TemporarySetting { name, value, original });
        }
    }
    temporary
}
