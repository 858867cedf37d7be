//! Chooses the explanation for a topic's observations, trying the simplest first:
//!
//! 1. One rule that hashes the whole key explains every observation.
//! 2. One rule that hashes the inner key of an internal Kafka topic does.
//! 3. One rule that hashes a part of the key, such as the tenant in `tenant:order`, does.
//! 4. A custom formula, such as `id % 6`, does.
//! 5. A mixture of hypotheses explains all or most observations.
//! 6. Nothing does, and `fallback_verdict` describes the topic.
//!
//! Each step writes its verdict, p-value and components into the [`Inference`].
//!
//! The [glossary](crate#glossary) defines *observation*, *hypothesis* and *component*. `ByHand` is
//! the public name of a custom formula.

use std::cmp::Reverse;

use super::candidates::{ComponentFit, align_equivalent_rules};
use super::coincidence::{is_coincidental_mixture, is_rivaled_by_custom_hash};
use super::component::{CandidateRule, Part};
use super::count_change::find_count_changes;
use super::custom_formula::{ByHand, find_whole_key_formulas};
use super::distinguishing_keys::find_distinguishing_keys;
use super::fallback_verdict::choose_fallback_verdict;
use super::hypothesis::window_form;
use super::log_spans::find_log_spans;
use super::mixture::find_mixture;
use super::mixture_weights::{Memberships, to_named_counts};
use super::observation::{MAX_SAMPLE_SIZE, Observation, count_records, stratified_sample};
use super::result::Inference;
use super::search_space::{
    internal_form_hypotheses, is_explained_by_smaller_count, key_part_hypotheses,
    whole_key_hypotheses,
};
use super::significance::{count_distinct_predictions, exact_fit_p_value, test_key_groups};
use super::single_partition::{find_growth_from_one, find_small_growth_from_one};
use super::small_mixture::find_two_producers;
use super::verdict::Verdict;
use crate::forms::InternalKeyLayout;
use crate::key::{HashedForm, Hypothesis};
use crate::observed::ObservedTopic;

/// Finds the simplest explanation of `observations`, which must not be empty, and stores it in
/// `inference`. If they are weighted representatives, in which rare producers have more than their
/// share, `key_sample` has the observations of a uniform sample of the keys.
pub(super) fn select_model(
    inference: &mut Inference,
    observed: &ObservedTopic,
    observations: &[&Observation<'_>],
    key_sample: Option<&[&Observation<'_>]>,
) {
    let partition_count = inference.partition_count;
    let hashed_form = InternalKeyLayout::detect_hashed_form(observed);
    let mut selector = ModelSelector { inference, observed, observations, key_sample };

    // The coordinator topics of a small cluster have so few keys that one of the many whole-key
    // rules would fit them by chance.
    let is_coordinator_topic = partition_count.get() > 1 && hashed_form == HashedForm::Coordinator;
    if !is_coordinator_topic && selector.try_whole_key_rule() {
        return;
    }
    if partition_count.get() == 1 {
        selector.inference.verdict = Verdict::TooFew;
        return;
    }
    if selector.try_internal_form(hashed_form) {
        return;
    }

    // No single formula can split a key. And a common client with an old partition count is more
    // plausible than a key part or a custom formula.
    let may_be_one_formula = selector.inference.split_key_count == 0
        && !is_explained_by_smaller_count(observations, partition_count);
    if may_be_one_formula && (selector.try_key_part_rule() || selector.try_custom_formula()) {
        return;
    }
    selector.fit_mixture();
}

/// The state that the steps of [`select_model`] share. Each `try_` method returns whether it found
/// an explanation, and changes the inference only if it did.
struct ModelSelector<'a> {
    inference: &'a mut Inference,
    observed: &'a ObservedTopic,
    observations: &'a [&'a Observation<'a>],
    key_sample: Option<&'a [&'a Observation<'a>]>,
}

impl ModelSelector<'_> {
    /// Tries the rules that hash the whole key, with the topic's own partition count.
    fn try_whole_key_rule(&mut self) -> bool {
        let observations = self.observations;
        let partition_count = self.inference.partition_count;
        let mut fits = whole_key_hypotheses(observations, partition_count);
        let predictions = count_distinct_predictions(&fits, observations);
        let p_value = |fit: &Hypothesis| {
            exact_fit_p_value(predictions, fit.count_distinct_hashes(observations), partition_count)
        };

        fits.retain(|fit| fit.explains_all(observations));
        // A rule with at most half as many distinct hashes as there are keys fits too easily, so it
        // is a candidate only if its fit is significant.
        fits.retain(|fit| {
            fit.count_distinct_hashes(observations) * 2 > self.inference.tested_key_count
                || p_value(fit) <= fit.max_p_value()
        });
        let Some(&best) = fits.first() else { return false };

        self.inference.p_value = p_value(&best);
        let component = ComponentFit::new(best, &fits, observations);
        self.set_whole_key_verdict(&component);
        self.set_components(vec![component]);
        true
    }

    /// Decides whether a component that explains every observation is significant and unambiguous.
    fn set_whole_key_verdict(&mut self, component: &ComponentFit) {
        let ComponentFit { hypothesis, candidates } = component;
        let inference = &mut *self.inference;
        let partition_count = inference.partition_count;
        let is_significant = inference.p_value <= hypothesis.max_p_value();

        // A Kafka Streams rule, which cuts the window off each key, would always have a rival: if
        // the inner keys have one length, the formula "the key's first N bytes" fits too.
        if is_significant && window_form(hypothesis.rule).is_none() {
            inference.custom_formula = ByHand::find_equivalent(self.observations, partition_count);
        }

        let is_ambiguous = (inference.custom_formula.is_some() && !hypothesis.is_common())
            || candidates.len() > 1
            || candidates.iter().any(CandidateRule::has_equivalent_default);
        inference.verdict = if !is_significant {
            Verdict::TooFew
        } else if is_ambiguous {
            Verdict::Several
        } else {
            Verdict::One
        };
        if is_ambiguous {
            let rules: Vec<_> = component.rules().collect();
            // The 0 asks for no more keys than it takes to tell the rules apart.
            inference.distinguishing_keys = find_distinguishing_keys(&rules, partition_count, 0);
        }
    }

    /// Tries the rules that hash the inner key of `form`, if that is one of Kafka's internal forms.
    fn try_internal_form(&mut self, form: HashedForm) -> bool {
        let observations = self.observations;
        let partition_count = self.inference.partition_count;
        let hypotheses = internal_form_hypotheses(observations, partition_count);
        let mut fits = hypotheses.clone();
        fits.retain(|fit| fit.form == form && fit.explains_all(observations));
        let Some(&best) = fits.first() else { return false };

        // `form` was chosen among all forms that the keys have, so all of them count as tested.
        let predictions = count_distinct_predictions(&hypotheses, observations);
        let distinct_hashes = best.count_distinct_hashes(observations);
        let p_value = exact_fit_p_value(predictions, distinct_hashes, partition_count);
        // Only Kafka's coordinators write keys in their form, so a few such keys are enough.
        let is_significant = p_value <= best.max_p_value() || form == HashedForm::Coordinator;
        // Keys with a schema id can look as if they all had one foreign key, and one foreign key
        // can explain any single partition.
        if !is_significant && form == HashedForm::ForeignKey && distinct_hashes == 1 {
            return false;
        }

        self.inference.p_value = p_value;
        self.inference.verdict = if is_significant { Verdict::OtherBytes } else { Verdict::TooFew };
        self.set_components(vec![ComponentFit::new(best, &fits, observations)]);
        true
    }

    /// Tries the rules that hash a part of the key. They lose to a formula over the whole key.
    fn try_key_part_rule(&mut self) -> bool {
        let observations = self.observations;
        let partition_count = self.inference.partition_count;
        let hypotheses = key_part_hypotheses(observations, partition_count);
        let tested = hypotheses.len() as f64;
        let significant_fit = hypotheses
            .iter()
            .filter(|hypothesis| hypothesis.explains_all(observations))
            .map(|fit| (*fit, test_key_groups(fit, observations).p_value * tested))
            .find(|(fit, p_value)| *p_value <= fit.max_p_value());
        let Some((fit, p_value)) = significant_fit else { return false };
        if find_whole_key_formulas(observations, partition_count).next().is_some() {
            return false;
        }

        self.inference.verdict = Verdict::One;
        self.inference.p_value = p_value;
        self.set_components(vec![ComponentFit::new(fit, &[fit], observations)]);
        true
    }

    /// Tries the formulas that people write themselves.
    fn try_custom_formula(&mut self) -> bool {
        let Some(fit) = ByHand::find(self.observations, self.inference.partition_count) else {
            return false;
        };
        self.inference.verdict = Verdict::ByHand;
        self.inference.p_value = fit.p_value;
        self.inference.custom_formula = Some(fit.formula);
        true
    }

    /// Searches all hashed forms and smaller partition counts for one or more components, and
    /// always sets a verdict.
    fn fit_mixture(&mut self) {
        let observations = self.observations;
        let partition_count = self.inference.partition_count;
        let growth = find_growth_from_one(observations, self.key_sample, partition_count);
        let has_begun_on_zero = growth.is_some();
        let mixture =
            growth.unwrap_or_else(|| find_mixture(observations, self.key_sample, partition_count));
        let hypotheses: Vec<_> = mixture.components.iter().map(|fit| fit.hypothesis).collect();
        self.inference.p_value = mixture.p_value;
        self.set_components(mixture.components);

        let unexplained_share = self.inference.unexplained_share;
        // In a very small sample, some custom hash would rival every rule.
        let uniform = self
            .key_sample
            .filter(|sample| sample.len() >= MAX_SAMPLE_SIZE)
            .unwrap_or(observations);
        // Records that no key has placed say nothing against the rules that explain all others.
        let are_common = !hypotheses.is_empty() && hypotheses.iter().all(|known| known.is_common());
        let is_residual_on_zero = (has_begun_on_zero || are_common)
            && observations.iter().all(|observation| {
                observation.partition == 0
                    || hypotheses.iter().any(|known| known.explains(observation))
            });
        if !is_residual_on_zero
            && is_coincidental_mixture(&hypotheses, uniform, partition_count, unexplained_share)
        {
            self.discard_components(&hypotheses);
        }

        if self.inference.components.is_empty()
            && let Some(mixture) = find_two_producers(observations, partition_count)
                .or_else(|| find_small_growth_from_one(observations, partition_count))
        {
            self.set_components(mixture.components);
            self.inference.verdict = Verdict::Mixture;
            self.inference.p_value = mixture.p_value;
            self.inference.partial_fit = None;
            return;
        }

        self.set_mixture_verdict();
        if let [only] = hypotheses.as_slice()
            && !only.form.is_internal()
            && !only.hashes_key_part()
        {
            self.inference.custom_formula = match self.inference.verdict {
                Verdict::OtherBytes => ByHand::find_affixed_key(only, observations),
                Verdict::Mixture => ByHand::find_rival_hash(only, observations),
                _ => None,
            };
        }
    }

    /// Removes components that are probably a coincidence. If they are a single common client with
    /// the topic's own partition count, that client is still mentioned as a partial fit.
    fn discard_components(&mut self, hypotheses: &[Hypothesis]) {
        let inference = &mut *self.inference;
        if let [only] = hypotheses
            && only.is_common()
            && only.partition_count == inference.partition_count
            && !is_rivaled_by_custom_hash(only, &stratified_sample(self.observations))
        {
            let component = inference.components.first();
            inference.partial_fit = component.map(|only| (only.describe_clients(), only.share));
        }
        inference.components.clear();
        inference.unexplained_share = 1.0;
        inference.count_changes.clear();
    }

    /// Sets the verdict from the components that the mixture search found.
    fn set_mixture_verdict(&mut self) {
        let inference = &mut *self.inference;
        inference.verdict = match inference.components.as_slice() {
            [] => {
                let (verdict, p_value) =
                    choose_fallback_verdict(self.observed, self.observations, self.key_sample);
                inference.p_value = p_value;
                verdict
            }
            [only] if inference.unexplained_share == 0.0 => {
                let has_topic_count = only.partition_count == inference.partition_count;
                if only.hashed_form != HashedForm::WholeKey {
                    Verdict::OtherBytes
                } else if has_topic_count && inference.key_part_rule().is_some() {
                    Verdict::One
                } else {
                    Verdict::OtherCount
                }
            }
            _ => Verdict::Mixture,
        };
    }

    /// Divides the records among `fits`, and stores the components (largest first), the unexplained
    /// share and the changes of the partition count.
    fn set_components(&mut self, mut fits: Vec<ComponentFit>) {
        let observations = self.observations;
        let partition_count = self.inference.partition_count;
        align_equivalent_rules(&mut fits);
        let hypotheses: Vec<Hypothesis> = fits.iter().map(|fit| fit.hypothesis).collect();
        let memberships = Memberships::new(&hypotheses, observations);
        let estimates = memberships.estimate_records(observations, partition_count);
        let total_records = count_records(observations).max(1) as f64;

        let mut components: Vec<Part> = Vec::new();
        for (index, ComponentFit { hypothesis, candidates }) in fits.into_iter().enumerate() {
            let estimate = estimates.get(index).cloned().unwrap_or_default();
            // These include the observations that no component explains, so the spans cover those
            // too.
            let exclusive: Vec<_> = memberships.exclusive_to(&[index], observations).collect();
            // The share is computed from the rounded count, so that the two numbers agree.
            let records = estimate.records.round();
            components.push(Part {
                candidates,
                hashed_form: hypothesis.form,
                partition_count: hypothesis.partition_count,
                records: records as u64,
                share: records / total_records,
                // `add_timeline` sets these three fields later, if the topic is a mixture.
                since: None,
                until: None,
                activity: None,
                labels: to_named_counts(&estimate.records_by_label, self.observed),
                spans: find_log_spans(&exclusive),
            });
        }

        // The last estimate is that of the unexplained records. They get what the rounded counts
        // leave over, so that all shares add up to 1.
        let estimated_residual = estimates.last().map_or(0.0, |residual| residual.records);
        let explained: f64 = components.iter().map(|component| component.records as f64).sum();
        let remainder = total_records - explained;
        let residual_records = if estimated_residual > 0.0 && remainder > 0.0 {
            remainder
        } else {
            estimated_residual
        };
        // An unexplained observation with the weight 0 still has a record.
        let has_residual = memberships.exclusive_to(&[], observations).next().is_some();
        let residual_records = if self.key_sample.is_some() && has_residual {
            residual_records.max(1.0)
        } else {
            residual_records
        };

        // The sort is stable, so components of equal size stay in the order of `fits`.
        components.sort_by_key(|component| Reverse(component.records));
        self.inference.components = components;
        self.inference.unexplained_share = residual_records / total_records;
        self.inference.count_changes =
            find_count_changes(&hypotheses, &memberships, observations, partition_count);
    }
}
