//! Reads the core's error messages from `tests/vectors/errors.json`, so that no test repeats them.

use std::error::Error;

use serde_json::Value;

/// Returns the message with which `pykafka:hashing` refuses a null key.
pub(crate) fn refused_null_key() -> Result<String, Box<dyn Error>> {
    let file: Value = serde_json::from_str(include_str!("../../../tests/vectors/errors.json"))?;
    let rows = file.get("rows").and_then(Value::as_array).ok_or("errors.json has no rows")?;
    let row = rows.iter().find(|row| row["id"] == "refused" && row["key"].is_null());
    let text = row.and_then(|row| row["text"].as_str()).ok_or("no row refuses a null key")?;
    Ok(text.to_owned())
}
