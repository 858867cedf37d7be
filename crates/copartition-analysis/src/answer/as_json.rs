//! Writes the core's types in JSON, by their names and numbers.

use copartition::{PartitionCount, Partitioner, Rule};
use serde::Serializer;

pub(crate) fn rule<S: Serializer>(rule: &&Rule, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(rule.name())
}

pub(crate) fn partitioner<S: Serializer>(
    partitioner: &&Partitioner,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(partitioner.name())
}

pub(crate) fn count<S: Serializer>(
    count: &PartitionCount,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.serialize_u32(count.get())
}

pub(crate) fn optional_count<S: Serializer>(
    count: &Option<PartitionCount>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    match count {
        Some(count) => serializer.serialize_some(&count.get()),
        None => serializer.serialize_none(),
    }
}
