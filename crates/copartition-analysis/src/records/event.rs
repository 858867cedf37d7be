//! Events, the input of `choose-key`: records that have named fields, but no key yet.
//!
//! An event travels through a [`Batch`] encoded as its record's key, so that any [`RecordSource`]
//! can return events. [`push_event_field`] encodes a field, and `event_fields` decodes them all.
//! Each field is its name and then its value, and both are a little-endian `u32` length followed by
//! that many bytes. [`join_key`] builds a key from the values of several fields.

use copartition::key::KeyFormat;
use serde_json::{Map, Value};

use super::{Batch, RecordMetadata, RecordSource};
use crate::arguments::parse_unsigned;
use crate::digest::digest;
use crate::error::Error;

/// The length to which a field's value is truncated, which bounds memory. A longer value would not
/// be a sensible key.
const MAX_VALUE_BYTES: usize = 512;

/// The size of an encoded event beyond which its further fields are dropped.
const MAX_EVENT_BYTES: usize = 1 << 20;

/// The encoded length that stands for a null value.
const NULL_LENGTH: u32 = u32::MAX;

/// The only field of an object that stands for bytes, which JSON lacks. Its value is their hex. The
/// Python and Node.js packages write such objects, and the NUL keeps them apart from users' fields.
const BYTES_TAG: &str = "\0hex";

/// The default separator between the values of a key that is made of several fields.
pub const KEY_SEPARATOR: &str = ":";

/// Appends the values of several fields to `key`, with a separator between them.
///
/// If a value is missing, the record has no key: this returns `false` and leaves `key` unchanged.
///
/// ```
/// use copartition_analysis::records::join_key;
///
/// let mut key = Vec::new();
/// assert!(join_key([Some(&b"acme"[..]), Some(b"42")], ":", &mut key));
/// assert_eq!(key, b"acme:42");
/// ```
pub fn join_key<'a>(
    values: impl IntoIterator<Item = Option<&'a [u8]>>,
    separator: &str,
    key: &mut Vec<u8>,
) -> bool {
    let start = key.len();
    for (index, value) in values.into_iter().enumerate() {
        let Some(value) = value else {
            key.truncate(start);
            return false;
        };
        if index > 0 {
            key.extend_from_slice(separator.as_bytes());
        }
        key.extend_from_slice(value);
    }
    true
}

/// Appends a field to the encoded event that begins at the byte offset `start` of `buffer`. A
/// `value` of `None` is a null.
///
/// A long value is truncated, and gets its digest as a suffix so that distinct values stay
/// distinct. The field is dropped if the event is already very large.
pub fn push_event_field(buffer: &mut Vec<u8>, start: usize, name: &[u8], value: Option<&[u8]>) {
    if buffer.len() - start + name.len() > MAX_EVENT_BYTES {
        return;
    }
    push_length_prefixed(buffer, Some(name));
    if let Some(value) = value
        && let Some((prefix, [_, ..])) = value.split_at_checked(MAX_VALUE_BYTES)
    {
        let suffix = format!("...{:016x}", digest(value));
        push_length_prefixed(buffer, Some(&[prefix, suffix.as_bytes()].concat()));
    } else {
        push_length_prefixed(buffer, value);
    }
}

fn push_length_prefixed(event: &mut Vec<u8>, bytes: Option<&[u8]>) {
    let length = bytes.map_or(NULL_LENGTH, |bytes| bytes.len() as u32);
    event.extend_from_slice(&length.to_le_bytes());
    event.extend_from_slice(bytes.unwrap_or_default());
}

/// Decodes an event into the name and the value of each field. A value of `None` is a null.
pub(crate) fn event_fields(event: &[u8]) -> impl Iterator<Item = (&[u8], Option<&[u8]>)> {
    let mut remaining = event;
    std::iter::from_fn(move || {
        let (name, after_name) = split_length_prefixed(remaining)?;
        let (value, after_value) = split_length_prefixed(after_name)?;
        remaining = after_value;
        Some((name?, value))
    })
}

/// Decodes the name or value at the start of `encoded`, and returns it with the bytes that follow.
/// Returns `None` at the end of the event.
fn split_length_prefixed(encoded: &[u8]) -> Option<(Option<&[u8]>, &[u8])> {
    let (length, rest) = encoded.split_first_chunk()?;
    match u32::from_le_bytes(*length) {
        NULL_LENGTH => Some((None, rest)),
        length => {
            let (bytes, rest) = rest.split_at_checked(length as usize)?;
            Some((Some(bytes), rest))
        }
    }
}

/// Calls `visit` with the name and the value of each field of a JSON object.
///
/// A nested field is named by its dotted path, such as `user.id`. A null is passed as `None`, and
/// arrays are skipped.
pub fn for_each_json_field(
    object: &Map<String, Value>,
    visit: &mut impl FnMut(&str, Option<&[u8]>),
) {
    visit_json_fields(&mut String::new(), object, visit);
}

/// Visits the fields of an object recursively. `path` is the object's own path with a trailing dot,
/// or empty at the top level. It is restored before returning.
fn visit_json_fields(
    path: &mut String,
    object: &Map<String, Value>,
    visit: &mut impl FnMut(&str, Option<&[u8]>),
) {
    let parent_len = path.len();
    for (name, value) in object {
        path.push_str(name);
        match value {
            Value::Object(nested) => {
                if let Some(bytes) = decode_tagged_bytes(nested) {
                    visit(path, Some(&bytes));
                } else {
                    path.push('.');
                    visit_json_fields(path, nested, visit);
                }
            }
            Value::Array(_) => {}
            Value::Null => visit(path, None),
            Value::String(text) => visit(path, Some(text.as_bytes())),
            value => visit(path, Some(value.to_string().as_bytes())),
        }
        path.truncate(parent_len);
    }
}

/// Returns the bytes that an object stands for, if it has the field [`BYTES_TAG`].
fn decode_tagged_bytes(object: &Map<String, Value>) -> Option<Vec<u8>> {
    let hex = object.get(BYTES_TAG)?.as_str()?;
    let mut bytes = Vec::new();
    KeyFormat::Hex.encode(hex.as_bytes(), &mut bytes).ok()?;
    Some(bytes)
}

/// A source of events that wraps another source, whose keys are the texts of JSON objects.
pub struct JsonEventSource<'a> {
    json_source: &'a mut dyn RecordSource,
    /// The name of the field that has the number of records that an event stands for.
    weight_field: Option<String>,
    /// The line of the first event, once one was read.
    first_line: Option<u64>,
    /// Whether any event had the field `weight_field`.
    has_seen_weight: bool,
    /// The buffer for the records of `json_source`.
    json_batch: Batch,
}

impl<'a> JsonEventSource<'a> {
    /// Wraps a source of JSON texts. `weight_field` names the field that has each event's weight.
    /// An event without it counts once, but reading fails at the end if no event had it.
    pub fn new(json_source: &'a mut dyn RecordSource, weight_field: Option<String>) -> Self {
        Self {
            json_source,
            weight_field,
            first_line: None,
            has_seen_weight: false,
            json_batch: Batch::new(),
        }
    }

    /// Appends the fields of a JSON object to `event`, and returns the event's weight if it has one.
    fn encode_event(&self, json: &[u8], event: &mut Vec<u8>) -> Result<Option<u64>, Error> {
        let Ok(Value::Object(object)) = serde_json::from_slice(json) else {
            let text = String::from_utf8_lossy(json);
            return Err(Error::invalid_value("event must be an object of fields", text));
        };

        if object.contains_key(BYTES_TAG) {
            return Err(Error::new("event must be an object of fields, got bytes"));
        }

        let start = event.len();
        let mut weight = Ok(None);
        for_each_json_field(&object, &mut |name, value| {
            if self.weight_field.as_deref() == Some(name) {
                weight = parse_weight(name, value).map(Some);
            } else {
                push_event_field(event, start, name.as_bytes(), value);
            }
        });
        weight
    }
}

fn parse_weight(field: &str, value: Option<&[u8]>) -> Result<u64, Error> {
    value.and_then(parse_unsigned).ok_or_else(|| {
        let text = String::from_utf8_lossy(value.unwrap_or(b"null"));
        invalid_weight_error(field, &text)
    })
}

fn invalid_weight_error(field: &str, actual: &str) -> Error {
    let requirement = format!("weight in field {field} must be an integer from 0 to {}", u64::MAX);
    Error::invalid_value(requirement, actual)
}

impl RecordSource for JsonEventSource<'_> {
    fn name(&self) -> &str {
        self.json_source.name()
    }

    fn location(&self, line: u64) -> String {
        self.json_source.location(line)
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        let has_more = self.json_source.read(&mut self.json_batch)?;
        for record in self.json_batch.records() {
            let weight = self
                .encode_event(record.key.unwrap_or(b"{}"), batch.key_buffer())
                .map_err(|error| Error::in_source(&self.location(record.line), error))?;
            self.first_line.get_or_insert(record.line);
            self.has_seen_weight |= weight.is_some();
            // The encoded event is the record's key, which is never null. It has no partition.
            batch.push(true, None, weight.unwrap_or(1), record.line, RecordMetadata::default());
        }

        if !has_more
            && !self.has_seen_weight
            && let (Some(field), Some(line)) = (&self.weight_field, self.first_line)
        {
            return Err(Error::in_source(
                &self.location(line),
                invalid_weight_error(field, "no such field"),
            ));
        }
        Ok(has_more)
    }
}
