//! A partition count in a question.

use copartition::PartitionCount;
use serde_json::Value;

/// Reads a partition count: a number, or the text of one.
pub(crate) fn count(given: &Value) -> Result<PartitionCount, copartition::Error> {
    let text = given.as_str().map_or_else(|| given.to_string(), Into::into);
    match copartition_analysis::parse_unsigned::<i64>(text.as_bytes()) {
        Some(count) => PartitionCount::try_from(count),
        None => Err(copartition::Error::partition_count(text)),
    }
}
