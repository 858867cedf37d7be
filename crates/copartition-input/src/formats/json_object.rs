//! Parses an event or a record's value whose fields are needed by name.
//!
//! This uses the same scanner as the records around it, so both accept Python's `NaN` and
//! `Infinity`.

use serde_json::{Map, Value};

use super::json_scanner::{JsonScanner, ScanError};
use super::row::Cell;

/// Returns the fields of `text`, or `None` unless it is one JSON object in UTF-8.
///
/// `NaN` becomes null, and `Infinity` becomes text. Arrays are left empty, because their elements
/// have no names.
pub(crate) fn parse_json_object(text: &[u8]) -> Option<Map<String, Value>> {
    std::str::from_utf8(text).ok()?;
    let mut scanner = JsonScanner::new(text);
    if scanner.peek().ok()? != b'{' {
        return None;
    }
    let fields = scan_fields(&mut scanner).ok()?;
    scanner.rest().trim_ascii().is_empty().then_some(fields)
}

/// Reads the object at the scanner's position. The scanner's limit on nesting bounds the recursion.
fn scan_fields(scanner: &mut JsonScanner<'_>) -> Result<Map<String, Value>, ScanError> {
    let to_string = |text: &[u8]| String::from_utf8_lossy(text).into_owned();
    let mut fields = Map::new();
    scanner.scan_object(|scanner, name| {
        let value = match scanner.scan_value(1)? {
            Cell::NestedJson(json @ [b'{', ..]) => scan_fields(&mut JsonScanner::new(json))?.into(),
            Cell::NestedJson(_) => Value::Array(Vec::new()),
            Cell::Boolean(boolean) => boolean.into(),
            Cell::Number(number) => {
                serde_json::from_slice(number).unwrap_or_else(|_| to_string(number).into())
            }
            other => other.text().as_deref().map(to_string).into(),
        };
        fields.insert(to_string(name), value);
        Ok(())
    })?;
    Ok(fields)
}
