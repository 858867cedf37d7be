//! Checks the details of an answer that `kinds` does not pin: times, shares, advice and sentences.

use copartition_analysis::records::RecordMetadata;
use copartition_analysis::{FindingKind, Identified, ObservedTopic};

use crate::Outcome;
use crate::commands::{self, Output};
use crate::history::Placing::{Custom, Random, Rule};
use crate::history::{DAY, Growth, History, Producer, START, TODAY, partition_by, start_of};
use crate::key_form::KeyForm::*;
use crate::topic::Topic;

pub(crate) const JAVA: Producer = Producer::new(Rule("murmur2"));
pub(crate) const LIBRDKAFKA: Producer = Producer::new(Rule("crc32"));

pub(crate) fn identify(history: &History) -> Outcome<Output> {
    commands::identify(&history.topic()?)
}

pub(crate) fn assert_says(text: &str, words: &str) {
    assert!(text.contains(words), "{words:?} is not in: {text}");
}

/// Returns the day on which the finding of this kind began.
fn first_day(identified: &Output, kind: &str) -> Outcome<i64> {
    let kinds = identified.each("/findings", "kind")?;
    let at = kinds.iter().position(|it| it == kind).ok_or(format!("no {kind} in {kinds:?}"))?;
    Ok((identified.text(&format!("/findings/{at}/since"))?.parse::<i64>()? - START) / DAY)
}

#[test]
fn two_kinds_of_white_space_are_two_keys_without_the_plain_one() -> Outcome {
    for (one, other, words) in [
        (TrailingNewline, TrailingCrLf, [r#"with "\n" at the end"#, r#"with "\r\n" at the end"#]),
        (TrailingSpace, TrailingCrLf, [r#"with " " at the end"#, r#"with "\r\n" at the end"#]),
    ] {
        let both = [JAVA.form(one), JAVA.form(other).days(10..TODAY)];
        let identified = identify(&History { entities: Some(20), ..History::of(both) })?;
        assert_eq!(identified.each("/two_encodings", "ids")?, ["20"]);
        assert_eq!(identified.each("/two_encodings/0/forms", "written")?, words);
        assert_eq!(first_day(&identified, "two_key_forms")?, 10);
    }
    assert_eq!(identify(&History::of([JAVA.form(TrailingCrLf)]))?.status, 0);
    Ok(())
}

#[test]
fn two_schema_ids_side_by_side_are_a_notice() -> Outcome {
    let both = History::of([JAVA.form(Avro(1)), JAVA.form(Avro(2))]);
    let scanned = commands::scan(&History { entities: Some(9), ..both }.topic()?)?;
    assert_eq!(scanned.text("/topics/0/finding")?, "similar_keys");
    assert_says(&scanned.text("/topics/0/evidence")?, "differ only in their schema");
    Ok(())
}

#[test]
fn the_own_keys_of_a_producer_are_counted_and_do_not_prevent_its_fix() -> Outcome {
    let own = LIBRDKAFKA.family("report");
    let identified = identify(&History { records: 3000, ..History::of([JAVA, LIBRDKAFKA, own]) })?;
    let mut moved = 0;
    for key in (1..=80).map(|number| format!("report-{number}").into_bytes()) {
        moved +=
            usize::from(partition_by("crc32", &key, 12)? != partition_by("murmur2", &key, 12)?);
    }
    assert_eq!(identified.each("/fixes", "rule")?, ["crc32"]);
    assert_eq!(identified.number("/keys_moved_by_fixes")?, moved);
    Ok(())
}

#[test]
fn scan_lists_a_fault_that_goes_on_before_one_that_has_ended() -> Outcome {
    let mut topics = Vec::new();
    for (name, producers) in [
        ("a-healthy", vec![JAVA]),
        ("b-ended", vec![JAVA, LIBRDKAFKA.days(0..10)]),
        ("c-going-on", vec![JAVA, JAVA.stale(6)]),
    ] {
        topics.push(History { name, ..History::of(producers) }.topic()?);
    }
    let scanned = commands::scan_all(topics.iter().map(Topic::reader).collect())?;
    assert_eq!(scanned.each("/topics", "topic")?, ["c-going-on", "b-ended", "a-healthy"]);
    Ok(())
}

#[test]
fn without_the_newest_records_no_topic_is_healthy_and_no_fault_has_ended() -> Outcome {
    for (producers, status, state) in
        [(vec![JAVA], 3, "unread"), (vec![JAVA, LIBRDKAFKA.days(0..10)], 1, "fault")]
    {
        let topic = History::of(producers).topic()?;
        let mut reader = topic.reader();
        reader.behind_transaction = 5000;
        let scanned = commands::scan_all(vec![reader])?;
        assert_eq!((scanned.status, &*scanned.text("/topics/0/state")?), (status, state));
        assert_eq!(scanned.text("/topics/0/findings/0/until")?, "null");
    }
    Ok(())
}

#[test]
fn a_fix_says_how_many_whole_keys_it_moves() -> Outcome {
    let history = History { entities: Some(2000), ..History::of([JAVA, LIBRDKAFKA]) };
    let identified = identify(&history)?;
    assert_eq!(identified.each("/fixes", "rule")?, ["crc32"]);
    let moved = identified.number("/keys_moved_by_fixes")?;
    assert!((150..300).contains(&moved), "{moved}");
    assert_says(&commands::identify_text(&history.topic()?)?, &format!("moves {moved} keys"));
    Ok(())
}

#[test]
fn a_producer_with_an_old_count_gets_both_changes() -> Outcome {
    let history = History::of([JAVA, LIBRDKAFKA.stale(8).share(40)]);
    assert_eq!(identify(&history)?.each("/fixes", "rule")?, ["crc32"]);
    assert_says(
        &commands::identify_text(&history.topic()?)?,
        ". Correct each producer that computes with 8",
    );
    Ok(())
}

#[test]
fn binary_keys_are_not_by_a_client_that_hashes_characters() -> Outcome {
    for id in 1..=12 {
        for (producer, name) in [(JAVA, "java"), (LIBRDKAFKA, "librdkafka:consistent_random")] {
            let identified = identify(&History::of([producer.form(Glue(id))]))?;
            assert_eq!((identified.status, identified.text("/partitioner")?), (0, name.into()));
        }
        let both = [JAVA.form(Glue(id)).days(0..14), LIBRDKAFKA.form(Glue(id + 1)).days(14..TODAY)];
        let mut rules = identify(&History::of(both))?.each("/parts", "candidates/0/rule")?;
        rules.sort();
        assert_eq!(rules, ["crc32", "murmur2"]);
    }
    Ok(())
}

#[test]
fn a_finding_begins_with_the_first_of_two_growths() -> Outcome {
    let eras = [JAVA.stale(5).days(0..8), JAVA.stale(8).days(8..18), JAVA.days(18..TODAY)];
    assert_eq!(first_day(&identify(&History::of(eras))?, "grown")?, 8);
    Ok(())
}

#[test]
fn a_few_busy_keys_are_split_since_the_second_producer_began() -> Outcome {
    for late in [LIBRDKAFKA, Producer::new(Random).share(400)] {
        let both = History::of([JAVA, late.days(12..TODAY)]);
        let identified = identify(&History { entities: Some(8), ..both })?;
        assert_eq!(first_day(&identified, "split_keys")?, 12);
    }
    Ok(())
}

#[test]
fn a_stale_producer_has_no_share_of_the_time_before_the_growth() -> Outcome {
    let never_grown = History::of([JAVA, JAVA.stale(6).share(25)]);
    assert_says(&identify(&never_grown)?.text("/sentence")?, "%) kept using 6 partitions");
    let grown = History { growth: Some(Growth { from: 6, day: 15 }), ..never_grown };
    assert_says(&identify(&grown)?.text("/sentence")?, "a producer kept using 6 partitions");
    Ok(())
}

#[test]
fn verify_says_that_its_shares_are_of_the_wrong_records() -> Outcome {
    let three = History::of([JAVA, LIBRDKAFKA, Producer::new(Rule("fnv1a-abs"))]);
    let sentence = commands::verify(&three.topic()?)?.text("/elsewhere/sentence")?;
    assert!(sentence.starts_with("the wrong records are placed like "), "{sentence}");
    Ok(())
}

#[test]
fn a_key_that_was_pinned_later_is_told_with_its_time() -> Outcome {
    let mut topic = History { entities: Some(20), ..History::of([JAVA]) }.topic()?;
    let late =
        topic.records.iter_mut().filter(|it| it.entity.number == 1 && it.time > start_of(10));
    let moved = late.map(|record| record.partition = (record.partition + 1) % 12).count();
    let text = commands::identify_text(&topic)?;
    assert_says(&text, "%, 1 key)");
    assert_says(&text, &format!("no known partitioner {moved} "));
    assert_says(&text, "% since 2026-01-1");
    assert_says(&text, "Look for an explicit partition");
    Ok(())
}

#[test]
fn five_keys_are_enough_for_a_growth_or_a_handover() -> Outcome {
    let growth = Some(Growth { from: 6, day: 15 });
    let handover = History::of([JAVA.days(0..15), LIBRDKAFKA.days(15..TODAY)]);
    for family in ["user", "region", "shop", "tenant", "site", "plant"] {
        for (mut history, kind) in [
            (History { growth, ..History::of([JAVA]) }, "grown"),
            (handover.clone(), "two_partitioners"),
        ] {
            history.producers.iter_mut().for_each(|producer| producer.family = family);
            let identified = identify(&History { entities: Some(5), records: 3000, ..history })?;
            assert_eq!(identified.text("/findings/0/kind")?, kind, "{family}");
            assert_eq!(identified.text("/findings/0/ongoing")?, "false");
        }
    }
    Ok(())
}

#[test]
fn keys_that_stay_on_two_partitions_are_not_ignored() -> Outcome {
    let few = |producers: Vec<Producer>| History { entities: Some(5), ..History::of(producers) };
    let own_code = Producer::new(Custom).days(15..TODAY);
    assert_eq!(identify(&few(vec![JAVA.days(0..15), own_code]))?.text("/verdict")?, "none");
    assert_eq!(identify(&few(vec![Producer::new(Random)]))?.text("/verdict")?, "keys_ignored");
    Ok(())
}

#[test]
fn a_stray_record_without_a_split_key_is_a_fault_only_in_a_part_of_the_log() -> Outcome {
    let topic = History { entities: Some(2000), ..History::of([JAVA]) }.topic()?;
    for (start, kind) in [(0, FindingKind::PinnedKeys), (350, FindingKind::MisplacedRecords)] {
        let mut observed = ObservedTopic::new(topic.count, 1000);
        for record in &topic.records {
            let log =
                RecordMetadata { offset: Some(start + record.offset), ..RecordMetadata::default() };
            observed.add_key(record.key.as_deref(), record.partition, 1, log);
        }
        let elsewhere = (partition_by("murmur2", b"stray", 12)? + 1) % 12;
        observed.add_key(Some(b"stray"), elsewhere, 1, RecordMetadata::default());
        let findings = Identified::new(&observed).findings;
        assert_eq!(findings.iter().map(|finding| finding.kind).collect::<Vec<_>>(), [kind]);
    }
    Ok(())
}
