//! The result types of `key`, which are serialized to JSON.
//!
//! A *form* is one way to serialize a value. A *reading* is a value that raw bytes could encode.

use copartition::{Client, PartitionCount, Partitioner};
use serde::Serialize;

use crate::answer::as_json;
use crate::key::{KeyDisplay, PlacementKind, ShownKey};

/// The bytes of keys in each of their forms, with their partitions.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Keys {
    /// The version of the JSON format.
    pub schema: u32,
    /// The partitioner and the partition count that were used.
    #[serde(flatten)]
    pub query: KeyQuery,
    /// The keys, in the given order.
    pub keys: Vec<GivenKey>,
}

/// The partitioner and the partition count that place the keys.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyQuery {
    /// The partition count; null where none was given, and no partition is known.
    #[serde(serialize_with = "as_json::optional_count")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<u32>"))]
    pub partitions: Option<PartitionCount>,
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
    #[serde(skip)]
    pub(super) key_display: KeyDisplay,
}

/// One key that the user asked about.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct GivenKey {
    /// The given text; null where it is not UTF-8, and where keys are redacted.
    pub text: Option<String>,
    /// The key format that turned the text into bytes.
    #[serde(rename = "as")]
    pub key_format: &'static str,
    /// The key's bytes in that format.
    #[serde(flatten)]
    pub bytes: PlacedBytes,
    /// The bytes that serializers write for the text. For hex or base64 input, only the wrapped
    /// forms.
    pub forms: Vec<PlacedForm>,
    /// Whether hex or base64 input has several readings; null for other input.
    pub ambiguous: Option<bool>,
    /// The values that hex or base64 input could encode; null for other input.
    pub readings: Option<Vec<PlacedReading>>,
    /// What is suspicious about the key.
    pub notes: Vec<String>,
}

/// Bytes that serializers write for the text.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PlacedForm {
    /// The forms that have these bytes.
    pub names: Vec<String>,
    /// The serializers that write them, one for each name.
    #[serde(rename = "written_by")]
    pub serializers: Vec<&'static str>,
    /// The bytes.
    #[serde(flatten)]
    pub bytes: PlacedBytes,
}

/// A value that the key's bytes, or a part of them, could encode.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PlacedReading {
    /// The name of the form, such as long.
    pub form: &'static str,
    /// The forms that wrap this form, the outermost first.
    #[serde(rename = "within")]
    pub outer_forms: Vec<&'static str>,
    /// The value; null where keys are redacted.
    pub value: Option<String>,
    /// The serializer that writes it.
    #[serde(rename = "written_by")]
    pub serializer: &'static str,
    /// The bytes that were read.
    #[serde(flatten)]
    pub bytes: PlacedBytes,
}

/// Key bytes with their hash and partition.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PlacedBytes {
    /// The bytes.
    #[serde(flatten)]
    pub key: ShownKey,
    /// The key's length in bytes.
    pub bytes: usize,
    /// The key's 32-bit hash; null if the rule has none, or if keys are redacted.
    pub hash: Option<u32>,
    /// `partition`, or `unassigned` where the client chooses when it sends; null without a
    /// partition count.
    pub placement: Option<PlacementKind>,
    /// The partition; null unless `placement` is `partition`.
    pub partition: Option<u32>,
}
