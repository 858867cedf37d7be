//! Locates the values in a structured key, so that they can be put into a key of another layout.

use std::ops::Range;

use super::json_shape::text_before_payload;
use super::key_form::{KeyBody, KeyForm, STRUCT_PREFIX};
use crate::digest::digest;

/// One value of a key that is neither an object nor an array.
pub(crate) struct Field {
    /// A digest of the names and array indexes that lead to the value.
    pub(crate) path: u64,
    /// The position of the value in the key, without any quotes.
    pub(crate) range: Range<usize>,
}

/// Returns the fields of a JSON key or of Connect's `Struct{...}`, in the key's order. Other keys
/// have none. Of Connect's envelope, only the payload counts.
pub(crate) fn find_fields(key: &[u8], form: KeyForm) -> Vec<Field> {
    match form.body {
        KeyBody::Json(_) => scan_json(key, key.len() - form.payload(key).len()),
        KeyBody::Envelope(_) => scan_json(key, text_before_payload(key).map_or(0, <[u8]>::len)),
        KeyBody::Struct(_) => scan_struct(key),
        _ => Vec::new(),
    }
}

/// Finds the fields of the JSON that starts at `position`. Invalid JSON gives arbitrary fields.
fn scan_json(key: &[u8], mut position: usize) -> Vec<Field> {
    let mut fields: Vec<Field> = Vec::new();
    // For each open object, the digest of its current name. For each open array, its current index.
    let mut steps: Vec<u64> = Vec::new();
    while let Some(&byte) = key.get(position) {
        match byte {
            b'{' | b'[' => steps.push(0),
            b'}' | b']' => steps.truncate(steps.len().saturating_sub(1)),
            b',' => {
                if let Some(step) = steps.last_mut() {
                    *step = step.wrapping_add(1);
                }
            }
            // The preceding string was a name, not a value.
            b':' => {
                if let (Some(name), Some(step)) = (fields.pop(), steps.last_mut()) {
                    *step = key.get(name.range).map_or(0, digest);
                }
            }
            _ if byte.is_ascii_whitespace() => {}
            _ => {
                let range = find_json_value(key, position);
                position = if byte == b'"' { range.end } else { range.end - 1 };
                let path = steps.iter().fold(0_u64, |path, step| path.rotate_left(7) ^ step);
                fields.push(Field { path, range });
            }
        }
        position += 1;
    }
    fields
}

/// Returns the range of the string, number or literal that begins at `start`, without any quotes.
fn find_json_value(key: &[u8], start: usize) -> Range<usize> {
    let is_string = key.get(start) == Some(&b'"');
    let terminators: &[u8] = if is_string { b"\"" } else { b",]} \t\r\n" };
    let mut end = start + 1;
    while let Some(byte) = key.get(end)
        && !terminators.contains(byte)
    {
        end += if *byte == b'\\' { 2 } else { 1 };
    }
    start + usize::from(is_string)..end.min(key.len())
}

/// Finds the fields of a key such as `Struct{id=1,region=eu}`. A value may contain commas.
fn scan_struct(key: &[u8]) -> Vec<Field> {
    let mut fields: Vec<Field> = Vec::new();
    let mut start = STRUCT_PREFIX.len();
    for segment in key.get(start..key.len() - 1).unwrap_or_default().split(|byte| *byte == b',') {
        let end = start + segment.len();
        if let Some(name) = memchr::memchr(b'=', segment).and_then(|index| segment.get(..index)) {
            fields.push(Field { path: digest(name), range: start + name.len() + 1..end });
        } else if let Some(previous) = fields.last_mut() {
            previous.range.end = end;
        }
        start = end + 1;
    }
    fields
}
