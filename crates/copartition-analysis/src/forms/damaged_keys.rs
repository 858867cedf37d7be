//! Finds binary keys that were damaged by decoding them as UTF-8.
//!
//! A lossy decoder replaces each invalid byte with U+FFFD (`ef bf bd`). The original bytes are
//! lost, so different ids can become the same key.

use crate::key::key_form::is_text;
use crate::observed::ObservedTopic;

/// The smallest fraction of the records that must contain U+FFFD, unless the keys' width proves the
/// damage. Below it, the character may belong to a few names inside Avro keys.
const MIN_DAMAGED_FRACTION: f64 = 0.05;

/// The suggested fix for damaged keys. A copy cannot repair them, because their bytes are gone.
pub(crate) const DAMAGED_KEYS_HINT: &str = "either a producer or the dump decoded binary keys as UTF-8. \
     If this is a dump, check the topic itself with -b BROKER -t TOPIC. If the topic has these keys, make \
     each producer and relay pass keys on as bytes, and fill a new topic from the original source";

/// Returns the number of damaged keys, or 0 if the replacement characters have another explanation.
///
/// `00 00 03 ef bf bd` among keys of four bytes is damaged. The `int` `00 ef bf bd` among them is
/// not, and neither is a name with U+FFFD among text keys.
pub(super) fn count_damaged_keys(observed: &ObservedTopic) -> usize {
    let keys = || observed.nonempty_keys().map(|(key, _)| key);
    let suspects = || keys().filter(|key| has_replacement_character(key));
    let Some(first_suspect) = suspects().next() else { return 0 };

    // A replacement makes a key longer. So if all keys have one integer width, the three bytes are
    // there by chance, unless the first suspect has them more than once.
    let width = first_suspect.len();
    let replacements =
        String::from_utf8_lossy(first_suspect).matches(char::REPLACEMENT_CHARACTER).count();
    if replacements <= 1 && width.is_power_of_two() && keys().all(|key| key.len() == width) {
        return 0;
    }
    // Text keys may contain U+FFFD. Damaged numbers can be entirely printable too, but then most
    // keys are suspects.
    if keys().all(is_text) && suspects().count() * 2 <= keys().count() {
        return 0;
    }

    // The damage is proven if all intact keys have one width, and a suspect has that many
    // characters.
    let intact_widths = || keys().filter(|key| !has_replacement_character(key)).map(<[u8]>::len);
    let had_fixed_width = intact_widths().next().is_some_and(|width| {
        intact_widths().all(|other| other == width)
            && suspects().any(|key| String::from_utf8_lossy(key).chars().count() == width)
    });
    let count_records = |key| -> f64 {
        observed.occurrences(key).iter().map(|occurrence| occurrence.records as f64).sum()
    };
    let fraction =
        suspects().map(count_records).sum::<f64>() / keys().map(count_records).sum::<f64>();
    if had_fixed_width || fraction >= MIN_DAMAGED_FRACTION { suspects().count() } else { 0 }
}

/// Returns whether a key is valid UTF-8 that contains U+FFFD, as a lossy decoder leaves it.
pub(super) fn has_replacement_character(key: &[u8]) -> bool {
    !key.is_ascii()
        && std::str::from_utf8(key).is_ok_and(|text| text.contains(char::REPLACEMENT_CHARACTER))
}
