//! Finds the lines of a log in which a message may have become a part of the key.
//!
//! A guessed format such as `key=%k` reads `key=user-7: timeout` as the key `user-7: timeout`, which
//! then seems to be on the wrong partition.

use copartition::{PartitionCount, Rule};
use copartition_analysis::records::LoggedKeyDoubt;
use copartition_analysis::{HashedForm, RuleFit};
use memchr::memmem;

use super::first_records::{MIN_EXPLAINED_KEYS, find_explaining_rules};
use super::line_format::EXTRA_COLUMN;

/// The texts with which a message may start after a key.
const SEPARATORS: [&str; 7] = [" ", "\t", ": ", ", ", "; ", " - ", " ("];

/// Tells a log's keys from those that may include a message.
#[derive(Clone)]
pub(super) struct KeyMessageCheck {
    /// The separators that the log's real keys are not known to contain.
    separators: Vec<&'static str>,
    /// Whether the real keys contain the byte that separates the log's own fields.
    allows_extra_column: bool,
    /// The rules that explain the keys without an unusual separator.
    rules: Vec<&'static Rule>,
    partition_count: PartitionCount,
}

impl KeyMessageCheck {
    /// Creates the check from a sample of keys with their partitions, for a log that has
    /// `field_separator` between its fields. Without a `partition_count`, the highest partition is
    /// taken as the last, and the result is `None` if there is none.
    ///
    /// A separator belongs to the keys if the partitions confirm the keys that contain it. So in a
    /// log of city names, `New York` is an ordinary key, and `New York: timeout` is not.
    pub(super) fn find(
        sample: &[(&[u8], u32)],
        field_separator: u8,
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
        let last_partition = keys.iter().map(|(_, partition)| *partition).max();
        let partition_count =
            partition_count.or_else(|| PartitionCount::new(last_partition?.saturating_add(1)))?;

        // As in other files, the first key shows which columns are usual. If it does not fit its
        // partition, it may itself include a message, so all keys must have the extra column.
        let (first_key, first_partition) = sample.first()?;
        let is_first_explained = || {
            let rules = find_explaining_rules(&keys, partition_count);
            let partition = rules.first().map(|rule| rule.partition(first_key, partition_count));
            partition == Some(*first_partition)
        };
        let allows_extra_column = sample.iter().all(|(key, _)| key.contains(&field_separator))
            || (first_key.contains(&field_separator) && is_first_explained());
        if !allows_extra_column {
            keys.retain(|(key, _)| !key.contains(&field_separator));
        }

        let mut rules = find_explaining_rules(&keys, partition_count);
        // A rare variant of a rule can agree with it on short keys, and fit a message by chance.
        rules.dedup_by(|variant, rule| {
            keys.iter().all(|(key, _)| {
                variant.partition(key, partition_count) == rule.partition(key, partition_count)
            })
        });
        // Without a rule, the partitions cannot show which separators are unusual.
        if rules.is_empty() {
            separators.clear();
        }
        Some(Self { separators, allows_extra_column, rules, partition_count })
    }

    /// Returns why a key may include a message, if it has an unusual separator. `shape` is that of
    /// the key's row.
    pub(super) fn find_doubt(
        &self,
        key: &[u8],
        partition: u32,
        shape: u8,
    ) -> Option<LoggedKeyDoubt> {
        let has_unusual_column = shape & EXTRA_COLUMN != 0 && !self.allows_extra_column;
        if !has_unusual_column && !contains_any(key, &self.separators) {
            return None;
        }
        let is_explained =
            self.rules.iter().any(|rule| rule.partition(key, self.partition_count) == partition);
        Some(if is_explained {
            LoggedKeyDoubt::UnusualSeparator
        } else {
            LoggedKeyDoubt::Unexplained
        })
    }
}

fn contains_any(key: &[u8], separators: &[&str]) -> bool {
    // Every separator has whitespace, which most keys lack.
    key.iter().any(u8::is_ascii_whitespace)
        && separators.iter().any(|separator| memmem::find(key, separator.as_bytes()).is_some())
}
