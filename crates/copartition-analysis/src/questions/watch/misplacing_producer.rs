use copartition::{PartitionCount, Rule};

use crate::inference::Part;
use crate::key::HashedForm;

/// A way in which records get to a wrong partition.
#[derive(Clone, Copy)]
pub(super) struct Writer {
    rule: &'static Rule,
    form: HashedForm,
    pub(super) count: PartitionCount,
}

impl Writer {
    /// A client that hashes the key itself.
    pub(super) fn of(rule: &'static Rule, count: PartitionCount) -> Self {
        Self { rule, form: HashedForm::WholeKey, count }
    }

    pub(super) fn new(part: &Part) -> Option<Self> {
        Some(Self { rule: part.rule()?, form: part.hashed_form, count: part.partition_count })
    }

    /// The same producers after they learned of another partition count.
    pub(super) fn with(&self, count: PartitionCount) -> Self {
        Self { count, ..*self }
    }

    /// The partition where it puts a key; `None` for a key that it does not write.
    pub(super) fn puts(&self, key: &[u8]) -> Option<u32> {
        self.form.partition(self.rule, key, self.count)
    }

    /// The rule's name, and which bytes are hashed if not the key's own.
    pub(super) fn name(&self) -> String {
        match self.form {
            HashedForm::WholeKey => self.rule.name().into(),
            form => format!("{} of {}", self.rule.name(), form.name()),
        }
    }
}
