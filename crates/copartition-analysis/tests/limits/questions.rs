//! Tests the limits of the questions that have only a few each.

use copartition::{PartitionCount, resolve};
use copartition_analysis::limits::{MAX_LISTED_BYTES, MAX_LISTED_RECORDS};
use copartition_analysis::records::{Batch, FirstValues, RecordSource, SourceInfo};
use copartition_analysis::{
    CheckConfigOptions, Error, FindOptions, KeyDisplay, KeysForOptions, PlanOptions, ReadExtent,
    SampledSource, ScanOptions, SplitKeysOptions, TopicWatcher, VerifyOptions,
};

use super::{Row, TestResult, analyze, count, place, source, user_keys};

/// Returns a record for each key, on the one of 12 partitions that follows Java's choice.
fn misplace(keys: impl Iterator<Item = String>) -> TestResult<Vec<Row>> {
    let mut rows = place("murmur2", 12, keys)?;
    for row in &mut rows {
        row.partition = row.partition.map(|partition| (partition + 1) % 12);
    }
    Ok(rows)
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn find_counts_the_records_that_it_does_not_list() -> TestResult {
    for records in [MAX_LISTED_RECORDS, 2 * MAX_LISTED_RECORDS] {
        let mut find = FindOptions::default().start(Some(b"user-3"), count(6)?)?;
        let rows = std::iter::repeat_n(Row::new("user-3", Some(5)), records);
        find.read_source(&mut source(rows), |_| Ok::<_, Error>(()))?;
        assert_eq!(find.records.len(), MAX_LISTED_RECORDS);
        let found = find.locations.first().ok_or("not found")?;
        assert_eq!((found.records, found.last_offset), (records as u64, Some(records as i64 - 1)));
    }
    Ok(())
}

#[test]
fn verify_checks_the_records_after_the_4096_that_vote() -> TestResult {
    for records in [4090, 12_000] {
        let mut rows = place("murmur2", 12, (0..records).map(|id| format!("user-{}", id % 100)))?;
        rows.extend(misplace(user_keys(0..1))?);
        let totals = analyze(VerifyOptions::default().start(count(12)?)?, rows)?.totals;
        assert_eq!((totals.right_records, totals.wrong_records), (records, 1));
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn verify_counts_the_records_whose_keys_it_cannot_list() -> TestResult {
    let key = "x".repeat(MAX_LISTED_BYTES / 8000);
    for (records, is_truncated) in [(7990, false), (16_000, true)] {
        let options = VerifyOptions { top: Some(records), ..Default::default() };
        let rows = misplace(std::iter::repeat_n(key.clone(), records))?;
        let verified = analyze(options.start(count(12)?)?, rows)?;
        assert_eq!(verified.totals.wrong_records, records as u64);
        assert_eq!(verified.is_list_truncated, is_truncated);
    }
    Ok(())
}

#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn verify_estimates_more_keys_than_it_has_digests_for() -> TestResult {
    let options = VerifyOptions { key_memory: Some(16 << 20), ..VerifyOptions::default() };
    for (keys, max_error) in [(917_504, 0), (2_000_000, 20_000)] {
        let rows = place("murmur2", 12, user_keys(0..keys))?;
        let verified = analyze(options.clone().start(count(12)?)?, rows)?;
        assert!(verified.totals.keys.abs_diff(keys) <= max_error);
        assert_eq!(verified.totals.passed, Some(true));
    }
    Ok(())
}

#[test]
fn split_keys_counts_a_key_on_more_than_64_partitions() -> TestResult {
    for partitions in [64, 300] {
        let rows = (0..2 * partitions).map(|index| Row::new("user-1", Some(index % partitions)));
        let result = analyze(SplitKeysOptions::default().start(count(partitions)?)?, rows)?;
        let places = &result.split.first().ok_or("no split key")?.locations;
        assert_eq!(places.len(), partitions as usize);
        assert!(places.iter().all(|place| place.records == 2));
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn watch_counts_every_record_of_a_full_backlog() -> TestResult {
    for (records, is_full) in [(19_999, false), (50_000, true)] {
        let mut watcher =
            TopicWatcher::new("orders", resolve("java")?, count(12)?, 1000, &KeyDisplay::default());
        let (mut topic, mut batch) = (source(misplace(user_keys(0..records))?), Batch::new());
        while topic.read(&mut batch)? {
            watcher.add_batch(&batch);
        }
        assert_eq!(watcher.is_backlog_full(), is_full);
        watcher.evaluate(count(12)?, 0);
        watcher.evaluate(count(12)?, 60_000);
        assert_eq!(watcher.totals().wrong_records(), records as u64);
    }
    Ok(())
}

/// The two clients differ for the half of the hashes that has the sign bit.
#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn plan_has_the_same_expected_share_if_it_samples_the_hashes() -> TestResult {
    for partitions in [4_194_301, 100_000_007] {
        let options = PlanOptions {
            partitioner: Some(resolve("java")?),
            to_partitioner: Some(resolve("platformatic")?),
            ..Default::default()
        };
        let share = options.run_without_records(count(partitions)?)?.totals.expected_share;
        assert!((share - 0.5).abs() < 0.001, "{share}");
    }
    Ok(())
}

/// A topic that `scan` reads completely.
struct ScanTopic<S> {
    name: String,
    partitions: PartitionCount,
    records: S,
}

impl<S: RecordSource> RecordSource for ScanTopic<S> {
    fn name(&self) -> &str {
        &self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        self.records.read(batch)
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo { partition_count: Some(self.partitions), ..SourceInfo::default() }
    }
}

impl<S: RecordSource> SampledSource for ScanTopic<S> {
    fn extent(&self) -> ReadExtent {
        ReadExtent::default()
    }
}

/// Scans topics with the same keys, each given by its rule and its partition count, in a cluster of
/// `cluster_topics` topics. Returns the number of hints about joins.
fn count_hints(topics: &[(&str, u32)], keys: usize, cluster_topics: usize) -> TestResult<usize> {
    let mut analysis = ScanOptions::default().start(cluster_topics);
    for (index, &(rule, partitions)) in topics.iter().enumerate() {
        let records = source(place(rule, partitions, user_keys(0..keys))?);
        let name = format!("topic-{index}");
        analysis.add_topic(&mut ScanTopic { name, partitions: count(partitions)?, records });
    }
    Ok(analysis.finish().hints.len())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn scan_finds_the_differing_topic_from_a_sample_of_its_keys() -> TestResult {
    let topics = [("murmur2", 12), ("murmur2", 12), ("crc32", 12)];
    for (keys, cluster_topics) in [(64, 3), (4096, 3), (10_000, 3), (1000, 20_000)] {
        assert_eq!(count_hints(&topics, keys, cluster_topics)?, 1, "{keys}");
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn scan_has_a_hint_for_each_of_more_than_16_groups() -> TestResult {
    for groups in [16, 40] {
        let topics: Vec<_> = (6..).take(groups).map(|partitions| ("murmur2", partitions)).collect();
        assert_eq!(count_hints(&topics, 50, groups)?, groups - 1);
    }
    Ok(())
}

/// With this prefix, about 330 keys fit in memory.
#[test]
fn keys_for_rejects_more_keys_than_fit_in_memory() -> TestResult {
    let options = KeysForOptions {
        prefix: Some("x".repeat(100_000)),
        partitions: vec![0],
        ..Default::default()
    };
    assert_eq!(options.run(count(330)?)?.keys.len(), 1);
    let error = options.run(count(1000)?).err().ok_or("no error")?;
    assert!(error.to_string().contains("must be at most"), "{error}");
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn check_config_rejects_too_many_producers_or_settings() {
    let check = |settings: Vec<String>| {
        CheckConfigOptions { settings, target_partitioner: None }.run("quarkus")
    };
    let producer = |id| format!("mp.messaging.outgoing.c{id}.partitioner.ignore.keys=true");
    assert!(check((0..199).map(producer).collect()).is_ok());
    assert!(check((0..400).map(producer).collect()).is_err());

    let setting = |id| format!("app.option{id}=1");
    assert!(check((0..10_000).map(setting).collect()).is_ok());
    assert!(check((0..10_001).map(setting).collect()).is_err());
}

#[test]
fn only_16_values_of_up_to_256_kib_are_kept_to_recognize_a_tool() {
    for (records, bytes, kept) in [(16, 256 << 10, 16), (100, 1, 16), (16, 1 << 20, 0)] {
        let (mut values, value) = (FirstValues::default(), vec![0; bytes]);
        for _ in 0..records {
            values.add(&value);
        }
        assert_eq!(values.values().len(), kept);
    }
}
