//! Recognizes and normalizes UUIDs in keys.
//!
//! One UUID can be written in upper or lower case, with or without hyphens, or as 16 bytes in two
//! byte orders. Kafka treats each of these as a different key.

use std::ops::Range;

/// The length of a UUID's text with its four hyphens.
const HYPHENATED_UUID_LEN: usize = 36;

/// The length of a UUID's text without hyphens.
pub(super) const HEX_UUID_LEN: usize = 32;

/// The position of the first hyphen in a UUID's text.
const FIRST_HYPHEN: usize = 8;

/// Returns whether `text` is a UUID without hyphens, which is 32 hexadecimal digits.
pub(super) fn is_hex_uuid(text: &[u8]) -> bool {
    text.len() == HEX_UUID_LEN && text.iter().all(u8::is_ascii_hexdigit)
}

/// Returns the version of a UUID, from 1 to 8, or `None` if its version or variant bits are not
/// those of RFC 9562.
pub(crate) fn uuid_version(uuid: &[u8; 16]) -> Option<u8> {
    let version = uuid[6] >> 4;
    let has_standard_variant = uuid[8] >> 6 == 0b10;
    (has_standard_variant && (1..=8).contains(&version)).then_some(version)
}

/// Returns the byte ranges of the UUIDs in a text. A UUID without hyphens counts only if it is the
/// entire text.
pub(super) fn find_uuids(text: &[u8]) -> impl Iterator<Item = Range<usize>> {
    let possible_starts = 0..text.len().saturating_sub(HYPHENATED_UUID_LEN - 1);
    let hyphenated = possible_starts
        // Checking one hyphen first rejects most positions cheaply.
        .filter(|start| text.get(start + FIRST_HYPHEN) == Some(&b'-'))
        .map(|start| start..start + HYPHENATED_UUID_LEN)
        .filter(move |range| text.get(range.clone()).is_some_and(is_hyphenated_uuid));
    hyphenated.chain(is_hex_uuid(text).then_some(0..HEX_UUID_LEN))
}

/// Returns whether a text of [`HYPHENATED_UUID_LEN`] bytes has the 8-4-4-4-12 layout of a UUID.
fn is_hyphenated_uuid(text: &[u8]) -> bool {
    text.iter().enumerate().all(|(position, byte)| match position {
        8 | 13 | 18 | 23 => *byte == b'-',
        _ => byte.is_ascii_hexdigit(),
    })
}

/// Returns a copy of a key in which every UUID is in lower case.
pub(super) fn with_lowercase_uuids(key: &[u8]) -> Vec<u8> {
    let mut normalized = key.to_vec();
    for range in find_uuids(key) {
        if let Some(uuid) = normalized.get_mut(range) {
            uuid.make_ascii_lowercase();
        }
    }
    normalized
}

/// Converts a UUID between the standard byte order and that of .NET's `Guid.ToByteArray()`, whose
/// first three groups are little-endian. The conversion is its own inverse.
pub(crate) const fn swap_guid_byte_order(uuid: [u8; 16]) -> [u8; 16] {
    let [a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p] = uuid;
    [d, c, b, a, f, e, h, g, i, j, k, l, m, n, o, p]
}
