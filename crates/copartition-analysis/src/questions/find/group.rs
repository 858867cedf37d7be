//! Says which members of a consumer group read a key, and whether the group has committed its
//! records.

use serde::Serialize;

use super::Find;
use crate::questions::consumer_group::{GroupDescription, GroupMember, GroupState};
use crate::report::{Report, TableColumn, TableRow, format_optional_number};

/// The most members that are named if none of them has the key's partition.
const MAX_NAMED_MEMBERS: usize = 10;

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
    /// Whether the key's consumers are known: the group is stable, and each of `partitions` has a
    /// member. If this is false, a null `member` does not mean that the key has no consumer.
    pub is_known: bool,
    /// Why the key's consumers are not known; null if they are.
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
    /// The offset after the partition's last record, including those of open transactions.
    pub end_offset: Option<i64>,
    /// Whether the committed offset is past the key's last record on the partition. Many clients
    /// commit a record before they have processed it. Null without a commit or a record, if an open
    /// transaction hid records, or if the committed offset is beyond the end.
    pub is_past_key: Option<bool>,
    /// Whether the member's client id and host do not identify it.
    #[serde(skip)]
    needs_member_id: bool,
}

/// How far a consumer group has read one partition.
#[derive(Clone, Copy, Debug)]
pub struct GroupProgress {
    /// The group's committed offset, if it has one.
    pub committed_offset: Option<i64>,
    /// The partition's high watermark. It must not be older than the committed offset.
    pub end_offset: i64,
}

impl Find {
    /// Adds who reads the key. Call this after the last source was read. `progress` has one
    /// element for each partition of the topic.
    pub fn add_group(&mut self, group: &GroupDescription, progress: &[GroupProgress]) {
        let mut last_offsets: Vec<(u32, Option<i64>)> =
            self.locations.iter().map(|found| (found.partition, found.last_offset)).collect();
        if last_offsets.is_empty() {
            last_offsets.extend(self.expected_partition.map(|partition| (partition, None)));
        }

        let members = group.find_members(&self.topic);
        let to_consumer = |(partition, last_offset): (u32, Option<i64>)| {
            let member = members.get(&partition);
            let progress = progress.get(partition as usize);
            // A commit beyond the end is left over from an earlier topic, or was set by hand.
            let valid_commit = progress
                .and_then(|it| it.committed_offset.filter(|offset| *offset <= it.end_offset));
            let last_offset = if self.has_newest_records { last_offset } else { None };
            KeyConsumer {
                partition,
                member: member.map(|member| member.to_shown(&self.key_display)),
                committed_offset: progress.and_then(|it| it.committed_offset),
                end_offset: progress.map(|it| it.end_offset),
                is_past_key: valid_commit.zip(last_offset).map(|(next, last)| next > last),
                needs_member_id: member.is_some_and(|member| group.has_lookalike(member)),
            }
        };
        let partitions: Vec<KeyConsumer> = last_offsets.into_iter().map(to_consumer).collect();

        let unassigned: Vec<u32> =
            partitions.iter().filter(|it| it.member.is_none()).map(|it| it.partition).collect();
        let reason = match group.describe_doubt(&self.topic) {
            // While a classic group rebalances, the broker lists its members without partitions.
            Some(doubt) if group.state == GroupState::Rebalancing && !unassigned.is_empty() => {
                Some(doubt + &self.name_members(group))
            }
            Some(doubt) => Some(doubt),
            None if partitions.is_empty() => {
                Some("the key has no fixed partition, so any member can receive it".into())
            }
            None if unassigned.is_empty() => None,
            None => {
                let problem = group.describe_unassigned(&self.topic, &unassigned);
                Some(format!("{problem}; {}", group.advise_on_unassigned()))
            }
        };
        self.group = Some(KeyGroup {
            name: group.name.clone(),
            state: group.state,
            assignor: group.current_assignor(),
            is_known: reason.is_none(),
            reason,
            partitions,
        });
    }

    /// Returns a further sentence with the group's first members, or nothing if it has none.
    fn name_members(&self, group: &GroupDescription) -> String {
        let describe = |(member, _): &(GroupMember, _)| {
            member.to_shown(&self.key_display).describe(group.has_lookalike(member))
        };
        let names: Vec<_> = group.members.iter().take(MAX_NAMED_MEMBERS).map(describe).collect();
        match group.members.len() {
            0 => String::new(),
            1..=MAX_NAMED_MEMBERS => format!(". Its members are {}", names.join(", ")),
            count => format!(". Its {count} members include {}", names.join(", ")),
        }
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

        let has_member_ids = group.partitions.iter().any(|consumer| consumer.needs_member_id);
        let has_instance_ids = group.has_static_member();
        let rows = group.partitions.iter().map(|consumer| {
            let member = consumer.member.as_ref();
            let is_past_key = match consumer.is_past_key {
                Some(true) => "yes",
                Some(false) => "no",
                None => "-",
            };
            let mut cells = vec![
                consumer.partition.to_string(),
                format_optional_number(consumer.committed_offset),
                format_optional_number(consumer.end_offset),
                is_past_key.into(),
                member.map_or("-", |member| &member.host).into(),
                member.map_or("-", |member| &member.client_id).into(),
            ];
            if has_member_ids {
                cells.push(member.map_or("-", |member| &member.member_id).into());
            }
            if has_instance_ids {
                cells.push(member.and_then(|it| it.instance_id.as_deref()).unwrap_or("-").into());
            }
            TableRow::Cells(cells)
        });
        let numbers = ["partition", "committed", "end"].map(TableColumn::number);
        let texts = ["past the key's last record", "host", "client id"]
            .into_iter()
            .chain(has_member_ids.then_some("member id"))
            .chain(has_instance_ids.then_some("instance id"));
        report.add_table(numbers.into_iter().chain(texts.map(TableColumn::text)), rows);
        report.add_facts(group.cautions().map(|text| ("note", text.into())));
    }

    /// Returns what [`add_group_to_report`](Self::add_group_to_report) shows, as sentences.
    pub(super) fn group_notes(&self) -> Vec<String> {
        let Some(group) = &self.group else { return Vec::new() };
        let mut notes = self.describe_group(group);
        if group.has_partition_details() {
            notes.extend(group.partitions.iter().map(KeyConsumer::describe));
            notes.extend(group.cautions().map(String::from));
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

    fn has_static_member(&self) -> bool {
        self.partitions.iter().flat_map(|it| &it.member).any(|member| member.instance_id.is_some())
    }

    /// Returns what the members and offsets of the key's partitions do not prove.
    fn cautions(&self) -> impl Iterator<Item = &'static str> {
        let is_past_key = self.partitions.iter().any(|it| it.is_past_key == Some(true));
        let is_beyond_end = self.partitions.iter().any(|it| it.committed_offset > it.end_offset);
        let cautions = [
            (is_past_key, "many clients commit a record before they have processed it"),
            (is_beyond_end, "the committed offset is beyond the end, so it is not from this data"),
            (self.has_static_member(), "a static member stays listed for a while after it stops"),
        ];
        cautions.into_iter().filter_map(|(applies, text)| applies.then_some(text))
    }
}

impl KeyConsumer {
    fn describe(&self) -> String {
        let member = self.member.as_ref().map_or_else(String::new, |member| {
            format!(" is assigned to {}, and", member.describe(self.needs_member_id))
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
        let end = self.end_offset.map(|end| format!(". It ends at {end}")).unwrap_or_default();
        format!("partition {}{member} has {commit}{position}{end}", self.partition)
    }
}
