//! The JSON document of `spread`.

use serde::Serialize;

use super::key_health::KeyHealth;
use super::key_weight::KeyWeight;
use super::load_pattern::LoadPattern;
use super::record_counts::RecordTotals;
use super::uniformity_test::HashChance;
use crate::deprecated;
use crate::key::ShownKey;

/// How records spread over partitions, and why. `spread` prints this document.
///
/// All counts of records are weighted: a row of weight 5 is five records.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Spread {
    /// The version of this shape.
    pub schema: u32,
    /// The records of all partitions.
    #[serde(flatten)]
    pub totals: RecordTotals,
    /// The keys of all partitions.
    #[serde(flatten)]
    pub keys: KeyTotals,
    /// Every partition, from 0.
    pub per_partition: Vec<PartitionLoad>,
    /// The keys with the most records, most first.
    pub hot_keys: Vec<HotKey>,
    /// The first of them, however few are listed.
    #[serde(skip)]
    pub(super) heaviest: Option<HotKey>,
    /// Whether the input was not read to its end: then the report gives no cause, since some partitions may
    /// not have been read.
    #[serde(skip)]
    pub(super) is_partial: bool,
}

/// The keys of all partitions, and what explains the numbers of records.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyTotals {
    /// Distinct keys, including an empty one; an estimate unless keys_exact.
    pub keys: u64,
    /// Whether every distinct key was counted; false if there were too many for the memory limit.
    pub keys_exact: bool,
    /// Whether chance explains that some partitions have more keys than others; null with one
    /// partition, and when no partition was chosen by a key.
    #[serde(flatten, serialize_with = "deprecated::hash_chance")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub hash_chance: Option<HashChance>,
    /// How concentrated the load is on a few keys; null without a key.
    pub key_weight: Option<KeyWeight>,
    /// Why the fullest partition is so full; null when no record with a key was placed.
    pub fullest: Option<FullestPartition>,
    /// Records on the partitions that were not placed by their key; null if there are none.
    pub keyless: Option<KeylessLoad>,
    /// A pattern in which partitions have records; null if there is none.
    pub pattern: Option<LoadPattern>,
    /// The share of missing offsets, from 0 to 1, if nearly every key has only one record: then the
    /// topic is probably compacted, and the numbers are not those of the records that were sent.
    /// Else null.
    pub survivors: Option<f64>,
    /// The first timestamp of the placed records, in milliseconds since 1970; null if a record has
    /// none, and if they are all the same.
    pub first_timestamp: Option<i64>,
    /// The last timestamp; null if the first one is.
    pub last_timestamp: Option<i64>,
    /// The findings about the keys, one per aspect.
    pub key_health: Vec<KeyHealth>,
}

/// The partition with the most keyed records, and the two factors of their number.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct FullestPartition {
    /// The partition.
    pub partition: u32,
    /// Its keyed records divided by their mean: by_keys times by_weight.
    pub times_mean: f64,
    /// Its keys divided by their mean.
    pub by_keys: f64,
    /// Its records per key divided by those of all partitions: more than 1 if its keys are busier.
    pub by_weight: f64,
}

/// The records on the partitions that were not placed by their key.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeylessLoad {
    /// How many.
    pub records: u64,
    /// Their share of the placed records, from 0 to 1.
    pub share: f64,
    /// The fewest of a partition.
    pub min: u64,
    /// The most of a partition.
    pub max: u64,
}

/// What one partition has.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PartitionLoad {
    /// The partition.
    pub partition: u32,
    /// Its records.
    pub records: u64,
    /// Its share of the placed records, from 0 to 1.
    pub share: f64,
    /// Its distinct keys; an estimate unless keys_exact.
    pub keys: u64,
    /// The bytes of its keys and values; null if the input does not have the size of every value.
    pub bytes: Option<u64>,
    /// Its records that were not placed by their key: they have none, or the partitioner ignored
    /// it.
    pub keyless: u64,
    /// Its records per second, between the first and the last timestamp of all partitions; null if
    /// these are null. The log may no longer have all records of that time.
    pub records_per_second: Option<f64>,
    /// Its bytes per second; null if the bytes or the timestamps are null.
    pub bytes_per_second: Option<f64>,
}

/// One of the keys with the most records.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct HotKey {
    /// The key, perhaps empty.
    #[serde(flatten)]
    pub key: ShownKey,
    /// The least number of its records.
    pub records: u64,
    /// Its share of all records, from 0 to 1.
    pub share: f64,
    /// The partitions with its records, ascending. More than one only if the input has partitions;
    /// none if the partitioner does not assign the key one.
    pub lies_on: Vec<u32>,
    /// The greatest number of its records; more than records only if keys are not exact.
    pub records_at_most: u64,
}
