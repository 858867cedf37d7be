//! Finds binary keys that were decoded as UTF-8, which replaces each invalid byte with U+FFFD.

use crate::key::key_form::is_text;
use crate::observed::ObservedTopic;

/// Smallest fraction of the records that must have U+FFFD, unless the keys' width proves the damage.
/// Below it, the character may belong to a few names inside Avro keys.
const MIN_DAMAGED_FRACTION: f64 = 0.05;

/// What to do about damaged keys. A copy cannot repair them, because their bytes are gone.
pub(crate) const DAMAGED_KEYS_HINT: &str = "either a producer or the dump decoded binary keys as UTF-8. \
     If this is a dump, check the topic itself with -b BROKER -t TOPIC. If the topic has these keys, make \
     each producer and relay pass keys on as bytes, and fill a new topic from the original source";

/// Counts the damaged keys of a topic.
///
/// `00 00 03 ef bf bd` among keys of four bytes is damaged. The `int` `00 ef bf bd` among them is not,
/// and neither is a name with U+FFFD among text keys.
pub(super) fn count_damaged_keys(observed: &ObservedTopic) -> usize {
    let keys = || observed.nonempty_keys().map(|(key, _)| key);
    let damaged = || keys().filter(|key| has_replacement(key));
    let Some(first) = damaged().next() else { return 0 };
    // A replacement makes a key longer, so numbers of one width have these bytes by chance.
    let is_same_number_width = |key: &[u8]| key.len() == first.len() && key.len().is_power_of_two();
    let is_repeated =
        String::from_utf8_lossy(first).matches(char::REPLACEMENT_CHARACTER).count() > 1;
    if !is_repeated && keys().all(is_same_number_width) {
        return 0;
    }
    // The other bytes of a number can be printable too, but then most keys are damaged.
    if keys().all(is_text) && damaged().count() * 2 <= keys().count() {
        return 0;
    }

    let intact_widths = || keys().filter(|key| !has_replacement(key)).map(<[u8]>::len);
    let had_fixed_width = intact_widths().next().is_some_and(|width| {
        intact_widths().all(|other| other == width)
            && damaged().any(|key| String::from_utf8_lossy(key).chars().count() == width)
    });
    let records =
        |key| observed.occurrences(key).iter().map(|seen| seen.records as f64).sum::<f64>();
    let fraction = damaged().map(records).sum::<f64>() / keys().map(records).sum::<f64>();
    if had_fixed_width || fraction >= MIN_DAMAGED_FRACTION { damaged().count() } else { 0 }
}

/// Returns whether a key is valid UTF-8 with a replacement character, as a lossy decoder leaves it.
pub(super) fn has_replacement(key: &[u8]) -> bool {
    !key.is_ascii()
        && std::str::from_utf8(key).is_ok_and(|text| text.contains(char::REPLACEMENT_CHARACTER))
}
