//! The headers of records, for `--by header:NAME` and for dead letters.

use std::ffi::CStr;
use std::sync::LazyLock;

use copartition::key::KeyFormat;
use memchr::memmem::Finder;
use serde_json::Value;

use copartition_analysis::SOURCE_PARTITION_HEADERS;
use copartition_analysis::records::LabelSource;

/// The names of the headers that were read, for the warning if the wanted one is not among them.
#[derive(Clone, Default)]
pub(super) struct SeenHeaders {
    is_found: bool,
    others: Vec<String>,
}

/// More names would not fit into a line.
const MOST_NAMES: usize = 10;
/// Kafka refuses larger records by default, and the tree of a JSON text takes many times its bytes.
const MOST_BYTES: usize = 4 << 20;

impl SeenHeaders {
    pub(super) fn observe(&mut self, name: &[u8], wanted: &str) {
        self.is_found |= name == wanted.as_bytes();
        if self.is_found || self.others.len() == MOST_NAMES {
            return;
        }
        let name = String::from_utf8_lossy(name);
        if !self.others.iter().any(|other| *other == name) {
            self.others.push(name.into_owned());
        }
    }

    /// Returns the value of the last header with this name. Tools write headers as an object, as
    /// names and values in turn, or as one object for each.
    pub(super) fn find_last_in_json(
        &mut self,
        json: &[u8],
        wanted: &str,
        is_base64: bool,
    ) -> Option<Vec<u8>> {
        let json = String::from_utf8_lossy(json.get(..MOST_BYTES).unwrap_or(json));
        let headers = match serde_json::from_str(&json).ok()? {
            Value::Array(headers) => headers,
            object => vec![object],
        };
        let (mut headers, mut found) = (headers.iter(), None);
        let mut see = |name: &[u8], value: &Value| {
            self.observe(name, wanted);
            if name == wanted.as_bytes() {
                found = Some(bytes(value, is_base64));
            }
        };
        while let Some(header) = headers.next() {
            let Value::Object(members) = header else {
                see(&bytes(header, false), headers.next()?);
                continue;
            };
            let value = members.get("value").or(members.get("Value"));
            match (members.get("key"), members.get("Key"), value) {
                (Some(name), _, value) if members.len() == 1 + usize::from(value.is_some()) => {
                    see(&bytes(name, false), value.unwrap_or(&Value::Null));
                }
                (_, Some(name), Some(value)) => see(&bytes(name, is_base64), value),
                _ => members.iter().for_each(|(name, value)| see(name.as_bytes(), value)),
            }
        }
        found
    }

    pub(super) fn missing_header_warning(&self, by: Option<&LabelSource>) -> Option<String> {
        let Some(LabelSource::Header(wanted)) = by.filter(|_| !self.is_found) else { return None };
        let there_are = match self.others.as_slice() {
            [] => "no record has headers".into(),
            [one] => format!("there is: {one}"),
            several => format!("there are: {}", several.join(", ")),
        };
        Some(format!("no record has a header {wanted}; {there_are}"))
    }
}

/// Whether headers say that their record had this partition in its source topic too.
pub(super) fn has_same_source_partition(json: &[u8], partition: u32, is_base64: bool) -> bool {
    static END: LazyLock<Finder<'_>> = LazyLock::new(|| Finder::new("original-partition"));
    let is_same = |value: Vec<u8>| {
        String::from_utf8_lossy(&value) == String::from_utf8_lossy(&partition.to_be_bytes())
    };
    let value = |name: &&CStr| {
        SeenHeaders::default().find_last_in_json(json, name.to_str().ok()?, is_base64)
    };
    END.find(json).is_some() && SOURCE_PARTITION_HEADERS.iter().filter_map(value).any(is_same)
}

/// A header without a value gets the label `null`.
fn bytes(value: &Value, is_base64: bool) -> Vec<u8> {
    let mut decoded = Vec::new();
    match value {
        Value::String(text)
            if is_base64 && KeyFormat::Base64.encode(text.as_bytes(), &mut decoded).is_ok() =>
        {
            decoded
        }
        Value::String(text) => text.clone().into_bytes(),
        Value::Array(all) if all.iter().all(Value::is_i64) => {
            all.iter().filter_map(Value::as_i64).map(|byte| byte as u8).collect()
        }
        other => match other.get("payload") {
            Some(payload) => bytes(payload, is_base64),
            None => other.to_string().into_bytes(),
        },
    }
}
