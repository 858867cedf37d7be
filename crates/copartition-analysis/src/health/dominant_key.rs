//! Finds a single key that nearly all records have, such as the placeholder `$pod` from a template
//! that was never filled in.

use super::{MIN_RECORDS_FOR_SKEW, count_records};
use crate::inference::{Inference, Verdict};
use crate::key::HashedForm;
use crate::observed::ObservedTopic;

/// The smallest fraction of the records with a non-null key that one key must have to be dominant.
const MIN_DOMINANT_FRACTION: f64 = 0.9;

/// A key with so many of the records that the other keys are too few to name the partitioner.
#[derive(Clone, Debug)]
pub(crate) struct DominantKey {
    pub(crate) bytes: Vec<u8>,
    pub(crate) records: u64,
}

impl DominantKey {
    /// Returns the most frequent key, if its dominance is the reason why no partitioner can be
    /// named.
    ///
    /// 300 records with the key `$pod` beside two other keys are accepted. The same records are
    /// rejected if there are enough other keys to name the partitioner, or if they look like a
    /// known tool's. So is a key with fewer than [`MIN_RECORDS_FOR_SKEW`] records.
    pub(super) fn find(observed: &ObservedTopic, inference: &Inference) -> Option<Self> {
        let has_too_few_keys = inference.key_count == 1
            || matches!(inference.verdict, Verdict::TooFew | Verdict::Several);
        if !has_too_few_keys || inference.tool.is_some() {
            return None;
        }

        let (key, occurrences) =
            observed.nonempty_keys().max_by_key(|(_, occurrences)| count_records(occurrences))?;
        // Kafka's internal topics have one key per transactional producer or committed partition,
        // so that one busy client can account for all of their records.
        if HashedForm::Coordinator.inner_key(key).is_some() {
            return None;
        }

        let records = count_records(occurrences);
        let keyed_records = observed.record_count() - observed.null_key_records();
        let is_dominant = records >= MIN_RECORDS_FOR_SKEW
            && records as f64 >= MIN_DOMINANT_FRACTION * keyed_records as f64;
        is_dominant.then(|| Self { bytes: key.to_vec(), records })
    }
}
