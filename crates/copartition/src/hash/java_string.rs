//! Java's `String.hashCode`: starting from 0, `31 * hash + unit` for each UTF-16 code unit.

use super::utf16::decode_like_java;

/// Hashes text like Java's `String.hashCode`, over its UTF-16 code units.
///
/// Behaviour: java.lang.String; Kafka uses this hash to find a group's coordinator.
///
/// ```
/// use copartition::hash::java_string;
///
/// assert_eq!(java_string("polygenelubricants"), 0x8000_0000);
/// assert_eq!(java_string(""), 0);
/// ```
pub fn java_string(text: &str) -> u32 {
    hash_code_units(text.encode_utf16())
}

/// Returns the `String.hashCode` of a key, after decoding it from UTF-8 as Java does.
pub(crate) fn java_string_of_bytes(key: &[u8]) -> u32 {
    hash_code_units(decode_like_java(key))
}

/// Returns the `String.hashCode` of the text with these UTF-16 code units.
pub(super) fn hash_code_units(units: impl Iterator<Item = u16>) -> u32 {
    units.fold(0, |hash: u32, unit| hash.wrapping_mul(31).wrapping_add(u32::from(unit)))
}
