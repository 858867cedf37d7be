//! Assigns a form to each key of a topic, using the other keys as context.
//!
//! A single key is ambiguous: a large `long` starts with the same bytes as a schema id prefix. But
//! a topic has only a few schemas, so hundreds of different "schema ids" must be numbers.

use std::collections::BTreeSet;

use super::group::ObservedKey;
use crate::forms::key_set::KeySet;
use crate::key::key_form::{KeyForm, MAX_CLASSIFIED_KEY_BYTES};
use crate::key::schema_id_prefix::{PrefixDetection, SchemaIdPrefix};

/// The most distinct schema ids that a topic's keys may have. With more, the bytes are taken as the
/// start of binary keys instead.
const MAX_SCHEMA_IDS: usize = 16;

/// The size of a serialized `long`.
const LONG_BYTES: usize = 8;

/// Decides for which of a topic's keys a schema id prefix is recognized.
pub(super) struct FormClassifier<'a> {
    key_set: &'a KeySet<'a>,
    /// The setting for keys of [`LONG_BYTES`]. It is separate, so that `long` keys do not hide the
    /// real schema ids of other keys.
    detection_for_longs: PrefixDetection,
    /// The setting for keys of all other lengths.
    detection_for_others: PrefixDetection,
    /// The key lengths at which keys are numbers, although they start like a schema id prefix.
    number_lengths: BTreeSet<usize>,
}

impl<'a> FormClassifier<'a> {
    /// Surveys the apparent schema ids of all keys.
    pub(super) fn new(key_set: &'a KeySet<'a>) -> Self {
        let mut long_prefixes = BTreeSet::new();
        let mut other_prefixes = BTreeSet::new();
        let mut number_lengths = BTreeSet::new();
        for (key, _) in key_set.iter() {
            let Some((prefix, payload)) = SchemaIdPrefix::split(key, PrefixDetection::Strict)
            else {
                continue;
            };
            let prefixes =
                if key.len() == LONG_BYTES { &mut long_prefixes } else { &mut other_prefixes };
            if prefixes.len() <= MAX_SCHEMA_IDS {
                prefixes.insert(prefix);
            }
            // A `long` of 2^24 or more looks like a schema id with a payload. But no real payload
            // that is so short ends in a byte whose high bit is set.
            if key.len() <= LONG_BYTES && payload.last().is_some_and(|byte| *byte >= 0x80) {
                number_lengths.insert(key.len());
            }
        }

        let choose_detection = |distinct_prefixes: usize| {
            if distinct_prefixes <= MAX_SCHEMA_IDS {
                PrefixDetection::Strict
            } else {
                PrefixDetection::Disabled
            }
        };
        Self {
            key_set,
            detection_for_longs: choose_detection(long_prefixes.len()),
            detection_for_others: choose_detection(other_prefixes.len()),
            number_lengths,
        }
    }

    /// Returns the topic's keys with their forms, except for empty and very long keys.
    pub(super) fn classify_keys(&self) -> impl Iterator<Item = (KeyForm, ObservedKey<'a>)> {
        self.key_set
            .iter()
            .filter(|(bytes, _)| (1..=MAX_CLASSIFIED_KEY_BYTES).contains(&bytes.len()))
            .map(move |(bytes, occurrences)| {
                let form = KeyForm::detect(bytes, self.detection_for_length(bytes.len()));
                (form, ObservedKey { bytes, occurrences })
            })
    }

    fn detection_for_length(&self, key_length: usize) -> PrefixDetection {
        if self.number_lengths.contains(&key_length) {
            PrefixDetection::Disabled
        } else if key_length == LONG_BYTES {
            self.detection_for_longs
        } else {
            self.detection_for_others
        }
    }
}
