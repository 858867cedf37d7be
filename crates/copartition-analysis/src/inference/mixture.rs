//! Finds the components of a topic that no single whole-key rule explains.
//!
//! The search is greedy. It takes the hypothesis that explains the most observations, removes those
//! observations, and repeats on the residual until no hypothesis is significant. For a topic that
//! Java and librdkafka both write, it finds `murmur2` and then `crc32`. For keys on random
//! partitions, it finds nothing.
//!
//! `mixture_weights` then estimates each component's share of the records.
//!
//! The [glossary](crate#glossary) defines *observation*, *hypothesis*, *component* and *residual*.
//! A rule is *common* if it is a current client's default and its hash is not weak (see
//! `Hypothesis::is_common`), and otherwise *rare*.

use copartition::PartitionCount;

use super::candidates::{ComponentFit, MixtureFit};
use super::coincidence::is_rivaled_by_custom_hash;
use super::mixture_key_part::find_key_part_component;
use super::observation::{MAX_SAMPLE_SIZE, Observation, stratified_sample};
use super::p_value_limits::{MAX_P_VALUE, MAX_RARE_P_VALUE};
use super::search_space::{
    MAX_TESTED_COUNTS, ScoredHypothesis, find_best_hypothesis, is_explained_by_smaller_count,
    rank_hypotheses, whole_key_hypotheses,
};
use super::significance::{exact_fit_p_value, partial_fit_p_value};
use crate::key::Hypothesis;

/// The most components that are searched for. Two partitioners in a topic that grew twice are six.
pub(super) const MAX_COMPONENTS: usize = 6;

/// The largest fraction of the observations that may stay unexplained beside a
/// [weak hash](Hypothesis::has_weak_hash). Above it, the hash probably only correlates with the
/// producer's formula. `java-string-abs` is named if it wrote 97% of the keys, but not at 92%.
const MAX_UNEXPLAINED_FRACTION_FOR_WEAK_HASH: f64 = 0.05;

/// How many of the hypotheses that fit the sample best are scored again on the entire residual.
/// This limits the run time.
const MAX_FINALISTS: usize = 4;

/// Finds the components of a mixture, which may be none or one.
///
/// The p-value is the largest among the components of the greedy search, or 1 if it found none.
/// `key_sample` is the uniform sample of a topic whose `observations` are weighted representatives.
pub(super) fn find_mixture(
    observations: &[&Observation<'_>],
    key_sample: Option<&[&Observation<'_>]>,
    partition_count: PartitionCount,
) -> MixtureFit {
    let counts = (2..=partition_count.get()).rev().take(MAX_TESTED_COUNTS);
    let mut search = MixtureSearch {
        observations,
        partition_count,
        counts: counts.filter_map(PartitionCount::new).collect(),
        components: Vec::new(),
        residual: observations.to_vec(),
        p_value: 1.0,
    };
    // Among the representatives, the records of an unknown producer can drown the large components.
    // So those are taken from the key sample, and only the rare ones from the representatives.
    if let Some(key_sample) = key_sample {
        search.residual = key_sample.to_vec();
        search.add_significant_components(MAX_SAMPLE_SIZE);
        search.residual = search.find_unexplained(observations);
    }
    search.add_significant_components(1);
    search.replace_rare_rules();
    search.add_other_counts();
    let unexplained_fraction = match key_sample {
        Some(sample) => search.find_unexplained(sample).len() as f64 / sample.len().max(1) as f64,
        None => search.residual.len() as f64 / observations.len() as f64,
    };
    search.remove_unsupported_components(unexplained_fraction);
    MixtureFit { components: search.components, p_value: search.p_value }
}

/// The state of [`find_mixture`].
struct MixtureSearch<'a> {
    observations: &'a [&'a Observation<'a>],
    /// The topic's current partition count.
    partition_count: PartitionCount,
    /// The partition counts to try, from the current count downwards.
    counts: Vec<PartitionCount>,
    components: Vec<ComponentFit>,
    /// The observations that no component explains so far.
    residual: Vec<&'a Observation<'a>>,
    p_value: f64,
}

/// A hypothesis that explains a significant fraction of the residual.
struct SignificantFit {
    hypothesis: Hypothesis,
    p_value: f64,
    /// All hypotheses that explain equally many of the sampled observations, including this one.
    ties: Vec<Hypothesis>,
}

impl MixtureSearch<'_> {
    /// Repeatedly moves the best explained observations from the residual into a new component,
    /// while the residual has at least `min_residual` observations.
    fn add_significant_components(&mut self, min_residual: usize) {
        while self.residual.len() >= min_residual && self.components.len() < MAX_COMPONENTS {
            let sample = stratified_sample(&self.residual);
            let fit = self.find_ranked_fit(&sample).or_else(|| self.find_key_part_fit(&sample));
            let Some(fit) = fit else { return };
            self.add_component(fit);
        }
    }

    /// Moves the observations that `fit` explains from the residual into a new component.
    fn add_component(&mut self, fit: SignificantFit) {
        let SignificantFit { hypothesis, p_value, mut ties } = fit;
        self.p_value = if self.components.is_empty() { p_value } else { self.p_value.max(p_value) };

        let (members, residual): (Vec<_>, Vec<_>) =
            self.residual.iter().copied().partition(|observation| hypothesis.explains(observation));
        self.residual = residual;
        ties.retain(|tie| has_same_form_and_count(tie, &hypothesis) && tie.explains_all(&members));
        self.components.push(ComponentFit::new(hypothesis, &ties, &members));
    }

    /// Ranks all rules, hashed forms and counts on a `sample` of the residual, and returns the
    /// winner if it is significant.
    fn find_ranked_fit(&self, sample: &[&Observation<'_>]) -> Option<SignificantFit> {
        let ranking = rank_hypotheses(sample, &self.counts);
        let ScoredHypothesis { hypothesis, explained } =
            choose_winner(&ranking, sample, &self.residual)?;

        let p_value = partial_fit_p_value(&hypothesis, explained, sample, ranking.len());
        let explains_entire_topic =
            self.components.is_empty() && hypothesis.explains_all(&self.residual);
        let max_p_value = if explains_entire_topic {
            hypothesis.max_p_value()
        } else {
            hypothesis.max_component_p_value()
        };
        if p_value > max_p_value {
            return None;
        }

        let ties = ranking.iter().filter(|scored| scored.explained == explained);
        let ties = ties.map(|scored| scored.hypothesis).collect();
        Some(SignificantFit { hypothesis, p_value, ties })
    }

    /// Returns a significant rule over a key part, unless an old partition count explains the
    /// residual too.
    fn find_key_part_fit(&self, sample: &[&Observation<'_>]) -> Option<SignificantFit> {
        let (hypothesis, p_value) =
            find_key_part_component(self.observations, sample, &self.counts)?;
        if is_explained_by_smaller_count(&self.residual, self.partition_count) {
            return None;
        }
        Some(SignificantFit { hypothesis, p_value, ties: vec![hypothesis] })
    }

    /// Replaces a rare rule with a common rule that explains all observations exclusive to its
    /// component. The rare rule won only because it also matched some of another component's
    /// observations by chance.
    fn replace_rare_rules(&mut self) {
        for index in 0..self.components.len() {
            let hypotheses: Vec<Hypothesis> = self.hypotheses().collect();
            let Some(component) = self.components.get_mut(index) else { continue };
            if component.hypothesis.is_common() {
                continue;
            }

            let mut exclusive = self.observations.to_vec();
            exclusive.retain(|observation| {
                let mut indexed = hypotheses.iter().enumerate();
                indexed.all(|(i, hypothesis)| hypothesis.explains(observation) == (i == index))
            });
            let mut fits = whole_key_hypotheses(&exclusive, component.hypothesis.partition_count);
            fits.retain(|fit| fit.explains_all(&exclusive));
            if let Some(&replacement) = fits.first()
                && replacement.is_common()
                && !exclusive.is_empty()
            {
                *component = ComponentFit::new(replacement, &fits, &exclusive);
            }
        }
    }

    /// Adds components in which a client that was already found used another partition count.
    fn add_other_counts(&mut self) {
        while self.components.len() < MAX_COMPONENTS
            && let Some(hypothesis) = self.find_other_count()
        {
            self.components.push(ComponentFit::new(hypothesis, &[hypothesis], &self.residual));
            self.residual.retain(|observation| !hypothesis.explains(observation));
        }
    }

    /// Returns a component's common or key-part rule with another partition count, if that explains
    /// enough of the residual.
    ///
    /// This tests far fewer hypotheses than the full ranking, so fewer observations are
    /// significant.
    fn find_other_count(&self) -> Option<Hypothesis> {
        let current_count = *self.counts.first()?;
        let known: Vec<Hypothesis> = self
            .hypotheses()
            .filter(|hypothesis| hypothesis.is_common() || hypothesis.hashes_key_part())
            .collect();

        // After partitions were added, each client is expected with the current count and with the
        // other components' counts. If those explain the entire residual, no test is needed.
        let component_counts = self.hypotheses().map(|hypothesis| hypothesis.partition_count);
        let mut expected_counts: Vec<_> = component_counts.chain([current_count]).collect();
        // A count of 24 between 12 and 48 is expected too. It is easily missed, because most of its
        // records fit one of those.
        expected_counts.extend(self.counts.iter().filter(|count| {
            current_count.get().is_multiple_of(count.get())
                && known
                    .iter()
                    .map(|old| old.partition_count.get())
                    .any(|old| old > 1 && count.get().is_multiple_of(old))
        }));
        let expected = Hypothesis::with_each_count(&known, &expected_counts);
        let is_explained_by_growth = self
            .residual
            .iter()
            .all(|observation| expected.iter().any(|hypothesis| hypothesis.explains(observation)));

        let hypotheses = if is_explained_by_growth {
            expected
        } else {
            Hypothesis::with_each_count(&known, &self.counts)
        };
        let sample = stratified_sample(&self.residual);
        let ScoredHypothesis { hypothesis: best, explained } =
            find_best_hypothesis(hypotheses, &sample)?;
        if explained == 0 {
            return None;
        }
        if is_explained_by_growth {
            return Some(best);
        }

        let tested_counts =
            if best.partition_count == current_count { 1 } else { self.counts.len() };
        let tested = known.len() * tested_counts;
        if explained == sample.len() {
            let distinct_hashes = best.count_distinct_hashes(&sample);
            if exact_fit_p_value(tested, distinct_hashes, best.partition_count) <= MAX_P_VALUE {
                return Some(best);
            }
        }
        let p_value = partial_fit_p_value(&best, explained, &sample, tested);
        (p_value <= MAX_RARE_P_VALUE).then_some(best)
    }

    /// Removes the components whose fit does not show that such a producer exists.
    fn remove_unsupported_components(&mut self, unexplained_fraction: f64) {
        if unexplained_fraction > MAX_UNEXPLAINED_FRACTION_FOR_WEAK_HASH {
            self.components.retain(|component| !component.hypothesis.has_weak_hash());
        }

        // Beside a rule over a key part, the plain client also fits the keys without a separator.
        // It stays only if it explains an observation that no key-part rule explains.
        let key_part_rules: Vec<_> =
            self.hypotheses().filter(Hypothesis::hashes_key_part).collect();
        self.components.retain(|ComponentFit { hypothesis, .. }| {
            hypothesis.hashes_key_part()
                || self.observations.iter().any(|observation| {
                    hypothesis.explains(observation)
                        && !key_part_rules.iter().any(|rule| rule.explains(observation))
                })
        });
    }

    /// Returns those of the `observations` that no component explains so far.
    fn find_unexplained<'a>(
        &self,
        observations: &[&'a Observation<'a>],
    ) -> Vec<&'a Observation<'a>> {
        let mut unexplained = observations.to_vec();
        unexplained
            .retain(|observation| !self.hypotheses().any(|known| known.explains(observation)));
        unexplained
    }

    fn hypotheses(&self) -> impl Iterator<Item = Hypothesis> {
        self.components.iter().map(|component| component.hypothesis)
    }
}

/// Picks the next component from a `ranking` on a `sample` of the `residual`. The returned score is
/// that on the sample.
///
/// On the sample, a rare rule may by chance explain one observation more than the true rule. So the
/// leaders are scored again on the entire residual, and a rare rule must clearly beat a common one.
fn choose_winner(
    ranking: &[ScoredHypothesis],
    sample: &[&Observation<'_>],
    residual: &[&Observation<'_>],
) -> Option<ScoredHypothesis> {
    // If regular keys made a rare rule come first, no rare rule can be trusted.
    let top = ranking.first()?.hypothesis;
    let trust_only_common = !top.is_common() && is_rivaled_by_custom_hash(&top, sample);
    let trusted = || {
        ranking.iter().copied().filter(|scored| !trust_only_common || scored.hypothesis.is_common())
    };

    let leader = trusted().next()?.hypothesis;
    let finalists: Vec<ScoredHypothesis> = trusted()
        .filter(|scored| has_same_form_and_count(&scored.hypothesis, &leader))
        .take(MAX_FINALISTS)
        .collect();
    let best = *finalists
        .iter()
        .min_by_key(|scored| std::cmp::Reverse(scored.hypothesis.count_explained(residual)))?;

    if !best.hypothesis.is_common()
        && let Some(common) = finalists.iter().find(|scored| scored.hypothesis.is_common())
        && !is_significantly_better(&best.hypothesis, &common.hypothesis, residual)
    {
        return Some(*common);
    }
    Some(best)
}

/// Returns whether a rare rule explains all, or significantly many, of the observations on which it
/// disagrees with a common rule.
///
/// Explaining merely more of them is not enough. If a third producer wrote those observations,
/// either rule gets more of them by chance.
fn is_significantly_better(
    rare: &Hypothesis,
    common: &Hypothesis,
    observations: &[&Observation<'_>],
) -> bool {
    let mut disputed = observations.to_vec();
    disputed
        .retain(|observation| rare.partition(observation.key) != common.partition(observation.key));
    let explained = rare.count_explained(&disputed);
    // Only one hypothesis is tested here, hence the 1.
    explained == disputed.len()
        || partial_fit_p_value(rare, explained, &disputed, 1) <= MAX_RARE_P_VALUE
}

fn has_same_form_and_count(left: &Hypothesis, right: &Hypothesis) -> bool {
    left.form == right.form && left.partition_count == right.partition_count
}
