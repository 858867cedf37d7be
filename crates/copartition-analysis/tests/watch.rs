//! Tests what a watched topic counts while its partitioner is searched, and after it is created again.

use copartition::{PartitionCount, resolve};
use copartition_analysis::records::{Batch, LogEntry};
use copartition_analysis::report::Mood;
use copartition_analysis::{Shown, Watch, WatchedTopic, watched};

type Outcome<T = ()> = Result<T, copartition::Error>;

fn watch(count: PartitionCount) -> Outcome<Watch> {
    Ok(Watch::new("orders", resolve("java")?, count, 1000, &Shown::default()))
}

fn written(client: &str, keys: u64, count: PartitionCount) -> Outcome<Batch> {
    let (rule, mut batch) = (resolve(client)?.partitioner.rule(), Batch::new());
    for n in 0..keys {
        let key = format!("u{n}");
        batch.next_key().extend_from_slice(key.as_bytes());
        let partition = rule.map(|rule| rule.partition(key.as_bytes(), count));
        batch.push(true, partition, 1, n, LogEntry::default());
    }
    Ok(batch)
}

fn mood(watch: &Watch, trouble: Option<&str>) -> Mood {
    watched(&[WatchedTopic { watch, per_second: 0, behind: None, trouble }]).mood()
}

#[test]
fn records_wait_for_the_topics_own_partitioner() -> Outcome {
    let two = PartitionCount::try_from(2)?;
    let mut watch = watch(two)?.by_own_partitioner();
    watch.add(&written("librdkafka", 5, two)?);
    assert_eq!(watch.find_own(), None);
    assert!(watch.judge(two, 0).is_empty() && watch.judge(two, 60_000).is_empty());
    assert!(mood(&watch, None) == Mood::Unsure);
    watch.add(&written("librdkafka", 200, two)?);
    assert_eq!(watch.find_own(), Some("librdkafka:consistent_random"));
    assert!(watch.judge(two, 61_000).is_empty() && watch.judge(two, 120_000).is_empty());
    assert_eq!((watch.totals().records(), watch.totals().wrong_records()), (205, 0));
    assert!(mood(&watch, None) == Mood::Fine && mood(&watch, Some("denied")) == Mood::Unsure);
    Ok(())
}

#[test]
fn records_of_a_new_topic_that_came_before_it_was_noticed_count_once() -> Outcome {
    let (six, four) = (PartitionCount::try_from(6)?, PartitionCount::try_from(4)?);
    let mut watch = watch(six)?;
    watch.add(&written("java", 100, six)?);
    watch.judge(six, 0);
    watch.add(&written("java", 30, four)?);
    assert_eq!(watch.start_again(four, 1000).finding, "topic_recreated");
    watch.add(&written("java", 50, four)?);
    assert!(watch.judge(four, 2000).is_empty() && watch.judge(four, 60_000).is_empty());
    assert_eq!((watch.totals().records(), watch.totals().wrong_records()), (150, 0));
    Ok(())
}

#[test]
fn a_windowed_topic_is_healthy_by_its_own_partitioner() -> Outcome {
    let six = PartitionCount::try_from(6)?;
    let (rule, mut batch) = (resolve("java")?.partitioner.rule(), Batch::new());
    for n in 0..300 {
        let (key, window) = (format!("user-{}", n % 100), 1_764_450_000_000 + n / 100 * 60_000);
        batch.next_key().extend(key.bytes().chain(u64::to_be_bytes(window)));
        let partition = rule.map(|rule| rule.partition(key.as_bytes(), six));
        batch.push(true, partition, 1, n, LogEntry::default());
    }
    let mut watch = watch(six)?.by_own_partitioner();
    watch.add(&batch);
    assert!(watch.find_own().is_some());
    assert!(watch.judge(six, 0).is_empty() && watch.judge(six, 60_000).is_empty());
    assert_eq!(watch.totals().wrong_records(), 0);
    Ok(())
}

#[test]
fn an_empty_part_may_be_anywhere_in_a_topic_that_librdkafka_places_by_tenant() -> Outcome {
    let twelve = PartitionCount::try_from(12)?;
    let (rule, mut batch) = (resolve("librdkafka")?.partitioner.rule(), Batch::new());
    for n in 0..200 {
        let tenant = if n < 3 { String::new() } else { format!("shop{}", n % 40) };
        batch.next_key().extend(format!("{tenant}:order{n}").bytes());
        let partition = rule.map(|rule| rule.partition(tenant.as_bytes(), twelve));
        batch.push(true, if n < 3 { Some(7) } else { partition }, 1, n, LogEntry::default());
    }
    let mut watch = watch(twelve)?.by_own_partitioner();
    watch.add(&batch);
    assert_eq!(watch.find_own(), Some("librdkafka:consistent_random+before=:"));
    assert!(watch.judge(twelve, 0).is_empty() && watch.judge(twelve, 60_000).is_empty());
    Ok(())
}
