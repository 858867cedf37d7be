//! Finds two producers in a topic that has only a few, busy keys.
//!
//! The search in `mixture` tests one hypothesis at a time. With a dozen keys, a hypothesis that
//! explains half of the observations is not significant. So this module tests pairs of hypotheses,
//! which together must explain every observation. The evidence is stronger still if one explains
//! the old records and the other the new records.
//!
//! The [glossary](crate#glossary) defines *hypothesis*, *observation* and *component*.

use copartition::PartitionCount;

use super::candidates::{ComponentFit, MixtureFit};
use super::growth::MAX_METADATA_REFRESH_MILLIS;
use super::observation::{MAX_SAMPLE_SIZE, Observation, group_by_key};
use super::p_value_limits::{MAX_P_VALUE, MAX_RARE_P_VALUE};
use super::search_space::{common_hypotheses, smaller_counts};
use crate::key::Hypothesis;

/// The most partition counts below the topic's that are tried.
const MAX_SMALLER_COUNTS: usize = 64;

/// Two hypotheses. The first has the topic's current partition count. In a handover, the first is
/// the new producer's and the second is the old producer's.
type HypothesisPair = [Hypothesis; 2];

/// Finds two common clients, or one client with two partition counts, that together explain every
/// observation.
///
/// Some key must be on two partitions, which proves that one rule is not enough. No key may be on
/// three, which two rules cannot cause. Six keys that both `murmur2` and `crc32` wrote to ten
/// partitions are accepted. Five keys that moved from `murmur2` to a custom formula are not.
pub(super) fn find_two_producers(
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
) -> Option<MixtureFit> {
    let max_partitions_per_key = group_by_key(observations).map(<[_]>::len).max();
    if observations.len() > MAX_SAMPLE_SIZE || max_partitions_per_key != Some(2) {
        return None;
    }

    // A fit that ignores time must meet the stricter limit, 1 in 10,000.
    let test_concurrent = |pair: &HypothesisPair| concurrent_fit_probability(pair, observations);
    let concurrent = find_pair(observations, partition_count, test_concurrent, MAX_RARE_P_VALUE);
    if concurrent.is_some() {
        return concurrent;
    }

    // If the timestamps also show that one producer replaced the other, 1 in 100 is enough.
    let handover = Handover::find(observations)?;
    let test_successive = |pair: &HypothesisPair| handover.fit_probability(pair, observations);
    find_pair(observations, partition_count, test_successive, MAX_P_VALUE)
}

/// Returns the probability that two hypotheses explain every observation by chance, regardless of
/// time. Returns `None` if they leave an observation unexplained.
fn concurrent_fit_probability(
    [first, second]: &HypothesisPair,
    observations: &[&Observation<'_>],
) -> Option<f64> {
    let first_match = first.random_match_probability();
    let second_match = second.random_match_probability();
    let mut probability = 1.0;
    for group in group_by_key(observations) {
        if !group
            .iter()
            .all(|observation| first.explains(observation) || second.explains(observation))
        {
            return None;
        }
        // On one partition, either hypothesis may match. On two, both must, in either order.
        let is_split = group.len() > 1;
        probability *=
            if is_split { 2.0 * first_match * second_match } else { first_match + second_match };
    }

    // A pair of rules is tested in both orders, which are one explanation if time is ignored.
    if first.partition_count == second.partition_count {
        probability /= 2.0;
    }
    Some(probability)
}

/// The interval in which all split keys moved from one partition to another. Times are in
/// milliseconds since 1970.
struct Handover {
    /// Records up to this time must fit the old hypothesis.
    old_until: i64,
    /// Records from this time on must fit the new hypothesis.
    new_since: i64,
}

impl Handover {
    /// Returns the handover, or `None` if a split key has no timestamps, or if the old and the new
    /// partitions were in use together for longer than a metadata refresh.
    fn find(observations: &[&Observation<'_>]) -> Option<Self> {
        let mut last_old_record = i64::MIN;
        let mut first_new_record = i64::MAX;
        for group in group_by_key(observations) {
            let [left, right] = group else { continue };
            let (left, right) = (left.period()?, right.period()?);
            last_old_record = last_old_record.max(left.last.min(right.last));
            first_new_record = first_new_record.min(left.first.max(right.first));
        }

        let overlap = last_old_record.saturating_sub(first_new_record);
        if overlap < 0 {
            Some(Self { old_until: last_old_record, new_since: first_new_record })
        } else if overlap <= MAX_METADATA_REFRESH_MILLIS {
            // Producers learn of new partitions one after another, so a short overlap is normal.
            Some(Self {
                old_until: first_new_record.saturating_sub(1),
                new_since: last_old_record.saturating_add(1),
            })
        } else {
            None
        }
    }

    /// Returns the probability that, by chance, `old` explains the records before the handover and
    /// `new` those after it. Returns `None` if they do not, or if a record has no timestamp.
    fn fit_probability(
        &self,
        [new, old]: &HypothesisPair,
        observations: &[&Observation<'_>],
    ) -> Option<f64> {
        let old_match = old.random_match_probability();
        let new_match = new.random_match_probability();
        let mut probability = 1.0;
        for observation in observations {
            let period = observation.period()?;
            let has_old_records = period.first <= self.old_until;
            let has_new_records = period.last >= self.new_since;
            let (is_explained, match_probability) = match (has_old_records, has_new_records) {
                // The key stayed on its partition, so both hypotheses must explain it. Counting
                // only one match is conservative: two counts of one rule are not independent.
                (true, true) => (old.explains(observation) && new.explains(observation), new_match),
                (true, false) => (old.explains(observation), old_match),
                (false, true) => (new.explains(observation), new_match),
                (false, false) => {
                    (old.explains(observation) || new.explains(observation), old_match + new_match)
                }
            };
            if !is_explained {
                return None;
            }
            probability *= match_probability;
        }
        Some(probability)
    }
}

/// Finds a pair of common hypotheses that fits with a p-value of at most `max_p_value`.
///
/// `fit_probability` returns the probability that a pair fits by chance, or `None` if the pair does
/// not fit.
fn find_pair(
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
    fit_probability: impl Fn(&HypothesisPair) -> Option<f64>,
    max_p_value: f64,
) -> Option<MixtureFit> {
    let common = common_hypotheses(observations, partition_count);
    let mut two_rules: Vec<HypothesisPair> = Vec::new();
    let mut two_counts: Vec<HypothesisPair> = Vec::new();
    for &first in &common {
        let others = common.iter().filter(|other| other.rule.name() != first.rule.name());
        two_rules.extend(others.map(|&second| [first, second]));
        let counts = smaller_counts(partition_count, MAX_SMALLER_COUNTS);
        two_counts.extend(counts.map(|count| [first, first.with_count(count)]));
    }

    // Two rules are the simpler explanation. They are tested first, so that the many pairs of
    // counts do not inflate their p-value.
    let mut tested = 0;
    for pairs in [two_rules, two_counts] {
        tested += pairs.len();
        let first_fit = pairs.iter().find_map(|pair| Some((pair, fit_probability(pair)?)));
        let Some((pair, probability)) = first_fit else { continue };

        let p_value = tested as f64 * probability;
        if p_value <= max_p_value {
            let components =
                pair.map(|hypothesis| build_component(hypothesis, &common, observations));
            return Some(MixtureFit { components: components.into(), p_value });
        }
    }
    None
}

/// Returns the component of `hypothesis`. Its candidates are the `common` rules that explain
/// exactly the same observations.
fn build_component(
    hypothesis: Hypothesis,
    common: &[Hypothesis],
    observations: &[&Observation<'_>],
) -> ComponentFit {
    let mut members = observations.to_vec();
    members.retain(|observation| hypothesis.explains(observation));

    let mut fits = Hypothesis::with_each_count(common, &[hypothesis.partition_count]);
    fits.retain(|fit| {
        observations
            .iter()
            .all(|observation| fit.explains(observation) == hypothesis.explains(observation))
    });
    ComponentFit::new(hypothesis, &fits, &members)
}
