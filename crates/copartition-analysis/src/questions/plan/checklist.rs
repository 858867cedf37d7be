//! The step-by-step instructions that `plan` gives for a change that moves keys.
//!
//! There are two ways to make such a change. Migrating to a new topic moves the old records too,
//! and is safe for every topic. Changing the topic in place is simpler, but leaves the old records
//! on their old partitions, which breaks joins, replays, compaction and Kafka Streams state.

use copartition::Rule;
use serde::Serialize;

use super::partitioning::Partitioning;
use crate::advice::{
    CONSUMER_SETTING_NOTE, MIGRATION_NOTE, NEEDS_NEW_TOPIC, PartitionReduction, TopicMigration,
    choose_unknown_partitioner, growth_steps, in_place_steps, key_field,
};
use crate::clients::OTHER_TOPICS_WARNING;
use crate::report::{InputContext, Instruction, KeyOrigin, SuggestedCommand, shell_quote};

/// The steps for making the change to one kind of topic.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Checklist {
    /// The kind of topic that the steps apply to.
    pub topic: String,
    /// The steps, in order.
    pub steps: Vec<String>,
    /// The steps in structured form, so that a report can fill in the user's input in each command.
    #[serde(skip)]
    pub(super) instructions: Vec<Instruction>,
    #[serde(skip)]
    procedure: Procedure,
}

/// The change from which a checklist's steps are built.
#[derive(Clone, Debug)]
enum Procedure {
    Migration(Box<TopicMigration>),
    InPlace(Box<Change>),
}

/// The change that `plan` examines, and what is known about the topic before it.
#[derive(Clone, Debug)]
pub(super) struct Change {
    pub(super) from: Partitioning,
    pub(super) to: Partitioning,
    /// Whether the partitioner of `from` is only a guess, which the steps must not rely on.
    pub(super) is_old_partitioner_guessed: bool,
    /// Whether the user named the partitioner of `to`. Otherwise it is that of `from`.
    pub(super) is_new_partitioner_named: bool,
    /// The partition counts before today's that placed records, in ascending order. It is `None` if
    /// the partitioner does not explain all records with the counts that are known.
    pub(super) earlier_counts: Option<Vec<u32>>,
}

impl Checklist {
    fn new(topic: &str, procedure: Procedure) -> Self {
        let mut checklist =
            Self { topic: topic.into(), steps: Vec::new(), instructions: Vec::new(), procedure };
        checklist.set_context(&InputContext::default());
        checklist
    }

    /// Returns the note that a report prints below the steps.
    pub(super) fn note(&self) -> Option<&'static str> {
        matches!(self.procedure, Procedure::Migration(_)).then_some(MIGRATION_NOTE)
    }

    /// Builds the steps for an input.
    pub(super) fn set_context(&mut self, context: &InputContext) {
        self.instructions = match &self.procedure {
            Procedure::Migration(migration) => migration.steps(context),
            Procedure::InPlace(change) => change.in_place_steps(context.key_origin),
        };
        // The plain steps name no cluster, so they get no login either.
        self.steps = self.instructions.iter().map(format_step).collect();
        context.script_login.add_to_steps(&mut self.instructions);
    }
}

/// Returns an instruction as plain text, with placeholders for the input of its command.
fn format_step(Instruction { text, command, .. }: &Instruction) -> String {
    match command {
        Some(command) => format!("{text} Run: {}", command.to_command_line("-b BOOTSTRAP -t OLD")),
        None => text.clone(),
    }
}

/// Returns the checklist for each kind of topic.
///
/// The migration to a new topic comes first, because it is safe even for a user who reads no
/// further. It is the only checklist if the partition count shrinks, which Kafka cannot do in
/// place.
pub(super) fn build_checklists(change: Change, is_compacted: Option<bool>) -> Vec<Checklist> {
    let migration = Procedure::Migration(Box::new(change.to_migration(is_compacted)));
    if change.to.partition_count < change.from.partition_count {
        return vec![Checklist::new("Any topic", migration)];
    }
    vec![
        Checklist::new(&format!("A topic that is compacted, {NEEDS_NEW_TOPIC}"), migration),
        Checklist::new("Any other topic", Procedure::InPlace(Box::new(change))),
    ]
}

impl Change {
    /// Returns the partitioner after the change, or `None` if it is only a guess.
    fn target(&self) -> Option<&'static str> {
        let is_known = self.is_new_partitioner_named || !self.is_old_partitioner_guessed;
        is_known.then(|| self.to.partitioner().name())
    }

    /// Returns the shell-quoted name of the partitioner after the change, or a placeholder.
    fn target_name(&self) -> String {
        self.target().map_or("PARTITIONER".into(), shell_quote)
    }

    /// Returns whether the producers may need another partitioner than they have now.
    fn may_change_rule(&self) -> bool {
        if self.is_old_partitioner_guessed {
            return self.is_new_partitioner_named;
        }
        !self.from.has_same_rule(self.to)
    }

    /// Returns the migration to a new topic, with which no record stays on its old partition.
    fn to_migration(&self, is_compacted: Option<bool>) -> TopicMigration {
        let (old_count, new_count) = (self.from.partition_count, self.to.partition_count);
        let hashes_part =
            |side: Partitioning| side.partitioner().rule().and_then(Rule::key_part).is_some();
        TopicMigration {
            partitioner: self.target(),
            changes_to_whole_key: hashes_part(self.from) && !hashes_part(self.to),
            partition_count: new_count.get(),
            reduction: PartitionReduction::new(old_count.get(), new_count.get()),
            is_compacted,
            decisions: Vec::from_iter(self.target().is_none().then(choose_unknown_partitioner)),
            preparations: vec![
                Instruction::new(
                    "Start these steps for each joined topic too, unless it already has the same \
                     partitioner and partition count as NEW.",
                ),
                Instruction::new(
                    "Prepare each Kafka Streams application: it needs a new application.id and \
                     isolation.level=read_committed, and will emit all its results again.",
                ),
            ],
            producer_changes: vec![self.producer_step()],
            final_check: format!("verify -P {}", self.target_name()),
            ..TopicMigration::default()
        }
    }

    /// Returns the steps that change the existing topic, and then check it. Its old records stay
    /// where they are.
    fn in_place_steps(&self, origin: KeyOrigin) -> Vec<Instruction> {
        let Self { from, to, .. } = *self;
        let mut changes = Vec::new();
        let adds_partitions = from.partition_count != to.partition_count;
        if adds_partitions {
            changes.push(Instruction::new(format!(
                "Set auto.offset.reset=earliest in the consumers, or they miss the first records \
                 of the new partitions. {CONSUMER_SETTING_NOTE}"
            )));
            let command = format!(
                "kafka-topics.sh --bootstrap-server BROKER --alter --topic TOPIC --partitions {}",
                to.partition_count.get()
            );
            changes.push(
                Instruction::new("Add the partitions.")
                    .with_command(SuggestedCommand::KafkaTool(command)),
            );
        }
        if origin == KeyOrigin::OtherField {
            changes.push(key_field::producer_step(&self.target_name(), to.partition_count.get()));
        } else if self.may_change_rule() {
            changes.push(self.producer_step());
        }

        let mut steps = Vec::from_iter(key_field::condition_step(origin));
        steps.extend(if adds_partitions {
            growth_steps(&changes)
        } else {
            in_place_steps(&changes)
        });
        steps.push(self.check_step(origin));
        steps
    }

    /// Returns the step that checks the topic after a change in place. It checks the old records
    /// too, if the new partitioner explains all of them.
    fn check_step(&self, origin: KeyOrigin) -> Instruction {
        let Self { from, to, earlier_counts, .. } = self;
        let mut text = String::from(
            "Check the topic after every producer and periodic job has written to it. TIME is the \
             time of the change, such as 2026-12-18T17:00:00Z.",
        );
        let verify = format!("verify -P {}", self.target_name());
        if origin == KeyOrigin::OtherField {
            text += &format!(
                " Dump it, and run {verify} --since TIME with the same --key-field, and with the \
                 dump's --timestamp-field."
            );
        }
        if self.target().is_none() {
            text += " PARTITIONER is the one that the producers use (`copartition clients` lists \
                     them). If it is their own code, run split-keys --since TIME instead, which \
                     checks only that they agree.";
        }
        if origin == KeyOrigin::OtherField {
            return Instruction::new(text);
        }

        let keeps_partitioner = !self.is_old_partitioner_guessed
            && from.partitioner().name() == to.partitioner().name();
        let (true, Some(earlier_counts)) = (keeps_partitioner, earlier_counts) else {
            return Instruction::new(text)
                .with_command(SuggestedCommand::OnLiveTopic(format!("{verify} --since TIME")));
        };

        let mut command = format!("{verify} --history ");
        for count in earlier_counts.iter().chain([&from.partition_count.get()]) {
            command += &format!("{count},");
        }
        command += &format!("{}@TIME", to.partition_count.get());
        Instruction::new(format!("{text} --history must list every count that the topic has had."))
            .with_command(SuggestedCommand::OnLiveTopic(command))
    }

    /// Returns the step that makes all producers use the new partitioner. Its command names the
    /// current client if that client is known and has to change.
    fn producer_step(&self) -> Instruction {
        let client = match self.from.resolved.client {
            Some(client) if !self.is_old_partitioner_guessed && self.may_change_rule() => {
                client.full_name()
            }
            _ => "CLIENT".into(),
        };
        let target = self.target_name();
        Instruction::new(format!(
            "Make all producers match {target}, including idle jobs. {OTHER_TOPICS_WARNING}"
        ))
        .with_command(SuggestedCommand::WithoutInput(format!("settings {client} --like {target}")))
    }
}
