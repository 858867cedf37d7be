//! Computes p-values: the probability that a hypothesis fits the observations by coincidence.
//!
//! The null hypothesis is always that the partitions are independent of the tested rule. Each
//! distinct hash is then one Bernoulli trial, which succeeds if the rule happens to predict the
//! key's partition. Many hypotheses are tested and the best is kept, so its p-value is multiplied
//! by the number tested (the Bonferroni correction).
//!
//! Callers compare the result with a limit from `p_value_limits`.
//!
//! A *hypothesis* is a rule, the bytes of the key that it hashes, and a partition count. An
//! *observation* is one distinct key on one partition.

use std::collections::{BTreeMap, HashMap};

use copartition::{PartitionCount, RULES};
use statrs::distribution::{Binomial, DiscreteCDF};

use super::observation::Observation;
use super::p_value_limits::MAX_COMPONENT_P_VALUE;
use crate::key::{HashedForm, Hypothesis};

/// Returns how many different assignments of these keys to partitions the hypotheses predict.
///
/// This is the effective number of tests, since hypotheses that agree on every key count once. The
/// function splits the hypotheses at the first key on which they disagree, and recurses. Most rules
/// are alone after a few keys, and need not hash the remaining keys.
pub(super) fn count_distinct_predictions(
    hypotheses: &[Hypothesis],
    observations: &[&Observation<'_>],
) -> usize {
    let [first, others @ ..] = hypotheses else { return 0 };
    if others.is_empty() {
        return 1;
    }

    let mut remaining = observations.iter();
    let first_disagreement = remaining.find(|observation| {
        let partition = first.partition(observation.key);
        others.iter().any(|other| other.partition(observation.key) != partition)
    });
    let Some(observation) = first_disagreement else { return 1 };

    let mut by_prediction: BTreeMap<Option<u32>, Vec<Hypothesis>> = BTreeMap::new();
    for hypothesis in hypotheses {
        by_prediction.entry(hypothesis.partition(observation.key)).or_default().push(*hypothesis);
    }
    by_prediction
        .values()
        .map(|group| count_distinct_predictions(group, remaining.as_slice()))
        .sum()
}

/// Returns the p-value of a hypothesis that explains every observation.
///
/// There are n^k equally likely ways to put k inputs on n partitions, and each of the tested
/// `predictions` is one of them. The p-value is thus `predictions / n^k`: 30 predictions, 5 inputs
/// and 6 partitions give 0.004. Keys that are cut to the same hashed bytes are only one input.
pub(super) fn exact_fit_p_value(
    predictions: usize,
    distinct_inputs: usize,
    partition_count: PartitionCount,
) -> f64 {
    let ln_assignments = distinct_inputs as f64 * f64::from(partition_count.get()).ln();
    ((predictions as f64).ln() - ln_assignments).exp().min(1.0)
}

/// Returns the p-value of the best of `tested` hypotheses, which explains `explained` observations.
///
/// The partitions need not be equally busy. A rule that favors the busy partitions matches more
/// often by chance, so the random match probability is the sum, over all partitions, of the
/// observed frequency times the predicted frequency.
pub(super) fn partial_fit_p_value(
    hypothesis: &Hypothesis,
    explained: usize,
    observations: &[&Observation<'_>],
    tested: usize,
) -> f64 {
    let mut observed_counts: HashMap<u32, f64> = HashMap::new();
    let mut predicted_counts: HashMap<u32, f64> = HashMap::new();
    for observation in observations {
        *observed_counts.entry(observation.partition).or_insert(0.0) += 1.0;
        if let Some(partition) = hypothesis.partition(observation.key) {
            *predicted_counts.entry(partition).or_insert(0.0) += 1.0;
        }
    }

    let matching_combinations: f64 = observed_counts
        .iter()
        .map(|(partition, count)| count * predicted_counts.get(partition).unwrap_or(&0.0))
        .sum();
    let total = observations.len().max(1) as f64;
    let match_probability = matching_combinations / (total * total);
    binomial_p_value(hypothesis, explained, observations, match_probability, tested)
}

/// Returns the p-value of the best of `tested` hypotheses, which explains `explained` observations,
/// if each observation matches by chance with `match_probability` (a one-sided binomial test).
pub(super) fn binomial_p_value(
    hypothesis: &Hypothesis,
    explained: usize,
    observations: &[&Observation<'_>],
    match_probability: f64,
    tested: usize,
) -> f64 {
    // Keys with the same hash are one trial, so the successes are scaled down in proportion.
    let trials = hypothesis.count_distinct_hashes(observations);
    let successes = (explained * trials) / observations.len().max(1);
    (binomial_tail(successes, trials, match_probability) * tested as f64).min(1.0)
}

/// Returns the probability of at least `successes` in `trials` independent trials.
pub(super) fn binomial_tail(successes: usize, trials: usize, success_probability: f64) -> f64 {
    if successes == 0 {
        return 1.0;
    }
    match Binomial::new(success_probability.min(1.0), trials as u64) {
        // The survival function `sf(x)` is the probability of more than `x` successes.
        Ok(distribution) => distribution.sf((successes - 1) as u64),
        Err(_) => 1.0,
    }
}

/// The result of [`test_key_groups`].
pub(super) struct KeyGroupTest {
    /// The p-value, not yet multiplied by the number of tested hypotheses.
    pub(super) p_value: f64,
    /// The fraction of the groups whose partition the hypothesis predicts.
    pub(super) matched_fraction: f64,
}

/// An observation in [`test_key_groups`]. Sorting brings each group together, by partition.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct GroupMember {
    /// The hash of the key part, which identifies the group.
    part_hash: Option<u32>,
    partition: u32,
    predicted_partition: u32,
}

/// Tests a hypothesis that hashes a part of the key.
///
/// A *group* is the keys with the same part, such as one tenant's keys. It is one trial however
/// large it is. The trial succeeds if the rule predicts one of the group's main partitions: those
/// with more than half as many of its keys as its fullest partition has.
pub(super) fn test_key_groups(
    hypothesis: &Hypothesis,
    observations: &[&Observation<'_>],
) -> KeyGroupTest {
    let Hypothesis { rule, partition_count, .. } = *hypothesis;
    let mut members = Vec::new();
    for &&Observation { key, partition, .. } in observations {
        // A key that stays whole also fits the plain client, so it is no evidence for a key part.
        let is_cut =
            rule.key_part().is_some_and(|part| (1..key.len()).contains(&part.of(key).len()));
        if is_cut {
            let predicted_partition = rule.partition(key, partition_count);
            members.push(GroupMember { part_hash: rule.hash(key), partition, predicted_partition });
        }
    }
    members.sort_unstable();

    let mut groups = 0;
    let mut successes = 0;
    // The main partitions that the hypothesis could predict, because they are below its count.
    let mut reachable_partitions = 0.0;
    for group in members.chunk_by(|left, right| left.part_hash == right.part_hash) {
        // Within a group, two members are equal exactly if they are on the same partition.
        let by_partition = || group.chunk_by(PartialEq::eq);
        let max_keys = by_partition().map(<[_]>::len).max().unwrap_or(0);
        let main_partitions = by_partition().filter(|keys| keys.len() * 2 > max_keys);
        for member in main_partitions.filter_map(<[_]>::first) {
            successes += usize::from(member.partition == member.predicted_partition);
            reachable_partitions += f64::from(member.partition < partition_count.get());
        }
        groups += 1;
    }

    let match_probability = reachable_partitions / groups as f64 / f64::from(partition_count.get());
    KeyGroupTest {
        p_value: binomial_tail(successes, groups, match_probability),
        matched_fraction: successes as f64 / groups.max(1) as f64,
    }
}

/// Returns how many keys are enough to find two partitioners that each wrote half of a topic,
/// rounded up to a multiple of ten.
///
/// Each partitioner explains its own half, and by chance one n-th of the other half. By the
/// Chernoff bound, an unrelated rule explains as many keys with a probability of at most
/// `e^(-keys * divergence)`, where `divergence` is the Kullback-Leibler divergence between the two
/// match rates. This function solves that bound for `keys`.
pub(crate) fn min_keys_for_even_mixture(partition_count: PartitionCount) -> u64 {
    // This factor covers topics in which fewer keys match than on average.
    const SAFETY_FACTOR: f64 = 1.5;
    // The keys of one topic have at most this many of Kafka's internal forms.
    const MAX_INTERNAL_FORMS: usize = 2;

    let random_rate = 1.0 / f64::from(partition_count.get());
    let true_rate = (1.0 + random_rate) / 2.0;
    let divergence = true_rate * (true_rate / random_rate).ln()
        + (1.0 - true_rate) * ((1.0 - true_rate) / (1.0 - random_rate)).ln();

    // Every rule is tested with every form and with about n partition counts.
    let forms = HashedForm::ALL.len() - HashedForm::INTERNAL.len() + MAX_INTERNAL_FORMS;
    let tested = RULES.len() as f64 * forms as f64 / random_rate;
    let keys = (tested / MAX_COMPONENT_P_VALUE).ln() / divergence * SAFETY_FACTOR;
    (keys / 10.0).ceil() as u64 * 10
}
