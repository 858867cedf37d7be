//! What to do about the findings of a topic. `identify`, `split-keys`, `verify` and `watch` all ask here.
//!
//! `remedies` gives each fault its harm and its remedy. `procedure` defines the order of the steps, `repair`
//! fills them in with what was seen, and `report` prints them.
//!
//! The repair is a copy that places all keys with one partitioner, which `target` chooses. So
//! every producer that differs from that partitioner gets a step, even one that is silent now or that has
//! split no key yet: it would split the copy.

mod history_argument;
mod procedure;
mod producer_changes;
mod remedies;
mod repair;
mod report;
mod target;

use copartition::{Partitioner, Rule, resolve};

pub(crate) use self::history_argument::format_history_argument;
pub(crate) use self::procedure::{TopicMigration, in_place_steps};
pub(crate) use self::producer_changes::stale_count_hint;
use self::repair::{Evidence, Repair};
pub(crate) use self::report::{EXACT_KEYS_HINT, describe_notices};
use crate::clients::Fix;
use crate::health::{FindingKind, Health};
use crate::inference::{Inference, Verdict, infer};
use crate::observed::ObservedTopic;

/// Who wrote a topic, what is wrong with it, and what to do.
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
    /// The settings for the producers of other known partitioners.
    pub(crate) fixes: Vec<Fix>,
    /// How many keys these settings move that are not split yet.
    pub(crate) moved_key_count: usize,
    repair: Repair,
}

impl Diagnosis {
    pub(crate) fn new(observed: &ObservedTopic) -> Self {
        let inference = infer(observed);
        let health = Health::from_keys(observed, None).with_causes(observed, &inference);
        let advice = Advice::new(observed, &inference, &health);
        Self { inference, health, advice }
    }

    /// Advises a user who expects a partitioner. `wrong` explains the records that are not where that
    /// partitioner puts them.
    pub(crate) fn advice_to_match(
        &self,
        expected: &'static Partitioner,
        wrong: &Inference,
        observed: &ObservedTopic,
    ) -> Advice {
        let Self { inference, health, advice } = self;
        if self.would_scatter_related_keys(expected) {
            return Advice { fixes: Vec::new(), ..advice.clone() };
        }
        let evidence =
            Evidence { observed, inference, health, writers: wrong, like: Some(expected.name()) };
        evidence.advice(Some(FindingKind::WrongPartition))
    }

    /// Whether the topic keeps related keys together by a part of the key, and this partitioner does not.
    pub(crate) fn would_scatter_related_keys(&self, other: &Partitioner) -> bool {
        self.inference.key_part_rule().is_some() && other.rule().and_then(Rule::key_part).is_none()
    }

    /// Says why the topic itself does not need this partitioner, so that matching it is a choice.
    pub(crate) fn explain_optional_change(&self, expected: &Partitioner) -> Option<String> {
        let Self { inference, health, advice } = self;
        let own = advice
            .target_partitioner
            .filter(|own| partitioner_rule_name(own) != expected.rule().map(Rule::name));
        let are_apart = health.has_finding(FindingKind::SeparatePartitioners)
            && health.may_keys_repeat()
            || health.has_finding(FindingKind::PinnedKeys) && !health.may_residual_split_keys;
        let name = expected.name();
        let why = match own {
            Some(own) if self.would_scatter_related_keys(expected) => {
                return Some(format!(
                    "keep {own}, which puts related keys on one partition: {name} would scatter them. If you \
                     want that, plan --to-partitioner has the steps"
                ));
            }
            _ if are_apart && !health.has_fault() => {
                "each key stays on one partition, which may be meant".into()
            }
            None if inference.verdict == Verdict::OtherCount && !health.has_fault() => {
                let why = "all keys fit a smaller partition count, and none is split. If the topic is a mirror, \
                           it needs no change";
                return Some(why.into());
            }
            None if health.has_finding(FindingKind::HeartbeatKeys) && !health.has_fault() => {
                "a key on every partition may be a heartbeat".into()
            }
            Some(own)
                if inference.components_by_partitioner().len() < 2
                    && inference.unexplained_share == 0.0 =>
            {
                format!("one partitioner wrote the whole topic: {own}")
            }
            own => format!("the topic's own partitioner is {}", own?),
        };
        Some(format!(
            "{why}. Follow the steps only if the topic must match {name}, such as for a join"
        ))
    }
}

impl Advice {
    /// Advises on a topic by itself, with the partitioner that is best to keep.
    pub(crate) fn new(observed: &ObservedTopic, inference: &Inference, health: &Health) -> Self {
        let like = target::partitioner(inference, health);
        Evidence { observed, inference, health, writers: inference, like }.advice(None)
    }

    /// Advises on a topic that has just grown from `old_count` to `current` partitions.
    pub(crate) fn for_grown_topic(
        old_count: u32,
        current: u32,
        like: Option<&'static str>,
    ) -> Self {
        let repair = Repair::after_growth(old_count, current, like);
        Self { target_partitioner: like, repair, ..Self::default() }
    }

    pub(crate) fn has_steps(&self) -> bool {
        !self.repair.steps.is_empty()
    }
}

/// Returns the name of a partitioner's rule.
pub(crate) fn partitioner_rule_name(partitioner: &str) -> Option<&'static str> {
    resolve(partitioner).ok()?.partitioner.rule().map(Rule::name)
}
