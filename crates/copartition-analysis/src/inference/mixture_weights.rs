//! Estimates how many records each component of a mixture wrote, by expectation maximization (EM).
//!
//! Counting is not enough, because with n partitions, one n-th of each component's keys also fit
//! another component by chance. If the largest component got all of those, its share would be too
//! high. EM divides them in proportion to the components' sizes. If 600 records fit only Java, 200
//! fit only librdkafka and 100 fit both, the estimates are 675 and 225.
//!
//! The [glossary](crate#glossary) defines *component*, *residual*, *observation* and *label*.

use std::collections::BTreeMap;

use copartition::PartitionCount;

use super::observation::Observation;
use crate::key::Hypothesis;
use crate::observed::ObservedTopic;

/// The most components that get a bit in a [`ComponentMask`]. Further components are ignored.
const MAX_MASK_COMPONENTS: usize = 7;

/// The most EM iterations, in case the estimates converge slowly.
const MAX_ITERATIONS: usize = 1_000;

/// EM stops once an iteration moves less than this fraction of the records.
const CONVERGENCE_TOLERANCE: f64 = 1e-6;

/// A set of components, in which bit `i` stands for component `i`.
type ComponentMask = u8;

/// The mask of an observation that no component explains.
const UNEXPLAINED: ComponentMask = 0;

/// For each set of components, the number of records that exactly those components explain.
type RecordsByMask = BTreeMap<ComponentMask, f64>;

/// Which components explain each observation. The methods must be given the same observations, in
/// the same order, as [`Memberships::new`].
pub(super) struct Memberships {
    /// One mask per observation.
    masks: Vec<ComponentMask>,
    component_count: usize,
}

/// The estimated number of records of one component, or of the residual.
#[derive(Clone, Default)]
pub(super) struct RecordEstimate {
    pub(super) records: f64,
    /// The records with each label, indexed like [`ObservedTopic::labels`].
    pub(super) records_by_label: Vec<f64>,
}

impl Memberships {
    /// Checks each observation against each component.
    pub(super) fn new(components: &[Hypothesis], observations: &[&Observation<'_>]) -> Self {
        let to_mask = |observation: &&Observation<'_>| {
            let mut mask = UNEXPLAINED;
            for (index, component) in components.iter().take(MAX_MASK_COMPONENTS).enumerate() {
                mask |= u8::from(component.explains(observation)) << index;
            }
            mask
        };
        Self {
            masks: observations.iter().map(to_mask).collect(),
            component_count: components.len().min(MAX_MASK_COMPONENTS),
        }
    }

    /// Returns the observations that no component outside `component_indexes` explains. These
    /// include the observations that no component explains at all.
    pub(super) fn exclusive_to<'a, 'key>(
        &self,
        component_indexes: &[usize],
        observations: &[&'a Observation<'key>],
    ) -> impl Iterator<Item = &'a Observation<'key>> {
        let allowed: ComponentMask = component_indexes.iter().map(|index| 1 << index).sum();
        self.masks
            .iter()
            .zip(observations)
            .filter(move |(mask, _)| **mask & !allowed == 0)
            .map(|(_, observation)| *observation)
    }

    /// Returns one estimate per component, followed by one for the residual.
    ///
    /// EM runs once on all records, and then separately for each label, starting from the overall
    /// result. A label such as a service's name usually has a single partitioner.
    pub(super) fn estimate_records(
        &self,
        observations: &[&Observation<'_>],
        partition_count: PartitionCount,
    ) -> Vec<RecordEstimate> {
        let mut by_label: BTreeMap<Option<u32>, RecordsByMask> = BTreeMap::new();
        for (mask, observation) in self.masks.iter().zip(observations) {
            for occurrence in &observation.occurrences {
                let records_by_mask = by_label.entry(occurrence.label).or_default();
                *records_by_mask.entry(*mask).or_default() += occurrence.records as f64;
            }
        }
        let mut overall = RecordsByMask::new();
        for (mask, records) in by_label.values().flatten() {
            *overall.entry(*mask).or_default() += records;
        }

        let match_probability = self.residual_match_probability(partition_count);
        let equal_weights = vec![1.0; self.component_count + 1];
        let overall_weights = self.run_em(&overall, &equal_weights, match_probability);

        let mut estimates = vec![RecordEstimate::default(); self.component_count + 1];
        for (label, records_by_mask) in by_label {
            let weights = self.run_em(&records_by_mask, &overall_weights, match_probability);
            for (estimate, records) in estimates.iter_mut().zip(weights) {
                estimate.records += records;
                if let Some(label) = label {
                    add_to_label(&mut estimate.records_by_label, label, records);
                }
            }
        }
        estimates
    }

    /// Returns the probability that a key of an unknown producer fits a component by chance.
    ///
    /// That is 1/n, so each unexplained key suggests 1/(n-1) further keys that matched by chance.
    /// If this comes to less than half a key in total, probably none matched, however many records
    /// the unexplained keys have. The result is then 0.
    fn residual_match_probability(&self, partition_count: PartitionCount) -> f64 {
        let unexplained = self.masks.iter().filter(|mask| **mask == UNEXPLAINED).count() as f64;
        let partitions = f64::from(partition_count.get());
        if unexplained * 2.0 < partitions - 1.0 { 0.0 } else { 1.0 / partitions }
    }

    /// Returns the maximum-likelihood number of records of each component, and then the residual's.
    fn run_em(
        &self,
        records_by_mask: &RecordsByMask,
        initial_weights: &[f64],
        match_probability: f64,
    ) -> Vec<f64> {
        let total_records: f64 = records_by_mask.values().sum();
        let mut weights = initial_weights.to_vec();
        // If every record is explained, there is no unknown producer whose keys match by chance.
        if !records_by_mask.contains_key(&UNEXPLAINED)
            && let Some(residual_weight) = weights.last_mut()
        {
            *residual_weight = 0.0;
        }

        for _ in 0..MAX_ITERATIONS {
            let next_weights = self.reassign_records(records_by_mask, &weights, match_probability);
            let moved_records: f64 =
                next_weights.iter().zip(&weights).map(|(next, old)| (next - old).abs()).sum();
            weights = next_weights;
            if moved_records < CONVERGENCE_TOLERANCE * total_records {
                break;
            }
        }
        weights
    }

    /// Runs one EM iteration: divides each mask's records among their possible sources in
    /// proportion to the current `weights`, and returns each source's total as its new weight. The
    /// sources are the components, in their order, and then the residual.
    fn reassign_records(
        &self,
        records_by_mask: &RecordsByMask,
        weights: &[f64],
        match_probability: f64,
    ) -> Vec<f64> {
        let mut next_weights = vec![0.0; weights.len()];
        for (&mask, records) in records_by_mask {
            let likelihoods = weights.iter().enumerate().map(|(source, &weight)| {
                let is_residual = source == self.component_count;
                if is_residual && mask == UNEXPLAINED {
                    1.0
                } else if is_residual {
                    weight * match_probability
                } else if (mask >> source) & 1 == 1 {
                    weight
                } else {
                    0.0
                }
            });

            let sum: f64 = likelihoods.clone().sum();
            let normalizer = if sum > 0.0 { sum } else { 1.0 };
            for (next_weight, likelihood) in next_weights.iter_mut().zip(likelihoods) {
                *next_weight += records * likelihood / normalizer;
            }
        }
        next_weights
    }
}

/// Returns the number of records with each label, indexed like [`ObservedTopic::labels`].
pub(super) fn count_records_by_label(observations: &[&Observation<'_>]) -> Vec<f64> {
    let mut records_by_label = Vec::new();
    for occurrence in observations.iter().flat_map(|observation| &observation.occurrences) {
        if let Some(label) = occurrence.label {
            add_to_label(&mut records_by_label, label, occurrence.records as f64);
        }
    }
    records_by_label
}

/// Rounds record counts that are indexed by label, and keys them by the labels' names.
pub(super) fn to_named_counts(
    records_by_label: &[f64],
    observed: &ObservedTopic,
) -> BTreeMap<String, u64> {
    let counts = records_by_label.iter().map(|records| records.round() as u64);
    observed.labels().iter().cloned().zip(counts).collect()
}

/// Adds `records` to a label's count, and extends the list if the label is new.
fn add_to_label(records_by_label: &mut Vec<f64>, label: u32, records: f64) {
    let index = label as usize;
    if records_by_label.len() <= index {
        records_by_label.resize(index + 1, 0.0);
    }
    if let Some(count) = records_by_label.get_mut(index) {
        *count += records;
    }
}
