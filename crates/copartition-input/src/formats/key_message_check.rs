//! Finds the lines of a log in which a message has become a part of the key.
//!
//! A guessed format such as `key=%k` reads `key=user-7: timeout` as the key `user-7: timeout`, which
//! then seems to be on the wrong partition.

use copartition::{PartitionCount, Rule};
use copartition_analysis::{HashedForm, RuleFit};
use memchr::memmem;

use super::first_records::{MIN_EXPLAINED_KEYS, find_explaining_rules};

/// The texts with which a message may start after a key.
const SEPARATORS: [&str; 7] = [" ", "\t", ": ", ", ", "; ", " - ", " ("];

/// Tells a log's keys from those that may include a message.
#[derive(Clone)]
pub(super) struct KeyMessageCheck {
    /// The separators that the log's real keys are not known to contain.
    separators: Vec<&'static str>,
    /// The rules that explain the keys without those separators.
    rules: Vec<&'static Rule>,
    partition_count: PartitionCount,
}

impl KeyMessageCheck {
    /// Creates the check from a sample of keys with their partitions, or returns `None` if no rule
    /// explains them. Without a `partition_count`, the highest partition is taken as the last.
    ///
    /// A separator belongs to the keys if the partitions confirm the keys that contain it. So in a
    /// log of city names, `New York` is an ordinary key, and `New York: timeout` is not.
    pub(super) fn find(
        sample: &[(&[u8], u32)],
        partition_count: Option<PartitionCount>,
    ) -> Option<Self> {
        let is_part_of_keys = |separator: &str| {
            let mut keys = sample.to_vec();
            keys.retain(|(key, _)| contains_any(key, &[separator]));
            RuleFit::find(&keys, partition_count, 1).is_some_and(|fit| {
                fit.hashed_form == HashedForm::WholeKey && fit.explained >= MIN_EXPLAINED_KEYS
            })
        };
        let mut separators = SEPARATORS.to_vec();
        separators.retain(|separator| !is_part_of_keys(separator));

        let ordinary = sample.iter().filter(|(key, _)| !contains_any(key, &separators));
        let mut keys: Vec<_> =
            ordinary.map(|(key, partition)| (key.to_vec(), *partition)).collect();
        keys.sort_unstable();
        keys.dedup();
        let last_partition = keys.iter().map(|(_, partition)| *partition).max()?;
        let partition_count =
            partition_count.or(PartitionCount::new(last_partition.saturating_add(1)))?;

        let mut rules = find_explaining_rules(&keys, partition_count);
        // A rare variant of a rule can agree with it on short keys, and fit a message by chance.
        rules.dedup_by(|variant, rule| {
            keys.iter().all(|(key, _)| {
                variant.partition(key, partition_count) == rule.partition(key, partition_count)
            })
        });
        (!rules.is_empty()).then_some(Self { separators, rules, partition_count })
    }

    /// Returns whether a key has an unusual separator, and no rule maps it to `partition`.
    pub(super) fn may_include_message(&self, key: &[u8], partition: u32) -> bool {
        contains_any(key, &self.separators)
            && self.rules.iter().all(|rule| rule.partition(key, self.partition_count) != partition)
    }
}

fn contains_any(key: &[u8], separators: &[&str]) -> bool {
    // Every separator has whitespace, which most keys lack.
    key.iter().any(u8::is_ascii_whitespace)
        && separators.iter().any(|separator| memmem::find(key, separator.as_bytes()).is_some())
}
