//! The order of the steps that change where a topic's keys go. The reports, the checklists of
//! `plan` and the manual all take their steps from here.
//!
//! A *migration* copies the topic to a new one, which the steps call NEW. Three rules decide the
//! order:
//!
//! - A producer changes only after all producers have stopped and the consumers have caught up.
//!   Otherwise a consumer can read a key's new partition before the rest of its old one.
//! - Tombstones are captured before any slow step. Kafka fixes a tombstone's expiry when compaction
//!   first sees it (KIP-534), so a higher `delete.retention.ms` protects only later tombstones.
//! - The copy is checked, and its end is saved for a rollback, before anything else is written to
//!   the new topic.
//!
//! A *tombstone* is a record without a value, which deletes its key in a compacted topic.

use super::custom_copy::CustomCopy;
use super::key_field;
use super::new_topic::{self, PartitionReduction};
use crate::report::{
    InputContext, Instruction, KeyOrigin, SuggestedCommand, SummaryRole, TopicSettings,
    format_duration, shell_quote,
};

/// The uses of a topic that need a migration even if it is not compacted, because they read old
/// records together with new ones.
pub(crate) const NEEDS_NEW_TOPIC: &str = "joined, replayed or read by Kafka Streams";

/// Follows all advice to use another key. A join matches only equal keys, so a change in one topic
/// leaves its records without their partners.
pub(crate) const JOINED_TOPICS_NOTE: &str =
    "If the key changes, joined topics need the same change";

/// Follows a consumer setting in Java's spelling, which kafkajs, for example, ignores without an
/// error.
pub(crate) const CONSUMER_SETTING_NOTE: &str =
    "Some clients spell this setting differently: see docs/tasks/add-partitions.md.";

/// The details of a migration to a new topic that depend on the topic and on its fault.
/// [`Self::steps`] combines them with the fixed steps.
#[derive(Clone, Debug, Default)]
pub(crate) struct TopicMigration {
    /// The partitioner of the new topic; `None` if one of the `decisions` chooses it.
    pub(crate) partitioner: Option<&'static str>,
    /// The partition count of the new topic.
    pub(crate) partition_count: u32,
    /// Present if the new topic has fewer partitions than the old one.
    pub(crate) reduction: Option<PartitionReduction>,
    /// Whether the old topic's partitioner hashes a part of the key, and `partitioner` all of it.
    pub(crate) changes_to_whole_key: bool,
    /// Whether the old topic is compacted; `None` if that is not known.
    pub(crate) is_compacted: Option<bool>,
    /// Whether the records show a fault that splits keys, which leaves consumers' state wrong.
    pub(crate) has_split_keys: bool,
    /// What the user must decide before the first copy. That can take days.
    pub(crate) decisions: Vec<Instruction>,
    /// Present if the user's own program must make the copy, instead of the topic copier.
    pub(crate) custom_copy: Option<CustomCopy>,
    /// What the user does after the first copy, while the clients still run.
    pub(crate) preparations: Vec<Instruction>,
    /// The command that lists the misplaced keys of the old topic, which the user compares with the
    /// source system first. Such a key may have been deleted by a tombstone on its correct
    /// partition, which leaves the misplaced value in the topic.
    pub(crate) suspect_keys: Option<SuggestedCommand>,
    /// What to change while the producers are stopped.
    pub(crate) producer_changes: Vec<Instruction>,
    /// The subcommand that checks the new topic at the end, with its options.
    pub(crate) final_check: String,
}

impl TopicMigration {
    /// Returns all steps of the migration, in the order in which the user must take them.
    pub(crate) fn steps(&self, context: &InputContext) -> Vec<Instruction> {
        let origin = context.key_origin;
        let custom_copy = match origin {
            KeyOrigin::OtherField => Some(key_field::custom_copy(&self.partitioner_name())),
            KeyOrigin::RecordKey | KeyOrigin::Unknown => self.custom_copy.clone(),
        };
        let uses_copier = custom_copy.is_none();

        let mut steps = Vec::from_iter(key_field::condition_step(origin));
        let may_be_compacted = self.is_compacted != Some(false);
        // Existing tombstones must be secured before they expire, in one of two ways. To *capture*
        // them is to start the first copy at once, so that it includes them. If custom code or a
        // decision delays the copy, the user must *save* them to a file and repeat them later.
        let is_copy_delayed = !uses_copier || !self.decisions.is_empty();
        let must_save_tombstones = may_be_compacted && is_copy_delayed;
        let must_capture_tombstones = may_be_compacted && !is_copy_delayed;
        let deadline = describe_delete_deadline(&context.settings);
        let [first_copy, second_copy, check] =
            self.copy_steps(custom_copy, must_capture_tombstones.then_some(&deadline));

        // While the clients run: prepare the new topic and copy most records.
        if may_be_compacted {
            steps.push(self.raise_delete_retention(&context.settings));
        }
        if must_save_tombstones {
            steps.push(self.save_deletes(&deadline));
        }
        steps.extend_from_slice(&self.decisions);
        steps.push(new_topic::create_topic(&context.settings, self.partition_count));
        steps.push(first_copy);
        steps.extend_from_slice(&self.preparations);
        steps.push(measure_outage(uses_copier));

        // While the clients are stopped: complete the copy.
        steps.push(stop_producers());
        steps.push(drain_consumers());
        steps.push(second_copy);
        steps.push(check);
        if uses_copier {
            steps.push(save_offsets());
        }
        steps.push(reset_offsets(self.has_split_keys));
        if must_save_tombstones {
            steps.push(self.repeat_saved_deletes(origin));
        }
        if may_be_compacted {
            steps.push(self.compare_with_source(origin));
        }

        // Switch the clients to the new topic.
        steps.extend(new_topic::compare_size(&context.settings, self.reduction));
        steps.extend(new_topic::restore_settings(&context.settings, self.reduction));
        if self.has_split_keys {
            steps.push(rebuild_state());
        }
        steps.extend(self.producer_steps(origin));
        steps.push(Instruction::new("Start the consumers and then the producers, on NEW."));
        steps.push(self.check_new_topic(origin));
        steps.push(check_old_topic(uses_copier));
        steps
    }

    /// Returns the steps that are enough for a user who keeps the topic. There are none if that is
    /// not an option.
    pub(super) fn in_place_alternative(&self, origin: KeyOrigin) -> Vec<Instruction> {
        // Changing only the producers works if retention eventually deletes the misplaced records.
        // A compacted topic keeps them forever.
        let mut steps = Vec::new();
        if self.is_compacted != Some(true) && !self.producer_changes.is_empty() {
            steps.extend(key_field::condition_step(origin));
            steps.extend_from_slice(&self.decisions);
            steps.extend(in_place_steps(&self.producer_steps(origin)));
        }
        steps
    }

    /// Lists the kinds of topic that cannot be repaired in place, and that this one may be.
    pub(super) fn describe_reasons(&self) -> String {
        let compacted = if self.is_compacted == Some(false) { "" } else { "compacted, " };
        format!("{compacted}{NEEDS_NEW_TOPIC}")
    }

    fn producer_steps(&self, origin: KeyOrigin) -> Vec<Instruction> {
        if origin == KeyOrigin::OtherField {
            return vec![key_field::producer_step(&self.partitioner_name(), self.partition_count)];
        }
        self.producer_changes.clone()
    }

    fn check_new_topic(&self, origin: KeyOrigin) -> Instruction {
        let text = "Check NEW after every producer and periodic job has written to it.";
        if origin == KeyOrigin::OtherField {
            return Instruction::new(format!("{text} {}", key_field::CHECK));
        }
        Instruction::new(text).with_command(SuggestedCommand::OnNewTopic(self.final_check.clone()))
    }

    /// Returns the first copy, the second copy and their check. With a `deadline` for the
    /// tombstones, the first copy is urgent, and its step says so.
    fn copy_steps(
        &self,
        custom_copy: Option<CustomCopy>,
        deadline: Option<&str>,
    ) -> [Instruction; 3] {
        let second = Instruction::new("Copy the records that arrived since the first copy.");
        if let Some(CustomCopy { copy, check }) = custom_copy {
            return [copy, second, check];
        }

        let first = if let Some(deadline) = deadline {
            format!("Copy the records now, while the clients keep running. {deadline}")
        } else {
            "Copy the records while the clients keep running.".into()
        };
        let allow = if self.changes_to_whole_key { " --allow whole-key" } else { "" };
        let command =
            SuggestedCommand::TopicCopier(format!("-P {}{allow}", self.partitioner_name()));
        [
            Instruction::new(format!("{first} {INSTALL_COPIER}")).with_command(command.clone()),
            second.with_command(command),
            Instruction::new("Check the copy. It must exit with status 0.")
                .with_command(SuggestedCommand::TopicCopier("--check".into())),
        ]
    }

    fn raise_delete_retention(&self, settings: &TopicSettings) -> Instruction {
        let condition = if self.is_compacted.is_none() { "if compacted, " } else { "" };
        let retention = describe_delete_retention(settings);
        let warning = format!("{condition}copy now: tombstones expire after {retention}");
        self.if_compacted(
            "Raise delete.retention.ms above the time that the migration will take. This protects \
             only new tombstones.",
        )
        .with_summary(SummaryRole::Caution, warning)
        .with_command(SuggestedCommand::KafkaTool(
            "kafka-configs.sh --bootstrap-server BROKER --topic TOPIC --alter --add-config \
                 delete.retention.ms=MILLISECONDS"
                .into(),
        ))
    }

    fn save_deletes(&self, deadline: &str) -> Instruction {
        self.if_compacted(&format!("Save the tombstones now. {deadline}"))
            .with_command(SuggestedCommand::SaveDeletes)
    }

    fn repeat_saved_deletes(&self, origin: KeyOrigin) -> Instruction {
        self.if_compacted(&format!(
            "In NEW, delete each key whose tombstone in deletes.ndjson is newer than its value. \
             {}, and the key format of NEW.",
            self.describe_delete_placement(origin)
        ))
    }

    /// Returns the step that deletes the keys that no longer exist in the system that the records
    /// came from. Only that system knows the deletions whose tombstones expired before the first
    /// step.
    fn compare_with_source(&self, origin: KeyOrigin) -> Instruction {
        let mut step = self.if_compacted(&format!(
            "In NEW, delete each key that no longer exists in the source system, such as a \
             database. {}.",
            self.describe_delete_placement(origin)
        ));
        // For another field, the command would list that field's values instead of keys.
        if let Some(command) = &self.suspect_keys
            && origin != KeyOrigin::OtherField
        {
            step.text += " Check every key, starting with the misplaced ones:";
            step.command = Some(command.clone());
        }
        step
    }

    /// Says how the user gets a tombstone to the partition of the value that it must delete.
    fn describe_delete_placement(&self, origin: KeyOrigin) -> String {
        if origin == KeyOrigin::OtherField {
            return "Use the partition of the key's value".into();
        }
        format!("Use a producer that matches {}", self.partitioner_name())
    }

    /// Creates a step that applies only to compacted topics. The step states that condition, unless
    /// the topic is known to be compacted.
    fn if_compacted(&self, text: &str) -> Instruction {
        if self.is_compacted == Some(true) {
            return Instruction::new(text);
        }
        Instruction::new(format!("If the topic is compacted: {text}"))
    }

    /// Returns the shell-quoted name of the new topic's partitioner, or a placeholder.
    fn partitioner_name(&self) -> String {
        self.partitioner.map_or("PARTITIONER".into(), shell_quote)
    }
}

/// Returns the steps that apply `changes` to the producers without a migration. The old records
/// stay on their partitions.
pub(crate) fn in_place_steps(changes: &[Instruction]) -> Vec<Instruction> {
    while_stopped(changes, "Start the consumers and then the producers.")
}

/// Returns the steps of [`in_place_steps`] for `changes` that add partitions.
///
/// A user who needs no order may leave the clients running. A running consumer of kafka-go or
/// @platformatic/kafka then ignores the new partitions, without an error.
pub(crate) fn growth_steps(changes: &[Instruction]) -> Vec<Instruction> {
    while_stopped(
        changes,
        "Start the consumers, and restart any that kept running, because some clients do not find \
         new partitions otherwise. Then start the producers.",
    )
}

fn while_stopped(changes: &[Instruction], start: &str) -> Vec<Instruction> {
    let mut steps = vec![stop_producers(), drain_consumers()];
    steps.extend_from_slice(changes);
    steps.push(Instruction::new(start));
    steps
}

/// Formats the topic's `delete.retention.ms`, or Kafka's default if it is not known.
fn describe_delete_retention(settings: &TopicSettings) -> String {
    let config = settings.configs.get("delete.retention.ms");
    let milliseconds = config.and_then(|config| config.value.parse().ok());
    milliseconds.map_or("1 day by default".into(), format_duration)
}

/// Says how long the user has to capture the tombstones that already exist.
fn describe_delete_deadline(settings: &TopicSettings) -> String {
    let retention = describe_delete_retention(settings);
    format!(
        "Compaction can remove a tombstone as soon as it is older than the previous \
         delete.retention.ms ({retention})."
    )
}

const INSTALL_COPIER: &str =
    "To install the copier from copartition's source: pip install CHECKOUT/python CHECKOUT/copier";

fn measure_outage(uses_copier: bool) -> Instruction {
    if !uses_copier {
        return Instruction::new(
            "Measure the outage, which grows with the topic: time the check that follows the \
             second copy, because the clients must wait for it.",
        );
    }
    Instruction::new(
        "Measure the outage, which grows with the topic: the clients must wait for this check of \
         both topics. It prints its duration, and fails while producers write.",
    )
    .with_command(SuggestedCommand::TopicCopier("--check".into()))
}

fn stop_producers() -> Instruction {
    Instruction::new("Stop all producers.").with_summary(
        SummaryRole::Caution,
        "before the fix, stop all producers and let the consumers catch up",
    )
}

fn drain_consumers() -> Instruction {
    Instruction::new("Stop the consumers once they have read everything.").with_command(
        SuggestedCommand::KafkaTool(
            "kafka-consumer-groups.sh --bootstrap-server BROKER --describe --group GROUP".into(),
        ),
    )
}

/// Returns the step that saves where the copy ends, as offsets of the group in which the topic
/// copier keeps the progress of a copy back. Joined topics move together, so each has its own file.
fn save_offsets() -> Instruction {
    Instruction::new(
        "Save the end offsets of NEW. You need them to go back once the copier's progress has \
         expired, by default after 7 days.",
    )
    .with_command(SuggestedCommand::KafkaTool(
        "kafka-consumer-groups.sh --bootstrap-server BROKER --group copy-NEW-to-TOPIC --topic NEW \
         --reset-offsets --to-latest --dry-run --export > switch-NEW.csv"
            .into(),
    ))
}

/// Returns the step that moves the consumers. Without `has_split_keys`, keys may still be split in
/// records that were not read, so the step states what to do in that case.
fn reset_offsets(has_split_keys: bool) -> Instruction {
    let mut text = String::from(
        "Move each consumer group to the end of NEW, except the groups of Kafka Streams \
         applications.",
    );
    if !has_split_keys {
        text += " If keys were split, consumers with stored state must rebuild it from the start \
                 of NEW, but those with side effects must not replay.";
    }
    Instruction::new(text).with_command(SuggestedCommand::KafkaTool(
        "kafka-consumer-groups.sh --bootstrap-server BROKER --group GROUP --topic NEW \
             --reset-offsets --to-latest --execute"
            .into(),
    ))
}

fn rebuild_state() -> Instruction {
    Instruction::new(format!(
        "Rebuild each consumer's stored state, such as a cache, because split keys leave it wrong. \
         If NEW lacks records that the state needs, use the source system. Otherwise clear it, and \
         replay NEW with isolation.level=read_committed. {CONSUMER_SETTING_NOTE} A consumer with \
         side effects, such as payments, must not replay."
    ))
    .with_command(SuggestedCommand::KafkaTool(
        "kafka-consumer-groups.sh --bootstrap-server BROKER --group GROUP --topic NEW \
             --reset-offsets --to-earliest --execute"
            .into(),
    ))
}

/// Returns the step that notices a producer that was not moved to the new topic.
fn check_old_topic(uses_copier: bool) -> Instruction {
    let text = "Check that no forgotten producer still writes to the old topic.";
    if uses_copier {
        return Instruction::new(text)
            .with_command(SuggestedCommand::TopicCopier("--check --dry-run".into()));
    }
    Instruction::new(format!("{text} Its end offsets must be those where your copy stopped."))
        .with_command(SuggestedCommand::KafkaTool(
            "kafka-get-offsets.sh --bootstrap-server BROKER --topic TOPIC".into(),
        ))
}
