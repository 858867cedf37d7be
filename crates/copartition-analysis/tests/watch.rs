//! Tests what a watched topic counts while its partitioner is searched, and after it is created again.

use copartition::{PartitionCount, resolve};
use copartition_analysis::records::{Batch, RecordMetadata};
use copartition_analysis::report::Severity;
use copartition_analysis::{KeyDisplay, TopicWatcher, WatchedTopic, watch_status_report};

type Outcome<T = ()> = Result<T, copartition::Error>;

fn watch(count: PartitionCount) -> Outcome<TopicWatcher> {
    Ok(TopicWatcher::new("orders", resolve("java")?, count, 1000, &KeyDisplay::default()))
}

fn written(client: &str, keys: u64, count: PartitionCount) -> Outcome<Batch> {
    let (rule, mut batch) = (resolve(client)?.partitioner.rule(), Batch::new());
    for n in 0..keys {
        let key = format!("u{n}");
        batch.key_buffer().extend_from_slice(key.as_bytes());
        let partition = rule.map(|rule| rule.partition(key.as_bytes(), count));
        batch.push(true, partition, 1, n, RecordMetadata::default());
    }
    Ok(batch)
}

fn mood(watch: &TopicWatcher, trouble: Option<&str>) -> Severity {
    watch_status_report(&[WatchedTopic {
        watch,
        records_per_second: 0,
        lag: None,
        read_error: trouble,
    }])
    .severity()
}

#[test]
fn records_wait_for_the_topics_own_partitioner() -> Outcome {
    let two = PartitionCount::try_from(2)?;
    let mut watch = watch(two)?.with_inferred_partitioner();
    watch.add_batch(&written("librdkafka", 5, two)?);
    assert_eq!(watch.try_infer_partitioner(), None);
    assert!(watch.evaluate(two, 0).is_empty() && watch.evaluate(two, 60_000).is_empty());
    assert!(mood(&watch, None) == Severity::Unknown);
    watch.add_batch(&written("librdkafka", 200, two)?);
    assert_eq!(watch.try_infer_partitioner(), Some("librdkafka:consistent_random"));
    assert!(watch.evaluate(two, 61_000).is_empty() && watch.evaluate(two, 120_000).is_empty());
    assert_eq!((watch.totals().records(), watch.totals().wrong_records()), (205, 0));
    assert!(
        mood(&watch, None) == Severity::Ok && mood(&watch, Some("denied")) == Severity::Unknown
    );
    Ok(())
}

#[test]
fn records_of_a_new_topic_that_came_before_it_was_noticed_count_once() -> Outcome {
    let (six, four) = (PartitionCount::try_from(6)?, PartitionCount::try_from(4)?);
    let mut watch = watch(six)?;
    watch.add_batch(&written("java", 100, six)?);
    watch.evaluate(six, 0);
    watch.add_batch(&written("java", 30, four)?);
    assert_eq!(watch.restart_after_recreation(four, 1000).finding, "topic_recreated");
    watch.add_batch(&written("java", 50, four)?);
    assert!(watch.evaluate(four, 2000).is_empty() && watch.evaluate(four, 60_000).is_empty());
    assert_eq!((watch.totals().records(), watch.totals().wrong_records()), (150, 0));
    Ok(())
}

#[test]
fn a_windowed_topic_is_healthy_by_its_own_partitioner() -> Outcome {
    let six = PartitionCount::try_from(6)?;
    let (rule, mut batch) = (resolve("java")?.partitioner.rule(), Batch::new());
    for n in 0..300 {
        let (key, window) = (format!("user-{}", n % 100), 1_764_450_000_000 + n / 100 * 60_000);
        batch.key_buffer().extend(key.bytes().chain(u64::to_be_bytes(window)));
        let partition = rule.map(|rule| rule.partition(key.as_bytes(), six));
        batch.push(true, partition, 1, n, RecordMetadata::default());
    }
    let mut watch = watch(six)?.with_inferred_partitioner();
    watch.add_batch(&batch);
    assert!(watch.try_infer_partitioner().is_some());
    assert!(watch.evaluate(six, 0).is_empty() && watch.evaluate(six, 60_000).is_empty());
    assert_eq!(watch.totals().wrong_records(), 0);
    Ok(())
}

#[test]
fn an_empty_part_may_be_anywhere_in_a_topic_that_librdkafka_places_by_tenant() -> Outcome {
    let twelve = PartitionCount::try_from(12)?;
    let (rule, mut batch) = (resolve("librdkafka")?.partitioner.rule(), Batch::new());
    for n in 0..200 {
        let tenant = if n < 3 { String::new() } else { format!("shop{}", n % 40) };
        batch.key_buffer().extend(format!("{tenant}:order{n}").bytes());
        let partition = rule.map(|rule| rule.partition(tenant.as_bytes(), twelve));
        batch.push(true, if n < 3 { Some(7) } else { partition }, 1, n, RecordMetadata::default());
    }
    let mut watch = watch(twelve)?.with_inferred_partitioner();
    watch.add_batch(&batch);
    assert_eq!(watch.try_infer_partitioner(), Some("librdkafka:consistent_random+before=:"));
    assert!(watch.evaluate(twelve, 0).is_empty() && watch.evaluate(twelve, 60_000).is_empty());
    Ok(())
}
