//! Tests what `find` and `compare` conclude from the description of a consumer group.
//!
//! The suite `live` gets such descriptions from real consumers. These tests add the states that
//! are expensive or too brief to produce there.

use copartition::{PartitionCount, Rule};
use copartition_analysis::records::RecordMetadata;
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{
    AnalysisResult, ComparedWithGroup, Error, Find, FindOptions, GroupDescription, GroupMember,
    GroupProgress, GroupState, KeyDisplay, ObservedTopic, Status, TopicToCompare, compare,
};
use copartition_input::{InputFormat, ReadOptions, open};

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

const TOPICS: [&str; 3] = ["orders", "payments", "refunds"];

/// The states in which a group's members are not known, each with a part of its explanation.
const UNSTABLE_STATES: [(GroupState, &str); 4] = [
    (GroupState::Empty, "has no members. A consumer that uses assign() is not a member"),
    (GroupState::Rebalancing, "is rebalancing"),
    (GroupState::Unknown, "was not found. Check its name. "),
    (GroupState::NotDescribed, "cannot be described"),
];

/// Returns a stable group of the members `a` and `b`. `assignments` has a text for each of the
/// [`TOPICS`], whose characters are the members of its partitions. `-` stands for no member.
pub(crate) fn stable_group(assignor: &str, assignments: &[&str]) -> GroupDescription {
    let members = ['a', 'b'].map(|name| {
        let mut partitions = Vec::new();
        for (topic, assignment) in TOPICS.iter().zip(assignments) {
            let own = (0..).zip(assignment.chars()).filter(|(_, member)| *member == name);
            partitions.extend(own.map(|(partition, _)| (topic.to_string(), partition)));
        }
        let member = GroupMember {
            member_id: format!("member-{name}"),
            client_id: format!("client-{name}"),
            host: format!("/host-{name}"),
            instance_id: None,
        };
        (member, partitions)
    });
    GroupDescription {
        assignor: assignor.into(),
        members: members.into(),
        ..GroupDescription::without_members("billing", GroupState::Stable)
    }
}

/// Compares topics that have the same keys, each placed by a rule with a partition count.
fn compare_topics(
    placements: &[(&str, i64)],
    group: &GroupDescription,
) -> TestResult<ComparedWithGroup> {
    let mut topics = Vec::new();
    for (name, (rule, count)) in TOPICS.iter().zip(placements) {
        let rule = Rule::named(rule).ok_or("no such rule")?;
        let count = PartitionCount::try_from(*count)?;
        let mut observed = ObservedTopic::new(count, usize::MAX);
        for key in (0..60).map(|number| format!("user-{number}").into_bytes()) {
            observed.add_key(Some(&key), rule.partition(&key, count), 1, RecordMetadata::default());
        }
        let [name, input, cli_arguments] = [*name; 3].map(String::from);
        topics.push(TopicToCompare { name, input, cli_arguments, observed });
    }
    Ok(compare(&topics, &KeyDisplay::default(), 10).with_group(group, &TOPICS))
}

fn compare_copartitioned(group: &GroupDescription) -> TestResult<ComparedWithGroup> {
    compare_topics(&[("murmur2", 3); 2], group)
}

/// Searches `orders` for `user-3`, which Java puts on partition 5 of 6. `rows` are its records, as
/// CSV with the columns `key,partition,offset`. The group has committed offset 8 of 20.
fn find_with_group(rows: &str, group: &GroupDescription) -> TestResult<Find> {
    find_with_commit(rows, group, 8)
}

fn find_with_commit(rows: &str, group: &GroupDescription, offset: i64) -> TestResult<Find> {
    let options =
        FindOptions { topic: "orders".into(), all_partitions: true, ..Default::default() };
    let mut find = options.start(Some(b"user-3"), PartitionCount::try_from(6)?)?;
    let fields = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        offset_field: Some("offset".into()),
        ..ReadOptions::default()
    };
    let csv = Box::new(std::io::Cursor::new(format!("key,partition,offset\n{rows}")));
    let mut source = open(InputFormat::Csv, "orders.csv", csv, &fields)?;
    find.read_source(source.as_mut(), |_| Ok::<_, Error>(()))?;
    find.add_group(group, &[GroupProgress { committed_offset: Some(offset), end_offset: 20 }; 6]);
    Ok(find)
}

/// Returns the report without line breaks inside its sentences.
fn report_text(result: &impl AnalysisResult) -> String {
    let terminal = TerminalOptions { width: 1000, has_color: false, show_details: false };
    result.to_report("", 10).to_text(terminal)
}

#[test]
fn the_assignor_decides_what_equal_and_different_members_prove() -> TestResult {
    for (assignor, payments, status, fix) in [
        ("range", "aab", Status::Passed, ""),
        ("range", "aaa", Status::Failed, "subscribe every member to both"),
        ("range", "aba", Status::Failed, "version may have a range that is not Kafka's"),
        ("range", "aa-", Status::Unknown, "restart the consumers"),
        ("range", "ab-", Status::Unknown, "restart the consumers"),
        ("faust", "aab", Status::Unknown, "keep the assignor faust"),
        ("faust", "aba", Status::Failed, "keep that assignor"),
        ("stream", "aab", Status::Passed, ""),
        ("stream", "aba", Status::Unknown, ""),
        ("roundrobin", "aab", Status::Unknown, "stop all members, and start them with"),
        ("cooperative-sticky", "aba", Status::Failed, "stop all members, and start them with"),
    ] {
        let result = compare_copartitioned(&stable_group(assignor, &["aab", payments]))?;
        let text = report_text(&result);
        assert_eq!((result.status(), result.compared.passed), (status, status.passed()), "{text}");
        assert_eq!(text.contains("\nfix "), !fix.is_empty(), "{text}");
        assert!(text.contains(fix), "{text}");
        assert_eq!(text.starts_with("cannot tell"), status == Status::Unknown, "{text}");
        assert_eq!(text.starts_with("orders and payments are co-"), status == Status::Passed);
    }
    Ok(())
}

#[test]
fn a_group_without_a_known_assignment_never_passes_and_hides_no_fault() -> TestResult {
    let together = stable_group("range", &["aab", "aab"]);
    let mut groups = vec![
        (stable_group("range", &["aab", "a--"]), "has partition 1 and 1 more of payments"),
        (stable_group("range", &["aab"]), "does not read payments"),
        (stable_group("range", &["aa-", "aa-"]), "has partition 2 of orders"),
        (stable_group("range", &["aab", "a-b"]), "has partition 1 of payments"),
    ];
    for (state, reason) in UNSTABLE_STATES {
        groups.push((GroupDescription { state, ..together.clone() }, reason));
    }

    for (group, reason) in groups {
        let result = compare_copartitioned(&group)?;
        assert_eq!(result.status(), Status::Unknown, "{reason}");
        assert!(result.to_report("", 0).headline().contains(reason), "{}", report_text(&result));

        let result = compare_topics(&[("murmur2", 3), ("crc32", 3)], &group)?;
        assert_eq!(result.status(), Status::Failed, "{reason}");
        assert!(result.to_report("", 0).headline().contains("are not co-partitioned"));
        assert!(report_text(&result).contains(reason), "{}", report_text(&result));
    }
    Ok(())
}

#[test]
fn different_partition_counts_are_not_blamed_on_the_subscriptions() -> TestResult {
    let group = stable_group("range", &["ab", "aabb"]);
    let text = report_text(&compare_topics(&[("murmur2", 2), ("murmur2", 4)], &group)?);
    assert!(text.contains("while the partition counts differ") && !text.contains("subscribe"));
    Ok(())
}

#[test]
fn each_topic_is_checked_and_members_with_one_client_id_are_told_apart() -> TestResult {
    let mut group = stable_group("range", &["aab", "aab", "aaa"]);
    for (member, _) in &mut group.members {
        (member.client_id, member.host) = ("rdkafka".into(), "/host".into());
    }
    let result = compare_topics(&[("murmur2", 3); 3], &group)?;
    let verdicts: Vec<_> = result.group.comparisons.iter().map(|it| it.passed).collect();
    assert_eq!((verdicts, result.status()), (vec![Some(true), Some(false)], Status::Failed));
    assert!(report_text(&result).contains(
        "partition 2 of orders goes to member-b at /host, but that of refunds to member-a at /host"
    ));
    Ok(())
}

#[test]
fn the_committed_offset_is_past_a_record_only_if_it_is_greater() -> TestResult {
    let group = stable_group("range", &["aaabbb"]);
    for (last_offset, expected) in [(7, true), (8, false)] {
        let find = find_with_group(&format!("user-3,5,2\nuser-3,5,{last_offset}\n"), &group)?;
        let partitions = find.group.iter().flat_map(|group| &group.partitions);
        assert_eq!(partitions.map(|it| it.is_past_key).collect::<Vec<_>>(), [Some(expected)]);
        assert_eq!(find.status(), Status::Passed);
    }
    Ok(())
}

#[test]
fn a_commit_beyond_the_end_is_past_no_record() -> TestResult {
    let group = stable_group("range", &["aaabbb"]);
    for (offset, expected) in [(20, Some(true)), (21, None)] {
        let find = find_with_commit("user-3,5,2\n", &group, offset)?;
        let partitions = find.group.iter().flat_map(|group| &group.partitions);
        assert_eq!(partitions.map(|it| it.is_past_key).collect::<Vec<_>>(), [expected]);
        let text = report_text(&find);
        assert_eq!(text.contains("before they have processed it"), expected.is_some(), "{text}");
        assert_eq!(text.contains("beyond the end"), expected.is_none(), "{text}");
    }
    Ok(())
}

#[test]
fn find_shows_the_ids_that_identify_a_member() -> TestResult {
    let mut group = stable_group("range", &["aaabbb"]);
    let text = report_text(&find_with_group("user-3,5,2\n", &group)?);
    assert!(!text.contains("member-b") && !text.contains("static"), "{text}");

    for (member, _) in &mut group.members {
        member.instance_id = Some(member.client_id.replace("client", "pod"));
        (member.client_id, member.host) = ("rdkafka".into(), "/host".into());
    }
    let find = find_with_group("user-3,5,2\n", &group)?;
    for text in [report_text(&find), find.notes().concat()] {
        assert!(["member-b", "pod-b", "stays listed"].iter().all(|it| text.contains(it)), "{text}");
    }
    Ok(())
}

#[test]
fn a_rebalancing_group_still_shows_its_members() -> TestResult {
    for (assignment, shown) in
        [("aaabbb", "/host-b  client-b"), ("", "client-a at /host-a, client-b")]
    {
        let stable = stable_group("range", &[assignment]);
        let group = GroupDescription { state: GroupState::Rebalancing, ..stable };
        let find = find_with_group("user-3,5,2\n", &group)?;
        assert_eq!(find.status(), Status::Unknown);
        assert!(report_text(&find).contains(shown), "{}", report_text(&find));
    }
    Ok(())
}

#[test]
fn a_restart_is_not_enough_for_static_members() -> TestResult {
    for instance_id in [None, Some(String::from("pod"))] {
        let mut group = stable_group("range", &["aab", "ab-"]);
        for (member, _) in &mut group.members {
            member.instance_id.clone_from(&instance_id);
        }
        let text = report_text(&compare_copartitioned(&group)?);
        assert_eq!(text.contains("until its session times out"), instance_id.is_some(), "{text}");
    }
    Ok(())
}

#[test]
fn a_pass_says_what_keeps_it_so() -> TestResult {
    for is_assigned_by_broker in [false, true] {
        let group =
            GroupDescription { is_assigned_by_broker, ..stable_group("range", &["aab"; 2]) };
        let text = report_text(&compare_copartitioned(&group)?);
        assert!(text.contains("while every member subscribes to both"), "{text}");
        assert_eq!(text.contains("and asks for range"), is_assigned_by_broker);
    }
    Ok(())
}

#[test]
fn find_does_not_pass_unless_it_names_a_reader() -> TestResult {
    let mut groups = vec![
        (stable_group("range", &["", "aaabbb"]), "does not read orders"),
        (stable_group("range", &["aab---"]), "has partition 5 of orders"),
    ];
    for (state, reason) in UNSTABLE_STATES {
        groups.push((GroupDescription::without_members("billing", state), reason));
    }
    for (group, reason) in groups {
        let find = find_with_group("user-3,5,2\n", &group)?;
        let text = report_text(&find);
        assert_eq!(find.status(), Status::Unknown, "{text}");
        assert!(text.contains(reason) && text.contains("cannot tell who reads it"), "{text}");
        assert!(!text.contains("no consumer") && !text.contains("client-"), "{text}");
        assert_eq!(find_with_group("user-3,0,2\n", &group)?.status(), Status::Failed);
    }
    Ok(())
}
