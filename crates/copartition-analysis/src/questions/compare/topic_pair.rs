//! Compares two topics: what is the same, what differs, and what can be done.

use std::collections::BTreeSet;

use copartition::Rule;

use super::advice::GROWN;
use super::compared_side::ComparedSide;
use super::same_values::SameValues;
use super::{Checked, CoPartitioned, Comparison, ComparisonCheck, DifferentKey};
use crate::health::is_broadcast_key;
use crate::inference::{MAX_P_VALUE, Part, Verdict};
use crate::key::{KeyDisplay, ShownKey};
use crate::observed::{KeyOccurrence, ObservedTopic};
use crate::report::truncate_for_display;

/// Two topics, in the given order, and what their keys show.
pub(super) struct Pair<'a> {
    pub(super) sides: &'a [ComparedSide<'a>; 2],
    pub(super) names: [&'a str; 2],
    /// The partition counts.
    pub(super) counts: [u32; 2],
    /// The distinct keys without the empty key. If samples are compared, only keys that would be in
    /// both samples.
    keys: [usize; 2],
    /// The records without a key, which have no partition to compare.
    null_key_records: [u64; 2],
    pub(super) same_values: Option<SameValues>,
    /// Keys that differ only in a way that may be meant.
    similar_values: Option<SameValues>,
    /// A key of each, where keys may be shown.
    examples: Option<[String; 2]>,
    /// Whether the empty key is on the same single partition of both; `None` unless both have it.
    empty_key_is_same: Option<bool>,
    is_sampled: bool,
    pub(super) found: Comparison,
}

impl<'a> Pair<'a> {
    /// Compares two topics, key by key. The first `top` different keys come first.
    pub(super) fn compare(
        sides: &'a [ComparedSide<'a>; 2],
        shown: &KeyDisplay,
        top: usize,
    ) -> Comparison {
        let names = sides.each_ref().map(ComparedSide::name);
        let [one, other] = sides.each_ref().map(ComparedSide::observed);
        let mut pair = Self {
            sides,
            names,
            counts: [one, other].map(|of| of.partition_count().get()),
            keys: [keys_of(one, other), keys_of(other, one)],
            null_key_records: [one, other].map(ObservedTopic::null_key_records),
            same_values: None,
            similar_values: None,
            examples: example(one, shown).zip(example(other, shown)).map(Into::into),
            empty_key_is_same: None,
            is_sampled: one.is_sampled() || other.is_sampled(),
            found: Comparison {
                one: names[0].into(),
                other: names[1].into(),
                ..Comparison::default()
            },
        };
        for (key, seen) in one.sorted_keys() {
            pair.add(key, [seen, other.occurrences(key)], shown);
        }
        [pair.same_values, pair.similar_values] = SameValues::find([one, other]);
        pair.found.checks = pair.checks();
        pair.found.copartitioned = pair.verdict();
        pair.found.sentence = pair.sentence();
        if pair.found.shared_keys > 0 {
            pair.found.sentence.extend(sides.iter().filter_map(ComparedSide::compared_by));
        }
        pair.found.follows_another = sides.iter().any(|side| side.own_advice().is_some());
        pair.found.remedies = pair.remedies();
        pair.found.advice = pair.advice();
        pair.found.notice = pair.similar_values.as_ref().map(|similar| similar.notice(names));
        pair.found.not_checked = pair.not_checked();
        let mut found = pair.found;
        found.more_different_keys =
            found.different_keys.split_off(top.min(found.different_keys.len()));
        found
    }

    fn add(&mut self, key: &[u8], seen: [&[KeyOccurrence]; 2], shown: &KeyDisplay) {
        let [at, others] = seen.map(partitions);
        if others.is_empty() || is_broadcast_key(key) {
            return;
        }
        let is_split = at.len() > 1 || others.len() > 1;
        let is_same = !is_split && at == others;
        if key.is_empty() {
            self.empty_key_is_same = Some(is_same);
        } else {
            self.found.shared_keys += 1;
            self.found.same_partition_keys += usize::from(is_same);
            self.found.split_keys += usize::from(is_split);
        }
        if !is_same {
            self.found.different_keys.push(DifferentKey {
                key: ShownKey::new(Some(key), shown),
                one_lies_on: at.into_iter().collect(),
                other_lies_on: others.into_iter().collect(),
            });
        }
    }

    fn checks(&self) -> Vec<ComparisonCheck> {
        let Comparison { shared_keys: shared, same_partition_keys: same, split_keys, .. } =
            self.found;
        let check = |check: Checked, (fine, found)| {
            let difference = match check {
                Checked::Partitioner => self.other_count(),
                _ => None,
            };
            let difference = difference.unwrap_or(check.difference());
            ComparisonCheck { check, fine, found, difference }
        };
        let mut checks = vec![
            check(Checked::Count, self.count()),
            check(Checked::Partitioner, self.partitioner()),
            check(Checked::KeyBytes, self.key_bytes()),
        ];
        if shared > 0 {
            let found = format!("{same} of {shared} are on the same partition in both");
            checks.push(check(Checked::SharedKeys, (Some(same == shared), found)));
            let found = match split_keys {
                0 => "none".into(),
                split => format!("{split} of {shared} shared keys"),
            };
            checks.push(check(Checked::SplitKeys, (Some(split_keys == 0), found)));
        }
        if let Some(is_same) = self.empty_key_is_same {
            let found = match is_same {
                true => "on the same partition in both",
                false => "clients that agree on all other keys can differ in the empty one",
            };
            checks.push(check(Checked::EmptyKey, (Some(is_same), found.into())));
        }
        checks
    }

    fn verdict(&self) -> CoPartitioned {
        if self.found.checks.iter().any(|check| check.fine == Some(false)) {
            CoPartitioned::No
        } else if self.is_perhaps_chance() || self.with_damaged_keys().is_some() {
            CoPartitioned::NotTested
        } else {
            CoPartitioned::Yes
        }
    }

    /// Whether the rules are not known, and there are so few shared keys that different rules could
    /// agree on them by chance.
    fn is_perhaps_chance(&self) -> bool {
        let is_known = |it: &ComparisonCheck| it.check == Checked::Partitioner && it.fine.is_some();
        let chance = f64::from(self.counts[0]).powf(-(self.found.shared_keys as f64));
        self.found.shared_keys == 0
            || chance > MAX_P_VALUE && !self.found.checks.iter().any(is_known)
    }

    /// Whether the topics share values but no key bytes, and each value is on the same partition in
    /// both. There must be too many values for a coincidence.
    fn values_are_together(&self) -> bool {
        let ([n, m], values) = (self.counts, self.same_values.as_ref());
        let is_no_chance = |values| f64::from(n).powf(-(values as f64)) <= MAX_P_VALUE;
        n == m
            && self.found.shared_keys == 0
            && values.and_then(SameValues::all_together).is_some_and(is_no_chance)
    }

    /// Whether the topics would be co-partitioned for a reader that decodes their keys.
    pub(super) fn only_key_bytes_differ(&self) -> bool {
        let mut failed = self.found.checks.iter().filter(|check| check.fine == Some(false));
        self.values_are_together() && failed.all(|failed| failed.check == Checked::KeyBytes)
    }

    fn sentence(&self) -> String {
        let [one, other] = self.names;
        let Comparison { shared_keys: shared, same_partition_keys: same, .. } = self.found;
        if self.found.copartitioned == CoPartitioned::NotTested
            && let Some(name) = self.with_damaged_keys()
        {
            return format!(
                "cannot tell whether {one} and {other} are co-partitioned: binary keys of {name} have \
                 replacement characters (U+FFFD)"
            );
        }
        match self.found.copartitioned {
            CoPartitioned::Yes => format!(
                "{one} and {other} are co-partitioned: {} on the same partition in both",
                match shared {
                    1 => "the one shared key is".into(),
                    _ => format!("all {shared} shared keys are"),
                }
            ),
            CoPartitioned::NotTested => format!(
                "cannot tell whether {one} and {other} are co-partitioned: {}",
                match shared {
                    0 => match self.without_keys() {
                        Some(name) => format!("no record of {name} has a key"),
                        None => "they have no key in common".into(),
                    },
                    1 => "the one shared key may be on the same partition by chance".into(),
                    _ =>
                        format!("the {shared} shared keys may be on the same partitions by chance"),
                }
            ),
            CoPartitioned::No if same < shared => format!(
                "{one} and {other} are not co-partitioned: {} on different partitions",
                match shared {
                    1 => "the one shared key is".into(),
                    _ => format!("{} of {shared} shared keys are", shared - same),
                }
            ),
            CoPartitioned::No if self.only_key_bytes_differ() => format!(
                "{one} and {other} differ only in their key bytes: each shared value is on the same \
                 partition in both"
            ),
            CoPartitioned::No => {
                let why = self.found.checks.iter().find(|check| check.fine == Some(false));
                let why = why.map_or("", |check| check.difference);
                format!("{one} and {other} are not co-partitioned: {why}")
            }
        }
    }

    /// Returns the name of a topic whose binary keys were decoded as UTF-8.
    pub(super) fn with_damaged_keys(&self) -> Option<&str> {
        self.sides
            .iter()
            .find(|side| side.health().key_forms.damaged_keys > 0)
            .map(ComparedSide::name)
    }

    /// A topic that has records, but none with a key.
    pub(super) fn without_keys(&self) -> Option<&str> {
        let is_it = |it: &ObservedTopic| {
            it.record_count() > 0 && it.record_count() == it.null_key_records()
        };
        self.sides.iter().find(|side| is_it(side.observed())).map(ComparedSide::name)
    }

    /// What a comparison of keys and partitions cannot show.
    fn not_checked(&self) -> Vec<String> {
        let [one, other] = self.names;
        let only = self.keys.map(|keys| keys.saturating_sub(self.found.shared_keys));
        let missing = self.null_key_records;
        let mut not_checked = vec![
            "timestamps: whether records that belong together are in the same window, and which \
             comes first"
                .to_string(),
            format!(
                "records without a key, which no join finds: {} in {one}, {} in {other}",
                missing[0], missing[1]
            ),
            "tombstones: what a key without a value deletes in the other topic".to_string(),
            "order: whether the records of a key are in the order in which they happened"
                .to_string(),
        ];
        if let Some(similar) = &self.similar_values {
            not_checked
                .push(format!("whether two spellings are meant: {}", similar.words(self.names)));
        }
        if only != [0, 0] {
            not_checked.push(format!(
                "keys that only one of them has: {} in {one}, {} in {other}",
                only[0], only[1]
            ));
        }
        if self.is_sampled {
            not_checked
                .push("keys outside the sample, which has the same keys of both".to_string());
        }
        not_checked
    }

    /// The rules of the two topics, if no single rule explains both.
    pub(super) fn two_rules(&self) -> Option<[&'static Rule; 2]> {
        let [one, other] = self.sides.each_ref().map(ComparedSide::rules);
        if one.iter().any(|rule| other.iter().any(|other| rule.name() == other.name())) {
            return None;
        }
        Some([*one.first()?, *other.first()?])
    }

    fn count(&self) -> (Option<bool>, String) {
        let ([one, other], [n, m]) = (self.names, self.counts);
        match n == m {
            true => (Some(true), format!("{n} in both")),
            false => (Some(false), format!("{n} in {one}, {m} in {other}")),
        }
    }

    /// Why some records were placed with another partition count, if one partitioner wrote both topics.
    fn other_count(&self) -> Option<&'static str> {
        let parts = self.sides.iter().flat_map(|side| &side.placed().components);
        let mut rules = parts.map(Part::rule).map(|rule| rule.map(Rule::name));
        let first = rules.next();
        let why = if self.sides.iter().any(|side| side.placed().stale_component().is_some()) {
            "a producer uses an old partition count"
        } else if self.sides.iter().any(|side| side.has_any(GROWN)) {
            "partitions were added, and old records stayed where they were"
        } else {
            return None;
        };
        rules.all(|rule| Some(rule) == first).then_some(why)
    }

    /// The rules differ for certain if each topic has enough keys to name its rule, or if the
    /// counts are equal and a key is on a different single partition in each topic.
    fn partitioner(&self) -> (Option<bool>, String) {
        let ([one, other], both) = (self.names, self.sides.each_ref().map(ComparedSide::placed));
        let [of_one, of_other] = self.sides.each_ref().map(ComparedSide::who);
        let Comparison { shared_keys, same_partition_keys, split_keys, .. } = self.found;
        let is_elsewhere = shared_keys > same_partition_keys + split_keys;
        let differs = (self.counts[0] == self.counts[1] && is_elsewhere).then_some(false);
        let each = format!("{of_one} in {one}, {of_other} in {other}");
        let is_sure = both.iter().all(|of| {
            !matches!(of.verdict, Verdict::TooFew | Verdict::Mixture)
                && of.components.len() == 1
                && of.key_part_rule().is_none()
        });
        let too_few = both.iter().any(|of| of.verdict == Verdict::TooFew);
        if self.two_rules().is_some() {
            return match too_few {
                true => (
                    differs,
                    format!(
                        "{each}: no partitioner fits both; with so few keys, each is only a guess"
                    ),
                ),
                false => (Some(false), each),
            };
        }
        // One rule explains both, but perhaps with another partition count or other key bytes.
        let as_placed = both.map(|of| {
            of.components.first().map(|part| {
                (
                    part.hashed_form,
                    (part.partition_count != of.partition_count).then_some(part.partition_count),
                )
            })
        });
        let is_same = as_placed[0] == as_placed[1] || self.values_are_together();
        match (is_sure, is_same) {
            (true, true) => {
                (Some(true), if of_one == of_other { format!("{of_one} in both") } else { each })
            }
            (true, false) => (Some(false), each),
            (false, _) => (differs, each),
        }
    }

    fn key_bytes(&self) -> (Option<bool>, String) {
        let ([one, other], shared) = (self.names, self.found.shared_keys);
        let Some(same) = &self.same_values else {
            let [n, m] = self.keys;
            let found = match &self.examples {
                Some([of_one, of_other]) if shared == 0 => format!(
                    "no key is in both: they look like `{of_one}` in {one} and `{of_other}` in {other}"
                ),
                _ => format!("{shared} in both, of {n} in {one} and {m} in {other}"),
            };
            return ((shared > 0 && self.with_damaged_keys().is_none()).then_some(true), found);
        };
        (Some(false), same.words(self.names))
    }
}

/// Where the records of a key are.
fn partitions(seen: &[KeyOccurrence]) -> BTreeSet<u32> {
    seen.iter().map(|seen| seen.partition).collect()
}

/// A key that is not empty, for people; `None` where no key may be shown.
fn example(observed: &ObservedTopic, shown: &KeyDisplay) -> Option<String> {
    let keys = observed.sorted_keys().into_iter().map(|(key, _)| key);
    let key = keys.filter(|key| !key.is_empty() && !shown.redact).min()?;
    Some(truncate_for_display(ShownKey::new(Some(key), shown).to_text()))
}

/// The keys of a topic that would also be in the other topic's sample.
fn keys_of(one: &ObservedTopic, other: &ObservedTopic) -> usize {
    let keys = one.sorted_keys().into_iter();
    keys.filter(|(key, _)| !key.is_empty() && other.is_in_sample(key)).count()
}
