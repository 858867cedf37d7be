//! The result types of `plan`, which serialize to its JSON document.

use copartition::key::KeyFormat;
use serde::Serialize;

use super::checklist::Checklist;
use crate::key::{HashedForm, KeyDisplay, PlacementKind, Policy, ShownKey};

/// The result of `plan`: the keys that move when a partition count or a partitioner changes.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Plan {
    /// The version of the JSON format.
    pub schema: u32,
    /// The summary and its numbers.
    #[serde(flatten)]
    pub totals: PlanTotals,
    /// The keys and records for each pair of an old and a new partition, including those that stay.
    /// Absent if no input was read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub flows: Option<Vec<Flow>>,
    /// Every key that moves, in ascending order of its bytes. Absent if no input was read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub moved: Option<Vec<MovedKey>>,
    /// How keys are shown, which determines the CSV header.
    #[serde(skip)]
    pub(super) key_display: KeyDisplay,
}

impl Plan {
    /// Returns whether only a sample was counted because the keys did not fit in memory.
    pub fn needs_more_memory(&self) -> bool {
        self.totals.counted.as_ref().is_some_and(|counts| counts.sampled)
    }

    /// Returns the key format that turns the keys into the bytes that their producer has hashed, if
    /// the partitions show that they are other bytes.
    pub fn suggested_key_format(&self) -> Option<KeyFormat> {
        match self.totals.other_hash_input? {
            HashedForm::Int => Some(KeyFormat::Int),
            HashedForm::Long => Some(KeyFormat::Long),
            HashedForm::Quoted => Some(KeyFormat::JsonString),
            HashedForm::UuidBytes => Some(KeyFormat::UuidBytes),
            _ => None,
        }
    }

    /// Names the other partitioners that fit the records, for a format that has no place for them.
    pub fn other_partitioners_note(&self) -> Option<String> {
        self.totals.other_partitioners_fact().map(|(_, text)| text)
    }
}

/// The summary of a plan: what is expected to move, and what was counted in the input.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PlanTotals {
    /// True if the plan holds, and null if it cannot tell: no known partitioner explains the
    /// records, several do, there are no keys, or records could not be read. It is never false.
    pub passed: Option<bool>,
    /// The partition count and the partitioner before the change.
    pub from: PlanSide,
    /// The partition count and the partitioner after the change.
    pub to: PlanSide,
    /// A one-sentence summary of what moves.
    pub sentence: String,
    /// The share of all possible non-empty keys that moves, from 0 to 1. It is computed from the
    /// partitioners' formulas, not from the input.
    pub expected_share: f64,
    /// The old partition count, if the new count is a multiple of it and the rule does not change.
    /// A key then stays, or moves by a multiple of this number. Otherwise null.
    pub multiple_of: Option<u32>,
    /// The numbers that were counted in the input. Absent if no input was read.
    #[serde(flatten)]
    pub counted: Option<PlanCounts>,
    /// Where a record with an empty key goes, before and after the change.
    pub empty_key: Policies,
    /// Where a record with a null key goes, before and after the change.
    pub null_key: Policies,
    /// Partition counts near the new count that would move fewer keys, with the smallest share
    /// first. All of them are greater than the old count. It is empty if the partitioner does not
    /// explain the records.
    pub counts_that_move_less: Vec<CountShare>,
    /// The steps for making the change, for each kind of topic. Empty if no key is expected to
    /// move.
    pub checklists: Vec<Checklist>,
    /// How the partitioner before the change was chosen.
    #[serde(skip)]
    pub(super) partitioner_origin: PartitionerOrigin,
    /// The formula that explains the records, if it belongs to no known partitioner.
    #[serde(skip)]
    pub(super) custom_formula: Option<String>,
    /// What a known partitioner has hashed instead of the keys as they were read.
    #[serde(skip)]
    pub(super) other_hash_input: Option<HashedForm>,
}

/// How a plan's partitioner before the change was chosen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PartitionerOrigin {
    /// The user named it, or it is the default.
    Given,
    /// It is the only known partitioner that wrote the records.
    Inferred,
    /// It is one of several known partitioners that wrote the records.
    InferredFromMixture,
}

/// The partition count and the partitioner on one side of a change.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PlanSide {
    /// The partition count.
    pub partitions: u32,
    /// The partitioner's name.
    pub partitioner: &'static str,
    /// The client that the requested name was resolved to; null if the name was that of a rule.
    pub resolved_to: Option<String>,
    /// A warning that the result may be wrong, because the client's version was not checked or its
    /// name does not say which back end the tool uses. Null if there is no such warning.
    pub version_note: Option<String>,
}

/// The numbers that were counted in the input. All of them are absent if no input was read.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PlanCounts {
    /// The number of distinct keys, including the empty key. Like the other counts, it is absent if
    /// no input was read.
    pub keys: usize,
    /// The number of keys that move.
    pub moved_keys: usize,
    /// The total number of records.
    pub records: u64,
    /// The number of records that move. Those that the new partitioner already wrote move only if
    /// the partition count changes too.
    pub moved_records: u64,
    /// The number of records with a null key.
    pub null_key_records: u64,
    /// The number of records that are neither where the old partitioner puts them, nor where a new
    /// partitioner does. They were written with another partitioner or partition count.
    #[serde(rename = "elsewhere_records")]
    pub misplaced_records: u64,
    /// Whether there were too many keys, so that only a sample was kept. If so, keys, moved_keys,
    /// the flows and the list of moved keys describe the sample.
    pub sampled: bool,
    /// True if moved_records and elsewhere_records are estimates; otherwise absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub records_estimated: bool,
    /// The fullest partition's share of the records, from 0 to 1, if the old partitioner and
    /// partition count placed them all. Unassigned records are not counted. It is null if all are
    /// unassigned, if the partitioner does not explain the records, with `-o -N` or `--sample-keys`,
    /// if records_estimated is true, and for more partitions than `spread` counts.
    pub fullest_share_before: Option<f64>,
    /// The fullest partition's share of the records with the new partitioner and partition count.
    /// It is null in the same cases as fullest_share_before, but a new partitioner that you name
    /// need not explain the records.
    pub fullest_share_after: Option<f64>,
    /// The clients' default partitioners that explain the records too, but give some of the keys
    /// other new partitions than the one in to. If there are any, all counts are for that one, and
    /// the CLI exits with 3. It is absent if there are none, as when you name the partitioner.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub other_partitioners: Vec<&'static str>,
    /// The number of records that have a key.
    #[serde(skip)]
    pub(super) keyed_records: u64,
    /// Whether more than half of the keyed records are misplaced, even with earlier partition
    /// counts. One misplaced record is enough if the partitioner is only the default, and another
    /// rule or a formula explains every record. In both cases the moved keys are meaningless.
    #[serde(skip)]
    pub(super) is_unexplained: bool,
}

/// Where records with a null key, or with an empty key, go before and after the change.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Policies {
    /// The policy and its outcome before the change.
    pub from: PolicyMet,
    /// The policy and its outcome after the change.
    pub to: PolicyMet,
}

/// A partitioner's policy for null keys or for empty keys, and the outcome of that policy.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PolicyMet {
    /// The policy, such as hashed or sticky.
    pub policy: Policy,
    /// The outcome: partition, unassigned or refused.
    pub placement: PlacementKind,
    /// The partition; null if none is assigned.
    pub partition: Option<u32>,
}

/// An alternative partition count, and the share of keys that a change to it would move.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct CountShare {
    /// The partition count.
    pub partitions: u32,
    /// The share of all possible keys that would move, from 0 to 1.
    pub expected_share: f64,
    /// The share of the input's keys that would move, or `None` if there are no keys to count.
    #[serde(skip)]
    pub(super) counted_share: Option<f64>,
}

/// The keys and records that go from one partition to another, or stay on the same partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Flow {
    /// The partition before the change.
    pub from: u32,
    /// The partition after the change.
    pub to: u32,
    /// The number of distinct keys.
    pub keys: u64,
    /// The number of records with those keys.
    pub records: u64,
}

/// A key whose partition changes.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct MovedKey {
    /// The key, which may be empty.
    #[serde(flatten)]
    pub key: ShownKey,
    /// The partition before the change; null if none is assigned.
    pub from: Option<u32>,
    /// The partition after the change; null if none is assigned.
    pub to: Option<u32>,
    /// The number of records with this key.
    pub records: u64,
}
