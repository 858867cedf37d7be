//! The answer of `compare`.

use serde::Serialize;

use super::Remedy;
use crate::deprecated;
use crate::health::TopicFinding;
use crate::inference::Verdict;
use crate::key::{KeyDisplay, ShownKey};

/// Whether topics are co-partitioned: whether each shared key is on the same partition of both.
/// Joins, merges and mirrors need this.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Compared {
    /// The version of this shape.
    pub schema: u32,
    /// The topics, in the given order.
    pub topics: Vec<ComparedTopic>,
    /// The first topic, compared with each of the others.
    pub comparisons: Vec<Comparison>,
    #[serde(skip)]
    pub(super) shown: KeyDisplay,
}

/// What was seen of one topic.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ComparedTopic {
    /// What the topic is called here.
    pub name: String,
    /// The input as it was given.
    pub input: String,
    /// The topic's partition count.
    pub partitions: u32,
    /// All records.
    pub records: u64,
    /// The records without a key.
    #[serde(flatten, serialize_with = "deprecated::null_key_records")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub null_key_records: u64,
    /// The distinct keys that were kept, including an empty one.
    pub keys: usize,
    /// Whether only a sample of the keys is compared, because there were too many.
    pub sampled: bool,
    /// Who placed the keys, as `identify` answers it.
    pub verdict: Verdict,
    /// The rules that explain their partitions.
    pub rules: Vec<&'static str>,
    /// What is wrong with the topic itself or deserves attention, as `identify` answers it.
    pub findings: Vec<TopicFinding>,
    /// What `identify` says about these findings, if one is a fault or a notice.
    #[serde(skip)]
    pub(super) remarks: Vec<(String, String)>,
    /// Who placed the keys, in a sentence.
    #[serde(skip)]
    pub(super) who: String,
    #[serde(skip)]
    pub(super) arguments: String,
}

/// How two topics compare.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Comparison {
    /// The first topic's name.
    pub one: String,
    /// The other topic's name.
    pub other: String,
    /// The answer.
    pub copartitioned: CoPartitioned,
    /// The answer in one sentence.
    pub sentence: String,
    /// What was checked.
    pub checks: Vec<ComparisonCheck>,
    /// The keys that are in both topics, without an empty key.
    pub shared_keys: usize,
    /// The shared keys that are on the same single partition in both topics.
    pub same_partition_keys: usize,
    /// The shared keys that are on more than one partition of a topic.
    pub split_keys: usize,
    /// The first keys that are not on the same single partition in both topics, in ascending order
    /// of their bytes; may include the empty key.
    pub different_keys: Vec<DifferentKey>,
    /// Settings with which the producers of one topic match those of the other.
    pub remedies: Vec<Remedy>,
    /// What else can be done, in sentences.
    pub advice: Vec<String>,
    /// What a comparison of keys and partitions cannot show, in sentences.
    pub not_checked: Vec<String>,
    /// The different keys that are left out of the list.
    #[serde(skip)]
    pub(super) more_different_keys: Vec<DifferentKey>,
    /// What is said about keys that differ in a way that may be meant, such as their letter case.
    #[serde(skip)]
    pub(super) notice: Option<String>,
    /// Whether the partitions of one topic follow those of a third one.
    #[serde(skip)]
    pub(super) follows_another: bool,
}

/// The answer of a comparison.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum CoPartitioned {
    /// The counts are equal, and every shared key is on the same partition.
    Yes,
    /// They are not co-partitioned; the checks say why.
    No,
    /// No key was seen in both, so that nothing was compared.
    #[default]
    NotTested,
}

/// One condition for co-partitioned topics.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ComparisonCheck {
    /// What was checked.
    pub check: Checked,
    /// Whether the condition is met; null if that is not known.
    pub fine: Option<bool>,
    /// What was found, in words.
    pub found: String,
    /// What is wrong if the condition is not met.
    #[serde(skip)]
    pub(super) difference: &'static str,
}

/// What is checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Checked {
    /// The partition count.
    Count,
    /// Who placed the keys.
    Partitioner,
    /// Whether equal values are written as equal bytes.
    KeyBytes,
    /// Whether the shared keys are on the same partitions.
    SharedKeys,
    /// Whether such keys are on more than one partition.
    SplitKeys,
    /// Whether the empty key is on the same partition. Clients that agree on all other keys may
    /// differ on this one.
    EmptyKey,
}

/// A key that is not on the same single partition in both topics.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DifferentKey {
    /// The key, perhaps empty.
    #[serde(flatten)]
    pub key: ShownKey,
    /// Its partitions in the first topic, ascending.
    pub one_lies_on: Vec<u32>,
    /// Its partitions in the other topic, ascending.
    pub other_lies_on: Vec<u32>,
}

impl Comparison {
    pub(super) fn all_different_keys(&self) -> impl Iterator<Item = &DifferentKey> {
        self.different_keys.iter().chain(&self.more_different_keys)
    }

    /// The remedy that exists for the most clients.
    pub(super) fn easiest_remedy(&self) -> Option<&Remedy> {
        self.remedies.iter().rev().max_by_key(|remedy| remedy.clients())
    }
}
