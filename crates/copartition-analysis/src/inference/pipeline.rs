//! The entry points of the inference. [`infer`] runs its steps in order, and [`new_checked_topic`]
//! creates a topic that collects what they need at any size.

use copartition::PartitionCount;

use super::client_upgrade::Upgrade;
use super::component::Part;
use super::mixture_weights::{count_records_by_label, to_named_counts};
use super::model_selection::select_model;
use super::observation::{HashedKeys, MAX_SAMPLE_SIZE, Observation, group_by_key, only_partition};
use super::proposals::propose_rules;
use super::residual::{Residual, find_possible_key_part};
use super::result::Inference;
use super::single_partition::may_have_grown_from_one;
use super::tool::Tool;
use super::verdict::Verdict;
use crate::limits::MAX_HASHED_BYTES;
use crate::observed::{CensusOptions, KeyOccurrence, ObservedTopic, PlacementCheck};

/// Returns an empty topic that stores at most `max_keys` keys in `key_memory` bytes, and still
/// accounts for every record if there are more.
pub(crate) fn new_checked_topic(
    partition_count: PartitionCount,
    max_keys: usize,
    key_memory: usize,
) -> ObservedTopic {
    let max_split_keys = max_keys.max(ObservedTopic::MAX_INFERENCE_KEYS);
    ObservedTopic::with_memory_limit(partition_count, max_keys, key_memory)
        .with_census(CensusOptions { key_memory, max_split_keys, propose_rules })
}

/// Finds the rules that explain which partitions a topic's keys are on.
///
/// It searches among at most about [`ObservedTopic::MAX_INFERENCE_KEYS`] keys. The records of any
/// other keys are checked against the rules that are found.
pub(crate) fn infer(observed: &ObservedTopic) -> Inference {
    let hashed_keys = HashedKeys::select(observed);
    let sample = Observation::from_keys(&hashed_keys.keys);
    if hashed_keys.is_sample {
        return infer_from_check(observed, &sample, &observed.check_placements(propose_rules));
    }

    let mut inference = run_steps(observed, &sample, None);
    inference.misplaced_records = count_misplaced_records(&inference, &sample);
    inference
}

/// Infers the rules of a large topic from a `sample` of its keys and the `check` of all records.
fn infer_from_check(
    observed: &ObservedTopic,
    sample: &[Observation<'_>],
    check: &PlacementCheck,
) -> Inference {
    let evidence = collect_further_evidence(observed, sample);
    let evidence = evidence.iter().map(|(key, occurrence)| (*key, occurrence));
    let observations = Observation::from_records(check.representatives().chain(evidence));
    let mut inference = run_steps(observed, &observations, Some(sample));

    // The check skips the keys that are too long to hash.
    let checked_records: u64 = observations.iter().map(|observation| observation.records).sum();
    if checked_records < observed.keyed_record_count() {
        inference.has_all_exceptions = false;
        inference.are_shares_estimated = true;
        return inference;
    }

    let rules: Vec<_> = inference.components.iter().filter_map(Part::to_proposal).collect();
    inference.has_all_exceptions = check.has_all_exceptions_to(&rules);
    inference.are_shares_estimated |= !inference.has_all_exceptions
        && !rules.iter().all(|rule| check.has_checked_all_against(rule));
    // Records that fit several rules are divided among them by an estimate.
    inference.are_shares_estimated |= inference.verdict == Verdict::Mixture
        && inference.components.iter().any(|component| {
            component.records + count_unexplained_by(component, &observations) != checked_records
        });
    if let Some(main) = rules.first()
        && (check.has_checked_all_against(main) || check.has_all_exceptions_to(&[*main]))
    {
        inference.misplaced_records = count_misplaced_records(&inference, &observations);
    }
    inference
}

/// Returns the records of the sampled keys and of some split keys. They have the weight 0, because
/// the representatives already stand for them.
fn collect_further_evidence<'a>(
    observed: &'a ObservedTopic,
    sample: &[Observation<'a>],
) -> Vec<(&'a [u8], KeyOccurrence)> {
    let mut records = Vec::with_capacity(sample.len() + MAX_SAMPLE_SIZE);
    for Observation { key, occurrences, .. } in sample {
        records.extend(occurrences.iter().map(|occurrence| (*key, occurrence.without_weight())));
    }

    let split_keys = observed.split_keys().take(MAX_SAMPLE_SIZE);
    for (key, occurrences) in split_keys {
        // A split key's first occurrence may lack its offsets.
        if let Some(second) = occurrences.get(1)
            && key.len() <= MAX_HASHED_BYTES / MAX_SAMPLE_SIZE
        {
            records.push((key, second.without_weight()));
        }
    }
    records
}

/// Runs the steps of the inference. If the observations are weighted representatives, `key_sample`
/// has the observations of a uniform sample of the keys.
fn run_steps(
    observed: &ObservedTopic,
    all_observations: &[Observation<'_>],
    key_sample: Option<&[Observation<'_>]>,
) -> Inference {
    let observations: Vec<&Observation<'_>> = all_observations.iter().collect();
    let key_sample: Option<Vec<_>> = key_sample.map(|sample| sample.iter().collect());
    let mut inference = new_inference(observed, &observations);
    if !observations.is_empty() {
        if key_sample.is_some() {
            let counts = observed.key_counts();
            inference.key_count = counts.distinct.count.max(inference.tested_key_count);
            inference.split_key_count = counts.split.count;
            inference.is_weighted = true;
        }
        select_model(&mut inference, observed, &observations, key_sample.as_deref());
    }

    if inference.verdict == Verdict::Mixture {
        inference.add_timeline(all_observations, observed);
    }
    if inference.unexplained_share > 0.0 && inference.key_part_rule().is_none() {
        inference.possible_key_part_rule = find_possible_key_part(
            all_observations,
            &inference.components,
            inference.partition_count,
        );
    }
    inference.may_have_grown_from_one = may_have_grown_from_one(&inference, &observations);
    // The keys are not ignored if they decide every partition but the first.
    if inference.may_have_grown_from_one && inference.verdict == Verdict::KeysIgnored {
        inference.verdict = Verdict::None;
    }
    inference.upgrade = Upgrade::find(&inference.components);
    inference.tool = Tool::find(inference.verdict, observed, &observations);
    inference.discard_doubtful_count_changes(observed);
    inference
}

/// Counts the records that the largest component does not explain, if there is a component.
fn count_misplaced_records(inference: &Inference, observations: &[Observation<'_>]) -> Option<u64> {
    Some(count_unexplained_by(inference.components.first()?, observations))
}

fn count_unexplained_by(component: &Part, observations: &[Observation<'_>]) -> u64 {
    let unexplained = observations
        .iter()
        .filter(|observation| !component.explains(observation.key, observation.partition));
    unexplained.map(|observation| observation.records).sum()
}

/// Returns an inference that has the topic's counts, but no explanation yet. Its verdict `NoKeys`
/// and its p-value of 1 remain for a topic without observations.
fn new_inference(observed: &ObservedTopic, observations: &[&Observation<'_>]) -> Inference {
    let key_count = group_by_key(observations).count();
    Inference {
        partition_count: observed.partition_count(),
        key_count,
        tested_key_count: key_count,
        are_key_counts_estimated: observed.are_key_counts_estimated(),
        is_weighted: false,
        has_all_exceptions: true,
        misplaced_records: None,
        split_key_count: group_by_key(observations).filter(|group| group.len() > 1).count(),
        verdict: Verdict::NoKeys,
        components: Vec::new(),
        upgrade: None,
        unexplained_share: 0.0,
        records_by_label: to_named_counts(&count_records_by_label(observations), observed),
        only_partition: only_partition(observations),
        count_changes: Vec::new(),
        p_value: 1.0,
        distinguishing_keys: Vec::new(),
        possible_key_part_rule: None,
        custom_formula: None,
        tool: None,
        is_sampled: observed.is_only_sample_counted(),
        are_shares_estimated: observed.is_only_sample_counted(),
        partial_fit: None,
        observation_window: observed.observation_window(),
        residual: Residual::default(),
        is_growth_ambiguous: false,
        may_have_grown_from_one: false,
    }
}
