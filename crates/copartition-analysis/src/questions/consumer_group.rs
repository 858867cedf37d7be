//! A consumer group as its coordinator describes it. With it, `find` says which member reads a key,
//! and `compare` checks that one member reads both sides of a join.
//!
//! A *member* is one consumer of the group. The *assignor* is the algorithm that divides the
//! partitions among the members.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::key::{KeyDisplay, redacted_digest};

/// A consumer group, and the partitions that each of its members has at one moment.
#[derive(Clone, Debug)]
pub struct GroupDescription {
    /// The group id.
    pub name: String,
    /// Whether the members' partitions are known.
    pub state: GroupState,
    /// The assignor's name, such as `range`. It is empty unless the group has agreed on one.
    pub assignor: String,
    /// Whether the broker runs the assignor (`group.protocol=consumer`), instead of a member.
    pub is_assigned_by_broker: bool,
    /// Whether the group is unknown because the cluster's list of groups lacks it. That list omits
    /// the groups that the user may not describe.
    pub is_unlisted: bool,
    /// Each member, with its pairs of a topic and a partition.
    pub members: Vec<(GroupMember, Vec<(String, u32)>)>,
}

/// The state of a consumer group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum GroupState {
    /// The members have their partitions.
    Stable,
    /// The group has no members.
    Empty,
    /// Partitions are moving between the members.
    Rebalancing,
    /// The group was not found. It may be a share group or use `group.protocol=streams`, which
    /// librdkafka cannot describe.
    Unknown,
    /// The group exists, but not as a consumer group in a known state. Kafka Connect's workers form
    /// such a group.
    NotDescribed,
}

/// One consumer of a group. If keys are redacted, each field is a digest.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct GroupMember {
    /// The id that is unique within the group.
    pub member_id: String,
    /// The consumer's `client.id`, which several members can share.
    pub client_id: String,
    /// The address from which the consumer connected, as the broker reports it.
    pub host: String,
    /// The `group.instance.id` of a static member, which stays listed for a while after it stops.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub instance_id: Option<String>,
}

impl GroupDescription {
    /// Returns the description of a group whose members are not known, or that has none.
    pub fn without_members(name: &str, state: GroupState) -> Self {
        Self {
            name: name.into(),
            state,
            assignor: String::new(),
            is_assigned_by_broker: false,
            is_unlisted: false,
            members: Vec::new(),
        }
    }

    /// Returns the member that the broker lists for each partition of `topic` that has one.
    pub(super) fn find_members(&self, topic: &str) -> BTreeMap<u32, &GroupMember> {
        let mut members = BTreeMap::new();
        for (member, partitions) in &self.members {
            let in_topic = partitions.iter().filter(|(name, _)| name == topic);
            members.extend(in_topic.map(|(_, partition)| (*partition, member)));
        }
        members
    }

    /// Returns whether another member has the same client id and host as `member`. Consumers that
    /// keep their client's default id differ only in their member ids.
    pub(super) fn has_lookalike(&self, member: &GroupMember) -> bool {
        self.members.iter().any(|(other, _)| {
            other.member_id != member.member_id
                && (&other.client_id, &other.host) == (&member.client_id, &member.host)
        })
    }

    /// Returns the assignor's name if the group is stable. At other times it may be outdated.
    pub(super) fn current_assignor(&self) -> Option<String> {
        (self.state == GroupState::Stable).then(|| self.assignor.clone())
    }

    /// Says that `partitions`, of which there is at least one, have no member.
    pub(super) fn describe_unassigned(&self, topic: &str, partitions: &[u32]) -> String {
        let subject = match partitions {
            [first, _, ..] => format!("partition {first} and {} more", partitions.len() - 1),
            _ => format!("partition {}", partitions.first().unwrap_or(&0)),
        };
        format!("no member of the group {} has {subject} of {topic} now", self.name)
    }

    /// Says what to do about partitions that a stable group has not assigned. That can be temporary,
    /// because a cooperative rebalance has two rounds, and the group is stable between them.
    pub(super) fn advise_on_unassigned(&self) -> String {
        let mut advice = String::from(
            "if that lasts, restart the consumers, which may have missed added partitions",
        );
        if self.has_static_member() {
            // A static member that comes back in time gets its old partitions without a rebalance.
            advice += ". Keep a static member stopped until its session times out";
        }
        advice
    }

    pub(super) fn has_static_member(&self) -> bool {
        self.members.iter().any(|(member, _)| member.instance_id.is_some())
    }

    /// Returns why the readers of `topic` are not known, unless the group is stable and reads it.
    pub(super) fn describe_doubt(&self, topic: &str) -> Option<String> {
        let name = &self.name;
        Some(match self.state {
            GroupState::Stable if !self.find_members(topic).is_empty() => return None,
            GroupState::Stable => format!("the group {name} does not read {topic}"),
            GroupState::Empty => format!(
                "the group {name} has no members. A consumer that uses assign() is not a member"
            ),
            GroupState::Rebalancing => {
                format!("the group {name} is rebalancing, so its partitions can still move")
            }
            GroupState::Unknown => {
                let access =
                    if self.is_unlisted { ", and that you have Describe on it" } else { "" };
                format!(
                    "the group {name} was not found. Check its name{access}. librdkafka cannot \
                     describe a share group, or one with group.protocol=streams. In Kafka Streams, \
                     queryMetadataForKey returns the instance that has a key"
                )
            }
            GroupState::NotDescribed => format!(
                "the group {name} cannot be described as a consumer group. It may belong to \
                 another kind of client, such as the workers of Kafka Connect"
            ),
        })
    }
}

impl GroupMember {
    /// Names the member and its host. With `needs_member_id`, its client id does not identify it.
    pub(super) fn describe(&self, needs_member_id: bool) -> String {
        let id = if needs_member_id { &self.member_id } else { &self.client_id };
        let instance = self.instance_id.as_ref().map(|id| format!(" (instance id {id})"));
        format!("{id}{} at {}", instance.unwrap_or_default(), self.host)
    }

    /// Returns the member as a result may show it. Its ids often contain the name of its host.
    pub(super) fn to_shown(&self, key_display: &KeyDisplay) -> Self {
        if !key_display.redact {
            return self.clone();
        }
        let [member_id, client_id, host] = [&self.member_id, &self.client_id, &self.host]
            .map(|text| redacted_digest(text.as_bytes()));
        let instance_id = self.instance_id.as_ref().map(|id| redacted_digest(id.as_bytes()));
        Self { member_id, client_id, host, instance_id }
    }
}
