//! Finds the one key that nearly all records have, such as a template that was never filled in.

use super::{MIN_RECORDS_FOR_SKEW, records};
use crate::inference::{Inference, Verdict};
use crate::key::HashedForm;
use crate::observed::ObservedTopic;

/// Smallest fraction of the keyed records that a dominant key has.
const MIN_FRACTION: f64 = 0.9;

/// A key with so many of the records that the other keys are too few to name the partitioner.
#[derive(Clone, Debug)]
pub(crate) struct DominantKey {
    pub(crate) bytes: Vec<u8>,
    pub(crate) records: u64,
}

impl DominantKey {
    pub(super) fn find(observed: &ObservedTopic, inference: &Inference) -> Option<Self> {
        let lacks_keys = inference.key_count == 1
            || matches!(inference.verdict, Verdict::TooFew | Verdict::Several);
        if !lacks_keys || inference.tool.is_some() {
            return None;
        }

        let (key, seen) = observed.nonempty_keys().max_by_key(|(_, seen)| records(seen))?;
        // Kafka's internal topics have one key per transactional producer or committed partition,
        // so that one busy client can account for all of their records.
        if HashedForm::Coordinator.inner_key(key).is_some() {
            return None;
        }

        let records = records(seen);
        let keyed_records = observed.record_count() - observed.null_key_records();
        let is_dominant = records >= MIN_RECORDS_FOR_SKEW
            && records as f64 >= MIN_FRACTION * keyed_records as f64;
        is_dominant.then(|| Self { bytes: key.to_vec(), records })
    }
}
