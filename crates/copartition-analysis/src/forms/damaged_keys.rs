//! Finds binary keys that were damaged by decoding them as UTF-8.
//!
//! A lossy decoder replaces each invalid byte with U+FFFD (`ef bf bd`). The original bytes are
//! lost, so different ids can become the same key.

use super::key_set::KeySet;
use crate::key::key_form::{has_replacement_character, is_text};
use crate::observed::KeyEstimate;

/// The smallest fraction of the records that must contain U+FFFD, unless the keys' width proves the
/// damage. Below it, the character may belong to a few names inside Avro keys.
const MIN_DAMAGED_FRACTION: f64 = 0.05;

/// The suggested fix for damaged keys. A copy cannot repair them, because their bytes are gone.
pub(crate) const DAMAGED_KEYS_HINT: &str = "either a producer or the dump decoded binary keys as UTF-8. \
     If this is a dump, check the topic itself with -b BROKER -t TOPIC. If the topic has these keys, make \
     each producer and relay pass keys on as bytes, and fill a new topic from the original source";

/// Returns the number of damaged keys, or `None` if there are no replacement characters or they
/// have another explanation.
///
/// `00 00 03 ef bf bd` among keys of four bytes is damaged. The `int` `00 ef bf bd` among them is
/// not, and neither is a name with U+FFFD among text keys.
pub(super) fn count_damaged_keys(key_set: &KeySet<'_>) -> Option<KeyEstimate> {
    let keys = || key_set.sampled_keys().map(|(key, _)| key).filter(|key| !key.is_empty());
    let suspects = || keys().filter(|key| has_replacement_character(key));
    let first_suspect = suspects().next()?;
    let weight = |key: &[u8]| 1.0 / key_set.sampling_rate(key);
    let suspect_count: f64 = suspects().map(weight).sum();

    // A replacement makes a key longer. So if all keys have one integer width, the three bytes are
    // there by chance, unless the first suspect has them more than once.
    let width = first_suspect.len();
    let replacements =
        String::from_utf8_lossy(first_suspect).matches(char::REPLACEMENT_CHARACTER).count();
    if replacements <= 1 && width.is_power_of_two() && keys().all(|key| key.len() == width) {
        return None;
    }
    // Text keys may contain U+FFFD. Damaged numbers can be entirely printable too, but then most
    // keys are suspects.
    if keys().all(is_text) && suspect_count * 2.0 <= keys().map(weight).sum() {
        return None;
    }

    // The damage is proven if all intact keys have one width, and a suspect has that many
    // characters.
    let intact_widths = || keys().filter(|key| !has_replacement_character(key)).map(<[u8]>::len);
    let had_fixed_width = intact_widths().next().is_some_and(|width| {
        intact_widths().all(|other| other == width)
            && suspects().any(|key| String::from_utf8_lossy(key).chars().count() == width)
    });
    let count_records = |key| -> f64 {
        let records = key_set.occurrences(key).iter().map(|occurrence| occurrence.records as f64);
        weight(key) * records.sum::<f64>()
    };
    let fraction =
        suspects().map(count_records).sum::<f64>() / keys().map(count_records).sum::<f64>();
    let count = suspect_count as usize;
    (had_fixed_width || fraction >= MIN_DAMAGED_FRACTION)
        .then(|| KeyEstimate { count, is_estimate: count > suspects().count() })
}
