//! Reads the JSON output of other tools.

use serde_json::Value;

use crate::error::{Error, Result};

/// Parses a JSON document.
pub fn parse_json(text: &str) -> Result<Value> {
    serde_json::from_str(text).map_err(|error| Error::with_context("not JSON", error))
}

/// Returns the elements of a JSON array, or nothing for any other value.
pub fn array_items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

/// Returns the text of a JSON string, or `""` for any other value.
pub fn as_str(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
