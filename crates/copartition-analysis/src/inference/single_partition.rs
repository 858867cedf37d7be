//! Recognizes a topic that grew from one partition, which is Kafka's default count.
//!
//! Every rule fits one partition, so the search in `mixture` cannot find the records from that
//! time, and they can drown the later ones. A producer that wrote only to partition 0 for a while
//! leaves exactly the same records, so the report names that cause too.
//!
//! The [glossary](crate#glossary) defines *observation* and *component*.

use copartition::PartitionCount;

use super::candidates::{ComponentFit, MixtureFit};
use super::growth::MAX_METADATA_REFRESH_MILLIS;
use super::mixture::{MAX_COMPONENTS, find_mixture};
use super::observation::{Observation, combined_activity};
use super::p_value_limits::{MAX_COMPONENT_P_VALUE, MAX_P_VALUE};
use super::residual::find_probable_rule;
use super::result::Inference;
use super::search_space::common_hypotheses;
use super::significance::{count_distinct_predictions, exact_fit_p_value};
use crate::observed::Span;

/// Returns the components of a topic that grew from one partition, or `None` if the timestamps and
/// offsets do not show that. The arguments are those of [`find_mixture`].
///
/// Too many keys for chance must be on partition 0 before any other partition has records. They
/// become a component with the count 1, unless keys are still misplaced there after a metadata
/// refresh. If the other partitions begin at noon, that may continue until 12:10. If it continues
/// until 13:00, a producer chooses partition 0, and all misplaced records stay unexplained.
pub(super) fn find_growth_from_one(
    observations: &[&Observation<'_>],
    key_sample: Option<&[&Observation<'_>]>,
    partition_count: PartitionCount,
) -> Option<MixtureFit> {
    let (mut on_zero, on_others): (Vec<_>, Vec<_>) =
        observations.iter().copied().partition(|observation| observation.partition == 0);
    let grown = find_grown_period(&on_others)?;
    if early_keys_p_value(&on_zero, grown.first, partition_count) > MAX_COMPONENT_P_VALUE {
        return None;
    }

    let is_after_growth = |observation: &&Observation<'_>| is_after_refresh(observation, grown);
    let later: Vec<_> = observations.iter().copied().filter(is_after_growth).collect();
    let later_sample: Option<Vec<_>> =
        key_sample.map(|sample| sample.iter().copied().filter(is_after_growth).collect());
    let mut mixture = find_mixture(&later, later_sample.as_deref(), partition_count);

    let main = mixture.components.first()?.hypothesis;
    let is_explained = |observation: &&Observation<'_>| {
        mixture.components.iter().any(|component| component.hypothesis.explains(observation))
    };
    on_zero.retain(|observation| !is_explained(observation));
    if mixture.components.len() == MAX_COMPONENTS
        || early_keys_p_value(&on_zero, grown.first, main.partition_count) > MAX_COMPONENT_P_VALUE
    {
        return None;
    }
    if on_zero.iter().any(is_after_growth) {
        return on_others.iter().all(is_explained).then_some(mixture);
    }

    let hypothesis = main.with_count(PartitionCount::new(1)?);
    mixture.components.push(ComponentFit::new(hypothesis, &[hypothesis], &on_zero));
    Some(mixture)
}

/// Works like [`find_growth_from_one`] for a topic with too few keys for a mixture.
///
/// As for a handover in `small_mixture`, a chance of 1 in 100 is enough if one common client
/// explains every later record. With six partitions, six keys are accepted, and three are not.
pub(super) fn find_small_growth_from_one(
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
) -> Option<MixtureFit> {
    let (mut on_zero, on_others): (Vec<_>, Vec<_>) =
        observations.iter().copied().partition(|observation| observation.partition == 0);
    let grown = find_grown_period(&on_others)?;
    let mut later = observations.to_vec();
    later.retain(|observation| is_after_refresh(observation, grown));

    let mut fits = common_hypotheses(&later, partition_count);
    let predictions = count_distinct_predictions(&fits, &later);
    fits.retain(|fit| fit.explains_all(&later));
    let new = *fits.first()?;
    let p_value =
        exact_fit_p_value(predictions, new.count_distinct_hashes(&later), partition_count);
    on_zero.retain(|observation| !new.explains(observation));
    if p_value.max(early_keys_p_value(&on_zero, grown.first, partition_count)) > MAX_P_VALUE {
        return None;
    }

    let old = new.with_count(PartitionCount::new(1)?);
    let components =
        vec![ComponentFit::new(new, &fits, &later), ComponentFit::new(old, &[old], &on_zero)];
    Some(MixtureFit { components, p_value })
}

/// Returns the period of the records outside partition 0, if it is known when they began.
fn find_grown_period(on_others: &[&Observation<'_>]) -> Option<Span> {
    if is_start_missing(on_others) {
        return None;
    }
    Some(combined_activity(on_others)?.period)
}

/// Returns whether the records have offsets, but none is the first of its partition. Earlier
/// records were then deleted or not read, so the partitions may be older than they seem.
fn is_start_missing(observations: &[&Observation<'_>]) -> bool {
    let occurrences = observations.iter().flat_map(|observation| &observation.occurrences);
    let lowest_offset = occurrences.filter_map(|occurrence| occurrence.first().offset).min();
    lowest_offset.is_some_and(|offset| offset > 0)
}

/// Returns whether an observation has records that a producer with the old count cannot explain.
/// `grown` is the period of the records outside partition 0.
fn is_after_refresh(observation: &Observation<'_>, grown: Span) -> bool {
    // In a short dump, a producer that never stops would otherwise pass for a slow refresh.
    let max_overlap = MAX_METADATA_REFRESH_MILLIS.min(grown.length() / 2);
    let refreshed_at = grown.first.saturating_add(max_overlap);
    observation.partition > 0
        || observation.period().is_none_or(|period| period.last > refreshed_at)
}

/// Returns the probability that the keys which began before `time` are all on partition 0 by chance.
fn early_keys_p_value(on_zero: &[&Observation<'_>], time: i64, count: PartitionCount) -> f64 {
    let periods = on_zero.iter().filter_map(|observation| observation.period());
    let early_keys = periods.filter(|period| period.first < time).count();
    f64::from(count.get()).powf(-(early_keys as f64))
}

/// Returns whether growth from one partition is a possible cause that the records do not prove.
///
/// A rule must fit all records outside partition 0. If there are timestamps, partition 0 must also
/// have begun first. If the inference has found a rule too, the other partitions' first records
/// must be missing, since they would have decided the question.
pub(super) fn may_have_grown_from_one(
    inference: &Inference,
    observations: &[&Observation<'_>],
) -> bool {
    if inference.unexplained_share == 0.0 {
        return false;
    }

    let count = inference.partition_count;
    let (on_zero, on_others): (Vec<_>, Vec<_>) =
        observations.iter().copied().partition(|observation| observation.partition == 0);
    let has_begun_on_zero = combined_activity(&on_others)
        .is_none_or(|grown| early_keys_p_value(&on_zero, grown.period.first, count) <= MAX_P_VALUE);
    if inference.components.is_empty() {
        return has_begun_on_zero && find_probable_rule(&on_others, count).is_some();
    }
    inference.residual.only_partition == Some(0)
        && (inference.period().is_none() || (has_begun_on_zero && is_start_missing(&on_others)))
}
