//! [`Inference`], the result of `infer`, with its simple queries.
//!
//! The queries about time are in `timeline`, and those about partition counts are in `growth`.
//!
//! The [glossary](crate#glossary) defines *component* and *mixture*.

use std::collections::BTreeMap;

use copartition::{PartitionCount, Rule};

use super::client_upgrade::Upgrade;
use super::component::Part;
use super::count_change::CountChange;
use super::custom_formula::ByHand;
use super::distinguishing_keys::DecidingKey;
use super::hypothesis::window_form;
use super::mixture::MAX_COMPONENTS;
use super::residual::Residual;
use super::tool::Tool;
use super::verdict::Verdict;
use crate::key::HashedForm;
use crate::observed::{Activity, KeyEstimate, ObservationWindow, Span};

/// Which rules explain which records of a topic. Later stages only read it.
#[derive(Clone, Debug)]
pub(crate) struct Inference {
    pub(crate) verdict: Verdict,
    /// The topic's current partition count.
    pub(crate) partition_count: PartitionCount,
    /// The number of distinct keys, which excludes the empty key.
    pub(crate) key_count: usize,
    /// How many of these keys are on more than one partition.
    pub(crate) split_key_count: usize,
    /// Whether `key_count` and `split_key_count` are extrapolated.
    pub(crate) are_key_counts_estimated: bool,
    /// The number of distinct keys among the observations.
    pub(crate) tested_key_count: usize,
    /// Whether the observations are weighted representatives of a large topic's records.
    pub(super) is_weighted: bool,
    /// Whether the observations include every record that no component explains. If not, a claim
    /// about all keys holds only for the tested ones.
    pub(crate) has_all_exceptions: bool,
    /// The exact number of records with a non-empty key that the largest component does not
    /// explain, if it is known. If it is 0, no key can be split.
    pub(crate) misplaced_records: Option<u64>,
    /// The probability that the fit is a coincidence.
    pub(crate) p_value: f64,
    /// The sets of records that one hypothesis explains, the largest first.
    pub(crate) components: Vec<Part>,
    /// The fraction of the keyed records that no component explains.
    pub(crate) unexplained_share: f64,
    /// What the unexplained records have in common. Set only in a mixture.
    pub(crate) residual: Residual,
    /// A rule over a key part that fits the unexplained records, but is not significant.
    pub(crate) possible_key_part_rule: Option<&'static Rule>,
    /// A custom formula that explains the keys, either alone or as well as a client's rule does.
    pub(crate) custom_formula: Option<ByHand>,
    /// A client whose upgrade would explain two of the components.
    pub(crate) upgrade: Option<Upgrade>,
    /// A tool that may have hashed something other than the key.
    pub(crate) tool: Option<Tool>,
    /// The changes of the partition count that the records show, the earliest first.
    pub(crate) count_changes: Vec<CountChange>,
    /// Keys that would tell the candidate rules apart, if there are several.
    pub(crate) distinguishing_keys: Vec<DecidingKey>,
    /// The number of keyed records with each label.
    pub(crate) records_by_label: BTreeMap<String, u64>,
    /// The partition that all keys are on, if there is only one.
    pub(crate) only_partition: Option<u32>,
    /// Whether all counts describe only a sample of the keys.
    pub(crate) is_sampled: bool,
    /// Whether the shares of a large topic are estimates, because not every record was checked
    /// against the components, or because some records fit several.
    pub(crate) are_shares_estimated: bool,
    /// The description and the share of a client that explains too few records to be a component.
    pub(crate) partial_fit: Option<(String, f64)>,
    /// The time that the keyed records cover, or `None` if they have no timestamps.
    pub(crate) observation_window: Option<ObservationWindow>,
    /// Whether compaction has removed the records that would tell added partitions from a producer
    /// with a stale partition count.
    pub(crate) is_growth_ambiguous: bool,
    /// Whether growth from one partition would explain the residual, but is not proven.
    pub(crate) may_have_grown_from_one: bool,
}

impl Inference {
    /// Returns the number of distinct non-empty keys.
    pub(crate) const fn keys(&self) -> KeyEstimate {
        KeyEstimate { count: self.key_count, is_estimate: self.are_key_counts_estimated }
    }

    /// Returns the number of keys that are on more than one partition.
    pub(crate) const fn split_keys(&self) -> KeyEstimate {
        KeyEstimate { count: self.split_key_count, is_estimate: self.are_key_counts_estimated }
    }

    /// Returns whether any component sends `key` to `partition`.
    pub(crate) fn explains(&self, key: &[u8], partition: u32) -> bool {
        self.components.iter().any(|component| component.explains(key, partition))
    }

    /// Returns whether the search stopped at [`MAX_COMPONENTS`], so that known partitioners may
    /// have written the residual too.
    pub(crate) fn has_reached_component_limit(&self) -> bool {
        self.components.len() >= MAX_COMPONENTS
            && self.unexplained_share > 0.0
            && !self.residual.are_heartbeats
            && self.residual.only_partition.is_none()
    }

    /// Returns when the keyed records were written.
    pub(crate) fn period(&self) -> Option<Span> {
        self.observation_window.map(|window| window.period)
    }

    /// Returns the largest component's key form, if it is that of an internal Kafka topic.
    pub(crate) fn internal_form(&self) -> Option<HashedForm> {
        let main = self.components.first()?;
        let form = main.rule().and_then(window_form).unwrap_or(main.hashed_form);
        form.is_internal().then_some(form)
    }

    /// Returns the rule of the largest component that hashes only a part of the key, if any does.
    pub(crate) fn key_part_rule(&self) -> Option<&'static Rule> {
        self.components.iter().filter_map(Part::rule).find(|rule| rule.key_part().is_some())
    }

    /// Returns the rules that hash only a part of the key, and that a report may name: those of the
    /// components, and the one that may explain the other records.
    pub(crate) fn suggested_key_part_rules(&self) -> impl Iterator<Item = &'static Rule> {
        let rules = self.components.iter().filter_map(Part::rule);
        rules.filter(|rule| rule.key_part().is_some()).chain(self.possible_key_part_rule)
    }

    /// Returns the custom formula that explains all keys, if no client's partitioner does.
    pub(crate) fn sole_custom_formula(&self) -> Option<&ByHand> {
        if self.verdict == Verdict::ByHand { self.custom_formula.as_ref() } else { None }
    }

    /// Returns whether a custom formula is as plausible as the one client that fits. That is the
    /// only remaining reason for [`Verdict::Several`] if there is a single candidate.
    pub(crate) fn has_competing_formula(&self) -> bool {
        let [component] = self.components.as_slice() else { return false };
        self.verdict == Verdict::Several
            && component.candidates.len() == 1
            && self.equivalent_defaults().is_none()
    }

    /// Returns the only candidate rule, a client's default rule that agrees with it for every key
    /// with the current partition count, and a partition count at which the two differ.
    pub(crate) fn equivalent_defaults(&self) -> Option<(&'static Rule, &'static Rule, u32)> {
        let [component] = self.components.as_slice() else { return None };
        let [candidate] = component.candidates.as_slice() else { return None };
        let equivalent =
            candidate.equivalent_rules.iter().find(|equivalent| equivalent.is_default())?;
        Some((candidate.rule, equivalent.rule, equivalent.diverging_count?.get()))
    }

    /// Returns whether a recognized tool may have hashed something that the keys do not contain.
    ///
    /// This is false if any key is split, because that is a fault whichever tool wrote the topic.
    pub(crate) fn may_hash_hidden_input(&self) -> bool {
        let is_undecided =
            matches!(self.verdict, Verdict::NoKeys | Verdict::TooFew | Verdict::None);
        self.tool.as_ref().is_some_and(|tool| tool.partitioner.is_none())
            && is_undecided
            && self.split_key_count == 0
    }

    /// Groups the components by partitioner. The group with the largest component comes first.
    pub(crate) fn components_by_partitioner(&self) -> Vec<Vec<&Part>> {
        let mut groups: Vec<Vec<&Part>> = Vec::new();
        for component in &self.components {
            let group = groups
                .iter_mut()
                .find(|group| group.iter().any(|other| other.has_same_partitioner(component)));
            match group {
                Some(group) => group.push(component),
                None => groups.push(vec![component]),
            }
        }
        groups
    }

    /// Returns the distinct rules whose hashed form is the whole key, the largest component's
    /// first.
    ///
    /// This includes a rule such as `murmur2+before=:`, which is given the whole key and cuts it
    /// itself. Other forms are left out, because no partitioner setting changes which bytes a rule
    /// is given.
    pub(crate) fn whole_key_rules(&self) -> Vec<&'static Rule> {
        self.components_by_partitioner()
            .into_iter()
            .filter_map(|group| group.first().copied())
            .filter(|component| component.hashed_form == HashedForm::WholeKey)
            .filter_map(Part::rule)
            .collect()
    }

    /// Returns the components that have this rule, with any partition count.
    pub(crate) fn components_with_rule(&self, rule: &Rule) -> impl Iterator<Item = &Part> {
        self.components.iter().filter(|component| component.has_rule(rule))
    }

    /// Returns the fraction of the keyed records that a rule explains, with any partition count.
    pub(crate) fn rule_share(&self, rule: &Rule) -> f64 {
        self.components_with_rule(rule).map(|component| component.share).sum()
    }

    /// Returns when producers with this rule wrote records, with any partition count.
    pub(crate) fn rule_activity(&self, rule: &Rule) -> Option<Activity> {
        Activity::combine(
            self.components_with_rule(rule).filter_map(|component| component.activity),
        )
    }
}
