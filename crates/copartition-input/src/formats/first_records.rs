//! Checks a doubtful record against the first records of its input.
//!
//! A partition is a checksum of its key. If a rule explains the first records and also the doubtful
//! one, then that record was read whole and from the right fields.

use copartition::{PartitionCount, RULES, Rule};

/// The first keys with their partitions, and the shape of the first record.
#[derive(Clone)]
pub(super) struct FirstRecords {
    count: Option<PartitionCount>,
    shape: Option<u8>,
    rows: usize,
    /// The records without a key before the first key. They are not counted as rows.
    first_nulls: usize,
    keys: Vec<(Vec<u8>, u32)>,
    /// The rules that explain the keys, once they were needed. Most inputs never need them.
    rules: Option<Vec<&'static Rule>>,
}

const MOST_ROWS: usize = 200;
/// One thread reads the first records, so the wait for a key must end.
const MOST_FIRST_NULLS: usize = 100_000;
const LONGEST_KEY: usize = 1024;

impl FirstRecords {
    pub(super) fn new(count: Option<PartitionCount>) -> Self {
        Self { count, shape: None, rows: 0, first_nulls: 0, keys: Vec::new(), rules: None }
    }

    #[inline]
    pub(super) fn wants_more(&self) -> bool {
        self.rows < MOST_ROWS
    }

    /// Whether a record with a key has another shape than the first such record.
    #[inline]
    pub(super) fn has_different_shape(&self, shape: u8) -> bool {
        self.shape.is_some_and(|first| first != shape)
    }

    /// Counts a row; `placed` is its key, its partition and its shape, if it has them.
    #[cold]
    pub(super) fn add(&mut self, placed: Option<(&[u8], u32, u8)>) {
        self.rows += 1;
        let Some((key, partition, shape)) = placed else { return };
        let is_new = self.keys.iter().all(|known| (known.1, &*known.0) != (partition, key));
        // Records of another shape must not vouch for each other.
        if *self.shape.get_or_insert(shape) == shape && key.len() <= LONGEST_KEY && is_new {
            self.keys.push((key.into(), partition));
            self.rules = None;
        }
    }

    /// Counts a row that has a partition but no key.
    pub(super) fn add_null(&mut self) {
        match self.keys.is_empty() && self.first_nulls < MOST_FIRST_NULLS {
            true => self.first_nulls += 1,
            false => self.rows += 1,
        }
    }

    /// Whether a partition's number may be the start of a larger one.
    pub(super) fn may_be_truncated_partition(&self, partition: u32) -> bool {
        let least = u64::from(partition) * 10;
        partition > 0 && self.count.is_some_and(|count| least < count.get().into())
    }

    /// Whether no rule of the first records puts a key on this partition. Without a partition count or
    /// an earlier key, nothing speaks against it.
    #[cold]
    pub(super) fn contradicts(&mut self, key: &[u8], partition: u32) -> bool {
        let Some(count) = self.count.filter(|_| !self.keys.is_empty()) else { return false };
        let rules = self.rules.get_or_insert_with(|| rules_of(&self.keys, count));
        !rules.iter().any(|rule| rule.partition(key, count) == partition)
    }
}

/// Returns the best rules for these keys, then the best for the rest, and so on. Related rules agree on
/// half of all keys, so a rule gets no credit for the keys of a better one.
fn rules_of(keys: &[(Vec<u8>, u32)], count: PartitionCount) -> Vec<&'static Rule> {
    let explains =
        |rule: &Rule, (key, partition): &(Vec<u8>, u32)| rule.partition(key, count) == *partition;
    let (mut rules, mut rest) = (Vec::new(), keys.iter().collect::<Vec<_>>());
    loop {
        // Four standard deviations more than chance would give, or all of a few keys.
        let (tried, chance) = (rest.len() as f64, 1.0 / f64::from(count.get()));
        let beyond_chance = tried * chance + 4.0 * (tried * chance * (1.0 - chance)).sqrt();
        let least = beyond_chance.min(tried).max(keys.len().min(4) as f64);
        let explained = |rule| rest.iter().filter(|key| explains(rule, key)).count();
        let rated: Vec<_> = RULES.iter().map(|rule| (explained(rule), rule)).collect();
        let best = rated.iter().map(|(explained, _)| *explained).max().unwrap_or(0);
        if best == 0 || (best as f64) < least {
            return rules;
        }
        rules.extend(
            rated.iter().filter(|(explained, _)| *explained == best).map(|(_, rule)| *rule),
        );
        rest.retain(|key| !rules.iter().any(|rule| explains(rule, key)));
    }
}
