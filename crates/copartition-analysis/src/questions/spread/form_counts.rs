//! Counts how many of a topic's distinct keys are text, binary numbers, timestamps and so on.
//!
//! The stability and encoding checks in `key_health` read these counts.

use std::cmp::Reverse;

use copartition::key::{Candidate, candidates};

use super::record_counts::fraction;
use super::timestamp_key::TimestampDetector;
use crate::forms::NumberRanges;
use crate::key::{KeyBody, KeyForm, PrefixDetection, uuid_version};

/// The fraction of the keys that an encoding or a UUID version needs in order to be reported.
/// Lowering it would report a few stray keys as a second encoding.
const MIN_REPORTED_FRACTION: f64 = 0.01;

/// The UUID versions that contain a timestamp.
const TIME_BASED_UUID_VERSIONS: [u8; 3] = [1, 6, 7];

/// The number of distinct keys of each kind.
#[derive(Default)]
pub(super) struct FormCounts {
    /// Whether only a sample of the topic's keys was added.
    pub(super) is_sample: bool,
    /// All keys that were added. Each is in exactly one of the next five counts.
    total: u64,
    /// Text, including JSON objects and Kafka Connect's structs.
    text: u64,
    /// JSON strings, that is text in quotes.
    quoted: u64,
    /// Keys that start with a schema id, and do not have a fixed width.
    prefixed: u64,
    /// Binary keys of 1, 2, 4, 8 or 16 bytes, which are the sizes of numbers and UUIDs.
    fixed_width: u64,
    other_binary: u64,

    /// The `fixed_width` keys that could also be read as starting with a schema id.
    fixed_width_with_prefix: u64,
    /// The `fixed_width_with_prefix` keys that have 16 bytes, like a UUID.
    uuid_sized_with_prefix: u64,
    /// The keys that look like timestamps.
    timestamps: u64,
    /// The UUIDs of each of the [`TIME_BASED_UUID_VERSIONS`].
    time_based_uuids: [u64; 3],
}

/// An encoding that some of the keys have.
pub(super) struct EncodingCount {
    pub(super) keys: u64,
    /// The words for the encoding in a report.
    pub(super) description: &'static str,
}

impl FormCounts {
    /// The largest number of keys that the caller should add, which bounds the time spent here.
    pub(super) const MAX_KEYS: usize = 10_000;

    /// Classifies and counts one distinct key. `number_ranges` describes the topic's binary
    /// numbers, so that a number whose bytes happen to be printable is not counted as text.
    pub(super) fn add(
        &mut self,
        key: &[u8],
        number_ranges: &NumberRanges,
        detector: &TimestampDetector,
    ) {
        self.total += 1;
        self.count_encoding(key, number_ranges);
        self.timestamps += u64::from(detector.is_timestamp(key));
        self.count_uuid_version(key);
    }

    fn count_encoding(&mut self, key: &[u8], number_ranges: &NumberRanges) {
        let KeyForm { schema_prefix, body } = KeyForm::detect(key, PrefixDetection::Lenient);
        let has_prefix = schema_prefix.is_some();
        let has_number_width = matches!(key.len(), 1 | 2 | 4 | 8);
        let has_uuid_width = key.len() == 16;
        let is_text = matches!(
            body,
            KeyBody::Text
                | KeyBody::UuidHex
                | KeyBody::Json(_)
                | KeyBody::Envelope(_)
                | KeyBody::Struct(_)
        );

        if !has_prefix && has_number_width && number_ranges.contains(key) {
            self.fixed_width += 1;
        } else if !has_prefix && body == KeyBody::Quoted {
            self.quoted += 1;
        } else if !has_prefix && is_text {
            self.text += 1;
        } else if has_number_width || has_uuid_width {
            // A `long` below 2^56 starts with a zero byte, as a schema id prefix does. One key
            // cannot show which it is, so `common_encodings` decides for all of them.
            self.fixed_width += 1;
            self.fixed_width_with_prefix += u64::from(has_prefix);
            self.uuid_sized_with_prefix += u64::from(has_prefix && has_uuid_width);
        } else if has_prefix {
            self.prefixed += 1;
        } else {
            self.other_binary += 1;
        }
    }

    fn count_uuid_version(&mut self, key: &[u8]) {
        let key_version = candidates(key).iter().find_map(|candidate| match candidate {
            Candidate::Uuid(bytes) | Candidate::UuidBytes(bytes) => uuid_version(bytes),
            _ => None,
        });
        for (version, count) in TIME_BASED_UUID_VERSIONS.into_iter().zip(&mut self.time_based_uuids)
        {
            *count += u64::from(key_version == Some(version));
        }
    }

    /// Returns whether no key was added.
    pub(super) fn is_empty(&self) -> bool {
        self.total == 0
    }

    /// Returns a number of keys as a fraction of all keys that were added.
    pub(super) fn fraction_of_keys(&self, keys: u64) -> f64 {
        fraction(keys, self.total)
    }

    /// Returns the fraction of the keys that look like timestamps.
    pub(super) fn timestamp_fraction(&self) -> f64 {
        self.fraction_of_keys(self.timestamps)
    }

    /// Returns the fraction of the keys that are time-based UUIDs.
    pub(super) fn time_based_uuid_fraction(&self) -> f64 {
        self.fraction_of_keys(self.time_based_uuids.iter().sum())
    }

    /// Lists the time-based UUID versions that reach [`MIN_REPORTED_FRACTION`], such as `1, 7`.
    pub(super) fn format_uuid_versions(&self) -> String {
        let versions: Vec<String> = TIME_BASED_UUID_VERSIONS
            .into_iter()
            .zip(self.time_based_uuids)
            .filter(|&(_, keys)| self.fraction_of_keys(keys) >= MIN_REPORTED_FRACTION)
            .map(|(version, _)| version.to_string())
            .collect();
        versions.join(", ")
    }

    /// Returns the encodings that have at least two keys and [`MIN_REPORTED_FRACTION`] of all
    /// keys, the most common first.
    pub(super) fn common_encodings(&self) -> Vec<EncodingCount> {
        let (prefixed, fixed_width) = if self.are_fixed_width_keys_prefixed() {
            (self.prefixed + self.fixed_width, 0)
        } else {
            (self.prefixed, self.fixed_width)
        };
        let counts = [
            (self.text, "text"),
            (self.quoted, "text in quotes (JSON)"),
            (prefixed, "binary data with a schema id (Avro, Protobuf or JSON Schema)"),
            (fixed_width, "binary numbers or UUIDs"),
            (self.other_binary, "other binary data"),
        ];

        let mut encodings: Vec<EncodingCount> = counts
            .into_iter()
            .filter(|&(keys, _)| keys > 1 && self.fraction_of_keys(keys) >= MIN_REPORTED_FRACTION)
            .map(|(keys, description)| EncodingCount { keys, description })
            .collect();
        encodings.sort_by_key(|encoding| Reverse(encoding.keys));
        encodings
    }

    /// Returns whether the keys that have the size of a number or a UUID are really payloads with a
    /// schema id.
    ///
    /// That holds if all of them may have a prefix, and the topic certainly has prefixed keys:
    /// either one of another size, or two of 16 bytes, since a random UUID rarely starts with a
    /// zero byte. It holds for prefixed keys of 7 to 9 bytes, but not for small `long`s alone.
    fn are_fixed_width_keys_prefixed(&self) -> bool {
        let has_certain_prefix = self.prefixed > 0 || self.uuid_sized_with_prefix > 1;
        self.fixed_width == self.fixed_width_with_prefix && has_certain_prefix
    }
}
