//! Tests the limits of the key sample and of the census from both sides.

use copartition::key::time_windowed;
use copartition_analysis::{AnalysisResult, FindingKind, ObservedTopic, Status, Verdict};

use super::topic::{JAVA, LIBRDKAFKA, Record, Topic, report_text};
use super::{SMALL, Scale, TestResult, new_rng, user_key};

/// The number of digests that fit in [`LITTLE_MEMORY`].
const MAX_DIGESTS: usize = 3_584;
const LITTLE_MEMORY: Option<usize> = Some(64 << 10);

/// Returns a record on the partition after the one that Java chooses.
fn stray_record(key: impl Into<Vec<u8>>) -> Record {
    let record = Record::new(JAVA, key);
    Record { partition: (record.partition + 1) % 12, ..record }
}

#[test]
fn one_split_key_is_found_on_both_sides_of_the_inference_limit() -> TestResult {
    let limit = ObservedTopic::MAX_INFERENCE_KEYS;
    for keys in [limit, limit + 1] {
        let scale = Scale { keys, key_memory: None };
        let topic = Topic::new(scale.healthy_records().chain([stray_record("user-1")]));
        let identified = scale.identify(&topic)?;
        assert!(!identified.record_counts.sampled);
        assert_eq!(
            (identified.identification.keys, identified.identification.split_keys),
            (keys, 1)
        );
    }
    Ok(())
}

#[test]
fn healthy_topic_passes_on_both_sides_of_the_digest_limit() -> TestResult {
    for keys in [MAX_DIGESTS, MAX_DIGESTS + 1, 4 * MAX_DIGESTS] {
        let scale = Scale { keys, key_memory: LITTLE_MEMORY };
        let [topic, by_partition] = Topic::new(scale.healthy_records()).in_both_orders();
        let identified = scale.identify(&by_partition)?;
        let identification = &identified.identification;
        assert_eq!(identification.keys_estimated, keys > MAX_DIGESTS);
        assert_eq!(identification.sentence.contains("about"), keys > MAX_DIGESTS);
        assert!(identification.keys <= keys && identification.keys > keys * 9 / 10);

        assert_eq!(identified.status(), Status::Passed);
        assert_eq!(scale.split_keys(&by_partition)?.status(), Status::Passed);
        assert_eq!(scale.compare([&topic, &by_partition])?.status(), Status::Passed);
    }
    Ok(())
}

#[test]
fn estimate_of_split_keys_is_at_most_the_misplaced_records() -> TestResult {
    let scale = Scale { keys: MAX_DIGESTS + 1, key_memory: LITTLE_MEMORY };
    let mut counts = Vec::new();
    for key in (0..10).map(user_key) {
        let topic = Topic::new(scale.healthy_records().chain([stray_record(key)]));
        counts.push(scale.split_keys(&topic)?.totals.split_keys);
    }
    assert_eq!(counts.iter().max(), Some(&1), "{counts:?}");
    Ok(())
}

#[test]
fn split_key_without_a_digest_gives_cannot_tell_until_there_is_more_memory() -> TestResult {
    let scale = Scale { keys: 3 * MAX_DIGESTS, key_memory: LITTLE_MEMORY };
    let healthy = Topic::new(scale.healthy_records());
    for key in (0..10).map(user_key) {
        let topic = Topic::new(scale.healthy_records().chain([stray_record(key)]));
        let split_keys = scale.split_keys(&topic)?;
        if split_keys.status() == Status::Failed {
            // This key's digest happens to be in the sample.
            continue;
        }

        assert_eq!(split_keys.status(), Status::Unknown);
        assert_eq!(split_keys.totals.misplaced_records, Some(1));
        assert_eq!(scale.compare([&healthy, &topic])?.status(), Status::Unknown);
        let identified = scale.identify(&topic)?;
        assert!(identified.findings.iter().any(|finding| finding.kind == FindingKind::TooManyKeys));
        let report = report_text(&identified);
        assert!(report.contains("larger --key-memory") && !report.contains("no key"), "{report}");

        assert_eq!(SMALL.identify(&topic)?.identification.split_keys, 1);
        assert_eq!(SMALL.compare([&healthy, &topic])?.status(), Status::Failed);
        return Ok(());
    }
    Err("every key was in the sample".into())
}

#[test]
fn split_keys_are_all_counted_although_only_some_fit_in_the_list() -> TestResult {
    for (count, is_list_sampled) in [(200, false), (3_000, true)] {
        let strays = (0..count).map(|number| stray_record(user_key(number)));
        let result = SMALL.split_keys(&Topic::new(SMALL.healthy_records().chain(strays)))?;
        assert_eq!(
            (result.totals.split_keys, result.totals.split_sampled),
            (count, is_list_sampled)
        );
        assert_eq!(result.split.len() < count, is_list_sampled);
        assert_eq!(result.needs_more_memory(), is_list_sampled);
    }
    Ok(())
}

#[test]
fn unexplained_keys_are_counted_until_their_table_is_full() -> TestResult {
    for (count, description) in [(100, "%, 100 keys)"), (1_000, "%, at least ")] {
        let strays = (0..count).map(|number| stray_record(user_key(number)));
        let topic = Topic::shuffled(SMALL.healthy_records().chain(strays), &mut new_rng());
        let identification = SMALL.identify(&topic)?.identification;
        assert!(identification.sentence.contains(description), "{}", identification.sentence);

        let unlimited = Scale { key_memory: None, ..SMALL }.identify(&topic)?.identification;
        assert_eq!(identification.unexplained_share, unlimited.unexplained_share);
    }
    Ok(())
}

#[test]
fn custom_partitioner_is_checked_for_splits_by_digests() -> TestResult {
    let records = (0..SMALL.keys).map(|number| Record {
        partition: number as u32 % 12,
        ..Record::new(JAVA, user_key(number))
    });
    let topic = Topic::shuffled(records.clone(), &mut new_rng());
    let identification = SMALL.identify(&topic)?.identification;
    assert_eq!(identification.verdict, Verdict::ByHand);
    assert!(identification.sentence.contains("sampled keys"), "{}", identification.sentence);
    assert_eq!(SMALL.split_keys(&topic)?.status(), Status::Passed);

    let stray = Record { partition: 0, ..Record::new(JAVA, "user-1") };
    assert_eq!(SMALL.split_keys(&Topic::new(records.chain([stray])))?.totals.split_keys, 1);
    Ok(())
}

#[test]
fn every_label_is_counted_although_their_keys_do_not_fit() -> TestResult {
    for label_count in [100, 1_000] {
        let mut topic = Topic::new(SMALL.healthy_records());
        topic.labels = (0..label_count).map(|label| format!("service-{label}")).collect();
        for (record, label) in topic.records.iter_mut().zip((0..label_count).cycle()) {
            record.metadata.label = Some(label);
        }
        let labels = SMALL.identify(&topic)?.identification.labels;
        let expected = vec![SMALL.keys as u64 / u64::from(label_count); label_count as usize];
        assert_eq!(labels.into_values().collect::<Vec<_>>(), expected);
    }
    Ok(())
}

#[test]
fn heartbeat_and_empty_key_are_recognized_outside_the_sample() -> TestResult {
    let on_each_partition = |key: &'static str| {
        (0..120).map(move |index| Record { partition: index % 12, ..Record::new(JAVA, key) })
    };
    let records =
        SMALL.healthy_records().chain(on_each_partition("heartbeat")).chain(on_each_partition(""));
    for topic in Topic::shuffled(records, &mut new_rng()).in_both_orders() {
        let kinds: Vec<_> =
            SMALL.identify(&topic)?.findings.iter().map(|finding| finding.kind).collect();
        assert_eq!(kinds, [FindingKind::HeartbeatKeys, FindingKind::SplitEmptyKey]);
        assert_eq!(SMALL.split_keys(&topic)?.totals.split_keys, 2);
    }
    Ok(())
}

#[test]
fn one_misplaced_window_keeps_an_internal_topic_from_passing() -> TestResult {
    let to_window = |record: Record, hour: i64| Record {
        key: time_windowed(&record.key, 1_789_999_200_000 + hour * 3_600_000),
        ..record
    };
    let windows = SMALL.healthy_records().map(|record| to_window(record, 0));
    let (input, healthy) = (Topic::new(SMALL.healthy_records()), Topic::new(windows.clone()));
    assert_eq!(SMALL.split_keys(&healthy)?.status(), Status::Passed);
    assert_eq!(SMALL.compare([&input, &healthy])?.status(), Status::Passed);

    let faulty = Topic::new(windows.chain([to_window(stray_record("user-1"), 1)]));
    assert_eq!(SMALL.identify(&faulty)?.status(), Status::Failed);
    assert_ne!(SMALL.split_keys(&faulty)?.status(), Status::Passed);
    assert_eq!(SMALL.compare([&input, &faulty])?.status(), Status::Failed);
    Ok(())
}

/// The inference hashes at most 8 MiB of keys with every rule.
#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn long_keys_are_all_checked_on_both_sides_of_the_hashing_limit() -> TestResult {
    for keys in [2_000, 8_000] {
        let records = (0..keys).map(|number| {
            let producer = if number < 20 { LIBRDKAFKA } else { JAVA };
            Record::new(producer, format!("{:x<4000}", user_key(number)))
        });
        let topic =
            Topic::new(records.filter(|record| record.fits(JAVA) != record.fits(LIBRDKAFKA)));
        let parts = Scale { keys, key_memory: None }.identify(&topic)?.identification.components;
        assert_eq!(parts.get(1).map(|part| part.records), Some(topic.misplaced().count() as u64));
    }
    Ok(())
}

#[test]
#[ignore = "takes minutes: `cargo xtask test --all` runs it"]
fn with_2_million_keys_and_more_the_default_limits_forget_no_misplaced_record() -> TestResult {
    for (keys, is_estimated) in [(2_000_000, false), (3_670_016, false), (3_670_017, true)] {
        let scale = Scale { keys, key_memory: None };
        let topic = Topic::new(scale.healthy_records().chain([stray_record("user-1")]));
        let identified = scale.identify(&topic)?;
        assert_eq!(identified.status(), Status::Failed);
        assert_eq!(identified.identification.keys_estimated, is_estimated);
        assert_eq!(
            identified.identification.components.first().map(|main| main.records),
            Some(keys as u64)
        );
        assert_eq!(scale.split_keys(&topic)?.totals.split_keys, 1);
    }
    Ok(())
}

#[test]
fn shares_are_marked_as_estimates_if_records_fit_two_rules() -> TestResult {
    let others = (0..1000).map(|number| Record::new(LIBRDKAFKA, user_key(number)));
    let identified = SMALL.identify(&Topic::new(SMALL.healthy_records().chain(others)))?;
    assert!(identified.identification.shares_estimated);
    assert!(report_text(&identified).contains("estimated share"));
    Ok(())
}

/// Each earlier count is one proposed rule, and the topic's own count is another.
#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn a_producer_that_comes_after_8_proposed_rules_is_found() -> TestResult {
    for earlier_counts in [6..12, 2..12] {
        let write = |producer, keys| (0..keys).map(move |id| Record::new(producer, user_key(id)));
        let earlier = earlier_counts.flat_map(|count| write(("murmur2", count), 300));
        let records = SMALL.healthy_records().chain(earlier).chain(write(LIBRDKAFKA, 30_000));
        let identification = SMALL.identify(&Topic::new(records))?.identification;
        let main = identification.components.first().ok_or("no rule")?;
        assert!(main.candidates.iter().any(|candidate| candidate.rule.name() == LIBRDKAFKA.0));
        assert!(main.records.abs_diff(30_000) < 1500, "{}", main.records);
        assert!(identification.shares_estimated);
    }
    Ok(())
}
