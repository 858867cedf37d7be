//! Turns a topic's findings into advice. `identify`, `split-keys`, `verify` and `watch` all get
//! their repair steps from here.
//!
//! The usual repair copies the topic to a new one, with all keys placed by one **target
//! partitioner**. Every producer that differs from the target gets a step, even if it is silent now
//! or has not split a key yet, because it would split keys in the copy.
//!
//! | module | job |
//! |---|---|
//! | `target` | chooses the target partitioner and key form |
//! | `remedies` | maps each fault to its harm and its kind of repair |
//! | `advisor` | decides which steps a topic needs |
//! | `producer_changes` | words the steps that change producers |
//! | `procedure`, `repair` | put the steps in a safe order |
//! | `new_topic`, `key_field`, `custom_copy` | adapt the steps to the input's settings and key |
//! | `report` | adds the advice to a report |
//! | `summary`, `fault_period` | state the faults and their fix in a few lines |

mod advisor;
mod custom_copy;
mod fault_period;
mod history_argument;
pub(crate) mod key_field;
mod new_topic;
mod procedure;
mod producer_changes;
mod remedies;
mod repair;
mod report;
mod summary;
mod target;

use copartition::{Partitioner, Rule, resolve};

use self::advisor::Advisor;
pub(crate) use self::fault_period::FaultPeriod;
pub(crate) use self::history_argument::format_history_argument;
pub(crate) use self::new_topic::PartitionReduction;
pub(crate) use self::procedure::{
    CONSUMER_SETTING_NOTE, JOINED_TOPICS_NOTE, NEEDS_NEW_TOPIC, TopicMigration, growth_steps,
    in_place_steps,
};
pub(crate) use self::producer_changes::stale_count_hint;
use self::repair::Repair;
pub(crate) use self::repair::{MIGRATION_NOTE, choose_unknown_partitioner};
pub(crate) use self::report::{EXACT_KEYS_HINT, describe_notices};
use crate::clients::Fix;
use crate::health::{FindingKind, Health};
use crate::inference::{Inference, Verdict, infer};
use crate::observed::{KeyEstimate, ObservedTopic};
use crate::report::InputContext;

/// The complete analysis of a topic: which rules placed its records, what is wrong with it, and
/// what to do.
#[derive(Clone, Debug)]
pub(crate) struct Diagnosis {
    pub(crate) inference: Inference,
    pub(crate) health: Health,
    pub(crate) advice: Advice,
}

/// What to do about a topic.
#[derive(Clone, Debug, Default)]
pub(crate) struct Advice {
    /// The partitioner that all producers have, or should have; `None` if the records show none.
    pub(crate) target_partitioner: Option<&'static str>,
    /// The partitioner that the target has replaced, if the target was chosen from the records.
    /// They cannot show whether that switch was intended.
    replaced_partitioner: Option<&'static str>,
    /// The settings that make the producers with other known partitioners match the target.
    pub(crate) fixes: Vec<Fix>,
    /// How many keys that are not split yet would move to another partition with these settings.
    pub(crate) moved_keys: KeyEstimate,
    /// The times of the topic's faults, the most urgent first, or else of its first notice.
    pub(crate) periods: Vec<FaultPeriod>,
    /// What the steps need to know about the input.
    context: InputContext,
    repair: Repair,
}

impl Diagnosis {
    /// Runs the inference, the health checks and the advice on a topic.
    pub(crate) fn new(observed: &ObservedTopic) -> Self {
        let inference = infer(observed);
        // Without a key display, the findings have no example keys.
        let key_display = None;
        let health = Health::from_keys(observed, key_display).with_causes(observed, &inference);
        let advice = Advice::new(observed, &inference, &health);
        Self { inference, health, advice }
    }

    /// Returns advice with `expected` as the target, for a user whose check against that
    /// partitioner failed. `misplaced` is the inference over only the records that are not where
    /// `expected` puts them.
    pub(crate) fn advice_to_match(
        &self,
        expected: &'static Partitioner,
        misplaced: &Inference,
        observed: &ObservedTopic,
    ) -> Advice {
        let Self { inference, health, advice } = self;
        if self.would_scatter_related_keys(expected) {
            return Advice { fixes: Vec::new(), ..advice.clone() };
        }
        let advisor = Advisor {
            observed,
            inference,
            health,
            producers: misplaced,
            target: Some(expected.name()),
        };
        advisor.advise(Some(FindingKind::WrongPartition))
    }

    /// Returns whether the topic keeps related keys together by hashing a part of the key, such as
    /// the tenant, while `other` hashes the whole key.
    pub(crate) fn would_scatter_related_keys(&self, other: &Partitioner) -> bool {
        self.inference.key_part_rule().is_some() && other.rule().and_then(Rule::key_part).is_none()
    }

    /// Returns a note that the topic does not need `expected` for its own sake, so that matching it
    /// is the user's choice. For example, a healthy librdkafka topic fails a check against Java,
    /// but must change only for a join. Returns `None` if there is no such reason.
    pub(crate) fn explain_optional_change(&self, expected: &Partitioner) -> Option<String> {
        let Self { inference, health, advice } = self;
        // The topic's own target partitioner, if its rule differs from the expected one.
        let own = advice
            .target_partitioner
            .filter(|own| partitioner_rule_name(own) != expected.rule().map(Rule::name));
        let is_each_key_on_one_partition = (health.has_finding(FindingKind::SeparatePartitioners)
            && health.may_keys_repeat())
            || (health.has_finding(FindingKind::PinnedKeys) && !health.may_residual_split_keys);
        let name = expected.name();

        if let Some(own) = own
            && self.would_scatter_related_keys(expected)
        {
            return Some(format!(
                "keep {own}, which puts related keys on one partition: {name} would scatter them. \
                 To change it anyway, see plan --to-partitioner"
            ));
        }

        if let Some(own) = own
            && let Some(replaced) = advice.replaced_partitioner
            && partitioner_rule_name(replaced) == expected.rule().map(Rule::name)
        {
            return Some(format!(
                "the topic's own partitioner is {own}. Follow the steps only to undo the switch \
                 from {name}, or for a join"
            ));
        }

        let is_faultless = !health.has_fault();
        let reason = match own {
            _ if is_each_key_on_one_partition && is_faultless => {
                "each key stays on one partition, which may be intended".into()
            }
            None if inference.verdict == Verdict::OtherCount && is_faultless => {
                let note = "all keys fit a smaller partition count, and none is split. If the \
                            topic is a mirror, it needs no change";
                return Some(note.into());
            }
            None if health.has_finding(FindingKind::HeartbeatKeys) && is_faultless => {
                "a key that is on every partition may be a heartbeat".into()
            }
            None => return None,
            Some(own)
                if inference.components_by_partitioner().len() < 2
                    && inference.unexplained_share == 0.0 =>
            {
                format!("one partitioner wrote the whole topic: {own}")
            }
            Some(own) => format!("the topic's own partitioner is {own}"),
        };
        Some(format!(
            "{reason}. Follow the steps only if the topic must match {name}, for example for a \
             join"
        ))
    }
}

impl Advice {
    /// Returns advice for a topic by itself, with the target partitioner that is best to keep.
    pub(crate) fn new(observed: &ObservedTopic, inference: &Inference, health: &Health) -> Self {
        let target = target::choose_partitioner(observed, inference, health);
        let failed_check = None;
        let advisor = Advisor { observed, inference, health, producers: inference, target };
        let mut advice = advisor.advise(failed_check);
        if let Some(target) = target
            && !advice.fixes.is_empty()
            && inference.key_part_rule().is_none()
        {
            advice.replaced_partitioner =
                target::find_replaced_partitioner(target, observed, inference, health);
        }
        advice
    }

    /// Returns advice for a topic that has just grown from `old_count` to `current_count`
    /// partitions. `target` is its partitioner, if that is known.
    pub(crate) fn for_grown_topic(
        old_count: u32,
        current_count: u32,
        target: Option<&'static str>,
    ) -> Self {
        let repair = Repair::after_growth(old_count, current_count, target);
        Self { target_partitioner: target, repair, ..Self::default() }
    }

    /// Adapts the steps to the input. `watch` learns only here whether its topic is compacted.
    pub(crate) fn set_context(&mut self, context: InputContext) {
        if let Some(migration) = &mut self.repair.migration
            && let Some(policy) = context.settings.configs.get("cleanup.policy")
        {
            migration.is_compacted.get_or_insert(policy.value.contains("compact"));
        }
        self.context = context;
    }

    /// Returns whether the advice includes repair steps.
    pub(crate) fn has_steps(&self) -> bool {
        self.repair.has_steps()
    }
}

/// Returns the name of a partitioner's rule, such as `murmur2` for `java`. Returns `None` for an
/// unknown partitioner, or one without a rule.
pub(crate) fn partitioner_rule_name(partitioner: &str) -> Option<&'static str> {
    resolve(partitioner).ok()?.partitioner.rule().map(Rule::name)
}
