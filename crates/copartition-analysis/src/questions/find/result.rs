//! The result types of `find`, which are serialized to JSON.

use std::collections::BTreeSet;

use copartition::{Client, PartitionCount, Partitioner};
use serde::Serialize;

use super::KeyGroup;
use crate::answer::as_json;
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
/// assert_eq!(find.expected_partition, Some(4));
/// let options = ReadOptions {
///     key_field: Some("key".into()),
///     partition_field: Some("partition".into()),
///     ..ReadOptions::default()
/// };
/// let csv = Box::new(&b"key,partition\nuser-1,2\nuser-2,3\n"[..]);
/// let mut source = open(InputFormat::Csv, "orders.csv", csv, &options)?;
/// find.read_source(source.as_mut(), |_| Ok::<(), Error>(()))?;
/// assert_eq!(find.records.len(), 1);
/// // Six partitions would put it there: the topic may have grown.
/// assert!(find.unexpected_locations[0].counts.contains(&6));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Find {
    /// The version of the JSON format.
    pub schema: u32,
    /// The key; null for records without a key.
    #[serde(flatten)]
    pub key: ShownKey,
    /// The topic.
    pub topic: String,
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
    /// Where the partitioner puts the key; null where the client chooses when it sends.
    #[serde(rename = "placed_on")]
    pub expected_partition: Option<u32>,
    /// Whether all partitions were read, or only the expected one.
    pub all_partitions: bool,
    /// The number of records that were read, with any key.
    pub records_read: u64,
    /// The key's records, in the order in which they were read; only the first 100000.
    pub records: Vec<FoundRecord>,
    /// Each partition that has records of the key.
    #[serde(rename = "lies_on")]
    pub locations: Vec<FoundOn>,
    /// The partitions that have records of the key, although the partitioner does not put it there.
    #[serde(rename = "elsewhere")]
    pub unexpected_locations: Vec<Elsewhere>,
    /// For a value with a schema: its key under each version, the oldest first. The records of all
    /// are found. `key` and `placed_on` are those of the newest version that has records.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub versions: Vec<KeyVersion>,
    /// If the key was not found: the first key that was read and is neither null nor empty.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub example_key: Option<ShownKey>,
    /// With `--group`: who reads the key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<KeyGroup>,
    /// Whether neither an open transaction nor an interruption has hidden the newest records.
    #[serde(skip)]
    pub(super) has_newest_records: bool,
    /// Pairs of an index into `versions` and a partition on which that version has records.
    #[serde(skip)]
    pub(super) version_partitions: BTreeSet<(usize, u32)>,
    /// The key's records, merged per partition.
    #[serde(skip)]
    pub(super) occurrences: Vec<KeyOccurrence>,
    #[serde(skip)]
    pub(super) partition_count: PartitionCount,
    /// The maximum length of `records`.
    #[serde(skip)]
    pub(super) max_listed_records: usize,
    #[serde(skip)]
    pub(super) key_display: KeyDisplay,
}

/// A record of the key.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct FoundRecord {
    /// Its partition.
    pub partition: u32,
    /// Its offset; null if the input does not provide it.
    pub offset: Option<i64>,
    /// Its time in milliseconds since 1970; null if the input does not provide it.
    pub timestamp: Option<i64>,
    /// The length of its value in bytes; null for a tombstone, or if the input does not provide it.
    pub value_bytes: Option<u64>,
    /// Whether it has no value, and deletes the key; null if the input does not provide it.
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
    /// The offset of the first of them; null if the input does not provide it.
    pub first_offset: Option<i64>,
    /// The offset of the last of them; null if the input does not provide it.
    pub last_offset: Option<i64>,
    /// The time of the last of them in milliseconds since 1970; null if the input does not provide
    /// it.
    pub last_timestamp: Option<i64>,
    /// Whether the last of them deletes the key; null if the input does not provide it.
    pub last_tombstone: Option<bool>,
}

/// A partition that has records of the key though the partitioner does not put it there.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Elsewhere {
    /// The partition.
    pub partition: u32,
    /// When the key's records on this partition were written: `before`, `after` or `among` those on
    /// the expected partition, or `not_known`.
    #[serde(rename = "written")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub write_order: WriteOrder,
    /// The smaller partition counts with which the partitioner puts the key there, the largest
    /// first, at most ten.
    pub counts: Vec<u32>,
    /// The clients' default partitioners that put the key here with the current partition count.
    /// One key proves little: with n partitions, each partitioner puts one key in n here by chance.
    pub partitioners: Vec<&'static str>,
    /// The id of an older schema, if its key bytes have records here and belong here.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub schema_id: Option<u32>,
}

/// When a key's misplaced records were written, relative to those on the expected partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum WriteOrder {
    /// All before: the topic may have grown, or its producer may have changed.
    Before,
    /// All after: the producer may have changed.
    After,
    /// The two periods overlap: two producers disagree.
    Among,
    /// The expected partition has no record of the key, or timestamps are missing.
    NotKnown,
}
