//! The keys that tell candidates apart.

use std::collections::BTreeMap;

use copartition::{PartitionCount, Rule};
use serde::{Serialize, Serializer};

use super::CandidateRule;
use crate::key::as_printable_text;

/// A key that candidates put on different partitions. Send it with the producer: its partition shows which
/// candidate is right.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DecidingKey {
    /// The key, which is text.
    pub key: String,
    /// Where each rule puts it: rule -> partition.
    #[serde(serialize_with = "by_name")]
    #[cfg_attr(feature = "schema", schemars(with = "BTreeMap<String, u32>"))]
    pub partitions: Vec<(&'static Rule, u32)>,
}

fn by_name<S: Serializer>(
    partitions: &[(&'static Rule, u32)],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let by_name: BTreeMap<&str, u32> =
        partitions.iter().map(|(rule, at)| (rule.name(), *at)).collect();
    by_name.serialize(serializer)
}

/// How many keys are tried until two candidates count as the same.
const PROBES: u32 = 10_000;
/// How many keys are made that look like those of the topic.
const LIKE_THESE: usize = 256;
/// How many larger partition counts are tried for one with which two rules differ.
const LARGER_COUNTS: usize = 64;

/// Finds a few keys that together tell all candidates apart, if that is possible.
pub(super) fn deciding_keys(candidates: &[CandidateRule], n: PartitionCount) -> Vec<DecidingKey> {
    let rules: Vec<&'static Rule> = candidates.iter().map(|candidate| candidate.rule).collect();
    find_distinguishing_keys(&rules, n, 0)
}

/// Finds keys that tell apart all rules that differ with `n` partitions, and at least `at_least` of them.
pub(crate) fn find_distinguishing_keys(
    rules: &[&'static Rule],
    n: PartitionCount,
    at_least: usize,
) -> Vec<DecidingKey> {
    let mut together: Vec<(usize, usize)> = Vec::new();
    for (one, rule) in rules.iter().enumerate() {
        let others = rules.iter().enumerate().skip(one + 1);
        let part = others.filter(|(_, other)| !rule.agrees_with(other, n));
        together.extend(part.map(|(other, _)| (one, other)));
    }
    let mut keys = Vec::new();
    // Some rules differ only for text that is not ASCII.
    let probes = (0..PROBES).flat_map(|i| [format!("probe-{i}"), format!("prob\u{e9}-{i}\u{e9}")]);
    for key in probes {
        if together.is_empty() && keys.len() >= at_least {
            break;
        }
        let at: Vec<u32> = rules.iter().map(|rule| rule.partition(key.as_bytes(), n)).collect();
        let before = together.len();
        together.retain(|&(one, other)| at.get(one) == at.get(other));
        if together.len() < before || keys.len() < at_least {
            let partitions = rules.iter().copied().zip(at).collect();
            keys.push(DecidingKey { key, partitions });
        }
    }
    keys
}

/// A larger partition count at which two rules differ that are the same at `n`.
pub(super) fn parting_count(one: &Rule, other: &Rule, n: PartitionCount) -> PartitionCount {
    let half_as_many_again = n.get().saturating_add(n.get() / 2);
    let larger = std::iter::once(half_as_many_again).chain(n.get()..=PartitionCount::MAX);
    larger
        .filter_map(PartitionCount::new)
        .take(LARGER_COUNTS)
        .find(|count| !one.agrees_with(other, *count))
        .unwrap_or(n)
}

/// Makes similar keys: each is one of the given keys with one byte taken from another one as long. A
/// number's byte in a text would be a key that nobody sends, and so would a byte of a schema's id.
pub(super) fn keys_like<'a>(keys: impl Iterator<Item = &'a [u8]>) -> Vec<Vec<u8>> {
    let keys: Vec<&[u8]> = keys.take(LIKE_THESE).collect();
    let like = |i: usize| {
        let mut key = keys.get(i % keys.len().max(1))?.to_vec();
        let others = keys.iter().cycle().skip((i * 13 + 5) % keys.len()).take(keys.len());
        let other = others.into_iter().find(|other| other.len() == key.len())?;
        let at = (i * 7 + i / keys.len().max(1)) % key.len().max(1);
        let byte = *other.get((i * 11 + 3) % other.len().max(1))?;
        let is_out_of_place = !byte.is_ascii() && as_printable_text(other).is_none();
        *key.get_mut(at)? = if is_out_of_place { *other.get(at)? } else { byte };
        Some(key)
    };
    (0..LIKE_THESE).filter_map(like).collect()
}
