//! The keys that one value has under the versions of its schema.

use copartition::{PartitionCount, Partitioner};
use serde::Serialize;

use super::rule_input::{RuleInput, assigned_partition};
use super::{KeyDisplay, ShownKey};
use crate::error::Error;

/// The key bytes of a value under one version of its schema. The command makes them: the libraries for
/// schemas are not in this crate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SchemaKey {
    /// The schema's id, which is in the bytes.
    pub schema_id: u32,
    /// The schema's version in its subject, if that is known.
    pub version: Option<u32>,
    /// `avro`, `protobuf` or `json-schema`.
    pub format: &'static str,
    /// The bytes.
    pub key: Vec<u8>,
}

/// The key that a value is under one version of its schema.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyVersion {
    /// The schema's id.
    pub schema_id: u32,
    /// The schema's version in its subject; null if the schema was given by its id.
    pub version: Option<u32>,
    /// The key.
    #[serde(flatten)]
    pub key: ShownKey,
    /// The key's partition; null where the client chooses when it sends.
    pub partition: Option<u32>,
}

impl SchemaKey {
    /// Returns the last of the versions, which are given the oldest first.
    pub(crate) fn newest(versions: &[Self]) -> Result<&Self, Error> {
        versions.last().ok_or_else(|| Error::new("a schema must have a version, got none"))
    }

    pub(crate) fn to_key_version(
        &self,
        by: &Partitioner,
        n: PartitionCount,
        shown: &KeyDisplay,
    ) -> KeyVersion {
        KeyVersion {
            schema_id: self.schema_id,
            version: self.version,
            key: ShownKey::new(Some(&self.key), shown),
            partition: assigned_partition(RuleInput::from_key(by, Some(&self.key)).place(by, n)),
        }
    }
}
