//! Checks that a report names the cause of a finding, or says that it has ended, only if the
//! records show it.
//!
//! Each test builds a [`History`] and runs the commands on its topic. By default, a history has 600
//! records about 80 entities on 12 partitions, and lasts 30 days.
//!
//! `JAVA` and `LIBRDKAFKA` are producers with those clients' default rules, murmur2 and crc32.
//! Unless a test changes it, a producer writes keys such as `user-7` on all days, with a relative
//! weight of 100.

use std::collections::BTreeMap;

use fastrand::Rng;

use crate::history::Placement::{Always, Random, Rule};
use crate::history::{
    DAY, Growth, History, Producer, START, TODAY, Traffic, partition_by_rule, start_of,
};
use crate::key_form::KeyForm::{Digits, Empty, Json, Null};
use crate::scale::is_full_run;
use crate::step::parse_steps;
use crate::support::{JAVA, LIBRDKAFKA, assert_contains, day_at, identify};
use crate::topic::{Record, Topic, sort_and_assign_offsets};
use crate::{TestResult, commands};

/// Returns the name of the topic's main finding in `scan`.
fn scan_finding(topic: &Topic) -> TestResult<String> {
    commands::scan(topic)?.text_at("/topics/0/finding")
}

#[test]
fn a_nightly_job_has_ended_only_after_a_long_silence_and_always_gets_a_step() -> TestResult {
    // `ongoing` is null if the records do not show whether the job still runs.
    for (days, ongoing) in
        [(0..TODAY, "true"), (0..25, "null"), (0..10, "false"), (29..TODAY, "null")]
    {
        let job =
            Producer { days_between_runs: Some(1), ..LIBRDKAFKA.weight(30).days(days.clone()) };
        let identified = identify(&History {
            record_count: 3000,
            entity_count: Some(600),
            ..History::new([JAVA, job])
        })?;
        assert_eq!(identified.text_at("/findings/0/ongoing")?, ongoing, "{days:?}");
        assert_eq!(day_at(&identified, "/findings/0/last_seen")?, i64::from(days.end) - 1);
        assert_contains(&identified.report, ". Make the librdkafka producers match java");
        assert_eq!(identified.report.contains("was at most 24 hours"), days.len() > 1);
    }
    Ok(())
}

#[test]
fn steps_preserve_ineffective_tombstones_first_even_if_keys_are_sampled() -> TestResult {
    let deleter = Producer { sends_only_tombstones: true, ..LIBRDKAFKA.weight(1).days(28..29) };
    let history = History { is_compacted: true, ..History::new([JAVA, deleter]) };
    let mut sizes = vec![(20_000, 300)];
    if is_full_run() {
        sizes.push((120_000, 40_000));
    }
    for (records, entity_count) in sizes {
        let topic =
            History { record_count: records, entity_count: Some(entity_count), ..history.clone() }
                .to_topic()?;
        for output in [
            commands::identify(&topic)?,
            commands::split_keys(&topic)?,
            commands::identify_sample(&topic)?,
        ] {
            // The first word of a step identifies it. "Raise" extends the tombstone retention.
            let steps = parse_steps(&output.report);
            let verbs: Vec<_> =
                steps.iter().filter_map(|step| step.text.split(' ').next()).collect();
            let preserves_tombstones_first =
                matches!(verbs.as_slice(), ["Raise", "Create", "Copy", ..] | ["Raise", "Save", ..]);
            let deletes_before_restart = matches!(
                verbs.as_slice(),
                [
                    ..,
                    "In",
                    "Compare",
                    "Restore",
                    "Rebuild",
                    "Make" | "Change",
                    "Start",
                    "Check",
                    "Check"
                ]
            );
            assert!(preserves_tombstones_first && deletes_before_restart, "{}", output.report);
        }
    }
    Ok(())
}

#[test]
fn keys_that_move_only_at_deployments_are_not_reported_as_ignored() -> TestResult {
    for (entity_count, days_per_deployment) in [(80, 15), (80, 6), (400, 10), (400, 6), (800, 15)] {
        let mut topic = History {
            record_count: 1200,
            entity_count: Some(entity_count),
            ..History::new([JAVA])
        }
        .to_topic()?;
        for record in &mut topic.records {
            // Each deployment hashes with a new seed, as a per-process string hash does.
            let deployment = ((record.timestamp - START) / DAY / days_per_deployment) as u64;
            record.partition =
                Rng::with_seed(deployment << 32 | u64::from(record.entity.number)).u32(0..12);
        }

        let identified = commands::identify(&topic)?;
        assert_eq!(identified.text_at("/verdict")?, "none", "{entity_count} {days_per_deployment}");
        assert_contains(&identified.report, "Look for another client, an explicit partition");

        let random =
            History { entity_count: Some(entity_count), ..History::new([Producer::new(Random)]) };
        assert_eq!(identify(&random)?.text_at("/verdict")?, "keys_ignored");
    }
    Ok(())
}

#[test]
fn a_partition_reserved_for_a_tenant_is_not_taken_for_growth() -> TestResult {
    let tenant = Producer::new(Always(11)).family("tenant").weight(10);
    let topic = History::new([JAVA.stale_count(11), tenant]).to_topic()?;
    let identified = commands::identify(&topic)?;
    assert_eq!(identified.array_field("/findings", "kind")?, ["pinned_keys"]);
    assert_eq!(identified.array_len("/changes")?, 0);
    assert_contains(&identified.report, "keys are hashed over 11 of the 12 partitions");
    Ok(())
}

#[test]
fn a_switch_to_keyless_records_is_found_and_verify_counts_the_null_keys() -> TestResult {
    for form in [Null, Empty] {
        let keyless = Producer::new(Random).form(form);
        let topic = History::new([JAVA.days(0..28), keyless.clone().days(28..TODAY)]).to_topic()?;
        assert_eq!(scan_finding(&topic)?, "keys_stopped");
        assert_contains(
            &commands::identify_text(&topic)?,
            "no record has had a key since 2026-01-28",
        );

        let verified = commands::verify(&topic)?;
        assert_eq!(verified.integer_at("/null_key_records")?, if form == Null { 40 } else { 0 });
        assert_eq!(verified.report.contains("40 records have no key"), form == Null);

        // The keyed records of a nightly job only pause, so they have not stopped.
        let nightly = Producer { days_between_runs: Some(1), ..JAVA };
        assert_eq!(
            scan_finding(
                &History { record_count: 3000, ..History::new([nightly, keyless]) }.to_topic()?
            )?,
            "consistent"
        );
    }
    Ok(())
}

#[test]
fn a_prefix_is_a_notice_only_if_the_keys_without_it_have_stopped() -> TestResult {
    // After day 20, every record gets the prefix, or only every second record.
    for (interval, finding) in [(1, "keys_gained_prefix"), (2, "consistent")] {
        let mut topic = History::new([JAVA.form(Digits)]).to_topic()?;
        for record in topic
            .records
            .iter_mut()
            .filter(|record| record.timestamp > start_of(20))
            .step_by(interval)
        {
            let key = format!("shop:{}", record.entity.number).into_bytes();
            record.partition = partition_by_rule("murmur2", &key, 12)?;
            record.key = Some(key);
        }
        assert_eq!(scan_finding(&topic)?, finding);
    }
    Ok(())
}

#[test]
fn verify_with_earlier_counts_passes_but_still_reports_the_split_keys() -> TestResult {
    let growth = Some(Growth { old_count: 6, day: 15 });
    let topic = History { growth, is_compacted: true, ..History::new([JAVA]) }.to_topic()?;
    let verified =
        commands::run("copartition verify -P java --history 6,12 -b kafka:9092 -t orders", &topic)?;
    assert_eq!(verified.exit_code, 0);
    assert_contains(
        &verified.report,
        &format!("warning  {} keys are split", crate::harm::count_split_keys(&topic)),
    );
    Ok(())
}

#[test]
fn each_rare_client_that_fits_is_named() -> TestResult {
    let sentence = identify(&History::new([Producer::new(Rule("kafka-node-string"))]))?
        .text_at("/sentence")?;
    assert_contains(&sentence, "debezium:partition_routing");
    assert_contains(&sentence, "kafka-node:keyed");
    Ok(())
}

#[test]
fn tombstones_resent_to_old_partitions_do_not_change_the_diagnosis() -> TestResult {
    let handover = History::new([JAVA.days(0..24), LIBRDKAFKA.days(24..TODAY)]);
    let grown = History { growth: Some(Growth { old_count: 6, day: 24 }), ..History::new([JAVA]) };
    for history in [handover, grown] {
        let mut topic = History { has_tombstones: true, ..history }.to_topic()?;
        let before = commands::identify(&topic)?;
        assert_contains(&before.report, "deleted keys still have a value");

        // Send a tombstone to each partition on which a deleted entity still has a record.
        let newest: BTreeMap<_, _> =
            topic.records.iter().map(|record| (record.entity, record.clone())).collect();
        let is_missed_by_tombstone = |record: &&Record| {
            newest
                .get(&record.entity)
                .is_some_and(|last| last.is_tombstone && last.partition != record.partition)
        };
        let to_tombstone = |record: &Record| Record {
            timestamp: start_of(TODAY),
            offset: 1000,
            is_tombstone: true,
            ..record.clone()
        };
        let tombstones: Vec<_> =
            topic.records.iter().filter(is_missed_by_tombstone).map(to_tombstone).collect();
        topic.records.extend(tombstones);

        // Then write half of the recently used entities again.
        let to_new_value = |record: Record| Record {
            timestamp: start_of(TODAY) + 1,
            offset: 1001,
            is_tombstone: false,
            ..record
        };
        let recreated =
            newest.into_values().filter(|record| record.timestamp > start_of(24)).step_by(2);
        topic.records.extend(recreated.map(to_new_value));
        let after = commands::identify(&topic)?;
        for pointer in ["/partitioner", "/findings/0/kind"] {
            assert_eq!(after.text_at(pointer)?, before.text_at(pointer)?);
        }
    }
    Ok(())
}

#[test]
fn a_heartbeat_changes_neither_the_dates_of_a_fault_nor_the_final_check() -> TestResult {
    let add_heartbeats = |topic: &mut Topic, days: std::ops::Range<u32>| -> TestResult {
        let first = topic.records.first().ok_or("no record")?.clone();
        for (day, partition) in days.flat_map(|day| (0..12).map(move |partition| (day, partition)))
        {
            let key = Some(b"heartbeat".into());
            let timestamp = start_of(day);
            topic.records.push(Record { key, timestamp, partition, ..first.clone() });
        }
        sort_and_assign_offsets(&mut topic.records);
        Ok(())
    };
    let mut topic = History { record_count: 3000, ..History::new([JAVA, LIBRDKAFKA.days(10..15)]) }
        .to_topic()?;
    add_heartbeats(&mut topic, 0..TODAY)?;
    let identified = commands::identify(&topic)?;
    for (pointer, day) in [("/findings/0/since", 10), ("/findings/0/last_seen", 14)] {
        assert_eq!(day_at(&identified, pointer)?, day);
    }

    // Repair the topic as a copy would, and let the heartbeats continue.
    for record in &mut topic.records {
        record.partition =
            partition_by_rule("murmur2", record.key.as_deref().unwrap_or_default(), 12)?;
    }
    add_heartbeats(&mut topic, TODAY..TODAY + 2)?;
    let check = parse_steps(&identified.report)
        .into_iter()
        .find(|step| step.text.starts_with("Check NEW"))
        .ok_or("no steps")?;
    assert_eq!(commands::run(check.command, &topic)?.exit_code, 0);
    Ok(())
}

#[test]
fn the_first_run_of_a_nightly_job_does_not_make_it_the_target() -> TestResult {
    for (job, advice) in
        [(LIBRDKAFKA, "librdkafka producers match java"), (JAVA.form(Json), "their keys as text")]
    {
        // The job has the newest records, but only because the other producer rests at night.
        let job = Producer { days_between_runs: Some(1), ..job.days(29..TODAY) };
        let both = History::new([JAVA.days(0..29), job]);
        let history = History { traffic: Traffic::OfficeHours, record_count: 6000, ..both };
        assert_contains(&identify(&history)?.report, advice);
    }
    Ok(())
}

#[test]
fn watch_auto_gives_no_steps_for_a_mirror_or_a_reserved_partition() -> TestResult {
    let tenant = Producer::new(Always(11)).family("tenant").weight(10);

    // A mirror keeps the partitions of its smaller source topic, which looks like a stale count.
    for producers in [vec![JAVA.stale_count(6)], vec![JAVA.stale_count(11), tenant]] {
        let text = commands::watch_text(&History::new(producers).to_topic()?)?;
        assert!(text.contains("note") && parse_steps(&text).is_empty(), "{text}");
    }
    Ok(())
}

#[test]
fn only_a_newest_tombstone_counts_as_ineffective_and_scan_lists_its_topic_first() -> TestResult {
    let history = History::new([JAVA, LIBRDKAFKA.days(0..27)]);
    let topic = History { has_tombstones: true, is_compacted: true, ..history }.to_topic()?;
    let newest: BTreeMap<_, _> =
        topic.records.iter().map(|record| (record.entity, record)).collect();
    let (mut missed, mut written_again) = (0, 0);
    for record in &topic.records {
        let last = newest.get(&record.entity).ok_or("no newest record")?;
        if last.is_tombstone && !record.is_tombstone {
            missed += 1;
        } else if record.is_tombstone && !last.is_tombstone {
            written_again += 1;
        }
    }
    assert!(missed > 1 && written_again > 1);
    assert_eq!(commands::split_keys(&topic)?.integer_at("/undead_keys")?, missed);

    let ongoing_fault = History { name: "a", ..History::new([JAVA, LIBRDKAFKA]) }.to_topic()?;
    let scanned = commands::scan_all(vec![ongoing_fault.reader(), topic.reader()])?;
    assert_eq!(scanned.array_field("/topics", "missed_deletes")?, [&missed.to_string(), "0"]);
    assert_contains(
        &scanned.report,
        &format!("orders still has a value for {missed} deleted keys"),
    );
    Ok(())
}

#[test]
fn odd_event_times_do_not_turn_growth_into_a_stale_producer() -> TestResult {
    for (seed, old_count, delay) in [(1, 12, DAY / 24), (2, 6, DAY), (3, 8, 100 * DAY)] {
        let history = History {
            partition_count: 2 * old_count,
            growth: Some(Growth { old_count, day: 15 }),
            record_count: 3000,
            entity_count: Some(600),
            seed,
            ..History::new([JAVA])
        };
        let with_stale =
            History { producers: vec![JAVA, JAVA.stale_count(old_count).days(0..18)], ..history };
        for (history, kind, phrase) in [
            (history, "grown", "the topic grew"),
            (with_stale, "stale_partition_count", "partitions instead of"),
        ] {
            let mut topic = history.to_topic()?;
            let moved = topic.records.iter_mut().filter(|record| record.partition >= old_count);
            for record in moved.step_by(50) {
                record.timestamp -= delay;
            }
            let last_days = start_of(13)..start_of(14);
            for record in topic.records.iter_mut().step_by(5) {
                if record.partition < old_count && last_days.contains(&record.timestamp) {
                    record.timestamp += 5 * DAY;
                }
            }
            let identified = commands::identify(&topic)?;
            assert_eq!(identified.text_at("/findings/0/kind")?, kind, "{history}");
            assert_contains(&identified.report, phrase);
        }
    }
    Ok(())
}

#[test]
fn the_component_limit_is_reported_instead_of_a_stale_producer() -> TestResult {
    for (first_count, record_count, exceeds_limit) in
        [(12, 3000, false), (6, 3000, true), (6, 300, true)]
    {
        let clients = [JAVA, LIBRDKAFKA.weight(40)];
        let earliest = clients.clone().map(|client| client.stale_count(first_count).days(0..7));
        let mut topic = History {
            partition_count: 48,
            earlier_growth: Some(Growth { old_count: 12, day: 15 }),
            growth: Some(Growth { old_count: 24, day: 22 }),
            record_count,
            entity_count: Some(record_count / 2),
            ..History::new([earliest, clients.map(|client| client.days(7..TODAY))].concat())
        }
        .to_topic()?;
        let identified = commands::identify(&topic)?;
        let kinds = identified.array_field("/findings", "kind")?;
        assert!(!kinds.contains(&"stale_partition_count".into()), "{}", identified.report);
        for phrase in ["the limit of 6 combinations", "to find out, add --since TIME"] {
            assert_eq!(identified.report.contains(phrase), exceeds_limit, "{}", identified.report);
        }

        topic.records.retain(|record| record.timestamp > start_of(15));
        assert_eq!(commands::identify(&topic)?.text_at("/unexplained_share")?, "0.0");
    }
    Ok(())
}

/// Compaction leaves only the last records of the busy producer, and most of them follow the job.
#[test]
fn a_nightly_job_with_a_stale_count_is_not_called_growth_in_a_compacted_topic() -> TestResult {
    let job = Producer { days_between_runs: Some(1), ..JAVA.stale_count(49).weight(50) };
    let history = History {
        partition_count: 50,
        record_count: 9000,
        entity_count: Some(30),
        traffic: Traffic::OfficeHours,
        is_compacted: true,
        ..History::new([JAVA, job])
    };
    let mut topic = history.to_topic()?;
    let regular = topic.records.iter_mut().filter(|record| record.producer_index == 0);
    for record in regular.take(2) {
        record.timestamp -= DAY;
    }
    assert_eq!(scan_finding(&topic)?, "split_keys");
    Ok(())
}
