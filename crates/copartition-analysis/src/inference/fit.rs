//! A quick test of whether known rules explain the partitions of some keys better than chance.
//!
//! A partition acts as a checksum of its key. So if a rule fits, the keys and partitions of a dump
//! were parsed correctly. The input readers use this to choose among candidate formats. Unlike the
//! full inference, this test needs no record counts or times, and not even the partition count.
//!
//! An *observation* is one distinct key on one partition. A *hypothesis* is a rule, the bytes of
//! the key that it hashes, and a partition count.

use std::cmp::Reverse;
use std::collections::HashSet;

use copartition::{PartitionCount, Rule};

use super::coincidence::is_rivaled_by_custom_hash;
use super::observation::{Observation, stratified_sample, to_distinct_observations};
use super::p_value_limits::MAX_RARE_P_VALUE;
use super::search_space::{
    ScoredHypothesis, common_hypotheses, find_best_hypothesis, rank_hypotheses,
};
use super::significance::{binomial_p_value, count_distinct_predictions, partial_fit_p_value};
use crate::key::{HashedForm, Hypothesis};

/// The most consecutive partition counts that are tried besides the likely counts. This limits the
/// run time.
const MAX_OTHER_COUNTS: usize = 64;

/// Popular large partition counts, which are also tried if the topic's count is unknown.
const POPULAR_COUNTS: [u32; 7] = [72, 96, 100, 120, 128, 200, 256];

/// The rules that explain the partitions of more keys than a coincidence would.
#[derive(Clone, Debug)]
pub struct RuleFit {
    /// One rule, or two rules that each explain some of the keys.
    pub rules: Vec<&'static Rule>,
    /// The bytes that the first rule hashes.
    pub hashed_form: HashedForm,
    /// How many of the checked observations the rules explain.
    pub explained: usize,
    /// How many of them the first rule explains by itself.
    pub explained_by_first: usize,
    /// How many distinct observations were checked: at most a few hundred.
    pub checked: usize,
}

impl RuleFit {
    /// Finds the rules that explain keys and their partitions, or returns `None` if every fit may
    /// be a coincidence.
    ///
    /// The observations may be the first records of a topic, so they may come from only a few
    /// partitions, or from before the topic grew to `partition_count`. `candidate_formats` is the
    /// number of sets of observations among which the caller chooses. It multiplies the p-value,
    /// because each set is another opportunity for a coincidence.
    ///
    /// ```
    /// use copartition_analysis::RuleFit;
    ///
    /// let keys = ["user-1", "user-2", "user-3", "user-4", "user-5", "user-6"].map(str::as_bytes);
    /// let find = |partitions: [u32; 6]| {
    ///     let observations: Vec<_> = keys.into_iter().zip(partitions).collect();
    ///     RuleFit::find(&observations, None, 1)
    /// };
    /// assert_eq!(find([2, 2, 5, 1, 4, 5]).map(|fit| fit.explained), Some(6));
    /// assert!(find([2, 2, 5, 0, 0, 3]).is_none());
    /// ```
    pub fn find(
        observations: &[(&[u8], u32)],
        partition_count: Option<PartitionCount>,
        candidate_formats: usize,
    ) -> Option<Self> {
        let distinct = to_distinct_observations(observations);
        let sample = stratified_sample(&distinct.iter().collect::<Vec<_>>());
        let max_partition = sample.iter().map(|observation| observation.partition).max()?;
        let counts = PossibleCounts::new(max_partition, partition_count);
        let common = common_hypotheses(&sample, *counts.likely.first().or(counts.other.first())?);
        let test = FitTest { sample: &sample, candidate_formats };

        // First try the clients' defaults with the likely counts. These hypotheses are few, so a
        // few keys are significant. A small count explains more keys by chance, so each count has
        // its own winner.
        let likely = Hypothesis::with_each_count(&common, &counts.likely);
        let winners: Vec<ScoredHypothesis> = counts
            .likely
            .iter()
            .filter_map(|&count| {
                find_best_hypothesis(Hypothesis::with_each_count(&common, &[count]), &sample)
            })
            .collect();
        let tested = count_distinct_predictions(&likely, &sample);
        let likely_fit =
            best_fit(winners.iter().filter_map(|&winner| test.test_one(winner, tested)));
        if likely_fit.as_ref().is_some_and(Self::explains_all) {
            return likely_fit;
        }

        // Then try two defaults together.
        let two_rule_fit =
            winners.iter().find_map(|winner| test.test_two(&winner.hypothesis, &likely));

        // Last, try all rules and hashed forms, and the defaults with the other counts.
        let ranking = rank_hypotheses(&sample, &counts.likely);
        let with_other_counts = Hypothesis::with_each_count(&common, &counts.other);
        let tested = ranking.len() + with_other_counts.len();
        let unlikely_fits =
            [ranking.first().copied(), find_best_hypothesis(with_other_counts, &sample)]
                .into_iter()
                .flatten()
                .filter_map(|winner| test.test_one(winner, tested));

        best_fit(likely_fit.into_iter().chain(unlikely_fits).chain(two_rule_fit))
    }

    /// Returns whether every checked observation is explained.
    pub const fn explains_all(&self) -> bool {
        self.explained == self.checked
    }
}

/// Returns the fit that explains the most observations. The first wins a tie.
fn best_fit(fits: impl Iterator<Item = RuleFit>) -> Option<RuleFit> {
    fits.min_by_key(|fit| Reverse(fit.explained))
}

/// The significance tests on one sample of observations.
struct FitTest<'a> {
    sample: &'a [&'a Observation<'a>],
    /// The number of samples among which the caller chooses. It multiplies every p-value.
    candidate_formats: usize,
}

impl FitTest<'_> {
    /// Returns the fit of the best of `tested` hypotheses, if it is significant.
    fn test_one(&self, winner: ScoredHypothesis, tested: usize) -> Option<RuleFit> {
        let ScoredHypothesis { hypothesis, explained } = winner;
        let tested = tested * self.candidate_formats;
        let p_value = if hypothesis.has_weak_hash() {
            partial_fit_p_value(&hypothesis, explained, self.sample, tested)
        } else {
            // With n partitions, a good hash matches one key in n, even if the sample has only one
            // partition.
            let match_probability = hypothesis.random_match_probability();
            binomial_p_value(&hypothesis, explained, self.sample, match_probability, tested)
        };

        let is_significant = if explained == self.sample.len() {
            p_value <= hypothesis.max_p_value() && !self.may_be_counter(&hypothesis)
        } else {
            p_value <= max_partial_fit_p_value(&hypothesis) && !self.may_be_correlated(&hypothesis)
        };
        if !is_significant {
            return None;
        }
        Some(self.build_fit(&hypothesis, None, explained))
    }

    /// Returns the fit of `first` together with the best of `partners`, if it is significant. With
    /// few partitions, neither of two partitioners explains enough without the other.
    fn test_two(&self, first: &Hypothesis, partners: &[Hypothesis]) -> Option<RuleFit> {
        let count_explained_with = |second: &Hypothesis| {
            let is_explained = |observation: &&&Observation<'_>| {
                first.explains(observation) || second.explains(observation)
            };
            self.sample.iter().filter(is_explained).count()
        };
        let (second, explained) = partners
            .iter()
            .map(|second| (second, count_explained_with(second)))
            .min_by_key(|(_, explained)| Reverse(*explained))?;
        // By chance, a second rule always explains some of the observations that the first does
        // not. So it must explain all of them.
        if explained < self.sample.len() || second.rule.name() == first.rule.name() {
            return None;
        }

        let neither_matches =
            (1.0 - first.random_match_probability()) * (1.0 - second.random_match_probability());
        let tested = partners.len() * partners.len() / 2 * self.candidate_formats;
        let p_value =
            binomial_p_value(first, explained, self.sample, 1.0 - neither_matches, tested);
        (p_value <= MAX_RARE_P_VALUE).then(|| self.build_fit(first, Some(second), explained))
    }

    /// Returns whether the keys are so regular that the rule may only correlate with another
    /// formula over their digits.
    fn may_be_correlated(&self, hypothesis: &Hypothesis) -> bool {
        !hypothesis.uses_murmur2() && is_rivaled_by_custom_hash(hypothesis, self.sample)
    }

    /// Returns whether the supposed partitions may be a counter that runs along with the keys.
    ///
    /// A weak hash maps `user-1`, `user-2`, `user-3` to consecutive numbers, so it also fits a
    /// column of row numbers. That is suspected if removing the digits leaves at most half as many
    /// distinct keys as there are observations.
    fn may_be_counter(&self, hypothesis: &Hypothesis) -> bool {
        let without_digits = |observation: &&Observation<'_>| -> Vec<u8> {
            observation.key.iter().copied().filter(|byte| !byte.is_ascii_digit()).collect()
        };
        let key_patterns: HashSet<_> = self.sample.iter().map(without_digits).collect();
        hypothesis.has_weak_hash() && 2 * key_patterns.len() <= self.sample.len()
    }

    /// Returns the fit of `first` alone if `second` is `None`, and otherwise of both together.
    fn build_fit(
        &self,
        first: &Hypothesis,
        second: Option<&Hypothesis>,
        explained: usize,
    ) -> RuleFit {
        let rules = [first].into_iter().chain(second).map(|hypothesis| hypothesis.rule).collect();
        let explained_by_first =
            self.sample.iter().filter(|observation| first.explains(observation)).count();
        RuleFit {
            rules,
            hashed_form: first.form,
            explained,
            explained_by_first,
            checked: self.sample.len(),
        }
    }
}

/// Returns the largest p-value at which a hypothesis that explains only some keys is accepted.
///
/// A [`RuleFit`] does not claim that producers disagree, so a client's default needs less evidence
/// here than in the full inference, where it would be one of several producers.
fn max_partial_fit_p_value(hypothesis: &Hypothesis) -> f64 {
    if hypothesis.is_common() { MAX_RARE_P_VALUE } else { hypothesis.max_component_p_value() }
}

/// The partition counts that the producer of some records may have used. All are at least 2.
struct PossibleCounts {
    /// The topic's count, if it is known, and the smallest count that contains every partition
    /// seen.
    likely: Vec<PartitionCount>,
    /// Counts below the topic's if that is known, and otherwise counts above the smallest.
    other: Vec<PartitionCount>,
}

impl PossibleCounts {
    /// Lists the counts for records on partitions up to `max_partition`. A `topic_count` that is
    /// too small for that partition is ignored.
    fn new(max_partition: u32, topic_count: Option<PartitionCount>) -> Self {
        let min_count = max_partition.saturating_add(1);
        let topic_count = topic_count.map(PartitionCount::get).filter(|count| *count >= min_count);

        let likely = match topic_count {
            Some(count) if count != min_count => vec![count, min_count],
            _ => vec![min_count],
        };
        let other: Vec<u32> = match topic_count {
            Some(count) => (2..count).rev().take(MAX_OTHER_COUNTS).collect(),
            None => {
                (min_count..u32::MAX).skip(1).take(MAX_OTHER_COUNTS).chain(POPULAR_COUNTS).collect()
            }
        };

        let to_valid_counts = |counts: Vec<u32>| {
            counts.into_iter().filter(|count| *count > 1).filter_map(PartitionCount::new).collect()
        };
        Self { likely: to_valid_counts(likely), other: to_valid_counts(other) }
    }
}
