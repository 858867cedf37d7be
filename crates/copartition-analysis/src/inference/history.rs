//! Who wrote a topic when, as far as its parts show.

use copartition::Rule;

use super::{HashedForm, Inference, Pair, Part, Unexplained};
use crate::observed::{Activity, MINUTE, Observed, Period, Seen};

/// Clients learn of new partitions within 5 minutes by default. One that takes twice as long never will.
pub(super) const LONGEST_REFRESH: i64 = 10 * MINUTE;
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
    pub(crate) fn puts(&self, key: &[u8], partition: u32) -> bool {
        self.rule().and_then(|rule| self.form.partition(rule, key, self.count)) == Some(partition)
    }

    /// Whether both have the same partitioner, with any partition count.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        self.form == other.form && self.rule().map(Rule::name) == other.rule().map(Rule::name)
    }

    /// Returns when the records were written that only this part of a mixture explains.
    pub(crate) fn period(&self) -> Option<Period> {
        self.activity.map(|activity| activity.period)
    }

    /// Whether less than a quarter of its keys are from the first half of its time. Then compaction has
    /// removed its older records, and the first one that is left does not show when it began.
    fn is_thinned_out(&self, observed: &Observed) -> bool {
        let Some(Period { first, last, .. }) = self.period() else { return false };
        let own = observed.unsorted_keys().filter_map(|(key, seen)| {
            Period::from_records(seen.iter().filter(|on| self.puts(key, on.partition)))
        });
        let starts: Vec<i64> = own.map(|it| it.first).filter(|start| *start >= first).collect();
        let early = starts.iter().filter(|start| **start < first.midpoint(last)).count();
        starts.len() >= LEAST_THINNED_KEYS && early * 4 < starts.len()
    }
}

impl Inference {
    /// Finds when each part of a mixture wrote, and describes the unexplained records. `main` has the
    /// pairs of the biggest part, and `rest` has all others.
    pub(super) fn add_times(&mut self, main: &[Pair<'_>], rest: &[Pair<'_>], observed: &Observed) {
        let fits = |pair: &Pair<'_>| {
            self.parts.iter().filter(|it| it.puts(pair.key, pair.partition)).count()
        };
        let unexplained: Vec<_> = rest.iter().filter(|pair| fits(pair) == 0).collect();
        // A misplaced key lands on a part's partition once in n times. Twice that is an upper estimate.
        let by_chance = match unexplained.len() {
            0 => 0,
            pairs => (2 * pairs).div_ceil(self.count.get() as usize) + 1,
        };
        let unexplained_records = Unexplained::from_pairs(&unexplained, observed);
        // These records have an explicit partition, and so say nothing about the part that they fit.
        let is_placed_by_hand = |pair: &Pair<'_>| {
            let is_heartbeat = unexplained_records.are_heartbeats
                && unexplained.binary_search_by_key(&pair.key, |it| it.key).is_ok();
            is_heartbeat || is_repeated_delete(pair, observed)
        };
        let by_chance = if unexplained_records.are_heartbeats { 0 } else { by_chance };
        let activities = self.parts.iter().enumerate().map(|(place, part)| {
            let pairs = if place == 0 { main } else { rest };
            let own = pairs.iter().filter(|it| {
                part.puts(it.key, it.partition) && fits(it) == 1 && !is_placed_by_hand(it)
            });
            activity_without_coincidences(own.collect(), by_chance)
        });
        let activities: Vec<_> = activities.collect();
        self.unexplained = unexplained_records;
        let all = activities.iter().chain([&self.unexplained.activity]).flatten();
        let Some(all) = Period::around(all.map(|activity| activity.period)) else { return };
        for (part, activity) in self.parts.iter_mut().zip(activities) {
            part.activity = activity;
            part.since = part.period().and_then(|own| own.since_in(all));
            part.until = part.period().and_then(|own| own.until_in(all));
        }
    }

    /// Whether any part puts a key on this partition.
    pub(crate) fn explains(&self, key: &[u8], partition: u32) -> bool {
        self.parts.iter().any(|part| part.puts(key, partition))
    }

    /// Returns when the records with a key were written.
    pub(crate) fn period(&self) -> Option<Period> {
        self.time_frame.map(|frame| frame.period)
    }

    /// Returns the partition counts of the parts, in ascending order.
    pub(crate) fn counts(&self) -> Vec<u32> {
        let mut counts: Vec<u32> = self.parts.iter().map(|part| part.count.get()).collect();
        counts.sort_unstable();
        counts.dedup();
        counts
    }

    /// Whether all parts leave out the last partitions, and other records were there all along. These
    /// partitions are then reserved, such as for a tenant, and were not added.
    pub(crate) fn has_reserved_partitions(&self, observed: &Observed) -> bool {
        let &[count] = self.counts().as_slice() else { return false };
        if count == self.count.get() {
            return false;
        }
        let all = observed.nonempty_keys().flat_map(|(_, seen)| seen);
        let beyond: Vec<&Seen> = all.filter(|on| on.partition >= count).collect();
        let hashed = Period::around(self.parts.iter().filter_map(Part::period));
        !beyond.is_empty()
            && Period::from_records(beyond)
                .zip(hashed)
                .is_none_or(|(it, hashed)| it.first < hashed.last)
    }

    /// Forgets the changes from counts that the topic may never have had: a producer can have any number.
    pub(super) fn forget_doubtful_changes(&mut self, observed: &Observed) {
        // Compaction removes the first records of a busy producer, so that it seems to have begun late.
        let is_compacted = observed.origin().is_compacted == Some(true);
        let is_overwritten = |old: &Part| {
            let is_newer = |key, on: &Seen| {
                self.parts.iter().any(|part| part.count > old.count && part.puts(key, on.partition))
            };
            observed.unsorted_keys().all(|(key, seen)| {
                seen.iter().any(|on| is_newer(key, on))
                    || !seen.iter().any(|on| old.puts(key, on.partition))
            })
        };
        let is_doubtful = |old: &&Part| match self.is_stale(old) {
            true => is_compacted || !self.came_before_others(old),
            false => {
                is_compacted
                    && self.period_after(old).is_some()
                    && old.until.is_none()
                    && is_overwritten(old)
            }
        };
        let doubtful: Vec<_> = self.parts.iter().filter(is_doubtful).map(|it| it.count).collect();
        self.is_growth_doubtful = !doubtful.is_empty() && self.stale_part().is_none();
        let are_reserved = self.has_reserved_partitions(observed);
        self.changes.retain(|change| !are_reserved && !doubtful.contains(&change.from));
    }

    /// Whether the records with a greater count began later than the topic.
    pub(crate) fn came_before_others(&self, old: &Part) -> bool {
        self.period_after(old)
            .zip(self.period())
            .is_some_and(|(newer, all)| newer.since_in(all).is_some())
    }

    /// Returns the parts of each partitioner, the one with the biggest part first.
    pub(crate) fn partitioners(&self) -> Vec<Vec<&Part>> {
        let mut groups: Vec<Vec<&Part>> = Vec::new();
        for part in &self.parts {
            match groups.iter_mut().find(|group| group.iter().any(|other| other.is_like(part))) {
                Some(group) => group.push(part),
                None => groups.push(vec![part]),
            }
        }
        groups
    }

    /// Returns the rules that were given the keys themselves, the biggest part first. No setting changes
    /// which bytes a rule gets.
    pub(crate) fn rules(&self) -> Vec<&'static Rule> {
        let firsts = self.partitioners().into_iter().filter_map(|parts| parts.first().copied());
        firsts.filter(|part| part.form == HashedForm::Itself).filter_map(Part::rule).collect()
    }

    pub(crate) fn parts_of(&self, rule: &Rule) -> impl Iterator<Item = &Part> {
        self.parts.iter().filter(|part| part.rule().is_some_and(|it| it.name() == rule.name()))
    }

    /// Returns the share of the keyed records that a rule placed, with any partition count.
    pub(crate) fn share_of(&self, rule: &Rule) -> f64 {
        self.parts_of(rule).map(|part| part.share).sum()
    }

    /// Returns when a rule placed records, with any partition count.
    pub(crate) fn activity_of(&self, rule: &Rule) -> Option<Activity> {
        Activity::combined(self.parts_of(rule).filter_map(|part| part.activity))
    }

    /// Whether a part that still writes began about when another partitioner fell silent. To begin late
    /// is not enough: compaction removes the first records of any busy producer.
    pub(crate) fn is_handed_over(&self, observed: &Observed) -> bool {
        let Some(frame) = self.time_frame else { return false };
        let near = frame.period.last.abs_diff(frame.period.first) / HANDOVER_PARTS;
        let follows_another = |new: &&Part| {
            let mut others = self.rules().into_iter().filter_map(|rule| self.activity_of(rule));
            new.since.is_some_and(|start| {
                others.any(|old| {
                    start.abs_diff(old.period.last) <= near
                        && old.period.first < start
                        && old.period.until_in(frame.period).is_some()
                        && old.is_ongoing(start, frame) != Some(true)
                })
            })
        };
        let current = self.parts.iter().filter(|part| part.until.is_none());
        current.filter(follows_another).any(|part| !part.is_thinned_out(observed))
    }

    /// Returns when records were placed with more partitions than this part's.
    pub(crate) fn period_after(&self, old: &Part) -> Option<Period> {
        let newer = self.parts.iter().filter(|part| part.count > old.count);
        Period::around(newer.filter_map(Part::period))
    }

    /// Returns a part whose producers kept an old partition count long after others had a greater one.
    pub(crate) fn stale_part(&self) -> Option<&Part> {
        self.parts.iter().find(|old| self.is_stale(old))
    }

    fn is_stale(&self, old: &Part) -> bool {
        old.period().zip(self.period_after(old)).is_some_and(|(own, newer)| {
            own.last.saturating_sub(newer.first) > LONGEST_REFRESH && !self.is_before_in_log(old)
        })
    }

    /// Whether times or offsets show that each smaller partition count was in use before the greater ones.
    pub(crate) fn is_growth_shown(&self) -> bool {
        let is_earlier = |old: &Part| {
            let periods = old.period().zip(self.period_after(old));
            self.came_before_others(old)
                || self.is_before_in_log(old)
                || periods.is_some_and(|(own, newer)| own.last < newer.first)
        };
        let greatest = self.parts.iter().map(|part| part.count).max();
        !self.is_growth_doubtful
            && self.parts.iter().filter(|it| Some(it.count) < greatest).all(is_earlier)
    }

    /// Whether the offsets show that a count was only used before the next one. A backfill has old times.
    fn is_before_in_log(&self, old: &Part) -> bool {
        let changes = self.changes.iter().filter(|change| change.from == old.count);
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
        Activity::from_records(pairs.iter().flat_map(|it| it.seen.iter().copied()))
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
        thinned.until_in(all.period).is_some() && silence / 2 > certain.longest_pause
    };
    activity(&pairs).filter(has_stopped).or(Some(all))
}

/// Whether a pair ends with a delete that had missed its value on another partition, and was sent again.
fn is_repeated_delete(pair: &Pair<'_>, observed: &Observed) -> bool {
    let deleted_at = |on: &Seen| on.last().timestamp.filter(|_| on.last().tombstone == Some(true));
    pair.seen.iter().filter_map(|on| deleted_at(on)).any(|again| {
        let others = observed.seen(pair.key).iter().filter(|on| on.partition != pair.partition);
        // The key may have got a new value there since.
        others
            .filter(|on| on.has_tombstone)
            .any(|on| deleted_at(on).or(on.first().timestamp) < Some(again))
    })
}
