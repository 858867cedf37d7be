//! Events without a chosen key: the fields of a record, and how to join several into one key.

use serde_json::{Map, Value};

use super::{Batch, RecordMetadata, RecordSource};
use crate::arguments::parse_unsigned;
use crate::error::Error;

/// The default separator between the values of several fields.
pub const KEY_SEPARATOR: &str = ":";

/// Writes the values of several fields as one key, with a separator between them; `false` if one of
/// them is missing: then there is no key.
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
    for (at, value) in values.into_iter().enumerate() {
        let Some(value) = value else {
            key.truncate(start);
            return false;
        };
        if at > 0 {
            key.extend_from_slice(separator.as_bytes());
        }
        key.extend_from_slice(value);
    }
    true
}

/// A longer text is not a sensible key. Only its first bytes are kept, so that memory is bounded.
const LONGEST_VALUE: usize = 512;

/// An event with more than this has too many fields to compare them: the others are left out.
const MOST_BYTES: usize = 1 << 20;

/// Adds a field to an event. An event is written as the key of its record, so that every source of
/// records can return events.
pub fn push_event_field(event: &mut Vec<u8>, name: &[u8], value: Option<&[u8]>) {
    let value = value.map(|value| value.get(..LONGEST_VALUE).unwrap_or(value));
    if event.len() + name.len() > MOST_BYTES {
        return;
    }
    for part in [Some(name), value] {
        let length = part.map_or(MISSING, |part| part.len() as u32);
        event.extend_from_slice(&length.to_le_bytes());
        event.extend_from_slice(part.unwrap_or_default());
    }
}

/// Calls `put` with each field of a JSON object. Nested members have a dotted path; arrays are left
/// out.
pub fn for_each_json_field(
    members: &Map<String, Value>,
    put: &mut impl FnMut(&str, Option<&[u8]>),
) {
    members_of(&mut String::new(), members, put);
}

/// `path` is that of the object with a dot, and is the same afterwards.
fn members_of(
    path: &mut String,
    members: &Map<String, Value>,
    put: &mut impl FnMut(&str, Option<&[u8]>),
) {
    let parent = path.len();
    for (name, value) in members {
        path.push_str(name);
        match value {
            Value::Object(members) => {
                path.push('.');
                members_of(path, members, put);
            }
            Value::Array(_) => {}
            Value::Null => put(path, None),
            Value::String(text) => put(path, Some(text.as_bytes())),
            value => put(path, Some(value.to_string().as_bytes())),
        }
        path.truncate(parent);
    }
}

/// Reads events from JSON objects, which another source returns as its keys.
pub struct JsonEventSource<'a> {
    texts: &'a mut dyn RecordSource,
    /// The field with the number of records that an event stands for.
    weight: Option<String>,
    batch: Batch,
}

impl<'a> JsonEventSource<'a> {
    /// Reads them from `texts`.
    pub fn new(texts: &'a mut dyn RecordSource, weight: Option<String>) -> Self {
        Self { texts, weight, batch: Batch::new() }
    }

    fn event_into(&self, text: &[u8], event: &mut Vec<u8>) -> Result<u64, Error> {
        let Ok(Value::Object(members)) = serde_json::from_slice(text) else {
            let got = String::from_utf8_lossy(text);
            return Err(Error::invalid_value("event must be an object of fields", got));
        };
        let (mut weight, named) = (Ok(1), self.weight.as_deref());
        for_each_json_field(&members, &mut |name, value| match named == Some(name) {
            true => weight = value.and_then(parse_unsigned).ok_or_else(|| shown(value)),
            false => push_event_field(event, name.as_bytes(), value),
        });
        let wanted = |field| format!("weight in field {field} must be a whole number");
        weight.map_err(|got| Error::invalid_value(wanted(named.unwrap_or_default()), got))
    }
}

fn shown(value: Option<&[u8]>) -> String {
    String::from_utf8_lossy(value.unwrap_or(b"null")).into_owned()
}

impl RecordSource for JsonEventSource<'_> {
    fn name(&self) -> &str {
        self.texts.name()
    }

    fn location(&self, line: u64) -> String {
        self.texts.location(line)
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        let is_there = self.texts.read(&mut self.batch)?;
        for record in self.batch.records() {
            let weight = self.event_into(record.key.unwrap_or(b"{}"), batch.key_buffer());
            let weight =
                weight.map_err(|why| Error::in_source(&self.location(record.line), why))?;
            batch.push(true, None, weight, record.line, RecordMetadata::default());
        }
        Ok(is_there)
    }
}

/// Reads the fields of an event: each name and its value, `None` for a missing one.
pub(crate) fn event_fields(mut event: &[u8]) -> impl Iterator<Item = (&[u8], Option<&[u8]>)> {
    std::iter::from_fn(move || Some((next(&mut event)??, next(&mut event)?)))
}

const MISSING: u32 = u32::MAX;

fn next<'a>(event: &mut &'a [u8]) -> Option<Option<&'a [u8]>> {
    let (length, behind) = event.split_first_chunk()?;
    let length = u32::from_le_bytes(*length);
    let (part, rest) =
        behind.split_at_checked(if length == MISSING { 0 } else { length as usize })?;
    *event = rest;
    Some((length != MISSING).then_some(part))
}
