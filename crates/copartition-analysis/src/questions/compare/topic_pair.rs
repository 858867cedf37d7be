//! Runs the checks that decide whether two topics are co-partitioned.
//!
//! Each check ([`Checked`]) passes, fails or is undecided. One failed check proves that the topics
//! are not co-partitioned. The `advice` module reads the finished [`TopicPair`] to suggest a
//! repair.
//!
//! A *shared key* is a non-empty key that both topics have. The [glossary](crate#glossary) defines
//! *component*.

use copartition::Rule;

use super::compared_side::ComparedSide;
use super::same_values::{FormComparison, SameValues};
use super::shared_keys::{SharedKeyCounts, find_different_keys, unshared_record_fraction};
use super::{Checked, CoPartitioned, Comparison, ComparisonCheck, DifferentKey};
use crate::health::{CheckCommand, FindingKind};
use crate::inference::{Inference, MAX_P_VALUE, Verdict};
use crate::key::{KeyDisplay, ShownKey};
use crate::observed::{KeyEstimate, ObservedTopic};
use crate::report::{format_percent, truncate_for_display};
use crate::status::Status;

/// Two topics and the result of comparing their keys. Each array has one element per topic, in the
/// order that the user specified.
pub(super) struct TopicPair<'a> {
    pub(super) sides: &'a [ComparedSide<'a>; 2],
    pub(super) names: [&'a str; 2],
    pub(super) partition_counts: [u32; 2],
    /// The number of distinct non-empty keys. If only samples are known, this counts only the keys
    /// that both samples would keep.
    key_counts: [usize; 2],
    /// The number of records with a null key, which cannot be compared.
    null_key_records: [u64; 2],
    pub(super) forms: FormComparison,
    /// An example key of each topic; `None` if keys are redacted or a topic has none.
    example_keys: Option<[String; 2]>,
    /// Whether the empty key is on the same single partition of both; `None` unless both have it.
    empty_key_is_same: Option<bool>,
    /// Whether the counts describe only a sample of the keys.
    is_sampled: bool,
    /// Whether the counts are extrapolated to all keys.
    is_extrapolated: bool,
    pub(super) comparison: Comparison,
}

/// The outcome of one check.
struct CheckOutcome {
    /// Whether the check passed; `None` if the records cannot decide.
    passed: Option<bool>,
    description: String,
}

impl CheckOutcome {
    fn decided(passed: bool, description: String) -> Self {
        Self { passed: Some(passed), description }
    }
}

impl<'a> TopicPair<'a> {
    /// Compares two topics, key by key. The comparison's remedies and advice are left empty.
    pub(super) fn new(sides: &'a [ComparedSide<'a>; 2], key_display: &KeyDisplay) -> Self {
        let names = sides.each_ref().map(ComparedSide::name);
        let [one, other] = sides.each_ref().map(ComparedSide::observed);
        let example_keys = example_key(one, key_display).zip(example_key(other, key_display));
        let mut pair = Self {
            sides,
            names,
            partition_counts: [one, other].map(|topic| topic.partition_count().get()),
            key_counts: [count_comparable_keys(one, other), count_comparable_keys(other, one)],
            null_key_records: [one, other].map(ObservedTopic::null_key_records),
            forms: FormComparison::default(),
            example_keys: example_keys.map(Into::into),
            empty_key_is_same: None,
            is_sampled: one.is_only_sample_counted() || other.is_only_sample_counted(),
            is_extrapolated: one.are_key_counts_estimated() || other.are_key_counts_estimated(),
            comparison: Comparison {
                first_topic: names[0].into(),
                second_topic: names[1].into(),
                ..Comparison::default()
            },
        };

        for side in sides {
            pair.comparison.completeness.coverage.merge(side.observed().metadata().coverage);
        }
        pair.comparison.coverage_gap = describe_coverage_gap(sides);

        // Each of these steps reads the result of the step before it.
        pair.compare_keys(key_display);
        pair.forms = FormComparison::new([one, other], pair.comparison.shared_keys);
        if pair.forms.same_values.is_none() && pair.forms.uncompared.is_none() {
            // An id with two keys in one topic would also be a fault of the pair.
            pair.forms.uncompared =
                sides.iter().find_map(|side| side.health().key_forms.uncompared_forms.clone());
        }
        pair.comparison.completeness.has_uncompared_forms = pair.forms.uncompared.is_some();
        pair.comparison.has_ambiguous_values = pair.forms.ambiguous_values.is_some();
        pair.comparison.checks = pair.run_checks();
        pair.comparison.copartitioned = pair.verdict();
        pair.comparison.sentence = pair.headline();

        if pair.comparison.shared_keys > 0 && pair.comparison.deciding_gap().is_none() {
            pair.comparison.sentence.extend(sides.iter().filter_map(ComparedSide::inner_key_note));
        }
        pair.comparison.follows_third_topic =
            sides.iter().any(|side| side.derived_topic_advice().is_some());
        pair.comparison.notice =
            pair.forms.similar_values.as_ref().map(|similar| similar.notice(names));
        pair.comparison.not_checked = pair.list_not_checked();
        pair
    }

    /// Counts the shared keys, and lists those that differ.
    fn compare_keys(&mut self, key_display: &KeyDisplay) {
        let topics = self.sides.each_ref().map(ComparedSide::observed);
        let comparison = &mut self.comparison;
        let counts = SharedKeyCounts::new(topics);
        comparison.shared_keys = counts.shared;
        comparison.same_partition_keys = counts.same_partition;
        comparison.split_keys = counts.split;
        comparison.keys_estimated = self.is_sampled || self.is_extrapolated;

        // One rule gives a key the same partition in both topics, even if the key was dropped.
        let have_same_rule = match self.sides.each_ref().map(ComparedSide::sole_rule) {
            _ if self.partition_counts == [1, 1] => true,
            [Some(one), Some(other)] => one.is_equivalent(&other),
            _ => false,
        };
        comparison.completeness.has_unchecked_keys =
            !have_same_rule && self.sides.iter().any(ComparedSide::has_dropped_keys);

        let different_keys = find_different_keys(topics);
        if topics.iter().all(|topic| !topic.empty_key_occurrences().is_empty()) {
            self.empty_key_is_same =
                Some(different_keys.first().is_none_or(|(key, _)| !key.is_empty()));
        }
        for (key, [first_partitions, second_partitions]) in different_keys {
            let key = ShownKey::new(Some(key), key_display);
            comparison.different_keys.push(DifferentKey {
                key,
                first_partitions,
                second_partitions,
            });
        }
    }

    /// Marks a number of keys if it is extrapolated.
    const fn to_estimate(&self, count: usize) -> KeyEstimate {
        KeyEstimate { count, is_estimate: self.is_extrapolated }
    }

    /// Runs every check that applies, in the order in which the report lists them.
    fn run_checks(&self) -> Vec<ComparisonCheck> {
        let Comparison { shared_keys: shared, same_partition_keys: same, split_keys, .. } =
            self.comparison;
        let mut outcomes = vec![
            (Checked::Count, self.check_partition_count()),
            (Checked::Partitioner, self.check_partitioner()),
            (Checked::KeyBytes, self.check_key_bytes()),
        ];

        if shared > 0 {
            // A sample can fail these checks, but cannot pass them.
            let to_outcome = |passed: bool, description| CheckOutcome {
                passed: if passed && self.comparison.completeness.has_unchecked_keys {
                    None
                } else {
                    Some(passed)
                },
                description,
            };
            let total = self.to_estimate(shared);
            let description =
                format!("{} of {total} are on the same partition in both", self.to_estimate(same));
            outcomes.push((Checked::SharedKeys, to_outcome(same == shared, description)));

            let description = match split_keys {
                0 if self.comparison.completeness.has_unchecked_keys => "none in a sample".into(),
                0 => "none".into(),
                split => format!("{} of {total} shared keys", self.to_estimate(split)),
            };
            outcomes.push((Checked::SplitKeys, to_outcome(split_keys == 0, description)));
        }

        if let Some(is_same) = self.empty_key_is_same {
            let description = if is_same {
                "on the same partition in both"
            } else {
                "clients that agree on all other keys can handle the empty key differently"
            };
            outcomes.push((Checked::EmptyKey, CheckOutcome::decided(is_same, description.into())));
        }

        let to_check = |(check, outcome): (Checked, CheckOutcome)| {
            let specific_cause = match check {
                Checked::Partitioner => self.partition_count_cause(),
                _ => None,
            };
            ComparisonCheck {
                check,
                passed: outcome.passed,
                description: outcome.description,
                failure_cause: specific_cause.unwrap_or(check.failure_cause()),
            }
        };
        outcomes.into_iter().map(to_check).collect()
    }

    fn verdict(&self) -> CoPartitioned {
        let findings = [
            self.comparison.failed_checks().next().map(|_| FindingKind::NotCopartitioned),
            self.topic_with_damaged_keys().map(|_| FindingKind::DamagedKeys),
            self.forms.ambiguous_values.as_ref().map(|_| FindingKind::NotChecked),
            self.may_agree_by_chance().then_some(FindingKind::NotChecked),
        ];
        match self
            .comparison
            .completeness
            .decide(CheckCommand::Compare, findings.into_iter().flatten())
        {
            Status::Passed => CoPartitioned::Yes,
            Status::Failed => CoPartitioned::No,
            Status::Unknown => CoPartitioned::NotTested,
        }
    }

    /// Returns whether the topics share too few keys to call them co-partitioned.
    ///
    /// That is so if they share no key, or if the partitioner check is undecided and unrelated
    /// rules would agree on all shared keys with a probability above [`MAX_P_VALUE`]. With 12
    /// partitions, one shared key is too few (1 in 12), and two are enough (1 in 144).
    fn may_agree_by_chance(&self) -> bool {
        let Comparison { shared_keys, checks, .. } = &self.comparison;
        let is_partitioner_decided = checks
            .iter()
            .any(|check| check.check == Checked::Partitioner && check.passed.is_some());
        let is_too_few = self.random_match_probability(*shared_keys) > MAX_P_VALUE;
        *shared_keys == 0 || (is_too_few && !is_partitioner_decided)
    }

    /// Returns the probability that two unrelated rules give each of `keys` keys the same
    /// partition.
    fn random_match_probability(&self, keys: usize) -> f64 {
        f64::from(self.partition_counts[0]).powf(-(keys as f64))
    }

    /// Returns whether the topics share values but no key bytes, and each value is on the same
    /// partition in both. There must be too many values for a coincidence.
    fn are_values_copartitioned(&self) -> bool {
        let value_count =
            self.forms.same_values.as_ref().and_then(SameValues::count_if_copartitioned);
        self.partition_counts[0] == self.partition_counts[1]
            && self.comparison.shared_keys == 0
            && value_count.is_some_and(|count| self.random_match_probability(count) <= MAX_P_VALUE)
    }

    /// Returns whether the topics would be co-partitioned for a consumer that decodes their keys.
    pub(super) fn only_key_bytes_differ(&self) -> bool {
        self.are_values_copartitioned()
            && self.comparison.failed_checks().all(|failed| failed.check == Checked::KeyBytes)
    }

    /// States the verdict and its main reason in one sentence.
    fn headline(&self) -> String {
        let [one, other] = self.names;
        let Comparison { shared_keys: shared, same_partition_keys: same, .. } = self.comparison;
        if self.comparison.copartitioned == CoPartitioned::NotTested
            && let Some(reason) = self.describe_input_doubt()
        {
            return format!("cannot tell whether {one} and {other} are co-partitioned: {reason}");
        }

        let sample = if self.is_sampled { " in a sample" } else { "" };
        match self.comparison.copartitioned {
            CoPartitioned::Yes => format!(
                "{one} and {other} are co-partitioned: {} on the same partition in both",
                match shared {
                    1 => "the one shared key is".into(),
                    _ if self.is_extrapolated =>
                        format!("all shared keys{sample} (about {shared}) are"),
                    _ => format!("all {shared} shared keys{sample} are"),
                }
            ),
            CoPartitioned::NotTested => format!(
                "cannot tell whether {one} and {other} are co-partitioned: {}",
                match shared {
                    _ if self.comparison.completeness.has_unchecked_keys =>
                        "there are too many keys to compare each, and no single \
                        partitioner explains all records"
                            .into(),
                    0 => match self.topic_without_keys() {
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
                    _ => format!(
                        "{} of {} shared keys{sample} are",
                        self.to_estimate(shared - same),
                        self.to_estimate(shared)
                    ),
                }
            ),
            CoPartitioned::No if self.only_key_bytes_differ() => format!(
                "{one} and {other} differ only in their key bytes: each shared value is on the same \
                 partition in both"
            ),
            CoPartitioned::No => {
                let first_failure = self.comparison.failed_checks().next();
                let cause = first_failure.map_or("", |check| check.failure_cause);
                format!("{one} and {other} are not co-partitioned: {cause}")
            }
        }
    }

    /// Returns why the topics cannot pass, even if all their shared keys agree.
    fn describe_input_doubt(&self) -> Option<String> {
        if let Some(gap) = &self.comparison.coverage_gap {
            Some(gap.clone())
        } else if let Some(name) = self.topic_with_damaged_keys() {
            Some(format!("binary keys of {name} have replacement characters (U+FFFD)"))
        } else if let Some(forms) = &self.forms.uncompared {
            Some(forms.describe())
        } else {
            self.forms.ambiguous_values.as_ref().map(|values| values.describe(self.names))
        }
    }

    /// Returns the name of a topic whose binary keys were decoded as UTF-8, which replaced some of
    /// their bytes with U+FFFD.
    pub(super) fn topic_with_damaged_keys(&self) -> Option<&str> {
        self.sides
            .iter()
            .find(|side| side.health().key_forms.damaged_keys.count > 0)
            .map(ComparedSide::name)
    }

    /// Returns the name of a topic that has records, all of them with a null key.
    pub(super) fn topic_without_keys(&self) -> Option<&str> {
        let has_only_null_keys = |topic: &ObservedTopic| {
            topic.record_count() > 0 && topic.record_count() == topic.null_key_records()
        };
        self.sides.iter().find(|side| has_only_null_keys(side.observed())).map(ComparedSide::name)
    }

    /// Lists what this comparison cannot show, so that a pass is not mistaken for a correct join.
    fn list_not_checked(&self) -> Vec<String> {
        let [one, other] = self.names;
        let unshared_keys =
            self.key_counts.map(|keys| keys.saturating_sub(self.comparison.shared_keys));
        let null_key_records = self.null_key_records;
        let mut not_checked = vec![
            "timestamps: whether records that belong together are in the same window, and which \
             comes first"
                .to_string(),
            format!(
                "records without a key, which joins miss: {} in {one}, {} in {other}",
                null_key_records[0], null_key_records[1]
            ),
            "tombstones: what they delete in the other topic".to_string(),
            "order: whether the records of a key are in the order in which they happened"
                .to_string(),
        ];

        if let Some(similar) = &self.forms.similar_values {
            not_checked.push(format!(
                "whether two spellings of an id are intended: {}",
                similar.describe(self.names)
            ));
        }
        if unshared_keys != [0, 0] {
            let [one_side, other_side] = self.sides;
            not_checked.push(format!(
                "keys that are in only one topic: {}, {}",
                self.describe_unshared_keys(unshared_keys[0], one_side, other_side),
                self.describe_unshared_keys(unshared_keys[1], other_side, one_side)
            ));
        }
        if self.is_sampled || self.comparison.completeness.has_unchecked_keys {
            not_checked
                .push("keys outside the sample, which has the same keys of both".to_string());
        }
        not_checked
    }

    /// Describes the `count` keys of `side` that `other` lacks, such as `8 in orders (30.0% of its
    /// records)`. The share is left out if keys were dropped, because one of them may be a hot key.
    fn describe_unshared_keys(
        &self,
        count: usize,
        side: &ComparedSide<'_>,
        other: &ComparedSide<'_>,
    ) -> String {
        let keys = format!("{} in {}", self.to_estimate(count), side.name());
        if count == 0 || side.has_dropped_keys() || other.has_dropped_keys() {
            return keys;
        }

        let fraction = unshared_record_fraction(side.observed(), other.observed());
        let share = format_percent(fraction);
        if self.is_sampled {
            format!("{keys} ({share} of its sampled records)")
        } else if side.observed().is_sampled() {
            format!("{keys} (an estimated {share} of its records)")
        } else {
            format!("{keys} ({share} of its records)")
        }
    }

    /// Returns the most common rule of each topic, if both have a known rule and no single rule
    /// explains both topics.
    pub(super) fn conflicting_rules(&self) -> Option<[&'static Rule; 2]> {
        let [one, other] = self.sides.each_ref().map(ComparedSide::rules);
        if one.iter().any(|rule| other.iter().any(|other| rule.name() == other.name())) {
            return None;
        }
        Some([*one.first()?, *other.first()?])
    }

    fn check_partition_count(&self) -> CheckOutcome {
        let [one, other] = self.names;
        let [one_count, other_count] = self.partition_counts;
        let is_equal = one_count == other_count;
        let description = if is_equal {
            format!("{one_count} in both")
        } else {
            format!("{one_count} in {one}, {other_count} in {other}")
        };
        CheckOutcome::decided(is_equal, description)
    }

    /// Explains a failed partitioner check if one rule wrote both topics, but placed some records
    /// with another partition count. "Different partitioners" would be misleading then.
    fn partition_count_cause(&self) -> Option<&'static str> {
        let cause = if self.sides.iter().any(|side| side.inference().stale_component().is_some()) {
            "a producer uses an old partition count"
        } else if self.sides.iter().any(ComparedSide::has_grown) {
            "partitions were added, and old records stayed where they were"
        } else {
            return None;
        };

        let components = self.sides.iter().flat_map(|side| &side.inference().components);
        let mut rule_names = components.map(|component| component.rule().map(Rule::name));
        let first = rule_names.next();
        let has_one_rule = rule_names.all(|name| Some(name) == first);
        has_one_rule.then_some(cause)
    }

    /// Checks whether the same partitioner wrote both topics.
    ///
    /// If each topic has enough keys to name its rule, the rules are compared: Java and kafkajs
    /// pass (both murmur2), and Java and librdkafka fail (murmur2 and crc32). Otherwise the check
    /// can only fail, on a shared key that has a different single partition in each topic although
    /// the partition counts are equal.
    fn check_partitioner(&self) -> CheckOutcome {
        if self.partition_counts == [1, 1] {
            return CheckOutcome::decided(true, "all agree if there is only one partition".into());
        }

        let [one, other] = self.names;
        let inferences = self.sides.each_ref().map(ComparedSide::inference);
        let [one_partitioner, other_partitioner] =
            self.sides.each_ref().map(ComparedSide::describe_partitioner);
        let description = format!("{one_partitioner} in {one}, {other_partitioner} in {other}");

        let Comparison { shared_keys, same_partition_keys, split_keys, .. } = self.comparison;
        let has_counterexample = self.partition_counts[0] == self.partition_counts[1]
            && shared_keys > same_partition_keys + split_keys;
        let passed_if_rules_are_uncertain = if has_counterexample { Some(false) } else { None };

        if self.conflicting_rules().is_some() {
            if inferences.iter().any(|inference| inference.verdict == Verdict::TooFew) {
                return CheckOutcome {
                    passed: passed_if_rules_are_uncertain,
                    description: format!(
                        "{description}: no partitioner fits both; with so few keys, each is only a guess"
                    ),
                };
            }
            return CheckOutcome::decided(false, description);
        }
        if !inferences.into_iter().all(has_one_certain_rule) {
            return CheckOutcome { passed: passed_if_rules_are_uncertain, description };
        }

        // One rule explains both topics, but perhaps with other key bytes or with a partition count
        // that is not the topic's own.
        let [one_input, other_input] = inferences.map(|inference| {
            inference.components.first().map(|component| {
                let is_other_count = component.partition_count != inference.partition_count;
                (component.hashed_form, is_other_count.then_some(component.partition_count))
            })
        });
        let is_same = one_input == other_input || self.are_values_copartitioned();
        if is_same && one_partitioner == other_partitioner {
            return CheckOutcome::decided(true, format!("{one_partitioner} in both"));
        }
        CheckOutcome::decided(is_same, description)
    }

    /// Checks whether the topics serialize equal values as equal key bytes. The check fails if the
    /// same ids were found in two forms. Otherwise it is undecided if the topics share no key, or
    /// if a topic's keys are damaged or ambiguous.
    fn check_key_bytes(&self) -> CheckOutcome {
        if let Some(same_values) = &self.forms.same_values {
            return CheckOutcome::decided(false, same_values.describe(self.names));
        }
        if let Some(values) = &self.forms.ambiguous_values {
            return CheckOutcome { passed: None, description: values.describe(self.names) };
        }

        let [one, other] = self.names;
        let [one_keys, other_keys] = self.key_counts;
        let shared = self.comparison.shared_keys;
        let description = match &self.example_keys {
            Some([one_key, other_key]) if shared == 0 => format!(
                "no key is in both topics. Keys look like `{one_key}` in {one} and `{other_key}` \
                 in {other}"
            ),
            _ => format!(
                "{} in both, of {one_keys} in {one} and {other_keys} in {other}",
                self.to_estimate(shared)
            ),
        };
        let is_proven = shared > 0
            && self.topic_with_damaged_keys().is_none()
            && self.forms.uncompared.is_none();
        CheckOutcome { passed: is_proven.then_some(true), description }
    }
}

/// Describes what was not read of one of the topics. Lost keys come first, because they rule out
/// any verdict.
fn describe_coverage_gap(sides: &[ComparedSide<'_>; 2]) -> Option<String> {
    let mut topics =
        sides.each_ref().map(|side| (side.name(), side.observed().metadata().coverage));
    topics.sort_by_key(|(_, coverage)| coverage.lost_keys.is_none());
    topics
        .iter()
        .find_map(|(name, coverage)| Some(format!("in {name}, {}", coverage.describe_gap()?)))
}

/// Returns whether a topic has a single component, enough keys to trust it, and no rule that hashes
/// only a key part.
fn has_one_certain_rule(inference: &Inference) -> bool {
    !matches!(inference.verdict, Verdict::TooFew | Verdict::Mixture)
        && inference.components.len() == 1
        && inference.key_part_rule().is_none()
}

/// Formats a topic's smallest non-empty key. Returns `None` if there is none, or keys are redacted.
fn example_key(observed: &ObservedTopic, key_display: &KeyDisplay) -> Option<String> {
    if key_display.redact {
        return None;
    }
    let key = observed.nonempty_keys().map(|(key, _)| key).min()?;
    Some(truncate_for_display(ShownKey::new(Some(key), key_display).to_text()))
}

/// Counts the non-empty keys of `one` that could be compared with `other`.
fn count_comparable_keys(one: &ObservedTopic, other: &ObservedTopic) -> usize {
    if one.census().is_some() || other.census().is_some() {
        return one.key_counts().distinct.count;
    }
    one.nonempty_keys().filter(|(key, _)| other.is_in_sample(key)).count()
}
