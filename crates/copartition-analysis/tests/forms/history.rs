//! Findings and advice follow who wrote when.

use copartition::{PartitionCount, Rule};
use copartition_analysis::{
    AnalysisResult, FindingKind, ReadExtent, SampledSource, Scan, ScanFinding, ScanOptions,
    ScanState, Status,
};

use super::{Outcome, Topic, users, words};

const DAY: i64 = 86_400_000;
/// The name of a topic whose newest records a scan does not reach.
const CUT: &str = "cut";

/// A producer: its rule and partition count, the numbers of its keys, and its first and last day.
pub(crate) type Producer = (&'static str, i64, std::ops::Range<u32>, std::ops::RangeInclusive<i64>);

/// A topic to which each producer sends each of its keys once a day.
pub(crate) fn written(name: &str, count: i64, producers: &[Producer]) -> Outcome<Topic> {
    let mut topic = Topic::new(name, count)?;
    for day in 0..10 {
        for (rule, count, keys, _) in producers.iter().filter(|it| it.3.contains(&day)) {
            let rule = Rule::named(rule).ok_or("no such rule")?;
            for key in users(keys.clone()) {
                topic.put(&key, rule.partition(&key, PartitionCount::try_from(*count)?));
                topic.records.last_mut().ok_or("no record")?.2.timestamp = Some(day * DAY);
            }
        }
    }
    Ok(topic)
}

impl SampledSource for Topic {
    fn extent(&self) -> ReadExtent {
        ReadExtent { is_missing_newest: self.name == CUT, ..ReadExtent::default() }
    }
}

fn scan(topics: &[Topic]) -> Scan {
    let mut scan = ScanOptions::default().start(topics.len());
    topics.iter().for_each(|topic| scan.add_topic(&mut topic.clone()));
    scan.finish()
}

fn finding(topic: &Topic) -> Option<ScanFinding> {
    scan(std::slice::from_ref(topic)).topics.first().map(|it| it.finding)
}

#[test]
fn the_only_current_writer_stays_however_little_it_wrote() -> Outcome {
    for (old, new) in [("crc32", "murmur2"), ("murmur2", "crc32")] {
        let topic = written("orders", 6, &[(old, 6, 0..80, 0..=7), (new, 6, 0..80, 9..=9)])?;
        let identified = topic.identify()?;
        let changed: Vec<_> =
            identified.identification.fixes.iter().map(|fix| fix.rule.name()).collect();
        assert_eq!(changed, [old]);
        assert!(words(&identified.to_report("", 10)).contains("also idle jobs"));
        let warns =
            words(&topic.verify()?.to_report("", 10)).contains("own partitioner is librdkafka");
        assert_eq!(warns, new == "crc32");
    }
    Ok(())
}

#[test]
fn strays_that_fit_by_chance_do_not_keep_a_stopped_producer_alive() -> Outcome {
    let producers = [
        ("murmur2", 6, 0..300, 0..=5),
        ("crc32", 6, 0..300, 6..=9),
        ("murmur2", 1, 300..312, 0..=9),
    ];
    let placed = written("orders", 6, &producers)?.identify()?.identification;
    assert_eq!(placed.fixes.iter().map(|fix| fix.rule.name()).collect::<Vec<_>>(), ["murmur2"]);
    Ok(())
}

#[test]
fn a_stale_count_is_not_growth_and_no_suggested_check_hides_it() -> Outcome {
    for (last_day, expected) in [(9, ScanFinding::StalePartitionCount), (4, ScanFinding::Grown)] {
        let producers = [("murmur2", 12, 0..80, 0..=last_day), ("murmur2", 18, 0..80, 5..=9)];
        let topic = written("trips", 18, &producers)?;
        assert_eq!(finding(&topic), Some(expected));
        let findings = topic.identify()?.findings;
        assert!(
            findings.iter().all(|it| it.ongoing == (last_day == 9).then_some(true)),
            "{findings:?}"
        );
        for report in [topic.identify()?.to_report("", 10), topic.verify()?.to_report("", 10)] {
            assert_eq!(words(&report).contains("--history 12,18"), expected == ScanFinding::Grown);
        }
    }
    Ok(())
}

#[test]
fn two_partitioners_are_found_among_a_few_busy_keys() -> Outcome {
    for keys in [6, 12] {
        let producers = [("murmur2", 10, 0..keys, 0..=9), ("crc32", 10, 0..keys, 8..=9)];
        let identified = written("positions", 10, &producers)?.identify()?;
        assert!(identified.identification.sentence.starts_with("two partitioners"), "{keys}");
        assert_eq!(identified.partitioner, Some("java"));
    }
    Ok(())
}

#[test]
fn strays_on_one_partition_are_a_fault_only_if_their_keys_are_elsewhere_too() -> Outcome {
    for (keys, expected) in
        [(0..8, ScanFinding::MisplacedRecords), (80..88, ScanFinding::PinnedKeys)]
    {
        let producers = [("murmur2", 12, 0..80, 0..=9), ("murmur2", 1, keys, 0..=9)];
        let topic = written("moves", 12, &producers)?;
        assert_eq!(finding(&topic), Some(expected));
        assert!(topic.identify()?.identification.sentence.contains("is all on partition 0"));
    }
    Ok(())
}

#[test]
fn keys_that_never_meet_are_a_notice_and_get_no_fix_that_splits_them() -> Outcome {
    for last_day in [0, 9] {
        let producers = [("murmur2", 6, 0..80, 0..=last_day), ("crc32", 6, 80..160, 0..=last_day)];
        let topic = written("trail", 6, &producers)?;
        assert_eq!(finding(&topic), Some(ScanFinding::SeparatePartitioners));
        let identified = topic.identify()?;
        assert_eq!(identified.status(), Status::Failed);
        assert_eq!(identified.identification.fixes.is_empty(), last_day > 0);
    }
    Ok(())
}

#[test]
fn without_its_newest_records_a_topic_is_not_healthy_and_no_fault_has_ended() -> Outcome {
    let java = ("murmur2", 6, 0..80, 0..=9);
    assert_eq!(finding(&written(CUT, 6, std::slice::from_ref(&java))?), Some(ScanFinding::Unread));
    let scanned = scan(&[written(CUT, 6, &[java, ("crc32", 6, 0..80, 2..=4)])?]);
    let worst = scanned.topics.first().and_then(|it| it.findings.first()).ok_or("no finding")?;
    assert_eq!((worst.kind, worst.ongoing), (FindingKind::TwoPartitioners, None));
    Ok(())
}

#[test]
fn scan_names_the_clients_that_put_empty_keys_on_one_partition() -> Outcome {
    let topic = Topic::new("clicks", 6)?.send("murmur2", users(0..80))?;
    let scanned = scan(&[topic.send("murmur2", vec![Vec::new(); 200])?]);
    let topic = scanned.topics.first().ok_or("no topic")?;
    assert_eq!(topic.finding, ScanFinding::Skew);
    assert!(topic.evidence.contains("These put it on this partition: java, "));
    Ok(())
}

#[test]
fn dead_letters_of_two_sources_are_not_two_key_forms() -> Outcome {
    for (name, is_fault) in [("dlq-sink", false), ("orders", true)] {
        let topic = Topic::new(name, 6)?
            .send("murmur2", (1..80).map(|id: i64| id.to_string().into_bytes()))?
            .send("murmur2", (1..80).map(|id: i64| id.to_be_bytes().into()))?;
        assert_eq!(finding(&topic) == Some(ScanFinding::TwoKeyForms), is_fault);
        assert_eq!(topic.split_keys()?.status() == Status::Failed, is_fault);
    }
    Ok(())
}

#[test]
fn scan_lists_what_goes_on_first_and_says_when_the_rest_was_last_seen() -> Outcome {
    let java = ("murmur2", 6, 0..80, 0..=9);
    let mended = written("a-mended", 6, &[java.clone(), ("crc32", 6, 0..80, 2..=4)])?;
    let broken = written("b-broken", 6, &[java, ("crc32", 6, 0..30, 6..=9)])?;
    let scanned = scan(&[Topic { is_compacted: Some(true), ..mended }, broken]);
    let worst = scanned.topics.iter().filter_map(|topic| topic.findings.first());
    let worst: Vec<_> =
        worst.map(|it| (it.kind, it.state, it.since, it.last_seen, it.ongoing)).collect();
    let (kind, state) = (FindingKind::TwoPartitioners, ScanState::Fault);
    assert_eq!(
        worst,
        [
            (kind, state, Some(6 * DAY), Some(9 * DAY), Some(true)),
            (kind, state, Some(2 * DAY), Some(4 * DAY), None)
        ]
    );
    let report = scanned.to_report("cluster", 10);
    let screen = copartition_analysis::report::TerminalOptions {
        width: 100,
        has_color: false,
        show_details: false,
    };
    let text = report.to_text(screen);
    let line = |topic| text.lines().find(|line| line.starts_with(topic)).unwrap_or_default();
    let days_active = |topic| {
        let ages: Vec<i64> = line(topic).split(' ').filter_map(|word| word.parse().ok()).collect();
        ages.first().zip(ages.last()).map(|(began, last_seen)| began - last_seen)
    };
    assert_eq!(["b-broken", "a-mended"].map(days_active), [Some(3), Some(2)], "{text}");
    // The second producer of the broken topic starts after two thirds of the time.
    assert!(report.to_html_page().contains(r#"x="66.00%" width="34.00%""#));
    assert_eq!(report.to_html_page().matches("<summary>Evidence</summary>").count(), 2);
    Ok(())
}

#[test]
fn verify_and_compare_follow_the_history_too() -> Outcome {
    let apart = [("murmur2", 6, 0..80, 0..=9), ("crc32", 6, 80..160, 0..=9)];
    let taken_over = [("murmur2", 6, 0..80, 0..=6), ("crc32", 6, 0..80, 7..=9)];
    let verified = written("trail", 6, &apart)?.verify()?;
    assert!(words(&verified.to_report("", 10)).contains("each key stays on one partition"));
    for (producers, advice) in
        [(apart, "no key of a is split"), (taken_over, "of a match librdkafka")]
    {
        let compared = written("a", 6, &producers)?.compare(&written("b", 6, &producers)?)?;
        let told = compared.advice.join(" ");
        assert!(told.contains(advice) && !told.contains("match java"), "{told}");
    }
    Ok(())
}

#[test]
fn a_stale_count_goes_on_if_only_it_is_still_used() -> Outcome {
    let producers =
        [("murmur2", 6, 0..80, 0..=2), ("murmur2", 12, 0..80, 3..=4), ("murmur2", 6, 0..80, 5..=9)];
    let findings = written("trips", 12, &producers)?.identify()?.findings;
    let worst = findings.first().ok_or("no finding")?;
    assert_eq!((worst.kind, worst.ongoing), (FindingKind::StalePartitionCount, Some(true)));
    Ok(())
}
