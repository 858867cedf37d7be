//! Tests `explain`, which shows the partition that each partitioner chooses for one key.
//!
//! The result has one *answer* per partitioner, and groups the partitioners that agree.

use copartition::{CLIENTS, PARTITIONERS, PartitionCount, Usage};
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{AnalysisResult, ExplainOptions, Explanation, PartitionerAnswer};

/// Makes [`explain`] include every partitioner, also old versions and bare rules.
const ALL_PARTITIONERS: bool = true;
/// Makes [`explain`] include only the defaults and settings of current clients.
const CURRENT_CLIENTS_ONLY: bool = false;

/// Runs `explain`. `include_all` is [`ALL_PARTITIONERS`] or [`CURRENT_CLIENTS_ONLY`].
fn explain(key: Option<&[u8]>, partition_count: PartitionCount, include_all: bool) -> Explanation {
    ExplainOptions { all: include_all, ..Default::default() }.run(key, partition_count)
}

#[test]
fn every_partitioner_is_listed_once() -> Result<(), copartition::Error> {
    let partition_count = PartitionCount::try_from(6)?;
    for key in [Some(b"user-3".as_slice()), Some(b""), None] {
        let explanation = explain(key, partition_count, ALL_PARTITIONERS);
        let mut names: Vec<_> =
            explanation.answers.iter().map(|answer| answer.partitioner.name()).collect();
        names.sort_unstable();
        let mut expected: Vec<_> =
            PARTITIONERS.iter().map(|partitioner| partitioner.name()).collect();
        expected.sort_unstable();
        assert_eq!(names, expected);
    }
    Ok(())
}

#[test]
fn equal_answers_are_grouped_with_the_largest_group_and_defaults_first()
-> Result<(), copartition::Error> {
    let explanation = explain(Some(b"user-3"), PartitionCount::try_from(6)?, ALL_PARTITIONERS);
    let clients: Vec<_> =
        explanation.answers.iter().take_while(|answer| answer.kind.name() == "client").collect();
    let outcome = |answer: &PartitionerAnswer| (answer.placement.name(), answer.partition);
    let groups: Vec<_> = clients.chunk_by(|one, next| outcome(one) == outcome(next)).collect();
    let group_outcome = |group: &&[&PartitionerAnswer]| group.first().map(|answer| outcome(answer));
    let mut outcomes: Vec<_> = groups.iter().map(group_outcome).collect();

    assert!(groups.is_sorted_by_key(|group| std::cmp::Reverse(group.len())));
    assert!(groups.iter().all(|group| group.is_sorted_by_key(|answer| !answer.default)));
    outcomes.sort_unstable();
    outcomes.dedup();
    // Each outcome has exactly one group: the six partitions, "unassigned" and "unknown".
    assert_eq!((outcomes.len(), groups.len()), (8, 8));

    // The bare rules follow the clients.
    let rules = explanation.answers.iter().skip(clients.len());
    assert!(rules.clone().count() > 10 && rules.clone().all(|answer| answer.kind.name() == "rule"));
    Ok(())
}

#[test]
fn a_null_key_has_no_hash_and_follows_each_clients_null_key_policy()
-> Result<(), copartition::Error> {
    let explanation = explain(None, PartitionCount::try_from(6)?, ALL_PARTITIONERS);
    let answer = |name: &str| {
        let answer = explanation.answers.iter().find(|answer| answer.partitioner.name() == name);
        answer.map(|answer| (answer.placement.name(), answer.partition, answer.hash))
    };
    assert_eq!(answer("java"), Some(("unassigned", None, None)));
    assert_eq!(answer("platformatic:compatibility"), Some(("partition", Some(0), None)));
    assert_eq!(answer("pykafka:hashing"), Some(("refused", None, None)));
    Ok(())
}

#[test]
fn a_client_that_agrees_with_java_only_for_this_key_or_count_is_marked()
-> Result<(), copartition::Error> {
    let render = |partition_count| {
        let explanation = explain(
            Some(b"user-3"),
            PartitionCount::try_from(partition_count)?,
            CURRENT_CLIENTS_ONLY,
        );
        let terminal = TerminalOptions { width: 200, has_color: false, show_details: false };
        Ok::<_, copartition::Error>(explanation.to_report("", 10).to_text(terminal))
    };
    let platformatic_line = |text: &str| {
        let line = text.lines().find(|line| line.contains("platformatic"));
        line.unwrap_or_default().to_owned()
    };

    let with_6_partitions = render(6)?;
    assert!(
        with_6_partitions.contains("5  java, kafka-python, aiokafka, kafkajs and "),
        "{with_6_partitions}"
    );
    let expected = "(differs from java for 83% of all keys), platformatic, pandaproxy (50%)";
    assert!(platformatic_line(&with_6_partitions).contains(expected), "{with_6_partitions}");

    let with_16_partitions = render(16)?;
    let expected =
        "platformatic, pandaproxy (same as java for every key, but not with 24 partitions)";
    assert!(platformatic_line(&with_16_partitions).contains(expected), "{with_16_partitions}");
    Ok(())
}

#[test]
fn only_current_clients_are_listed_by_default() -> Result<(), copartition::Error> {
    let explanation = explain(Some(b"user-3"), PartitionCount::try_from(6)?, CURRENT_CLIENTS_ONLY);
    let is_current = |name: &str| {
        CLIENTS.iter().any(|client| {
            client.partitioner == name && matches!(client.usage, Usage::Default | Usage::Setting)
        })
    };

    let mut names: Vec<_> =
        explanation.answers.iter().map(|answer| answer.partitioner.name()).collect();
    let all = PARTITIONERS.iter().map(|partitioner| partitioner.name());
    let mut current: Vec<_> = all.filter(|name| is_current(name)).collect();
    names.sort_unstable();
    current.sort_unstable();
    assert_eq!(names, current);

    assert!(names.contains(&"java") && names.contains(&"kafkajs@1"));
    assert!(!names.contains(&"java@0.8") && !names.contains(&"pykafka:hashing"));
    assert!(explanation.answers.iter().all(|answer| answer.kind.name() == "client"));
    Ok(())
}

#[test]
fn rules_that_diverge_at_another_count_are_reported_if_both_are_listed()
-> Result<(), copartition::Error> {
    // Returns each pair of equivalent rules, with a partition count at which they diverge.
    let equivalent_rules = |partition_count, scope| {
        let explanation =
            explain(Some(b"user-3"), PartitionCount::try_from(partition_count)?, scope);
        let names = explanation
            .equivalent_rules
            .into_iter()
            .map(|same| (same.rules[0], same.rules[1], same.diverging_count));
        Ok::<_, copartition::Error>(names.collect::<Vec<_>>())
    };
    let murmur2 = ("murmur2", "murmur2-unsigned", 24);
    let seed0 = ("murmur2-seed0", "murmur2-seed0-unsigned", 24);

    let current = equivalent_rules(16, CURRENT_CLIENTS_ONLY)?;
    assert!(current.contains(&murmur2) && !current.contains(&seed0), "{current:?}");
    let all = equivalent_rules(16, ALL_PARTITIONERS)?;
    assert!(all.contains(&murmur2) && all.contains(&seed0), "{all:?}");

    for partition_count in [1, 12] {
        assert_eq!(equivalent_rules(partition_count, ALL_PARTITIONERS)?, []);
    }
    assert_eq!(
        explain(None, PartitionCount::try_from(16)?, ALL_PARTITIONERS).equivalent_rules.len(),
        0
    );
    Ok(())
}
