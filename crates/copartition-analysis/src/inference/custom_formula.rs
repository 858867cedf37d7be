//! Recognizes partitioning formulas that people write themselves instead of using a client's.
//!
//! Three families are tested:
//!
//! - a number derived from the key, modulo the partition count, such as `user-17` on partition
//!   `17 % 6`;
//! - a textbook hash of the whole key, from `custom_hash`;
//! - a client's default rule applied to a part of the key, from `key_part`.
//!
//! A formula must explain every observation (a key on a partition), so one misplaced key rejects
//! it. The exception is [`ByHand::find_rival_hash`].
//!
//! The public name of a custom formula is `ByHand`.

use std::collections::HashSet;

use copartition::{PartitionCount, Rule, Usage};
use serde::Serialize;

use super::custom_hash::{CustomHash, TESTED_HASH_VARIANTS};
use super::key_part::CustomKeyPart;
use super::observation::{ByteSet, Observation, keys_with_partitions, only_partition};
use super::p_value_limits::MAX_RARE_P_VALUE;
use super::significance::exact_fit_p_value;
use crate::clients::ranked_rules;
use crate::key::{HashedForm, Hypothesis};
use crate::names::named_enum;

/// The text that introduces a `split-keys` command, which needs no partitioner name.
pub(crate) const UNNAMED_FORMULA_HINT: &str =
    "check that each key stays on one partition (-P does not support this formula)";

/// A custom formula that gives the observed partitions, and that no known client uses.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ByHand {
    /// What the formula takes from the key: number, last_number, first_number, digits, byte_sum,
    /// byte_xor, first_byte, last_byte, length, hash or part.
    #[serde(rename = "of")]
    pub input: FormulaInput,
    /// The formula in words, such as `the number in the key % 6`.
    pub formula: String,
    /// The client's rule that the formula uses; null if it uses none.
    pub rule: Option<&'static str>,
    /// The formula's partitioner name, such as `java+before=:`, if it is the topic's only
    /// partitioner; otherwise null.
    pub partitioner: Option<&'static str>,
}

named_enum! {
    /// What a custom formula takes from the key.
    pub enum FormulaInput {
        /// The only number in the key.
        Number = "number",
        /// The last number in the key.
        LastNumber = "last_number",
        /// The first number in the key.
        FirstNumber = "first_number",
        /// All digits as one number.
        Digits = "digits",
        /// The sum of the bytes.
        ByteSum = "byte_sum",
        /// The XOR of the bytes.
        ByteXor = "byte_xor",
        /// The first byte.
        FirstByte = "first_byte",
        /// The last byte.
        LastByte = "last_byte",
        /// The number of bytes.
        Length = "length",
        /// A hash of the whole key.
        Hash = "hash",
        /// A hash of a part of the key.
        Part = "part",
    }
}

/// A formula that explains every observation, and the probability that it does so by chance.
pub(super) struct FormulaFit {
    pub(super) formula: ByHand,
    pub(super) p_value: f64,
}

impl ByHand {
    /// Finds a formula that explains every observation with a significant p-value.
    ///
    /// Keys that are all on one partition are no evidence for a formula over the whole key. Such
    /// formulas mix poorly, and may depend only on bytes that all keys share: `h = 10 * h + byte`
    /// modulo 2 puts every key that ends in `k` on partition 1.
    pub(super) fn find(
        observations: &[&Observation<'_>],
        partition_count: PartitionCount,
    ) -> Option<FormulaFit> {
        if only_partition(observations).is_some() {
            return find_key_part_formula(observations, partition_count);
        }
        find_whole_key_formulas(observations, partition_count)
            .find(|fit| fit.p_value <= MAX_RARE_P_VALUE)
            .or_else(|| find_key_part_formula(observations, partition_count))
    }

    /// Finds a formula that explains the same keys as a client's rule that fits them all.
    ///
    /// A formula over the whole key need not be significant here, because it is only reported as an
    /// alternative to the client.
    pub(super) fn find_equivalent(
        observations: &[&Observation<'_>],
        partition_count: PartitionCount,
    ) -> Option<Self> {
        find_whole_key_formulas(observations, partition_count)
            .next()
            .or_else(|| find_key_part_formula(observations, partition_count))
            .map(|fit| fit.formula)
    }

    /// Finds an alternative to a hypothesis that hashes bytes other than the whole key: the same
    /// rule with some other text around the key.
    ///
    /// With 4, 8 or 16 partitions, different text around a key may leave its CRC-32 on the same
    /// partition. This is detected by trying each possible byte before the hashed bytes, and after
    /// the whole key.
    pub(super) fn find_affixed_key(
        hypothesis: &Hypothesis,
        observations: &[&Observation<'_>],
    ) -> Option<Self> {
        let Hypothesis { rule, form, partition_count } = *hypothesis;
        let fits_with_prefix = |byte: u8| {
            observations.iter().all(|observation| {
                form.hashed_bytes(observation.key).is_some_and(|hashed| {
                    let prefixed = [[byte].as_slice(), &hashed].concat();
                    rule.partition(&prefixed, partition_count) == observation.partition
                })
            })
        };
        let fits_with_suffix = |byte: u8| {
            observations.iter().all(|observation| {
                let suffixed = [observation.key, [byte].as_slice()].concat();
                rule.partition(&suffixed, partition_count) == observation.partition
            })
        };
        if !(0..=u8::MAX).any(|byte| fits_with_prefix(byte) || fits_with_suffix(byte)) {
            return None;
        }

        let formula = format!("{} of the key with something else around it", rule.name());
        Some(Self {
            input: FormulaInput::Hash,
            formula,
            rule: Some(rule.name()),
            partitioner: None,
        })
    }

    /// Finds a custom hash that explains at least as many observations as `client`, which is the
    /// only hypothesis that the search for a mixture found.
    pub(super) fn find_rival_hash(
        client: &Hypothesis,
        observations: &[&Observation<'_>],
    ) -> Option<Self> {
        let inputs = keys_with_partitions(observations);
        let (hash, explained) = CustomHash::find_best_fit(&inputs, client.partition_count)?;
        if explained < client.count_explained(observations) {
            return None;
        }
        Some(Self::from_custom_hash(hash, client.partition_count))
    }

    fn from_custom_hash(hash: &CustomHash, partition_count: PartitionCount) -> Self {
        let formula = format!("the hash {} % {}", hash.description, partition_count.get());
        Self { input: FormulaInput::Hash, formula, rule: None, partitioner: None }
    }
}

/// Returns the formulas over the whole key that explain every observation, significant or not.
pub(super) fn find_whole_key_formulas(
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
) -> impl Iterator<Item = FormulaFit> {
    KEY_NUMBERS
        .iter()
        .filter_map(move |key_number| fit_remainder(key_number, observations, partition_count))
        .chain(fit_custom_hash(observations, partition_count))
}

/// Finds a part of the key, such as the tenant in `tenant:order`, from which a client's default
/// rule gives every partition with a significant p-value.
fn find_key_part_formula(
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
) -> Option<FormulaFit> {
    let mut default_rules: Vec<&'static Rule> = ranked_rules()
        .iter()
        .filter(|(_, usage)| *usage == Some(Usage::Default))
        .map(|(rule, _)| *rule)
        .collect();
    let tested = CustomKeyPart::all().count() * default_rules.len();
    // A weak hash can put all keys on one partition merely because they end in the same byte.
    if only_partition(observations).is_some() {
        default_rules.retain(|&rule| {
            !Hypothesis { rule, form: HashedForm::WholeKey, partition_count }.has_weak_hash()
        });
    }

    let keys = || observations.iter().map(|observation| observation.key);
    let key_bytes = ByteSet::from_keys(observations);

    for part in CustomKeyPart::all() {
        let is_present = match part {
            CustomKeyPart::Named(named) => key_bytes.contains(named.separator()),
            _ => keys().next().is_some_and(|key| part.extract(key).is_some()),
        };
        if !is_present || keys().all(|key| part.extract(key) == Some(key)) {
            continue;
        }

        let explains_all = |rule: &&Rule| {
            observations.iter().all(|observation| {
                part.extract(observation.key).map(|bytes| rule.partition(bytes, partition_count))
                    == Some(observation.partition)
            })
        };
        let Some(rule) = default_rules.iter().copied().find(explains_all) else { continue };

        // A key that stays whole also fits the plain client, so it is no evidence for a key part.
        let hashes: HashSet<Option<u32>> = keys()
            .filter_map(|key| part.extract(key).filter(|bytes| *bytes != key && !bytes.is_empty()))
            .map(|bytes| rule.hash(bytes))
            .collect();
        let p_value = exact_fit_p_value(tested, hashes.len(), partition_count);
        if p_value <= MAX_RARE_P_VALUE {
            let formula = format!("{} of {}", rule.name(), part.describe());
            let formula = ByHand {
                input: FormulaInput::Part,
                formula,
                rule: Some(rule.name()),
                partitioner: None,
            };
            return Some(FormulaFit { formula, p_value });
        }
    }
    None
}

/// A way to derive a number from a key.
struct KeyNumber {
    input: FormulaInput,
    description: &'static str,
    /// Returns a key's number, or `None` if the key has no such number. A number that could
    /// overflow is reduced by the second argument, which is a multiple of the partition count.
    extract: fn(&[u8], u128) -> Option<u128>,
}

/// The numbers whose remainder people use as the partition, the most common first.
const KEY_NUMBERS: [KeyNumber; 9] = [
    KeyNumber {
        input: FormulaInput::Number,
        description: "the number in the key",
        extract: extract_only_number,
    },
    KeyNumber {
        input: FormulaInput::LastNumber,
        description: "the last number in the key",
        extract: |key, modulus| digit_runs(key).last().map(|digits| parse_modulo(digits, modulus)),
    },
    KeyNumber {
        input: FormulaInput::FirstNumber,
        description: "the first number in the key",
        extract: |key, modulus| digit_runs(key).next().map(|digits| parse_modulo(digits, modulus)),
    },
    KeyNumber {
        input: FormulaInput::Digits,
        description: "all digits of the key as one number",
        extract: |key, modulus| {
            let digits: Vec<u8> = key.iter().copied().filter(u8::is_ascii_digit).collect();
            if digits.is_empty() { None } else { Some(parse_modulo(&digits, modulus)) }
        },
    },
    KeyNumber {
        input: FormulaInput::ByteSum,
        description: "the sum of the key's bytes",
        extract: |key, _| Some(key.iter().map(|byte| u128::from(*byte)).sum()),
    },
    KeyNumber {
        input: FormulaInput::ByteXor,
        description: "the XOR of the key's bytes",
        extract: |key, _| Some(key.iter().fold(0, |xor, byte| xor ^ u128::from(*byte))),
    },
    KeyNumber {
        input: FormulaInput::FirstByte,
        description: "the key's first byte",
        extract: |key, _| key.first().copied().map(u128::from),
    },
    KeyNumber {
        input: FormulaInput::LastByte,
        description: "the key's last byte",
        extract: |key, _| key.last().copied().map(u128::from),
    },
    KeyNumber {
        input: FormulaInput::Length,
        description: "the key's length",
        extract: |key, _| Some(key.len() as u128),
    },
];

/// Returns each run of ASCII digits in a key.
fn digit_runs(key: &[u8]) -> impl Iterator<Item = &[u8]> {
    key.split(|byte| !byte.is_ascii_digit()).filter(|digits| !digits.is_empty())
}

/// Parses ASCII digits as a decimal number, modulo `modulus`.
fn parse_modulo(digits: &[u8], modulus: u128) -> u128 {
    digits.iter().fold(0, |number, digit| (number * 10 + u128::from(digit - b'0')) % modulus)
}

/// Returns the only number in a text key, or else a key of four or eight bytes as a big-endian
/// integer.
fn extract_only_number(key: &[u8], modulus: u128) -> Option<u128> {
    let mut runs = digit_runs(key);
    if let (Some(digits), None) = (runs.next(), runs.next())
        && !key.contains(&0)
    {
        return Some(parse_modulo(digits, modulus));
    }
    if matches!(key.len(), 4 | 8) {
        return Some(
            key.iter().fold(0, |number, byte| (number << 8) | u128::from(*byte)) % modulus,
        );
    }
    None
}

/// Tests whether every partition is `(number + shift) % partition_count` for one constant shift.
fn fit_remainder(
    key_number: &KeyNumber,
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
) -> Option<FormulaFit> {
    let KeyNumber { input, description, extract } = *key_number;
    let count = u128::from(partition_count.get());
    // This multiple of the count preserves remainders, and is large enough to keep numbers
    // distinct.
    let modulus = count << 32;
    let first = observations.first()?;
    let shift =
        (u128::from(first.partition) + count - extract(first.key, modulus)? % count) % count;

    let mut distinct_numbers = HashSet::new();
    for observation in observations {
        let number = extract(observation.key, modulus)?;
        if (number + shift) % count != u128::from(observation.partition) {
            return None;
        }
        distinct_numbers.insert(number);
    }

    let formula = if shift == 0 {
        format!("{description} % {count}")
    } else if shift * 2 > count {
        format!("({description} - {}) % {count}", count - shift)
    } else {
        format!("({description} + {shift}) % {count}")
    };
    // The first key determined the shift, so that key is no evidence.
    let p_value = exact_fit_p_value(KEY_NUMBERS.len(), distinct_numbers.len() - 1, partition_count);
    Some(FormulaFit { formula: ByHand { input, formula, rule: None, partitioner: None }, p_value })
}

/// Tests whether a textbook hash of the whole key gives every partition.
fn fit_custom_hash(
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
) -> Option<FormulaFit> {
    let hash = CustomHash::find_exact_fit(&keys_with_partitions(observations), partition_count)?;
    let distinct_hashes: HashSet<u32> =
        observations.iter().map(|observation| hash.compute(observation.key) as u32).collect();
    Some(FormulaFit {
        formula: ByHand::from_custom_hash(hash, partition_count),
        p_value: exact_fit_p_value(TESTED_HASH_VARIANTS, distinct_hashes.len(), partition_count),
    })
}
