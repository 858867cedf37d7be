//! Chooses between the ways to read a dump by its partitions: if a known rule puts the keys of one way
//! where the dump has them, these are the keys that were sent.

use std::collections::HashSet;

use copartition::{PartitionCount, RULES, Rule};

/// Distinct keys, each with its partition.
#[derive(Default)]
pub(super) struct Evidence {
    keys: Vec<(Vec<u8>, u32)>,
    known: HashSet<Vec<u8>>,
}

const MOST_KEYS: usize = 300;
const LONGEST_KEY: usize = 4096;
/// The chance of a coincidence for one rule. There are dozens of rules and of ways to read a dump.
const CHANCE: f64 = 1e-6;

impl Evidence {
    pub(super) fn add(&mut self, key: &[u8], partition: u64) {
        let has_room = self.keys.len() < MOST_KEYS && (1..=LONGEST_KEY).contains(&key.len());
        if let Ok(partition) = u32::try_from(partition)
            && has_room
            && self.known.insert(key.into())
        {
            self.keys.push((key.into(), partition));
        }
    }

    /// Returns how many keys the best rule explains, if that is no coincidence. The topic may have had
    /// fewer partitions than `count` at the time of the dump's first records.
    pub(super) fn proof(&self, count: Option<PartitionCount>) -> Option<usize> {
        let keys = self.keys.len() as f64;
        let best = |count: PartitionCount| {
            let fitting = RULES.iter().map(|rule| self.fitting(rule, count)).max()?;
            let (share, expected) = (fitting as f64 / keys, 1.0 / f64::from(count.get()));
            // Chernoff's bound for the tail of the binomial distribution.
            let term =
                |got: f64, expected: f64| if got > 0.0 { got * (got / expected).ln() } else { 0.0 };
            let surprise = keys * (term(share, expected) + term(1.0 - share, 1.0 - expected));
            // Real keys are not random, so a small share proves nothing.
            (share > expected.max(0.3) && surprise > -CHANCE.ln()).then_some(fitting)
        };
        self.counts(count).filter_map(best).max()
    }

    /// The same, or all keys if Java's rule explains them, however few they are.
    pub(super) fn sign(&self, count: Option<PartitionCount>) -> Option<usize> {
        let java = copartition::resolve("java").ok()?.partitioner.rule()?;
        let keys = self.keys.len();
        let is_java = self.counts(count).take(1).any(|count| self.fitting(java, count) == keys);
        if is_java { Some(keys) } else { self.proof(count) }
    }

    fn counts(&self, given: Option<PartitionCount>) -> impl Iterator<Item = PartitionCount> {
        let last = self.keys.iter().map(|(_, partition)| i64::from(*partition)).max();
        let least = last.and_then(|last| PartitionCount::try_from(last + 1).ok());
        let given = given.filter(|given| least.is_some_and(|least| least.get() < given.get()));
        given.into_iter().chain(least)
    }

    fn fitting(&self, rule: &Rule, count: PartitionCount) -> usize {
        self.keys.iter().filter(|(key, partition)| rule.partition(key, count) == *partition).count()
    }
}
