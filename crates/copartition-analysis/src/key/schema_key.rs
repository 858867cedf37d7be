//! The key bytes and the partition that one value gets under each version of its schema.
//!
//! The schema id is part of the key's bytes, so each version may put the same value on another
//! partition. Commands that locate a key list all versions for that reason.

use copartition::{PartitionCount, Partitioner};
use serde::Serialize;

use super::display::KeyDisplay;
use super::rule_input::{RuleInput, assigned_partition};
use super::shown_key::ShownKey;
use crate::error::Error;

/// A value, serialized as a key with one version of its schema. The CLI creates these, because this
/// crate does not depend on the schema libraries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SchemaKey {
    /// The schema's id, which is also contained in `key`.
    pub schema_id: u32,
    /// The schema's version in its subject, if that is known.
    pub version: Option<u32>,
    /// The schema's type.
    pub format: SchemaLanguage,
    /// The serialized key.
    pub key: Vec<u8>,
}

/// The language of a key's schema.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SchemaLanguage {
    /// Apache Avro.
    Avro,
    /// Protocol Buffers.
    Protobuf,
    /// JSON Schema.
    JsonSchema,
}

impl SchemaLanguage {
    /// Returns the name that results use.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Avro => "avro",
            Self::Protobuf => "protobuf",
            Self::JsonSchema => "json-schema",
        }
    }
}

/// The key and the partition that a value gets under one version of its schema.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyVersion {
    /// The schema's id.
    pub schema_id: u32,
    /// The schema's version in its subject; null if the schema was given by its id.
    pub version: Option<u32>,
    /// The serialized key.
    #[serde(flatten)]
    pub key: ShownKey,
    /// The key's partition; null if the client chooses it at send time.
    pub partition: Option<u32>,
}

impl SchemaKey {
    /// Returns the newest of `versions`, which are ordered oldest first. Fails if there is none.
    pub(crate) fn newest(versions: &[Self]) -> Result<&Self, Error> {
        versions.last().ok_or_else(|| Error::new("the schema has no version"))
    }

    /// Computes the key's partition, and returns the key as it appears in a result.
    pub(crate) fn to_key_version(
        &self,
        partitioner: &Partitioner,
        partition_count: PartitionCount,
        key_display: &KeyDisplay,
    ) -> KeyVersion {
        let input = RuleInput::from_key(partitioner, Some(&self.key));
        KeyVersion {
            schema_id: self.schema_id,
            version: self.version,
            key: ShownKey::new(Some(&self.key), key_display),
            partition: assigned_partition(input.place(partitioner, partition_count)),
        }
    }
}
