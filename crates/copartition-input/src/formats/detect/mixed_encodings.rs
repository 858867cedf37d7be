//! Detects inputs whose keys are written in two encodings, such as the concatenated dumps of a tool
//! that writes text and a tool that writes base64.
//!
//! Read in one encoding, the other part would look like records from a misconfigured producer.

use copartition::PartitionCount;
use copartition_analysis::{HashedForm, RuleFit};

use super::sample::{MAX_KEY_BYTES, RecordSample};
use crate::formats::field_mapping::FieldMapping;
use crate::formats::key_encoding::KeyEncoding;
use crate::formats::read_options::ReadPurpose;

/// A sampled record that has both a key and a partition.
struct SampledRecord {
    /// The key as it is written in the input.
    text: Vec<u8>,
    /// The key's bytes in the selected encoding.
    key: Vec<u8>,
    partition: u32,
}

/// Returns a second key encoding, with its fit, if a partitioner confirms that encoding for the
/// keys that are unexplained in the encoding of `mapping`. A key is *explained* if the partitioner
/// maps it to its recorded partition.
///
/// For example, this returns base64 if half of the keys are written like `user-1` and the others
/// like `dXNlci0y`. It returns `None` if one partitioner explains all keys as they are.
pub(super) fn find_second_encoding(
    mapping: &FieldMapping,
    sample: &RecordSample,
) -> Option<(KeyEncoding, RuleFit)> {
    if mapping.options.purpose != ReadPurpose::KeysAndPartitions
        || !mapping.may_guess_key_encoding()
    {
        return None;
    }

    let records = sample.key_texts(mapping).filter_map(|(text, partition)| {
        Some(SampledRecord {
            key: decode_key(mapping.key_encoding, &text)?,
            text,
            partition: partition?,
        })
    });
    let mut records: Vec<_> = records.collect();
    let changes_any_key = |encoding: &&KeyEncoding| {
        records.iter().any(|record| record.decode_differently(**encoding).is_some())
    };
    let other_encodings: Vec<_> =
        mapping.tool.key_encodings.iter().filter(changes_any_key).copied().collect();
    // Most inputs end here, before any key is hashed.
    if other_encodings.is_empty() {
        return None;
    }

    // Set aside the records that a rule explains by hashing the whole key in the selected encoding.
    // The last argument of `find` is the number of encodings tested, which scales the p-value.
    let explicit_count = mapping.options.partition_count;
    let observations: Vec<_> =
        records.iter().map(|record| (record.key.as_slice(), record.partition)).collect();
    if let Some(fit) = RuleFit::find(&observations, explicit_count, 1) {
        if fit.explains_all() {
            return None;
        }
        let max_partition = records.iter().map(|record| record.partition).max()?;
        let count = explicit_count.or(PartitionCount::new(max_partition.saturating_add(1)))?;
        records.retain(|record| {
            fit.rules.iter().all(|rule| rule.partition(&record.key, count) != record.partition)
        });
    }

    other_encodings.iter().find_map(|&encoding| {
        let keys: Vec<_> = records
            .iter()
            .filter_map(|record| Some((record.decode_differently(encoding)?, record.partition)))
            .collect();
        let observations: Vec<_> =
            keys.iter().map(|(key, partition)| (key.as_slice(), *partition)).collect();
        let fit = RuleFit::find(&observations, explicit_count, other_encodings.len())?;
        (fit.hashed_form == HashedForm::WholeKey).then_some((encoding, fit))
    })
}

impl SampledRecord {
    /// Returns the key's bytes in another encoding, if they are valid and differ from `self.key`.
    fn decode_differently(&self, encoding: KeyEncoding) -> Option<Vec<u8>> {
        decode_key(encoding, &self.text).filter(|key| *key != self.key)
    }
}

/// Decodes a key's text. Returns `None` if the key is invalid, lost (its original bytes cannot be
/// recovered) or too long to be hashed.
fn decode_key(encoding: KeyEncoding, text: &[u8]) -> Option<Vec<u8>> {
    let mut key = Vec::new();
    let is_recovered = encoding.decode_into(text, &mut key).ok()?;
    (is_recovered && key.len() <= MAX_KEY_BYTES).then_some(key)
}
