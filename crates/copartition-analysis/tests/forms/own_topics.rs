//! Kafka's own topics and dead-letter topics: healthy, but a foreign record is found.

use std::collections::HashSet;

use copartition::key::schema_id_prefix;
use copartition::{PartitionCount, Rule, resolve};
use copartition_analysis::records::{Batch, RecordSource};
use copartition_analysis::report::Severity;
use copartition_analysis::{
    AnalysisResult, CoPartitioned, KeyDisplay, MoveCounter, Partitioning, SpreadOptions,
    TopicWatcher,
};

use super::{Outcome, Topic, users};

const OWN: [(&str, &str); 10] = [
    ("out-suppressed", "inner"),
    ("shop-oj-outer-shared-join-store-changelog", "outer-join"),
    ("shop-grace-Buffer-changelog", "join-buffer"),
    ("out-windowed", "inner"),
    ("shop-session-changelog", "session"),
    ("shop-window-changelog", "window-store"),
    ("shop-ss-this-join-store-changelog", "window-store"),
    ("shop-fk-subscription-store-changelog", "foreign-key"),
    ("__consumer_offsets", "coordinated"),
    ("__transaction_state", "coordinated"),
];

/// How many records `watch` counts as wrong if they come one by one.
fn watched(topic: &Topic) -> Outcome<u64> {
    let mut watch =
        TopicWatcher::new(&topic.name, resolve("java")?, topic.count, 1000, &KeyDisplay::default());
    let mut batch = Batch::new();
    for record in &topic.records {
        Topic { records: vec![record.clone()], ..topic.clone() }.read(&mut batch)?;
        watch.add_batch(&batch);
    }
    for now in [0, 60_000] {
        watch.evaluate(topic.count, now);
    }
    Ok(watch.totals().wrong_records())
}

/// The moods of `identify`, `verify` and `split-keys`.
fn moods(topic: &Topic) -> Outcome<[Severity; 3]> {
    Ok([
        topic.identify()?.to_report("", 10).severity(),
        topic.verify()?.to_report("", 10).severity(),
        topic.split_keys()?.to_report("", 10).severity(),
    ])
}

#[test]
fn kafkas_own_topics_are_healthy() -> Outcome {
    for (name, hashed) in OWN {
        let topic = Topic::real(name)?;
        assert_eq!(moods(&topic)?, [Severity::Ok; 3], "{name}");
        assert_eq!(topic.verify()?.totals.hashed.name(), hashed);
        assert_eq!(watched(&topic)?, 0, "{name}");
    }
    Ok(())
}

#[test]
fn one_transactional_id_is_enough() -> Outcome {
    let mut topic = Topic::real("__transaction_state")?;
    topic.records.truncate(1);
    assert_eq!(moods(&topic)?, [Severity::Ok; 3]);
    Ok(())
}

#[test]
fn a_foreign_record_in_them_is_found() -> Outcome {
    let java = Rule::named("murmur2").ok_or("no rule")?;
    for (name, _) in OWN {
        let topic = Topic::real(name)?;
        let by_java = |key: &[u8]| java.partition(key, topic.count);
        let own = topic.records.iter().find(|(key, at, ..)| by_java(key) != *at).ok_or("none")?;
        // Java's producer is right about each of these keys, if they are plain ones.
        for key in [own.0.as_slice(), b"intruder"] {
            let mut topic = topic.clone();
            topic.put(key, by_java(key));
            let verified = topic.verify()?;
            assert_eq!(verified.totals.wrong_records, 1, "{name}");
            assert_eq!(verified.mismatches.first().and_then(|it| it.key.bytes()), Some(key));
            assert!(verified.fixes.is_empty(), "no setting helps");
            assert_eq!(topic.identify()?.to_report("", 10).severity(), Severity::Failure, "{name}");
            assert_eq!(watched(&topic)?, 1, "{name}");
        }
    }
    Ok(())
}

#[test]
#[ignore = "is slow: `cargo xtask test --full` runs it"]
fn one_foreign_record_is_found_outside_the_sample_of_a_large_changelog() -> Outcome {
    let java = Rule::named("murmur2").ok_or("no rule")?;
    let mut topic = Topic::new("changelog", 6)?;
    for (key, time) in (0..15).flat_map(|_| users(0..3_000)).zip(1_790_000_000_000_i64..) {
        let at = java.partition(&key, topic.count);
        topic.put(&[key.as_slice(), &time.to_be_bytes(), &[0; 4]].concat(), at);
    }
    assert_eq!(topic.identify()?.to_report("", 10).severity(), Severity::Ok);
    let identified = topic.send("murmur2", [b"intruder".to_vec()])?.identify()?;
    assert_eq!(identified.identification.parts.first().map(|part| part.records), Some(45_000));
    assert_eq!(identified.to_report("", 10).severity(), Severity::Failure);
    Ok(())
}

#[test]
fn plan_and_spread_count_the_keys_inside() -> Outcome {
    let topic = Topic::real("shop-window-changelog")?;
    let spread = topic.ask(SpreadOptions::default().start(topic.count)?)?;
    let customers: HashSet<_> =
        topic.records.iter().map(|it| it.0.get(..it.0.len() - 12)).collect();
    assert_eq!(spread.keys.hash_chance.map(|it| it.keys), Some(customers.len() as u64));
    let side = |count| {
        Ok::<_, copartition::Error>(Partitioning {
            resolved: resolve("java")?,
            partition_count: count,
        })
    };
    let mut moves = MoveCounter::new(side(topic.count)?, side(PartitionCount::try_from(12)?)?);
    moves.read_source(&mut topic.clone())?;
    moves.infer_current_partitioner(true);
    assert!(
        moves.to_plan(&KeyDisplay::default()).to_report("", 10).headline().contains("keys move (")
    );
    Ok(())
}

#[test]
fn they_are_compared_by_the_keys_inside() -> Outcome {
    let customers = Topic::real("customers")?;
    let by_librdkafka = customers.records.iter().map(|it| it.0.clone());
    let by_librdkafka = Topic::new("customers", 6)?.send("crc32", by_librdkafka)?;
    for (name, _) in OWN.into_iter().filter(|(name, _)| !name.starts_with("__")) {
        let topic = Topic::real(name)?;
        let compared = customers.compare(&topic)?;
        assert_eq!(compared.copartitioned, CoPartitioned::Yes, "{name}");
        assert!(compared.shared_keys > 10, "{name}");
        let compared = by_librdkafka.compare(&topic)?;
        assert_eq!(compared.copartitioned, CoPartitioned::No, "{name}");
        assert!(compared.advice.iter().all(|it| it.starts_with("do not copy")), "{name}");
    }
    Ok(())
}

#[test]
fn a_plain_copy_scatters_the_windows_of_a_key() -> Outcome {
    let copy = Topic::real("out-windowed-2")?;
    assert_eq!(moods(&copy)?, [Severity::Failure, Severity::Ok, Severity::Failure]);
    assert_eq!(Topic::real("out-windowed")?.compare(&copy)?.copartitioned, CoPartitioned::No);
    // Kafka Streams does the same where it groups by windowed keys.
    let grouped = Topic { name: "shop-by-window-repartition".into(), ..copy };
    assert_eq!(moods(&grouped)?, [Severity::Ok; 3]);
    Ok(())
}

#[test]
fn keys_that_only_have_a_time_are_no_windows() -> Outcome {
    let key = |i: i64| [i % 20, 1_790_000_000_000 + i * 137].map(i64::to_be_bytes).concat();
    let events = Topic::new("events", 6)?.send("murmur2", (0..200).map(key))?;
    assert_eq!(moods(&events)?, [Severity::Ok; 3]);
    // The bytes from this id to the colon are a time in 2021.
    let key = |i: u32| schema_id_prefix(1, format!(r#"{{"id":{i}}}"#).as_bytes());
    assert_eq!(
        moods(&Topic::new("users", 6)?.send("murmur2", (10..99).map(key))?)?,
        [Severity::Ok; 3]
    );
    Ok(())
}

#[test]
fn a_changelog_follows_the_partitioner_of_its_input() -> Outcome {
    let crc32 = Rule::named("crc32").ok_or("no rule")?;
    let mut topic = Topic::real("shop-window-changelog")?;
    for (key, partition, ..) in &mut topic.records {
        *partition = crc32.partition(key.get(..key.len() - 12).ok_or("short")?, topic.count);
    }
    let identified = topic.identify()?;
    assert_eq!(identified.to_report("", 10).severity(), Severity::Ok);
    assert_eq!(identified.partitioner, Some("librdkafka:consistent_random"));
    Ok(())
}

/// A topic of 12 partitions with the records of two topics of 6, by Java and by librdkafka.
fn dead_letters(name: &str, others: std::ops::Range<u32>) -> Outcome<Topic> {
    let topic = Topic::new(name, 6)?.send("murmur2", users(0..80))?.send("crc32", users(others))?;
    Ok(Topic { count: PartitionCount::try_from(12)?, ..topic })
}

#[test]
fn a_dead_letter_topic_is_known_by_its_name() -> Outcome {
    for name in ["orders.DLT", "dumps/orders-dlq.csv", "dead_letters", "orders-retry-0"] {
        let mut topic = dead_letters(name, 80..160)?;
        assert_eq!(moods(&topic)?, [Severity::Ok; 3], "{name}");
        assert_eq!(watched(&topic)?, 0, "{name}");
        topic.put(b"user-3", 7);
        assert_eq!(moods(&topic)?, [Severity::Failure; 3], "{name}");
        assert!(topic.verify()?.totals.wrong_records <= 2, "{name}");
    }
    for name in ["orders", "dlt/orders.csv"] {
        assert_eq!(
            moods(&dead_letters(name, 80..160)?)?,
            [Severity::Failure, Severity::Failure, Severity::Ok]
        );
    }
    let by_librdkafka = Topic::new("orders.DLT", 12)?.send("crc32", users(0..80))?;
    assert_eq!(by_librdkafka.verify()?.totals.passed, Some(false));
    Ok(())
}

#[test]
fn a_dead_letter_topic_is_checked_by_its_headers() -> Outcome {
    let mut topic = dead_letters("errors", 0..80)?;
    topic.records.iter_mut().for_each(|record| record.3 = true);
    assert_eq!(moods(&topic)?, [Severity::Ok, Severity::Ok, Severity::Notice]);
    assert_eq!(watched(&topic)?, 0);
    topic.put(b"user-3", 7);
    assert_eq!(moods(&topic)?, [Severity::Failure; 3]);
    assert_eq!((topic.verify()?.totals.wrong_records, watched(&topic)?), (1, 1));
    Ok(())
}
