//! What to do when keys move.

use serde::Serialize;

use super::Partitioning;
use crate::advice::{TopicMigration, in_place_steps};
use crate::deprecated::HasDeprecatedForm;
use crate::report::{Instruction, SuggestedCommand, shell_quote};

/// What to do for one kind of topic.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Checklist {
    /// The kind of topic.
    pub topic: &'static str,
    /// The steps, in their order.
    pub steps: Vec<String>,
    /// The same steps, with commands that a report completes from its input.
    #[serde(skip)]
    pub(super) instructions: Vec<Instruction>,
}

impl Checklist {
    fn new(topic: &'static str, instructions: Vec<Instruction>) -> Self {
        let mut steps = Vec::new();
        for Instruction { text, command, .. } in &instructions {
            steps.push(match command {
                Some(command) => {
                    format!("{text} Run: {}", command.to_command_line("-b BOOTSTRAP -t OLD"))
                }
                None => text.clone(),
            });
        }
        Self { topic, steps, instructions }
    }
}

impl HasDeprecatedForm for Vec<Checklist> {
    /// The first checklist is safe for every topic.
    fn as_deprecated(&self) -> impl Serialize {
        self.first().map(|checklist| &checklist.steps)
    }
}

/// Returns the steps for each kind of topic. The first ones are safe for every topic, since someone
/// in a hurry reads no others. They are the only ones where partitions would be removed.
pub(super) fn checklists(
    from: Partitioning,
    to: Partitioning,
    is_compacted: Option<bool>,
) -> Vec<Checklist> {
    let new_topic = new_topic(from, to, is_compacted);
    if to.partition_count < from.partition_count {
        return vec![Checklist::new("Any topic", new_topic)];
    }
    vec![
        Checklist::new("A topic that is joined, compacted or read by Kafka Streams", new_topic),
        Checklist::new("Any other topic", in_place(from, to)),
    ]
}

/// Returns the steps for a topic in which no record may stay on its old partition.
fn new_topic(from: Partitioning, to: Partitioning, is_compacted: Option<bool>) -> Vec<Instruction> {
    let partitioner = to.partitioner().name();
    let topic_move = TopicMigration {
        partitioner: Some(partitioner),
        partition_count: to.partition_count.get(),
        is_compacted,
        preparations: vec![
            Instruction::new(
                "Start these steps for each joined topic too, unless it has the partitioner and the partition count of NEW.",
            ),
            Instruction::new(
                "Prepare each Kafka Streams application: it needs a new application.id and \
                 isolation.level=read_committed, and sends all its results again.",
            ),
        ],
        producer_changes: vec![match_partitioner(from, to)],
        final_check: format!("verify -P {}", shell_quote(partitioner)),
        ..TopicMigration::default()
    };
    topic_move.steps()
}

/// Returns the steps for a topic that keeps its old records where they are.
fn in_place(from: Partitioning, to: Partitioning) -> Vec<Instruction> {
    let mut changes = Vec::new();
    if from.partition_count != to.partition_count {
        changes.push(Instruction::new(
            "Set auto.offset.reset=earliest in the consumers, or they miss the first records of the new \
             partitions.",
        ));
        let command = format!(
            "kafka-topics.sh --bootstrap-server BROKER --alter --topic TOPIC --partitions {}",
            to.partition_count.get()
        );
        changes.push(
            Instruction::new("Add the partitions.")
                .with_command(SuggestedCommand::KafkaTool(command)),
        );
    }
    if !from.has_the_rule_of(to) {
        changes.push(match_partitioner(from, to));
    }
    in_place_steps(&changes)
}

fn match_partitioner(from: Partitioning, to: Partitioning) -> Instruction {
    let client = match from.resolved.client {
        Some(client) if !from.has_the_rule_of(to) => client.full_name(),
        _ => "CLIENT".into(),
    };
    let like = shell_quote(to.partitioner().name());
    Instruction::new(format!("Make all producers match {like}, also idle jobs."))
        .with_command(SuggestedCommand::WithoutInput(format!("settings {client} --like {like}")))
}
