//! Functions for `#[serde(serialize_with)]` that serialize types of the core crate, which do not
//! implement `Serialize`.

use copartition::{Client, HashedInput, Known, PartitionCount, Partitioner, Rule, Usage};
use serde::{Serialize, Serializer};

/// Serializes a rule as its name, such as `"murmur2"`.
pub(crate) fn rule<S: Serializer>(rule: &&Rule, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(rule.name())
}

/// Serializes a partitioner as its name, such as `"java"`.
pub(crate) fn partitioner<S: Serializer>(
    partitioner: &&Partitioner,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(partitioner.name())
}

/// Serializes a client as text with its versions and its setting, and `None` as null.
pub(crate) fn optional_client<S: Serializer>(
    client: &Option<&Client>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    // Format into a string first: JSON-escaping the `Display` output piece by piece is slower.
    client.map(ToString::to_string).serialize(serializer)
}

/// Serializes a partition count as an integer.
pub(crate) fn count<S: Serializer>(
    count: &PartitionCount,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.serialize_u32(count.get())
}

/// Serializes a partition count as an integer, and `None` as null.
pub(crate) fn optional_count<S: Serializer>(
    count: &Option<PartitionCount>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    match count {
        Some(count) => serializer.serialize_some(&count.get()),
        None => serializer.serialize_none(),
    }
}

/// Serializes a hashed input as its name, such as `"key"`.
pub(crate) fn hashed_input<S: Serializer>(
    input: &HashedInput,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(input.name())
}

/// Serializes a hashed input as its name, and `None` as null.
pub(crate) fn optional_hashed_input<S: Serializer>(
    input: &Option<HashedInput>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    input.map(HashedInput::name).serialize(serializer)
}

/// Serializes a usage as its name, such as `"default"`.
pub(crate) fn usage<S: Serializer>(usage: &Usage, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(usage.name())
}

/// Serializes a usage as its name, and `None` as null.
pub(crate) fn optional_usage<S: Serializer>(
    usage: &Option<Usage>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    usage.map(Usage::name).serialize(serializer)
}

/// Serializes the evidence for a client's behavior as its name, such as `"run"`.
pub(crate) fn known<S: Serializer>(known: &Known, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(known.name())
}
