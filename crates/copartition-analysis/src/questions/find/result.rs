//! The answer of `find`.

use std::collections::BTreeSet;

use copartition::{Client, PartitionCount, Partitioner};
use serde::Serialize;

use crate::answer::as_json;
use crate::deprecated;
use crate::key::{KeyDisplay, KeyVersion, ShownKey};
use crate::observed::KeyOccurrence;

/// The records of one key in a topic.
///
/// ```
/// use copartition::PartitionCount;
/// use copartition_input::{ReadOptions, InputFormat, open};
/// use copartition_analysis::{Error, FindOptions};
///
/// let n = PartitionCount::try_from(8)?;
/// let mut find = FindOptions::default().start(Some(b"user-1"), n)?;
/// assert_eq!(find.placed_on, Some(4));
/// let fields = ReadOptions {
///     key_field: Some("key".into()),
///     partition_field: Some("partition".into()),
///     ..ReadOptions::default()
/// };
/// let csv = Box::new(&b"key,partition\nuser-1,2\nuser-2,3\n"[..]);
/// find.read_source(open(InputFormat::Csv, "orders.csv", csv, &fields)?.as_mut(), |_| Ok::<(), Error>(()))?;
/// assert_eq!(find.records.len(), 1);
/// // Six partitions would put it there: the topic may have grown.
/// assert!(find.elsewhere[0].counts.contains(&6));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Find {
    /// The version of this shape.
    pub schema: u32,
    /// The key; null for records without a key.
    #[serde(flatten)]
    pub key: ShownKey,
    /// The topic.
    pub topic: String,
    /// The topic's partition count.
    pub partitions: u32,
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
    /// Where the partitioner puts the key; null where the client chooses when it sends.
    pub placed_on: Option<u32>,
    /// Whether all partitions were read, or only that one.
    pub all_partitions: bool,
    /// The key's records, in the order in which they were read; only the first 100000.
    pub records: Vec<FoundRecord>,
    /// Each partition that has records of the key.
    pub lies_on: Vec<FoundOn>,
    /// Those of these partitions where the partitioner does not put the key.
    pub elsewhere: Vec<Elsewhere>,
    /// For a value with a schema: its key under each version, the oldest first. The records of all are
    /// found. `key` and `placed_on` are those of the newest version that has records.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub versions: Vec<KeyVersion>,
    /// The partitions on which a version has records, each with the version's index.
    #[serde(skip)]
    pub(super) versions_on: BTreeSet<(usize, u32)>,
    #[serde(skip)]
    pub(super) seen: Vec<KeyOccurrence>,
    #[serde(skip)]
    pub(super) count: PartitionCount,
    #[serde(skip)]
    pub(super) most_records: usize,
    #[serde(skip)]
    pub(super) shown: KeyDisplay,
}

/// A record of the key.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct FoundRecord {
    /// Its partition.
    pub partition: u32,
    /// Its offset; null where the input does not say it.
    pub offset: Option<i64>,
    /// Its time in milliseconds since 1970; null where the input does not say it.
    pub timestamp: Option<i64>,
    /// How long its value is; null without one, and where the input does not say it.
    pub value_bytes: Option<u64>,
    /// Whether it has no value, and deletes the key; null where the input does not say it.
    pub tombstone: Option<bool>,
    /// For a value with a schema: the schema id in this record's key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub schema_id: Option<u32>,
}

/// The key's records on one partition.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct FoundOn {
    /// The partition.
    pub partition: u32,
    /// The key's records there.
    pub records: u64,
    /// The offset of the first of them; null where the input does not say it.
    pub first_offset: Option<i64>,
    /// The offset of the last of them; null where the input does not say it.
    pub last_offset: Option<i64>,
    /// The time of the last of them in milliseconds since 1970; null where the input does not say
    /// it.
    pub last_timestamp: Option<i64>,
    /// Whether the last of them deletes the key; null where the input does not say it.
    pub last_tombstone: Option<bool>,
}

/// A partition that has records of the key though the partitioner does not put it there.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Elsewhere {
    /// The partition.
    pub partition: u32,
    /// When they were written: `before`, `after` or `among` the records where the partitioner puts
    /// the key, or `not_known`.
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub written: WriteOrder,
    /// The smaller partition counts with which the partitioner puts the key there, the largest
    /// first, at most ten.
    pub counts: Vec<u32>,
    /// The partitioners that put it there with today's count and that clients have by default. One
    /// key proves little: with n partitions, each partitioner puts one key in n there by chance.
    pub partitioners: Vec<&'static str>,
    /// The id of an older schema, if its key bytes have records here and belong here.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub schema_id: Option<u32>,
}

/// When records on another partition were written, compared with those on the right one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum WriteOrder {
    /// All before: the topic may have grown, or its producer may have changed.
    Before,
    /// All after: the producer may have changed.
    After,
    /// Between them: two producers disagree.
    Among,
    /// There are no others to compare with, or no timestamps.
    NotKnown,
}
