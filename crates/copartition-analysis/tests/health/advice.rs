//! Checks what the reports say about the cause of a finding, and which repair they advise.
//!
//! Each test builds a [`History`] and runs the commands on its topic. By default, a history has 600
//! records about 80 entities on 12 partitions, and lasts 30 days. `entity_count: None` gives every
//! record a new entity.
//!
//! `JAVA` and `LIBRDKAFKA` are producers with those clients' default rules, murmur2 and crc32.
//! Unless a test changes it, a producer writes keys such as `user-7` on all days, with a relative
//! weight of 100.

use std::collections::BTreeSet;

use copartition_analysis::records::RecordMetadata;
use copartition_analysis::{Identified, ObservedTopic};

use crate::TestResult;
use crate::commands::{self, identify_text};
use crate::history::Placement::{Always, Custom, Random};
use crate::history::{History, Producer, TODAY, partition_by_rule, start_of};
use crate::key_form::KeyForm::*;
use crate::support::{JAVA, LIBRDKAFKA, SARAMA, assert_contains, assert_not_contains, identify};
use crate::topic::{Record, Topic};
use crate::user::User;

/// Keeps only the first `count` records of one producer, and all records of the others.
fn keep_first_records(topic: &mut Topic, producer_index: usize, count: usize) {
    let mut seen = 0;
    topic.records.retain(|record| {
        if record.producer_index != producer_index {
            return true;
        }
        seen += 1;
        seen <= count
    });
}

#[test]
fn the_fix_changes_a_newcomer_even_if_it_writes_most_records() -> TestResult {
    for (first, newcomer, newcomer_rule) in [
        (JAVA, LIBRDKAFKA, "crc32"),
        (LIBRDKAFKA, SARAMA, "fnv1a-abs"),
        (SARAMA, LIBRDKAFKA, "crc32"),
    ] {
        let history = History::new([first, newcomer.weight(1500).days(5..TODAY)]);
        let identified = identify(&History { record_count: 3000, ..history })?;
        assert_eq!(identified.text_at("/parts/0/candidates/0/rule")?, newcomer_rule);
        assert_eq!(identified.array_field("/fixes", "rule")?, [newcomer_rule]);
    }
    Ok(())
}

#[test]
fn a_dump_of_a_compacted_topic_keeps_the_main_producer() -> TestResult {
    for (main, job, kept) in [(LIBRDKAFKA, JAVA, "librdkafka"), (SARAMA, LIBRDKAFKA, "sarama")] {
        let history = History::new([main, job.weight(2).days(10..TODAY)]);
        let topic = History { record_count: 6000, ..history }.to_topic()?;

        // Before day 25, only a key's last record on each partition remains.
        let mut seen = BTreeSet::new();
        let newest_first = topic.records.iter().rev();
        let remaining: Vec<_> = newest_first
            .filter(|record| {
                record.timestamp >= start_of(25) || seen.insert((&record.key, record.partition))
            })
            .collect();
        let mut dump = ObservedTopic::new(topic.partition_count, 1000);
        for record in remaining.into_iter().rev() {
            let metadata =
                RecordMetadata { timestamp: Some(record.timestamp), ..RecordMetadata::default() };
            dump.add_key(record.key.as_deref(), record.partition, 1, metadata);
        }
        assert_contains(Identified::new(&dump).partitioner.ok_or("no partitioner")?, kept);
    }
    Ok(())
}

#[test]
fn a_switch_of_client_can_be_undone() -> TestResult {
    for (old, new, name) in [
        (JAVA.days(0..29), LIBRDKAFKA, "java"),
        (JAVA.days(0..24), LIBRDKAFKA, "java"),
        (LIBRDKAFKA.days(0..29), JAVA, "librdkafka"),
    ] {
        let history = History::new([old, new.days(29..TODAY)]);
        let history = History { record_count: 3000, ..history };
        let topic = history.to_topic()?;
        let screen = commands::collapse_whitespace(&commands::identify(&topic)?.screen);
        let (_, rest) = screen.split_once("was a mistake, run ").ok_or(screen.clone())?;
        let (command, _) = rest.split_once(" fix ").ok_or("the command has no end")?;

        let undo =
            commands::run(&format!("copartition {command} -b kafka:9092 -t orders"), &topic)?;
        assert_contains(&undo.report, &format!("producers match {name}"));
        assert_not_contains(&undo.report, "was a mistake");
        let mut user = User::new(&history, &topic);
        assert_eq!(user.follow(&undo.report)?.exit_code, 0);
        assert_eq!(user.count_splits(), 0);
    }

    // A second producer that comes or goes is not a switch.
    for days in [0..20, 10..20, 20..TODAY] {
        let topic = History::new([JAVA, LIBRDKAFKA.days(days)]).to_topic()?;
        assert_not_contains(&identify_text(&topic)?, "was a mistake");
    }
    Ok(())
}

#[test]
fn records_that_are_too_few_to_identify_suggest_another_client() -> TestResult {
    let mut topic = History::new([JAVA, LIBRDKAFKA]).to_topic()?;
    keep_first_records(&mut topic, 1, 2);
    let text = identify_text(&topic)?;
    assert_contains(&text, "Look for another client");
    assert_not_contains(&text, "no known partitioner");
    Ok(())
}

#[test]
fn java_is_the_target_unless_it_always_wrote_very_little() -> TestResult {
    // Java has no setting that matches librdkafka, so changing Java would need code.
    let late_java = History::new([LIBRDKAFKA, JAVA.days(10..TODAY)]);
    assert_eq!(identify(&late_java)?.array_field("/fixes", "like")?, ["java"]);

    // A producer's default weight is 100, and Java is kept if it wrote a quarter of the records. It
    // has a sixth of them here, and a third in the next topic.
    let topic = History::new([LIBRDKAFKA, JAVA.weight(20)]).to_topic()?;
    assert_contains(&identify_text(&topic)?, "copartition settings java --like librdkafka");

    let topic = History::new([LIBRDKAFKA, JAVA.weight(50)]).to_topic()?;
    let mut without_timestamps = ObservedTopic::new(topic.partition_count, 1000);
    for record in &topic.records {
        without_timestamps.add_key(
            record.key.as_deref(),
            record.partition,
            1,
            RecordMetadata::default(),
        );
    }
    assert_eq!(Identified::new(&without_timestamps).partitioner, Some("java"));
    Ok(())
}

#[test]
fn keys_that_a_stopped_producer_left_behind_need_a_copy() -> TestResult {
    let history = History::new([LIBRDKAFKA.days(0..20), JAVA.days(27..TODAY)]);
    let topic = History { entity_count: Some(400), is_compacted: true, ..history }.to_topic()?;
    let keys_written_by = |index| -> BTreeSet<_> {
        topic
            .records
            .iter()
            .filter(|record| record.producer_index == index)
            .flat_map(|record| &record.key)
            .collect()
    };
    let mut moved_keys = 0;
    for key in keys_written_by(0).difference(&keys_written_by(1)) {
        moved_keys += usize::from(
            partition_by_rule("crc32", key, 12)? != partition_by_rule("murmur2", key, 12)?,
        );
    }

    let text = identify_text(&topic)?;
    assert_contains(&text, &format!("moves {moved_keys} keys that only these producers wrote"));
    assert_contains(&text, "python -m copartition.copy kafka:9092 orders NEW -P java");
    Ok(())
}

#[test]
fn a_successor_with_few_values_must_match_the_load_before_it() -> TestResult {
    // The load has about 950 keys, so a successor needs about 48 values to become the target.
    for (records, sends_only_tombstones, keeps_load) in
        [(30, true, true), (1000, true, true), (30, false, true), (70, false, false)]
    {
        for (loader, successor, names) in
            [(JAVA, LIBRDKAFKA, ["java", "librdkafka"]), (LIBRDKAFKA, JAVA, ["librdkafka", "java"])]
        {
            let successor = Producer { sends_only_tombstones, ..successor.days(20..TODAY) };
            let history = History::new([loader.days(0..15), successor]);
            let mut topic =
                History { record_count: 6000, entity_count: Some(1000), ..history }.to_topic()?;
            keep_first_records(&mut topic, 1, records);

            let identified = commands::identify(&topic)?;
            let expected = if keeps_load { names[0] } else { names[1] };
            assert_contains(&identified.text_at("/partitioner")?, expected);
            assert_eq!(identified.integer_at("/keys_moved_by_fixes")? < records, keeps_load);
        }
    }
    Ok(())
}

#[test]
fn a_key_sent_to_every_partition_is_reported_as_a_heartbeat() -> TestResult {
    let mut topic = History::new([JAVA]).to_topic()?;
    let entity = topic.records.first().ok_or("no record")?.entity;
    for (day, partition) in
        (20..TODAY).flat_map(|day| (0..12).map(move |partition| (day, partition)))
    {
        topic.records.push(Record {
            producer_index: 1,
            entity,
            form: Text,
            key: Some(b"heartbeat".into()),
            partition,
            offset: 1000 + i64::from(day),
            timestamp: start_of(day),
            is_tombstone: false,
            has_source_partition_header: false,
        });
    }
    assert_eq!(
        commands::identify(&topic)?.text_at("/sentence")?,
        "1 key is sent to every partition about equally; all other keys match java (murmur2)"
    );

    for text in [identify_text(&topic)?, commands::split_keys_text(&topic)?] {
        assert_contains(&text, "as a heartbeat");
        assert_not_contains(&text, "two producers");
    }

    let scanned = commands::scan(&topic)?;
    assert_eq!((scanned.exit_code, &*scanned.text_at("/topics/0/finding")?), (0, "heartbeat_keys"));

    let keys_ignored = History { entity_count: Some(5), ..History::new([Producer::new(Random)]) };
    assert_not_contains(&commands::split_keys_text(&keys_ignored.to_topic()?)?, "heartbeat");
    Ok(())
}

#[test]
fn an_id_in_utf_16_and_in_utf_8_is_two_keys() -> TestResult {
    for (form, name) in [(Utf16Le, "utf-16le"), (Utf16Be, "utf-16be"), (Utf16WithMark, "utf-16be")]
    {
        let history = History::new([JAVA, JAVA.form(form).days(10..TODAY)]);
        let identified = identify(&History { entity_count: Some(20), ..history })?;
        assert_eq!(identified.array_field("/findings", "kind")?, ["two_key_forms"]);
        assert_eq!(identified.array_field("/two_encodings", "ids")?, ["20"]);
        assert_eq!(identified.array_field("/two_encodings/0/forms", "encoding")?, ["text", name]);
        assert_eq!(identify(&History::new([JAVA.form(form)]))?.exit_code, 0);
    }
    Ok(())
}

#[test]
fn split_keys_are_counted_without_a_known_partitioner() -> TestResult {
    let mut topic =
        History { entity_count: Some(20), ..History::new([Producer::new(Custom)]) }.to_topic()?;
    for record in &mut topic.records {
        if record.entity.number <= 2 && record.timestamp > start_of(15) {
            record.partition = (record.partition + 1) % 12;
        }
    }

    let text = identify_text(&topic)?;
    assert_contains(&text, "2 of 20 keys are on more than one partition");
    assert_contains(&text, "if two partitioners wrote this topic, about");
    Ok(())
}

#[test]
fn a_few_unexplained_keys_that_fit_a_common_client_name_it_tentatively() -> TestResult {
    let history = History::new([LIBRDKAFKA, JAVA.days(20..TODAY)]);
    let mut topic = History { partition_count: 3, ..history }.to_topic()?;
    keep_first_records(&mut topic, 1, 16);
    assert_contains(
        &identify_text(&topic)?,
        "matches java (murmur2), but has too few keys to be sure",
    );
    Ok(())
}

#[test]
fn unique_ids_get_no_warning_about_moved_keys() -> TestResult {
    let text = identify_text(
        &History { entity_count: None, ..History::new([JAVA, LIBRDKAFKA]) }.to_topic()?,
    )?;
    assert_contains(&text, "needed only for a join");
    assert_not_contains(&text, "Do not change");
    Ok(())
}

#[test]
fn producers_that_differ_in_rule_and_key_form_get_a_step_for_each() -> TestResult {
    let text = identify_text(&History::new([JAVA, LIBRDKAFKA.form(Json).weight(40)]).to_topic()?)?;
    assert_contains(&text, ". Make the librdkafka producers match java");
    assert_contains(&text, ". Write every id in the chosen format");
    Ok(())
}

#[test]
fn a_producer_with_a_fixed_partition_gets_a_hint_and_no_client_is_changed() -> TestResult {
    let text =
        identify_text(&History::new([JAVA, Producer::new(Always(0)).weight(2)]).to_topic()?)?;
    assert_contains(&text, "all on partition 0: look for a call that sets the partition");
    assert_not_contains(&text, "Make the");
    Ok(())
}

#[test]
fn scan_reports_two_key_forms_as_a_share_of_the_entities() -> TestResult {
    let history = History::new([JAVA.form(Uuid), JAVA.form(UpperUuid)]);
    let mut topic = History { entity_count: Some(20), ..history }.to_topic()?;

    // Only one of the 20 entities keeps its second form.
    topic.records.retain(|record| record.producer_index == 0 || record.entity.number == 1);
    assert_contains(&commands::scan_text(&topic), " 5.0% ");
    Ok(())
}

#[test]
fn compaction_does_not_make_a_busy_producer_seem_to_replace_a_stopped_one() -> TestResult {
    for (stopped, days) in [(LIBRDKAFKA, 0..15), (SARAMA, 12..16)] {
        let stop_time = start_of(days.end);
        let history = History::new([JAVA, stopped.family("report").days(days)]);
        let mut topic = History { is_compacted: true, ..history }.to_topic()?;

        // Java has written all the time. Let the oldest record that compaction has left of it be
        // from the moment when the other producer stopped.
        topic.records.retain(|record| record.producer_index != 0 || record.timestamp >= stop_time);
        let java_records = topic.records.iter_mut().filter(|record| record.producer_index == 0);
        let oldest = java_records.min_by_key(|record| record.timestamp).ok_or("no records")?;
        oldest.timestamp = stop_time;

        let findings = commands::identify(&topic)?.array_field("/findings", "kind")?;
        assert_eq!(findings, ["separate_partitioners"]);
        assert_ne!(commands::scan(&topic)?.text_at("/topics/0/state")?, "fault");
    }
    Ok(())
}

/// With an id of three digits, these keys have 14 bytes. They then look like a window store's keys:
/// an inner key of two zeros, a timestamp that starts in the schema id, and a sequence number.
#[test]
fn a_schema_id_does_not_seem_to_be_a_window_if_most_keys_are_on_one_partition() -> TestResult {
    // The busier producer uses the partition of that supposed inner key.
    let partition = partition_by_rule("murmur2", &[0; 2], 12)?;
    let producers = [SARAMA, Producer::new(Always(partition)).weight(400)];
    let history = History::new(producers.map(|producer| producer.form(Avro(1))));
    let mut topic = History { entity_count: None, ..history }.to_topic()?;
    topic.records.retain(|record| record.entity.number >= 100);

    assert_ne!(commands::scan(&topic)?.text_at("/topics/0/state")?, "fault");
    Ok(())
}
