//! Checks that a consumer group gives equal partition numbers of two topics to the same member.
//!
//! A consumer can join only the partitions that it reads, so co-partitioned topics are not enough.
//! The current assignment can prove a fault. Whether it proves the opposite depends on the
//! [`Assignor`].

use std::collections::BTreeMap;

use serde::Serialize;

use super::{Compared, ComparedTopic};
use crate::answer::{AnalysisResult, CsvTable, RowSink};
use crate::key::KeyDisplay;
use crate::questions::consumer_group::{GroupDescription, GroupMember, GroupState};
use crate::report::{InputContext, Report, Severity};
use crate::status::Status;

/// The page with each client's way to get the assignor `range`.
const MANUAL_PAGE: &str = "docs/tasks/check-before-a-join.md";

/// The result of `compare --group`: whether topics are co-partitioned, and whether one member of a
/// consumer group reads equal partitions of all of them. `passed` covers both conditions.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ComparedWithGroup {
    /// The comparison of the topics' records.
    #[serde(flatten)]
    pub compared: Compared,
    /// The check of the consumer group.
    pub group: ComparedGroup,
}

/// The consumer group that joins the compared topics, as it was when the comparison started.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ComparedGroup {
    /// The group id.
    pub name: String,
    /// The group's state.
    pub state: GroupState,
    /// The name of the group's assignor; null unless the group is stable.
    pub assignor: Option<String>,
    /// The members of the first topic, compared with those of each other topic.
    pub comparisons: Vec<MemberComparison>,
}

/// Whether equal partition numbers of two topics go to the same member of a group.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct MemberComparison {
    /// The first topic's name.
    pub one: String,
    /// The other topic's name.
    pub other: String,
    /// True if they do now and the assignor can keep it so, and false if they do not. Null if that cannot
    /// be told.
    pub passed: Option<bool>,
    /// The verdict and its reason.
    pub sentence: String,
    /// What to change in the consumers; null if there is no advice.
    pub fix: Option<String>,
    /// The partition numbers that have different members, in ascending order.
    pub different_partitions: Vec<DifferentMembers>,
}

/// A partition number that goes to one member in one topic, and to another in the other topic.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DifferentMembers {
    /// The partition number.
    pub partition: u32,
    /// Its member in the first topic.
    pub one_member: GroupMember,
    /// Its member in the other topic.
    pub other_member: GroupMember,
}

/// What an assignor guarantees about equal partition numbers of topics with equal partition counts.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Assignor {
    /// It divides each topic among that topic's subscribers in the same way, so the partitions stay
    /// together if the topics have the same subscribers.
    Range,
    /// Kafka Streams keeps the partitions together if one sub-topology reads both topics. That is so
    /// for a direct join, but not after a repartition, or for a foreign-key join.
    Streams,
    /// Faust keeps topics with equal partition counts together, by rules of its own.
    Faust,
    /// It balances the partitions of all topics at once, so they are together only by chance.
    Other,
}

impl Assignor {
    fn from_name(name: &str) -> Self {
        match name {
            "range" => Self::Range,
            "stream" => Self::Streams,
            "faust" => Self::Faust,
            _ => Self::Other,
        }
    }
}

impl Compared {
    /// Adds the check of a consumer group. `topic_names` are the broker's names for the compared
    /// topics, in the same order.
    pub fn with_group(self, group: &GroupDescription, topic_names: &[&str]) -> ComparedWithGroup {
        let topics: Vec<_> = self.topics.iter().zip(topic_names.iter().copied()).collect();
        let mut comparisons = Vec::new();
        if let Some((first, others)) = topics.split_first() {
            for other in others {
                comparisons.push(compare_members(group, [*first, *other], &self.key_display));
            }
        }

        let group = ComparedGroup {
            name: group.name.clone(),
            state: group.state,
            assignor: group.current_assignor(),
            comparisons,
        };
        let mut result = ComparedWithGroup { compared: self, group };
        result.compared.passed = result.status().passed();
        result
    }
}

impl ComparedWithGroup {
    /// Returns what the report says about the group, for an output format that has no place for it.
    pub fn notes(&self) -> Vec<String> {
        self.group.to_facts().into_iter().map(|(label, text)| format!("{label}: {text}")).collect()
    }
}

impl AnalysisResult for ComparedWithGroup {
    fn set_context(&mut self, context: &InputContext) {
        self.compared.set_context(context);
    }

    fn status(&self) -> Status {
        let statuses = self.group.comparisons.iter().map(MemberComparison::status);
        statuses.fold(self.compared.status(), Status::min)
    }

    fn to_report(&self, name: &str, max_rows: usize) -> Report {
        let mut report = self.compared.to_report(name, max_rows);
        let mut facts = self.group.to_facts();

        // The headline must agree with the exit status, so the worse of the two results gets it.
        if let Some(worst) = self.group.comparisons.iter().min_by_key(|it| it.status())
            && worst.status() < self.compared.status()
        {
            let severity = Severity::from_status(worst.status(), false);
            facts.retain(|(_, text)| *text != worst.sentence);
            facts.push(("topics", report.replace_headline(worst.sentence.clone(), severity)));
        }
        report.prepend_facts(facts);
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        self.compared.write_rows(rows)?;
        rows.write_row("group", &self.group)
    }

    fn to_csv(&self) -> CsvTable<'_> {
        self.compared.to_csv()
    }
}

impl ComparedGroup {
    /// Returns each comparison's verdict, example and fix. Equal lines are listed only once.
    fn to_facts(&self) -> Vec<(&'static str, String)> {
        let mut facts = Vec::new();
        for comparison in &self.comparisons {
            let lines = [
                Some(("group", comparison.sentence.clone())),
                comparison.describe_example().map(|example| ("example", example)),
                comparison.fix.clone().map(|fix| ("fix", fix)),
            ];
            for line in lines.into_iter().flatten() {
                if !facts.contains(&line) {
                    facts.push(line);
                }
            }
        }
        facts
    }
}

impl MemberComparison {
    const fn status(&self) -> Status {
        match self.passed {
            Some(true) => Status::Passed,
            Some(false) => Status::Failed,
            None => Status::Unknown,
        }
    }

    /// Names the two members of the first partition whose members differ.
    fn describe_example(&self) -> Option<String> {
        let DifferentMembers { partition, one_member, other_member } =
            self.different_partitions.first()?;
        // Consumers that keep their client's default id differ only in their member ids.
        let are_alike =
            one_member.client_id == other_member.client_id && one_member.host == other_member.host;
        let [one, other] = [one_member, other_member].map(|member| member.describe(are_alike));
        Some(format!(
            "partition {partition} of {} goes to {one}, but that of {} to {other}",
            self.one, self.other
        ))
    }
}

/// Compares the members of two topics. Each topic comes with its name on the broker.
fn compare_members(
    group: &GroupDescription,
    topics: [(&ComparedTopic, &str); 2],
    key_display: &KeyDisplay,
) -> MemberComparison {
    let [one, other] = topics.map(|(topic, _)| topic.name.as_str());
    let undecided = |reason: &str| MemberComparison {
        one: one.into(),
        other: other.into(),
        passed: None,
        sentence: format!(
            "cannot tell whether one consumer reads equal partitions of {one} and {other}: {reason}"
        ),
        fix: None,
        different_partitions: Vec::new(),
    };

    if let Some(doubt) = topics.iter().find_map(|(_, name)| group.describe_doubt(name)) {
        return undecided(&doubt);
    }
    let members = topics.map(|(_, name)| group.find_members(name));

    // The members that have missed added partitions divide the others differently too.
    let mut counts = Vec::new();
    for ((topic, name), members) in topics.iter().zip(&members) {
        let count = count_partitions(topic, members);
        let unassigned: Vec<u32> = (0..count).filter(|it| !members.contains_key(it)).collect();
        if !unassigned.is_empty() {
            let problem = group.describe_unassigned(name, &unassigned);
            return MemberComparison {
                fix: Some(group.advise_on_unassigned()),
                ..undecided(&problem)
            };
        }
        counts.push(count);
    }
    counts.dedup();
    let [count] = counts[..] else {
        return undecided("no assignor can keep them together while the partition counts differ");
    };

    let different_partitions = find_different_members(&members, key_display);
    let is_together = different_partitions.is_empty();
    let GroupDescription { name, assignor, .. } = group;
    let assignment = if is_together {
        format!("the group {name} gives equal partitions of {one} and {other} to the same member")
    } else {
        format!(
            "the group {name} gives {} of {count} partitions to different members in {one} and \
             {other}",
            different_partitions.len()
        )
    };
    let subscribe = format!("subscribe every member to both {one} and {other}");
    let (passed, sentence, fix) = match (Assignor::from_name(assignor), is_together) {
        (Assignor::Range, true) => {
            let request = if group.is_assigned_by_broker { ", and asks for range" } else { "" };
            let sentence = format!(
                "{assignment} now. The assignor range keeps it so while every member subscribes \
                 to both{request}"
            );
            (Some(true), sentence, None)
        }
        (Assignor::Streams, true) => {
            let sentence = format!(
                "{assignment} now. Kafka Streams keeps it so if one sub-topology reads both"
            );
            (Some(true), sentence, None)
        }
        (Assignor::Range, false) => (
            Some(false),
            format!("{assignment}, although its assignor is range"),
            Some(format!("{subscribe}{}", describe_other_cause(group))),
        ),
        (Assignor::Faust, true) => (
            None,
            format!("cannot tell whether a join will keep working: {assignment} now"),
            Some(
                "keep the assignor faust, which is made for joins. This check cannot confirm it, \
                 so its status stays 3"
                    .into(),
            ),
        ),
        (Assignor::Faust, false) => (
            Some(false),
            format!("{assignment}, with the assignor faust"),
            Some(format!("keep that assignor, and {subscribe}. The status is then 3 at best")),
        ),
        (Assignor::Streams, false) => (
            None,
            format!(
                "cannot tell whether a join is affected: {assignment}. Kafka Streams keeps only \
                 the topics of one sub-topology together, and Topology.describe() lists those"
            ),
            None,
        ),
        (Assignor::Other, true) => (
            None,
            format!(
                "cannot tell whether a join will keep working: {assignment} now, but with the \
                 assignor {assignor}, the next rebalance can separate them"
            ),
            Some(advise_range(group)),
        ),
        (Assignor::Other, false) => (
            Some(false),
            format!("{assignment}, with the assignor {assignor}"),
            Some(advise_range(group)),
        ),
    };
    MemberComparison {
        one: one.into(),
        other: other.into(),
        passed,
        sentence,
        fix,
        different_partitions,
    }
}

/// Returns how many partitions the group has to assign. That is more than the compared count if the
/// user has overridden that count, or if the topic has grown since it was opened.
fn count_partitions(topic: &ComparedTopic, members: &BTreeMap<u32, &GroupMember>) -> u32 {
    let assigned = members.last_key_value().map_or(0, |(last, _)| last.saturating_add(1));
    topic.partitions.max(assigned)
}

/// Lists the partition numbers that have a member in both topics, but not the same one.
fn find_different_members(
    [one_members, other_members]: &[BTreeMap<u32, &GroupMember>; 2],
    key_display: &KeyDisplay,
) -> Vec<DifferentMembers> {
    let mut different = Vec::new();
    for (partition, one) in one_members {
        if let Some(other) = other_members.get(partition)
            && one.member_id != other.member_id
        {
            different.push(DifferentMembers {
                partition: *partition,
                one_member: one.to_shown(key_display),
                other_member: other.to_shown(key_display),
            });
        }
    }
    different
}

/// Returns a further sentence with what else can make `range` separate partitions, if anything. The
/// broker's description does not show the members' subscriptions, so it rules out neither cause.
fn describe_other_cause(group: &GroupDescription) -> String {
    if !group.is_assigned_by_broker {
        return format!(
            ". If they all do, their client's version may have a range that is not Kafka's, as in \
             old Sarama, or franz-go with racks: see {MANUAL_PAGE}"
        );
    }
    if group.has_static_member() {
        return format!(
            ". If they all do, static members may have kept the partitions of an earlier assignor: \
             see {MANUAL_PAGE}"
        );
    }
    String::new()
}

/// Says how a group changes to the assignor `range`, which depends on its protocol.
fn advise_range(group: &GroupDescription) -> String {
    if group.is_assigned_by_broker {
        return format!(
            "set group.remote.assignor=range in every member that has group.protocol=consumer, and \
             in no other. For static members, see {MANUAL_PAGE}"
        );
    }
    // The coordinator rejects a member that has no assignor in common with the running ones.
    format!(
        "stop all members, and start them with an assignor named range: \
         partition.assignment.strategy=range in librdkafka. For other clients, of which some cannot \
         pass this check, see {MANUAL_PAGE}"
    )
}
