//! Reads a field of a record's value, for `--by field:NAME`.

use copartition_analysis::records::for_each_json_field;

use crate::formats::json_object::parse_json_object;

/// Larger values are not parsed. Kafka rejects such records by default, and parsed JSON takes many
/// times its size in memory.
const MAX_VALUE_BYTES: usize = 4 << 20;

/// Returns the text of a field such as `service.name`, if the value is a JSON object that has it.
///
/// The object may follow a schema id prefix. It may also be the `payload` of Kafka Connect's
/// envelope, but a field at the exact path takes priority. A JSON null gives the text `null`.
pub(super) fn extract_value_field(value: &[u8], name: &str) -> Option<Vec<u8>> {
    if value.len() > MAX_VALUE_BYTES {
        return None;
    }
    let json = match value {
        // A Schema Registry prefix is a zero byte and a four-byte schema id.
        [0, _, _, _, _, json @ ..] => json,
        json => json,
    };
    let mut found = None;
    for_each_json_field(&parse_json_object(json)?, &mut |path, text| {
        if path == name || (found.is_none() && path.strip_prefix("payload.") == Some(name)) {
            found = Some(text.unwrap_or(b"null").to_vec());
        }
    });
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_field_is_found_by_its_path() {
        for (value, expected) in [
            (r#"{"service":{"name":"shop"}}"#, Some("shop")),
            (r#"{"service.name":7}"#, Some("7")),
            ("\0\0\0\0\x07{\"service\":{\"name\":null}}", Some("null")),
            (r#"{"schema":{},"payload":{"service":{"name":"shop"}}}"#, Some("shop")),
            (r#"{"name":"shop"}"#, None),
            ("shop", None),
        ] {
            let found = extract_value_field(value.as_bytes(), "service.name");
            assert_eq!(found.as_deref(), expected.map(str::as_bytes), "{value}");
        }
    }
}
