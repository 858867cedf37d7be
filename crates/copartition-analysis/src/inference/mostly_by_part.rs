//! Finds a partitioner such as `java+before=:` that placed most records of a topic, but not all.
//!
//! Such a topic has split keys and no client that fits, so it would look as if keys were ignored.

use std::collections::BTreeMap;

use copartition::{KeyPart, PARTITIONER_ROWS, PartitionCount, Partitioner, Rule};

use super::{MAX_CHANCE_OF_A_RARE_ONE, Pair, records, screened};

/// Returns the partitioner that explains the most records, and its share, if that is more than half.
pub(super) fn find(pairs: &[&Pair<'_>], n: PartitionCount) -> Option<(&'static Partitioner, f64)> {
    let rows = PARTITIONER_ROWS.iter();
    let tried: Vec<_> =
        rows.filter_map(|by| Some((by, by.rule()?, by.rule()?.key_part()?))).collect();
    let share = |rule: &Rule, pairs: &[&Pair<'_>]| {
        let explained = pairs.iter().filter(|pair| rule.partition(pair.key, n) == pair.partition);
        explained.map(|pair| pair.records).sum::<u64>() as f64 / records(pairs) as f64
    };
    let sample = screened(pairs);
    let fits = tried.iter().filter(|(_, rule, part)| {
        share(rule, &sample) > 0.5
            && tried.len() as f64 * chance(rule, *part, &sample, n) <= MAX_CHANCE_OF_A_RARE_ONE
    });
    let shares = fits.map(|(by, rule, _)| (*by, share(rule, pairs)));
    shares.filter(|(_, share)| *share > 0.5).min_by(|one, other| other.1.total_cmp(&one.1))
}

/// Returns an upper bound for the chance that a rule predicts so many parts by coincidence. Each part
/// counts once, with the partition that has most of its keys.
fn chance(rule: &Rule, part: KeyPart, pairs: &[&Pair<'_>], n: PartitionCount) -> f64 {
    let mut parts: BTreeMap<&[u8], (u32, BTreeMap<u32, usize>)> = BTreeMap::new();
    for pair in pairs.iter().filter(|pair| part.of(pair.key) != pair.key) {
        let predicted = || (rule.partition(pair.key, n), BTreeMap::new());
        let (_, keys) = parts.entry(part.of(pair.key)).or_insert_with(predicted);
        *keys.entry(pair.partition).or_default() += 1;
    }
    let right = parts.values().filter(|(predicted, keys)| {
        keys.iter().max_by_key(|(_, keys)| **keys).is_some_and(|(most, _)| most == predicted)
    });
    // There are fewer than 2^parts ways to choose the right ones, and each is right once in n times.
    (parts.len() as f64 - right.count() as f64 * f64::from(n.get()).log2()).exp2()
}
