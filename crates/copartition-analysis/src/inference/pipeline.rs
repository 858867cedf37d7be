//! The entry points of the inference. [`infer`] runs its steps in order, and the other functions
//! set up the sample of keys that it needs for a large topic.
//!
//! An *observation* is one distinct key on one partition. A *component* is the set of records that
//! one rule explains with one partition count. The *residual* is the records that no component
//! explains.

use copartition::{PartitionCount, Rule};

use super::client_upgrade::Upgrade;
use super::mixture_weights::{count_records_by_label, to_named_counts};
use super::model_selection::select_model;
use super::observation::{Observation, group_by_key, only_partition};
use super::outliers::outlier_fraction_to_merge;
use super::residual::{Residual, find_possible_key_part};
use super::result::Inference;
use super::tool::Tool;
use super::verdict::Verdict;
use crate::key::HashedForm;
use crate::limits::IDENTIFY_KEY_MEMORY;
use crate::observed::ObservedTopic;

/// Finds the rules that explain which partitions a topic's keys are on.
pub(crate) fn infer(observed: &ObservedTopic) -> Inference {
    let all_observations = Observation::from_topic(observed);
    let observations: Vec<&Observation<'_>> = all_observations.iter().collect();
    let mut inference = new_inference(observed, &observations);
    if !observations.is_empty() {
        select_model(&mut inference, observed, &observations);
    }

    // In a large topic, the few records that the main rule does not explain were kept beside the
    // sample of keys. They get an inference of their own.
    let mut outlier_observations = None;
    if let Some((main_rule, outliers)) = observed.outliers()
        && let Some(fraction) = outlier_fraction_to_merge(&inference, main_rule, outliers, observed)
    {
        inference.merge_outliers(infer(outliers), outliers.record_count(), fraction, observed);
        outlier_observations = Some(Observation::from_topic(outliers));
    }

    // This list contains the observations of the smaller components and of the residual. Without
    // outliers, it is the list of all observations.
    let minority_observations = outlier_observations.as_ref().unwrap_or(&all_observations);
    if inference.verdict == Verdict::Mixture {
        inference.add_timeline(&all_observations, minority_observations, observed);
    }
    if inference.unexplained_share > 0.0 && inference.key_part_rule().is_none() {
        inference.possible_key_part_rule = find_possible_key_part(
            minority_observations,
            &inference.components,
            inference.partition_count,
        );
    }
    if outlier_observations.is_some()
        && let Some(main) = inference.components.first_mut()
    {
        // Only a sample of the main component is known, which may lack its first and last records.
        main.since = None;
        main.until = None;
    }

    inference.upgrade = Upgrade::find(&inference.components);
    inference.tool = Tool::find(inference.verdict, observed, &observations);
    inference.discard_doubtful_count_changes(observed);
    inference
}

/// Runs [`infer`] on at most [`ObservedTopic::MAX_INFERENCE_KEYS`] keys, because all keys of a
/// large topic would take long.
pub(crate) fn infer_from_sample(observed: &ObservedTopic) -> Inference {
    if observed.key_count() <= ObservedTopic::MAX_INFERENCE_KEYS {
        return infer(observed);
    }
    let empty_sample = new_sample_for_inference(observed.partition_count(), IDENTIFY_KEY_MEMORY);
    infer(&observed.copy_into(empty_sample))
}

/// Returns an empty topic that collects what [`infer`] needs: a sample of the keys, and the records
/// that the dominant rule does not explain. `key_memory` limits the sample, in bytes.
pub(crate) fn new_sample_for_inference(
    partition_count: PartitionCount,
    key_memory: usize,
) -> ObservedTopic {
    ObservedTopic::with_memory_limit(partition_count, ObservedTopic::MAX_INFERENCE_KEYS, key_memory)
        .with_outlier_tracking(find_dominant_rule)
}

/// Returns the rule that explains more than half of the keyed records with the topic's own
/// partition count, and the bytes that it hashes.
fn find_dominant_rule(observed: &ObservedTopic) -> Option<(&'static Rule, HashedForm)> {
    let inference = infer(observed);
    let main = inference.components.first()?;
    let has_usual_form = main.hashed_form == HashedForm::WholeKey || main.hashed_form.is_internal();
    if main.share > 0.5 && has_usual_form && main.partition_count == inference.partition_count {
        Some((main.rule()?, main.hashed_form))
    } else {
        None
    }
}

/// Returns an inference that has the topic's counts, but no explanation yet. Its verdict `NoKeys`
/// and its p-value of 1 remain for a topic without observations.
fn new_inference(observed: &ObservedTopic, observations: &[&Observation<'_>]) -> Inference {
    Inference {
        partition_count: observed.partition_count(),
        key_count: group_by_key(observations).count(),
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
        is_sampled: observed.is_sampled(),
        are_shares_sampled: observed.is_sampled(),
        partial_fit: None,
        observation_window: observed.observation_window(),
        residual: Residual::default(),
        is_growth_ambiguous: false,
    }
}
