//! Tests `explain`: every partitioner once, equal answers together.

use copartition::{CLIENTS, PARTITIONERS, PartitionCount, Usage};
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{AnalysisResult, ExplainOptions, Explanation, PartitionerAnswer};

const ALL: bool = true;
const CURRENT: bool = false;

fn explain(key: Option<&[u8]>, n: PartitionCount, all: bool) -> Explanation {
    ExplainOptions { all, ..Default::default() }.run(key, n)
}

#[test]
fn every_partitioner_answers_once() -> Result<(), copartition::Error> {
    let n = PartitionCount::try_from(6)?;
    for key in [Some(b"user-3".as_slice()), Some(b""), None] {
        let explained = explain(key, n, ALL);
        let mut names: Vec<_> =
            explained.answers.iter().map(|answer| answer.partitioner.name()).collect();
        names.sort_unstable();
        let mut all: Vec<_> = PARTITIONERS.iter().map(|partitioner| partitioner.name()).collect();
        all.sort_unstable();
        assert_eq!(names, all);
    }
    Ok(())
}

#[test]
fn equal_answers_are_together_the_most_first_and_defaults_before_the_rest()
-> Result<(), copartition::Error> {
    let explained = explain(Some(b"user-3"), PartitionCount::try_from(6)?, ALL);
    let clients: Vec<_> = explained.answers.iter().take_while(|it| it.kind == "client").collect();
    let place = |answer: &PartitionerAnswer| (answer.placement, answer.partition);
    let groups: Vec<_> = clients.chunk_by(|one, next| place(one) == place(next)).collect();
    let first = |group: &&[&PartitionerAnswer]| group.first().map(|answer| place(answer));
    let mut partitions: Vec<_> = groups.iter().map(first).collect();
    assert!(groups.is_sorted_by_key(|group| std::cmp::Reverse(group.len())));
    assert!(groups.iter().all(|group| group.is_sorted_by_key(|answer| !answer.default)));
    partitions.sort_unstable();
    partitions.dedup();
    // The six partitions, unassigned and unknown.
    assert_eq!((partitions.len(), groups.len()), (8, 8));
    let rules = explained.answers.iter().skip(clients.len());
    assert!(rules.clone().count() > 10 && rules.clone().all(|answer| answer.kind == "rule"));
    Ok(())
}

#[test]
fn without_a_key_there_is_no_hash_and_the_policies_decide() -> Result<(), copartition::Error> {
    let explained = explain(None, PartitionCount::try_from(6)?, ALL);
    let answer = |name: &str| {
        let answer = explained.answers.iter().find(|answer| answer.partitioner.name() == name);
        answer.map(|answer| (answer.placement, answer.partition, answer.hash))
    };
    assert_eq!(answer("java"), Some(("unassigned", None, None)));
    assert_eq!(answer("platformatic:compatibility"), Some(("partition", Some(0), None)));
    assert_eq!(answer("pykafka:hashing"), Some(("refused", None, None)));
    Ok(())
}

#[test]
fn a_client_that_agrees_on_this_key_only_is_not_shown_as_the_same() -> Result<(), copartition::Error>
{
    let text = |n| {
        let explained = explain(Some(b"user-3"), PartitionCount::try_from(n)?, CURRENT);
        let screen = TerminalOptions { width: 200, has_color: false, show_details: false };
        Ok::<_, copartition::Error>(explained.to_report("", 10).to_text(screen))
    };
    let platformatic = |text: &str| {
        let line = text.lines().find(|line| line.contains("platformatic"));
        line.unwrap_or_default().to_owned()
    };
    let six = text(6)?;
    assert!(six.contains("5  java, kafka-python, aiokafka, kafkajs and "), "{six}");
    let said = "(differs from java for 83% of all keys), platformatic (50%)";
    assert!(platformatic(&six).contains(said), "{six}");
    let sixteen = text(16)?;
    let said = "platformatic (same as java for every key, but not with 24 partitions)";
    assert!(platformatic(&sixteen).contains(said), "{sixteen}");
    Ok(())
}

#[test]
fn unless_all_are_asked_only_current_clients_answer() -> Result<(), copartition::Error> {
    let explained = explain(Some(b"user-3"), PartitionCount::try_from(6)?, CURRENT);
    let is_current = |name: &str| {
        CLIENTS.iter().any(|client| {
            client.partitioner == name && matches!(client.usage, Usage::Default | Usage::Setting)
        })
    };
    let mut names: Vec<_> =
        explained.answers.iter().map(|answer| answer.partitioner.name()).collect();
    let all = PARTITIONERS.iter().map(|partitioner| partitioner.name());
    let mut current: Vec<_> = all.filter(|name| is_current(name)).collect();
    names.sort_unstable();
    current.sort_unstable();
    assert_eq!(names, current);
    assert!(names.contains(&"java") && names.contains(&"kafkajs@1"));
    assert!(!names.contains(&"java@0.8") && !names.contains(&"pykafka:hashing"));
    assert!(explained.answers.iter().all(|answer| answer.kind == "client"));
    Ok(())
}

#[test]
fn rules_that_part_at_another_count_are_named_where_both_answer() -> Result<(), copartition::Error>
{
    let pairs = |n, asked| {
        let explained = explain(Some(b"user-3"), PartitionCount::try_from(n)?, asked);
        let names = explained
            .same_here
            .into_iter()
            .map(|same| (same.rules[0], same.rules[1], same.part_at));
        Ok::<_, copartition::Error>(names.collect::<Vec<_>>())
    };
    let murmur2 = ("murmur2", "murmur2-unsigned", 24);
    let seed0 = ("murmur2-seed0", "murmur2-seed0-unsigned", 24);
    let current = pairs(16, CURRENT)?;
    assert!(current.contains(&murmur2) && !current.contains(&seed0), "{current:?}");
    let all = pairs(16, ALL)?;
    assert!(all.contains(&murmur2) && all.contains(&seed0), "{all:?}");
    for n in [1, 12] {
        assert_eq!(pairs(n, ALL)?, []);
    }
    assert_eq!(explain(None, PartitionCount::try_from(16)?, ALL).same_here.len(), 0);
    Ok(())
}
