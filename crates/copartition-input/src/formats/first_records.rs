//! Checks a doubtful record against the first records of its input.
//!
//! A record is doubtful if it may be truncated, or has another shape than the first records. Its
//! partition serves as a checksum of its key: if a partitioning rule explains the first records and
//! also the doubtful one, then that record was read completely and from the right fields.
//!
//! A record's *shape* is the parser's fingerprint of its structure (`Row::shape`).

use copartition::{PartitionCount, RULES, Rule};

/// The first keys with their partitions, and the shape of the first record with a key.
#[derive(Clone)]
pub(super) struct FirstRecords {
    partition_count: Option<PartitionCount>,
    shape: Option<u8>,
    /// How many rows have been counted towards `MAX_ROWS`.
    rows: usize,
    /// The records without a key before the first key. They are not counted as rows.
    leading_nulls: usize,
    /// The distinct keys of records with the first shape, each with its partition.
    keys: Vec<(Vec<u8>, u32)>,
    /// The rules that explain the keys, once they were needed. Most inputs never need them.
    rules: Option<Vec<&'static Rule>>,
}

/// How many rows count as the first records. They are read on one thread.
const MAX_ROWS: usize = 200;
/// How many records without a key may precede those rows. The limit ends the wait for a first key,
/// during which no worker threads can start.
const MAX_LEADING_NULLS: usize = 100_000;
/// Longer keys are not kept.
const MAX_KEY_BYTES: usize = 1024;
/// By how many standard deviations a rule must explain more keys than chance would. A higher value
/// accepts fewer rules, so more doubtful records are contradicted.
const MIN_STANDARD_DEVIATIONS: f64 = 4.0;
/// How many keys a rule must explain in any case, unless there are fewer keys in total.
pub(super) const MIN_EXPLAINED_KEYS: usize = 4;

impl FirstRecords {
    pub(super) fn new(partition_count: Option<PartitionCount>) -> Self {
        Self {
            partition_count,
            shape: None,
            rows: 0,
            leading_nulls: 0,
            keys: Vec::new(),
            rules: None,
        }
    }

    /// Returns whether the first records are still being collected.
    #[inline]
    pub(super) fn wants_more(&self) -> bool {
        self.rows < MAX_ROWS
    }

    /// Returns whether `shape` differs from that of the first record with a key.
    #[inline]
    pub(super) fn has_different_shape(&self, shape: u8) -> bool {
        self.shape.is_some_and(|first| first != shape)
    }

    /// Counts a row. `keyed_record` is its key, its partition and its shape, if it has them.
    #[cold]
    pub(super) fn add(&mut self, keyed_record: Option<(&[u8], u32, u8)>) {
        self.rows += 1;
        let Some((key, partition, shape)) = keyed_record else { return };
        let is_new = self.keys.iter().all(|known| (known.1, &*known.0) != (partition, key));
        // Records of another shape must not vouch for each other.
        if *self.shape.get_or_insert(shape) == shape && key.len() <= MAX_KEY_BYTES && is_new {
            self.keys.push((key.into(), partition));
            self.rules = None;
        }
    }

    /// Counts a row without a usable key, in an input that has partitions. Unlike `add(None)`, this
    /// does not count towards `MAX_ROWS` before the first key, so that keys are still collected
    /// after a long run of null keys.
    pub(super) fn add_null(&mut self) {
        if self.keys.is_empty() && self.leading_nulls < MAX_LEADING_NULLS {
            self.leading_nulls += 1;
        } else {
            self.rows += 1;
        }
    }

    /// Returns whether a partition's digits may be the start of a larger partition. With 12
    /// partitions, 1 may be the start of 10 or 11, but 2 is complete.
    pub(super) fn may_be_truncated_partition(&self, partition: u32) -> bool {
        let smallest_longer = u64::from(partition) * 10;
        partition > 0
            && self.partition_count.is_some_and(|count| smallest_longer < count.get().into())
    }

    /// Returns whether none of the rules that explain the first records maps `key` to `partition`.
    /// If no rule explains them, every key is contradicted. Without a partition count or an earlier
    /// key, none is.
    #[cold]
    pub(super) fn contradicts(&mut self, key: &[u8], partition: u32) -> bool {
        let Some(partition_count) = self.partition_count else { return false };
        if self.keys.is_empty() {
            return false;
        }
        let rules =
            self.rules.get_or_insert_with(|| find_explaining_rules(&self.keys, partition_count));
        !rules.iter().any(|rule| rule.partition(key, partition_count) == partition)
    }
}

/// Returns the rules that explain the most keys, then those that explain the most remaining keys,
/// and so on. Related rules agree on half of all keys, so a rule gets no credit for the keys of a
/// better one.
pub(super) fn find_explaining_rules(
    keys: &[(Vec<u8>, u32)],
    partition_count: PartitionCount,
) -> Vec<&'static Rule> {
    let explains = |rule: &Rule, (key, partition): &(Vec<u8>, u32)| {
        rule.partition(key, partition_count) == *partition
    };
    let mut rules = Vec::new();
    let mut unexplained: Vec<_> = keys.iter().collect();
    loop {
        // A wrong rule matches each key with this probability, so its matches are binomial.
        let probability = 1.0 / f64::from(partition_count.get());
        let trials = unexplained.len() as f64;
        let standard_deviation = (trials * probability * (1.0 - probability)).sqrt();
        let beyond_chance = trials * probability + MIN_STANDARD_DEVIATIONS * standard_deviation;
        // If only a few keys are left, explaining all of them is enough, subject to
        // `MIN_EXPLAINED_KEYS`.
        let min_matches = beyond_chance.min(trials).max(keys.len().min(MIN_EXPLAINED_KEYS) as f64);

        let count_matches = |rule| unexplained.iter().filter(|key| explains(rule, key)).count();
        let scored: Vec<_> = RULES.iter().map(|rule| (count_matches(rule), rule)).collect();
        let best = scored.iter().map(|(matches, _)| *matches).max().unwrap_or(0);
        if best == 0 || (best as f64) < min_matches {
            return rules;
        }

        rules.extend(scored.iter().filter(|(matches, _)| *matches == best).map(|(_, rule)| *rule));
        unexplained.retain(|key| !rules.iter().any(|rule| explains(rule, key)));
    }
}
