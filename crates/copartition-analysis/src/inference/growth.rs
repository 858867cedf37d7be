//! Explains why a component has a smaller partition count than the topic. There are three causes:
//!
//! - **Growth:** partitions were added, and the component is the records from before that.
//! - **A stale count:** a producer keeps using a smaller count while others use a larger one.
//! - **Reserved partitions:** the producers deliberately leave the last partitions to other
//!   records.
//!
//! All three give the same partitions, so only timestamps and offsets can tell them apart.
//!
//! The [glossary](crate#glossary) defines *component*.

use super::component::Part;
use super::result::Inference;
use crate::observed::{KeyOccurrence, MINUTE_MILLIS, ObservedTopic, Span};

/// How long a producer may keep using an old partition count after others use the new count.
///
/// By default, clients refresh their metadata within 5 minutes. A producer that takes twice as long
/// is assumed never to refresh. Lowering this reports slow producers as stale.
pub(super) const MAX_METADATA_REFRESH_MILLIS: i64 = 10 * MINUTE_MILLIS;

impl Inference {
    /// Returns the distinct partition counts of the components, in ascending order.
    pub(crate) fn partition_counts(&self) -> Vec<u32> {
        let mut counts: Vec<u32> =
            self.components.iter().map(|component| component.partition_count.get()).collect();
        counts.sort_unstable();
        counts.dedup();
        counts
    }

    /// Returns whether the topic's last partitions are reserved, such as for one tenant.
    ///
    /// That is the case if all components use the same smaller count, and the partitions above it
    /// had records before the components ended, or timestamps are missing. If those partitions were
    /// written only afterwards, they may have been added.
    pub(crate) fn has_reserved_partitions(&self, observed: &ObservedTopic) -> bool {
        let &[hashed_count] = self.partition_counts().as_slice() else { return false };
        if hashed_count == self.partition_count.get() {
            return false;
        }

        let on_last_partitions: Vec<&KeyOccurrence> = observed
            .representatives()
            .map(|(_, occurrence)| occurrence)
            .filter(|occurrence| occurrence.partition >= hashed_count)
            .collect();
        if on_last_partitions.is_empty() {
            return false;
        }

        let hashed_period = Span::covering(self.components.iter().filter_map(Part::period));
        match (Span::from_occurrences(on_last_partitions), hashed_period) {
            (Some(reserved), Some(hashed)) => reserved.first < hashed.last,
            _ => true,
        }
    }

    /// Removes the count changes that start from a count which the topic may never have had, since
    /// a producer can use any number. Removes all changes if the last partitions are reserved. Also
    /// sets `is_growth_ambiguous`.
    pub(super) fn discard_doubtful_count_changes(&mut self, observed: &ObservedTopic) {
        let doubtful_counts: Vec<_> = self
            .components
            .iter()
            .filter(|component| self.has_doubtful_count(component, observed))
            .map(|component| component.partition_count)
            .collect();
        self.is_growth_ambiguous = !doubtful_counts.is_empty() && self.stale_component().is_none();

        if self.has_reserved_partitions(observed) {
            self.count_changes.clear();
        } else {
            self.count_changes.retain(|change| !doubtful_counts.contains(&change.from));
        }
    }

    /// Returns whether the topic may never have had the partition count of the component `old`.
    fn has_doubtful_count(&self, old: &Part, observed: &ObservedTopic) -> bool {
        // Compaction removes the first records of a busy producer, which then seems to begin late.
        let is_compacted = observed.metadata().is_compacted == Some(true);
        if self.is_stale(old) {
            return is_compacted || !self.predates_larger_counts(old);
        }
        let Some(newer) = self.period_with_larger_count(old) else { return false };
        let may_be_in_use = old
            .until
            .is_none_or(|until| until.saturating_sub(newer.first) > MAX_METADATA_REFRESH_MILLIS);
        is_compacted && may_be_in_use && self.are_all_keys_rewritten(old, observed)
    }

    /// Returns whether every key of `old` also has a record that fits a larger partition count.
    fn are_all_keys_rewritten(&self, old: &Part, observed: &ObservedTopic) -> bool {
        observed.unsorted_keys().all(|(key, occurrences)| {
            let has_key = |component: &Part| {
                occurrences.iter().any(|occurrence| component.explains(key, occurrence.partition))
            };
            self.components_with_larger_count(old).any(has_key) || !has_key(old)
        })
    }

    /// Returns whether the records with a larger count than `old`'s began clearly later than the
    /// topic's first records.
    pub(crate) fn predates_larger_counts(&self, old: &Part) -> bool {
        self.period_with_larger_count(old)
            .zip(self.period())
            .is_some_and(|(newer, topic)| newer.late_start_within(topic).is_some())
    }

    /// Returns when the records with a larger partition count than `old`'s were written.
    pub(crate) fn period_with_larger_count(&self, old: &Part) -> Option<Span> {
        Span::covering(self.components_with_larger_count(old).filter_map(Part::period))
    }

    fn components_with_larger_count(&self, old: &Part) -> impl Iterator<Item = &Part> {
        self.components.iter().filter(|component| component.partition_count > old.partition_count)
    }

    /// Returns a component whose producers kept an old partition count long after others used a
    /// larger one.
    ///
    /// If a count of 18 is used from day 5, a count of 12 is stale if it is used until day 9, but
    /// not if it ends on day 4.
    pub(crate) fn stale_component(&self) -> Option<&Part> {
        self.components.iter().find(|component| self.is_stale(component))
    }

    /// Returns a time by which a larger partition count than `old`'s was certainly in use.
    ///
    /// The oldest timestamp does not show that, because an event can be sent long after its time.
    /// So this takes a component's first record on each partition, and the median of their times.
    fn larger_count_start(&self, old: &Part) -> Option<i64> {
        let starts = self.components_with_larger_count(old).filter_map(|component| {
            let mut times: Vec<i64> =
                component.spans.iter().filter_map(|span| span.first.timestamp).collect();
            times.sort_unstable();
            // The spans also cover the unexplained records, which may be older than the component.
            Some(component.period()?.first.max(*times.get(times.len() / 2)?))
        });
        starts.min()
    }

    /// Returns whether `old` overlaps a larger count for longer than a metadata refresh.
    fn is_stale(&self, old: &Part) -> bool {
        // Half of the records of a missing component with 24 partitions also fit 12, and would make
        // that count seem to be in use for longer.
        if self.has_reached_component_limit() {
            return false;
        }
        let (Some(old_period), Some(start)) = (old.period(), self.larger_count_start(old)) else {
            return false;
        };
        // A record can be dated in the future, so only the last one on each partition counts.
        let last_in_log = old.spans.iter().filter_map(|span| span.last.timestamp).max();
        let overlap = old_period.last.min(last_in_log.unwrap_or(i64::MAX)).saturating_sub(start);
        overlap > MAX_METADATA_REFRESH_MILLIS && !self.precedes_next_count_by_offset(old)
    }

    /// Returns whether timestamps or offsets show that each smaller partition count was in use
    /// before the larger counts.
    pub(crate) fn is_growth_confirmed(&self) -> bool {
        if self.is_growth_ambiguous || self.has_reached_component_limit() {
            return false;
        }

        let came_first = |old: &Part| {
            let times = old.period().zip(self.larger_count_start(old));
            self.predates_larger_counts(old)
                || self.precedes_next_count_by_offset(old)
                || times.is_some_and(|(old_period, start)| old_period.last < start)
        };
        let max_count = self.components.iter().map(|component| component.partition_count).max();
        self.components
            .iter()
            .filter(|component| Some(component.partition_count) < max_count)
            .all(came_first)
    }

    /// Returns whether `old`'s records come before the next count's on every partition that has
    /// both, and there is such a partition.
    ///
    /// Offsets are more reliable than timestamps here, because a backfill writes old timestamps.
    fn precedes_next_count_by_offset(&self, old: &Part) -> bool {
        let mut offset_pairs = self
            .count_changes
            .iter()
            .filter(|change| change.from == old.partition_count)
            .flat_map(|change| &change.bounds)
            .filter_map(|bound| Some((bound.last_before?.offset?, bound.first_after?.offset?)))
            .peekable();
        offset_pairs.peek().is_some()
            && offset_pairs.all(|(last_old, first_new)| last_old < first_new)
    }
}
