//! Finds key forms that may have the same ids, although the search for duplicates found none.

use super::by_form::has_unchecked_schemas;
use super::{DuplicateIds, find_duplicate_ids};
use crate::forms::key_set::KeySet;
use crate::observed::ObservedTopic;

/// The key forms that could not be compared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum UncomparedForms {
    /// Not every key of the rarer form was looked up in the other. These are their descriptions.
    Pair([String; 2]),
    /// There are too many schema ids to compare the keys of each with all others.
    TooManySchemas,
}

impl UncomparedForms {
    /// Repeats a search that found no fault, as if the keys that could not be looked up existed.
    /// `find_fault` selects a fault from the results.
    pub(crate) fn find(
        topics: &mut [KeySet<'_>],
        find_fault: impl FnOnce(Vec<DuplicateIds>) -> Option<DuplicateIds>,
    ) -> Option<Self> {
        if topics.iter().any(has_unchecked_schemas) {
            return Some(Self::TooManySchemas);
        }
        if !KeySet::assume_counterparts(topics) {
            return None;
        }
        Some(Self::Pair(find_fault(find_duplicate_ids(topics))?.describe_forms()))
    }

    /// Returns what to do about these forms of `topic`.
    pub(crate) fn hint(&self, topic: &ObservedTopic) -> &'static str {
        match self {
            Self::Pair(_) => "Raise --key-memory",
            Self::TooManySchemas if topic.census().is_some() => {
                "Raise --key-memory. To check only the partitions, run verify with --max-mismatch 0"
            }
            // All keys are stored, so the forms themselves are too many.
            Self::TooManySchemas => {
                "Check a period with fewer schemas, with --since and --until. To check only the \
                 partitions, run verify with --max-mismatch 0"
            }
        }
    }

    /// Says what could not be compared.
    pub(crate) fn describe(&self) -> String {
        match self {
            Self::Pair([one, other]) => {
                format!("there are too many keys to compare those written {one} and {other}")
            }
            Self::TooManySchemas => {
                "there are too many schema ids to check whether an id is written with two of them"
                    .into()
            }
        }
    }
}
