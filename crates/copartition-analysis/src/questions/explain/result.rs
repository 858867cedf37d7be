//! The result types of `explain`, which are serialized to JSON.

use copartition::{HashedInput, Partitioner};
use serde::Serialize;

use crate::answer::as_json;
use crate::key::{PlacementKind, Policy, ShownKey};
use crate::names::named_enum;

/// What partitioners do with one key.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Explanation {
    /// The version of the JSON format.
    pub schema: u32,
    /// The key and the partition count that were asked about.
    #[serde(flatten)]
    pub query: ExplainedKey,
    /// What each partitioner does: equal placements together, the most common first. Defaults of
    /// clients come first in each group. The rules under their own names follow.
    pub answers: Vec<PartitionerAnswer>,
    /// Rules that put every key on the same partition with this partition count, but not with
    /// another one. Empty without a key.
    #[serde(rename = "same_here")]
    pub equivalent_rules: Vec<SameHere>,
}

/// The key and the partition count that were asked about.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ExplainedKey {
    /// The key; null for a record without one.
    #[serde(flatten)]
    pub key: ShownKey,
    /// The partition count.
    pub partitions: u32,
}

/// Two rules that give every key the same partition with this partition count.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SameHere {
    /// The names of both rules.
    pub rules: [&'static str; 2],
    /// A partition count with which the rules differ: 1.5 times this count, rounded down.
    #[serde(rename = "part_at")]
    pub diverging_count: u32,
}

/// The clients that put the key on one partition with their default settings.
#[derive(Clone, Debug, Serialize)]
pub struct ClientsOnPartition {
    /// The partition; null where the client chooses when it sends.
    pub partition: Option<u32>,
    /// The clients, grouped by their rule.
    pub clients: Vec<EquivalentClients>,
}

/// Clients whose defaults do the same with every key.
#[derive(Clone, Debug, Serialize)]
pub struct EquivalentClients {
    /// The clients' names, the best known first.
    pub names: Vec<&'static str>,
    /// The clients in `names` that have two partitioners, each with the condition under which it
    /// belongs to this group.
    pub conditions: Vec<ClientCondition>,
    /// The rule that gives the partition, or how the client chooses one.
    pub rule: String,
    /// How often these clients differ from the partition's first group; null for that group.
    pub coincidence: Option<String>,
}

/// The condition under which a client with two partitioners uses one of them.
#[derive(Clone, Debug, Serialize)]
pub struct ClientCondition {
    /// The client's name.
    pub client: &'static str,
    /// The condition, such as `with the output kafka`.
    pub condition: &'static str,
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
    pub kind: PartitionerKind,
    /// Whether this partitioner is the default of a current client.
    pub default: bool,
    /// What the partitioner does with a non-empty key, usually the name of a rule.
    pub keyed: Policy,
    /// The key's 32-bit hash; null without a key, where the rule has no such hash, and where keys
    /// are redacted.
    pub hash: Option<u32>,
    /// `partition`; `unassigned` where the client chooses when it sends; `refused`; or `unknown`
    /// where the key does not contain what the client hashes.
    pub placement: PlacementKind,
    /// The partition; null unless `placement` is `partition`.
    pub partition: Option<u32>,
    /// What the partitioner does with an empty key.
    pub empty_key: Policy,
    /// What the partitioner does with a null key.
    pub null_key: Policy,
    /// What the partitioner hashes: key, or another input such as database.
    #[serde(serialize_with = "as_json::hashed_input")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub hashed_input: HashedInput,
    /// Whether the partition is valid only if the key is that other input, such as a database name.
    pub is_assumed: bool,
}

named_enum! {
    /// What a partitioner is named after.
    pub enum PartitionerKind {
        /// A client, or a setting of a client.
        Client = "client",
        /// A rule that is listed under its own name.
        Rule = "rule",
    }
}

impl PartitionerAnswer {
    /// Returns whether the key alone is enough to say what the client does with the record.
    pub(super) fn is_decided_by_key(&self) -> bool {
        !self.is_assumed && self.placement != PlacementKind::Unknown
    }
}
