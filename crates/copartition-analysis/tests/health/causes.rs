//! Checks that a report names a cause, or its end, only if the records show it.

use fastrand::Rng;

use crate::details::{JAVA, LIBRDKAFKA, assert_says, identify};
use crate::history::Placing::{Always, Random, Rule};
use crate::history::{DAY, Growth, History, Producer, START, TODAY, partition_by, start_of};
use crate::key_form::KeyForm::{Digits, Empty, Null};
use crate::topic::Topic;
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
        assert_says(&identified.printed, "1. Make the librdkafka producers match java");
        assert_eq!(identified.printed.contains("was up to 24 hours"), days.len() > 1);
    }
    Ok(())
}

#[test]
fn missed_deletes_are_kept_first_and_sent_again_also_if_their_keys_are_not_sampled() -> Outcome {
    let eraser = Producer { sends_tombstones: true, ..LIBRDKAFKA.share(1).days(28..29) };
    let history = History { is_compacted: true, ..History::of([JAVA, eraser]) };
    for (records, entities) in [(20_000, 300), (120_000, 40_000)] {
        let topic = History { records, entities: Some(entities), ..history.clone() }.topic()?;
        for output in [
            commands::identify(&topic)?,
            commands::split_keys(&topic)?,
            commands::identify_sample(&topic)?,
        ] {
            let words: Vec<_> =
                steps(&output.printed).iter().filter_map(|it| it.0.split(' ').next()).collect();
            assert!(
                matches!(words.as_slice(), ["Raise", _, "Send", "Copy", "Check"]),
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
