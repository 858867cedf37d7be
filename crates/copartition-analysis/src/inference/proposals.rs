//! Proposes the rules against which every record of a large topic is checked while it is read.
//!
//! This test is quicker and more generous than the inference, because a needless proposal costs
//! only time. It must also work on the start of an input that is sorted by partition, where all
//! keys are on one partition.

use copartition::PartitionCount;

use super::observation::{Observation, to_distinct_observations};
use super::p_value_limits::MAX_COMPONENT_P_VALUE;
use super::search_space::{
    MAX_TESTED_COUNTS, ScoredHypothesis, common_hypotheses, key_part_hypotheses, rank_hypotheses,
    smaller_counts,
};
use crate::key::Hypothesis;

/// How much more evidence, as the logarithm of a likelihood ratio, a rare rule needs than a common
/// one. Without it, a variant of the true rule could win by a single random match.
const RARE_RULE_PENALTY: f64 = 10.0;

/// The smallest fraction of the keys that a [weak hash](Hypothesis::has_weak_hash) must explain,
/// because it partly agrees with many custom formulas.
const MIN_FRACTION_FOR_WEAK_HASH: f64 = 0.8;

/// The fewest distinct hashes among the keys that a rule explains. A rule that hashes only the
/// prefix of `user-1` and `user-2` would fit any one partition.
const MIN_DISTINCT_HASHES: usize = 3;

/// Returns the rules that explain significantly many of these keys on their partitions.
pub(super) fn propose_rules(keys: &[(&[u8], u32)], topic_count: PartitionCount) -> Vec<Hypothesis> {
    let observations = to_distinct_observations(keys);
    let mut residual: Vec<&Observation<'_>> = observations.iter().collect();
    let mut proposals = Vec::new();
    while !residual.is_empty()
        && let Some(best) = find_likeliest(&residual, topic_count)
    {
        residual.retain(|observation| !best.explains(observation));
        proposals.push(best.to_proposal());
        // If the topic grew, the records with the current count are still to come. Many of them fit
        // the old count too, and must not be taken as evidence that it is still in use.
        proposals.push(best.with_count(topic_count).to_proposal());
    }
    proposals
}

/// Returns the hypothesis with the most evidence, if that is significant.
fn find_likeliest(
    observations: &[&Observation<'_>],
    topic_count: PartitionCount,
) -> Option<Hypothesis> {
    let score = |hypothesis: Hypothesis| ScoredHypothesis {
        hypothesis,
        explained: hypothesis.count_explained(observations),
    };

    // Usually one client's default explains everything, which saves ranking all counts and forms.
    let mut common = common_hypotheses(observations, topic_count).into_iter();
    if let Some(fit) = common.find(|hypothesis| hypothesis.explains_all(observations))
        && (topic_count.get() == 1 || choose_significant(vec![score(fit)], observations).is_some())
    {
        return Some(fit);
    }

    let counts: Vec<_> =
        [topic_count].into_iter().chain(smaller_counts(topic_count, MAX_TESTED_COUNTS)).collect();
    choose_significant(rank_hypotheses(observations, &counts), observations).or_else(|| {
        let key_parts = key_part_hypotheses(observations, topic_count);
        choose_significant(key_parts.into_iter().map(score).collect(), observations)
    })
}

/// Returns the significant hypothesis with the most evidence. The first wins a tie.
fn choose_significant(
    candidates: Vec<ScoredHypothesis>,
    observations: &[&Observation<'_>],
) -> Option<Hypothesis> {
    let total = observations.len();
    let mut min_evidence = (candidates.len() as f64 / MAX_COMPONENT_P_VALUE).ln();
    let mut best = None;
    for ScoredHypothesis { hypothesis, explained } in candidates {
        let mut evidence =
            log_likelihood_ratio(explained, total, hypothesis.random_match_probability());
        if evidence > min_evidence && !hypothesis.is_common() {
            evidence -= RARE_RULE_PENALTY;
        }
        let is_partial_fit = (explained as f64) < MIN_FRACTION_FOR_WEAK_HASH * total as f64;
        if evidence <= min_evidence || (is_partial_fit && hypothesis.has_weak_hash()) {
            continue;
        }

        let mut members = observations.to_vec();
        members.retain(|observation| hypothesis.explains(observation));
        if hypothesis.count_distinct_hashes(&members) >= MIN_DISTINCT_HASHES {
            (best, min_evidence) = (Some(hypothesis), evidence);
        }
    }
    best
}

/// Returns how much likelier `matches` of `total` are at their own rate than at `random_rate`, as a
/// natural logarithm. It is 0 unless there are more matches than chance gives.
///
/// The number of matches alone cannot compare partition counts. The keys that a rule puts on
/// partition 0 of 12 are all on partition 0 of 2 as well.
fn log_likelihood_ratio(matches: usize, total: usize, random_rate: f64) -> f64 {
    let rate = matches as f64 / total as f64;
    if rate <= random_rate {
        return 0.0;
    }
    let mut ratio = matches as f64 * (rate / random_rate).ln();
    if matches < total {
        ratio += (total - matches) as f64 * ((1.0 - rate) / (1.0 - random_rate)).ln();
    }
    ratio
}
