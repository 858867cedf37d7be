//! Expands a candidate format into one variant per plausible key encoding.
//!
//! The text `dXNlcg==` in a dump may be the key itself, or the base64 of `user`. Spaces around a
//! key may be padding, or part of the key. Each choice yields different bytes, and `selection`
//! checks which bytes a partitioner confirms.
//!
//! A candidate is *declared* if the input or the user names its fields, and *guessed* otherwise.
//! Its `flags` are the CLI options that an error suggests for selecting it.

use std::collections::HashSet;

use copartition::key::KeyFormat;

use super::candidate_format::{CandidateBasis, CandidateFormat};
use super::sample::{RecordSample, SampledKeys};
use super::suggested_flags::SuggestedFlags;
use crate::formats::dump_tools::{HEX_IN_BRACKETS, ToolId};
use crate::formats::field_mapping::{FieldMapping, KeySource};
use crate::formats::key_encoding::KeyEncoding;
use crate::formats::key_notation::{DOUBLE_QUOTED, SINGLE_QUOTED};
use crate::formats::row::{KEY_SLOT, PARTITION_SLOT};

/// A candidate format together with the keys that it reads from the input's head.
#[derive(Clone)]
pub(super) struct SampledCandidate {
    pub(super) candidate: CandidateFormat,
    pub(super) keys: SampledKeys,
    /// The number of sampled records, including those without a key.
    pub(super) record_count: usize,
    /// Whether the head contains a line that the candidate rejects.
    pub(super) is_malformed: bool,
}

/// Keys are written as they are.
pub(super) const TEXT: KeyEncoding = KeyEncoding::Format(KeyFormat::Utf8);

/// Keys are written in base64.
pub(super) const BASE64: KeyEncoding = KeyEncoding::Format(KeyFormat::Base64);

/// Minimum number of distinct keys from which the lack of `+`, `/` and `=` counts as evidence
/// against base64. A lower value makes plain text the default for smaller samples.
const MIN_KEYS_TO_DOUBT_BASE64: usize = 30;

/// Returns a variant of `candidate` for each combination of key encoding and padding that yields
/// different keys for the sample. The default variant comes first, and the result is never empty.
/// With `--exact-bytes`, the list ends at the plain text variant.
pub(super) fn expand_key_encodings(
    candidate: &CandidateFormat,
    sample: &RecordSample,
) -> Vec<SampledCandidate> {
    let with_keys = |candidate, keys| SampledCandidate {
        candidate,
        keys,
        record_count: sample.len(),
        is_malformed: sample.is_malformed,
    };
    if !matches!(candidate.mapping.key_source, KeySource::KeySlot) {
        return vec![with_keys(candidate.clone(), SampledKeys::new())];
    }

    let FieldMapping { options, tool, has_padded_keys, .. } = &candidate.mapping;
    let encodings = list_key_encodings(candidate, sample);
    let combinations = [*has_padded_keys, !has_padded_keys]
        .into_iter()
        .flat_map(|is_padded| encodings.iter().map(move |encoding| (is_padded, *encoding)));

    let mut variants = Vec::<SampledCandidate>::new();
    for (is_padded, encoding) in combinations {
        let mapping = FieldMapping {
            key_encoding: encoding,
            has_padded_keys: is_padded,
            ..candidate.mapping.clone()
        };
        let Some(keys) = sample.decoded_keys(&mapping) else { continue };
        // A sample without keys is no evidence that keys are written in brackets.
        let is_unfounded = keys.is_empty() && encoding == HEX_IN_BRACKETS;
        if is_unfounded || variants.iter().any(|other| other.keys == keys) {
            continue;
        }

        // Only the default variant of a declared candidate remains declared. Field names as generic
        // as the REST proxy's (`key`, `value`, `topic` and so on) do not prove base64, so in that
        // case even the default is a guess, unless the sample has no keys.
        let is_decoding_guessed =
            tool.has_generic_field_names && encoding == BASE64 && encodings.len() > 1;
        let is_default = variants.is_empty() && (!is_decoding_guessed || keys.is_empty());
        let basis = match candidate.basis {
            CandidateBasis::Declared if !is_default => CandidateBasis::Guessed,
            basis => basis,
        };

        // No flag changes the padding, so a variant with other padding cannot be suggested.
        let flags = if is_padded == *has_padded_keys {
            suggest_flags(candidate, encoding, &encodings, variants.is_empty())
        } else {
            None
        };

        // A variant of a declared candidate has the same fields, so they are not in doubt.
        let has_unambiguous_fields =
            candidate.has_unambiguous_fields || candidate.basis == CandidateBasis::Declared;
        variants.push(with_keys(
            CandidateFormat { mapping, basis, flags, has_unambiguous_fields, ..candidate.clone() },
            keys,
        ));

        // With `--exact-bytes`, the text is the key, so no less likely variant is tried after it.
        if options.exact_bytes && encoding == TEXT {
            break;
        }
    }

    if variants.is_empty() {
        // No encoding fits every key. Reading the input will report the offending key.
        variants.push(with_keys(candidate.clone(), SampledKeys::new()));
    }
    variants
}

/// Returns the CLI flags that select `candidate` with the key encoding `encoding`, or `None` if
/// there are none to suggest. `encodings` are all plausible encodings, most likely first.
///
/// The first variant needs only the candidate's own flags, unless it is base64. Many keys can be
/// decoded by coincidence, so `--key-format` is added only if base64 is the most likely encoding.
fn suggest_flags(
    candidate: &CandidateFormat,
    encoding: KeyEncoding,
    encodings: &[KeyEncoding],
    is_first_variant: bool,
) -> Option<SuggestedFlags> {
    let flags = candidate.flags.clone()?;
    if encodings.len() == 1 || (is_first_variant && encoding != BASE64) {
        return Some(flags);
    }
    match encoding {
        KeyEncoding::Format(format) if encodings.first() == Some(&BASE64) => {
            Some(SuggestedFlags { key_format: Some(format), ..flags })
        }
        _ => None,
    }
}

/// Returns the encodings in which a candidate's keys may be written, most likely first.
fn list_key_encodings(candidate: &CandidateFormat, sample: &RecordSample) -> Vec<KeyEncoding> {
    let mapping = &candidate.mapping;
    if !mapping.may_guess_key_encoding() {
        return vec![mapping.key_encoding];
    }

    let mut encodings = mapping.tool.key_encodings.to_vec();
    if mapping.tool.has_generic_field_names && is_base64_coincidental(mapping, sample) {
        // The sort is stable, so this only moves plain text to the front.
        encodings.sort_by_key(|encoding| *encoding != TEXT);
    }

    // If a table quotes its column names, or is printed for people, then single quotes around its
    // keys were probably added too.
    let may_add_quotes = mapping.tool.id == ToolId::PrintedTable
        || mapping.field_name(KEY_SLOT).is_some_and(|name| name.starts_with('\''));
    let has_quotes = || sample.key_texts(mapping).any(|(text, _)| text.starts_with(b"'"));
    if may_add_quotes
        && mapping.has_slot(PARTITION_SLOT)
        && !mapping.options.exact_bytes
        && has_quotes()
    {
        encodings.sort_by_key(|encoding| *encoding != KeyEncoding::Notation(&SINGLE_QUOTED));
    }

    // If the key's boundaries are a guess, the program that printed it may have added quotes.
    if candidate.basis == CandidateBasis::Guessed {
        encodings.push(KeyEncoding::Notation(&DOUBLE_QUOTED));
    }
    encodings
}

/// Returns whether the keys are probably plain text, even if they happen to be valid base64.
///
/// `user1234` is such a key: it is alphanumeric, and decodes to neither text nor a small integer
/// (which starts with a zero byte). `dXNlcjEy` is not, since it decodes to `user12`. There must
/// also be enough keys, or a value that is not base64: a tool that encodes keys encodes values too.
fn is_base64_coincidental(mapping: &FieldMapping, sample: &RecordSample) -> bool {
    let texts: HashSet<_> = sample.key_texts(mapping).map(|(text, _)| text).collect();
    let decodes_to_plausible_key = |text: &Vec<u8>| {
        let mut key = Vec::new();
        BASE64.decode_into(text, &mut key).is_ok()
            && (key.starts_with(&[0]) || str::from_utf8(&key).is_ok())
    };
    (sample.has_non_base64_value || texts.len() >= MIN_KEYS_TO_DOUBT_BASE64)
        && texts.iter().flatten().all(u8::is_ascii_alphanumeric)
        && !texts.iter().all(decodes_to_plausible_key)
}
