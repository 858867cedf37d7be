//! Decides whether keys can be judged by a partitioner that hashes something else than the key.
//!
//! A program may well use its key as the partition key. If it does, the keys fit their partitions.

use copartition::{NullKey, Partitioner};

use super::rule_input::{RuleInput, missing_input_error};

/// Counts the records whose key is not known to have the partitioner's input.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct HashedInputEvidence {
    missing: u64,
    /// The records that fit, or do not, if their key is assumed to be the input.
    right: u64,
    wrong: u64,
}

/// Keys are the input if so many records fit, and three times as many as do not. Of other keys, at most
/// half fit by chance.
const ENOUGH: u64 = 20;

impl HashedInputEvidence {
    /// Counts records with this key. Returns whether a wrong partition may only be a wrong assumption.
    pub(crate) fn add(
        &mut self,
        by: &Partitioner,
        key: Option<&[u8]>,
        is_right: bool,
        records: u64,
    ) -> bool {
        let count = match RuleInput::from_key(by, key) {
            RuleInput::Known(_) | RuleInput::Unassigned => return false,
            // Without an input such a client chooses any partition, so nothing is left unchecked.
            RuleInput::Missing if key.is_none() && leaves_null_keys(by) => return false,
            RuleInput::Missing => &mut self.missing,
            RuleInput::Assumed(_) if is_right => &mut self.right,
            RuleInput::Assumed(_) => &mut self.wrong,
        };
        *count = count.saturating_add(records);
        self.uncertain_records() > 0
    }

    /// Returns how many records look wrong, but perhaps only because their keys are not the input.
    pub(crate) const fn uncertain_records(&self) -> u64 {
        if self.right >= ENOUGH && self.right / 3 >= self.wrong { 0 } else { self.wrong }
    }

    /// Returns whether more records would hardly change [`inconclusive_reason`](Self::inconclusive_reason).
    pub(crate) const fn is_conclusive(&self) -> bool {
        self.missing > 0 || self.wrong >= ENOUGH
    }

    /// Says why some records cannot be judged; `None` if all can.
    pub(crate) fn inconclusive_reason(&self, by: &Partitioner) -> Option<String> {
        let why = missing_input_error(by);
        match by.rule() {
            _ if self.missing > 0 => Some(why.to_string()),
            Some(rule) if self.uncertain_records() > 0 => Some(format!(
                "{why}. These keys do not fit: if they are what is hashed, use the partitioner {}",
                rule.name()
            )),
            _ => None,
        }
    }
}

fn leaves_null_keys(by: &Partitioner) -> bool {
    by.rule().is_some() && matches!(by.null_key(), NullKey::Unassigned(_))
}
