//! What may have placed the keys: a rule, the bytes that it hashes, and a partition count.

use std::cmp::Reverse;
use std::collections::HashSet;

use copartition::{KeyPart, PARTITIONER_ROWS, PartitionCount, Rule, Usage};

use super::{HashedForm, MAX_CHANCE_OF_A_PART, MAX_CHANCE_OF_A_RARE_ONE, MAX_P_VALUE, Pair};
use crate::clients::{ranked_rules, rule_usage};
use crate::key::as_printable_text;

/// What places groups and transactional ids, see [`copartition::group_partition`].
const COORDINATORS: &str = "java-string-java-abs";

/// One way to place keys.
#[derive(Clone, Copy, Debug)]
pub(super) struct Hypothesis {
    pub(super) rule: &'static Rule,
    pub(super) form: HashedForm,
    pub(super) count: PartitionCount,
}

impl Hypothesis {
    /// The partition of a key; `None` for a key that has no such form.
    pub(super) fn partition(&self, key: &[u8]) -> Option<u32> {
        self.form.partition(self.rule, key, self.count)
    }

    pub(super) const fn cuts_keys(&self) -> bool {
        self.rule.key_part().is_some()
    }

    /// How many different hashes these keys have. A rule that uses only a part of each key may give all of
    /// them the same one.
    pub(super) fn inputs(&self, pairs: &[&Pair<'_>]) -> usize {
        let hash = |pair: &&Pair<'_>| self.rule.hash(&self.form.hashed_bytes(pair.key)?);
        let hashes: HashSet<Option<u32>> = pairs.iter().map(hash).collect();
        if hashes.contains(&None) { pairs.len() } else { hashes.len() }
    }

    /// Whether the hash follows the digits of a key instead of scattering them, so that it often agrees
    /// with other formulas over the same digits. For CRC-32 and FNV, that matters only if it is not
    /// certain which bytes were hashed.
    pub(super) fn follows_digits(&self) -> bool {
        let is_of = |families: &[&str]| families.iter().any(|it| self.rule.name().starts_with(it));
        let always = is_of(&["java-", "kafka-node", "python2"]);
        match self.form {
            // Only the coordinators write such keys.
            HashedForm::Coordinator => false,
            form if form == HashedForm::WholeKey || form.is_internal() => always,
            _ => always || is_of(&["crc32", "fnv1a"]),
        }
    }

    /// Whether most producers do it: it is a current client's default, with a hash that scatters the digits
    /// of a key.
    pub(super) fn is_common(&self) -> bool {
        (self.form == HashedForm::WholeKey || self.form.is_internal())
            && rule_usage(self.rule) == Some(Usage::Default)
            && !self.follows_digits()
    }

    /// The greatest chance of coincidence at which it is a part of a mixture. A hash that follows digits
    /// needs twice the evidence: keys that count up differ only in a few digits.
    pub(super) fn max_chance_of_a_part(&self) -> f64 {
        MAX_CHANCE_OF_A_PART.powi(if self.follows_digits() { 2 } else { 1 })
    }

    /// The greatest chance of coincidence at which it is an answer.
    pub(super) fn max_chance(&self) -> f64 {
        if self.is_common() { MAX_P_VALUE } else { MAX_CHANCE_OF_A_RARE_ONE }
    }
}

/// The rules over the key itself at the topic's count, the most common first.
pub(super) fn simple(pairs: &[&Pair<'_>], n: PartitionCount) -> Vec<Hypothesis> {
    let rules = rules_for(pairs.iter().map(|pair| pair.key));
    rules.map(|rule| Hypothesis { rule, form: HashedForm::WholeKey, count: n }).collect()
}

/// The rules over a part of the key, such as that of `java+before=:`. Of several cuts that give the same
/// part of every key, only the first is taken.
pub(super) fn of_key_parts(pairs: &[&Pair<'_>], n: PartitionCount) -> Vec<Hypothesis> {
    let (bytes, mut parts) = (bytes_in(pairs), Vec::new());
    for part in KeyPart::all().filter(|it| bytes.get(usize::from(it.separator())) == Some(&true)) {
        let differs = |other: &KeyPart| pairs.iter().any(|it| other.of(it.key) != part.of(it.key));
        parts.extend(parts.iter().all(differs).then_some(part));
    }
    let rules = PARTITIONER_ROWS.iter().filter_map(|by| by.rule());
    let rules = rules.filter(|rule| rule.key_part().is_some_and(|part| parts.contains(&part)));
    rules.map(|rule| Hypothesis { rule, form: HashedForm::WholeKey, count: n }).collect()
}

/// Returns for each byte whether a key has it.
pub(super) fn bytes_in(pairs: &[&Pair<'_>]) -> [bool; 256] {
    let mut found = [false; 256];
    for &byte in pairs.iter().flat_map(|pair| pair.key) {
        if let Some(found) = found.get_mut(usize::from(byte)) {
            *found = true;
        }
    }
    found
}

/// The clients' defaults over the key inside, for each of Kafka's own forms that all keys have. A changelog
/// follows whoever wrote the input of its task.
pub(super) fn of_kafka(pairs: &[&Pair<'_>], n: PartitionCount) -> Vec<Hypothesis> {
    let is_of_all = |form: &HashedForm| pairs.iter().all(|pair| form.inner_key(pair.key).is_some());
    let forms = HashedForm::INTERNAL.into_iter().filter(is_of_all);
    let all = forms.flat_map(|form| {
        ranked_rules().iter().map(move |(rule, _)| Hypothesis { rule, form, count: n })
    });
    all.filter(|it| is_tried(it.rule, it.form)).collect()
}

/// Other bytes and a client that few run: both together are too rare.
fn is_tried(rule: &Rule, form: HashedForm) -> bool {
    match form {
        HashedForm::WholeKey => true,
        HashedForm::Coordinator => rule.name() == COORDINATORS,
        _ => rule_usage(rule) == Some(Usage::Default),
    }
}

/// The form of the keys that a rule of Kafka Streams cuts its times off.
pub(super) fn windows_of(rule: &Rule) -> Option<HashedForm> {
    match rule.name() {
        "murmur2-windowed" => Some(HashedForm::TimeWindow),
        "murmur2-session-windowed" => Some(HashedForm::SessionWindow),
        _ => None,
    }
}

/// Rules that hash characters. Their clients send only text as keys.
const OF_TEXT: [&str; 5] =
    ["java-string", "kafka-node", "crc32-low-bytes", "crc32-characters", "murmur2-characters"];

/// The rules that can have placed such keys, the most common first. Kafka Streams' own rules cut the times
/// off windowed keys. For other keys they would cut off text: of eight digits nothing would be left.
fn rules_for<'a>(
    keys: impl Iterator<Item = &'a [u8]> + Clone,
) -> impl Iterator<Item = &'static Rule> {
    ranked_rules().iter().map(|(rule, _)| *rule).filter(move |rule| {
        if OF_TEXT.iter().any(|family| rule.name().starts_with(family)) {
            return keys.clone().any(|key| as_printable_text(key).is_some());
        }
        windows_of(rule).is_none_or(|form| keys.clone().all(|key| form.inner_key(key).is_some()))
    })
}

/// Returns all hypotheses and how many of the observations each explains, the best first. Of two that
/// explain as many, the simpler comes first: the key itself, an earlier count of `counts`, a more common
/// rule.
///
/// Each key is hashed once per rule, not once per count.
pub(super) fn ranked(
    seen: &[(&[u8], u32)],
    counts: &[PartitionCount],
    forms: &[HashedForm],
) -> Vec<(Hypothesis, usize)> {
    let mut ranked = Vec::new();
    for &form in forms {
        let keys: Vec<(Vec<u8>, u32)> =
            seen.iter().filter_map(|&(key, at)| Some((form.hashed_bytes(key)?, at))).collect();
        // A few binary keys have one of Kafka's own forms by chance.
        if keys.is_empty() || form.is_internal() && keys.len() * 10 < seen.len() {
            continue;
        }
        for rule in rules_for(keys.iter().map(|(key, _)| key.as_slice())) {
            if !is_tried(rule, form) {
                continue;
            }
            let hashes: Vec<(Option<u32>, &[u8], u32)> =
                keys.iter().map(|(key, at)| (rule.hash(key), key.as_slice(), *at)).collect();
            for (place, &count) in counts.iter().enumerate() {
                let hypothesis = Hypothesis { rule, form, count };
                // With 2 partitions, such a hash is the XOR of some bits, and so are many formulas.
                if count.get() == 2 && form != HashedForm::WholeKey && hypothesis.follows_digits() {
                    continue;
                }
                let explained = hashes
                    .iter()
                    .filter(|&&(hash, key, at)| match (hash, rule.reduction()) {
                        (Some(hash), Some(reduction)) => reduction.partition(hash, count) == at,
                        _ => rule.partition(key, count) == at,
                    })
                    .count();
                ranked.push((place, hypothesis, explained));
            }
        }
    }
    // The sort is stable: of equals, the more common rule stays first.
    ranked.sort_by_key(|(place, hypothesis, explained)| {
        (Reverse(*explained), hypothesis.form, *place)
    });
    ranked.into_iter().map(|(_, hypothesis, explained)| (hypothesis, explained)).collect()
}
