//! The result types of `compare`, which are serialized to JSON.

use serde::Serialize;

use super::Remedy;
use crate::health::{Completeness, TopicFinding};
use crate::inference::Verdict;
use crate::key::{KeyDisplay, ShownKey};
use crate::report::KeyOrigin;

/// Whether topics are co-partitioned: whether each shared key is on the same partition of both.
/// Joins, merges and mirrors need this.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Compared {
    /// The version of the JSON format.
    pub schema: u32,
    /// Whether all topics are co-partitioned with the first. Null if no comparison failed, but one
    /// could not be decided.
    pub passed: Option<bool>,
    /// The topics, in the given order.
    pub topics: Vec<ComparedTopic>,
    /// The first topic, compared with each of the others.
    pub comparisons: Vec<Comparison>,
    #[serde(skip)]
    pub(super) key_display: KeyDisplay,
    #[serde(skip)]
    pub(super) key_origin: KeyOrigin,
}

/// A summary of one compared topic.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ComparedTopic {
    /// The topic's name in this result.
    pub name: String,
    /// The file or topic as the user specified it.
    pub input: String,
    /// The topic's partition count.
    pub partitions: u32,
    /// The number of records read.
    pub records: u64,
    /// The number of records with a null key.
    pub null_key_records: u64,
    /// The number of distinct keys, including the empty key.
    pub keys: usize,
    /// True if `keys` is an estimate, because there were too many keys; otherwise absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub keys_estimated: bool,
    /// Whether only a sample of the keys was read or stored, so that not every different key can be
    /// listed.
    pub sampled: bool,
    /// The verdict of `identify` for this topic.
    pub verdict: Verdict,
    /// The rules that explain the partitions of its keys.
    pub rules: Vec<&'static str>,
    /// The faults and notices that `identify` reports for this topic alone.
    pub findings: Vec<TopicFinding>,
    /// The report's label and text for the worst of these findings, and for key form notices.
    #[serde(skip)]
    pub(super) remarks: Vec<(String, String)>,
    /// The headline of `identify` for this topic.
    #[serde(skip)]
    pub(super) headline: String,
    /// The CLI arguments that read only this topic, for suggested commands.
    #[serde(skip)]
    pub(super) cli_arguments: String,
}

/// How two topics compare.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Comparison {
    /// The first topic's name.
    #[serde(rename = "one")]
    pub first_topic: String,
    /// The other topic's name.
    #[serde(rename = "other")]
    pub second_topic: String,
    /// Whether the two topics are co-partitioned.
    pub copartitioned: CoPartitioned,
    /// The verdict in one sentence.
    pub sentence: String,
    /// The individual checks and their outcomes.
    pub checks: Vec<ComparisonCheck>,
    /// The number of non-empty keys that are in both topics.
    pub shared_keys: usize,
    /// The number of shared keys that are on the same single partition in both topics.
    pub same_partition_keys: usize,
    /// The number of shared keys that are on more than one partition of a topic.
    pub split_keys: usize,
    /// True if `shared_keys`, `same_partition_keys` and `split_keys` come from a sample of the keys;
    /// otherwise absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub keys_estimated: bool,
    /// The first keys that are not on the same single partition in both topics, in ascending order
    /// of their bytes; may include the empty key.
    pub different_keys: Vec<DifferentKey>,
    /// Settings with which the producers of one topic match those of the other.
    pub remedies: Vec<Remedy>,
    /// What else can be done, in sentences.
    pub advice: Vec<String>,
    /// What a comparison of keys and partitions cannot show, in sentences.
    pub not_checked: Vec<String>,
    /// What could not be compared.
    #[serde(skip)]
    pub(super) completeness: Completeness,
    /// Says which topic was not read completely, and why.
    #[serde(skip)]
    pub(super) coverage_gap: Option<String>,
    /// Whether a topic has the other's ids under a second schema, which may be another type of key.
    #[serde(skip)]
    pub(super) has_ambiguous_values: bool,
    /// Whether `advice` recommends copying a topic into a new one.
    #[serde(skip)]
    pub(super) recommends_copy: bool,
    /// The keys that `different_keys` omits because of its length limit.
    #[serde(skip)]
    pub(super) more_different_keys: Vec<DifferentKey>,
    /// A notice about keys that differ in a possibly intentional way, such as letter case.
    #[serde(skip)]
    pub(super) notice: Option<String>,
    /// Whether one topic takes its partitions from a third topic, as a dead-letter topic does.
    #[serde(skip)]
    pub(super) follows_third_topic: bool,
}

/// The verdict of a comparison.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum CoPartitioned {
    /// The counts are equal, and every shared key is on the same partition.
    Yes,
    /// They are not co-partitioned; the checks say why.
    No,
    /// The records cannot decide: too few keys are in both topics, there are too many to compare,
    /// the keys are damaged or ambiguous, or records could not be read.
    #[default]
    NotTested,
}

/// One condition for co-partitioned topics.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ComparisonCheck {
    /// What was checked.
    pub check: Checked,
    /// Whether the check passed; null if the records cannot decide.
    #[serde(rename = "fine")]
    pub passed: Option<bool>,
    /// A description of what the check found.
    #[serde(rename = "found")]
    pub description: String,
    /// The cause that the report names if the check failed.
    #[serde(skip)]
    pub(super) failure_cause: &'static str,
}

/// The conditions that co-partitioned topics must meet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Checked {
    /// Whether the partition counts are equal.
    Count,
    /// Whether the same partitioner wrote both topics.
    Partitioner,
    /// Whether equal values are written as equal bytes.
    KeyBytes,
    /// Whether the shared keys are on the same partitions.
    SharedKeys,
    /// Whether each shared key is on only one partition of each topic.
    SplitKeys,
    /// Whether the empty key is on the same partition. Clients that agree on all other keys may
    /// differ on this one.
    EmptyKey,
}

/// A key that is not on the same single partition in both topics.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DifferentKey {
    /// The key, which may be empty.
    #[serde(flatten)]
    pub key: ShownKey,
    /// Its partitions in the first topic, ascending.
    #[serde(rename = "one_lies_on")]
    pub first_partitions: Vec<u32>,
    /// Its partitions in the other topic, ascending.
    #[serde(rename = "other_lies_on")]
    pub second_partitions: Vec<u32>,
}

impl Comparison {
    /// Returns what was not read, if that leaves the comparison undecided.
    pub(super) fn deciding_gap(&self) -> Option<&str> {
        match self.copartitioned {
            CoPartitioned::NotTested => self.coverage_gap.as_deref(),
            CoPartitioned::Yes | CoPartitioned::No => None,
        }
    }

    pub(super) fn all_different_keys(&self) -> impl Iterator<Item = &DifferentKey> {
        self.different_keys.iter().chain(&self.more_different_keys)
    }

    pub(super) fn failed_checks(&self) -> impl Iterator<Item = &ComparisonCheck> {
        self.checks.iter().filter(|check| check.passed == Some(false))
    }

    /// Returns the remedy that exists for the most clients, or the first of those on a tie.
    pub(super) fn easiest_remedy(&self) -> Option<&Remedy> {
        // `max_by_key` returns the last maximum, so iterate backwards.
        self.remedies.iter().rev().max_by_key(|remedy| remedy.client_count())
    }
}
