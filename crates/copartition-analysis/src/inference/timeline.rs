//! Who wrote a topic when, as far as its parts show.

use copartition::Rule;

use super::{HashedForm, Inference, Pair, Part, Residual};
use crate::observed::{Activity, KeyOccurrence, MINUTE_MILLIS, ObservedTopic, Period};

/// Clients learn of new partitions within 5 minutes by default. One that takes twice as long never will.
pub(super) const LONGEST_REFRESH: i64 = 10 * MINUTE_MILLIS;
/// A handover takes at most one of so many parts of the topic's time.
const HANDOVER_PARTS: u64 = 20;
/// Fewer keys do not show whether compaction has removed a producer's older records.
const LEAST_THINNED_KEYS: usize = 20;

impl Part {
    /// Returns the most common of the rules that explain it.
    pub(crate) fn rule(&self) -> Option<&'static Rule> {
        self.candidates.first().map(|first| first.rule)
    }

    /// Whether its producers put a key on this partition.
    pub(crate) fn explains(&self, key: &[u8], partition: u32) -> bool {
        self.rule().and_then(|rule| self.hashed_form.partition(rule, key, self.partition_count))
            == Some(partition)
    }

    /// Whether both have the same partitioner, with any partition count.
    pub(crate) fn has_same_partitioner(&self, other: &Self) -> bool {
        self.hashed_form == other.hashed_form
            && self.rule().map(Rule::name) == other.rule().map(Rule::name)
    }

    /// Returns when the records were written that only this part of a mixture explains.
    pub(crate) fn period(&self) -> Option<Period> {
        self.activity.map(|activity| activity.period)
    }

    /// Whether less than a quarter of its keys are from the first half of its time. Then compaction has
    /// removed its older records, and the first one that is left does not show when it began.
    fn is_thinned_out(&self, observed: &ObservedTopic) -> bool {
        let Some(Period { first, last, .. }) = self.period() else { return false };
        let own = observed.unsorted_keys().filter_map(|(key, seen)| {
            Period::from_occurrences(seen.iter().filter(|on| self.explains(key, on.partition)))
        });
        let starts: Vec<i64> = own.map(|it| it.first).filter(|start| *start >= first).collect();
        let early = starts.iter().filter(|start| **start < first.midpoint(last)).count();
        starts.len() >= LEAST_THINNED_KEYS && early * 4 < starts.len()
    }
}

impl Inference {
    /// Finds when each part of a mixture wrote, and describes the unexplained records. `main` has the
    /// pairs of the biggest part, and `rest` has all others.
    pub(super) fn add_times(
        &mut self,
        main: &[Pair<'_>],
        rest: &[Pair<'_>],
        observed: &ObservedTopic,
    ) {
        let fits = |pair: &Pair<'_>| {
            self.components.iter().filter(|it| it.explains(pair.key, pair.partition)).count()
        };
        let unexplained: Vec<_> = rest.iter().filter(|pair| fits(pair) == 0).collect();
        // A misplaced key lands on a part's partition once in n times. Twice that is an upper estimate.
        let by_chance = match unexplained.len() {
            0 => 0,
            pairs => (2 * pairs).div_ceil(self.partition_count.get() as usize) + 1,
        };
        let unexplained_records = Residual::from_pairs(&unexplained, observed);
        // These records have an explicit partition, and so say nothing about the part that they fit.
        let is_placed_by_hand = |pair: &Pair<'_>| {
            let is_heartbeat = unexplained_records.are_heartbeats
                && unexplained.binary_search_by_key(&pair.key, |it| it.key).is_ok();
            is_heartbeat || is_repeated_delete(pair, observed)
        };
        let by_chance = if unexplained_records.are_heartbeats { 0 } else { by_chance };
        let activities = self.components.iter().enumerate().map(|(place, part)| {
            let pairs = if place == 0 { main } else { rest };
            let own = pairs.iter().filter(|it| {
                part.explains(it.key, it.partition) && fits(it) == 1 && !is_placed_by_hand(it)
            });
            activity_without_coincidences(own.collect(), by_chance)
        });
        let activities: Vec<_> = activities.collect();
        self.residual = unexplained_records;
        let all = activities.iter().chain([&self.residual.activity]).flatten();
        let Some(all) = Period::spanning(all.map(|activity| activity.period)) else { return };
        for (part, activity) in self.components.iter_mut().zip(activities) {
            part.activity = activity;
            part.since = part.period().and_then(|own| own.late_start_within(all));
            part.until = part.period().and_then(|own| own.early_end_within(all));
        }
    }

    /// Whether any part puts a key on this partition.
    pub(crate) fn explains(&self, key: &[u8], partition: u32) -> bool {
        self.components.iter().any(|part| part.explains(key, partition))
    }

    /// Returns when the records with a key were written.
    pub(crate) fn period(&self) -> Option<Period> {
        self.observation_window.map(|frame| frame.period)
    }

    /// Returns the partition counts of the parts, in ascending order.
    pub(crate) fn partition_counts(&self) -> Vec<u32> {
        let mut counts: Vec<u32> =
            self.components.iter().map(|part| part.partition_count.get()).collect();
        counts.sort_unstable();
        counts.dedup();
        counts
    }

    /// Whether all parts leave out the last partitions, and other records were there all along. These
    /// partitions are then reserved, such as for a tenant, and were not added.
    pub(crate) fn has_reserved_partitions(&self, observed: &ObservedTopic) -> bool {
        let &[count] = self.partition_counts().as_slice() else { return false };
        if count == self.partition_count.get() {
            return false;
        }
        let all = observed.nonempty_keys().flat_map(|(_, seen)| seen);
        let beyond: Vec<&KeyOccurrence> = all.filter(|on| on.partition >= count).collect();
        let hashed = Period::spanning(self.components.iter().filter_map(Part::period));
        !beyond.is_empty()
            && Period::from_occurrences(beyond)
                .zip(hashed)
                .is_none_or(|(it, hashed)| it.first < hashed.last)
    }

    /// Forgets the changes from counts that the topic may never have had: a producer can have any number.
    pub(super) fn forget_doubtful_changes(&mut self, observed: &ObservedTopic) {
        // Compaction removes the first records of a busy producer, so that it seems to have begun late.
        let is_compacted = observed.metadata().is_compacted == Some(true);
        let is_overwritten = |old: &Part| {
            let is_newer = |key, on: &KeyOccurrence| {
                self.components.iter().any(|part| {
                    part.partition_count > old.partition_count && part.explains(key, on.partition)
                })
            };
            observed.unsorted_keys().all(|(key, seen)| {
                seen.iter().any(|on| is_newer(key, on))
                    || !seen.iter().any(|on| old.explains(key, on.partition))
            })
        };
        let is_doubtful = |old: &&Part| match self.is_stale(old) {
            true => is_compacted || !self.predates_larger_counts(old),
            false => {
                is_compacted
                    && self.period_with_larger_count(old).is_some()
                    && old.until.is_none()
                    && is_overwritten(old)
            }
        };
        let doubtful: Vec<_> =
            self.components.iter().filter(is_doubtful).map(|it| it.partition_count).collect();
        self.is_growth_ambiguous = !doubtful.is_empty() && self.stale_component().is_none();
        let are_reserved = self.has_reserved_partitions(observed);
        self.count_changes.retain(|change| !are_reserved && !doubtful.contains(&change.from));
    }

    /// Whether the records with a greater count began later than the topic.
    pub(crate) fn predates_larger_counts(&self, old: &Part) -> bool {
        self.period_with_larger_count(old)
            .zip(self.period())
            .is_some_and(|(newer, all)| newer.late_start_within(all).is_some())
    }

    /// Returns the parts of each partitioner, the one with the biggest part first.
    pub(crate) fn components_by_partitioner(&self) -> Vec<Vec<&Part>> {
        let mut groups: Vec<Vec<&Part>> = Vec::new();
        for part in &self.components {
            match groups
                .iter_mut()
                .find(|group| group.iter().any(|other| other.has_same_partitioner(part)))
            {
                Some(group) => group.push(part),
                None => groups.push(vec![part]),
            }
        }
        groups
    }

    /// Returns the rules that were given the keys themselves, the biggest part first. No setting changes
    /// which bytes a rule gets.
    pub(crate) fn whole_key_rules(&self) -> Vec<&'static Rule> {
        let firsts =
            self.components_by_partitioner().into_iter().filter_map(|parts| parts.first().copied());
        firsts
            .filter(|part| part.hashed_form == HashedForm::WholeKey)
            .filter_map(Part::rule)
            .collect()
    }

    pub(crate) fn components_with_rule(&self, rule: &Rule) -> impl Iterator<Item = &Part> {
        self.components.iter().filter(|part| part.rule().is_some_and(|it| it.name() == rule.name()))
    }

    /// Returns the share of the keyed records that a rule placed, with any partition count.
    pub(crate) fn rule_share(&self, rule: &Rule) -> f64 {
        self.components_with_rule(rule).map(|part| part.share).sum()
    }

    /// Returns when a rule placed records, with any partition count.
    pub(crate) fn rule_activity(&self, rule: &Rule) -> Option<Activity> {
        Activity::combine(self.components_with_rule(rule).filter_map(|part| part.activity))
    }

    /// Whether a part that still writes began about when another partitioner fell silent. To begin late
    /// is not enough: compaction removes the first records of any busy producer.
    pub(crate) fn has_producer_handover(&self, observed: &ObservedTopic) -> bool {
        let Some(frame) = self.observation_window else { return false };
        let near = frame.period.last.abs_diff(frame.period.first) / HANDOVER_PARTS;
        let follows_another = |new: &&Part| {
            let mut others =
                self.whole_key_rules().into_iter().filter_map(|rule| self.rule_activity(rule));
            new.since.is_some_and(|start| {
                others.any(|old| {
                    start.abs_diff(old.period.last) <= near
                        && old.period.first < start
                        && old.period.early_end_within(frame.period).is_some()
                        && old.is_ongoing(start, frame) != Some(true)
                })
            })
        };
        let current = self.components.iter().filter(|part| part.until.is_none());
        current.filter(follows_another).any(|part| !part.is_thinned_out(observed))
    }

    /// Returns when records were placed with more partitions than this part's.
    pub(crate) fn period_with_larger_count(&self, old: &Part) -> Option<Period> {
        let newer =
            self.components.iter().filter(|part| part.partition_count > old.partition_count);
        Period::spanning(newer.filter_map(Part::period))
    }

    /// Returns a part whose producers kept an old partition count long after others had a greater one.
    pub(crate) fn stale_component(&self) -> Option<&Part> {
        self.components.iter().find(|old| self.is_stale(old))
    }

    fn is_stale(&self, old: &Part) -> bool {
        old.period().zip(self.period_with_larger_count(old)).is_some_and(|(own, newer)| {
            own.last.saturating_sub(newer.first) > LONGEST_REFRESH && !self.is_before_in_log(old)
        })
    }

    /// Whether times or offsets show that each smaller partition count was in use before the greater ones.
    pub(crate) fn is_growth_confirmed(&self) -> bool {
        let is_earlier = |old: &Part| {
            let periods = old.period().zip(self.period_with_larger_count(old));
            self.predates_larger_counts(old)
                || self.is_before_in_log(old)
                || periods.is_some_and(|(own, newer)| own.last < newer.first)
        };
        let greatest = self.components.iter().map(|part| part.partition_count).max();
        !self.is_growth_ambiguous
            && self
                .components
                .iter()
                .filter(|it| Some(it.partition_count) < greatest)
                .all(is_earlier)
    }

    /// Whether the offsets show that a count was only used before the next one. A backfill has old times.
    fn is_before_in_log(&self, old: &Part) -> bool {
        let changes = self.count_changes.iter().filter(|change| change.from == old.partition_count);
        let in_order = changes
            .flat_map(|change| &change.bounds)
            .filter_map(|bound| Some(bound.last_before?.offset? < bound.first_after?.offset?));
        in_order.reduce(|one, other| one && other) == Some(true)
    }
}

/// Returns when a part's pairs were written. Up to `by_chance` of them may be another producer's, and would
/// hide that the part has stopped. So its newest pairs are left out, if they are far more sparse than the others.
fn activity_without_coincidences(mut pairs: Vec<&Pair<'_>>, by_chance: usize) -> Option<Activity> {
    let activity = |pairs: &[&Pair<'_>]| {
        Activity::from_occurrences(pairs.iter().flat_map(|it| it.seen.iter().copied()))
    };
    let all = activity(&pairs)?;
    if by_chance == 0 || pairs.len() < 2 * by_chance {
        return Some(all);
    }
    pairs.sort_by_cached_key(|pair| pair.period().map(|period| period.last));
    pairs.truncate(pairs.len() - by_chance);
    let has_stopped = |certain: &Activity| {
        // Leaving pairs out makes a gap, so the silence must be as many times longer.
        let thinned =
            Period { records: certain.period.records / by_chance as u64, ..certain.period };
        let silence = all.period.last.saturating_sub(certain.period.last);
        thinned.early_end_within(all.period).is_some() && silence / 2 > certain.longest_pause
    };
    activity(&pairs).filter(has_stopped).or(Some(all))
}

/// Whether a pair ends with a delete that had missed its value on another partition, and was sent again.
fn is_repeated_delete(pair: &Pair<'_>, observed: &ObservedTopic) -> bool {
    let deleted_at =
        |on: &KeyOccurrence| on.last().timestamp.filter(|_| on.last().tombstone == Some(true));
    pair.seen.iter().filter_map(|on| deleted_at(on)).any(|again| {
        let others =
            observed.occurrences(pair.key).iter().filter(|on| on.partition != pair.partition);
        // The key may have got a new value there since.
        others
            .filter(|on| on.has_tombstone)
            .any(|on| deleted_at(on).or(on.first().timestamp) < Some(again))
    })
}
