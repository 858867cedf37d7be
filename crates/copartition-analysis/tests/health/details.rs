//! Checks the details that `kinds.rs` does not pin: the times, shares, fixes and sentences of
//! findings.
//!
//! Each test builds a [`History`] and runs the commands on its topic. By default, a history has 600
//! records about 80 entities on 12 partitions, and lasts 30 days.
//!
//! `JAVA` and `LIBRDKAFKA` are producers with those clients' default rules, murmur2 and crc32.
//! Unless a test changes it, a producer writes keys such as `user-7` on all days, with a relative
//! weight of 100.

use copartition_analysis::records::RecordMetadata;
use copartition_analysis::{FindingKind, Identified, ObservedTopic};

use crate::TestResult;
use crate::commands::{self, CommandOutput};
use crate::history::Placement::{Custom, Random};
use crate::history::{Growth, History, Producer, TODAY, partition_by_rule, start_of};
use crate::key_form::KeyForm::*;
use crate::support::{JAVA, LIBRDKAFKA, SARAMA, assert_contains, day_at, identify};
use crate::topic::Topic;

/// Returns the day on which the finding of this kind began.
fn first_day(identified: &CommandOutput, kind: &str) -> TestResult<i64> {
    let kinds = identified.array_field("/findings", "kind")?;
    let index =
        kinds.iter().position(|found| found == kind).ok_or(format!("no {kind} in {kinds:?}"))?;
    day_at(identified, &format!("/findings/{index}/since"))
}

#[test]
fn two_kinds_of_trailing_white_space_are_two_forms_even_without_trimmed_keys() -> TestResult {
    for (first_form, second_form, descriptions) in [
        (TrailingNewline, TrailingCrLf, [r#"with "\n" at the end"#, r#"with "\r\n" at the end"#]),
        (TrailingSpace, TrailingCrLf, [r#"with " " at the end"#, r#"with "\r\n" at the end"#]),
    ] {
        let two_producers = [JAVA.form(first_form), JAVA.form(second_form).days(10..TODAY)];
        let identified =
            identify(&History { entity_count: Some(20), ..History::new(two_producers) })?;
        assert_eq!(identified.array_field("/two_encodings", "ids")?, ["20"]);
        assert_eq!(identified.array_field("/two_encodings/0/forms", "written")?, descriptions);
        assert_eq!(first_day(&identified, "two_key_forms")?, 10);
    }
    assert_eq!(identify(&History::new([JAVA.form(TrailingCrLf)]))?.exit_code, 0);
    Ok(())
}

#[test]
fn two_schema_ids_side_by_side_are_a_notice() -> TestResult {
    let two_producers = History::new([JAVA.form(Avro(1)), JAVA.form(Avro(2))]);
    let scanned = commands::scan(&History { entity_count: Some(9), ..two_producers }.to_topic()?)?;
    assert_eq!(scanned.text_at("/topics/0/finding")?, "similar_keys");
    assert_contains(&scanned.text_at("/topics/0/evidence")?, "differ only in their schema");
    Ok(())
}

#[test]
fn keys_that_only_the_changed_producer_writes_are_counted_as_moved() -> TestResult {
    let separate_keys = LIBRDKAFKA.family("report");
    let identified = identify(&History {
        record_count: 3000,
        ..History::new([JAVA, LIBRDKAFKA, separate_keys])
    })?;
    let mut moved = 0;
    for key in (1..=80).map(|number| format!("report-{number}").into_bytes()) {
        moved += usize::from(
            partition_by_rule("crc32", &key, 12)? != partition_by_rule("murmur2", &key, 12)?,
        );
    }
    assert_eq!(identified.array_field("/fixes", "rule")?, ["crc32"]);
    assert_eq!(identified.integer_at("/keys_moved_by_fixes")?, moved);
    Ok(())
}

#[test]
fn scan_lists_an_ongoing_fault_before_one_that_has_ended() -> TestResult {
    let mut topics = Vec::new();
    for (name, producers) in [
        ("a-healthy", vec![JAVA]),
        ("b-ended", vec![JAVA, LIBRDKAFKA.days(0..10)]),
        ("c-going-on", vec![JAVA, JAVA.stale_count(6)]),
    ] {
        topics.push(History { name, ..History::new(producers) }.to_topic()?);
    }

    let scanned = commands::scan_all(topics.iter().map(Topic::reader).collect())?;
    assert_eq!(scanned.array_field("/topics", "topic")?, ["c-going-on", "b-ended", "a-healthy"]);
    Ok(())
}

#[test]
fn without_the_newest_records_no_topic_is_healthy_and_no_fault_has_ended() -> TestResult {
    for (producers, status, state) in
        [(vec![JAVA], 3, "unread"), (vec![JAVA, LIBRDKAFKA.days(0..10)], 1, "fault")]
    {
        let topic = History::new(producers).to_topic()?;
        let mut reader = topic.reader();
        reader.behind_transaction = 5000;
        let scanned = commands::scan_all(vec![reader])?;
        assert_eq!((scanned.exit_code, &*scanned.text_at("/topics/0/state")?), (status, state));
        assert_eq!(scanned.text_at("/topics/0/findings/0/until")?, "null");
    }
    Ok(())
}

#[test]
fn a_fix_says_how_many_unsplit_keys_it_moves() -> TestResult {
    let history = History { entity_count: Some(2000), ..History::new([JAVA, LIBRDKAFKA]) };
    let identified = identify(&history)?;
    assert_eq!(identified.array_field("/fixes", "rule")?, ["crc32"]);

    let moved = identified.integer_at("/keys_moved_by_fixes")?;
    assert!((150..300).contains(&moved), "{moved}");
    assert_contains(
        &commands::identify_text(&history.to_topic()?)?,
        &format!("moves {moved} keys"),
    );
    Ok(())
}

#[test]
fn a_producer_with_another_rule_and_a_stale_count_gets_a_step_for_each() -> TestResult {
    let history = History::new([JAVA, LIBRDKAFKA.stale_count(8).weight(40)]);
    assert_eq!(identify(&history)?.array_field("/fixes", "rule")?, ["crc32"]);
    assert_contains(
        &commands::identify_text(&history.to_topic()?)?,
        ". Fix each producer that assumes 8",
    );
    Ok(())
}

#[test]
fn binary_keys_are_not_attributed_to_a_client_that_hashes_characters() -> TestResult {
    for schema_version in 1..=12 {
        for (producer, name) in [(JAVA, "java"), (LIBRDKAFKA, "librdkafka:consistent_random")] {
            let identified = identify(&History::new([producer.form(Glue(schema_version))]))?;
            assert_eq!(
                (identified.exit_code, identified.text_at("/partitioner")?),
                (0, name.into())
            );
        }

        let two_producers = [
            JAVA.form(Glue(schema_version)).days(0..14),
            LIBRDKAFKA.form(Glue(schema_version + 1)).days(14..TODAY),
        ];
        let mut rules =
            identify(&History::new(two_producers))?.array_field("/parts", "candidates/0/rule")?;
        rules.sort();
        assert_eq!(rules, ["crc32", "murmur2"]);
    }
    Ok(())
}

#[test]
fn a_finding_begins_with_the_first_of_two_growths() -> TestResult {
    let periods =
        [JAVA.stale_count(5).days(0..8), JAVA.stale_count(8).days(8..18), JAVA.days(18..TODAY)];
    assert_eq!(first_day(&identify(&History::new(periods))?, "grown")?, 8);
    Ok(())
}

#[test]
fn a_few_busy_keys_are_split_since_the_second_producer_began() -> TestResult {
    for late in [LIBRDKAFKA, Producer::new(Random).weight(400)] {
        let two_producers = History::new([JAVA, late.days(12..TODAY)]);
        let identified = identify(&History { entity_count: Some(8), ..two_producers })?;
        assert_eq!(first_day(&identified, "split_keys")?, 12);
    }
    Ok(())
}

#[test]
fn the_share_of_a_stale_producer_is_printed_only_if_the_topic_never_grew() -> TestResult {
    let never_grown = History::new([JAVA, JAVA.stale_count(6).weight(25)]);
    assert_contains(&identify(&never_grown)?.text_at("/sentence")?, "%) kept using 6 partitions");

    let grown = History { growth: Some(Growth { old_count: 6, day: 15 }), ..never_grown };
    assert_contains(&identify(&grown)?.text_at("/sentence")?, "a producer kept using 6 partitions");
    Ok(())
}

#[test]
fn verify_says_that_its_shares_are_of_the_wrong_records() -> TestResult {
    let three_producers = History::new([JAVA, LIBRDKAFKA, SARAMA]);
    let sentence =
        commands::verify(&three_producers.to_topic()?)?.text_at("/elsewhere/sentence")?;
    assert!(sentence.starts_with("the misplaced records match "), "{sentence}");
    Ok(())
}

#[test]
fn a_key_that_was_pinned_later_is_reported_with_its_start_time() -> TestResult {
    let mut topic = History { entity_count: Some(20), ..History::new([JAVA]) }.to_topic()?;
    let mut moved = 0;
    for record in &mut topic.records {
        if record.entity.number == 1 && record.timestamp > start_of(10) {
            record.partition = (record.partition + 1) % 12;
            moved += 1;
        }
    }

    let text = commands::identify_text(&topic)?;
    assert_contains(&text, "%, 1 key)");
    assert_contains(&text, &format!("unexplained {moved} "));
    assert_contains(&text, "% since 2026-01-1");
    assert_contains(&text, "Look for another client, an explicit partition");
    Ok(())
}

#[test]
fn five_keys_are_enough_to_detect_growth_or_a_handover() -> TestResult {
    let growth = Some(Growth { old_count: 6, day: 15 });
    let handover = History::new([JAVA.days(0..15), LIBRDKAFKA.days(15..TODAY)]);
    for family in ["user", "region", "shop", "tenant", "site", "plant"] {
        for (mut history, kind) in [
            (History { growth, ..History::new([JAVA]) }, "grown"),
            (handover.clone(), "two_partitioners"),
        ] {
            history.producers.iter_mut().for_each(|producer| producer.family = family);
            let identified =
                identify(&History { entity_count: Some(5), record_count: 3000, ..history })?;
            assert_eq!(identified.text_at("/findings/0/kind")?, kind, "{family}");
            assert_eq!(identified.text_at("/findings/0/ongoing")?, "false");
        }
    }
    Ok(())
}

#[test]
fn keys_that_move_once_are_not_reported_as_ignored() -> TestResult {
    let with_five_keys =
        |producers: Vec<Producer>| History { entity_count: Some(5), ..History::new(producers) };
    let custom = Producer::new(Custom).days(15..TODAY);
    assert_eq!(
        identify(&with_five_keys(vec![JAVA.days(0..15), custom]))?.text_at("/verdict")?,
        "none"
    );
    assert_eq!(
        identify(&with_five_keys(vec![Producer::new(Random)]))?.text_at("/verdict")?,
        "keys_ignored"
    );
    Ok(())
}

#[test]
fn a_misplaced_unsplit_key_is_a_fault_only_if_the_log_is_incomplete() -> TestResult {
    let topic = History { entity_count: Some(2000), ..History::new([JAVA]) }.to_topic()?;

    // If the log does not start at offset 0, the key may have earlier records on its own partition.
    for (first_offset, kind) in [(0, FindingKind::PinnedKeys), (350, FindingKind::MisplacedRecords)]
    {
        let mut observed = ObservedTopic::new(topic.partition_count, 1000);
        for record in &topic.records {
            let metadata = RecordMetadata {
                offset: Some(first_offset + record.offset),
                ..RecordMetadata::default()
            };
            observed.add_key(record.key.as_deref(), record.partition, 1, metadata);
        }

        let wrong_partition = (partition_by_rule("murmur2", b"stray", 12)? + 1) % 12;
        observed.add_key(Some(b"stray"), wrong_partition, 1, RecordMetadata::default());
        let findings = Identified::new(&observed).findings;
        assert_eq!(findings.iter().map(|finding| finding.kind).collect::<Vec<_>>(), [kind]);
    }
    Ok(())
}
