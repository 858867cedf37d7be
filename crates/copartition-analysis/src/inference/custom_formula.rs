//! Partitioners that people write themselves instead of using a client's.

use std::collections::HashSet;

use copartition::{PartitionCount, Rule, Usage};
use serde::Serialize;

use super::custom_hash::{self, HomemadeHash};
use super::hypothesis::{Hypothesis, bytes_in};
use super::key_part::KeyPart;
use super::{MAX_CHANCE_OF_A_RARE_ONE, Pair, explains, partitioner_name_for_rule, significance};
use crate::clients::ranked_rules;

/// Leads to `split-keys`, which needs no partitioner.
pub(crate) const UNNAMED_FORMULA_HINT: &str =
    "-P has no name for this formula. To check that each key stays on one partition";

/// A formula that no client uses and that gives the right partitions.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ByHand {
    /// What the formula uses of the key: number, last_number, first_number, digits, byte_sum, byte_xor,
    /// first_byte, last_byte, length, hash or part.
    pub of: &'static str,
    /// The formula in words, such as `the number in the key % 6`.
    pub formula: String,
    /// The client's rule that the formula uses; null if it uses none.
    pub rule: Option<&'static str>,
    /// The formula's name, such as `java+before=:`, if it is the topic's only partitioner; otherwise null.
    pub partitioner: Option<&'static str>,
}

impl ByHand {
    /// Describes a rule over a part of the key. It is in `parts` too, but programs also read it here.
    pub(crate) fn from_key_part_rule(rule: &'static Rule) -> Option<Self> {
        let (whole, _) = rule.name().split_once('+')?;
        let formula = format!("{whole} of {}", KeyPart::Named(rule.key_part()?).words());
        Some(Self {
            of: "part",
            formula,
            rule: Some(whole),
            partitioner: Some(partitioner_name_for_rule(rule)),
        })
    }

    /// Finds a formula that gives the same partitions for these keys as a client's rule that fits.
    pub(super) fn in_place_of_a_client(pairs: &[&Pair<'_>], n: PartitionCount) -> Option<Self> {
        let found = formulas(pairs, n).next().or_else(|| Self::find_part(pairs, n));
        found.map(|(found, _)| found)
    }

    /// Finds a formula that gives every partition, with its chance of coincidence.
    pub(super) fn find(pairs: &[&Pair<'_>], n: PartitionCount) -> Option<(Self, f64)> {
        let found = formulas(pairs, n).find(|(_, chance)| *chance <= MAX_CHANCE_OF_A_RARE_ONE);
        found.or_else(|| Self::find_part(pairs, n))
    }

    /// Finds a formula that fits as well as a client that hashes other bytes than the key's own. With 4, 8
    /// or 16 partitions, different text around a key may leave its CRC-32 on the same partition.
    pub(super) fn in_place_of_other_bytes(
        &Hypothesis { rule, count, form }: &Hypothesis,
        pairs: &[&Pair<'_>],
    ) -> Option<Self> {
        let is_found = |byte: u8| {
            let before = |key| Some([[byte].as_slice(), &form.hashed_bytes(key)?].concat());
            let behind = |key| Some([key, [byte].as_slice()].concat());
            let places = |bytes: Option<Vec<u8>>, pair: &Pair<'_>| {
                bytes.is_some_and(|bytes| rule.partition(&bytes, count) == pair.partition)
            };
            pairs.iter().all(|pair| places(before(pair.key), pair))
                || pairs.iter().all(|pair| places(behind(pair.key), pair))
        };
        (0..=u8::MAX).any(is_found).then(|| {
            let formula = format!("{} of the key with something else around it", rule.name());
            Self { of: "hash", formula, rule: Some(rule.name()), partitioner: None }
        })
    }

    /// Finds a hash that explains as many keys as the only client that explains some of them.
    pub(super) fn in_place_of_a_part(client: &Hypothesis, pairs: &[&Pair<'_>]) -> Option<Self> {
        let (hash, explained) = HomemadeHash::best(&placed(pairs), client.count)?;
        let by_client = pairs.iter().filter(|pair| explains(client, pair)).count();
        (explained >= by_client).then(|| Self::hash(hash, client.count))
    }

    fn hash(hash: &HomemadeHash, n: PartitionCount) -> Self {
        let formula = format!("the hash {} % {}", hash.words, n.get());
        Self { of: "hash", formula, rule: None, partitioner: None }
    }

    /// Finds a part of the key, such as the tenant in `tenant:order`, from which a client's default
    /// rule gives every partition.
    fn find_part(pairs: &[&Pair<'_>], n: PartitionCount) -> Option<(Self, f64)> {
        let defaults = || ranked_rules().iter().filter(|(_, usage)| *usage == Some(Usage::Default));
        let tried = KeyPart::all().count() * defaults().count();
        let cuts = |part: &KeyPart| pairs.iter().any(|pair| part.of(pair.key) != Some(pair.key));
        let bytes = bytes_in(pairs);
        let occurs = |part: &KeyPart| match part {
            KeyPart::Named(part) => bytes.get(usize::from(part.separator())) == Some(&true),
            _ => pairs.first().is_some_and(|pair| part.of(pair.key).is_some()),
        };
        KeyPart::all().filter(occurs).filter(cuts).find_map(|part| {
            let places = |rule: &Rule, pair: &&Pair<'_>| {
                part.of(pair.key).is_some_and(|part| rule.partition(part, n) == pair.partition)
            };
            let (rule, _) =
                defaults().find(|(rule, _)| pairs.iter().all(|pair| places(rule, pair)))?;
            // A key that stays whole also fits the plain client, so it is no evidence for a part.
            let parts =
                pairs.iter().filter_map(|pair| part.of(pair.key).filter(|it| *it != pair.key));
            let hashes: HashSet<Option<u32>> =
                parts.filter(|it| !it.is_empty()).map(|it| rule.hash(it)).collect();
            let chance = significance::of_inputs(tried, hashes.len(), n);
            let formula = format!("{} of {}", rule.name(), part.words());
            (chance <= MAX_CHANCE_OF_A_RARE_ONE).then(|| {
                (Self { of: "part", formula, rule: Some(rule.name()), partitioner: None }, chance)
            })
        })
    }
}

/// Every formula over the whole key that gives every partition, with its chance of coincidence.
pub(super) fn formulas(
    pairs: &[&Pair<'_>],
    n: PartitionCount,
) -> impl Iterator<Item = (ByHand, f64)> {
    let remainders = NUMBERS.iter().filter_map(move |number| remainder(number, pairs, n));
    remainders.chain(hash(pairs, n))
}

/// Makes a number of a key, reduced by the second argument, a multiple of the partition count. `None` if
/// the key has no such number.
type Number = fn(&[u8], u128) -> Option<u128>;

/// The numbers whose remainder people use, the most common first.
const NUMBERS: [(&str, &str, Number); 9] = [
    ("number", "the number in the key", only_number),
    ("last_number", "the last number in the key", |key, modulus| {
        numbers(key).last().map(|digits| number(digits, modulus))
    }),
    ("first_number", "the first number in the key", |key, modulus| {
        numbers(key).next().map(|digits| number(digits, modulus))
    }),
    ("digits", "all digits of the key as one number", |key, modulus| {
        numbers(key).next()?;
        Some(number(&numbers(key).collect::<Vec<_>>().concat(), modulus))
    }),
    ("byte_sum", "the sum of the key's bytes", |key, _| {
        Some(key.iter().map(|byte| u128::from(*byte)).sum())
    }),
    ("byte_xor", "the XOR of the key's bytes", |key, _| {
        Some(key.iter().fold(0, |all, byte| all ^ u128::from(*byte)))
    }),
    ("first_byte", "the key's first byte", |key, _| Some((*key.first()?).into())),
    ("last_byte", "the key's last byte", |key, _| Some((*key.last()?).into())),
    ("length", "the key's length", |key, _| Some(key.len() as u128)),
];

/// The digits of each number in a text.
fn numbers(key: &[u8]) -> impl Iterator<Item = &[u8]> {
    key.split(|byte| !byte.is_ascii_digit()).filter(|digits| !digits.is_empty())
}

fn number(digits: &[u8], modulus: u128) -> u128 {
    digits.iter().fold(0, |number, digit| (number * 10 + u128::from(digit & 15)) % modulus)
}

/// The only number in a text, or four or eight bytes as a big-endian number.
fn only_number(key: &[u8], modulus: u128) -> Option<u128> {
    let mut numbers = numbers(key);
    match (numbers.next(), numbers.next()) {
        (Some(digits), None) if !key.contains(&0) => Some(number(digits, modulus)),
        _ if matches!(key.len(), 4 | 8) => {
            Some(key.iter().fold(0, |number, byte| number << 8 | u128::from(*byte)) % modulus)
        }
        _ => None,
    }
}

/// Finds out whether the partitions are a number's remainders, perhaps moved by a constant.
fn remainder(
    &(of, words, number): &(&'static str, &str, Number),
    pairs: &[&Pair<'_>],
    n: PartitionCount,
) -> Option<(ByHand, f64)> {
    let count = u128::from(n.get());
    // Large enough to tell different numbers from each other.
    let modulus = count << 32;
    let first = pairs.first()?;
    let moved = (u128::from(first.partition) + count - number(first.key, modulus)? % count) % count;
    let mut inputs = HashSet::new();
    for pair in pairs {
        let number = number(pair.key, modulus)?;
        if (number + moved) % count != pair.partition.into() {
            return None;
        }
        inputs.insert(number);
    }
    let formula = match moved {
        0 => format!("{words} % {count}"),
        _ if moved * 2 > count => format!("({words} - {}) % {count}", count - moved),
        _ => format!("({words} + {moved}) % {count}"),
    };
    // The first key determined the constant, so it is no evidence.
    let chance = significance::of_inputs(NUMBERS.len(), inputs.len() - 1, n);
    Some((ByHand { of, formula, rule: None, partitioner: None }, chance))
}

fn hash(pairs: &[&Pair<'_>], n: PartitionCount) -> Option<(ByHand, f64)> {
    let hash = HomemadeHash::find(&placed(pairs), n)?;
    let hashes: HashSet<u32> = pairs.iter().map(|pair| hash.of(pair.key) as u32).collect();
    let chance = significance::of_inputs(custom_hash::TRIED, hashes.len(), n);
    Some((ByHand::hash(hash, n), chance))
}

fn placed<'a>(pairs: &[&Pair<'a>]) -> Vec<(&'a [u8], u32)> {
    pairs.iter().map(|pair| (pair.key, pair.partition)).collect()
}
