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
    /// The group does not exist, or has a type that librdkafka cannot tell from that, such as
    /// `group.protocol=streams`.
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
}

impl GroupDescription {
    /// Returns the description of a group whose members are not known, or that has none.
    pub fn without_members(name: &str, state: GroupState) -> Self {
        Self {
            name: name.into(),
            state,
            assignor: String::new(),
            is_assigned_by_broker: false,
            members: Vec::new(),
        }
    }

    /// Returns the member of each partition of `topic` that has one.
    ///
    /// # Errors
    ///
    /// Returns the reason as a sentence, unless the group is stable and reads the topic.
    pub(super) fn find_members(&self, topic: &str) -> Result<BTreeMap<u32, &GroupMember>, String> {
        if let Some(reason) = self.describe_unstable_state() {
            return Err(reason);
        }

        let mut members = BTreeMap::new();
        for (member, partitions) in &self.members {
            let in_topic = partitions.iter().filter(|(name, _)| name == topic);
            members.extend(in_topic.map(|(_, partition)| (*partition, member)));
        }
        if members.is_empty() {
            return Err(format!("the group {} does not read {topic}", self.name));
        }
        Ok(members)
    }

    /// Returns the assignor's name if the group is stable. At other times it may be outdated.
    pub(super) fn current_assignor(&self) -> Option<String> {
        (self.state == GroupState::Stable).then(|| self.assignor.clone())
    }

    /// Explains why a partition has no member, although the group is stable and reads its topic. A
    /// cooperative rebalance has two rounds, and the group is stable between them.
    pub(super) fn describe_unassigned(&self, topic: &str, partition: u32) -> String {
        format!(
            "no member of the group {} has partition {partition} of {topic} now. Try again. If \
             that lasts, restart the consumers, which may have missed added partitions",
            self.name
        )
    }

    fn describe_unstable_state(&self) -> Option<String> {
        let name = &self.name;
        match self.state {
            GroupState::Stable => None,
            GroupState::Empty => Some(format!("the group {name} is empty, so it has no consumer")),
            GroupState::Rebalancing => Some(format!("the group {name} is rebalancing. Try again")),
            GroupState::Unknown => Some(format!(
                "the group {name} does not exist, or it uses group.protocol=streams, which \
                 librdkafka cannot describe. Check its name. In Kafka Streams, \
                 queryMetadataForKey returns the instance that has a key"
            )),
            GroupState::NotDescribed => Some(format!(
                "the group {name} cannot be described as a consumer group. It may belong to \
                 another kind of client, such as the workers of Kafka Connect"
            )),
        }
    }
}

impl GroupMember {
    /// Returns the member as a result may show it. Its ids often contain the name of its host.
    pub(super) fn to_shown(&self, key_display: &KeyDisplay) -> Self {
        if !key_display.redact {
            return self.clone();
        }
        let [member_id, client_id, host] = [&self.member_id, &self.client_id, &self.host]
            .map(|text| redacted_digest(text.as_bytes()));
        Self { member_id, client_id, host }
    }
}
