//! [`Repair`]: the finished list of steps that repair a topic, with the shorter alternative that
//! keeps the topic.

use super::procedure::{TopicMigration, in_place_steps};
use super::producer_changes::{OldCountCause, stop_using_old_counts};
use crate::report::{Instruction, SuggestedCommand, shell_quote};

/// The step for a topic whose records do not show a target partitioner.
pub(super) const CHOOSE_PARTITIONER: &str =
    "Choose one PARTITIONER for all producers (`copartition clients` lists them).";

/// The note below the steps of a migration.
const MIGRATION_NOTE: &str = "prepare the changes before you stop the producers. \
    docs/tasks/new-topic.md covers Kafka Streams, consumer lag, authentication and rollback";

/// The steps that repair a topic.
#[derive(Clone, Debug, Default)]
pub(super) struct Repair {
    /// The steps in a safe order. There are none if the topic has no fault.
    pub(super) steps: Vec<Instruction>,
    /// The steps for a user who keeps the topic instead of migrating it. There are none if that is
    /// not an option.
    pub(super) in_place_steps: Vec<Instruction>,
    /// What the user should know before starting.
    pub(super) note: Option<&'static str>,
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
            ..basic_migration(target, current_count)
        };
        if target.is_none() {
            migration.decisions.push(Instruction::new(CHOOSE_PARTITIONER));
        }
        Self::from_migration(&migration)
    }

    /// Returns the repair that migrates the records to a new topic.
    pub(super) fn from_migration(migration: &TopicMigration) -> Self {
        // Changing only the producers works if retention eventually deletes the misplaced records.
        // A compacted topic keeps them forever.
        let mut alternative = Vec::new();
        if migration.is_compacted != Some(true) && !migration.producer_changes.is_empty() {
            alternative.extend_from_slice(&migration.decisions);
            alternative.extend(in_place_steps(&migration.producer_changes));
        }
        Self { steps: migration.steps(), in_place_steps: alternative, note: Some(MIGRATION_NOTE) }
    }

    /// Returns the repair of a topic that must not be migrated: `steps`, followed by a check.
    pub(super) fn without_migration(mut steps: Vec<Instruction>) -> Self {
        steps.push(
            Instruction::new(
                "Check the topic again. While it still has the old records, add --since TIME:",
            )
            .with_command(SuggestedCommand::OnInput("identify".into())),
        );
        Self { steps, ..Self::default() }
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
