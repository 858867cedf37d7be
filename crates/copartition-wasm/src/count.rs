//! Parses the partition counts in a JSON request.

use copartition::PartitionCount;
use serde_json::Value;

/// Parses a partition count from a JSON number, or from a string of digits.
pub(crate) fn parse_partition_count(value: &Value) -> Result<PartitionCount, copartition::Error> {
    let text = match value {
        Value::String(text) => text.clone(),
        _ => value.to_string(),
    };
    match copartition_analysis::parse_unsigned::<i64>(text.as_bytes()) {
        Some(count) => PartitionCount::try_from(count),
        None => Err(copartition::Error::partition_count(text)),
    }
}
