//! Groups the rules that explain one component into candidates.
//!
//! Several rules often fit the same observations. Rules that give the same partition for every key
//! like the topic's are *equivalent*, and form one candidate, because more records would not tell
//! them apart. If several candidates remain, more keys would decide between them.
//!
//! The [glossary](crate#glossary) defines *component*, *hypothesis* and *observation*.

use copartition::{PartitionCount, Rule};

use super::component::{CandidateRule, SameRule};
use super::distinguishing_keys::{find_diverging_count, generate_similar_keys};
use super::observation::Observation;
use crate::key::Hypothesis;

/// A component of a mixture before its share of the records is estimated.
pub(super) struct ComponentFit {
    /// The hypothesis that represents the component.
    pub(super) hypothesis: Hypothesis,
    /// All rules that explain the component's observations, the most common first. Each candidate
    /// lists its equivalent rules.
    pub(super) candidates: Vec<CandidateRule>,
}

/// The components that a search found.
pub(super) struct MixtureFit {
    pub(super) components: Vec<ComponentFit>,
    /// The probability that the fit is a coincidence.
    pub(super) p_value: f64,
}

impl ComponentFit {
    /// Creates the component that `hypothesis` represents. `fits` are all hypotheses that explain
    /// the component's `observations`, the most common first.
    pub(super) fn new(
        hypothesis: Hypothesis,
        fits: &[Hypothesis],
        observations: &[&Observation<'_>],
    ) -> Self {
        let candidates = group_equivalent_rules(fits, observations, hypothesis.partition_count);
        Self { hypothesis, candidates }
    }

    /// Returns the rule that represents each candidate.
    pub(super) fn rules(&self) -> impl Iterator<Item = &'static Rule> {
        self.candidates.iter().map(|candidate| candidate.rule)
    }

    /// Makes `rule` represent the first candidate, if it is one of that candidate's equivalents.
    fn promote_equivalent_rule(&mut self, rule: &'static Rule) {
        let Some(candidate) = self.candidates.first_mut() else { return };
        let mut equivalents = candidate.equivalent_rules.iter_mut();
        if let Some(equivalent) = equivalents.find(|other| other.rule.name() == rule.name()) {
            std::mem::swap(&mut candidate.rule, &mut equivalent.rule);
            self.hypothesis.rule = rule;
        }
    }
}

/// Where equivalent rules fit a component, prefers the rule that another component has.
///
/// For example, Platformatic's rule equals Java's with 16 partitions, but not with 12. If
/// Platformatic wrote a topic that grew from 12 to 16, both components should name Platformatic.
pub(super) fn align_equivalent_rules(components: &mut [ComponentFit]) {
    for index in 0..components.len() {
        let (before, from_current) = components.split_at_mut(index);
        let Some((current, after)) = from_current.split_first_mut() else { continue };
        let [candidate] = current.candidates.as_slice() else { continue };

        let other_rules = || before.iter().chain(after.iter()).flat_map(ComponentFit::rules);
        if other_rules().any(|rule| rule.name() == candidate.rule.name()) {
            continue;
        }
        let is_equivalent = |rule: &&Rule| {
            candidate
                .equivalent_rules
                .iter()
                .any(|equivalent| equivalent.rule.name() == rule.name())
        };
        if let Some(rule) = other_rules().find(is_equivalent) {
            current.promote_equivalent_rule(rule);
        }
    }
}

/// Groups the rules of `fits` that give the same partitions for keys like the observed ones. The
/// first rule of each group represents it.
fn group_equivalent_rules(
    fits: &[Hypothesis],
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
) -> Vec<CandidateRule> {
    let similar_keys =
        generate_similar_keys(observations.iter().map(|observation| observation.key));
    let mut candidates: Vec<CandidateRule> = Vec::new();
    'fits: for fit in fits {
        for candidate in &mut candidates {
            if let Some(equivalent) =
                check_equivalence(candidate.rule, fit, &similar_keys, partition_count)
            {
                candidate.equivalent_rules.push(equivalent);
                continue 'fits;
            }
        }
        candidates.push(CandidateRule { rule: fit.rule, equivalent_rules: Vec::new() });
    }
    candidates
}

/// Returns the rule of `fit` as an equivalent of `rule`, if the two agree with this partition count
/// either for every possible key, or at least for all `similar_keys`.
///
/// Only in the first case does the result have a `diverging_count`: a partition count at which the
/// two rules differ.
fn check_equivalence(
    rule: &Rule,
    fit: &Hypothesis,
    similar_keys: &[Vec<u8>],
    partition_count: PartitionCount,
) -> Option<SameRule> {
    if rule.agrees_with(fit.rule, partition_count) {
        let diverging_count = find_diverging_count(rule, fit.rule, partition_count);
        return Some(SameRule { rule: fit.rule, diverging_count: Some(diverging_count) });
    }

    let agree_on_similar_keys =
        similar_keys.iter().filter_map(|key| fit.form.hashed_bytes(key)).all(|bytes| {
            rule.partition(&bytes, partition_count) == fit.rule.partition(&bytes, partition_count)
        });
    agree_on_similar_keys.then_some(SameRule { rule: fit.rule, diverging_count: None })
}
