//! Tests the internal topics of Kafka and Kafka Streams, and dead-letter topics.
//!
//! Their records are not where a hash of the entire key would put them. An internal topic hashes an
//! inner key, such as the key without its window, and a dead letter keeps the partition of its
//! source. Such topics are healthy, but a record from another producer must still be found.
//!
//! `Topic::recorded` loads a topic from `topics.csv`. `Topic::send` appends records where the named
//! rule puts them: `murmur2` is Java's default, and `crc32` is librdkafka's. `Topic::verify`
//! expects Java's partitioner.

use std::collections::HashSet;

use copartition::key::{schema_id_prefix, session_windowed, time_windowed};
use copartition::{PartitionCount, Rule, resolve};
use copartition_analysis::records::{Batch, RecordSource};
use copartition_analysis::report::Severity;
use copartition_analysis::{
    CoPartitioned, KeyDisplay, MoveCounter, Partitioning, SpreadOptions, TopicWatcher,
    VerifyOptions,
};

use super::{TestResult, ToReport, Topic, html_text, user_keys};

/// The internal topics in `topics.csv`, each with the name of its hashed form.
const INTERNAL_TOPICS: [(&str, &str); 10] = [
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

/// The bytes after the inner key in a window store's key: a timestamp and a sequence number.
const WINDOW_SUFFIX_BYTES: usize = 12;

/// Returns how many records `watch` counts as wrong if each arrives in its own batch.
fn count_wrong_in_watch(topic: &Topic) -> TestResult<u64> {
    let mut watcher = TopicWatcher::new(
        &topic.name,
        resolve("java")?,
        topic.partition_count,
        1000,
        &KeyDisplay::default(),
    );
    let mut batch = Batch::new();
    for record in &topic.records {
        Topic { records: vec![record.clone()], ..topic.clone() }.read(&mut batch)?;
        watcher.add_batch(&batch);
    }

    // The watcher holds records back for a while, so it is evaluated again a minute later.
    for now in [0, 60_000] {
        watcher.evaluate(topic.partition_count, now);
    }
    Ok(watcher.totals().wrong_records())
}

/// Returns the severities of the reports of `identify`, `verify` and `split-keys`, in that order.
fn severities(topic: &Topic) -> TestResult<[Severity; 3]> {
    Ok([
        topic.identify()?.report().severity(),
        topic.verify()?.report().severity(),
        topic.split_keys()?.report().severity(),
    ])
}

#[test]
fn recorded_internal_topics_are_healthy() -> TestResult {
    for (name, hashed_form) in INTERNAL_TOPICS {
        let topic = Topic::recorded(name)?;
        assert_eq!(severities(&topic)?, [Severity::Ok; 3], "{name}");
        assert_eq!(topic.verify()?.totals.hashed_form.name(), hashed_form);
        assert_eq!(count_wrong_in_watch(&topic)?, 0, "{name}");
    }
    Ok(())
}

#[test]
fn a_transaction_log_with_one_record_is_healthy() -> TestResult {
    let mut topic = Topic::recorded("__transaction_state")?;
    topic.records.truncate(1);
    assert_eq!(severities(&topic)?, [Severity::Ok; 3]);
    Ok(())
}

#[test]
fn a_plain_producers_record_in_an_internal_topic_is_found() -> TestResult {
    let java = Rule::named("murmur2").ok_or("no rule")?;
    for (name, _) in INTERNAL_TOPICS {
        let topic = Topic::recorded(name)?;
        let by_java = |key: &[u8]| java.partition(key, topic.partition_count);
        let internal_record = topic
            .records
            .iter()
            .find(|record| by_java(&record.key) != record.partition)
            .ok_or("none")?;
        // A plain Java producer hashes the entire key, which is wrong in an internal topic.
        for key in [internal_record.key.as_slice(), b"intruder"] {
            let mut topic = topic.clone();
            topic.push(key, by_java(key));
            let verified = topic.verify()?;
            assert_eq!(verified.totals.wrong_records, 1, "{name}");
            assert_eq!(
                verified.mismatches.first().and_then(|mismatch| mismatch.key.bytes()),
                Some(key)
            );
            assert!(verified.fixes.is_empty(), "no setting helps");
            let steps = html_text(&verified.report());
            assert!(steps.contains("timestamps lag or run ahead, add -o -N"), "{steps}");
            assert_eq!(topic.identify()?.report().severity(), Severity::Failure, "{name}");
            assert_eq!(count_wrong_in_watch(&topic)?, 1, "{name}");
        }
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn one_foreign_record_is_found_outside_the_sample_of_a_large_changelog() -> TestResult {
    let java = Rule::named("murmur2").ok_or("no rule")?;
    let mut topic = Topic::new("changelog", 6)?;
    for (key, timestamp) in (0..15).flat_map(|_| user_keys(0..3_000)).zip(1_790_000_000_000_i64..) {
        let partition = java.partition(&key, topic.partition_count);
        topic.push(&[key.as_slice(), &timestamp.to_be_bytes(), &[0; 4]].concat(), partition);
    }
    assert_eq!(topic.identify()?.report().severity(), Severity::Ok);

    let identified = topic.send("murmur2", [b"intruder".to_vec()])?.identify()?;
    assert_eq!(identified.identification.components.first().map(|part| part.records), Some(45_000));
    assert_eq!(identified.report().severity(), Severity::Failure);
    Ok(())
}

#[test]
fn plan_and_spread_count_inner_keys() -> TestResult {
    let topic = Topic::recorded("shop-window-changelog")?;
    let spread = topic.analyze(SpreadOptions::default().start(topic.partition_count)?)?;
    let customers: HashSet<_> = topic
        .records
        .iter()
        .map(|record| record.key.get(..record.key.len() - WINDOW_SUFFIX_BYTES))
        .collect();
    assert_eq!(spread.keys.uniformity_test.map(|test| test.keys), Some(customers.len() as u64));

    let partitioning = |count| {
        Ok::<_, copartition::Error>(Partitioning {
            resolved: resolve("java")?,
            partition_count: count,
        })
    };
    let mut moves = MoveCounter::new(
        partitioning(topic.partition_count)?,
        partitioning(PartitionCount::try_from(12)?)?,
    );
    moves.read_source(&mut topic.clone())?;
    moves.infer_current_partitioner(true);
    assert!(moves.to_plan(&KeyDisplay::default()).report().headline().contains("keys move ("));
    Ok(())
}

#[test]
fn internal_topics_are_compared_by_their_inner_keys() -> TestResult {
    let customers = Topic::recorded("customers")?;
    let customer_keys = customers.records.iter().map(|record| record.key.clone());
    let by_librdkafka = Topic::new("customers", 6)?.send("crc32", customer_keys)?;
    for (name, _) in INTERNAL_TOPICS.into_iter().filter(|(name, _)| !name.starts_with("__")) {
        let topic = Topic::recorded(name)?;
        let compared = customers.compare(&topic)?;
        assert_eq!(compared.copartitioned, CoPartitioned::Yes, "{name}");
        assert!(compared.shared_keys > 10, "{name}");

        let compared = by_librdkafka.compare(&topic)?;
        assert_eq!(compared.copartitioned, CoPartitioned::No, "{name}");
        assert!(compared.advice.iter().all(|advice| advice.starts_with("do not copy")), "{name}");
    }
    Ok(())
}

#[test]
fn a_plain_copy_scatters_the_windows_of_a_key() -> TestResult {
    let copy = Topic::recorded("out-windowed-2")?;
    assert_eq!(severities(&copy)?, [Severity::Failure, Severity::Unknown, Severity::Failure]);
    assert_eq!(Topic::recorded("out-windowed")?.compare(&copy)?.copartitioned, CoPartitioned::No);

    // Kafka Streams also hashes the entire key when it groups by windowed keys, which is healthy.
    let grouped = Topic { name: "shop-by-window-repartition".into(), ..copy };
    assert_eq!(severities(&grouped)?, [Severity::Ok; 3]);
    Ok(())
}

#[test]
fn plain_keys_that_contain_a_timestamp_are_not_taken_for_windows() -> TestResult {
    let key =
        |index: i64| [index % 20, 1_790_000_000_000 + index * 137].map(i64::to_be_bytes).concat();
    let events = Topic::new("events", 6)?.send("murmur2", (0..200).map(key))?;
    assert_eq!(severities(&events)?, [Severity::Ok; 3]);

    // The bytes from this schema id to the colon happen to be a timestamp in 2021.
    let key = |index: u32| schema_id_prefix(1, format!(r#"{{"id":{index}}}"#).as_bytes());
    assert_eq!(
        severities(&Topic::new("users", 6)?.send("murmur2", (10..99).map(key))?)?,
        [Severity::Ok; 3]
    );
    Ok(())
}

#[test]
fn a_changelog_follows_the_partitioner_of_its_input() -> TestResult {
    let crc32 = Rule::named("crc32").ok_or("no rule")?;
    let mut topic = Topic::recorded("shop-window-changelog")?;
    for record in &mut topic.records {
        let inner_key = record
            .key
            .get(..record.key.len() - WINDOW_SUFFIX_BYTES)
            .ok_or("the key is too short")?;
        record.partition = crc32.partition(inner_key, topic.partition_count);
    }

    let identified = topic.identify()?;
    assert_eq!(identified.report().severity(), Severity::Ok);
    assert_eq!(identified.partitioner, Some("librdkafka:consistent_random"));
    Ok(())
}

/// Returns a topic with 12 partitions that holds the dead letters of two topics with 6. Java wrote
/// the ids `0..80` to one source, and librdkafka wrote `librdkafka_ids` to the other.
fn dead_letters(name: &str, librdkafka_ids: std::ops::Range<u32>) -> TestResult<Topic> {
    let topic = Topic::new(name, 6)?
        .send("murmur2", user_keys(0..80))?
        .send("crc32", user_keys(librdkafka_ids))?;
    Ok(Topic { partition_count: PartitionCount::try_from(12)?, ..topic })
}

#[test]
fn a_dead_letter_topic_is_not_recognized_by_its_name() -> TestResult {
    for name in ["orders", "orders.DLT", "dumps/orders-dlq.csv", "dead_letters", "orders-retry-0"] {
        let topic = dead_letters(name, 80..160)?;
        let expected = [Severity::Failure, Severity::Failure, Severity::Ok];
        assert_eq!(severities(&topic)?, expected, "{name}");
        assert_eq!(count_wrong_in_watch(&topic)?, topic.verify()?.totals.wrong_records, "{name}");
    }
    Ok(())
}

#[test]
fn dead_letters_must_outnumber_the_records_without_a_header() -> TestResult {
    // 80 dead letters of a source with 6 partitions follow records that Java has put on 12.
    for (other_records, expected) in [
        (79, [Severity::Ok, Severity::Ok, Severity::Notice]),
        (80, [Severity::Failure, Severity::Unknown, Severity::Failure]),
    ] {
        let mut topic = Topic::new("errors", 12)?.send("murmur2", user_keys(0..other_records))?;
        for mut record in dead_letters("source", 0..0)?.records {
            record.is_on_source_partition = true;
            topic.records.push(record);
        }
        assert_eq!(severities(&topic)?, expected);
    }
    Ok(())
}

#[test]
fn a_dead_letter_topic_is_checked_by_its_headers() -> TestResult {
    let mut topic = dead_letters("errors", 0..80)?;
    topic.records.iter_mut().for_each(|record| record.is_on_source_partition = true);
    assert_eq!(severities(&topic)?, [Severity::Ok, Severity::Ok, Severity::Notice]);
    assert_eq!(count_wrong_in_watch(&topic)?, 0);
    topic.push(b"user-3", 7);
    assert_eq!(severities(&topic)?, [Severity::Failure; 3]);
    assert_eq!((topic.verify()?.totals.wrong_records, count_wrong_in_watch(&topic)?), (1, 1));
    Ok(())
}

#[test]
fn a_history_allows_the_windows_that_growth_has_split() -> TestResult {
    const START: i64 = 1_790_000_000_000;
    type AddWindow = fn(&[u8], i64) -> Vec<u8>;
    let forms: [(&str, AddWindow); 2] = [
        ("kafka-streams:windowed", time_windowed),
        ("kafka-streams:session_windowed", |key, start| session_windowed(key, start, start)),
    ];

    let java = Rule::named("murmur2").ok_or("no such rule")?;
    for (partitioner, add_window) in forms {
        let mut topic = Topic::new("sums", 12)?;
        for (count, start) in [(6, START), (12, START + 60_000)] {
            for key in user_keys(0..100) {
                let partition = java.partition(&key, PartitionCount::try_from(count)?);
                topic.push(&add_window(&key, start), partition);
            }
        }
        assert_eq!(topic.split_keys()?.report().severity(), Severity::Failure);

        for name in ["java", partitioner] {
            let options = VerifyOptions {
                partitioner: Some(resolve(name)?),
                history: Some("6,12".into()),
                ..VerifyOptions::default()
            };
            let verified = topic.analyze(options.start(topic.partition_count)?)?;
            assert_eq!(verified.totals.passed, Some(true), "{name}");
        }
    }
    Ok(())
}
