//! The result types of `where`, which are serialized to JSON.

use copartition::{Client, HashedInput, Partitioner};
use serde::Serialize;

use super::ReadCommands;
use crate::answer::as_json;
use crate::key::{KeyDisplay, KeyVersion, PlacementKind, ShownKey};

/// The partition of a key with one partitioner.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct WhereKey {
    /// The version of the JSON format.
    pub schema: u32,
    /// The key; null for a record without one.
    #[serde(flatten)]
    pub key: ShownKey,
    /// The topic's partition count.
    pub partitions: u32,
    /// The partitioner's canonical name.
    #[serde(serialize_with = "as_json::partitioner")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub partitioner: &'static Partitioner,
    /// The client, versions and setting that the given name was resolved to; null for a rule's
    /// name.
    #[serde(serialize_with = "as_json::optional_client")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<String>"))]
    pub resolved_to: Option<&'static Client>,
    /// A warning if the result may be wrong for the named client: its version was not checked, or
    /// the name does not determine the tool's back end. Otherwise null.
    pub version_note: Option<String>,
    /// What the partitioner hashes, such as database; absent if that is the key.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[serde(serialize_with = "as_json::optional_hashed_input")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<String>"))]
    pub hashed_input: Option<HashedInput>,
    /// The key's 32-bit hash, unsigned; null without a key, if the rule has no such hash, or if
    /// keys are redacted.
    pub hash: Option<u32>,
    /// `partition`; `unassigned` where the client chooses when it sends; or `refused`.
    pub placement: PlacementKind,
    /// The partition; null unless `placement` is `partition`.
    pub partition: Option<u32>,
    /// The key's partition with each partition count that the topic had, the oldest first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub history: Vec<KeyThen>,
    /// For a value with a schema: its key under each version, the oldest first. The other fields
    /// describe the newest version.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub versions: Vec<KeyVersion>,
    /// The commands that read the key's partitions, the current one first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub commands: Vec<ReadCommands>,
    #[serde(skip)]
    pub(super) key_display: KeyDisplay,
}

/// A key's partition with one of the topic's partition counts.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyThen {
    /// The partition count.
    pub partitions: u32,
    /// When this count ended, in milliseconds since 1970; null if unknown, and for the current
    /// count.
    pub until: Option<i64>,
    /// `partition`; `unassigned` where the client chooses when it sends; or `refused`.
    pub placement: PlacementKind,
    /// The partition; null unless `placement` is `partition`.
    pub partition: Option<u32>,
}
