//! The result of `spread`, which serializes to its JSON output.
//!
//! `SpreadCounter::to_result` builds it, and `report` renders it. An input row's **weight** is the
//! number of records that it stands for. A record is **placed** if it is counted on a partition.

use serde::Serialize;

use super::key_health::{ESTIMATE_NOTE, KeyHealth};
use super::key_weight::KeyWeight;
use super::load_pattern::LoadPattern;
use super::record_counts::RecordTotals;
use super::uniformity_test::{ChanceVerdict, HashChance};
use crate::key::ShownKey;

/// The result of `spread`: how records are spread over the partitions, and what causes skew.
///
/// All counts of records are weighted: a row of weight 5 is five records.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Spread {
    /// The version of the JSON format.
    pub schema: u32,
    /// The record counts over all partitions.
    #[serde(flatten)]
    pub totals: RecordTotals,
    /// The key statistics over all partitions.
    #[serde(flatten)]
    pub keys: KeyTotals,
    /// One entry per partition, in ascending order.
    pub per_partition: Vec<PartitionLoad>,
    /// The keys with the most records, in descending order of records.
    pub hot_keys: Vec<HotKey>,
    /// The key with the most records. It is set even if the user asked for no hot keys.
    #[serde(skip)]
    pub(super) hottest_key: Option<HotKey>,
    /// Whether reading stopped before the end of the input. The report then names no cause, because
    /// some partitions may not have been read.
    #[serde(skip)]
    pub(super) is_partial: bool,
}

impl Spread {
    /// Returns the suffix for a statement about the keys, which is empty if they were all counted.
    pub(super) fn estimate_note(&self) -> &'static str {
        if self.keys.keys_exact { "" } else { ESTIMATE_NOTE }
    }

    /// Returns whether any skew may be chance, because the uniformity test of the keys found no
    /// other cause or was not run.
    pub(super) fn may_skew_be_chance(&self) -> bool {
        !matches!(self.uniformity_verdict(), Some(ChanceVerdict::Uneven | ChanceVerdict::NotByKey))
    }

    /// Returns the verdict of the uniformity test of the keys, if there is one.
    pub(super) fn uniformity_verdict(&self) -> Option<ChanceVerdict> {
        self.keys.uniformity_test.as_ref().map(|test| test.verdict)
    }

    /// Returns the partition with the most records. The lowest partition wins a tie.
    pub(super) fn fullest_load(&self) -> Option<&PartitionLoad> {
        self.per_partition.iter().find(|load| load.records == self.totals.max)
    }
}

/// The statistics about a topic's keys, which explain the record counts of its partitions.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyTotals {
    /// The number of distinct keys, including the empty key; an estimate unless keys_exact is true.
    pub keys: u64,
    /// Whether every distinct key was counted; false if there were too many for the memory limit.
    /// If it is false, all counts of keys are estimates, as are hash_chance, key_weight, hot_keys,
    /// and the two factors of fullest. The record counts of the partitions are always exact.
    pub keys_exact: bool,
    /// Whether chance explains that some partitions have more keys than others; null if there is
    /// only one partition, or if no key is on a partition.
    #[serde(rename = "hash_chance")]
    pub uniformity_test: Option<HashChance>,
    /// How concentrated the load is on a few keys; null if no record has a key.
    pub key_weight: Option<KeyWeight>,
    /// Whether the fullest partition has more keys or busier keys; null when no record with a key
    /// was placed.
    pub fullest: Option<FullestPartition>,
    /// The placed records whose partition was not decided by a key; null if there are none.
    pub keyless: Option<KeylessLoad>,
    /// A pattern in which partitions have records; null if there is none.
    pub pattern: Option<LoadPattern>,
    /// The share of offsets that are missing, from 0 to 1, if the broker says that the topic is
    /// compacted, and nearly every key has only one record; null otherwise. The counts then describe
    /// the remaining records, not the records that were sent.
    #[serde(rename = "survivors")]
    pub compacted_fraction: Option<f64>,
    /// The earliest timestamp of the placed records, in milliseconds since 1970; null if a record
    /// has no timestamp, or if all timestamps are equal.
    pub first_timestamp: Option<i64>,
    /// The latest timestamp of the placed records; null if first_timestamp is null.
    pub last_timestamp: Option<i64>,
    /// The results of the key checks, one per aspect.
    pub key_health: Vec<KeyHealth>,
}

/// The partition with the most keyed records. Its excess is split into two factors: having more
/// keys, and having busier keys.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct FullestPartition {
    /// The partition number.
    pub partition: u32,
    /// The partition's keyed records divided by the mean per partition: by_keys times by_weight.
    pub times_mean: f64,
    /// The partition's distinct keys divided by the mean per partition.
    #[serde(rename = "by_keys")]
    pub key_count_ratio: f64,
    /// The partition's records per key divided by the topic's; above 1 if its keys are busier.
    #[serde(rename = "by_weight")]
    pub records_per_key_ratio: f64,
}

/// The placed records whose partition was not decided by a key: the key is null, or the partitioner
/// ignored it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeylessLoad {
    /// The number of such records.
    pub records: u64,
    /// Their share of the placed records, from 0 to 1.
    pub share: f64,
    /// The smallest number of such records on any partition.
    pub min: u64,
    /// The largest number of such records on any partition.
    pub max: u64,
}

/// The load of one partition.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PartitionLoad {
    /// The partition number.
    pub partition: u32,
    /// The number of records on the partition.
    pub records: u64,
    /// The partition's share of the placed records, from 0 to 1.
    pub share: f64,
    /// The number of distinct keys on the partition; an estimate unless keys_exact is true.
    pub keys: u64,
    /// The total size of the keys and values; null unless the input has the size of every value.
    pub bytes: Option<u64>,
    /// The number of records that were not placed by their key, because the key is null or the
    /// partitioner ignored it.
    pub keyless: u64,
    /// The partition's records per second between the topic's first_timestamp and last_timestamp;
    /// null if those are null. It is too low if records of that period have been deleted.
    pub records_per_second: Option<f64>,
    /// The partition's bytes per second; null if the bytes or the timestamps are null.
    pub bytes_per_second: Option<f64>,
}

/// One of the keys with the most records.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct HotKey {
    /// The key, which may be empty.
    #[serde(flatten)]
    pub key: ShownKey,
    /// The key's record count; a lower bound unless keys_exact is true.
    pub records: u64,
    /// The key's share of all records, from 0 to 1; a lower bound unless keys_exact is true.
    pub share: f64,
    /// The partitions that have the key's records, in ascending order. There can be several only if
    /// the input has partitions. The list is empty if the partitioner leaves the key unassigned.
    /// It may be incomplete if records_at_most exceeds records.
    #[serde(rename = "lies_on")]
    pub locations: Vec<u32>,
    /// An upper bound on the key's record count; equal to records if keys_exact is true.
    pub records_at_most: u64,
}
