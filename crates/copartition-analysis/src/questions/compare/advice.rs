//! What to do about two topics. What is wrong with each of them comes from `health`. Only the partitioner
//! that both must match is chosen here.

use copartition::{Partitioner, Rule};

use super::compared_side::ComparedSide;
use super::remedy::Remedy;
use super::same_values::SameValues;
use super::topic_pair::Pair;
use super::{Checked, CoPartitioned};
use crate::advice::{EXACT_KEYS_HINT, stale_count_hint};
use crate::clients::Fix;
use crate::defaults;
use crate::forms::DAMAGED_KEYS_HINT;
use crate::health::FindingKind::{self, *};
use crate::inference::{Verdict, describe_possible_key_part, partitioner_name_for_rule};
use crate::questions::identify::partition_count_hint;
use crate::report::{format_time, shell_quote};

/// The findings that say that partitions were added.
pub(super) const GROWN: &[FindingKind] =
    &[Grown, GrownAndIdle, GrownWithoutSplit, GrownWithUniqueKeys];
/// The findings that say that the producers of one topic disagree.
const DISAGREE: &[FindingKind] =
    &[TwoPartitioners, MisplacedRecords, SeparatePartitioners, PinnedKeys];

/// The advice for topics whose values are on the same partitions, with different key bytes.
const KEEP_PARTITIONS: &str = "keep the partitions as they are. A join that compares key bytes finds no \
     match, so let it decode the keys of both topics first. A reader that already does this needs no \
     change. If a dump shows decoded keys, dump the topic again with kcat -J";

impl Pair<'_> {
    /// The settings that help if the topics' keys were placed by two rules; empty otherwise. Those
    /// for the other topic come first, since it is compared with the first one.
    pub(super) fn remedies(&self) -> Vec<Remedy> {
        let may_change = !self.found.follows_another
            && !self.has_decoded_keys()
            && self.with_damaged_keys().is_none();
        let Some([of_one, of_other]) = self.two_rules().filter(|_| may_change) else {
            return Vec::new();
        };
        let [one, other] = self.names;
        let remedies = [(other, of_other, of_one), (one, of_one, of_other)];
        remedies
            .into_iter()
            .filter_map(|(topic, rule, like)| Remedy::new(topic, rule, like))
            .collect()
    }

    fn has_decoded_keys(&self) -> bool {
        self.sides.iter().any(|side| side.health().suspected_original_form().is_some())
    }

    /// What can be done besides the settings.
    pub(super) fn advice(&self) -> Vec<String> {
        if let Some(name) = self.with_damaged_keys() {
            return vec![format!("in {name}, {DAMAGED_KEYS_HINT}")];
        }
        let mut advice = Vec::new();
        if self.found.copartitioned == CoPartitioned::NotTested {
            advice.push(match self.without_keys() {
                Some(name) => {
                    format!("give the records of {name} a key: a join finds none without one")
                }
                None => "read more records, or send the same keys to both".into(),
            });
        }
        if self.only_key_bytes_differ() {
            return vec![KEEP_PARTITIONS.into()];
        }
        if self.found.copartitioned == CoPartitioned::No {
            // A key format is no way out here, because it would apply to the dumps of both topics.
            let sides = self
                .sides
                .iter()
                .filter(|it| self.has_decoded_keys() || !it.has_any(&[TooFewKeys]));
            let doubted = sides.filter(|it| it.health().key_doubt.is_some());
            advice.extend(doubted.map(|side| format!("{}: {EXACT_KEYS_HINT}", side.name())));
        }
        if self.has_decoded_keys() {
            return advice;
        }
        if self.found.follows_another {
            if self.found.copartitioned == CoPartitioned::No {
                advice.extend(self.sides.iter().filter_map(ComparedSide::own_advice));
                advice.extend(self.same_values.as_ref().map(SameValues::advice));
            }
            return advice;
        }
        if self.found.copartitioned == CoPartitioned::No {
            for side in self.sides {
                if let Some(rule) = side.placed().possible_key_part_rule {
                    advice.push(format!("first find out whether in {} {}. If one does, use that rule for both topics instead", side.name(), describe_possible_key_part(rule)));
                }
            }
        }
        advice.extend(self.advice_on_counts());
        let [one, other] = self.sides;
        let on_sides = [self.advice_on(one, other), self.advice_on(other, one)].concat();
        if self.found.split_keys > 0 && on_sides.is_empty() {
            advice.push("find out who wrote the keys that are on more than one partition".into());
        }
        advice.extend(on_sides);
        advice.extend(self.same_values.as_ref().map(SameValues::advice));
        if let Some(remedy) = self.found.easiest_remedy().filter(|_| advice.is_empty()) {
            let copy = copy(&remedy.topic, remedy.like);
            advice.push(format!("first {copy}: old records stay where they are"));
        }
        advice
    }

    fn advice_on_counts(&self) -> Option<String> {
        let ([one, other], [n, m]) = (self.names, self.counts);
        if n == m {
            return None;
        }
        if let Some(Remedy { topic, like, .. }) = self.found.easiest_remedy() {
            // One new topic is enough: it gets the other's partitioner and its count.
            let (beside, count) = if topic == one { (other, m) } else { (one, n) };
            return Some(format!(
                "first copy {topic} into a new topic with {count} partitions, as {beside} has, with a \
                 producer that matches {like}: old records stay where they are"
            ));
        }
        let name = if n < m { one } else { other };
        Some(format!(
            "give {name} {} partitions too. Adding them leaves the old records where they are, so {}",
            n.max(m),
            copy(name, self.like())
        ))
    }

    /// The partitioner that the producers of both topics must match. Java's, if neither has a known one.
    fn like(&self) -> &'static str {
        if let Some(remedy) = self.found.easiest_remedy() {
            return remedy.like;
        }
        if let Some(rule) = self.key_part_rule() {
            return partitioner_name_for_rule(rule);
        }
        // The topic whose producers agree comes first, so that it stays if a setting allows that.
        let mut sides = self.sides.each_ref();
        sides.sort_by_key(|side| side.has_any(DISAGREE));
        let rules: Vec<&Rule> = sides.into_iter().filter_map(rule_to_match).collect();
        let agreed = Fix::unify_rules(&rules).first().map(|fix| fix.like.name());
        agreed
            .or(rules.first().map(|rule| partitioner_name_for_rule(rule)))
            .unwrap_or(defaults::PARTITIONER)
    }

    /// Returns the first rule over a part of the key. It stays, since another one would scatter related keys.
    fn key_part_rule(&self) -> Option<&'static Rule> {
        self.sides.iter().find_map(|side| side.placed().key_part_rule())
    }

    /// What to do about who wrote one topic, beside another.
    fn advice_on(&self, side: &ComparedSide<'_>, beside: &ComparedSide<'_>) -> Vec<String> {
        let (name, placed, like) = (side.name(), side.placed(), self.like());
        let (copy, stale) = (copy(name, like), placed.stale_component());
        // `health` also calls two partition counts separate partitioners.
        let is_mixed = side.has_any(DISAGREE)
            && (placed.components_by_partitioner().len() > 1 || placed.unexplained_share > 0.0);
        let is_whole =
            self.found.copartitioned == CoPartitioned::Yes && placed.split_key_count == 0;
        if is_whole && placed.verdict == Verdict::Mixture {
            return vec![format!(
                "no key of {name} is split, and a setting would move some: change its producers only \
                 together with those of the other topic"
            )];
        }
        let of_stale = stale.map(|stale| format!("in {name}, {}", stale_count_hint(stale)));
        match of_stale {
            _ if is_mixed => {
                let mut advice = vec![self.make_agree(side, beside)];
                advice.extend(of_stale.map(|fix| format!("at the switch, {fix}")));
                advice
            }
            Some(fix) => vec![format!("{copy}. At the switch, {fix}")],
            None if side.has_any(GROWN) => vec![self.advice_on_growth(side)],
            None => self.advice_on_own_code(side).into_iter().collect(),
        }
    }

    fn advice_on_growth(&self, side: &ComparedSide<'_>) -> String {
        let (name, placed) = (side.name(), side.placed());
        let copy = copy(name, self.like());
        if side.observed().is_count_known() || placed.verdict != Verdict::OtherCount {
            return format!(
                "partitions were added to {name}, and old records stayed where they were: {copy}"
            );
        }
        let fits =
            placed.components.first().map_or(placed.partition_count, |part| part.partition_count);
        let (given, fits) = (placed.partition_count.get(), fits.get());
        match self.found.copartitioned {
            CoPartitioned::Yes => partition_count_hint(given, fits, name),
            // The right count alone does not make these topics fit each other.
            _ => format!(
                "does {name} have {given} partitions? If it has {fits}, compare again with the count \
                 of each topic: -n COUNT,COUNT. If partitions were added, old records stayed where \
                 they were: {copy}"
            ),
        }
    }

    /// What to do about a topic whose producers disagree.
    fn make_agree(&self, side: &ComparedSide<'_>, beside: &ComparedSide<'_>) -> String {
        let (name, placed, like) = (side.name(), side.placed(), self.like());
        let is_like = |rule: &'static Rule| partitioner_name_for_rule(rule) == like;
        if rule_to_match(beside).is_some_and(|rule| !is_like(rule)) && !beside.has_any(DISAGREE) {
            return format!(
                "copy both topics into new ones with a producer that matches {like}. At the switch, make all \
                 producers of {name} and of {} match {like}",
                beside.name()
            );
        }
        let copy = copy(name, like);
        // A user may just have changed the others, but a silent job may also come back.
        let others = placed.components.iter().filter(|part| !part.rule().is_some_and(is_like));
        let lasts: Option<Vec<i64>> = others.map(|part| part.until).collect();
        let last = lasts.and_then(|lasts| lasts.into_iter().max());
        let last = last.filter(|_| placed.unexplained_share == 0.0);
        let since = last.map(|_| format!(" (all records after {} match)", format_time(last)));
        format!(
            "{copy}. At the switch, make all producers of {name} match {like}, also idle jobs{}",
            since.unwrap_or_default()
        )
    }

    /// What to do about a topic that no client's partitioner wrote by its keys.
    fn advice_on_own_code(&self, side: &ComparedSide<'_>) -> Option<String> {
        let partitioner = self.found.checks.iter().find(|it| it.check == Checked::Partitioner);
        if self.found.split_keys == 0 && partitioner.is_none_or(|it| it.fine != Some(false)) {
            return None;
        }
        let (name, like) = (side.name(), self.like());
        if let Some(tool) = &side.placed().tool {
            let setting = tool.setting_hint().map(|fix| format!(": {fix}")).unwrap_or_default();
            return Some(format!(
                "a join needs {name} to be placed by its key, not by {}{setting}. Or {}",
                tool.describe_hashed_input(),
                copy(name, like)
            ));
        }
        // Between two plain clients, the settings of a remedy are the advice.
        let is_settled =
            self.key_part_rule().is_none() || side.identified().partitioner == Some(like);
        Some(match side.placed().verdict {
            Verdict::RoundRobin | Verdict::KeysIgnored | Verdict::Constant => format!(
                "the producers of {name} ignore the key: set a partitioner that uses it \
                 (copartition settings CLIENT --like {}), and do not choose the partition in your code",
                shell_quote(like)
            ),
            Verdict::OtherBytes => format!(
                "the producers of {name} must compute the partition from the key bytes that they \
                 write: {}, and at the switch give their partitioner the serialized key. But if a dump shows \
                 decoded keys, the producers may be right: dump the topic again with kcat -J",
                copy(name, like)
            ),
            Verdict::One | Verdict::Several if is_settled => return None,
            Verdict::One | Verdict::Several | Verdict::ByHand => format!(
                "the producers of {name} compute the partition in another way: {}. At the switch, make \
                 them match {like} (copartition settings CLIENT --like {})",
                copy(name, like),
                shell_quote(like)
            ),
            Verdict::None => format!(
                "find out how the producers of {name} choose the partition, perhaps in their own code. \
                 Then {}. At the switch, make them match {like}",
                copy(name, like)
            ),
            _ => return None,
        })
    }
}

/// The rule that `identify` says to match in a topic, or else the first that fits its keys.
fn rule_to_match(side: &ComparedSide<'_>) -> Option<&'static Rule> {
    let is_of_whole_key = side.placed().tool.is_none();
    let named = side.identified().partitioner.filter(|_| is_of_whole_key);
    named.and_then(|name| Partitioner::find(name)?.rule()).or(side.rules().first().copied())
}

fn copy(name: &str, like: &str) -> String {
    format!("copy {name} into a new topic with a producer that matches {like}")
}
