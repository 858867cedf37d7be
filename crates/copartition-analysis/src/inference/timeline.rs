//! Finds when each component of a mixture was written, and whether one producer replaced another.
//!
//! A component is dated only by the observations that no other component explains. A single record
//! that matches by chance would otherwise make a stopped producer look active.
//!
//! The [glossary](crate#glossary) defines *component*, *residual* and *observation*.

use copartition::Rule;

use super::component::Part;
use super::observation::{Observation, combined_activity, count_records};
use super::residual::Residual;
use super::result::Inference;
use crate::observed::{Activity, KeyOccurrence, ObservedTopic, Span};

/// The gap between one producer's end and another's start is a handover if it is at most the
/// topic's time span divided by this number. A larger divisor requires a quicker handover.
const HANDOVER_SPAN_DIVISOR: u64 = 20;

/// The fewest keys of a component from which [`is_thinned_by_compaction`] draws a conclusion.
const MIN_KEYS_TO_DETECT_THINNING: usize = 20;

impl Inference {
    /// Sets each component's `activity`, `since` and `until`, and describes the residual.
    pub(super) fn add_timeline(
        &mut self,
        observations: &[Observation<'_>],
        observed: &ObservedTopic,
    ) {
        let unexplained: Vec<&Observation<'_>> = observations
            .iter()
            .filter(|observation| self.count_explaining_components(observation) == 0)
            .collect();
        let residual = Residual::from_observations(&unexplained, observed);

        // An unknown producer's key lands on a component's partition once in n times, with n
        // partitions. Twice that, plus one, is a generous estimate of such random matches.
        let max_random_matches = if unexplained.is_empty() || residual.are_heartbeats {
            0
        } else {
            (2 * unexplained.len()).div_ceil(self.partition_count.get() as usize) + 1
        };
        let max_random_weight = self.is_weighted.then(|| {
            count_records(&unexplained)
                .div_ceil(self.partition_count.get().into())
                .saturating_mul(2)
        });
        // A record that was sent to an explicit partition says nothing about the rule that it fits.
        let has_explicit_partition = |observation: &Observation<'_>| {
            // The binary search relies on the observations being sorted by key.
            let is_heartbeat = residual.are_heartbeats
                && unexplained.binary_search_by_key(&observation.key, |other| other.key).is_ok();
            is_heartbeat
                || residual.only_partition == Some(observation.partition)
                || ends_with_resent_tombstone(observation, observed)
        };

        let mut activities = Vec::new();
        for component in &self.components {
            let exclusive = observations.iter().filter(|observation| {
                component.explains(observation.key, observation.partition)
                    && self.count_explaining_components(observation) == 1
                    && !has_explicit_partition(observation)
            });
            activities.push(estimate_activity(
                exclusive.collect(),
                max_random_matches,
                max_random_weight,
            ));
        }
        self.residual = residual;

        let all_activities = activities.iter().chain([&residual.activity]).flatten();
        let Some(topic_period) = Span::covering(all_activities.map(|activity| activity.period))
        else {
            return;
        };
        for (component, activity) in self.components.iter_mut().zip(activities) {
            component.activity = activity;
            let period = component.period();
            component.since = period.and_then(|period| period.late_start_within(topic_period));
            component.until = period.and_then(|period| period.early_end_within(topic_period));
        }
    }

    fn count_explaining_components(&self, observation: &Observation<'_>) -> usize {
        let Observation { key, partition, .. } = *observation;
        self.components.iter().filter(|component| component.explains(key, partition)).count()
    }

    /// Finds a partitioner that stopped about when a component that is still written began.
    /// Returns its rule, and that component.
    ///
    /// Java on days 0 to 14 and librdkafka from day 15 is a handover. A late start beside a
    /// producer that continues is not, because compaction removes the first records of any busy
    /// producer.
    pub(crate) fn find_handover(&self, observed: &ObservedTopic) -> Option<(&'static Rule, &Part)> {
        let window = self.observation_window?;
        let max_gap = window.period.last.abs_diff(window.period.first) / HANDOVER_SPAN_DIVISOR;
        let stopped_at = |old: Activity, start: i64| {
            start.abs_diff(old.period.last) <= max_gap
                && old.period.first < start
                && old.period.early_end_within(window.period).is_some()
                && old.is_ongoing(start, window) != Some(true)
        };

        self.components.iter().find_map(|component| {
            let (Some(start), None) = (component.since, component.until) else { return None };
            let old_rule = self
                .whole_key_rules()
                .into_iter()
                .find(|rule| self.rule_activity(rule).is_some_and(|old| stopped_at(old, start)))?;
            (!is_thinned_by_compaction(component, observed)).then_some((old_rule, component))
        })
    }
}

/// Returns whether fewer than a quarter of a component's keys first appear in the first half of its
/// period.
///
/// That suggests that compaction has removed its older records, so its oldest remaining record does
/// not show when its producer began.
fn is_thinned_by_compaction(component: &Part, observed: &ObservedTopic) -> bool {
    let Some(Span { first, last, .. }) = component.period() else { return false };
    let key_starts: Vec<i64> = observed
        .unsorted_keys()
        .filter_map(|(key, occurrences)| {
            let is_explained =
                |occurrence: &&KeyOccurrence| component.explains(key, occurrence.partition);
            Span::from_occurrences(occurrences.iter().filter(is_explained))
        })
        .map(|period| period.first)
        .filter(|start| *start >= first)
        .collect();
    let early_keys = key_starts.iter().filter(|start| **start < first.midpoint(last)).count();
    key_starts.len() >= MIN_KEYS_TO_DETECT_THINNING && early_keys * 4 < key_starts.len()
}

/// Returns when a component's observations were written, ignoring random matches at the end.
///
/// Up to `max_random_matches` of the observations may be another producer's, and would hide that
/// the component has stopped. So that many of the newest observations are left out, if they are far
/// sparser than the others.
///
/// For example, with 300 keys until day 5 and two keys on day 9, the activity ends on day 5. With a
/// steady stream of keys until day 9, it ends on day 9.
///
/// A weighted observation stands for many keys. So if there is a `max_random_weight`, no more than
/// that weight is left out.
fn estimate_activity(
    mut observations: Vec<&Observation<'_>>,
    mut max_random_matches: usize,
    max_random_weight: Option<u64>,
) -> Option<Activity> {
    let untrimmed = combined_activity(&observations)?;
    if max_random_matches == 0 {
        return Some(untrimmed);
    }

    observations.sort_by_cached_key(|observation| observation.period().map(|period| period.last));
    if let Some(max_weight) = max_random_weight {
        let mut weight = 0;
        let newest = observations.iter().rev().take_while(|observation| {
            weight += observation.records;
            weight <= max_weight
        });
        max_random_matches = newest.count().clamp(1, max_random_matches);
    }
    if observations.len() < 2 * max_random_matches {
        return Some(untrimmed);
    }
    observations.truncate(observations.len() - max_random_matches);
    let Some(trimmed) = combined_activity(&observations) else { return Some(untrimmed) };

    // Removing k observations itself leaves a gap, so the silence must be k times as long as usual.
    // Dividing the record count by k has that effect.
    let dated_records = if max_random_weight.is_some() {
        observations.len() as u64
    } else {
        trimmed.period.records
    };
    let records = dated_records / max_random_matches as u64;
    let ends_early =
        Span { records, ..trimmed.period }.early_end_within(untrimmed.period).is_some();
    let silence = untrimmed.period.last.saturating_sub(trimmed.period.last);
    let has_stopped = ends_early && silence / 2 > trimmed.longest_pause;
    Some(if has_stopped { trimmed } else { untrimmed })
}

/// Returns whether an observation ends with a tombstone that was sent again, after an earlier
/// tombstone for the key had gone to another partition and missed the value.
fn ends_with_resent_tombstone(observation: &Observation<'_>, observed: &ObservedTopic) -> bool {
    let has_earlier_tombstone = |resent_at: i64| {
        let mut elsewhere = observed
            .known_occurrences(observation.key)
            .iter()
            .filter(|other| other.partition != observation.partition && other.has_tombstone);
        // If the key has since got a new value there, the tombstone's time is unknown. The time of
        // the key's first record there stands in for it.
        elsewhere
            .any(|other| final_tombstone_time(other).or(other.first().timestamp) < Some(resent_at))
    };
    observation
        .occurrences
        .iter()
        .copied()
        .filter_map(final_tombstone_time)
        .any(has_earlier_tombstone)
}

/// Returns the timestamp of an occurrence's last record, if that record is a tombstone.
fn final_tombstone_time(occurrence: &KeyOccurrence) -> Option<i64> {
    let last = occurrence.last();
    if last.tombstone == Some(true) { last.timestamp } else { None }
}
