//! What `watch` finds and counts.

use copartition::PartitionCount;
use serde::Serialize;

use super::guidance::Guidance;
use crate::clients::Fix;
use crate::questions::verify::Mismatch;

/// Something new about a watched topic.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct WatchFinding {
    /// The version of this shape.
    pub schema: u32,
    /// What was found: wrong_partition, split_keys (only without a known partitioner),
    /// partitions_added or topic_recreated.
    pub finding: &'static str,
    /// The topic.
    pub topic: String,
    /// When it was found, in milliseconds since 1970.
    pub found_at: i64,
    /// The finding in one sentence.
    pub sentence: String,
    /// The rule that put records on a wrong partition; null if it is not known.
    pub rule: Option<&'static str>,
    /// The partition count with which it did, or that the topic has now.
    pub partitions: u32,
    /// The first of these records; null if the finding is about the topic itself.
    pub first: Option<Mismatch>,
    /// The settings with which its producers match the expected partitioner.
    pub fixes: Vec<Fix>,
    /// What to know before a producer is changed, such as that a fix moves keys that are not split; null
    /// if there is nothing.
    pub note: Option<String>,
    #[serde(skip)]
    pub(super) guidance: Guidance,
    #[serde(skip)]
    pub(super) facts: Vec<(String, String)>,
}

/// What was counted since the topic is watched.
#[derive(Clone, Debug, Default)]
pub struct WatchTotals {
    /// The records of each partition.
    pub partition_records: Vec<u64>,
    /// The records without a key.
    pub null_key_records: u64,
    /// The records with an empty key.
    pub empty_key_records: u64,
    /// The records on a wrong partition, by what put them there.
    pub wrong: Vec<WrongRecords>,
    /// The keys that were on more than one partition since partitions were last added; an estimate
    /// above the number of keys that are kept.
    pub split_keys: usize,
}

/// Records on a wrong partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WrongRecords {
    /// The rule that put them there, or `unknown`.
    pub rule: String,
    /// The partition count with which it did.
    pub partitions: u32,
    /// How many.
    pub records: u64,
}

impl WatchTotals {
    /// Returns the number of all records.
    pub fn records(&self) -> u64 {
        self.partition_records.iter().sum()
    }

    /// Returns the number of records on a wrong partition.
    pub fn wrong_records(&self) -> u64 {
        self.wrong.iter().map(|wrong| wrong.records).sum()
    }

    pub(super) fn count_wrong(&mut self, rule: &str, count: PartitionCount) {
        let is_it = |it: &&mut WrongRecords| it.rule == rule && it.partitions == count.get();
        match self.wrong.iter_mut().find(is_it) {
            Some(wrong) => wrong.records += 1,
            None => {
                let wrong = WrongRecords { rule: rule.into(), partitions: count.get(), records: 1 };
                self.wrong.push(wrong);
            }
        }
    }
}
