//! The findings and the running totals of `watch`.

use copartition::PartitionCount;
use serde::Serialize;

use super::guidance::Guidance;
use crate::clients::Fix;
use crate::names::named_enum;
use crate::questions::verify::Mismatch;

named_enum! {
    /// What a [`WatchFinding`] reports.
    pub enum WatchFindingKind {
        /// Records are not where the expected partitioner puts them.
        WrongPartition = "wrong_partition",
        /// Keys are on several partitions, and no partitioner is known.
        SplitKeys = "split_keys",
        /// The partition count grew.
        PartitionsAdded = "partitions_added",
        /// The topic was deleted and created again.
        TopicRecreated = "topic_recreated",
    }
}

/// An event in a watched topic, such as a newly recognized producer of misplaced records.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct WatchFinding {
    /// The version of the JSON format.
    pub schema: u32,
    /// What was found: wrong_partition, split_keys (only without a known partitioner),
    /// partitions_added or topic_recreated.
    pub finding: WatchFindingKind,
    /// The topic.
    pub topic: String,
    /// When it was found, in milliseconds since 1970.
    pub found_at: i64,
    /// The finding in one sentence.
    pub sentence: String,
    /// The rule that put records on a wrong partition; null if it is not known.
    pub rule: Option<&'static str>,
    /// The partition count that this rule used, or otherwise the topic's current count.
    pub partitions: u32,
    /// The first misplaced record; null if the finding is about the topic itself.
    pub first: Option<Mismatch>,
    /// The settings with which its producers match the expected partitioner.
    pub fixes: Vec<Fix>,
    /// What to know before a producer is changed, such as that a fix moves keys that are not split;
    /// null if there is nothing.
    pub note: Option<String>,
    #[serde(skip)]
    pub(super) guidance: Guidance,
    /// The labeled lines of the finding's report.
    #[serde(skip)]
    pub(super) facts: Vec<(String, String)>,
}

/// The counts for a topic since watching began.
#[derive(Clone, Debug, Default)]
pub struct WatchTotals {
    /// The number of records on each partition.
    pub partition_records: Vec<u64>,
    /// The number of records with a null key.
    pub null_key_records: u64,
    /// The number of records with an empty key.
    pub empty_key_records: u64,
    /// The misplaced records, grouped by the rule and partition count that explain them.
    pub wrong: Vec<WrongRecords>,
    /// The keys that were on more than one partition since partitions were last added; an estimate
    /// above the number of keys that are kept.
    pub split_keys: usize,
}

/// The misplaced records that one rule and partition count explain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WrongRecords {
    /// The rule that put them there, or `unknown`.
    pub rule: String,
    /// The partition count that this rule used.
    pub partitions: u32,
    /// The number of records.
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

    /// Counts one record on `partition`, which may be newer than all partitions seen so far.
    #[inline]
    pub(super) fn count_record(&mut self, partition: u32, key: Option<&[u8]>) {
        let index = partition as usize;
        if self.partition_records.len() <= index {
            self.partition_records.resize(index + 1, 0);
        }
        if let Some(records) = self.partition_records.get_mut(index) {
            *records += 1;
        }

        match key {
            None => self.null_key_records += 1,
            Some(b"") => self.empty_key_records += 1,
            Some(_) => {}
        }
    }

    /// Counts one misplaced record that `rule` explains with `count` partitions.
    pub(super) fn count_wrong(&mut self, rule: &str, count: PartitionCount) {
        let has_same_cause =
            |wrong: &&mut WrongRecords| wrong.rule == rule && wrong.partitions == count.get();
        match self.wrong.iter_mut().find(has_same_cause) {
            Some(wrong) => wrong.records += 1,
            None => {
                let wrong = WrongRecords { rule: rule.into(), partitions: count.get(), records: 1 };
                self.wrong.push(wrong);
            }
        }
    }
}
