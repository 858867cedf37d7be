//! [`Hypothesis`], one way in which a producer may compute partitions.
//!
//! The census checks records against hypotheses, the inference weighs the evidence for them, and
//! `watch` counts misplaced records under them.

use copartition::{PartitionCount, Rule};

use super::HashedForm;

/// A rule, the bytes of the key that it hashes, and a partition count.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Hypothesis {
    pub(crate) rule: &'static Rule,
    /// Which bytes the rule is given, such as the whole key or the key without its window.
    pub(crate) form: HashedForm,
    /// The count that the producer used, which may be smaller than the topic's.
    pub(crate) partition_count: PartitionCount,
}

impl Hypothesis {
    /// Returns this hypothesis with another partition count.
    pub(crate) const fn with_count(self, partition_count: PartitionCount) -> Self {
        Self { partition_count, ..self }
    }

    /// Returns the predicted partition of a key, or `None` if the key lacks the hashed form.
    #[inline]
    pub(crate) fn partition(&self, key: &[u8]) -> Option<u32> {
        self.form.partition(self.rule, key, self.partition_count)
    }

    /// Returns whether both hypotheses give every possible key the same partition.
    pub(crate) fn is_equivalent(&self, other: &Self) -> bool {
        self.form == other.form
            && self.partition_count == other.partition_count
            && self.rule.agrees_with(other.rule, self.partition_count)
    }
}
