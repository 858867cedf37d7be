//! Describes the residual of a mixture: the records that no component explains.
//!
//! They may still have a pattern that points to their producer. They may all be on one partition,
//! be heartbeats, or fit a rule although they are too few to be a component.
//!
//! The [glossary](crate#glossary) defines *component* and *observation*. A *heartbeat* is a key
//! that a producer sends to every partition on purpose.

use std::collections::HashSet;

use copartition::{PartitionCount, Rule};

use super::component::Part;
use super::heartbeat::are_heartbeats;
use super::observation::{Observation, combined_activity, group_by_key, only_partition};
use super::p_value_limits::MAX_P_VALUE;
use super::search_space::{common_hypotheses, key_part_hypotheses};
use super::significance::exact_fit_p_value;
use crate::key::Hypothesis;
use crate::observed::{Activity, KeyOccurrence, ObservedTopic, Span};

/// The fewest distinct key parts, such as tenants, for which a key-part rule is suggested.
const MIN_KEY_GROUPS: usize = 2;

/// The stricter minimum if all keys are on one partition, which a constant partition explains too.
const MIN_KEY_GROUPS_ON_ONE_PARTITION: usize = 3;

/// What the records that no component explains have in common.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Residual {
    /// The number of distinct keys among the unexplained records.
    pub(crate) key_count: usize,
    /// The partition that all unexplained records are on, if that is no coincidence.
    pub(crate) only_partition: Option<u32>,
    /// Whether the unexplained records are all on one partition, but possibly only because too few
    /// other partitions were read for their period.
    pub(crate) is_undersampled: bool,
    /// Whether each unexplained key is on every partition about equally.
    pub(crate) are_heartbeats: bool,
    /// A common rule that fits all unexplained records, although they are too few to be a
    /// component.
    pub(crate) probable_rule: Option<&'static Rule>,
    /// When the unexplained records were written.
    pub(crate) activity: Option<Activity>,
}

impl Residual {
    /// Describes the `unexplained` observations of a topic.
    pub(super) fn from_observations(
        unexplained: &[&Observation<'_>],
        observed: &ObservedTopic,
    ) -> Self {
        let partition_count = observed.partition_count();
        let mut residual = Self {
            key_count: group_by_key(unexplained).count(),
            are_heartbeats: are_heartbeats(unexplained, observed),
            activity: combined_activity(unexplained),
            ..Self::default()
        };

        // This is the probability that all other observations land on the first one's partition.
        let p_value = f64::from(partition_count.get()).powf(1.0 - unexplained.len() as f64);
        if let Some(partition) = only_partition(unexplained)
            && p_value <= MAX_P_VALUE
        {
            let was_read_widely =
                |activity: Activity| were_most_partitions_read(activity.period, observed);
            if observed.metadata().is_partial && !residual.activity.is_some_and(was_read_widely) {
                residual.is_undersampled = true;
            } else {
                residual.only_partition = Some(partition);
            }
        } else {
            residual.probable_rule = find_probable_rule(unexplained, partition_count);
        }
        residual
    }
}

/// Returns whether records from `period` were read on more than half of the partitions.
///
/// If only one partition was read for a period, every producer of that period seems to write to
/// only that partition.
fn were_most_partitions_read(period: Span, observed: &ObservedTopic) -> bool {
    let is_in_period = |occurrence: &&KeyOccurrence| {
        [occurrence.first(), occurrence.last()]
            .into_iter()
            .filter_map(|record| record.timestamp)
            .any(|timestamp| (period.first..=period.last).contains(&timestamp))
    };
    let read_partitions: HashSet<u32> = observed
        .unsorted_keys()
        .flat_map(|(_, occurrences)| occurrences)
        .filter(is_in_period)
        .map(|occurrence| occurrence.partition)
        .collect();
    read_partitions.len() * 2 > observed.partition_count().get() as usize
}

/// Finds a rule over a key part that fits all observations which `components` do not explain.
///
/// This is a suggestion, not a significance test. It needs a few distinct key parts, with at least
/// two observations each on average. Three tenants with 20 keys each are enough. Keys that all
/// start with `order-` are not, because some rule fits any single partition.
pub(super) fn find_possible_key_part(
    observations: &[Observation<'_>],
    components: &[Part],
    partition_count: PartitionCount,
) -> Option<&'static Rule> {
    let is_explained = |observation: &Observation<'_>| {
        components
            .iter()
            .any(|component| component.explains(observation.key, observation.partition))
    };
    let unexplained: Vec<_> =
        observations.iter().filter(|observation| !is_explained(observation)).collect();

    let is_on_one_partition = only_partition(&unexplained).is_some();
    let min_groups =
        if is_on_one_partition { MIN_KEY_GROUPS_ON_ONE_PARTITION } else { MIN_KEY_GROUPS };
    let max_groups = unexplained.len() / 2;
    let fits = |hypothesis: &Hypothesis| {
        hypothesis.explains_all(&unexplained)
            && (min_groups..=max_groups).contains(&hypothesis.count_distinct_hashes(&unexplained))
    };
    key_part_hypotheses(&unexplained, partition_count).into_iter().find(fits).map(|fit| fit.rule)
}

/// Finds a common rule that explains all `unexplained` observations with a significant p-value.
///
/// Only the few common rules are tested, so this needs fewer keys than a component does.
pub(super) fn find_probable_rule(
    unexplained: &[&Observation<'_>],
    partition_count: PartitionCount,
) -> Option<&'static Rule> {
    let common = common_hypotheses(unexplained, partition_count);
    let fit = common.iter().find(|hypothesis| hypothesis.explains_all(unexplained))?;
    let p_value =
        exact_fit_p_value(common.len(), fit.count_distinct_hashes(unexplained), partition_count);
    (p_value <= MAX_P_VALUE).then_some(fit.rule)
}
