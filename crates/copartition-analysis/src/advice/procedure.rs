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
//! - The copy is checked before anything else is written to the new topic.
//!
//! A *tombstone* is a record without a value, which deletes its key in a compacted topic.

use crate::report::{Instruction, SuggestedCommand, shell_quote};

/// The details of a migration to a new topic that depend on the topic and on its fault.
/// [`Self::steps`] combines them with the fixed steps.
#[derive(Default)]
pub(crate) struct TopicMigration {
    /// The partitioner of the new topic; `None` if one of the `decisions` chooses it.
    pub(crate) partitioner: Option<&'static str>,
    /// The partition count of the new topic.
    pub(crate) partition_count: u32,
    /// Whether the old topic is compacted; `None` if that is not known.
    pub(crate) is_compacted: Option<bool>,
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

/// The steps that replace those of the topic copier, `python -m copartition.copy`.
pub(crate) struct CustomCopy {
    pub(crate) copy: Instruction,
    pub(crate) check: Instruction,
}

impl TopicMigration {
    /// Returns all steps of the migration, in the order in which the user must take them.
    pub(crate) fn steps(&self) -> Vec<Instruction> {
        let mut steps = Vec::new();
        let may_be_compacted = self.is_compacted != Some(false);
        // Existing tombstones must be secured before they expire, in one of two ways. To *capture*
        // them is to start the first copy at once, so that it includes them. If custom code or a
        // decision delays the copy, the user must *save* them to a file and repeat them later.
        let is_copy_delayed = self.custom_copy.is_some() || !self.decisions.is_empty();
        let must_save_tombstones = may_be_compacted && is_copy_delayed;
        let must_capture_tombstones = may_be_compacted && !is_copy_delayed;
        let [first_copy, second_copy, check] = self.copy_steps(must_capture_tombstones);

        // While the clients run: prepare the new topic and copy most records.
        if may_be_compacted {
            steps.push(self.raise_delete_retention());
        }
        if must_save_tombstones {
            steps.push(self.save_deletes());
        }
        steps.extend_from_slice(&self.decisions);
        steps.push(self.create_topic());
        steps.push(first_copy);
        steps.extend_from_slice(&self.preparations);

        // While the clients are stopped: complete the copy.
        steps.push(stop_producers());
        steps.push(drain_consumers());
        steps.push(second_copy);
        steps.push(check);
        steps.push(reset_offsets());
        if must_save_tombstones {
            steps.push(self.repeat_saved_deletes());
        }
        if may_be_compacted {
            steps.push(self.compare_with_source());
        }

        // Switch the clients to the new topic.
        steps.extend_from_slice(&self.producer_changes);
        steps.push(Instruction::new("Start the consumers and then the producers, on NEW."));
        steps.push(
            Instruction::new("Check NEW after every producer and periodic job has written to it.")
                .with_command(SuggestedCommand::OnNewTopic(self.final_check.clone())),
        );
        steps
    }

    /// Returns the first copy, the second copy and their check. With `must_capture_tombstones`, the
    /// first copy is urgent, and its step warns that tombstones expire.
    fn copy_steps(&self, must_capture_tombstones: bool) -> [Instruction; 3] {
        let second = Instruction::new("Copy the records that arrived since the first copy.");
        if let Some(CustomCopy { copy, check }) = &self.custom_copy {
            return [copy.clone(), second, check.clone()];
        }

        let first = if must_capture_tombstones {
            format!("Copy the records now, while the clients keep running. {DELETE_DEADLINE}")
        } else {
            "Copy the records while the clients keep running.".into()
        };
        let command = SuggestedCommand::TopicCopier(format!("-P {}", self.partitioner_name()));
        [
            Instruction::new(first).with_command(command.clone()),
            second.with_command(command),
            Instruction::new("Check the copy. It must print PASS.")
                .with_command(SuggestedCommand::TopicCopier("--check".into())),
        ]
    }

    fn raise_delete_retention(&self) -> Instruction {
        self.if_compacted(
            "Raise delete.retention.ms above the time that the migration will take. This protects \
             only new tombstones.",
        )
        .with_command(SuggestedCommand::KafkaTool(
            "kafka-configs.sh --bootstrap-server BROKER --topic TOPIC --alter --add-config \
                 delete.retention.ms=MILLISECONDS"
                .into(),
        ))
    }

    fn save_deletes(&self) -> Instruction {
        self.if_compacted(&format!("Save the tombstones now. {DELETE_DEADLINE}"))
            .with_command(SuggestedCommand::SaveDeletes)
    }

    fn create_topic(&self) -> Instruction {
        Instruction::new(
            "Create the topic NEW with the same settings as the old topic, especially \
             cleanup.policy.",
        )
        .with_command(SuggestedCommand::KafkaTool(format!(
            "kafka-topics.sh --bootstrap-server BROKER --create --topic NEW --partitions {} \
                 --replication-factor REPLICAS --config NAME=VALUE",
            self.partition_count
        )))
    }

    fn repeat_saved_deletes(&self) -> Instruction {
        self.if_compacted(&format!(
            "In NEW, delete each key whose tombstone in deletes.ndjson is newer than its value. \
             Use a producer that matches {}, and the key format of NEW. The file has raw key \
             bytes: read it as Latin-1.",
            self.partitioner_name()
        ))
    }

    /// Returns the step that deletes the keys that no longer exist in the system that the records
    /// came from. Only that system knows the deletions whose tombstones expired before the first
    /// step.
    fn compare_with_source(&self) -> Instruction {
        let mut step = self.if_compacted(&format!(
            "In NEW, delete each key that no longer exists in the source system, such as a \
             database. Use a producer that matches {}.",
            self.partitioner_name()
        ));
        if let Some(command) = &self.suspect_keys {
            step.text += " Check every key, starting with the misplaced ones:";
            step.command = Some(command.clone());
        }
        step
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
    let mut steps = vec![stop_producers(), drain_consumers()];
    steps.extend_from_slice(changes);
    steps.push(Instruction::new("Start the consumers and then the producers."));
    steps
}

/// The warning about how long the user has to capture the tombstones that already exist.
const DELETE_DEADLINE: &str = "Compaction can remove a tombstone as soon as it is older than the \
    previous delete.retention.ms (1 day by default).";

fn stop_producers() -> Instruction {
    Instruction::new("Stop all producers.")
}

fn drain_consumers() -> Instruction {
    Instruction::new("Stop the consumers once they have read everything.").with_command(
        SuggestedCommand::KafkaTool(
            "kafka-consumer-groups.sh --bootstrap-server BROKER --describe --group GROUP".into(),
        ),
    )
}

fn reset_offsets() -> Instruction {
    Instruction::new(
        "Move each consumer group to the end of NEW, except the groups of Kafka Streams \
         applications.",
    )
    .with_command(SuggestedCommand::KafkaTool(
        "kafka-consumer-groups.sh --bootstrap-server BROKER --group GROUP --topic NEW \
             --reset-offsets --to-latest --execute"
            .into(),
    ))
}
