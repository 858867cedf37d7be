//! Who wrote how much of a mixture.

use std::collections::BTreeMap;

use copartition::PartitionCount;

use super::hypothesis::Hypothesis;
use super::{Pair, explains};

/// Which parts explain each pair: one bit per part.
pub(super) struct Fits {
    masks: Vec<u8>,
    parts: usize,
}

/// The records of a part: all of them, and those with each label.
#[derive(Clone, Default)]
pub(super) struct Shared {
    pub(super) records: f64,
    pub(super) labels: Vec<f64>,
}

impl Fits {
    /// Uses the first seven parts.
    pub(super) fn new(parts: &[Hypothesis], pairs: &[&Pair<'_>]) -> Self {
        let mask = |pair: &&Pair<'_>| {
            let bits = parts.iter().take(7).enumerate();
            bits.fold(0, |mask, (i, part)| mask | u8::from(explains(part, pair)) << i)
        };
        Self { masks: pairs.iter().map(mask).collect(), parts: parts.len().min(7) }
    }

    /// The pairs that only this part explains.
    pub(super) fn alone<'a, 'b>(&self, part: usize, pairs: &[&'a Pair<'b>]) -> Vec<&'a Pair<'b>> {
        self.among(&[part], pairs).collect()
    }

    /// The pairs that only these parts explain.
    pub(super) fn among<'a, 'b>(
        &self,
        parts: &[usize],
        pairs: &[&'a Pair<'b>],
    ) -> impl Iterator<Item = &'a Pair<'b>> {
        let wanted: u8 = parts.iter().map(|part| 1 << part).sum();
        let pairs = self.masks.iter().zip(pairs);
        pairs.filter(move |(mask, _)| **mask & !wanted == 0).map(|(_, pair)| *pair)
    }

    /// Shares the records out among the parts; the last entry is what no part wrote.
    ///
    /// Records that fit two parts are divided in the ratio of those that fit only one of them. If the
    /// biggest part got them all, it would have one n-th of every other part's records. Records that fit a
    /// part by chance are divided in the same way. This is expectation maximization. It is done for each
    /// label separately, since a service rarely changes its partitioner.
    pub(super) fn shared(&self, pairs: &[&Pair<'_>], n: PartitionCount) -> Vec<Shared> {
        let mut groups: BTreeMap<Option<u32>, BTreeMap<u8, f64>> = BTreeMap::new();
        for (mask, pair) in self.masks.iter().zip(pairs) {
            for seen in &pair.seen {
                let group = groups.entry(seen.label).or_default();
                *group.entry(*mask).or_default() += seen.records as f64;
            }
        }
        let mut all: BTreeMap<u8, f64> = BTreeMap::new();
        for (mask, records) in groups.values().flatten() {
            *all.entry(*mask).or_default() += records;
        }
        let even = vec![1.0; self.parts + 1];
        // One stray in n fits a part by chance. Among a few keys probably none does, however busy they are.
        let strays = self.masks.iter().filter(|mask| **mask == 0).count() as f64;
        let n = f64::from(n.get());
        let by_chance = if strays * 2.0 < n - 1.0 { 0.0 } else { 1.0 / n };
        let weights = self.likeliest(&all, &even, by_chance);
        let mut shared = vec![Shared::default(); self.parts + 1];
        for (label, group) in groups {
            let records = self.likeliest(&group, &weights, by_chance);
            for (of, records) in shared.iter_mut().zip(records) {
                of.records += records;
                if let Some(label) = label {
                    let at = label as usize;
                    of.labels.resize(of.labels.len().max(at + 1), 0.0);
                    of.labels.iter_mut().skip(at).take(1).for_each(|of| *of += records);
                }
            }
        }
        shared
    }

    /// The most likely number of records of each part and of none, starting from given weights.
    fn likeliest(&self, group: &BTreeMap<u8, f64>, start: &[f64], by_chance: f64) -> Vec<f64> {
        const MOST_STEPS: usize = 1_000;
        let all: f64 = group.values().sum();
        let mut records = start.to_vec();
        // If every record is explained, none is there by chance.
        if let Some(rest) = records.last_mut()
            && !group.contains_key(&0)
        {
            *rest = 0.0;
        }
        for _ in 0..MOST_STEPS {
            let mut next = vec![0.0; records.len()];
            for (mask, of_mask) in group {
                let likely = |i: usize, weight: f64| match i == self.parts {
                    true if *mask == 0 => 1.0,
                    true => weight * by_chance,
                    false if mask >> i & 1 == 1 => weight,
                    false => 0.0,
                };
                let sum: f64 = records.iter().enumerate().map(|(i, of)| likely(i, *of)).sum();
                for (i, (next, of)) in next.iter_mut().zip(&records).enumerate() {
                    *next += of_mask * likely(i, *of) / if sum > 0.0 { sum } else { 1.0 };
                }
            }
            let moved: f64 =
                next.iter().zip(&records).map(|(one, other)| (one - other).abs()).sum();
            records = next;
            if moved < 1e-6 * all {
                break;
            }
        }
        records
    }
}
