//! The answer of `key`.

use copartition::{Client, PartitionCount, Partitioner};
use serde::Serialize;

use crate::answer::as_json;
use crate::deprecated;
use crate::key::{KeyDisplay, ShownKey};

/// The bytes of keys, and where each form of them goes.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Keys {
    /// The version of this shape.
    pub schema: u32,
    /// The question.
    #[serde(flatten)]
    pub query: KeyQuery,
    /// The keys, in the given order.
    pub keys: Vec<GivenKey>,
}

/// Who places the keys.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyQuery {
    /// The partition count; null where none was given, and no partition is known.
    #[serde(serialize_with = "as_json::optional_count")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<u32>"))]
    pub partitions: Option<PartitionCount>,
    /// The name that always means this partitioner.
    #[serde(serialize_with = "as_json::partitioner")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub partitioner: &'static Partitioner,
    /// The client, versions and setting that the given name was resolved to; null for a rule's name.
    #[serde(flatten, serialize_with = "deprecated::resolved_to")]
    #[cfg_attr(feature = "schema", schemars(!flatten, with = "Option<String>"))]
    pub resolved_to: Option<&'static Client>,
    /// Why the result may be wrong for the client's name: its version was not checked, or it leaves
    /// the tool's back end open. It is null if there is no such doubt.
    pub version_note: Option<String>,
    #[serde(skip)]
    pub(super) shown: KeyDisplay,
}

/// A key as it was given.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct GivenKey {
    /// The given text; null where it is not UTF-8, and where keys are redacted.
    pub text: Option<String>,
    /// The key format by which it was read.
    #[serde(rename = "as")]
    pub key_format: &'static str,
    /// Its bytes.
    #[serde(flatten)]
    pub bytes: PlacedBytes,
    /// The other bytes that serializers write for the text. For given bytes: the wrapped forms.
    pub forms: Vec<PlacedForm>,
    /// Whether given bytes have several readings; null for text.
    pub ambiguous: Option<bool>,
    /// Everything that given bytes could be; null for text.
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
    pub written_by: Vec<&'static str>,
    /// The bytes.
    #[serde(flatten)]
    pub bytes: PlacedBytes,
}

/// One possible reading of given bytes or of a part of them.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PlacedReading {
    /// The form.
    pub form: &'static str,
    /// The forms around it, the outermost first.
    pub within: Vec<&'static str>,
    /// The value; null where keys are redacted.
    pub value: Option<String>,
    /// The serializer that writes it.
    pub written_by: &'static str,
    /// The bytes that were read.
    #[serde(flatten)]
    pub bytes: PlacedBytes,
}

/// Bytes, and where they go as a key.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PlacedBytes {
    /// The bytes.
    #[serde(flatten)]
    pub key: ShownKey,
    /// How many there are.
    pub bytes: usize,
    /// Their 32-bit hash; null where the rule has none, and where keys are redacted.
    pub hash: Option<u32>,
    /// `partition`, or `unassigned` where the client chooses when it sends; null without a partition
    /// count.
    pub placement: Option<&'static str>,
    /// The partition; null unless `placement` is `partition`.
    pub partition: Option<u32>,
}
