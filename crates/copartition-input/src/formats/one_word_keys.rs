//! Finds the lines of a log in which a message has become a part of the key.
//!
//! A guessed format such as `key=%k` reads `key=user-7: timeout` as the key `user-7: timeout`, which
//! then seems to be on the wrong partition.

use copartition::{PartitionCount, Rule};
use copartition_analysis::{HashedForm, RuleFit};

use super::first_records::{MIN_EXPLAINED_KEYS, find_explaining_rules};

/// The rules that explain the keys of a log, if nothing shows that its keys can have spaces.
#[derive(Clone)]
pub(super) struct OneWordKeys {
    rules: Vec<&'static Rule>,
    partition_count: PartitionCount,
}

impl OneWordKeys {
    /// Finds the rules for a sample of keys with their partitions. Without a `partition_count`, the
    /// highest partition is taken as the last.
    ///
    /// Returns `None` if no rule explains the keys without spaces, or if the partitions confirm
    /// those with spaces, as they do for names such as `New York`.
    pub(super) fn find(
        sample: &[(&[u8], u32)],
        partition_count: Option<PartitionCount>,
    ) -> Option<Self> {
        let (phrases, words): (Vec<_>, Vec<_>) =
            sample.iter().copied().partition(|(key, _)| has_space(key));
        let is_convincing = |fit: RuleFit| {
            fit.hashed_form == HashedForm::WholeKey && fit.explained >= MIN_EXPLAINED_KEYS
        };
        if RuleFit::find(&phrases, partition_count, 1).is_some_and(is_convincing) {
            return None;
        }

        let last_partition = words.iter().map(|(_, partition)| *partition).max()?;
        let partition_count =
            partition_count.or(PartitionCount::new(last_partition.saturating_add(1)))?;
        let mut words: Vec<_> =
            words.into_iter().map(|(key, partition)| (key.to_vec(), partition)).collect();
        words.sort_unstable();
        words.dedup();
        let mut rules = find_explaining_rules(&words, partition_count);
        // A rare variant of a rule can agree with it on short keys, and fit a message by chance.
        rules.dedup_by(|variant, rule| {
            words.iter().all(|(key, _)| {
                variant.partition(key, partition_count) == rule.partition(key, partition_count)
            })
        });
        (!rules.is_empty()).then_some(Self { rules, partition_count })
    }

    /// Returns whether a key has a space, and none of the rules maps it to `partition`.
    pub(super) fn may_include_message(&self, key: &[u8], partition: u32) -> bool {
        has_space(key)
            && self.rules.iter().all(|rule| rule.partition(key, self.partition_count) != partition)
    }
}

fn has_space(key: &[u8]) -> bool {
    key.iter().any(u8::is_ascii_whitespace)
}
