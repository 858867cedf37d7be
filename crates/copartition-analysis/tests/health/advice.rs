//! Checks what a user is told about the cause of a finding, and what to do about it.

use std::collections::BTreeSet;

use copartition_analysis::records::RecordMetadata;
use copartition_analysis::{Identified, ObservedTopic};

use crate::commands::{self, identify_text};
use crate::details::{JAVA, LIBRDKAFKA, assert_says, identify};
use crate::history::Placing::{Always, Custom, Random, Rule};
use crate::history::{History, Producer, TODAY, partition_by, start_of};
use crate::key_form::KeyForm::*;
use crate::topic::{Record, Topic};
use crate::{Outcome, draw};

const SARAMA: Producer = Producer::new(Rule("fnv1a-abs"));

fn assert_lacks(text: &str, words: &str) {
    assert!(!text.contains(words), "{words:?} is in: {text}");
}

/// Drops the records of a producer after its first ones.
fn thin_out(topic: &mut Topic, producer: usize, kept: usize) {
    let mut records = 0;
    topic.records.retain(|record| {
        records += usize::from(record.producer == producer);
        record.producer != producer || records <= kept
    });
}

#[test]
fn a_busy_newcomer_is_the_one_to_change() -> Outcome {
    for (first, newcomer, changed) in [
        (JAVA, LIBRDKAFKA, "crc32"),
        (LIBRDKAFKA, SARAMA, "fnv1a-abs"),
        (SARAMA, LIBRDKAFKA, "crc32"),
    ] {
        let both = History::of([first, newcomer.share(1500).days(5..TODAY)]);
        let identified = identify(&History { records: 3000, ..both })?;
        assert_eq!(identified.text("/parts/0/candidates/0/rule")?, changed);
        assert_eq!(identified.each("/fixes", "rule")?, [changed]);
    }
    Ok(())
}

#[test]
fn java_is_not_told_to_use_a_setting_that_it_lacks() -> Outcome {
    let late_java = History::of([LIBRDKAFKA, JAVA.days(10..TODAY)]);
    assert_eq!(identify(&late_java)?.each("/fixes", "like")?, ["java"]);

    let topic = History::of([LIBRDKAFKA, JAVA.share(20)]).topic()?;
    assert_says(&identify_text(&topic)?, "copartition settings java --like librdkafka");
    let topic = History::of([LIBRDKAFKA, JAVA.share(50)]).topic()?;
    let mut without_times = ObservedTopic::new(topic.count, 1000);
    for record in &topic.records {
        without_times.add_key(
            record.key.as_deref(),
            record.partition,
            1,
            RecordMetadata::default(),
        );
    }
    assert_eq!(Identified::new(&without_times).partitioner, Some("java"));
    Ok(())
}

#[test]
fn keys_that_a_stopped_producer_left_behind_need_a_copy() -> Outcome {
    let deletes = Producer { sends_tombstones: true, ..JAVA.days(27..TODAY) };
    let load = History::of([LIBRDKAFKA.days(0..20), deletes]);
    let topic = History { entities: Some(400), is_compacted: true, ..load }.topic()?;
    let keys_of = |producer| -> BTreeSet<_> {
        topic.records.iter().filter(|it| it.producer == producer).flat_map(|it| &it.key).collect()
    };
    let mut waiting = 0;
    for key in keys_of(0).difference(&keys_of(1)) {
        waiting +=
            usize::from(partition_by("crc32", key, 12)? != partition_by("murmur2", key, 12)?);
    }
    let text = identify_text(&topic)?;
    assert_says(&text, &format!("moves {waiting} keys that only they wrote"));
    assert_says(&text, "python -m copartition.copy kafka:9092 orders NEW -P java");
    Ok(())
}

#[test]
fn a_heartbeat_on_every_partition_is_told_as_that() -> Outcome {
    let mut topic = History::of([JAVA]).topic()?;
    let entity = topic.records.first().ok_or("no record")?.entity;
    for (day, partition) in (20..TODAY).flat_map(|day| (0..12).map(move |on| (day, on))) {
        topic.records.push(Record {
            producer: 1,
            entity,
            form: Text,
            key: Some(b"heartbeat".into()),
            partition,
            offset: 1000 + i64::from(day),
            time: start_of(day),
            is_tombstone: false,
            names_source_partition: false,
        });
    }
    assert_eq!(
        commands::identify(&topic)?.text("/sentence")?,
        "1 key is sent to every partition about equally; all other keys are placed like java (murmur2)"
    );
    for text in [identify_text(&topic)?, commands::split_keys_text(&topic)?] {
        assert_says(&text, "as a heartbeat");
        assert_lacks(&text, "two producers");
    }
    let scanned = commands::scan(&topic)?;
    assert_eq!((scanned.status, &*scanned.text("/topics/0/finding")?), (0, "heartbeat_keys"));
    let ignored = History { entities: Some(5), ..History::of([Producer::new(Random)]) };
    assert_lacks(&commands::split_keys_text(&ignored.topic()?)?, "heartbeat");
    Ok(())
}

#[test]
fn an_id_in_utf_16_and_in_utf_8_is_two_keys() -> Outcome {
    for (form, name) in [(Utf16Le, "utf-16le"), (Utf16Be, "utf-16be"), (Utf16WithMark, "utf-16be")]
    {
        let both = History::of([JAVA, JAVA.form(form).days(10..TODAY)]);
        let identified = identify(&History { entities: Some(20), ..both })?;
        assert_eq!(identified.each("/findings", "kind")?, ["two_key_forms"]);
        assert_eq!(identified.each("/two_encodings", "ids")?, ["20"]);
        assert_eq!(identified.each("/two_encodings/0/forms", "encoding")?, ["text", name]);
        assert_eq!(identify(&History::of([JAVA.form(form)]))?.status, 0);
    }
    Ok(())
}

#[test]
fn split_keys_are_counted_without_a_known_partitioner() -> Outcome {
    let mut topic =
        History { entities: Some(20), ..History::of([Producer::new(Custom)]) }.topic()?;
    let late =
        topic.records.iter_mut().filter(|it| it.entity.number <= 2 && it.time > start_of(15));
    late.for_each(|record| record.partition = (record.partition + 1) % 12);
    let text = identify_text(&topic)?;
    assert_says(&text, "2 of 20 keys are on more than one partition");
    assert_says(&text, "if two partitioners wrote this topic, it takes about");
    Ok(())
}

#[test]
fn a_few_strays_that_fit_a_common_client_are_named() -> Outcome {
    let both = History::of([LIBRDKAFKA, JAVA.days(20..TODAY)]);
    let mut topic = History { partitions: 3, ..both }.topic()?;
    thin_out(&mut topic, 1, 16);
    assert_says(&identify_text(&topic)?, "fits java (murmur2), but has too few keys to be sure");
    Ok(())
}

#[test]
fn unique_ids_get_no_warning_about_moved_keys() -> Outcome {
    let text =
        identify_text(&History { entities: None, ..History::of([JAVA, LIBRDKAFKA]) }.topic()?)?;
    assert_says(&text, "needed only for a join");
    assert_lacks(&text, "Do not change");
    Ok(())
}

#[test]
fn producers_that_share_ids_in_two_forms_get_both_changes() -> Outcome {
    let text = identify_text(&History::of([JAVA, LIBRDKAFKA.form(Json).share(40)]).topic()?)?;
    assert_says(&text, ". Make the librdkafka producers match java");
    assert_says(&text, ". Write each id in one form");
    Ok(())
}

#[test]
fn a_producer_of_one_partition_is_the_only_one_to_change() -> Outcome {
    let text = identify_text(&History::of([JAVA, Producer::new(Always(0)).share(2)]).topic()?)?;
    assert_says(&text, "all on partition 0: look for a call that sets the partition");
    assert_lacks(&text, "Make the");
    Ok(())
}

#[test]
fn the_share_of_two_key_forms_is_that_of_the_entities() -> Outcome {
    let both = History::of([JAVA.form(Uuid), JAVA.form(UpperUuid)]);
    let mut topic = History { entities: Some(20), ..both }.topic()?;
    topic.records.retain(|record| record.producer == 0 || record.entity.number == 1);
    assert_says(&commands::scan_text(&topic), " 5.0% ");
    Ok(())
}

#[test]
fn compaction_is_no_handover_and_a_schema_id_is_no_window() -> Outcome {
    for seed in [7880, 14655, 14800, 7919] {
        let history = draw::plain_history(seed);
        assert_ne!(
            commands::scan(&history.topic()?)?.text("/topics/0/state")?,
            "fault",
            "{history}"
        );
    }
    Ok(())
}
