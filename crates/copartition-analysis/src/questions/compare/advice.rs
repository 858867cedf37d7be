//! Suggests how to make two topics co-partitioned.
//!
//! The `health` module has already found what is wrong with each topic. This file chooses the
//! *target* partitioner, which the producers of both topics must match, and words the steps.
//! Changing a producer does not move old records, so most steps copy a topic into a new one. "The
//! cutover" in the messages is the moment when producers move to that new topic.
//!
//! A *remedy* is a set of client settings that switch one topic's producers to the other topic's
//! rule. The [glossary](crate#glossary) defines *component*.

use copartition::{Partitioner, Rule};

use super::compared_side::ComparedSide;
use super::remedy::Remedy;
use super::same_values::SameValues;
use super::suggestion::Suggestion;
use super::topic_pair::TopicPair;
use super::{Checked, CoPartitioned};
use crate::advice::{EXACT_KEYS_HINT, stale_count_hint};
use crate::clients::Fix;
use crate::defaults;
use crate::forms::DAMAGED_KEYS_HINT;
use crate::forms::UncomparedForms;
use crate::health::FindingKind;
use crate::inference::{Verdict, describe_possible_key_part, partitioner_name_for_rule};
use crate::questions::identify::partition_count_hint;
use crate::report::{format_time, shell_quote};

/// The advice for topics whose values are on the same partitions, with different key bytes.
const KEEP_PARTITIONS: &str = "keep the partitions as they are. A join that compares key bytes \
    finds no match, so make it decode the keys of both topics first. A consumer that already does \
    this needs no change. If a dump shows decoded keys, dump the topic again with kcat -J";

/// The advice for a topic that has the other topic's ids under two schemas at the same time.
const LOOK_UP_SCHEMAS: &str = "look up both schemas. If they are versions of one key schema, a join \
    misses the records of one of them: use one key schema in all producers. If they are two types \
    of keys, compare only the records of the type that you join";

impl TopicPair<'_> {
    /// Returns the client settings that help if a different rule wrote each topic.
    ///
    /// The remedy that changes the second topic comes first, because the first topic is the
    /// reference. There is no remedy if the keys cannot be trusted, or if a topic takes its
    /// partitions from a third one.
    pub(super) fn find_remedies(&self) -> Vec<Remedy> {
        if self.comparison.follows_third_topic
            || self.has_decoded_keys()
            || self.topic_with_damaged_keys().is_some()
        {
            return Vec::new();
        }
        let Some([one_rule, other_rule]) = self.conflicting_rules() else {
            return Vec::new();
        };

        let [one, other] = self.names;
        let remedies =
            [Remedy::new(other, other_rule, one_rule), Remedy::new(one, one_rule, other_rule)];
        remedies.into_iter().flatten().collect()
    }

    /// Returns whether a dump seems to contain decoded keys instead of the bytes that were hashed.
    fn has_decoded_keys(&self) -> bool {
        self.sides.iter().any(|side| side.health().suspected_original_form().is_some())
    }

    /// Lists what the user can do besides applying the remedies, which must already be stored.
    pub(super) fn list_advice(&self) -> Vec<Suggestion> {
        if let Some(name) = self.topic_with_damaged_keys() {
            return vec![Suggestion::Other(format!("in {name}, {DAMAGED_KEYS_HINT}"))];
        }
        if self.only_key_bytes_differ() {
            return vec![Suggestion::Other(KEEP_PARTITIONS.into())];
        }

        // Start with the advice about the input. With decoded keys, nothing else is reliable.
        let mut advice: Vec<_> =
            self.advise_on_input().into_iter().map(Suggestion::Other).collect();
        if self.has_decoded_keys() {
            return advice;
        }

        let has_failed = self.comparison.copartitioned == CoPartitioned::No;
        if self.comparison.follows_third_topic {
            if has_failed {
                advice.extend(self.sides.iter().filter_map(ComparedSide::derived_topic_advice));
                advice.extend(self.forms.same_values.as_ref().map(SameValues::advice));
            }
            return advice;
        }

        if has_failed {
            let key_part_advice = self.sides.iter().filter_map(advise_on_possible_key_part);
            advice.extend(key_part_advice.map(Suggestion::Other));
        }
        advice.extend(self.advise_on_partition_counts().map(Suggestion::CopyTopic));

        let [one, other] = self.sides;
        let mut producer_advice = self.advise_on_producers(one, other);
        producer_advice.extend(self.advise_on_producers(other, one));
        if self.comparison.split_keys > 0 && producer_advice.is_empty() {
            advice.push(Suggestion::Other(
                "find out who wrote the keys that are on more than one partition".into(),
            ));
        }
        advice.extend(producer_advice);
        advice.extend(self.forms.same_values.as_ref().map(SameValues::advice));

        if advice.is_empty()
            && let Some(remedy) = self.comparison.easiest_remedy()
        {
            let copy = copy_step(&remedy.topic, remedy.target);
            advice.push(Suggestion::CopyTopic(format!(
                "first {copy}, because changing the producers does not move old records"
            )));
        }
        advice
    }

    /// Suggests better input: more keys if nothing was compared, or exact key bytes if the
    /// comparison failed and a topic's keys are in doubt.
    fn advise_on_input(&self) -> Vec<String> {
        match self.comparison.copartitioned {
            CoPartitioned::Yes => Vec::new(),
            CoPartitioned::NotTested
                if self.forms.uncompared == Some(UncomparedForms::TooManySchemas) =>
            {
                vec!["compare a period with fewer schemas, with --since and --until".into()]
            }
            CoPartitioned::NotTested if self.comparison.completeness.has_too_many_keys() => {
                vec!["compare them again with a larger --key-memory".into()]
            }
            CoPartitioned::NotTested if self.comparison.has_ambiguous_values => {
                vec![LOOK_UP_SCHEMAS.into()]
            }
            CoPartitioned::NotTested => vec![match self.topic_without_keys() {
                Some(name) => {
                    format!("give the records of {name} a key: joins miss records without a key")
                }
                None => "read more records, or send the same keys to both".into(),
            }],
            // Do not suggest a key format here: it would apply to the dumps of both topics.
            CoPartitioned::No => self
                .sides
                .iter()
                // Too few keys can leave the key bytes in doubt, but that alone is no reason to
                // dump the topic again.
                .filter(|side| {
                    self.has_decoded_keys() || !side.health().has_finding(FindingKind::TooFewKeys)
                })
                .filter(|side| side.health().key_doubt.is_some())
                .map(|side| format!("{}: {EXACT_KEYS_HINT}", side.name()))
                .collect(),
        }
    }

    /// Suggests how to give both topics the same partition count; `None` if they already have it.
    fn advise_on_partition_counts(&self) -> Option<String> {
        let [one, other] = self.names;
        let [one_count, other_count] = self.partition_counts;
        if one_count == other_count {
            return None;
        }
        if let Some(Remedy { topic, target, .. }) = self.comparison.easiest_remedy() {
            // One new topic is enough: it gets the other's partitioner and its count.
            let (other_name, count) =
                if topic == one { (other, other_count) } else { (one, one_count) };
            return Some(format!(
                "first copy {topic} into a new topic with {count} partitions, as {other_name} has, \
                 with a producer that matches {target}, because changing the producers does not \
                 move old records"
            ));
        }

        let name = if one_count < other_count { one } else { other };
        Some(format!(
            "give {name} {} partitions too. Adding them leaves the old records where they are, so {}",
            one_count.max(other_count),
            copy_step(name, self.target_partitioner())
        ))
    }

    /// Chooses the partitioner that the producers of both topics must match. Falls back to Java's
    /// if neither topic has a known one.
    fn target_partitioner(&self) -> &'static str {
        if let Some(remedy) = self.comparison.easiest_remedy() {
            return remedy.target;
        }
        if let Some(rule) = self.key_part_rule() {
            return partitioner_name_for_rule(rule);
        }

        // Prefer the rule of a topic whose producers agree, so that this topic can stay as it is.
        let mut sides = self.sides.each_ref();
        sides.sort_by_key(|side| side.has_conflicting_producers());
        let rules: Vec<&Rule> = sides.into_iter().filter_map(rule_to_match).collect();
        // All fixes have the same target. There is no fix if the topics have only one rule.
        let unified = Fix::unify_rules(&rules).first().map(|fix| fix.target.name());
        unified
            .or(rules.first().map(|rule| partitioner_name_for_rule(rule)))
            .unwrap_or(defaults::PARTITIONER)
    }

    /// Returns the first rule that hashes only a key part, such as a tenant. That rule is kept,
    /// because any other would scatter related keys.
    fn key_part_rule(&self) -> Option<&'static Rule> {
        self.sides.iter().find_map(|side| side.inference().key_part_rule())
    }

    /// Suggests how to change the producers of `side`, which is compared with `other_side`.
    fn advise_on_producers(
        &self,
        side: &ComparedSide<'_>,
        other_side: &ComparedSide<'_>,
    ) -> Vec<Suggestion> {
        let (name, inference) = (side.name(), side.inference());

        // In a mixture, several partitioners or partition counts wrote the topic.
        let is_harmless_mixture = inference.verdict == Verdict::Mixture
            && inference.split_key_count == 0
            && self.comparison.copartitioned == CoPartitioned::Yes;
        if is_harmless_mixture {
            return vec![Suggestion::Other(format!(
                "no key of {name} is split, and a setting would move some: change its producers \
                 only together with the other topic's producers"
            ))];
        }

        // A stale component comes from a producer that still uses an old partition count.
        let stale_hint = inference
            .stale_component()
            .map(|stale| format!("in {name}, {}", stale_count_hint(stale)));
        // `health` also reports a conflict for one partitioner with two partition counts.
        let has_several_partitioners = side.has_conflicting_producers()
            && (inference.components_by_partitioner().len() > 1
                || inference.unexplained_share > 0.0);

        if has_several_partitioners {
            let mut advice = vec![Suggestion::CopyTopic(self.advise_on_conflict(side, other_side))];
            advice.extend(
                stale_hint.map(|hint| Suggestion::Other(format!("at the cutover, {hint}"))),
            );
            advice
        } else if let Some(hint) = stale_hint {
            let copy = copy_step(name, self.target_partitioner());
            vec![Suggestion::CopyTopic(format!("{copy}. At the cutover, {hint}"))]
        } else if side.has_grown() {
            vec![self.advise_on_growth(side)]
        } else {
            self.advise_on_custom_placement(side).into_iter().collect()
        }
    }

    /// Suggests a repair for a topic whose records fit an earlier partition count. If the count
    /// came from the user and all records fit another one, it may simply be a wrong argument.
    fn advise_on_growth(&self, side: &ComparedSide<'_>) -> Suggestion {
        let (name, inference) = (side.name(), side.inference());
        let copy = copy_step(name, self.target_partitioner());
        if side.observed().is_count_known() || inference.verdict != Verdict::OtherCount {
            return Suggestion::CopyTopic(format!(
                "partitions were added to {name}, and old records stayed where they were: {copy}"
            ));
        }

        let fitting_count = inference
            .components
            .first()
            .map_or(inference.partition_count, |component| component.partition_count);
        let (stated_count, fitting_count) = (inference.partition_count.get(), fitting_count.get());
        match self.comparison.copartitioned {
            CoPartitioned::Yes => {
                Suggestion::Other(partition_count_hint(stated_count, fitting_count, name))
            }
            // The right count alone does not make these topics fit each other.
            _ => Suggestion::CopyTopic(format!(
                "does {name} have {stated_count} partitions? If it has {fitting_count}, compare \
                 again with each topic's count: -n COUNT,COUNT. If partitions were added, old \
                 records stayed where they were: {copy}"
            )),
        }
    }

    /// Suggests a repair for a topic whose producers use different partitioners. If the other
    /// topic's rule is not the target either, both topics must be copied.
    fn advise_on_conflict(&self, side: &ComparedSide<'_>, other_side: &ComparedSide<'_>) -> String {
        let (name, inference, target) = (side.name(), side.inference(), self.target_partitioner());
        let is_target = |rule: &'static Rule| partitioner_name_for_rule(rule) == target;
        if rule_to_match(other_side).is_some_and(|rule| !is_target(rule))
            && !other_side.has_conflicting_producers()
        {
            return format!(
                "copy both topics into new ones with a producer that matches {target}. At the \
                 cutover, make all producers of {name} and of {} match {target}",
                other_side.name()
            );
        }
        let copy = copy_step(name, target);

        // Report when the other partitioners last wrote, if all of them have stopped. The user may
        // have changed them already, but an idle job may also come back.
        let components = inference.components.iter();
        let mismatched = components.filter(|component| !component.rule().is_some_and(is_target));
        let end_times: Option<Vec<i64>> = mismatched.map(|component| component.until).collect();
        let last_write = end_times.and_then(|times| times.into_iter().max());
        let time_note = if last_write.is_some() && inference.unexplained_share == 0.0 {
            format!(" (all records after {} match)", format_time(last_write))
        } else {
            String::new()
        };
        format!(
            "{copy}. At the cutover, make all producers of {name} match {target}, including idle \
             jobs{time_note}"
        )
    }

    /// Suggests a repair for a topic that a tool or custom code wrote, whose producers ignore the
    /// key or hash other bytes, or that must match a rule over a key part.
    /// Returns `None` unless shared keys are split or the partitioner check failed.
    fn advise_on_custom_placement(&self, side: &ComparedSide<'_>) -> Option<Suggestion> {
        let has_partitioner_failed =
            self.comparison.failed_checks().any(|check| check.check == Checked::Partitioner);
        if self.comparison.split_keys == 0 && !has_partitioner_failed {
            return None;
        }

        let (name, target) = (side.name(), self.target_partitioner());
        // A tool such as Maxwell hashes the database name or another value instead of the key.
        if let Some(tool) = &side.inference().tool {
            let setting = tool.setting_hint().map(|hint| format!(": {hint}")).unwrap_or_default();
            return Some(Suggestion::CopyTopic(format!(
                "a join needs {name} to be partitioned by its key, not by {}{setting}. Or {}",
                tool.describe_hashed_input(),
                copy_step(name, target)
            )));
        }

        // If two ordinary clients wrote the topics, the remedies are all the advice that is needed.
        let needs_no_advice =
            self.key_part_rule().is_none() || side.identified().partitioner == Some(target);
        // `One` and `Several` count the rules that fit, `OtherBytes` is a fit of other bytes than
        // the whole key, and `ByHand` is a custom formula.
        Some(match side.inference().verdict {
            Verdict::RoundRobin | Verdict::KeysIgnored | Verdict::Constant => {
                Suggestion::Other(format!(
                    "the producers of {name} ignore the key: set a partitioner that uses it \
                     (copartition settings CLIENT --like {}), and do not set the partition in your \
                     code",
                    shell_quote(target)
                ))
            }
            Verdict::OtherBytes => Suggestion::CopyTopic(format!(
                "the producers of {name} must compute the partition from the key bytes that they \
                 write: {}, and at the cutover pass the serialized key to their partitioner. But \
                 if a dump shows decoded keys, the producers may be right: dump the topic again \
                 with kcat -J",
                copy_step(name, target)
            )),
            Verdict::One | Verdict::Several if needs_no_advice => return None,
            Verdict::One | Verdict::Several | Verdict::ByHand => Suggestion::CopyTopic(format!(
                "the producers of {name} compute the partition in another way: {}. At the cutover, \
                 make them match {target} (copartition settings CLIENT --like {})",
                copy_step(name, target),
                shell_quote(target)
            )),
            Verdict::None => Suggestion::CopyTopic(format!(
                "find out how the producers of {name} choose the partition, perhaps in their own \
                 code. Then {}. At the cutover, make them match {target}",
                copy_step(name, target)
            )),
            _ => return None,
        })
    }
}

/// Returns the rule that `identify` recommends for a topic, or else the first that fits its keys.
fn rule_to_match(side: &ComparedSide<'_>) -> Option<&'static Rule> {
    // A tool's partitioner hashes something other than the key, so another topic cannot match it.
    let hashes_whole_key = side.inference().tool.is_none();
    let recommended = if hashes_whole_key { side.identified().partitioner } else { None };
    recommended.and_then(|name| Partitioner::find(name)?.rule()).or(side.rules().first().copied())
}

/// Asks the user to check a suspected rule over a key part before any other step replaces it.
fn advise_on_possible_key_part(side: &ComparedSide<'_>) -> Option<String> {
    let rule = side.inference().possible_key_part_rule?;
    Some(format!(
        "first find out whether in {} {}. If one does, use that partitioner for both topics \
         instead",
        side.name(),
        describe_possible_key_part(rule)
    ))
}

fn copy_step(name: &str, target: &str) -> String {
    format!("copy {name} into a new topic with a producer that matches {target}")
}
