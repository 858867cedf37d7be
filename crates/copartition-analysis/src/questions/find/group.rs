//! Says which members of a consumer group read a key, and whether the group has committed its
//! records.

use serde::Serialize;

use super::Find;
use crate::questions::consumer_group::{GroupDescription, GroupMember, GroupState};
use crate::report::{Report, TableColumn, TableRow, format_optional_number};

/// The consumer group that reads a key, as it was when the search started.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyGroup {
    /// The group id.
    pub name: String,
    /// The group's state.
    pub state: GroupState,
    /// The name of the group's assignor; null unless the group is stable.
    pub assignor: Option<String>,
    /// Whether the key's consumers are known: each of `partitions` has a member, or the group is
    /// empty. If this is false, a null `member` does not mean that the key has no consumer.
    pub is_known: bool,
    /// Why a partition has no member, or why there is no partition; null otherwise.
    pub reason: Option<String>,
    /// Each partition that has records of the key. If none has, the partition of `placed_on`.
    pub partitions: Vec<KeyConsumer>,
}

/// What a consumer group does with one partition of a key.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyConsumer {
    /// The partition.
    pub partition: u32,
    /// The member that has the partition; null if there is none, or it is not known.
    pub member: Option<GroupMember>,
    /// The offset of the next record that the group will read, according to its last commit; null
    /// without a commit.
    pub committed_offset: Option<i64>,
    /// Whether that offset is past the key's last record on the partition; null without a commit or
    /// a record.
    pub is_past_key: Option<bool>,
}

impl Find {
    /// Adds who reads the key. Call this after the last source was read. `committed_offsets` has
    /// the group's offset for each partition of the topic.
    pub fn add_group(&mut self, group: &GroupDescription, committed_offsets: &[Option<i64>]) {
        let mut last_offsets: Vec<(u32, Option<i64>)> =
            self.locations.iter().map(|found| (found.partition, found.last_offset)).collect();
        if last_offsets.is_empty() {
            last_offsets.extend(self.expected_partition.map(|partition| (partition, None)));
        }

        let members = group.find_members(&self.topic);
        let to_consumer = |(partition, last_offset): (u32, Option<i64>)| {
            let member = members.as_ref().ok().and_then(|members| members.get(&partition));
            let committed_offset = committed_offsets.get(partition as usize).copied().flatten();
            KeyConsumer {
                partition,
                member: member.map(|member| member.to_shown(&self.key_display)),
                committed_offset,
                is_past_key: committed_offset.zip(last_offset).map(|(next, last)| next > last),
            }
        };
        let partitions: Vec<KeyConsumer> = last_offsets.into_iter().map(to_consumer).collect();

        let reason = match members {
            Err(reason) => Some(reason),
            Ok(_) if partitions.is_empty() => {
                Some("the key has no fixed partition, so any member can receive it".into())
            }
            Ok(_) => {
                let unassigned = partitions.iter().find(|consumer| consumer.member.is_none());
                unassigned.map(|it| group.describe_unassigned(&self.topic, it.partition))
            }
        };
        self.group = Some(KeyGroup {
            name: group.name.clone(),
            state: group.state,
            assignor: group.current_assignor(),
            is_known: reason.is_none() || group.state == GroupState::Empty,
            reason,
            partitions,
        });
    }

    /// Returns whether a group was asked for, and its members for the key are not known.
    pub(super) fn is_consumer_unknown(&self) -> bool {
        self.group.as_ref().is_some_and(|group| !group.is_known)
    }

    /// Adds the group, and a table with its member and its offset for each partition of the key.
    pub(super) fn add_group_to_report(&self, report: &mut Report) {
        let Some(group) = &self.group else { return };
        report.add_facts(["group", "note"].into_iter().zip(self.describe_group(group)));
        if !group.has_partition_details() {
            return;
        }

        let rows = group.partitions.iter().map(|consumer| {
            let member = consumer.member.as_ref();
            let is_past_key = match consumer.is_past_key {
                Some(true) => "yes",
                Some(false) => "no",
                None => "-",
            };
            TableRow::Cells(vec![
                consumer.partition.to_string(),
                format_optional_number(consumer.committed_offset),
                is_past_key.into(),
                member.map_or("-", |member| &member.host).into(),
                member.map_or("-", |member| &member.client_id).into(),
            ])
        });
        let numbers = ["partition", "committed offset"].map(TableColumn::number);
        let texts = ["past the key's last record", "host", "client id"].map(TableColumn::text);
        report.add_table(numbers.into_iter().chain(texts), rows);
    }

    /// Returns what [`add_group_to_report`](Self::add_group_to_report) shows, as sentences.
    pub(super) fn group_notes(&self) -> Vec<String> {
        let Some(group) = &self.group else { return Vec::new() };
        let mut notes = self.describe_group(group);
        if group.has_partition_details() {
            notes.extend(group.partitions.iter().map(KeyConsumer::describe));
        }
        notes
    }

    /// Names the group or says why it has no member for the key, and explains a partition that is
    /// shown without records.
    fn describe_group(&self, group: &KeyGroup) -> Vec<String> {
        let mut sentences = vec![group.reason.clone().unwrap_or_else(|| {
            let assignor = group.assignor.as_deref().unwrap_or_default();
            format!("the group {} is stable, with the assignor {assignor}", group.name)
        })];
        if self.locations.is_empty()
            && group.has_partition_details()
            && let Some(partition) = self.expected_partition
        {
            sentences.push(format!(
                "the key was not found, so this is for partition {partition}, where {} puts it",
                self.partitioner.name()
            ));
        }
        sentences
    }
}

impl KeyGroup {
    /// Returns whether any partition of the key has a member or a committed offset to show.
    fn has_partition_details(&self) -> bool {
        self.partitions.iter().any(|it| it.member.is_some() || it.committed_offset.is_some())
    }
}

impl KeyConsumer {
    fn describe(&self) -> String {
        let member = self.member.as_ref().map_or_else(String::new, |member| {
            format!(" is read by {} at {}, and", member.client_id, member.host)
        });
        let commit = self.committed_offset.map_or_else(
            || "no committed offset".into(),
            |offset| format!("the committed offset {offset}"),
        );
        let position = match self.is_past_key {
            Some(true) => ", which is past the key's last record",
            Some(false) => ", which is not past the key's last record",
            None => "",
        };
        format!("partition {}{member} has {commit}{position}", self.partition)
    }
}
