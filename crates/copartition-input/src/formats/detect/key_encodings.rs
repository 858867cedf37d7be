//! Lists the ways in which the key's field may stand for its bytes: as text or encoded, padded or not.

use std::collections::HashSet;

use copartition::key::KeyFormat;

use super::candidate_format::{CandidateBasis, CandidateFormat};
use super::sample::{RecordSample, SampledKeys};
use super::suggested_flags::SuggestedFlags;
use crate::formats::dump_tools::{self, HEX_IN_BRACKETS};
use crate::formats::field_mapping::{FieldMapping, KeySource};
use crate::formats::key_encoding::KeyEncoding;
use crate::formats::key_notation::{DOUBLE_QUOTED, SINGLE_QUOTED};
use crate::formats::row::{KEY_SLOT, PARTITION_SLOT};

/// A reading with the keys that it gives for the sample.
#[derive(Clone)]
pub(super) struct SampledCandidate {
    pub(super) candidate: CandidateFormat,
    pub(super) keys: SampledKeys,
    /// How many records the sample has, also without a key.
    pub(super) record_count: usize,
    /// Whether the sample has a line that the reading refuses.
    pub(super) is_malformed: bool,
}

const TEXT: KeyEncoding = KeyEncoding::Format(KeyFormat::Utf8);
pub(super) const BASE64: KeyEncoding = KeyEncoding::Format(KeyFormat::Base64);

/// Returns a reading in each spelling that gives other keys for the sample, the usual one first.
pub(super) fn expand_key_encodings(
    reading: &CandidateFormat,
    sample: &RecordSample,
) -> Vec<SampledCandidate> {
    let FieldMapping { options: fields, tool, has_padded_keys: is_padded, .. } = &reading.mapping;
    let spelled = |reading, keys| SampledCandidate {
        candidate: reading,
        keys,
        record_count: sample.len(),
        is_malformed: sample.is_malformed,
    };
    if !matches!(reading.mapping.key_source, KeySource::KeySlot) {
        return vec![spelled(reading.clone(), SampledKeys::new())];
    }
    let texts = texts(reading, sample);
    let mut all = Vec::<SampledCandidate>::new();
    for (pads, text) in
        [*is_padded, !is_padded].iter().flat_map(|it| texts.iter().map(move |text| (*it, *text)))
    {
        let layout =
            FieldMapping { key_encoding: text, has_padded_keys: pads, ..reading.mapping.clone() };
        let Some(keys) = sample.decoded_keys(&layout) else { continue };
        // Without a key, nothing shows that the first keys are in brackets.
        let is_unfounded = keys.is_empty() && text == HEX_IN_BRACKETS;
        if is_unfounded || all.iter().any(|other| other.keys == keys) {
            continue;
        }
        let is_decoding_guessed = tool.has_generic_field_names && text == BASE64 && texts.len() > 1;
        let is_usual = all.is_empty() && (!is_decoding_guessed || keys.is_empty());
        let basis = match reading.basis {
            CandidateBasis::Declared if !is_usual => CandidateBasis::Guessed,
            basis => basis,
        };
        let options = reading.flags.clone().and_then(|options| match text {
            _ if pads != *is_padded => None,
            _ if texts.len() == 1 || text != BASE64 && all.is_empty() => Some(options),
            // Many keys can be decoded by chance. That is only suggested for a tool that encodes keys.
            KeyEncoding::Format(format) if texts.first() == Some(&BASE64) => {
                Some(SuggestedFlags { key_format: Some(format), ..options })
            }
            _ => None,
        });
        let is_only_pair = reading.is_only_column_pair || reading.basis == CandidateBasis::Declared;
        all.push(spelled(
            CandidateFormat {
                mapping: layout,
                basis,
                flags: options,
                is_only_column_pair: is_only_pair,
                ..reading.clone()
            },
            keys,
        ));
        let is_exact = fields.exact_bytes && text == TEXT;
        if is_exact {
            break;
        }
    }
    if all.is_empty() {
        // The error about the key comes when the input is read.
        all.push(spelled(reading.clone(), SampledKeys::new()));
    }
    all
}

/// Returns the ways in which the keys of a reading may be written, the usual one first.
fn texts(reading: &CandidateFormat, sample: &RecordSample) -> Vec<KeyEncoding> {
    let layout = &reading.mapping;
    if !layout.may_guess_key_encoding() {
        return vec![layout.key_encoding];
    }
    let mut texts = layout.tool.key_encodings.to_vec();
    if layout.tool.has_generic_field_names && is_plain(layout, sample) {
        texts.sort_by_key(|text| *text != TEXT);
    }
    // A table that quotes its names, or is printed for people, has mostly added the quotes of its keys.
    let may_quote = matches!(layout.tool.key_handling, dump_tools::KeyHandling::MaybeTruncated)
        || layout.field_name(KEY_SLOT).is_some_and(|name| name.starts_with('\''));
    let has_quotes = || sample.key_texts(layout).any(|(text, _)| text.starts_with(b"'"));
    if may_quote && layout.has_slot(PARTITION_SLOT) && !layout.options.exact_bytes && has_quotes() {
        texts.sort_by_key(|text| *text != KeyEncoding::Notation(&SINGLE_QUOTED));
    }
    // Where the ends of a key are guessed, its quotes may be those of the program that printed it.
    texts.extend(
        (reading.basis == CandidateBasis::Guessed).then_some(KeyEncoding::Notation(&DOUBLE_QUOTED)),
    );
    texts
}

/// Whether keys such as `user1234` are valid base64 only by chance. Encoded keys are text or small
/// numbers, or some of them have the signs of base64. A tool that encodes keys also encodes values.
fn is_plain(layout: &FieldMapping, sample: &RecordSample) -> bool {
    const ENOUGH_KEYS: usize = 30;
    let texts: HashSet<_> = sample.key_texts(layout).map(|(text, _)| text).collect();
    let has_meaning = |text: &Vec<u8>| {
        let mut key = Vec::new();
        BASE64.decode_into(text, &mut key).is_ok()
            && (key.starts_with(&[0]) || str::from_utf8(&key).is_ok())
    };
    (sample.has_non_base64_value || texts.len() >= ENOUGH_KEYS)
        && texts.iter().flatten().all(u8::is_ascii_alphanumeric)
        && !texts.iter().all(has_meaning)
}
