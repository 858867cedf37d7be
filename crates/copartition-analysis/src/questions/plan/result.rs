//! The answer of `plan`.

use serde::Serialize;

use super::Checklist;
use crate::deprecated;
use crate::key::{KeyDisplay, ShownKey};

/// What moves when a partition count or a partitioner changes.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Plan {
    /// The version of this shape.
    pub schema: u32,
    /// The answer and its numbers.
    #[serde(flatten)]
    pub totals: PlanTotals,
    /// How much goes from each partition to each, or stays. Absent without keys to count.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub flows: Option<Vec<Flow>>,
    /// Every key that moves, in ascending order of their bytes. Absent without keys to count.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub moved: Option<Vec<MovedKey>>,
    #[serde(skip)]
    pub(super) shown: KeyDisplay,
}

/// What is expected to move, and what was counted.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PlanTotals {
    /// The count and the partitioner before the change.
    pub from: PlanSide,
    /// The count and the partitioner after it.
    pub to: PlanSide,
    /// What moves, in one sentence.
    pub sentence: String,
    /// The share of all possible keys that moves, from 0 to 1. It is computed from the formulas,
    /// not from the input; the empty key does not count.
    pub expected_share: f64,
    /// The count before, if the count after is a multiple of it and the rule stays the same: then a
    /// key stays or moves by a multiple of this. Else null.
    pub multiple_of: Option<u32>,
    /// What was counted. Absent without keys to count.
    #[serde(flatten)]
    pub counted: Option<PlanCounts>,
    /// What happens to an empty key.
    pub empty_key: Policies,
    /// What happens to a record without a key.
    #[serde(flatten, serialize_with = "deprecated::null_key")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub null_key: Policies,
    /// Partition counts near the new one with which fewer keys move, the smallest share first. None
    /// is below the old count.
    pub counts_that_move_less: Vec<CountShare>,
    /// What to do, for each kind of topic; empty where no key moves.
    #[serde(flatten, serialize_with = "deprecated::checklists")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub checklists: Vec<Checklist>,
    /// Whether the records told the partitioner before the change, since nobody named one.
    #[serde(skip)]
    pub(super) is_found: bool,
    /// The formula that placed the records, if no partitioner has it.
    #[serde(skip)]
    pub(super) unnamed_formula: Option<String>,
}

/// A partitioner with a partition count.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PlanSide {
    /// The partition count.
    pub partitions: u32,
    /// The partitioner.
    pub partitioner: &'static str,
    /// The client that its name was resolved to; null where a rule was named.
    #[serde(flatten, serialize_with = "deprecated::resolved_to")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub resolved_to: Option<String>,
    /// Why the result may be wrong for the client's name: its version was not checked, or it leaves
    /// the tool's back end open. It is null if there is no such doubt.
    pub version_note: Option<String>,
}

/// What was counted in an input; all of it is absent without keys to count.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PlanCounts {
    /// The distinct keys, including an empty one. Absent without keys to count, like the numbers
    /// below.
    pub keys: usize,
    /// The keys that move.
    pub moved_keys: usize,
    /// All records that were counted.
    pub records: u64,
    /// The records that move. Those that another partitioner wrote stay.
    pub moved_records: u64,
    /// The records without a key.
    #[serde(flatten, serialize_with = "deprecated::null_key_records")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub null_key_records: u64,
    /// The records that are neither where the partitioner before the change puts them, nor where a new
    /// one does: another partitioner or another partition count wrote them.
    pub elsewhere_records: u64,
    /// Whether only a sample of the keys was counted, because there were too many: then the numbers
    /// of keys, of moved records and of records elsewhere are those of the sample.
    pub sampled: bool,
    /// The records of the keys that were counted.
    #[serde(skip)]
    pub(super) keyed: u64,
}

/// What happens to a kind of key before and after the change.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Policies {
    /// Before the change.
    pub from: PolicyMet,
    /// After the change.
    pub to: PolicyMet,
}

impl deprecated::HasDeprecatedForm for Policies {
    fn as_deprecated(&self) -> impl Serialize {
        let [from, to] = [&self.from, &self.to].map(|met| PolicyMet {
            policy: deprecated::policy(&met.policy),
            placement: if met.placement == "unassigned" { "unkeyed" } else { met.placement },
            partition: met.partition,
        });
        Self { from, to }
    }
}

/// What a partitioner does with a kind of key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PolicyMet {
    /// The policy, such as hashed or sticky.
    pub policy: String,
    /// The result: partition, unassigned or refused.
    pub placement: &'static str,
    /// The partition; null if none is assigned.
    pub partition: Option<u32>,
}

/// A partition count, and the share of all keys that moves to reach it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct CountShare {
    /// The partition count.
    pub partitions: u32,
    /// The share of all possible keys that moves, from 0 to 1.
    pub expected_share: f64,
    /// The share of the input's keys that moves; `None` without keys to count.
    #[serde(skip)]
    pub(super) counted_share: Option<f64>,
}

/// How much goes from one partition to another, or stays.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Flow {
    /// The partition before.
    pub from: u32,
    /// The partition after.
    pub to: u32,
    /// The distinct keys.
    pub keys: u64,
    /// The records of those keys.
    pub records: u64,
}

/// A key that moves.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct MovedKey {
    /// The key, perhaps empty.
    #[serde(flatten)]
    pub key: ShownKey,
    /// The partition before the change; null if none is assigned.
    pub from: Option<u32>,
    /// The partition after the change; null if none is assigned.
    pub to: Option<u32>,
    /// The key's records.
    pub records: u64,
}

impl Plan {
    /// Returns whether only a sample was counted because the keys did not fit in memory.
    pub fn needs_more_memory(&self) -> bool {
        self.totals.counted.as_ref().is_some_and(|counted| counted.sampled)
    }
}
