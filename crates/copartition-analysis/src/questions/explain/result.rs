//! The answer of `explain`.

use copartition::Partitioner;
use serde::Serialize;

use crate::answer::as_json;
use crate::deprecated;
use crate::key::ShownKey;

/// What partitioners do with one key.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Explanation {
    /// The version of this shape.
    pub schema: u32,
    /// The question.
    #[serde(flatten)]
    pub query: ExplainedKey,
    /// What each partitioner does: equal placements together, the most common first. Defaults of
    /// clients come first in each group. The rules under their own names follow.
    pub answers: Vec<PartitionerAnswer>,
    /// Rules that put every key on the same partition with this partition count, but not with
    /// another one. Empty without a key.
    pub same_here: Vec<SameHere>,
}

/// The key, and over how many partitions.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ExplainedKey {
    /// The key; null for a record without one.
    #[serde(flatten)]
    pub key: ShownKey,
    /// The partition count.
    pub partitions: u32,
}

/// Two rules that cannot be told apart with this partition count.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SameHere {
    /// The names of both.
    pub rules: [&'static str; 2],
    /// A larger partition count with which they differ: half as many again.
    pub part_at: u32,
}

/// The clients that put the key on one partition when nothing is set.
#[derive(Clone, Debug, Serialize)]
pub struct ClientsOnPartition {
    /// The partition; null where the client chooses when it sends.
    pub partition: Option<u32>,
    /// Those with one rule each.
    pub clients: Vec<EquivalentClients>,
}

/// Clients whose defaults do the same with every key.
#[derive(Clone, Debug, Serialize)]
pub struct EquivalentClients {
    /// The names, those that most people know first.
    pub names: Vec<&'static str>,
    /// The rule that gives the partition, or how the client chooses one.
    pub rule: String,
    /// How often they differ from the first clients on this partition; null for the first ones.
    pub coincidence: Option<String>,
}

/// What one partitioner does with the key.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PartitionerAnswer {
    /// The partitioner.
    #[serde(serialize_with = "as_json::partitioner")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub partitioner: &'static Partitioner,
    /// `client`, or `rule` for a rule under its own name.
    pub kind: &'static str,
    /// Whether a current client does this when nothing is set.
    pub default: bool,
    /// What it does with a key.
    pub keyed: String,
    /// The key's 32-bit hash; null without a key, where the rule has no such hash, and where keys
    /// are redacted.
    pub hash: Option<u32>,
    /// `partition`; `unassigned` where the client chooses when it sends; `refused`; or `unknown` where the
    /// key does not contain what the client hashes.
    pub placement: &'static str,
    /// The partition; null unless `placement` is `partition`.
    pub partition: Option<u32>,
    /// What it does with an empty key.
    pub empty_key: String,
    /// What it does without a key.
    #[serde(flatten, serialize_with = "deprecated::null_key")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub null_key: String,
    /// What it hashes: key, or another input such as database.
    pub hashed_input: &'static str,
    /// Whether the partition holds only if the given key is that other input.
    pub is_assumed: bool,
}

/// The placement of a key that does not contain what the client hashes.
pub(super) const UNKNOWN: &str = "unknown";

impl PartitionerAnswer {
    /// Whether the key says where the client puts the record.
    pub(super) fn is_by_key(&self) -> bool {
        !self.is_assumed && self.placement != UNKNOWN
    }
}
