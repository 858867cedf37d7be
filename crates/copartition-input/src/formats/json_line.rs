//! Describes a line of JSON in messages, for NDJSON and for the output of kcat.

use copartition_analysis::Error;

pub(super) const NO_OBJECT: &str = "line must be a JSON object, got another JSON value";

/// The error about a line. An input that starts with an array is JSON, but not NDJSON.
#[cold]
pub(super) fn error_at(name: &str, line: u64, text: &[u8], why: String) -> Error {
    if line == 1 && text.trim_ascii_start().starts_with(b"[") {
        let why = "line must be a JSON object, got an array: `jq -c '.[]'` writes each of its \
                   objects on a line";
        return Error::at(name, line, why);
    }
    Error::at(name, line, why)
}

/// The error for a line that is not JSON, or not the expected kind of JSON.
pub(super) fn malformed(why: &serde_json::Error) -> String {
    let text = why.to_string();
    // serde_json's own line is always 1 here, and the column of an early end is useless.
    let end = text.rfind(" at line ").unwrap_or(text.len());
    let text = text.get(..end).unwrap_or_default();
    match why.is_data() {
        true => text.into(),
        false => format!("line must be a JSON object, got malformed JSON: {text}"),
    }
}

/// Names the members of an object; none of anything else.
pub(super) fn members(text: &[u8]) -> Vec<String> {
    let object = serde_json::from_slice::<serde_json::Map<String, serde_json::Value>>(text);
    object.map(|object| object.into_iter().map(|(name, _)| name).collect()).unwrap_or_default()
}
