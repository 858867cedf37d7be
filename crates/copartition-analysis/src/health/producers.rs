//! Decides whether a topic's producers conflict: by two partitioners, by records that no rule
//! explains, or by two partition counts.
//!
//! The inference divides the records into [components](crate#glossary) and an unexplained
//! *residual*. Having several is a fault if they write the same keys or the same groups of related
//! keys, or if the topic is internal to Kafka or Kafka Streams. Producers whose keys never meet,
//! such as unique ids, get a notice.
//!
//! This runs after the checks of the keys alone, and reads their results from [`Health`]: the
//! findings so far, `repeated_key_count`, `ineffective_tombstones`, `key_forms`,
//! `observation_window` and `is_compacted`.
//!
//! A finding gets its times in one of three ways. `with_cause_times` takes them from the records
//! that cause it. `with_conflict_times` treats every producer except the most recent one as a
//! cause. `with_combined_times` merges the times of several causes.

use hashbrown::HashSet;

use super::{FindingKind, Health, TopicFinding, count_records};
use crate::inference::{Inference, Part, Verdict};
use crate::key::HashedForm;
use crate::observed::{Activity, KeyEstimate, KeyOccurrence, KeyStatus, ObservedTopic};
use crate::records::RecordMetadata;

/// How many split keys we must expect from two producers that share their keys, before seeing none
/// counts as evidence that they do not share them. Raising it reports more sampled topics as
/// faulty.
const MIN_EXPECTED_SPLITS: f64 = 1.0;

/// The faults that cause split keys.
const SPLIT_CAUSES: [FindingKind; 4] = [
    FindingKind::TwoPartitioners,
    FindingKind::MisplacedRecords,
    FindingKind::StalePartitionCount,
    FindingKind::Grown,
];

impl Health {
    /// Adds the findings about conflicting producers. The findings from the keys alone, such as
    /// split keys, must already be there.
    pub(super) fn find_producer_conflicts(
        &mut self,
        observed: &ObservedTopic,
        inference: &Inference,
    ) {
        self.ineffective_tombstones.count =
            self.ineffective_tombstones.count.max(count_misplaced_tombstones(observed, inference));
        let conflicts = [
            self.find_two_partitioners(observed, inference),
            self.find_unexplained_records(observed, inference),
            self.find_old_partition_counts(observed, inference),
        ];
        let conflicts = conflicts.into_iter().flatten();

        // Keys go on splitting after their cause has stopped, each with its next record. The times
        // of the causes are therefore more accurate than those of the split keys.
        let causes = conflicts
            .clone()
            .filter(|conflict| conflict.keys > 0 && SPLIT_CAUSES.contains(&conflict.kind));
        for finding in &mut self.findings {
            if finding.kind == FindingKind::SplitKeys {
                *finding = finding.with_combined_times(causes.clone());
            }
        }

        for conflict in conflicts {
            self.insert_finding(conflict);
        }
    }

    /// Returns the finding for a topic with two or more partitioners, or `None` if it has fewer.
    ///
    /// A Java and a librdkafka producer that both write `user-7` are the fault `TwoPartitioners`.
    /// If they write only unique ids, they get the notice `SeparatePartitioners`.
    fn find_two_partitioners(
        &self,
        observed: &ObservedTopic,
        inference: &Inference,
    ) -> Option<TopicFinding> {
        let partitioners = inference.components_by_partitioner();
        let [main_partitioner, _, ..] = partitioners.as_slice() else { return None };

        // A key is split by the partitioners if none of them explains all its partitions alone.
        // Unexplained partitions are left to `find_unexplained_records`.
        let split_keys = self.count_split_keys(observed, inference, |key, occurrences| {
            let explains_all = |components: &Vec<&Part>| {
                occurrences
                    .iter()
                    .map(|occurrence| occurrence.partition)
                    .filter(|&partition| inference.explains(key, partition))
                    .all(|partition| {
                        components.iter().any(|component| component.explains(key, partition))
                    })
            };
            !partitioners.iter().any(explains_all)
        });

        let main_fraction = main_partitioner.iter().map(|component| component.share).sum();
        let has_other_partitioner = |one: &Part, other: &Part| !one.has_same_partitioner(other);
        let have_common_keys = split_keys.count + self.ineffective_tombstones.count > 0
            || is_key_group_split(observed, inference, has_other_partitioner)
            // Their keys will meet as soon as both producers write them in one form.
            || self.has_finding(FindingKind::TwoKeyForms)
            // In a compacted topic, the next record of an old key comes from the new producer.
            || (self.is_compacted == Some(true) && inference.find_handover(observed).is_some())
            || (is_sample(observed) && self.may_share_keys(observed, main_fraction));

        let kind = if inference.internal_form().is_some() {
            // Only Kafka or Kafka Streams may write an internal topic.
            FindingKind::MisplacedRecords
        } else if have_common_keys {
            FindingKind::TwoPartitioners
        } else {
            FindingKind::SeparatePartitioners
        };
        let producers = partitioners
            .iter()
            .filter_map(|components| combined_activity(components.iter().copied()));
        Some(
            TopicFinding::from_estimate(kind, split_keys)
                .with_conflict_times(producers, self.observation_window),
        )
    }

    /// Returns the finding for the records that no component explains, or `None` if there are none.
    /// Also sets `may_residual_split_keys`.
    ///
    /// They are the fault `MisplacedRecords` if they split a key. One stray record whose key has no
    /// other record is the notice `PinnedKeys` if all keys were read from offset 0. It is a fault
    /// in an excerpt or a sample in which few keys repeat, since the key's other records may be
    /// outside it, and always in an internal topic.
    fn find_unexplained_records(
        &mut self,
        observed: &ObservedTopic,
        inference: &Inference,
    ) -> Option<TopicFinding> {
        let has_residual = inference.unexplained_share > 0.0;
        if !has_residual {
            return None;
        }
        let residual = inference.residual;
        let split_keys = self.count_split_keys(observed, inference, |key, occurrences| {
            occurrences.iter().any(|occurrence| !inference.explains(key, occurrence.partition))
        });

        // Unexplained keys that all share one partition were put there on purpose.
        self.may_residual_split_keys = residual.only_partition.is_none()
            && self.may_share_keys(observed, inference.unexplained_share);
        let is_excerpt = may_be_excerpt(observed);
        let is_harmful = split_keys.count + count_misplaced_tombstones(observed, inference) > 0
            || inference.internal_form().is_some()
            || (is_excerpt && self.may_residual_split_keys);

        let finding = if residual.are_heartbeats {
            TopicFinding::new(FindingKind::HeartbeatKeys, residual.key_count)
        } else if is_harmful {
            TopicFinding::from_estimate(FindingKind::MisplacedRecords, split_keys)
        } else {
            // No key is split, so the number of affected keys is 0.
            TopicFinding::new(FindingKind::PinnedKeys, 0)
        };
        // The residual has no particular rival: it conflicts with all other records.
        let rivals = None;
        Some(finding.with_cause_times(residual.activity, rivals, self.observation_window))
    }

    /// Returns the finding for records that were placed with another partition count than the topic
    /// has now.
    ///
    /// Keys that were hashed over 6 partitions until day 15 and over 12 since then give `Grown`.
    /// Keys that are hashed over 11 of 12 partitions give `None` if the last partition had its own
    /// records all along, because it is reserved and was not added.
    fn find_old_partition_counts(
        &self,
        observed: &ObservedTopic,
        inference: &Inference,
    ) -> Option<TopicFinding> {
        let old_component_count = old_count_components(inference).count();
        // If compaction hides whether the topic grew or a producer is stale, only the split keys
        // are reported.
        let is_ambiguous =
            inference.is_growth_ambiguous && self.has_finding(FindingKind::SplitKeys);
        if old_component_count == 0 || is_ambiguous || inference.has_reserved_partitions(observed) {
            return None;
        }

        let is_moved = |key: &[u8], partition| is_moved_by_current_count(key, partition, inference);
        let split_keys = self.count_split_keys(observed, inference, |key, occurrences| {
            occurrences.iter().any(|occurrence| is_moved(key, occurrence.partition))
        });
        let is_idle_since_growth = old_component_count == inference.components.len();
        let will_split = self.is_compacted == Some(true)
            || (is_idle_since_growth && self.repeated_key_count > 0)
            || is_key_group_split(observed, inference, Part::has_same_partitioner);

        let is_harmful = split_keys.count + self.key_forms.split_inner_keys.count > 0 || will_split;
        let kind = self.classify_old_count(observed, inference, is_harmful);
        let affected_keys = if split_keys.count == 0 && will_split {
            observed.estimate_keys(is_moved)
        } else {
            split_keys
        };

        // Each old count conflicts with the records that were placed with a larger count.
        let finding = TopicFinding::from_estimate(kind, affected_keys);
        let causes = old_count_components(inference).filter_map(|old| {
            let newer = inference
                .components
                .iter()
                .filter(|component| component.partition_count > old.partition_count);
            let newer_activity = combined_activity(newer)?;
            Some(finding.with_cause_times(
                Some(old.activity?),
                Some(newer_activity),
                self.observation_window,
            ))
        });
        Some(finding.with_combined_times(causes))
    }

    /// Chooses the kind of finding for an old partition count. `is_harmful` means that keys are
    /// split, or will be with their next record.
    ///
    /// The count is *stale* if a producer kept using it long after others had a larger one.
    /// Otherwise the topic has simply grown.
    fn classify_old_count(
        &self,
        observed: &ObservedTopic,
        inference: &Inference,
        is_harmful: bool,
    ) -> FindingKind {
        let is_stale = inference.stale_component().is_some();
        if is_harmful {
            return if is_stale {
                FindingKind::StalePartitionCount
            } else if is_new_count_in_use(observed, inference) {
                FindingKind::Grown
            } else {
                FindingKind::GrownAndIdle
            };
        }

        // A sample cannot show that no key repeats, unless `TooManyKeys` will add that doubt. Nor
        // can distinct keys whose inner keys may repeat.
        let are_keys_unique = self.repeated_key_count == 0
            && !observed.is_only_sample_counted()
            && inference
                .components
                .iter()
                .all(|component| component.hashed_form == HashedForm::WholeKey);
        // Outside a mixture, all records have the old count, and a repeated key would have set
        // `is_harmful`. So the keys count as unique there too.
        if is_stale && are_keys_unique {
            FindingKind::StaleWithUniqueKeys
        } else if is_stale {
            FindingKind::SeparatePartitioners
        } else if are_keys_unique || inference.verdict != Verdict::Mixture {
            FindingKind::GrownWithUniqueKeys
        } else {
            FindingKind::GrownWithoutSplit
        }
    }

    /// Returns whether two producers may write the same keys even if no key is split, because too
    /// few keys repeat to show it. One of the producers wrote `fraction` of the records.
    ///
    /// This computes how many split keys to expect if each record came from a random one of the
    /// two. With 12 partitions and a fraction of 0.01, 20 keys with two records each give 0.36
    /// expected splits, so the answer is yes. 200 such keys give 3.6, so it is no. It is also no if
    /// no key repeats at all, since the keys are then unique ids.
    fn may_share_keys(&self, observed: &ObservedTopic, fraction: f64) -> bool {
        // Both producers have written a key unless all its records are from one of them.
        let probability_of_both =
            |records: f64| 1.0 - fraction.powf(records) - (1.0 - fraction).powf(records);
        let expected_shared_keys: f64 = observed
            .nonempty_keys()
            .map(|(_, occurrences)| probability_of_both(count_records(occurrences) as f64))
            .sum();
        // A shared key is split unless both producers happen to choose the same partition.
        let split_probability = 1.0 - 1.0 / f64::from(observed.partition_count().get());
        // Splits are also seen among the keys that have only a digest.
        let tracked_per_stored_key = observed.tracked_sample().rate() / observed.sampling_rate();
        let expected_splits = expected_shared_keys * tracked_per_stored_key * split_probability;
        self.repeated_key_count > 0 && expected_splits < MIN_EXPECTED_SPLITS
    }

    /// Counts the split keys for which `has_cause` returns true.
    ///
    /// Returns 0 if the split keys are heartbeats that the components leave unexplained. A key on
    /// every partition fits every partitioner, so it is no evidence of a conflict.
    fn count_split_keys(
        &self,
        observed: &ObservedTopic,
        inference: &Inference,
        has_cause: impl Fn(&[u8], &[KeyOccurrence]) -> bool,
    ) -> KeyEstimate {
        if self.has_finding(FindingKind::HeartbeatKeys) && inference.unexplained_share > 0.0 {
            return KeyEstimate::default();
        }
        let with_cause =
            observed.split_keys().filter(|(key, occurrences)| has_cause(key, occurrences));
        let count = with_cause.count();
        if !observed.are_split_keys_sampled() {
            return KeyEstimate { count, is_estimate: false };
        }

        // Beside a cause that splits very many keys, the sample can lack those of a rare cause.
        let known_keys: HashSet<&[u8]> = split_representatives(observed, inference)
            .filter(|(key, occurrences)| has_cause(key, occurrences))
            .map(|(key, _)| key)
            .collect();
        KeyEstimate {
            count: observed.extrapolate_split_keys(count).count.max(known_keys.len()),
            is_estimate: true,
        }
    }
}

/// Returns the representatives of a large topic whose keys are split, each with a second partition
/// of its key. If only one is known, the second is assumed to be that of the largest component.
fn split_representatives<'a>(
    observed: &'a ObservedTopic,
    inference: &Inference,
) -> impl Iterator<Item = (&'a [u8], [KeyOccurrence; 2])> {
    observed.representatives().filter_map(|(key, occurrence)| {
        let location =
            observed.locate(key).filter(|location| location.status == KeyStatus::Split)?;
        let mut other = location.partition;
        if other == occurrence.partition {
            let main = inference.components.first()?;
            other = main.hashed_form.partition(main.rule()?, key, main.partition_count)?;
        }
        Some((key, [*occurrence, KeyOccurrence::new(other, 0, RecordMetadata::default())]))
    })
}

/// Returns the components whose partition count is not the topic's current one.
fn old_count_components(inference: &Inference) -> impl Iterator<Item = &Part> + Clone {
    inference
        .components
        .iter()
        .filter(|component| component.partition_count != inference.partition_count)
}

/// Returns whether an old partition count puts a key on `partition`, and the same rule no longer
/// does.
fn is_moved_by_current_count(key: &[u8], partition: u32, inference: &Inference) -> bool {
    let current_partition = |component: &Part| {
        component.hashed_form.partition(component.rule()?, key, inference.partition_count)
    };
    old_count_components(inference)
        .any(|old| old.explains(key, partition) && current_partition(old) != Some(partition))
}

/// Returns whether any producer has used a newer partition count: the components have several
/// counts, or a key is on a partition beyond all old counts.
fn is_new_count_in_use(observed: &ObservedTopic, inference: &Inference) -> bool {
    let is_on_added_partition = |occurrence: &KeyOccurrence| {
        old_count_components(inference).all(|old| occurrence.partition >= old.partition_count.get())
    };
    inference.partition_counts().len() > 1
        || observed.representatives().map(|(_, occurrence)| occurrence).any(is_on_added_partition)
}

/// Returns whether a rule keeps groups of keys together by hashing a part of the key, and a rival
/// component has put a key of such a group elsewhere. That does harm even if no key repeats.
///
/// If one producer hashes only the tenant of `user7:order-27`, and another hashes the whole key
/// `user7:order-47` to a different partition, the group `user7` is split. It is not split if the
/// second producer writes only other tenants. `is_rival` gets the component with the key part rule
/// and another component, and selects those to compare.
fn is_key_group_split(
    observed: &ObservedTopic,
    inference: &Inference,
    is_rival: fn(&Part, &Part) -> bool,
) -> bool {
    let with_key_part = |component| Some((component, Part::rule(component)?.key_part()?));
    let Some((grouping, key_part)) = inference.components.iter().find_map(with_key_part) else {
        return false;
    };

    // The groups with a record that `component` explains and `other` does not.
    let exclusive_groups = |component: &Part, other: &Part| -> HashSet<_> {
        let keys = observed.representatives().filter(|(key, occurrence)| {
            component.explains(key, occurrence.partition)
                && !other.explains(key, occurrence.partition)
        });
        keys.take(ObservedTopic::MAX_INFERENCE_KEYS).map(|(key, _)| key_part.of(key)).collect()
    };
    inference.components.iter().any(|other| {
        is_rival(grouping, other)
            && !exclusive_groups(grouping, other).is_disjoint(&exclusive_groups(other, grouping))
    })
}

/// Returns whether only some of the keys were kept or only some of the log was read, so that a
/// split key may have been missed.
fn is_sample(observed: &ObservedTopic) -> bool {
    observed.is_source_sampled()
        || !observed.is_every_key_tracked()
        || observed.metadata().is_partial
}

/// Returns whether the records may be only an excerpt of the log. Besides a sample, that is a file
/// without any key at offset 0. A file is recognized by not knowing its topic's partition count.
fn may_be_excerpt(observed: &ObservedTopic) -> bool {
    let has_offset_zero =
        || observed.representatives().any(|(_, occurrence)| occurrence.first().offset == Some(0));
    is_sample(observed) || (!observed.is_count_known() && !has_offset_zero())
}

/// Returns when the records of all these components were written; `None` without timestamps.
fn combined_activity<'a>(components: impl Iterator<Item = &'a Part>) -> Option<Activity> {
    Activity::combine(components.filter_map(|component| component.activity))
}

/// Counts the keys with a misplaced tombstone in a topic that has too many keys to see whether they
/// have values elsewhere. Returns 0 for any other topic.
///
/// If all misplaced records are tombstones, their producer writes no values, so it must be trying
/// to delete those of another producer. If any is a value, this returns 0.
fn count_misplaced_tombstones(observed: &ObservedTopic, inference: &Inference) -> usize {
    let Some(main) = inference.components.first() else { return 0 };
    if !observed.are_key_counts_estimated() {
        return 0;
    }

    let are_all_tombstones = observed.representatives().all(|(key, occurrence)| {
        occurrence.last().tombstone == Some(true) || main.explains(key, occurrence.partition)
    });
    if !are_all_tombstones {
        return 0;
    }
    observed.estimate_keys(|key, partition| !main.explains(key, partition)).count
}
