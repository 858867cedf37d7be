//! Tests [`TopicWatcher`], which checks the records of a live topic for `watch`: while it is still
//! inferring the partitioner, after the topic is recreated, and if only a part of each key is
//! hashed.
//!
//! `evaluate` takes the current partition count and the time in milliseconds, and returns new
//! findings. The tests call it again a minute later, so that a delayed finding would show too.

use copartition::{PartitionCount, resolve};
use copartition_analysis::records::{Batch, RecordMetadata};
use copartition_analysis::report::Severity;
use copartition_analysis::{KeyDisplay, TopicWatcher, WatchedTopic, watch_status_report};

type TestResult<T = ()> = Result<T, copartition::Error>;

/// Returns a watcher that expects Java's partitioner.
fn java_watcher(partition_count: PartitionCount) -> TestResult<TopicWatcher> {
    Ok(TopicWatcher::new("orders", resolve("java")?, partition_count, 1000, &KeyDisplay::default()))
}

/// Completes the record whose key was just written to the batch's key buffer.
fn push_record(batch: &mut Batch, partition: Option<u32>, line: u64) {
    let (has_key, weight) = (true, 1);
    batch.push(has_key, partition, weight, line, RecordMetadata::default());
}

/// Returns a batch of `key_count` distinct keys, on the partitions that `client` chooses.
fn batch_written_by(
    client: &str,
    key_count: u64,
    partition_count: PartitionCount,
) -> TestResult<Batch> {
    let (rule, mut batch) = (resolve(client)?.partitioner.rule(), Batch::new());
    for index in 0..key_count {
        let key = format!("u{index}");
        batch.key_buffer().extend_from_slice(key.as_bytes());
        let partition = rule.map(|rule| rule.partition(key.as_bytes(), partition_count));
        push_record(&mut batch, partition, index);
    }
    Ok(batch)
}

/// Returns the severity of the status report for a single watched topic.
fn status_severity(watcher: &TopicWatcher, read_error: Option<&str>) -> Severity {
    watch_status_report(&[WatchedTopic {
        watch: watcher,
        records_per_second: 0,
        lag: None,
        read_error,
    }])
    .severity()
}

#[test]
fn records_are_not_judged_until_the_partitioner_is_inferred() -> TestResult {
    let two = PartitionCount::try_from(2)?;
    let mut watcher = java_watcher(two)?.with_inferred_partitioner();

    // Five keys on two partitions are too few to identify a rule.
    watcher.add_batch(&batch_written_by("librdkafka", 5, two)?);
    assert_eq!(watcher.try_infer_partitioner(), None);
    assert!(watcher.evaluate(two, 0).is_empty() && watcher.evaluate(two, 60_000).is_empty());
    assert!(status_severity(&watcher, None) == Severity::Unknown);

    watcher.add_batch(&batch_written_by("librdkafka", 200, two)?);
    assert_eq!(watcher.try_infer_partitioner(), Some("librdkafka:consistent_random"));
    assert!(watcher.evaluate(two, 61_000).is_empty() && watcher.evaluate(two, 120_000).is_empty());
    assert_eq!((watcher.totals().records(), watcher.totals().wrong_records()), (205, 0));
    assert!(status_severity(&watcher, None) == Severity::Ok);
    assert!(status_severity(&watcher, Some("denied")) == Severity::Unknown);
    Ok(())
}

#[test]
fn records_read_before_a_recreation_is_noticed_are_counted_once() -> TestResult {
    let (six, four) = (PartitionCount::try_from(6)?, PartitionCount::try_from(4)?);
    let mut watcher = java_watcher(six)?;
    watcher.add_batch(&batch_written_by("java", 100, six)?);
    watcher.evaluate(six, 0);

    // The topic is recreated with 4 partitions, and 30 records arrive before the watcher knows. It
    // then reads the new topic from the start, so the 50 records replace those 30.
    watcher.add_batch(&batch_written_by("java", 30, four)?);
    assert_eq!(watcher.restart_after_recreation(four, 1000).finding.name(), "topic_recreated");
    watcher.add_batch(&batch_written_by("java", 50, four)?);
    assert!(watcher.evaluate(four, 2000).is_empty() && watcher.evaluate(four, 60_000).is_empty());
    assert_eq!((watcher.totals().records(), watcher.totals().wrong_records()), (150, 0));
    Ok(())
}

#[test]
fn a_windowed_topic_partitioned_by_its_inner_key_has_no_findings() -> TestResult {
    let six = PartitionCount::try_from(6)?;
    let (rule, mut batch) = (resolve("java")?.partitioner.rule(), Batch::new());
    for index in 0..300 {
        let (key, window) =
            (format!("user-{}", index % 100), 1_764_450_000_000 + index / 100 * 60_000);
        batch.key_buffer().extend(key.bytes().chain(u64::to_be_bytes(window)));
        let partition = rule.map(|rule| rule.partition(key.as_bytes(), six));
        push_record(&mut batch, partition, index);
    }

    let mut watcher = java_watcher(six)?.with_inferred_partitioner();
    watcher.add_batch(&batch);
    assert!(watcher.try_infer_partitioner().is_some());
    assert!(watcher.evaluate(six, 0).is_empty() && watcher.evaluate(six, 60_000).is_empty());
    assert_eq!(watcher.totals().wrong_records(), 0);
    Ok(())
}

/// The producer hashes only the tenant, the text before the colon. librdkafka does not hash an
/// empty key, so records with an empty tenant may be on any partition.
#[test]
fn records_with_an_empty_hashed_prefix_are_not_misplaced_under_librdkafka() -> TestResult {
    let twelve = PartitionCount::try_from(12)?;
    let (rule, mut batch) = (resolve("librdkafka")?.partitioner.rule(), Batch::new());
    for index in 0..200 {
        let has_tenant = index >= 3;
        let tenant = if has_tenant { format!("shop{}", index % 40) } else { String::new() };
        batch.key_buffer().extend(format!("{tenant}:order{index}").bytes());
        let partition = if has_tenant {
            rule.map(|rule| rule.partition(tenant.as_bytes(), twelve))
        } else {
            Some(7)
        };
        push_record(&mut batch, partition, index);
    }

    let mut watcher = java_watcher(twelve)?.with_inferred_partitioner();
    watcher.add_batch(&batch);
    assert_eq!(watcher.try_infer_partitioner(), Some("librdkafka:consistent_random+before=:"));
    assert!(watcher.evaluate(twelve, 0).is_empty() && watcher.evaluate(twelve, 60_000).is_empty());
    Ok(())
}
