//! Lists the hypotheses that are worth testing for a set of keys, and ranks them by their fit.
//!
//! Each tested hypothesis is another opportunity for a coincidence, and so raises the p-value of
//! the winner. Implausible combinations of rule and hashed form are therefore left out.
//!
//! A *hypothesis* is a rule, the bytes of the key that it hashes, and a partition count. The choice
//! of bytes is its *hashed form*. An *observation* is one distinct key on one partition.

use std::cmp::Reverse;

use copartition::{KeyPart, PARTITIONER_ROWS, PartitionCount, Rule, Usage};

use super::hypothesis::{is_in_family, window_form};
use super::observation::{ByteSet, Observation};
use crate::clients::{ranked_rules, rule_usage};
use crate::key::{HashedForm, Hypothesis, as_printable_text};

/// The most partition counts that are tried, from the largest down. This limits the run time.
pub(super) const MAX_TESTED_COUNTS: usize = 1024;

/// An internal form is tested only if at least one key in this many has it, because a few binary
/// keys have such a form by chance.
const MAX_KEYS_PER_INTERNAL_KEY: usize = 10;

/// The rule that partitions group ids and transactional ids. See [`copartition::group_partition`].
const COORDINATOR_RULE: &str = "java-string-java-abs";

/// Name prefixes of the rules that hash characters. Their clients send only text keys.
const TEXT_RULE_FAMILIES: [&str; 5] =
    ["java-string", "kafka-node", "crc32-low-bytes", "crc32-characters", "murmur2-characters"];

/// Returns the hypotheses that hash the whole key, the most common rule first.
pub(super) fn whole_key_hypotheses(
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
) -> Vec<Hypothesis> {
    plausible_rules(observations.iter().map(|observation| observation.key))
        .map(|rule| Hypothesis { rule, form: HashedForm::WholeKey, partition_count })
        .collect()
}

/// Returns the whole-key hypotheses that are [common](Hypothesis::is_common), the most common
/// first.
pub(super) fn common_hypotheses(
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
) -> Vec<Hypothesis> {
    let mut hypotheses = whole_key_hypotheses(observations, partition_count);
    hypotheses.retain(Hypothesis::is_common);
    hypotheses
}

/// Returns the hypotheses that hash a part of the key, such as that of `java+before=:`.
///
/// If several ways to cut a key give the same bytes for every key, only the first is included.
pub(super) fn key_part_hypotheses(
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
) -> Vec<Hypothesis> {
    let key_bytes = ByteSet::from_keys(observations);
    let mut distinct_parts: Vec<KeyPart> = Vec::new();
    for part in KeyPart::all().filter(|part| key_bytes.contains(part.separator())) {
        let differs_from = |other: &KeyPart| {
            let mut keys = observations.iter().map(|observation| observation.key);
            keys.any(|key| other.of(key) != part.of(key))
        };
        if distinct_parts.iter().all(differs_from) {
            distinct_parts.push(part);
        }
    }

    PARTITIONER_ROWS
        .iter()
        .filter_map(|partitioner| partitioner.rule())
        .filter(|rule| rule.key_part().is_some_and(|part| distinct_parts.contains(&part)))
        .map(|rule| Hypothesis { rule, form: HashedForm::WholeKey, partition_count })
        .collect()
}

/// Returns the hypotheses that hash the inner key, for each internal form that all keys have.
///
/// Every client's default is included, because a Kafka Streams changelog follows the partitioner
/// that wrote the task's input topic.
pub(super) fn internal_form_hypotheses(
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
) -> Vec<Hypothesis> {
    let mut hypotheses = Vec::new();
    for form in HashedForm::INTERNAL {
        if !observations.iter().all(|observation| form.inner_key(observation.key).is_some()) {
            continue;
        }
        for &(rule, _) in ranked_rules() {
            if is_plausible_combination(rule, form) {
                hypotheses.push(Hypothesis { rule, form, partition_count });
            }
        }
    }
    hypotheses
}

/// Returns up to `max_counts` partition counts below `partition_count`, descending, down to 2.
pub(super) fn smaller_counts(
    partition_count: PartitionCount,
    max_counts: usize,
) -> impl Iterator<Item = PartitionCount> {
    (2..partition_count.get()).rev().take(max_counts).filter_map(PartitionCount::new)
}

/// Returns whether a common client explains every observation with a smaller partition count.
///
/// Callers check this before they accept a rule over a key part. Cutting off a fixed prefix flips
/// fixed bits of a CRC-32. For the keys that it misplaces, using half the partition count has the
/// same effect. So the two are easily confused if only the misplaced keys are examined. That
/// happens in `verify`, and after a correct producer's keys have been removed from a mixture.
pub(super) fn is_explained_by_smaller_count(
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
) -> bool {
    common_hypotheses(observations, partition_count).into_iter().any(|hypothesis| {
        smaller_counts(partition_count, MAX_TESTED_COUNTS)
            .any(|count| hypothesis.with_count(count).explains_all(observations))
    })
}

/// A hypothesis, and how many observations it explains.
#[derive(Clone, Copy)]
pub(super) struct ScoredHypothesis {
    pub(super) hypothesis: Hypothesis,
    pub(super) explained: usize,
}

/// Returns the hypothesis that explains the most observations. The first wins a tie.
pub(super) fn find_best_hypothesis(
    hypotheses: impl IntoIterator<Item = Hypothesis>,
    observations: &[&Observation<'_>],
) -> Option<ScoredHypothesis> {
    hypotheses
        .into_iter()
        .map(|hypothesis| ScoredHypothesis {
            hypothesis,
            explained: hypothesis.count_explained(observations),
        })
        .min_by_key(|scored| Reverse(scored.explained))
}

/// Scores every plausible combination of rule, hashed form and one of `counts`, the best first.
///
/// Ties go to the simpler hypothesis: first the whole key, then an earlier entry of `counts`, then
/// the more common rule.
pub(super) fn rank_hypotheses(
    observations: &[&Observation<'_>],
    counts: &[PartitionCount],
) -> Vec<ScoredHypothesis> {
    let mut ranking = Vec::new();
    for form in HashedForm::ALL {
        let inputs: Vec<(Vec<u8>, u32)> = observations
            .iter()
            .filter_map(|observation| {
                Some((form.hashed_bytes(observation.key)?, observation.partition))
            })
            .collect();
        let is_accidental_form =
            form.is_internal() && inputs.len() * MAX_KEYS_PER_INTERNAL_KEY < observations.len();
        if inputs.is_empty() || is_accidental_form {
            continue;
        }

        for rule in plausible_rules(inputs.iter().map(|(bytes, _)| bytes.as_slice())) {
            if !is_plausible_combination(rule, form) {
                continue;
            }
            // Each key is hashed once per rule, not once per count.
            let hashes: Vec<_> = inputs.iter().map(|(bytes, _)| rule.hash(bytes)).collect();
            for (count_index, &partition_count) in counts.iter().enumerate() {
                let hypothesis = Hypothesis { rule, form, partition_count };
                // Modulo 2, a weak hash is the XOR of a few bits, and so are many other formulas.
                if partition_count.get() == 2
                    && form != HashedForm::WholeKey
                    && hypothesis.has_weak_hash()
                {
                    continue;
                }
                let explained = count_matches(&hypothesis, &inputs, &hashes);
                ranking.push((count_index, ScoredHypothesis { hypothesis, explained }));
            }
        }
    }

    // The sort is stable, so among equals the more common rule stays first.
    ranking.sort_by_key(|(count_index, scored)| {
        (Reverse(scored.explained), scored.hypothesis.form, *count_index)
    });
    ranking.into_iter().map(|(_, scored)| scored).collect()
}

/// Counts the `inputs` (hashed bytes and partition) whose partition the hypothesis predicts.
/// `hashes` has the precomputed hash of each input, if the rule has one.
fn count_matches(
    hypothesis: &Hypothesis,
    inputs: &[(Vec<u8>, u32)],
    hashes: &[Option<u32>],
) -> usize {
    let Hypothesis { rule, partition_count, .. } = *hypothesis;
    let predict = |bytes: &[u8], hash: Option<u32>| match (hash, rule.reduction()) {
        (Some(hash), Some(reduction)) => reduction.partition(hash, partition_count),
        _ => rule.partition(bytes, partition_count),
    };
    inputs
        .iter()
        .zip(hashes)
        .filter(|((bytes, partition), hash)| predict(bytes, **hash) == *partition)
        .count()
}

/// Returns whether a rule is tested with a hashed form. A rare rule together with a form other than
/// the whole key is too unlikely.
fn is_plausible_combination(rule: &Rule, form: HashedForm) -> bool {
    match form {
        HashedForm::WholeKey => true,
        HashedForm::Coordinator => rule.name() == COORDINATOR_RULE,
        _ => rule_usage(rule) == Some(Usage::Default),
    }
}

/// Returns the rules that can have partitioned these keys, the most common first.
///
/// A rule that hashes characters needs at least one text key. A Kafka Streams rule needs all keys
/// to be windowed, because it would otherwise cut off text: nothing would be left of eight digits.
fn plausible_rules<'a>(
    keys: impl Iterator<Item = &'a [u8]> + Clone,
) -> impl Iterator<Item = &'static Rule> {
    ranked_rules().iter().map(|(rule, _)| *rule).filter(move |rule| {
        if is_in_family(rule, &TEXT_RULE_FAMILIES) {
            return keys.clone().any(|key| as_printable_text(key).is_some());
        }
        window_form(rule).is_none_or(|form| keys.clone().all(|key| form.inner_key(key).is_some()))
    })
}
