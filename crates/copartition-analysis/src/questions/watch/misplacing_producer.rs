//! A producer that `watch` has recognized as the cause of misplaced records.

use copartition::{PartitionCount, Rule};

use crate::inference::Part;
use crate::key::HashedForm;

/// A producer that misplaces records, identified by how it computes partitions. Records do not name
/// their producer, so this stands for all producers that compute them this way.
#[derive(Clone, Copy)]
pub(super) struct MisplacingProducer {
    rule: &'static Rule,
    hashed_form: HashedForm,
    pub(super) partition_count: PartitionCount,
}

impl MisplacingProducer {
    /// Creates a producer that hashes the whole key.
    pub(super) fn from_rule(rule: &'static Rule, partition_count: PartitionCount) -> Self {
        Self { rule, hashed_form: HashedForm::WholeKey, partition_count }
    }

    /// Creates the producer of a [component](crate#glossary).
    /// Returns `None` if the component has no rule.
    pub(super) fn from_component(component: &Part) -> Option<Self> {
        Some(Self {
            rule: component.rule()?,
            hashed_form: component.hashed_form,
            partition_count: component.partition_count,
        })
    }

    /// Returns this producer as it behaves after it learns of another partition count.
    pub(super) fn with_partition_count(&self, partition_count: PartitionCount) -> Self {
        Self { partition_count, ..*self }
    }

    /// Returns whether this producer puts `key` on `partition`. That is false for a key that does
    /// not have its hashed form.
    pub(super) fn explains(&self, key: &[u8], partition: u32) -> bool {
        self.hashed_form.partition(self.rule, key, self.partition_count) == Some(partition)
    }

    /// Returns the rule's name, followed by the hashed form unless that is the whole key.
    pub(super) fn name(&self) -> String {
        match self.hashed_form {
            HashedForm::WholeKey => self.rule.name().into(),
            hashed_form => format!("{} of {}", self.rule.name(), hashed_form.name()),
        }
    }
}
