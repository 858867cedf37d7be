//! The answer of `split-keys`.

use serde::Serialize;

use crate::advice::Advice;
use crate::deprecated;
use crate::forms::TwoEncodings;
use crate::health::Health;
use crate::key::{KeyDisplay, ShownKey};

/// The keys that are on more than one partition: their order is lost, a join finds a part of their
/// records, and compaction keeps a value on each.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SplitKeys {
    /// The version of this shape.
    pub schema: u32,
    /// The numbers.
    #[serde(flatten)]
    pub totals: SplitTotals,
    /// The keys on more than one partition, in ascending order of their bytes.
    pub split: Vec<SplitKey>,
    /// How many records each partition has.
    #[serde(skip)]
    pub(super) per_partition: Vec<u64>,
    #[serde(skip)]
    pub(super) is_memory_full: bool,
    #[serde(skip)]
    pub(super) health: Health,
    #[serde(skip)]
    pub(super) advice: Advice,
    #[serde(skip)]
    pub(super) notices: Vec<(&'static str, String)>,
    #[serde(skip)]
    pub(super) shown: KeyDisplay,
}

/// How many keys were checked, and how many are split.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SplitTotals {
    /// The topic's partition count.
    pub partitions: u32,
    /// All records.
    pub records: u64,
    /// The records without a key.
    #[serde(flatten, serialize_with = "deprecated::null_key_records")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub null_key_records: u64,
    /// Whether only a sample of the keys was checked, because there were too many.
    pub sampled: bool,
    /// With a sample: how many of all records are not where the rule of the others puts them. If this is
    /// 0, no key is split. Null if it is not known.
    pub misplaced_records: Option<u64>,
    /// The distinct keys that were checked, including an empty one.
    pub keys: usize,
    /// The keys on more than one partition.
    pub split_keys: usize,
    /// The split keys that were deleted on one partition but still have an older value on another.
    pub undead_keys: usize,
    /// The split keys that may be undead: they have a delete on one partition and a value on another, but
    /// the timestamps that would show which is newer are missing or equal.
    pub undecided_keys: usize,
    /// The ids that are written in two ways: each is two keys.
    pub two_encodings: Vec<TwoEncodings>,
    /// The ids that differ only in letter case or in leading zeros. That may be meant, so it is no fault.
    pub two_spellings: Vec<TwoEncodings>,
    /// In a topic with windowed keys, or another of Kafka's own: the keys inside whose records are on more
    /// than one partition.
    pub split_inner_keys: usize,
    /// Whether the check found no fault, such as a split key or an id in two encodings; null if it cannot
    /// tell.
    pub passed: Option<bool>,
}

/// A key on more than one partition.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SplitKey {
    /// The key, perhaps empty.
    #[serde(flatten)]
    pub key: ShownKey,
    /// Whether its newest record is a delete, and another partition still has a value. It is false if
    /// the timestamps do not show which is newer.
    pub undead: bool,
    /// Its records on each partition, in the order of the partitions.
    pub lies_on: Vec<KeyPlace>,
}

/// The records of a split key on one partition.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyPlace {
    /// The partition.
    pub partition: u32,
    /// The key's records there.
    pub records: u64,
    /// The offset of the last of them; null where the input does not say it.
    pub last_offset: Option<i64>,
    /// The time of the last of them in milliseconds since 1970; null where the input does not say
    /// it.
    pub last_timestamp: Option<i64>,
    /// Whether the last of them has no value, and deletes the key; null where the input does not
    /// say it.
    pub last_is_tombstone: Option<bool>,
}

impl SplitKeys {
    /// Returns whether split keys may be missing because the keys did not fit in memory.
    pub fn needs_more_memory(&self) -> bool {
        self.is_memory_full && self.totals.misplaced_records != Some(0)
    }
}
