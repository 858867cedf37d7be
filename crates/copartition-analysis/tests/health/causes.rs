//! Checks that a report names a cause, or its end, only if the records show it.

use std::collections::BTreeMap;

use fastrand::Rng;

use crate::details::{JAVA, LIBRDKAFKA, assert_says, identify};
use crate::history::Placing::{Always, Random, Rule};
use crate::history::{
    DAY, Growth, History, Producer, START, TODAY, Traffic, partition_by, start_of,
};
use crate::key_form::KeyForm::{Digits, Empty, Json, Null};
use crate::scale::is_full_run;
use crate::topic::{Record, Topic, put_in_order};
use crate::user::steps;
use crate::{Outcome, commands};

fn finding_of_scan(topic: &Topic) -> Outcome<String> {
    commands::scan(topic)?.text("/topics/0/finding")
}

#[test]
fn a_nightly_job_has_ended_only_after_many_nights_and_always_gets_its_step() -> Outcome {
    for (days, ongoing) in
        [(0..TODAY, "true"), (0..25, "null"), (0..10, "false"), (29..TODAY, "null")]
    {
        let job = Producer { runs_every: Some(1), ..LIBRDKAFKA.share(30).days(days.clone()) };
        let identified =
            identify(&History { records: 3000, entities: Some(600), ..History::of([JAVA, job]) })?;
        assert_eq!(identified.text("/findings/0/ongoing")?, ongoing, "{days:?}");
        let last_seen: i64 = identified.text("/findings/0/last_seen")?.parse()?;
        assert_eq!((last_seen - START) / DAY, i64::from(days.end) - 1);
        assert_says(&identified.printed, ". Make the librdkafka producers match java");
        assert_eq!(identified.printed.contains("was up to 24 hours"), days.len() > 1);
    }
    Ok(())
}

#[test]
fn missed_deletes_are_kept_first_and_sent_again_also_if_their_keys_are_not_sampled() -> Outcome {
    let eraser = Producer { sends_tombstones: true, ..LIBRDKAFKA.share(1).days(28..29) };
    let history = History { is_compacted: true, ..History::of([JAVA, eraser]) };
    let mut sizes = vec![(20_000, 300)];
    if is_full_run() {
        sizes.push((120_000, 40_000));
    }
    for (records, entities) in sizes {
        let topic = History { records, entities: Some(entities), ..history.clone() }.topic()?;
        for output in [
            commands::identify(&topic)?,
            commands::split_keys(&topic)?,
            commands::identify_sample(&topic)?,
        ] {
            let words: Vec<_> =
                steps(&output.printed).iter().filter_map(|it| it.0.split(' ').next()).collect();
            assert!(
                matches!(words.as_slice(), ["Raise", "Create", "Copy", ..] | ["Raise", "Save", ..])
                    && matches!(
                        words.as_slice(),
                        [.., "Delete", "Make" | "Change", "Start", "Check"]
                    ),
                "{}",
                output.printed
            );
        }
    }
    Ok(())
}

#[test]
fn keys_that_moved_at_deployments_are_not_ignored() -> Outcome {
    for (entities, days_between) in [(80, 15), (80, 6), (400, 10), (400, 6), (800, 15)] {
        let mut topic =
            History { records: 1200, entities: Some(entities), ..History::of([JAVA]) }.topic()?;
        for record in &mut topic.records {
            let salt = ((record.time - START) / DAY / days_between) as u64;
            record.partition =
                Rng::with_seed(salt << 32 | u64::from(record.entity.number)).u32(0..12);
        }
        let identified = commands::identify(&topic)?;
        assert_eq!(identified.text("/verdict")?, "none", "{entities} {days_between}");
        assert_says(&identified.printed, "Look for an explicit partition");
        let random = History { entities: Some(entities), ..History::of([Producer::new(Random)]) };
        assert_eq!(identify(&random)?.text("/verdict")?, "keys_ignored");
    }
    Ok(())
}

#[test]
fn a_partition_with_records_from_the_start_was_not_added() -> Outcome {
    let tenant = Producer::new(Always(11)).family("tenant").share(10);
    let topic = History::of([JAVA.stale(11), tenant]).topic()?;
    let identified = commands::identify(&topic)?;
    assert_eq!(identified.each("/findings", "kind")?, ["pinned_keys"]);
    assert_eq!(identified.length("/changes")?, 0);
    assert_says(&identified.printed, "keys are hashed over 11 of the 12 partitions");
    Ok(())
}

#[test]
fn keys_that_stopped_are_a_notice_and_verify_counts_the_records_without_one() -> Outcome {
    for form in [Null, Empty] {
        let keyless = Producer::new(Random).form(form);
        let topic = History::of([JAVA.days(0..28), keyless.clone().days(28..TODAY)]).topic()?;
        assert_eq!(finding_of_scan(&topic)?, "keys_stopped");
        assert_says(&commands::identify_text(&topic)?, "no record has had a key since 2026-01-28");
        let verified = commands::verify(&topic)?;
        assert_eq!(verified.number("/null_key_records")?, if form == Null { 40 } else { 0 });
        assert_eq!(verified.printed.contains("40 records have no key"), form == Null);
        let nightly = Producer { runs_every: Some(1), ..JAVA };
        assert_eq!(
            finding_of_scan(
                &History { records: 3000, ..History::of([nightly, keyless]) }.topic()?
            )?,
            "consistent"
        );
    }
    Ok(())
}

#[test]
fn a_prefix_is_a_notice_only_if_the_keys_without_it_have_stopped() -> Outcome {
    for (step, finding) in [(1, "keys_gained_prefix"), (2, "consistent")] {
        let mut topic = History::of([JAVA.form(Digits)]).topic()?;
        for record in topic.records.iter_mut().filter(|it| it.time > start_of(20)).step_by(step) {
            let key = format!("shop:{}", record.entity.number).into_bytes();
            (record.partition, record.key) = (partition_by("murmur2", &key, 12)?, Some(key));
        }
        assert_eq!(finding_of_scan(&topic)?, finding);
    }
    Ok(())
}

#[test]
fn a_history_that_passes_still_reports_the_split_keys() -> Outcome {
    let growth = Some(Growth { from: 6, day: 15 });
    let topic = History { growth, is_compacted: true, ..History::of([JAVA]) }.topic()?;
    let verified =
        commands::run("copartition verify -P java --history 6,12 -b kafka:9092 -t orders", &topic)?;
    assert_eq!(verified.status, 0);
    assert_says(
        &verified.printed,
        &format!("but  {} keys are split", crate::harm::split_keys(&topic)),
    );
    Ok(())
}

#[test]
fn each_rare_client_that_fits_is_named() -> Outcome {
    let sentence =
        identify(&History::of([Producer::new(Rule("kafka-node-string"))]))?.text("/sentence")?;
    assert_says(&sentence, "debezium:partition_routing");
    assert_says(&sentence, "kafka-node:keyed");
    Ok(())
}

#[test]
fn deletes_that_were_sent_again_do_not_change_who_writes() -> Outcome {
    let handover = History::of([JAVA.days(0..24), LIBRDKAFKA.days(24..TODAY)]);
    let grown = History { growth: Some(Growth { from: 6, day: 24 }), ..History::of([JAVA]) };
    for history in [handover, grown] {
        let mut topic = History { has_deletes: true, ..history }.topic()?;
        let before = commands::identify(&topic)?;
        assert_says(&before.printed, "missed their values");
        let newest: BTreeMap<_, _> =
            topic.records.iter().map(|it| (it.entity, it.clone())).collect();
        let is_missed = |it: &&Record| {
            newest
                .get(&it.entity)
                .is_some_and(|last| last.is_tombstone && last.partition != it.partition)
        };
        let again = |it: &Record| Record {
            time: start_of(TODAY),
            offset: 1000,
            is_tombstone: true,
            ..it.clone()
        };
        let deletes: Vec<_> = topic.records.iter().filter(is_missed).map(again).collect();
        topic.records.extend(deletes);
        let new_value = |it: Record| Record {
            time: start_of(TODAY) + 1,
            offset: 1001,
            is_tombstone: false,
            ..it
        };
        let recreated = newest.into_values().filter(|it| it.time > start_of(24)).step_by(2);
        topic.records.extend(recreated.map(new_value));
        let after = commands::identify(&topic)?;
        for member in ["/partitioner", "/findings/0/kind"] {
            assert_eq!(after.text(member)?, before.text(member)?);
        }
    }
    Ok(())
}

#[test]
fn a_heartbeat_neither_dates_a_fault_nor_fails_the_check_of_its_copy() -> Outcome {
    let add_heartbeats = |topic: &mut Topic, days: std::ops::Range<u32>| -> Outcome {
        let first = topic.records.first().ok_or("no record")?.clone();
        for (day, partition) in days.flat_map(|day| (0..12).map(move |on| (day, on))) {
            let (key, time) = (Some(b"heartbeat".into()), start_of(day));
            topic.records.push(Record { key, time, partition, ..first.clone() });
        }
        put_in_order(&mut topic.records);
        Ok(())
    };
    let mut topic =
        History { records: 3000, ..History::of([JAVA, LIBRDKAFKA.days(10..15)]) }.topic()?;
    add_heartbeats(&mut topic, 0..TODAY)?;
    let identified = commands::identify(&topic)?;
    for (member, day) in [("/findings/0/since", 10), ("/findings/0/last_seen", 14)] {
        assert_eq!((identified.text(member)?.parse::<i64>()? - START) / DAY, day);
    }
    for record in &mut topic.records {
        record.partition = partition_by("murmur2", record.key.as_deref().unwrap_or_default(), 12)?;
    }
    add_heartbeats(&mut topic, TODAY..TODAY + 2)?;
    let (_, check) = steps(&identified.printed).pop().ok_or("no steps")?;
    assert_eq!(commands::run(check, &topic)?.status, 0);
    Ok(())
}

#[test]
fn the_first_run_of_a_job_at_night_takes_nothing_over() -> Outcome {
    for (job, words) in
        [(LIBRDKAFKA, "librdkafka producers match java"), (JAVA.form(Json), "their keys as text")]
    {
        let job = Producer { runs_every: Some(1), ..job.days(29..TODAY) };
        let both = History::of([JAVA.days(0..29), job]);
        let history = History { traffic: Traffic::OfficeHours, records: 6000, ..both };
        assert_says(&identify(&history)?.printed, words);
    }
    Ok(())
}

#[test]
fn watch_by_the_own_partitioner_has_no_steps_for_a_mirror_or_a_reserved_partition() -> Outcome {
    let tenant = Producer::new(Always(11)).family("tenant").share(10);
    for producers in [vec![JAVA.stale(6)], vec![JAVA.stale(11), tenant]] {
        let text = commands::watch_text(&History::of(producers).topic()?)?;
        assert!(text.contains("note") && steps(&text).is_empty(), "{text}");
    }
    Ok(())
}

#[test]
fn only_a_key_whose_delete_is_newest_is_undead_and_scan_lists_its_topic_first() -> Outcome {
    let history = History::of([JAVA, LIBRDKAFKA.days(0..27)]);
    let topic = History { has_deletes: true, is_compacted: true, ..history }.topic()?;
    let newest: BTreeMap<_, _> = topic.records.iter().map(|it| (it.entity, it)).collect();
    let replaced = |was_delete: bool| {
        let olds = topic.records.iter().filter(|it| it.is_tombstone == was_delete);
        olds.filter(|old| newest.get(&old.entity).is_some_and(|it| it.is_tombstone != was_delete))
            .count()
    };
    let (missed, written_again) = (replaced(false), replaced(true));
    assert!(missed > 1 && written_again > 1);
    assert_eq!(commands::split_keys(&topic)?.number("/undead_keys")?, missed);

    let going_on = History { name: "a", ..History::of([JAVA, LIBRDKAFKA]) }.topic()?;
    let scanned = commands::scan_all(vec![going_on.reader(), topic.reader()])?;
    assert_eq!(scanned.each("/topics", "missed_deletes")?, [&missed.to_string(), "0"]);
    assert_says(&scanned.printed, &format!("orders still has a value for {missed} deleted keys"));
    Ok(())
}
