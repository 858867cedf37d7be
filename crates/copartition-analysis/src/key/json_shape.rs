//! Compares how JSON keys are formatted, regardless of their values.
//!
//! `{"id":1}` and `{"id": 1}` mean the same, but are different keys to Kafka. The *shape* of a JSON
//! text is everything except its values: field names and their order, whitespace, which values are
//! quoted, and whether there are escapes. Keys from one serializer share a shape, so `key_form`
//! uses it to tell serializers apart.
//!
//! This runs for every distinct key, so it scans the bytes instead of parsing the JSON.

use std::cmp::Ordering;

use crate::digest::digest;

const FNV_PRIME: u64 = 0x0100_0000_01b3;

/// Returns a digest of a JSON text's shape.
///
/// `{"id":1}` and `{"id":22}` have the same digest. `{"id": 1}` and `{"id":"1"}` each have another.
pub(super) fn shape_digest(json: &[u8]) -> u64 {
    let mut state = 1;
    let mut has_escapes = false;
    // A string may be a field name or a value, which is known only once the next delimiter is seen.
    // So every string is mixed in, and the state is rolled back to this if it was a value.
    let mut state_before_string = None;

    let mut bytes = json.iter().copied();
    while let Some(byte) = bytes.next() {
        match byte {
            b'"' => {
                state = mix_byte(state, byte);
                state_before_string = Some(state);
                while let Some(byte) = bytes.next()
                    && byte != b'"'
                {
                    if byte == b'\\' {
                        // Skip the escaped character, which may be a quote.
                        has_escapes = true;
                        bytes.next();
                    }
                    state = mix_byte(state, byte);
                }
            }
            // The preceding string was a field name, so it stays in the digest.
            b':' => {
                state = mix_byte(state, byte);
                state_before_string = None;
            }
            // A preceding string was a value, so it is removed from the digest.
            b',' | b'}' | b']' => {
                state = mix_byte(state_before_string.take().unwrap_or(state), byte)
            }
            b'{' | b'[' | b' ' | b'\n' | b'\r' | b'\t' => state = mix_byte(state, byte),
            // Numbers, booleans and nulls are values.
            _ => {}
        }
    }
    mix_byte(state, has_escapes.into())
}

/// Returns whether two results of [`shape_digest`] differ only in whether there are escapes. That
/// flag is mixed in last, where it changes the state by one before the multiplication.
pub(crate) fn shapes_differ_only_in_escapes(one: u64, other: u64) -> bool {
    [one.wrapping_sub(other), other.wrapping_sub(one)].contains(&FNV_PRIME)
}

/// Performs one step of the FNV-1a hash.
fn mix_byte(state: u64, byte: u8) -> u64 {
    (state ^ u64::from(byte)).wrapping_mul(FNV_PRIME)
}

/// Returns whether a JSON text is the envelope that Kafka Connect's `JsonConverter` writes.
///
/// It accepts `{"schema":{...},"payload":1}`, and rejects a text that starts with another field or
/// has no payload.
pub(super) fn is_envelope(json: &[u8]) -> bool {
    let [_opening_brace, fields @ ..] = json else { return false };
    let first_field = fields.trim_ascii_start();
    first_field.starts_with(b"\"schema\"") && text_before_payload(json).is_some()
}

/// Returns a digest of the schema in a Kafka Connect envelope.
pub(super) fn envelope_schema_digest(envelope: &[u8]) -> u64 {
    text_before_payload(envelope).map_or(0, digest)
}

pub(super) fn text_before_payload(envelope: &[u8]) -> Option<&[u8]> {
    envelope.get(..memchr::memmem::rfind(envelope, b"\"payload\"")?)
}

/// Describes how a JSON key differs from another one that identifies the same entity, such as
/// `as JSON with spaces`. Only the first difference found is named.
pub(super) fn describe_json_difference(key: &[u8], other_key: &[u8]) -> &'static str {
    let CountComparison { colons, spaces, escapes, quotes } = CountComparison::new(key, other_key);
    let comparisons = [
        (colons, "as JSON with fewer members", "as JSON with more members"),
        (spaces, "as JSON without spaces", "as JSON with spaces"),
        (escapes, "as JSON without escapes", "as JSON with escapes"),
        (quotes, "as JSON with a number", "as JSON with a number in quotes"),
        (key.cmp(other_key), "as JSON with one order of members", "as JSON with another order"),
    ];
    for (ordering, if_less, if_greater) in comparisons {
        match ordering {
            Ordering::Less => return if_less,
            Ordering::Greater => return if_greater,
            Ordering::Equal => {}
        }
    }
    "as JSON"
}

/// Returns whether [`describe_json_difference`] tells two keys apart by their escapes.
pub(crate) fn differ_in_escapes(key: &[u8], other_key: &[u8]) -> bool {
    let CountComparison { colons, spaces, escapes, .. } = CountComparison::new(key, other_key);
    colons.is_eq() && spaces.is_eq() && escapes.is_ne()
}

/// Whether one JSON key has fewer or more of each kind of character than another key.
struct CountComparison {
    colons: Ordering,
    spaces: Ordering,
    escapes: Ordering,
    quotes: Ordering,
}

impl CountComparison {
    fn new(key: &[u8], other_key: &[u8]) -> Self {
        let compare_counts = |is_counted: fn(&u8) -> bool| {
            let count = |json: &[u8]| json.iter().filter(|byte| is_counted(byte)).count();
            count(key).cmp(&count(other_key))
        };
        Self {
            colons: compare_counts(|byte| *byte == b':'),
            spaces: compare_counts(u8::is_ascii_whitespace),
            escapes: compare_counts(|byte| *byte == b'\\'),
            quotes: compare_counts(|byte| *byte == b'"'),
        }
    }
}
