//! Decides whether records can be checked against a partitioner that does not hash their key.
//!
//! Some tools hash another value, such as a separate partition key. An application may well use the
//! same value as the record's key, so `verify`, `watch` and `plan` assume that it does (see
//! [`RuleInput::Assumed`]). If most records are then on the computed partition, the assumption is
//! confirmed, and the others are really misplaced. Otherwise the check cannot tell.

use copartition::{NullKey, Partitioner};

use super::rule_input::{RuleInput, missing_input_error};

/// The number of matching records needed to confirm that the keys are the hashed input, and of
/// mismatching records after which [`HashedInputEvidence::is_conclusive`] stops waiting. Raising it
/// makes small inputs end in "cannot tell" more often.
const MIN_EVIDENCE_RECORDS: u64 = 20;

/// The number of matching records needed per mismatching one, to confirm that the keys are the
/// hashed input. If they are not, at most half of the records match by chance. Raising it turns
/// more topics with misplaced records into "cannot tell".
const MIN_MATCHES_PER_MISMATCH: u64 = 3;

/// Counts the records whose key is not known to contain what the partitioner hashes. Their
/// `RuleInput` is `Assumed` if the key may be that input, and `Missing` if it cannot be.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct HashedInputEvidence {
    /// The records whose key cannot be the hashed input.
    missing_input_records: u64,
    /// The records that are on the right partition, if their key is assumed to be the input.
    matching_records: u64,
    /// The records that are on a wrong partition, if their key is assumed to be the input.
    mismatching_records: u64,
}

impl HashedInputEvidence {
    /// Counts records with this key. `is_match` says whether they are on the computed partition.
    ///
    /// Returns whether a mismatch of these records should be doubted, because it may only mean that
    /// the key is not the hashed input.
    pub(crate) fn add(
        &mut self,
        partitioner: &Partitioner,
        key: Option<&[u8]>,
        is_match: bool,
        records: u64,
    ) -> bool {
        let count = match RuleInput::from_key(partitioner, key) {
            RuleInput::Known(_) | RuleInput::Unassigned => return false,
            // Without an input, such a client may choose any partition, so there is nothing to
            // check.
            RuleInput::Missing if key.is_none() && leaves_null_keys_unassigned(partitioner) => {
                return false;
            }
            RuleInput::Missing => &mut self.missing_input_records,
            RuleInput::Assumed(_) if is_match => &mut self.matching_records,
            RuleInput::Assumed(_) => &mut self.mismatching_records,
        };
        *count = count.saturating_add(records);
        self.uncertain_records() > 0
    }

    /// Returns how many records look misplaced, but perhaps only because their keys are not the
    /// hashed input.
    ///
    /// With 90 matching and 10 mismatching records, the keys are confirmed and this returns 0. With
    /// 50 of each, it returns 50.
    pub(crate) const fn uncertain_records(&self) -> u64 {
        let is_confirmed = self.matching_records >= MIN_EVIDENCE_RECORDS
            && self.matching_records / MIN_MATCHES_PER_MISMATCH >= self.mismatching_records;
        if is_confirmed { 0 } else { self.mismatching_records }
    }

    /// Returns whether more records are unlikely to change
    /// [`inconclusive_reason`](Self::inconclusive_reason).
    pub(crate) const fn is_conclusive(&self) -> bool {
        self.missing_input_records > 0 || self.mismatching_records >= MIN_EVIDENCE_RECORDS
    }

    /// Explains why some records cannot be checked, or returns `None` if all can.
    pub(crate) fn inconclusive_reason(&self, partitioner: &Partitioner) -> Option<String> {
        let error = missing_input_error(partitioner);
        if self.missing_input_records > 0 {
            return Some(error.to_string());
        }
        if self.uncertain_records() == 0 {
            return None;
        }
        Some(format!(
            "{error}. These keys have a different format. If they are the hashed input, use the \
             partitioner {}",
            partitioner.rule()?.name()
        ))
    }
}

/// Returns whether a partitioner has a hash rule, and lets the client place records without a key.
fn leaves_null_keys_unassigned(partitioner: &Partitioner) -> bool {
    partitioner.rule().is_some() && matches!(partitioner.null_key(), NullKey::Unassigned(_))
}
