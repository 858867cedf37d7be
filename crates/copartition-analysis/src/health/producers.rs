//! Judges a topic that was written in several ways: by two partitioners, or with two partition counts.

use hashbrown::HashSet;

use super::{FindingKind, Health, TopicFinding, is_split_key, records};
use crate::inference::{Inference, Part, Verdict};
use crate::key::HashedForm;
use crate::observed::{Activity, KeyOccurrence, ObservedTopic};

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
    pub(super) fn find_producers(&mut self, observed: &ObservedTopic, inference: &Inference) {
        self.ineffective_tombstones += misplaced_deletes_outside_sample(observed, inference);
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
        observed: &ObservedTopic,
        inference: &Inference,
    ) -> Option<TopicFinding> {
        let partitioners = inference.components_by_partitioner();
        let [main, _, ..] = partitioners.as_slice() else { return None };
        let split = self.count_split_keys(observed, inference, |key, seen| {
            let puts_all = |parts: &Vec<&Part>| {
                let mut known = seen.iter().filter(|on| inference.explains(key, on.partition));
                known.all(|on| parts.iter().any(|part| part.explains(key, on.partition)))
            };
            !partitioners.iter().any(puts_all)
        });
        let share = main.iter().map(|part| part.share).sum();
        let share_keys = split + self.ineffective_tombstones > 0
            || splits_group(observed, inference, |own, other| !own.has_same_partitioner(other))
            // Their keys will meet as soon as both write them in one form.
            || self.has_finding(FindingKind::TwoKeyForms)
            // In a table, the next record of an old key comes from whoever writes now.
            || self.is_compacted == Some(true) && inference.has_producer_handover(observed)
            || is_sample(observed) && self.may_meet(observed, share);
        let kind = match share_keys {
            // Only Kafka or Kafka Streams may write such a topic.
            _ if inference.internal_form().is_some() => FindingKind::MisplacedRecords,
            true => FindingKind::TwoPartitioners,
            false => FindingKind::SeparatePartitioners,
        };
        let writers = partitioners.iter().filter_map(|parts| activity(parts.iter().copied()));
        Some(TopicFinding::new(kind, split).between(writers, self.observation_window))
    }

    fn find_unexplained(
        &mut self,
        observed: &ObservedTopic,
        inference: &Inference,
    ) -> Option<TopicFinding> {
        let unexplained = Some(inference.residual).filter(|_| inference.unexplained_share > 0.0)?;
        let split = self.count_split_keys(observed, inference, |key, seen| {
            seen.iter().any(|on| !inference.explains(key, on.partition))
        });
        // Keys that all share one partition were put there on purpose.
        self.may_residual_split_keys = unexplained.only_partition.is_none()
            && self.may_meet(observed, inference.unexplained_share);
        // A file that does not start with the log may be any stretch of it.
        let mut seen = observed.nonempty_keys().flat_map(|(_, seen)| seen);
        let is_stretch = is_sample(observed)
            || !observed.is_count_known() && !seen.any(|on| on.first().offset == Some(0));
        let is_harmful = split + misplaced_deletes_outside_sample(observed, inference) > 0
            || inference.internal_form().is_some()
            || is_stretch && self.may_residual_split_keys;
        let finding = match is_harmful {
            _ if unexplained.are_heartbeats => {
                TopicFinding::new(FindingKind::HeartbeatKeys, unexplained.key_count)
            }
            true => TopicFinding::new(FindingKind::MisplacedRecords, split),
            false => TopicFinding::new(FindingKind::PinnedKeys, 0),
        };
        Some(finding.caused_by(unexplained.activity, None, self.observation_window))
    }

    fn find_old_counts(
        &self,
        observed: &ObservedTopic,
        inference: &Inference,
    ) -> Option<TopicFinding> {
        let Inference { components: parts, partition_count: count, .. } = inference;
        let old_parts = || parts.iter().filter(|part| part.partition_count != *count);
        let is_unclear = inference.is_growth_ambiguous && self.has_finding(FindingKind::SplitKeys);
        if old_parts().count() == 0 || is_unclear || inference.has_reserved_partitions(observed) {
            return None;
        }
        let is_moved = |key: &[u8], seen: &[KeyOccurrence]| {
            let now = |part: &Part| part.hashed_form.partition(part.rule()?, key, *count);
            let was_moved = |on: &KeyOccurrence| {
                old_parts()
                    .any(|it| it.explains(key, on.partition) && now(it) != Some(on.partition))
            };
            seen.iter().any(was_moved)
        };
        let split = self.count_split_keys(observed, inference, is_moved);
        let is_idle = old_parts().count() == parts.len();
        let will_split = self.is_compacted == Some(true)
            || is_idle && self.repeated_keys > 0
            || splits_group(observed, inference, Part::has_same_partitioner);
        let is_stale = inference.stale_component().is_some();
        let are_unique = self.repeated_keys == 0
            && !observed.is_sampled()
            && parts.iter().all(|part| part.hashed_form == HashedForm::WholeKey);
        let is_new_count_seen = inference.partition_counts().len() > 1
            || observed
                .nonempty_keys()
                .flat_map(|(_, seen)| seen)
                .any(|on| old_parts().all(|it| on.partition >= it.partition_count.get()));
        let kind = match split + self.key_forms.split_inner_keys > 0 || will_split {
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
            let newer =
                activity(parts.iter().filter(|part| part.partition_count > old.partition_count))?;
            Some(finding.caused_by(Some(old.activity?), Some(newer), self.observation_window))
        });
        Some(finding.with_times_of(causes))
    }

    /// Whether two producers may write the same keys, although no key is split yet. One of them wrote
    /// this share of the records.
    fn may_meet(&self, observed: &ObservedTopic, share: f64) -> bool {
        let by_both = |records: f64| 1.0 - share.powf(records) - (1.0 - share).powf(records);
        let met: f64 =
            observed.nonempty_keys().map(|(_, seen)| by_both(records(seen) as f64)).sum();
        let expected_splits = met * (1.0 - 1.0 / f64::from(observed.partition_count().get()));
        self.repeated_keys > 0 && expected_splits < EXPECTED_SPLITS
    }

    /// Counts the keys that are split for a reason. A heartbeat fits every partitioner, and shows none.
    fn count_split_keys(
        &self,
        observed: &ObservedTopic,
        inference: &Inference,
        is_reason: impl Fn(&[u8], &[KeyOccurrence]) -> bool,
    ) -> usize {
        if self.has_finding(FindingKind::HeartbeatKeys) && inference.unexplained_share > 0.0 {
            return 0;
        }
        observed
            .nonempty_keys()
            .filter(|(key, seen)| is_split_key(key, seen) && is_reason(key, seen))
            .count()
    }
}

/// Whether a rule over a part of the key keeps a group of keys together, such as a tenant's, and a rival
/// has put one of them elsewhere. That does harm even if no key has two records.
fn splits_group(
    observed: &ObservedTopic,
    found: &Inference,
    rival: fn(&Part, &Part) -> bool,
) -> bool {
    let cutting = found.components.iter().find_map(|part| Some((part, part.rule()?.key_part()?)));
    let Some((own, cut)) = cutting else { return false };
    let groups = |of: &Part, not_of: &Part| -> HashSet<_> {
        let keys = observed.nonempty_keys().filter(|(key, seen)| {
            seen.iter()
                .any(|on| of.explains(key, on.partition) && !not_of.explains(key, on.partition))
        });
        keys.take(ObservedTopic::MAX_INFERENCE_KEYS).map(|(key, _)| cut.of(key)).collect()
    };
    found
        .components
        .iter()
        .any(|it| rival(own, it) && !groups(own, it).is_disjoint(&groups(it, own)))
}

/// Whether a split key may be among the records that were left out.
fn is_sample(observed: &ObservedTopic) -> bool {
    observed.is_sampled() || observed.metadata().is_partial
}

fn activity<'a>(parts: impl Iterator<Item = &'a Part>) -> Option<Activity> {
    Activity::combine(parts.filter_map(|part| part.activity))
}

/// Counts the misplaced tombstones of a very large topic whose keys are not in its sample. If no value is
/// misplaced with them, their producer deletes the values of another one.
fn misplaced_deletes_outside_sample(observed: &ObservedTopic, inference: &Inference) -> usize {
    let Some((_, rest)) = observed.outliers().filter(|_| inference.verdict == Verdict::Mixture)
    else {
        return 0;
    };
    let mut seen = rest.nonempty_keys().flat_map(|(_, seen)| seen);
    let only_deletes = seen.all(|on| on.last().tombstone == Some(true));
    rest.nonempty_keys().filter(|(key, _)| only_deletes && !observed.is_in_sample(key)).count()
}
