//! Excuses the records of a dead-letter topic that keep the partition of their source topic, if no
//! header names that partition.

use super::VerifyAnalysis;
use crate::health::DeadLetterSources;
use crate::inference::Inference;
use crate::key::RuleInput;
use crate::observed::{KeyOccurrence, KeyStatus, ObservedTopic};

impl VerifyAnalysis {
    /// In a dead-letter topic without headers, recounts a wrong record as right if the partitioner
    /// of one of the source topics explains it. `inference` is that of the whole topic.
    pub(super) fn allow_dead_letters(&mut self, inference: &Inference) {
        let (sample, misplaced) = (&self.sample, &mut self.misplaced);
        let Some(sources) = DeadLetterSources::find(sample, inference) else { return };
        let is_explained = |key: &[u8], partition: u32| sources.explains(sample, key, partition);

        // `misplaced` still has the records that `discount_uncertain_records` has subtracted from
        // the wrong ones. They must not be subtracted again.
        let partitioner = self.resolved.partitioner;
        let has_discounted_records = self.input_evidence.uncertain_records() > 0;
        let is_discounted = |key: &[u8]| {
            has_discounted_records
                && matches!(RuleInput::from_key(partitioner, Some(key)), RuleInput::Assumed(_))
        };

        let (count, max_keys) = (misplaced.partition_count(), ObservedTopic::MAX_INFERENCE_KEYS);
        let mut still_wrong = ObservedTopic::new(count, max_keys);
        let mut candidate_records: u64 = 0;
        for (key, occurrence) in misplaced.representatives_with_empty_key() {
            if !is_discounted(key) {
                candidate_records += occurrence.records;
                if !sources.places(key, occurrence.partition) {
                    still_wrong.add_occurrence(key, occurrence);
                }
            }
        }

        // No source excuses a split key. These keys are counted one by one, because a representative
        // also stands for the records of other keys.
        let has_all_split_keys =
            !sample.are_split_keys_sampled() || inference.misplaced_records == Some(0);
        let mut is_exact = has_all_split_keys && sources.has_all_exceptions(misplaced);
        let empty_key = sample.is_empty_key_split().then_some(&b""[..]);
        let split_keys = sample.split_keys().map(|(key, _)| key).chain(empty_key);
        for key in split_keys.filter(|key| !is_discounted(key)) {
            let (occurrences, has_all_records) = find_wrong_records(key, sample, misplaced);
            is_exact &= has_all_records;
            for occurrence in occurrences {
                if sources.places(key, occurrence.partition) {
                    still_wrong.add_occurrence(key, &occurrence);
                }
            }
        }

        // With one partition count, each split key has a wrong record, even if it is not listed.
        let split = sample.key_counts().split;
        let mut wrong_records = still_wrong.record_count();
        if !is_exact && !split.is_estimate && self.history.len() == 1 {
            wrong_records = wrong_records.max(split.count as u64);
        }
        let explained_records = candidate_records.saturating_sub(wrong_records);

        *misplaced = still_wrong;
        self.totals.wrong_records_partial = !is_exact;
        self.totals.wrong_records -= explained_records;
        self.totals.right_records += explained_records;
        self.totals.dead_letters_on_source_partition += explained_records;
        self.mismatches.retain(|mismatch| {
            mismatch.key.bytes().is_none_or(|key| !is_explained(key, mismatch.partition))
        });
    }
}

/// Returns the wrong records of a key that is split in `topic`, and whether those are certainly all.
/// `misplaced` has the topic's wrong records.
fn find_wrong_records(
    key: &[u8],
    topic: &ObservedTopic,
    misplaced: &ObservedTopic,
) -> (Vec<KeyOccurrence>, bool) {
    if key.is_empty() {
        return (misplaced.empty_key_occurrences().to_vec(), true);
    }
    if let occurrences @ [_, ..] = misplaced.known_occurrences(key) {
        return (occurrences.to_vec(), misplaced.is_in_sample(key));
    }
    let Some(location) = misplaced.locate(key) else {
        return (Vec::new(), misplaced.tracked_sample().contains_key(key));
    };
    if location.status == KeyStatus::Single {
        return (vec![location.to_occurrence()], true);
    }

    // A digest does not count its records, but the list of split keys does.
    let mut occurrences = topic.known_occurrences(key).to_vec();
    occurrences.retain(|occurrence| occurrence.partition == location.partition);
    let has_all_records = location.status == KeyStatus::Repeated
        && topic.partly_known_partition(key) != Some(location.partition);
    (occurrences, has_all_records)
}
