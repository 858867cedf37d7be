//! Judges a topic that was written in several ways: by two partitioners, or with two partition counts.

use hashbrown::HashSet;

use super::{FindingKind, Health, TopicFinding, is_split, records};
use crate::inference::{Inference, Part, Verdict};
use crate::key::HashedForm;
use crate::observed::{Activity, Observed, Seen};

/// If producers that share their keys would have split this many, and none is, they do not share them.
const EXPECTED_SPLITS: f64 = 1.0;

/// The faults that split keys.
const CAUSES: [FindingKind; 4] = [
    FindingKind::TwoPartitioners,
    FindingKind::MisplacedRecords,
    FindingKind::StalePartitionCount,
    FindingKind::Grown,
];

impl Health {
    pub(super) fn find_producers(&mut self, observed: &Observed, inference: &Inference) {
        self.missed_deletes += misplaced_deletes_outside_sample(observed, inference);
        let found = [
            self.find_two_partitioners(observed, inference),
            self.find_unexplained(observed, inference),
            self.find_old_counts(observed, inference),
        ];
        let found = found.into_iter().flatten();
        // Keys still split after their cause has stopped, each with its next record.
        let causes = found.clone().filter(|it| it.keys > 0 && CAUSES.contains(&it.kind));
        for split in self.findings.iter_mut().filter(|it| it.kind == FindingKind::SplitKeys) {
            *split = split.with_times_of(causes.clone());
        }
        found.for_each(|finding| self.put(finding));
    }

    fn find_two_partitioners(
        &self,
        observed: &Observed,
        inference: &Inference,
    ) -> Option<TopicFinding> {
        let partitioners = inference.partitioners();
        let [main, _, ..] = partitioners.as_slice() else { return None };
        let split = self.count_split_keys(observed, inference, |key, seen| {
            let puts_all = |parts: &Vec<&Part>| {
                let mut known = seen.iter().filter(|on| inference.explains(key, on.partition));
                known.all(|on| parts.iter().any(|part| part.puts(key, on.partition)))
            };
            !partitioners.iter().any(puts_all)
        });
        let share = main.iter().map(|part| part.share).sum();
        let share_keys = split + self.missed_deletes > 0
            || splits_group(observed, inference, |own, other| !own.is_like(other))
            // Their keys will meet as soon as both write them in one form.
            || self.has(FindingKind::TwoKeyForms)
            // In a table, the next record of an old key comes from whoever writes now.
            || self.is_compacted == Some(true) && inference.is_handed_over(observed)
            || is_sample(observed) && self.may_meet(observed, share);
        let kind = match share_keys {
            // Only Kafka or Kafka Streams may write such a topic.
            _ if inference.kafkas_form().is_some() => FindingKind::MisplacedRecords,
            true => FindingKind::TwoPartitioners,
            false => FindingKind::SeparatePartitioners,
        };
        let writers = partitioners.iter().filter_map(|parts| activity(parts.iter().copied()));
        Some(TopicFinding::new(kind, split).between(writers, self.time_frame))
    }

    fn find_unexplained(
        &mut self,
        observed: &Observed,
        inference: &Inference,
    ) -> Option<TopicFinding> {
        let unexplained =
            Some(inference.unexplained).filter(|_| inference.unexplained_share > 0.0)?;
        let split = self.count_split_keys(observed, inference, |key, seen| {
            seen.iter().any(|on| !inference.explains(key, on.partition))
        });
        // Keys that all share one partition were put there on purpose.
        self.may_unexplained_split =
            unexplained.partition.is_none() && self.may_meet(observed, inference.unexplained_share);
        // A file that does not start with the log may be any stretch of it.
        let mut seen = observed.nonempty_keys().flat_map(|(_, seen)| seen);
        let is_stretch = is_sample(observed)
            || !observed.is_count_known() && !seen.any(|on| on.first().offset == Some(0));
        let is_harmful = split + misplaced_deletes_outside_sample(observed, inference) > 0
            || inference.kafkas_form().is_some()
            || is_stretch && self.may_unexplained_split;
        let finding = match is_harmful {
            _ if unexplained.are_heartbeats => {
                TopicFinding::new(FindingKind::HeartbeatKeys, unexplained.keys)
            }
            true => TopicFinding::new(FindingKind::MisplacedRecords, split),
            false => TopicFinding::new(FindingKind::PinnedKeys, 0),
        };
        Some(finding.caused_by(unexplained.activity, None, self.time_frame))
    }

    fn find_old_counts(&self, observed: &Observed, inference: &Inference) -> Option<TopicFinding> {
        let Inference { parts, count, .. } = inference;
        let old_parts = || parts.iter().filter(|part| part.count != *count);
        let is_unclear = inference.is_growth_doubtful && self.has(FindingKind::SplitKeys);
        if old_parts().count() == 0 || is_unclear || inference.has_reserved_partitions(observed) {
            return None;
        }
        let is_moved = |key: &[u8], seen: &[Seen]| {
            let now = |part: &Part| part.form.partition(part.rule()?, key, *count);
            let was_moved = |on: &Seen| {
                old_parts().any(|it| it.puts(key, on.partition) && now(it) != Some(on.partition))
            };
            seen.iter().any(was_moved)
        };
        let split = self.count_split_keys(observed, inference, is_moved);
        let is_idle = old_parts().count() == parts.len();
        let will_split = self.is_compacted == Some(true)
            || is_idle && self.repeated_keys > 0
            || splits_group(observed, inference, Part::is_like);
        let is_stale = inference.stale_part().is_some();
        let are_unique = self.repeated_keys == 0
            && !observed.is_sampled()
            && parts.iter().all(|part| part.form == HashedForm::Itself);
        let is_new_count_seen = inference.counts().len() > 1
            || observed
                .nonempty_keys()
                .flat_map(|(_, seen)| seen)
                .any(|on| old_parts().all(|it| on.partition >= it.count.get()));
        let kind = match split + self.forms.scattered > 0 || will_split {
            true if is_stale => FindingKind::StalePartitionCount,
            true if is_new_count_seen => FindingKind::Grown,
            true => FindingKind::GrownAndIdle,
            false if is_stale && are_unique => FindingKind::StaleWithUniqueKeys,
            false if is_stale => FindingKind::SeparatePartitioners,
            false if are_unique || inference.verdict != Verdict::Mixture => {
                FindingKind::GrownWithUniqueKeys
            }
            false => FindingKind::GrownWithoutSplit,
        };
        let affected = match split {
            0 if will_split => {
                observed.nonempty_keys().filter(|(key, seen)| is_moved(key, seen)).count()
            }
            _ => split,
        };
        let finding = TopicFinding::new(kind, affected);
        let causes = old_parts().filter_map(|old| {
            let newer = activity(parts.iter().filter(|part| part.count > old.count))?;
            Some(finding.caused_by(Some(old.activity?), Some(newer), self.time_frame))
        });
        Some(finding.with_times_of(causes))
    }

    /// Whether two producers may write the same keys, although no key is split yet. One of them wrote
    /// this share of the records.
    fn may_meet(&self, observed: &Observed, share: f64) -> bool {
        let by_both = |records: f64| 1.0 - share.powf(records) - (1.0 - share).powf(records);
        let met: f64 =
            observed.nonempty_keys().map(|(_, seen)| by_both(records(seen) as f64)).sum();
        let expected_splits = met * (1.0 - 1.0 / f64::from(observed.count().get()));
        self.repeated_keys > 0 && expected_splits < EXPECTED_SPLITS
    }

    /// Counts the keys that are split for a reason. A heartbeat fits every partitioner, and shows none.
    fn count_split_keys(
        &self,
        observed: &Observed,
        inference: &Inference,
        is_reason: impl Fn(&[u8], &[Seen]) -> bool,
    ) -> usize {
        if self.has(FindingKind::HeartbeatKeys) && inference.unexplained_share > 0.0 {
            return 0;
        }
        observed
            .nonempty_keys()
            .filter(|(key, seen)| is_split(key, seen) && is_reason(key, seen))
            .count()
    }
}

/// Whether a rule over a part of the key keeps a group of keys together, such as a tenant's, and a rival
/// has put one of them elsewhere. That does harm even if no key has two records.
fn splits_group(observed: &Observed, found: &Inference, rival: fn(&Part, &Part) -> bool) -> bool {
    let cutting = found.parts.iter().find_map(|part| Some((part, part.rule()?.key_part()?)));
    let Some((own, cut)) = cutting else { return false };
    let groups = |of: &Part, not_of: &Part| -> HashSet<_> {
        let keys = observed.nonempty_keys().filter(|(key, seen)| {
            seen.iter().any(|on| of.puts(key, on.partition) && !not_of.puts(key, on.partition))
        });
        keys.take(Observed::MOST_IDENTIFIED_KEYS).map(|(key, _)| cut.of(key)).collect()
    };
    found.parts.iter().any(|it| rival(own, it) && !groups(own, it).is_disjoint(&groups(it, own)))
}

/// Whether a split key may be among the records that were left out.
fn is_sample(observed: &Observed) -> bool {
    observed.is_sampled() || observed.origin().is_partial
}

fn activity<'a>(parts: impl Iterator<Item = &'a Part>) -> Option<Activity> {
    Activity::combined(parts.filter_map(|part| part.activity))
}

/// Counts the misplaced tombstones of a very large topic whose keys are not in its sample. If no value is
/// misplaced with them, their producer deletes the values of another one.
fn misplaced_deletes_outside_sample(observed: &Observed, inference: &Inference) -> usize {
    let Some((_, rest)) = observed.rest().filter(|_| inference.verdict == Verdict::Mixture) else {
        return 0;
    };
    let mut seen = rest.nonempty_keys().flat_map(|(_, seen)| seen);
    let only_deletes = seen.all(|on| on.last().tombstone == Some(true));
    rest.nonempty_keys().filter(|(key, _)| only_deletes && !observed.holds(key)).count()
}
