//! Parses the partition counts in a JSON request.

use std::fmt;

use copartition::PartitionCount;
use serde::de::{Deserialize, Deserializer, Error, Visitor};

/// A partition count as a request gives it: a JSON integer or a string, not yet validated.
///
/// `serde_json::Value` could hold it too, but would add several kB to the module that the web page
/// loads first.
pub struct RawPartitionCount(String);

impl RawPartitionCount {
    /// Returns the count, or an error if it is not an integer in the valid range.
    pub(crate) fn parse(&self) -> Result<PartitionCount, copartition::Error> {
        match copartition_analysis::parse_unsigned::<i64>(self.0.as_bytes()) {
            Some(count) => PartitionCount::try_from(count),
            None => Err(copartition::Error::partition_count(self.0.clone())),
        }
    }
}

impl<'de> Deserialize<'de> for RawPartitionCount {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(CountVisitor).map(Self)
    }
}

/// Converts a JSON integer or string to its text.
struct CountVisitor;

impl Visitor<'_> for CountVisitor {
    type Value = String;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a partition count")
    }

    fn visit_i64<E: Error>(self, count: i64) -> Result<String, E> {
        Ok(count.to_string())
    }

    fn visit_u64<E: Error>(self, count: u64) -> Result<String, E> {
        Ok(count.to_string())
    }

    fn visit_str<E: Error>(self, count: &str) -> Result<String, E> {
        Ok(count.to_owned())
    }
}
