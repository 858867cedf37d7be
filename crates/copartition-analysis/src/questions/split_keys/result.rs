//! The result types of `split-keys`, which are serialized to JSON.

use serde::Serialize;

use crate::advice::Advice;
use crate::forms::TwoEncodings;
use crate::health::Health;
use crate::key::{KeyDisplay, ShownKey};

/// The keys that are on more than one partition: their order is lost, a join finds a part of their
/// records, and compaction keeps a value on each.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SplitKeys {
    /// The version of the JSON format.
    pub schema: u32,
    /// The totals, and whether the check passed.
    #[serde(flatten)]
    pub totals: SplitTotals,
    /// The keys on more than one partition, in ascending order of their bytes.
    pub split: Vec<SplitKey>,
    /// How many records each partition has.
    #[serde(skip)]
    pub(super) partition_records: Vec<u64>,
    /// Whether the keys exceeded the memory limit, so that only a sample was kept.
    #[serde(skip)]
    pub(super) is_memory_full: bool,
    /// Whether no split key was found, but one may be among the keys that were not checked.
    #[serde(skip)]
    pub(super) is_missing_keys: bool,
    #[serde(skip)]
    pub(super) health: Health,
    #[serde(skip)]
    pub(super) advice: Advice,
    /// Labeled lines for the report about findings that are not faults.
    #[serde(skip)]
    pub(super) notices: Vec<(&'static str, String)>,
    #[serde(skip)]
    pub(super) key_display: KeyDisplay,
}

/// How many keys were checked, and how many are split.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SplitTotals {
    /// The topic's partition count.
    pub partitions: u32,
    /// The number of records read.
    pub records: u64,
    /// The number of records with a null key.
    pub null_key_records: u64,
    /// Whether only a sample of the keys was read or stored. Every record that was read is still
    /// counted.
    pub sampled: bool,
    /// If keys were sampled: the number of all records that deviate from the rule that fits the
    /// others. If it is 0, no key is split. Null if it is not known.
    pub misplaced_records: Option<u64>,
    /// The number of distinct keys checked, including the empty key.
    pub keys: usize,
    /// The number of keys on more than one partition.
    pub split_keys: usize,
    /// True if `keys` and `split_keys` are estimates, because there were too many keys; otherwise
    /// absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub keys_estimated: bool,
    /// True if `split` lists only a sample of the split keys, from which `undead_keys` and
    /// `undecided_keys` are estimated; otherwise absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub split_sampled: bool,
    /// The number of split keys that have a tombstone on one partition, but still an older value on
    /// another.
    pub undead_keys: usize,
    /// The number of split keys that have a tombstone on one partition and a value on another, with
    /// timestamps that are missing or equal. The tombstone may have had no effect.
    #[serde(rename = "undecided_keys")]
    pub undecided_tombstones: usize,
    /// The ids that are serialized in two ways, so that Kafka treats each as two keys.
    #[serde(rename = "two_encodings")]
    pub ids_in_two_forms: Vec<TwoEncodings>,
    /// The ids that differ only in letter case or in leading zeros. That may be intentional, so it
    /// is not a fault.
    #[serde(rename = "two_spellings")]
    pub ids_in_two_spellings: Vec<TwoEncodings>,
    /// For an internal topic, such as one with windowed keys: the number of inner keys whose
    /// records are on more than one partition.
    pub split_inner_keys: usize,
    /// Whether the check found no fault, such as a split key or an id in two encodings; null if it
    /// cannot tell.
    pub passed: Option<bool>,
}

/// A key on more than one partition.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SplitKey {
    /// The key, which may be empty.
    #[serde(flatten)]
    pub key: ShownKey,
    /// Whether its newest record is a tombstone, while another partition still has a value. False
    /// if the timestamps do not show which is newer.
    #[serde(rename = "undead")]
    pub has_ineffective_tombstone: bool,
    /// Its records on each partition, in the order of the partitions.
    #[serde(rename = "lies_on")]
    pub locations: Vec<KeyPlace>,
}

/// The records of a split key on one partition.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyPlace {
    /// The partition.
    pub partition: u32,
    /// The key's records there.
    pub records: u64,
    /// True if the key was stored only once it was split. `records` is then a lower bound, and the
    /// offset may be null. Otherwise absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub partial: bool,
    /// The offset of the last of them; null if the input does not provide it.
    pub last_offset: Option<i64>,
    /// The time of the last of them in milliseconds since 1970; null if the input does not provide
    /// it.
    pub last_timestamp: Option<i64>,
    /// Whether the last of them is a tombstone; null if the input does not provide it.
    pub last_is_tombstone: Option<bool>,
}

impl SplitKeys {
    /// Returns whether split keys may be missing because the keys did not fit in memory.
    pub fn needs_more_memory(&self) -> bool {
        self.is_memory_full && (self.is_missing_keys || self.totals.split_sampled)
    }
}
