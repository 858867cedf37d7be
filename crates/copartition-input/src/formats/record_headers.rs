//! Reads the headers of Kafka records, for `--by header:NAME` and to recognize dead letters.
//!
//! A dead letter is a record that was copied to another topic after it failed. Spring for Apache
//! Kafka stores its original partition in a header, and may write it to the same partition number.
//! Kafka Connect stores its original topic.

use std::ffi::CStr;
use std::sync::LazyLock;

use base64::prelude::{BASE64_STANDARD, Engine as _};
use copartition::key::KeyFormat;
use memchr::memmem::Finder;
use serde_json::Value;

use copartition_analysis::records::{DeadLetter, LabelSource};

/// The names of the headers that were read, for the warning if the wanted one is not among them.
#[derive(Clone, Default)]
pub(super) struct SeenHeaders {
    /// Whether any record had the wanted header.
    is_found: bool,
    other_names: Vec<String>,
}

/// How many other names the warning lists. More would not fit into a line.
const MAX_LISTED_NAMES: usize = 10;
/// How many bytes of a record's headers are parsed. Longer JSON is truncated and so fails to parse,
/// and the record is treated as if it had no headers. Kafka rejects such large records by default,
/// and a parsed JSON tree takes many times the bytes of its text.
const MAX_JSON_BYTES: usize = 4 << 20;

impl SeenHeaders {
    /// Notes that a record has a header called `name`.
    pub(super) fn observe(&mut self, name: &[u8], wanted: &str) {
        self.is_found |= name == wanted.as_bytes();
        if self.is_found || self.other_names.len() == MAX_LISTED_NAMES {
            return;
        }
        let name = String::from_utf8_lossy(name);
        if !self.other_names.iter().any(|other| *other == name) {
            self.other_names.push(name.into_owned());
        }
    }

    /// Returns the value of the last header called `wanted`; `None` if there is none, or `json` is
    /// malformed. `is_base64` is whether the dump tool writes header values in base64.
    ///
    /// The header `a` with the value `1` is found in each of these forms:
    /// - `["a","1"]`: names and values alternate (`kcat -J`).
    /// - `{"a":"1"}`: one object for all headers (Kafbat UI).
    /// - `[{"a":[49]}]`: one object per header, with an array of bytes (AWS Lambda).
    /// - `[{"key":"a","value":"1"}]` (rpk, and Spark with the value in base64).
    /// - `[{"key":"a","value":{"payload":"1"}}]` (Redpanda Console).
    /// - `[{"Key":"YQ==","Value":"MQ=="}]`, with `is_base64` (kaf).
    pub(super) fn find_last_in_json(
        &mut self,
        json: &[u8],
        wanted: &str,
        is_base64: bool,
    ) -> Option<Vec<u8>> {
        let json = String::from_utf8_lossy(json.get(..MAX_JSON_BYTES).unwrap_or(json));
        let headers = match serde_json::from_str(&json).ok()? {
            Value::Array(headers) => headers,
            object => vec![object],
        };

        let mut headers = headers.iter();
        let mut found = None;
        let mut visit = |name: &[u8], value: &Value| {
            self.observe(name, wanted);
            if name == wanted.as_bytes() {
                found = Some(to_bytes(value, is_base64));
            }
        };
        while let Some(header) = headers.next() {
            let Value::Object(fields) = header else {
                // This element is a name, which is never in base64, and the next one is its value.
                visit(&to_bytes(header, false), headers.next()?);
                continue;
            };
            let value = fields.get("value").or(fields.get("Value"));
            match (fields.get("key"), fields.get("Key"), value) {
                // The object is one header only if it has nothing but `key` and an optional value.
                // With further fields, as in `{"key":"x","trace":"7"}`, `key` is a header's name.
                (Some(name), _, value) if fields.len() == 1 + usize::from(value.is_some()) => {
                    visit(&to_bytes(name, false), value.unwrap_or(&Value::Null));
                }
                // kaf prints a Go struct whose `Key` and `Value` are both bytes, which Go writes in
                // base64. The tools that write `key` have the name as text.
                (_, Some(name), Some(value)) => visit(&to_bytes(name, is_base64), value),
                _ => fields.iter().for_each(|(name, value)| visit(name.as_bytes(), value)),
            }
        }
        found
    }

    /// Returns a warning if records are grouped by a header that none of them had.
    pub(super) fn missing_header_warning(&self, group_by: Option<&LabelSource>) -> Option<String> {
        let Some(LabelSource::Header(wanted)) = group_by else { return None };
        if self.is_found {
            return None;
        }
        let available = match self.other_names.as_slice() {
            [] => "no record has headers".into(),
            [only] => format!("the only header found is {only}"),
            several => format!("headers found: {}", several.join(", ")),
        };
        Some(format!("no record has a header {wanted}; {available}"))
    }
}

/// Returns what kind of dead letter a record on `partition` is, or `None` if its headers show none.
pub(super) fn find_dead_letter_mark(
    json: &[u8],
    partition: u32,
    is_base64: bool,
) -> Option<DeadLetter> {
    if !may_have_dead_letter_header(json, is_base64) {
        return None;
    }

    // The header is a big-endian integer, which the dump tool may have converted to text lossily.
    let expected = partition.to_be_bytes();
    let is_same = |value: Vec<u8>| {
        value == expected || value == String::from_utf8_lossy(&expected).as_bytes()
    };
    let value = |name: &CStr| {
        SeenHeaders::default().find_last_in_json(json, name.to_str().ok()?, is_base64)
    };
    match DeadLetter::SOURCE_PARTITION_HEADERS.into_iter().filter_map(value).map(is_same).max() {
        Some(is_on_source_partition) => Some(DeadLetter::from_spring(is_on_source_partition)),
        None => value(DeadLetter::CONNECT_HEADER).map(|_| DeadLetter::FromConnect),
    }
}

/// Returns whether `json` may contain the name of a dead letter's header, as text or, with
/// `is_base64`, in base64. This search avoids parsing the headers of most records.
fn may_have_dead_letter_header(json: &[u8], is_base64: bool) -> bool {
    static TEXTS: LazyLock<[Finder<'_>; 2]> = LazyLock::new(|| {
        [Finder::new("original-partition"), Finder::new(DeadLetter::CONNECT_HEADER.to_bytes())]
    });
    static BASE64_NAMES: LazyLock<[Finder<'_>; 3]> = LazyLock::new(|| {
        let [dead_letter, retry] = DeadLetter::SOURCE_PARTITION_HEADERS;
        [dead_letter, retry, DeadLetter::CONNECT_HEADER]
            .map(|name| Finder::new(&BASE64_STANDARD.encode(name.to_bytes())).into_owned())
    });

    let is_found = |name: &Finder<'_>| name.find(json).is_some();
    TEXTS.iter().any(is_found) || (is_base64 && BASE64_NAMES.iter().any(is_found))
}

/// Converts a header's name or value from JSON to bytes. A null value becomes the text `null`.
///
/// With `is_base64`, a string is decoded if it is valid base64. An array of integers is a list of
/// bytes, and an object stands for its field `payload`. Any other value becomes its JSON text.
fn to_bytes(value: &Value, is_base64: bool) -> Vec<u8> {
    let mut decoded = Vec::new();
    match value {
        // `KeyFormat::encode` converts text to the bytes that it stands for, so it decodes base64.
        Value::String(text)
            if is_base64 && KeyFormat::Base64.encode(text.as_bytes(), &mut decoded).is_ok() =>
        {
            decoded
        }
        Value::String(text) => text.clone().into_bytes(),
        Value::Array(elements) if elements.iter().all(Value::is_i64) => {
            elements.iter().filter_map(Value::as_i64).map(|byte| byte as u8).collect()
        }
        other => match other.get("payload") {
            Some(payload) => to_bytes(payload, is_base64),
            None => other.to_string().into_bytes(),
        },
    }
}
