//! [`Repair`]: the steps that repair a topic, which are usually those of a migration.

use super::procedure::TopicMigration;
use super::producer_changes::{OldCountCause, stop_using_old_counts};
use crate::report::{InputContext, Instruction, SuggestedCommand, shell_quote};

/// The step for a topic whose records do not show a target partitioner.
pub(super) const CHOOSE_PARTITIONER: &str =
    "Choose one PARTITIONER for all producers (`copartition clients` lists them).";

/// Returns the step before the copy of a topic whose partitioner is not known. The copy would
/// scatter the keys that a custom partitioner keeps together.
pub(crate) fn choose_unknown_partitioner() -> Instruction {
    Instruction::new(format!(
        "{CHOOSE_PARTITIONER} If a producer deliberately keeps related keys together, such as \
         those of one tenant, choose its partitioner."
    ))
}

/// The note below the steps of a migration.
pub(crate) const MIGRATION_NOTE: &str = "prepare the changes before you stop the producers. \
    docs/tasks/new-topic.md covers Kafka Streams, consumer lag, ACLs, schemas and rollback";

/// The steps that repair a topic.
#[derive(Clone, Debug, Default)]
pub(super) struct Repair {
    /// The migration to a new topic, if the topic needs one.
    pub(super) migration: Option<TopicMigration>,
    /// The steps for a faulty topic that must not be migrated.
    other_steps: Vec<Instruction>,
    /// What the user should know before starting.
    pub(super) note: Option<&'static str>,
    /// Whether the producers ignore the keys, which needs no repair if it is intended.
    pub(super) is_optional: bool,
}

impl Repair {
    /// Returns the repair of a topic that has just grown from `old_count` to `current_count`
    /// partitions. Without a `target` partitioner, a step lets the user choose one.
    pub(super) fn after_growth(
        old_count: u32,
        current_count: u32,
        target: Option<&'static str>,
    ) -> Self {
        let change = stop_using_old_counts(&[old_count], current_count, OldCountCause::Growth);
        let mut migration = TopicMigration {
            producer_changes: vec![change],
            has_split_keys: true,
            ..basic_migration(target, current_count)
        };
        if target.is_none() {
            migration.decisions.push(Instruction::new(CHOOSE_PARTITIONER));
        }
        Self::from_migration(migration)
    }

    /// Returns the repair that migrates the records to a new topic.
    pub(super) fn from_migration(migration: TopicMigration) -> Self {
        Self { migration: Some(migration), note: Some(MIGRATION_NOTE), ..Self::default() }
    }

    pub(super) fn has_steps(&self) -> bool {
        self.migration.is_some() || !self.other_steps.is_empty()
    }

    /// Returns the steps in a safe order. There are none if the topic has no fault.
    pub(super) fn steps(&self, context: &InputContext) -> Vec<Instruction> {
        match &self.migration {
            Some(migration) => migration.steps(context),
            None => self.other_steps.clone(),
        }
    }

    /// Returns the repair of a topic that must not be migrated: `steps`, followed by a check.
    pub(super) fn without_migration(mut steps: Vec<Instruction>) -> Self {
        steps.push(
            Instruction::new(
                "Check the topic again. While it still has the old records, add --since TIME. If \
                 a producer's timestamps lag or run ahead, add -o -N (the last N offsets) instead:",
            )
            .with_command(SuggestedCommand::OnInput("identify".into())),
        );
        Self { other_steps: steps, ..Self::default() }
    }
}

/// Returns a migration by the topic copier, without any decisions or producer changes yet.
///
/// The new topic is checked with `verify` against `target`, or with `split-keys` if the target is
/// not known.
pub(super) fn basic_migration(
    target: Option<&'static str>,
    partition_count: u32,
) -> TopicMigration {
    let verify = target.map(|target| format!("verify -P {}", shell_quote(target)));
    TopicMigration {
        partitioner: target,
        partition_count,
        suspect_keys: verify
            .as_ref()
            .map(|verify| SuggestedCommand::OnInput(format!("{verify} --format csv"))),
        final_check: verify.unwrap_or_else(|| "split-keys".into()),
        ..TopicMigration::default()
    }
}
