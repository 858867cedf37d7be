//! Assigns a form to each key of a topic, using the other keys as context.
//!
//! A single key is ambiguous: a large `long` starts with the same bytes as a schema id prefix. But
//! most topics have only a few schemas, so many different "schema ids" need further evidence.

use std::collections::BTreeSet;

use super::group::ObservedKey;
use crate::forms::key_set::KeySet;
use crate::key::key_form::{KeyForm, MAX_CLASSIFIED_KEY_BYTES};
use crate::key::schema_id_prefix::{PrefixDetection, SchemaIdPrefix};

/// The most distinct schema ids that a topic's keys may have without further evidence. With
/// more, the bytes are taken as the start of binary keys, unless [`PrefixSurvey::is_clear`] holds.
const MAX_UNPROVEN_SCHEMA_IDS: usize = 16;

/// The most distinct schema ids that are counted, which is the number of values of an id's last
/// byte.
const MAX_COUNTED_SCHEMA_IDS: usize = 256;

/// The percentage of the payloads that must start as a serializer's do. Half of all numbers do.
const MIN_VALID_PAYLOAD_PERCENT: usize = 90;

/// The size of a serialized `long`.
const LONG_BYTES: usize = 8;

/// Decides for which of a topic's keys a schema id prefix is recognized.
pub(super) struct FormClassifier<'a> {
    key_set: &'a KeySet<'a>,
    /// The survey of keys of [`LONG_BYTES`]. It is separate, so that `long` keys do not hide the
    /// real schema ids of other keys.
    longs: PrefixSurvey,
    /// The survey of keys of all other lengths.
    others: PrefixSurvey,
    /// The key lengths at which keys are numbers, although they start like a schema id prefix.
    number_lengths: BTreeSet<usize>,
}

impl<'a> FormClassifier<'a> {
    /// Surveys the apparent schema ids of all keys.
    pub(super) fn new(key_set: &'a KeySet<'a>) -> Self {
        let mut longs = PrefixSurvey::default();
        let mut others = PrefixSurvey::default();
        let mut number_lengths = BTreeSet::new();
        for (key, _) in key_set.iter() {
            let Some((prefix, payload)) = SchemaIdPrefix::split(key, PrefixDetection::Strict)
            else {
                continue;
            };
            let survey = if key.len() == LONG_BYTES { &mut longs } else { &mut others };
            survey.add(key, prefix, payload);
            // A `long` of 2^24 or more looks like a schema id with a payload. But no real payload
            // that is so short ends in a byte whose high bit is set.
            if key.len() <= LONG_BYTES && payload.last().is_some_and(|byte| *byte >= 0x80) {
                number_lengths.insert(key.len());
            }
        }

        Self { key_set, longs, others, number_lengths }
    }

    /// Returns whether some of the keys clearly start with schema ids.
    pub(super) fn has_clear_schema_ids(&self) -> bool {
        self.others.is_clear()
            || (self.longs.is_clear() && !self.number_lengths.contains(&LONG_BYTES))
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
            self.longs.detection()
        } else {
            self.others.detection()
        }
    }
}

/// The evidence on whether keys that start like a schema id prefix really have one.
#[derive(Default)]
struct PrefixSurvey {
    /// Up to [`MAX_COUNTED_SCHEMA_IDS`] of the prefixes.
    prefixes: BTreeSet<SchemaIdPrefix>,
    /// The last bytes of those prefixes.
    last_bytes: BTreeSet<u8>,
    keys: usize,
    /// The number of keys whose payload starts like Avro, Protobuf or JSON.
    valid_payloads: usize,
}

impl PrefixSurvey {
    fn add(&mut self, key: &[u8], prefix: SchemaIdPrefix, payload: &[u8]) {
        if self.prefixes.len() < MAX_COUNTED_SCHEMA_IDS && self.prefixes.insert(prefix) {
            self.last_bytes.extend(key.get(prefix.byte_len() - 1));
        }
        // Avro's lengths and non-negative numbers start with an even byte. So do Protobuf's message
        // indexes, and a JSON string.
        let has_valid_start = payload.first().is_some_and(|byte| byte % 2 == 0 || *byte == b'{');
        let has_random_id = prefix.numeric_id().is_some() && prefix.has_large_id();
        self.keys += 1;
        self.valid_payloads += usize::from(has_valid_start && !has_random_id);
    }

    /// Returns whether the ids vary in their last byte as a counter does, and the payloads start as
    /// a serializer's do.
    ///
    /// That holds for Avro strings with the ids 1 to 40. It does not hold for keys that start with
    /// a time as a `long`, or with a tenant's number as an `int` and then `order-`.
    fn is_clear(&self) -> bool {
        self.keys > 0
            && self.last_bytes.len() * 2 > self.prefixes.len()
            && self.valid_payloads * 100 >= self.keys * MIN_VALID_PAYLOAD_PERCENT
    }

    fn detection(&self) -> PrefixDetection {
        if self.prefixes.len() <= MAX_UNPROVEN_SCHEMA_IDS || self.is_clear() {
            PrefixDetection::Strict
        } else {
            PrefixDetection::Disabled
        }
    }
}
