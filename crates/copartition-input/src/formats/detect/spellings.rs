//! Lists the ways in which the key's field may stand for its bytes: as text or encoded, padded or not.

use std::collections::HashSet;

use copartition::key::KeyFormat;

use super::options::Options;
use super::reading::{Basis, Reading};
use super::sample::{Keys, Sample};
use crate::formats::cell::{KEY, PARTITION};
use crate::formats::key_text::KeyText;
use crate::formats::layout::{Key, Layout};
use crate::formats::notation::{DOUBLE_QUOTED, SINGLE_QUOTED};
use crate::formats::tools::{self, HEX_IN_BRACKETS};

/// A reading with the keys that it gives for the sample.
#[derive(Clone)]
pub(super) struct Spelled {
    pub(super) reading: Reading,
    pub(super) keys: Keys,
    /// How many records the sample has, also without a key.
    pub(super) records: usize,
    /// Whether the sample has a line that the reading refuses.
    pub(super) is_malformed: bool,
}

const TEXT: KeyText = KeyText::Format(KeyFormat::Utf8);
pub(super) const BASE64: KeyText = KeyText::Format(KeyFormat::Base64);

/// Returns a reading in each spelling that gives other keys for the sample, the usual one first.
pub(super) fn of(reading: &Reading, sample: &Sample) -> Vec<Spelled> {
    let Layout { fields, tool, is_padded, .. } = &reading.layout;
    let spelled = |reading, keys| Spelled {
        reading,
        keys,
        records: sample.len(),
        is_malformed: sample.is_malformed,
    };
    if !matches!(reading.layout.key, Key::One) {
        return vec![spelled(reading.clone(), Keys::new())];
    }
    let texts = texts(reading, sample);
    let mut all = Vec::<Spelled>::new();
    for (pads, text) in
        [*is_padded, !is_padded].iter().flat_map(|it| texts.iter().map(move |text| (*it, *text)))
    {
        let layout = Layout { text, is_padded: pads, ..reading.layout.clone() };
        let Some(keys) = sample.keys(&layout) else { continue };
        // Without a key, nothing shows that the first keys are in brackets.
        let is_unfounded = keys.is_empty() && text == HEX_IN_BRACKETS;
        if is_unfounded || all.iter().any(|other| other.keys == keys) {
            continue;
        }
        let is_decoding_guessed = tool.has_common_fields && text == BASE64 && texts.len() > 1;
        let is_usual = all.is_empty() && (!is_decoding_guessed || keys.is_empty());
        let basis = match reading.basis {
            Basis::Given if !is_usual => Basis::Guessed,
            basis => basis,
        };
        let options = reading.options.clone().and_then(|options| match text {
            _ if pads != *is_padded => None,
            _ if texts.len() == 1 || text != BASE64 && all.is_empty() => Some(options),
            // Many keys can be decoded by chance. That is only suggested for a tool that encodes keys.
            KeyText::Format(format) if texts.first() == Some(&BASE64) => {
                Some(Options { key_format: Some(format), ..options })
            }
            _ => None,
        });
        let is_only_pair = reading.is_only_pair || reading.basis == Basis::Given;
        all.push(spelled(
            Reading { layout, basis, options, is_only_pair, ..reading.clone() },
            keys,
        ));
        let is_exact = fields.exact_bytes && text == TEXT;
        if is_exact {
            break;
        }
    }
    if all.is_empty() {
        // The error about the key comes when the input is read.
        all.push(spelled(reading.clone(), Keys::new()));
    }
    all
}

/// Returns the ways in which the keys of a reading may be written, the usual one first.
fn texts(reading: &Reading, sample: &Sample) -> Vec<KeyText> {
    let layout = &reading.layout;
    if !layout.may_guess_text() {
        return vec![layout.text];
    }
    let mut texts = layout.tool.texts.to_vec();
    if layout.tool.has_common_fields && is_plain(layout, sample) {
        texts.sort_by_key(|text| *text != TEXT);
    }
    // A table that quotes its names, or is printed for people, has mostly added the quotes of its keys.
    let may_quote = matches!(layout.tool.keys, tools::Keys::PerhapsCut)
        || layout.name(KEY).is_some_and(|name| name.starts_with('\''));
    let has_quotes = || sample.key_texts(layout).any(|(text, _)| text.starts_with(b"'"));
    if may_quote && layout.has(PARTITION) && !layout.fields.exact_bytes && has_quotes() {
        texts.sort_by_key(|text| *text != KeyText::Written(&SINGLE_QUOTED));
    }
    // Where the ends of a key are guessed, its quotes may be those of the program that printed it.
    texts.extend((reading.basis == Basis::Guessed).then_some(KeyText::Written(&DOUBLE_QUOTED)));
    texts
}

/// Whether keys such as `user1234` are valid base64 only by chance. Encoded keys are text or small
/// numbers, or some of them have the signs of base64. A tool that encodes keys also encodes values.
fn is_plain(layout: &Layout, sample: &Sample) -> bool {
    const ENOUGH_KEYS: usize = 30;
    let texts: HashSet<_> = sample.key_texts(layout).map(|(text, _)| text).collect();
    let has_meaning = |text: &Vec<u8>| {
        let mut key = Vec::new();
        BASE64.write(text, &mut key).is_ok()
            && (key.starts_with(&[0]) || str::from_utf8(&key).is_ok())
    };
    (sample.has_plain_value || texts.len() >= ENOUGH_KEYS)
        && texts.iter().flatten().all(u8::is_ascii_alphanumeric)
        && !texts.iter().all(has_meaning)
}
