//! Tests `compare`, which decides whether topics are co-partitioned: whether each key is on the
//! same partition in all of them, as a join requires.
//!
//! The verdict may be "yes" only after shared keys were compared, and a "no" must have a reason.
//! The two topics are named `one` and `other`, which is how they appear in the expected messages.

use copartition::key::{json_string, long, schema_id_prefix, uuid};
use copartition::{PartitionCount, Partitioner, Placement, Rule};
use copartition_analysis::records::{Batch, RecordMetadata, RecordSource, SourceInfo};
use copartition_analysis::{
    AnalysisResult, Checked, CoPartitioned, CompareOptions, Compared, Comparison, Identified,
    KeyDisplay, ObservedTopic, TopicToCompare,
};
use copartition_input::{InputFormat, ReadOptions, open};

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// Returns a topic without records that keeps every key, instead of a sample.
fn empty_topic(partition_count: i64) -> TestResult<ObservedTopic> {
    Ok(ObservedTopic::new(PartitionCount::try_from(partition_count)?, usize::MAX))
}

/// Builds a topic with one record per key, on the partition that `rule` computes.
fn build_topic(
    rule: &str,
    partition_count: i64,
    keys: impl IntoIterator<Item = Vec<u8>>,
) -> TestResult<ObservedTopic> {
    let rule = Rule::named(rule).ok_or("no such rule")?;
    let mut observed = empty_topic(partition_count)?;
    let partition_count = observed.partition_count();
    for key in keys {
        observed.add_key(
            Some(&key),
            rule.partition(&key, partition_count),
            1,
            RecordMetadata::default(),
        );
    }
    Ok(observed)
}

/// Returns the key `user-{i}` for each `i` in `range`.
fn user_keys(range: std::ops::Range<u32>) -> impl Iterator<Item = Vec<u8>> {
    range.map(|i| format!("user-{i}").into_bytes())
}

/// Returns the first partition that holds `key`, or `None` if the topic lacks the key.
fn partition_of(observed: &ObservedTopic, key: &[u8]) -> Option<u32> {
    observed.occurrences(key).first().map(|occurrence| occurrence.partition)
}

/// Compares two topics, and returns the comparison of that pair.
fn compare_pair(one: &ObservedTopic, other: &ObservedTopic) -> Comparison {
    run_compare(one, other).comparisons.swap_remove(0)
}

/// Runs `compare` on two topics named `one` and `other`, and returns the entire result.
fn run_compare(one: &ObservedTopic, other: &ObservedTopic) -> Compared {
    let topics = [("one", one), ("other", other)].map(|(name, observed)| TopicToCompare {
        name: name.into(),
        input: name.into(),
        cli_arguments: name.into(),
        observed: observed.clone(),
    });
    copartition_analysis::compare(&topics, &KeyDisplay::default(), usize::MAX)
}

/// Returns the checks in which the two topics differ.
fn failed_checks(comparison: &Comparison) -> Vec<Checked> {
    let checks = comparison.checks.iter().filter(|check| check.passed == Some(false));
    checks.map(|check| check.check).collect()
}

/// Returns the description of the check of this `kind`, or `""` if there is no such check.
fn check_description(comparison: &Comparison, kind: Checked) -> String {
    let check = comparison.checks.iter().find(|check| check.check == kind);
    check.map(|check| check.description.clone()).unwrap_or_default()
}

/// Returns the unsigned integers in `text`, in order.
fn extract_integers(text: &str) -> Vec<usize> {
    text.split(|c: char| !c.is_ascii_digit()).filter_map(|number| number.parse().ok()).collect()
}

#[test]
fn topics_with_all_shared_keys_on_the_same_partitions_are_copartitioned() -> TestResult {
    let one = build_topic("murmur2", 12, user_keys(0..60))?;
    let other = build_topic("murmur2", 12, user_keys(20..80))?;
    let comparison = compare_pair(&one, &other);

    assert_eq!(comparison.copartitioned, CoPartitioned::Yes);
    assert_eq!((comparison.shared_keys, comparison.same_partition_keys), (40, 40));
    assert_eq!(failed_checks(&comparison), []);
    assert!(comparison.remedies.is_empty() && comparison.advice.is_empty());
    assert_eq!(
        comparison.sentence,
        "one and other are co-partitioned: all 40 shared keys are on the same partition in both"
    );

    let not_checked = comparison.not_checked.join("\n");
    for expected in [
        "timestamps",
        "records without a key, which joins miss: 0 in one, 0 in other",
        "tombstones",
        "order",
        "keys that are in only one topic: 20 in one (33.3% of its records), 20 in other (33.3% of",
    ] {
        assert!(not_checked.contains(expected), "{expected}: {not_checked}");
    }
    Ok(())
}

#[test]
fn topics_with_different_rules_are_not_copartitioned_and_get_remedies() -> TestResult {
    let one = build_topic("murmur2", 12, user_keys(0..40))?;
    let other = build_topic("crc32", 12, user_keys(0..40))?;
    let comparison = compare_pair(&one, &other);
    assert_eq!(comparison.copartitioned, CoPartitioned::No);
    assert_eq!(failed_checks(&comparison), [Checked::Partitioner, Checked::SharedKeys]);
    assert_eq!(
        check_description(&comparison, Checked::Partitioner),
        "murmur2 (java) in one, crc32 (librdkafka) in other"
    );

    let differing_key_count = comparison.shared_keys - comparison.same_partition_keys;
    assert_eq!((comparison.different_keys.len(), comparison.split_keys), (differing_key_count, 0));
    for different in &comparison.different_keys {
        let expected_partitions = ["murmur2", "crc32"].map(|rule| {
            let rule = Rule::named(rule)?;
            Some(vec![rule.partition(different.key.bytes()?, one.partition_count())])
        });
        let actual_partitions = [&different.first_partitions, &different.second_partitions];
        assert_eq!(
            expected_partitions,
            actual_partitions.map(|partitions| Some(partitions.clone()))
        );
    }

    let remedies = comparison.remedies;
    let [remedy_for_other, remedy_for_one] = remedies.as_slice() else {
        return Err("expected two remedies".into());
    };
    assert_eq!((remedy_for_other.topic.as_str(), remedy_for_other.target), ("other", "java"));
    let librdkafka = remedy_for_other.settings.first().ok_or("no setting")?;
    assert_eq!(librdkafka.text, "partitioner=murmur2_random");
    assert!(librdkafka.clients.contains(&"librdkafka"));
    // Java has no setting that matches librdkafka, so the remedy must not name the Java client.
    assert_eq!(
        (remedy_for_one.topic.as_str(), remedy_for_one.target),
        ("one", "librdkafka:consistent_random")
    );
    assert!(remedy_for_one.settings.iter().all(|setting| !setting.clients.contains(&"java")));
    Ok(())
}

/// From confluent-kafka-dotnet#1729: CRC-32 puts this key on partition 12 of 30, and Java on 13.
#[test]
fn one_shared_key_on_different_partitions_disproves_copartitioning() -> TestResult {
    let key = b"UFJPRDAuQVNTRVQuMzEwMQ.002.AC000HN.01_RMSVel";
    let (mut one, mut other) = (empty_topic(30)?, empty_topic(30)?);
    one.add_key(Some(key), 12, 1, RecordMetadata::default());
    other.add_key(Some(key), 13, 1, RecordMetadata::default());

    let comparison = compare_pair(&one, &other);
    assert_eq!(comparison.copartitioned, CoPartitioned::No);
    assert_eq!(check_description(&comparison, Checked::Count), "30 in both");
    assert_eq!(failed_checks(&comparison), [Checked::Partitioner, Checked::SharedKeys]);

    let description = check_description(&comparison, Checked::Partitioner);
    for expected in ["crc32 (librdkafka)", "in one", "murmur2 (java)", "in other", "only a guess"] {
        assert!(description.contains(expected), "{description}");
    }

    let remedy = comparison.remedies.into_iter().next().ok_or("no remedy")?;
    assert_eq!((remedy.rule, remedy.target), ("murmur2", "librdkafka:consistent_random"));
    Ok(())
}

#[test]
fn different_partition_counts_disprove_copartitioning_even_without_shared_keys() -> TestResult {
    let one = build_topic("murmur2", 12, user_keys(0..40))?;
    for keys in [0..40, 40..80] {
        let comparison = compare_pair(&one, &build_topic("murmur2", 24, user_keys(keys.clone()))?);
        assert_eq!(comparison.copartitioned, CoPartitioned::No, "{keys:?}");
        assert_eq!(failed_checks(&comparison).first(), Some(&Checked::Count));
        assert!(!failed_checks(&comparison).contains(&Checked::Partitioner));
        assert_eq!(check_description(&comparison, Checked::Count), "12 in one, 24 in other");
        let advice = comparison.advice.join("\n");
        assert!(advice.contains("give one 24 partitions"), "{advice}");
    }
    Ok(())
}

#[test]
fn topics_without_shared_keys_are_not_tested_unless_their_rules_differ() -> TestResult {
    let one = build_topic("murmur2", 12, user_keys(0..40))?;
    for other in [build_topic("murmur2", 12, user_keys(40..80))?, empty_topic(12)?] {
        for comparison in [compare_pair(&one, &other), compare_pair(&other, &one)] {
            assert_eq!(comparison.copartitioned, CoPartitioned::NotTested);
            assert!(comparison.sentence.starts_with("cannot tell"));
        }
    }

    // If both rules are identified and differ, no shared key is needed.
    let comparison = compare_pair(&one, &build_topic("crc32", 12, user_keys(40..80))?);
    assert_eq!(comparison.copartitioned, CoPartitioned::No);

    // One key per topic is too few to identify the rules.
    let (one, other) =
        (build_topic("murmur2", 12, user_keys(0..1))?, build_topic("crc32", 12, user_keys(1..2))?);
    assert_eq!(compare_pair(&one, &other).copartitioned, CoPartitioned::NotTested);
    Ok(())
}

/// The two rules differ only in the hash's highest bit, which does not affect the remainder for a
/// power of two.
#[test]
fn rules_that_are_equivalent_for_the_partition_count_are_copartitioned() -> TestResult {
    let comparison = compare_pair(
        &build_topic("murmur2", 16, user_keys(0..200))?,
        &build_topic("murmur2-unsigned", 16, user_keys(0..200))?,
    );
    assert_eq!(
        (comparison.copartitioned, failed_checks(&comparison)),
        (CoPartitioned::Yes, vec![])
    );

    let comparison = compare_pair(
        &build_topic("murmur2", 12, user_keys(0..200))?,
        &build_topic("murmur2-unsigned", 12, user_keys(0..200))?,
    );
    assert_eq!(comparison.copartitioned, CoPartitioned::No);
    assert_eq!(failed_checks(&comparison), [Checked::Partitioner, Checked::SharedKeys]);
    Ok(())
}

#[test]
fn the_same_ids_in_different_key_forms_are_reported() -> TestResult {
    /// Serializes an id as a key of the topic `one`, and as a key of the topic `other`.
    type SerializeInBothForms = fn(u32) -> (Vec<u8>, Vec<u8>);
    let cases: [(SerializeInBothForms, &str); 6] = [
        (
            |i| (i.to_string().into(), long(i.into()).to_vec()),
            "as text in one and as 8-byte numbers in other",
        ),
        (
            |i| (long(i.into()).to_vec(), i.to_string().into()),
            "as 8-byte numbers in one and as text in other",
        ),
        (
            |i| (i.to_string().into(), json_string(&i.to_string()).into()),
            "as text in one and as text in quotes in other",
        ),
        (
            |i| {
                let [one, other] = [1, 21].map(|id| schema_id_prefix(id, &[2, 107, i as u8, 9]));
                (one, other)
            },
            "with schema id 1 in one and with schema id 21 in other",
        ),
        (
            |i| ((i as i32).to_be_bytes().to_vec(), long(i.into()).to_vec()),
            "as 4-byte numbers in one and as 8-byte numbers in other",
        ),
        (
            |i| {
                let bytes = [i.to_be_bytes(), [7, 7, 0x47, 7], [0x87, 7, 7, 7], [9; 4]].concat();
                let bytes: [u8; 16] = bytes.try_into().unwrap_or_default();
                (uuid(bytes).to_vec(), bytes.to_vec())
            },
            "as text in one and as 16-byte UUIDs in other",
        ),
    ];

    for (serialize, expected_forms) in cases {
        let keys = (0..60).map(|i| serialize(i * 3 + 1_000_000));
        let (keys_in_one, keys_in_other): (Vec<_>, Vec<_>) = keys.unzip();
        let comparison = compare_pair(
            &build_topic("murmur2", 12, keys_in_one)?,
            &build_topic("murmur2", 12, keys_in_other)?,
        );

        let description = check_description(&comparison, Checked::KeyBytes);
        assert!(description.starts_with(&format!(
            "60 keys have the same value in both topics, but are written {expected_forms};"
        )));
        // The last number counts the ids that share a partition by coincidence.
        assert!(
            extract_integers(&description).last().is_some_and(|count| *count < 30),
            "{description}"
        );
        assert_eq!((comparison.copartitioned, comparison.shared_keys), (CoPartitioned::No, 0));
        assert_eq!(failed_checks(&comparison), [Checked::KeyBytes]);
        assert!(
            comparison.sentence.ends_with("the same values are written as different key bytes")
        );

        let expected_advice = if expected_forms.contains("schema id") {
            "one key schema"
        } else {
            "same key serializer"
        };
        let advice = comparison.advice;
        assert!(
            advice.iter().any(|advice| advice.contains(expected_advice)),
            "{expected_forms}: {advice:?}"
        );
    }
    Ok(())
}

#[test]
fn a_few_ids_in_different_key_forms_are_not_reported() -> TestResult {
    // The text keys `1` and `2` equal two of the other topic's numbers by coincidence.
    let numbers = (0..100).map(|i: i64| long(i).to_vec());
    let texts = user_keys(0..200).chain([b"1".to_vec(), b"2".to_vec()]);
    let comparison =
        compare_pair(&build_topic("murmur2", 12, numbers)?, &build_topic("murmur2", 12, texts)?);
    let expected =
        "no key is in both topics. Keys look like `0x0000000000000000` in one and `1` in other";
    assert_eq!(check_description(&comparison, Checked::KeyBytes), expected);
    assert_eq!(comparison.copartitioned, CoPartitioned::NotTested);
    Ok(())
}

#[test]
fn split_keys_disprove_copartitioning() -> TestResult {
    let one = build_topic("murmur2", 12, user_keys(0..40))?;
    let mut other = build_topic("murmur2", 12, user_keys(0..40))?;
    let partition_count = other.partition_count();
    let crc32 = Rule::named("crc32").ok_or("no rule")?;
    let crc32_partition = |key: &Vec<u8>| crc32.partition(key, partition_count);
    let splittable_keys: Vec<Vec<u8>> = user_keys(0..40)
        .filter(|key| partition_of(&one, key) != Some(crc32_partition(key)))
        .collect();
    for key in splittable_keys.iter().take(5) {
        other.add_key(Some(key), crc32_partition(key), 1, RecordMetadata::default());
    }

    let comparison = compare_pair(&one, &other);
    assert_eq!(comparison.copartitioned, CoPartitioned::No);
    assert_eq!((comparison.split_keys, comparison.same_partition_keys), (5, 35));
    assert!(failed_checks(&comparison).contains(&Checked::SplitKeys));

    let advice = "copy other into a new topic with a producer that matches java. At the cutover, \
        make all producers of other match java, including idle jobs";
    assert_eq!(comparison.advice, [advice]);
    let page = run_compare(&one, &other).to_report("", 10).to_html_page();
    assert!(page.contains("copartition split-keys other") && page.contains("identify other"));

    // Keys that are split identically in both topics still count as split, because a join finds
    // only some of their records.
    let with_itself = compare_pair(&other, &other);
    assert_eq!(with_itself.copartitioned, CoPartitioned::No);
    assert_eq!((with_itself.same_partition_keys, with_itself.split_keys), (35, 5));
    Ok(())
}

/// In `payments-switched`, kcat's records stop three seconds before KafkaJS starts to write with
/// Java's partitioner.
#[test]
fn advice_gives_the_time_since_which_a_replaced_producer_matches() -> TestResult {
    let directory = "../../examples/data";
    let load_example = |name: &str| -> TestResult<ObservedTopic> {
        let mut observed = empty_topic(12)?;
        let file = std::fs::File::open(format!("{directory}/{name}.ndjson"))?;
        let options = ReadOptions::default();
        observed
            .read_source(open(InputFormat::Ndjson, name, Box::new(file), &options)?.as_mut())?;
        Ok(observed)
    };

    let (orders, switched) = (load_example("orders")?, load_example("payments-switched")?);
    let advice = compare_pair(&orders, &switched).advice;
    let since = "(all records after 2026-11-30 09:21:54.693Z match)";
    assert!(advice.iter().any(|step| step.contains(since)), "{advice:?}");

    // In `purchases`, two producers write alternately, so there is no such time.
    let advice = compare_pair(&orders, &load_example("purchases")?).advice;
    assert!(advice.iter().any(|step| step.contains("make all producers of other match java")));
    Ok(())
}

#[test]
fn a_redacted_report_has_no_example_keys() -> TestResult {
    let topics = [0..40, 40..80].map(|range| build_topic("murmur2", 12, user_keys(range)));
    let mut named_topics = Vec::new();
    for (observed, name) in topics.into_iter().zip(["one", "other"]) {
        let [name, input, cli_arguments] = [name; 3].map(String::from);
        named_topics.push(TopicToCompare { name, input, cli_arguments, observed: observed? });
    }

    for redact in [false, true] {
        let key_display = KeyDisplay { redact, ..KeyDisplay::default() };
        let page = copartition_analysis::compare(&named_topics, &key_display, 10)
            .to_report("", 10)
            .to_html_page();
        assert_eq!(page.contains("user-"), !redact);
    }
    Ok(())
}

#[test]
fn the_empty_key_has_its_own_check() -> TestResult {
    let java = &mut build_topic("murmur2", 12, user_keys(0..40))?;
    let other = &mut build_topic("murmur2", 12, user_keys(0..40))?;
    let placement = Partitioner::named("java")?.place(Some(b""), java.partition_count());
    let Placement::Partition(java_partition) = placement else {
        return Err("java hashes empty keys".into());
    };
    java.add_key(Some(b""), java_partition, 1, RecordMetadata::default());
    let empty_key_check_passed = |comparison: &Comparison| {
        let check = comparison.checks.iter().find(|check| check.check == Checked::EmptyKey);
        check.and_then(|check| check.passed)
    };

    // The check has no result while only one topic has the empty key.
    assert_eq!(empty_key_check_passed(&compare_pair(java, other)), None);
    for partition in [java_partition, (java_partition + 1) % 12] {
        other.add_key(Some(b""), partition, 1, RecordMetadata::default());
        let comparison = compare_pair(java, other);
        let is_same = partition == java_partition;
        assert_eq!(empty_key_check_passed(&comparison), Some(is_same));
        assert_eq!((comparison.shared_keys, comparison.same_partition_keys), (40, 40));
        assert_eq!(failed_checks(&comparison).contains(&Checked::EmptyKey), !is_same);
    }
    Ok(())
}

#[test]
fn a_topic_partitioned_for_a_smaller_count_is_reported() -> TestResult {
    // `mirrored` has 24 partitions, but was copied from a topic with 12 by a tool that keeps each
    // record's partition number.
    let one = build_topic("murmur2", 24, user_keys(0..200))?;
    let original = build_topic("murmur2", 12, user_keys(0..200))?;
    let mut mirrored = empty_topic(24)?;
    for (key, occurrences) in original.sorted_keys() {
        mirrored.add_key(
            Some(key),
            occurrences.first().ok_or("the key is on no partition")?.partition,
            1,
            RecordMetadata::default(),
        );
    }

    let comparison = compare_pair(&one, &mirrored);
    assert_eq!(comparison.copartitioned, CoPartitioned::No);
    assert!(failed_checks(&comparison).contains(&Checked::Partitioner));
    let description = check_description(&comparison, Checked::Partitioner);
    assert!(description.contains("with 12 partitions in other"), "{description}");
    assert!(comparison.remedies.is_empty(), "no setting helps");

    // Two topics that were mirrored in this way are co-partitioned.
    assert_eq!(compare_pair(&mirrored, &mirrored).copartitioned, CoPartitioned::Yes);
    Ok(())
}

#[test]
fn sampling_keeps_the_same_keys_in_both_topics() -> TestResult {
    let partition_count = PartitionCount::try_from(12)?;
    let murmur2 = Rule::named("murmur2").ok_or("no rule")?;
    let build_sampled_topic = |keys: std::ops::Range<u32>, max_keys| {
        let mut observed = ObservedTopic::new(partition_count, max_keys);
        for key in user_keys(keys) {
            observed.add_key(
                Some(&key),
                murmur2.partition(&key, partition_count),
                1,
                RecordMetadata::default(),
            );
        }
        observed
    };

    let (one, other) =
        (build_sampled_topic(0..20_000, 1_000), build_sampled_topic(10_000..40_000, 500));
    assert!(run_compare(&one, &other).topics.iter().all(|topic| topic.sampled));
    let comparison = compare_pair(&one, &other);
    assert_eq!(comparison.copartitioned, CoPartitioned::Yes);

    // The 10,000 shared keys are half of `one` and a third of `other`. The samples must keep these
    // fractions.
    let key_counts = extract_integers(&check_description(&comparison, Checked::KeyBytes));
    let [shared, in_one, in_other] = key_counts[..] else {
        return Err("expected three key counts".into());
    };
    let [shared, in_one, in_other] = [shared, in_one, in_other].map(|keys| keys as f64);
    assert!((shared / in_one - 0.5).abs() < 0.15, "{comparison:?}");
    assert!((shared / in_other - 1.0 / 3.0).abs() < 0.1, "{comparison:?}");
    Ok(())
}

#[test]
fn one_shared_key_on_the_same_partition_is_inconclusive() -> TestResult {
    let single_key_topic = || -> TestResult<ObservedTopic> {
        let mut observed = ObservedTopic::new(PartitionCount::try_from(2)?, 10);
        observed.add_key(Some(b"user-1"), 0, 1, RecordMetadata::default());
        Ok(observed)
    };
    let comparison = compare_pair(&single_key_topic()?, &single_key_topic()?);
    assert_eq!(comparison.copartitioned, CoPartitioned::NotTested);
    let sentence = "cannot tell whether one and other are co-partitioned: \
                    the one shared key may be on the same partition by chance";
    assert_eq!(comparison.sentence, sentence);
    Ok(())
}

/// A source of 200 records, partitioned by murmur2, that can report its partition count as a live
/// topic does.
struct FakeTopic {
    /// The count that the source reports. It is `None` for a file, whose count the user supplies.
    reported_count: Option<PartitionCount>,
    /// The count that the producer used to partition the records.
    producer_count: PartitionCount,
    is_exhausted: bool,
}

impl RecordSource for FakeTopic {
    fn name(&self) -> &'static str {
        "live"
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, copartition_analysis::Error> {
        batch.clear();
        if self.is_exhausted {
            return Ok(false);
        }
        self.is_exhausted = true;

        let murmur2 = Rule::named("murmur2");
        for key in user_keys(0..200) {
            let partition = murmur2.map(|rule| rule.partition(&key, self.producer_count));
            let (has_key, weight, line) = (true, 1, 1);
            batch.key_buffer().extend_from_slice(&key);
            batch.push(has_key, partition, weight, line, RecordMetadata::default());
        }
        Ok(true)
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo { partition_count: self.reported_count, ..SourceInfo::default() }
    }
}

#[test]
fn another_partition_count_is_suggested_only_if_the_source_reports_none() -> TestResult {
    let partition_count = PartitionCount::try_from(12)?;
    let producer_count = PartitionCount::try_from(6)?;
    for (reported_count, is_count_questioned) in [(None, true), (Some(partition_count), false)] {
        let mut observed = ObservedTopic::new(partition_count, usize::MAX);
        observed.read_source(&mut FakeTopic {
            reported_count,
            producer_count,
            is_exhausted: false,
        })?;

        let page = Identified::new(&observed).to_report("", 10).to_html_page();
        assert_eq!(page.contains("use -n 6"), is_count_questioned);

        let comparison = compare_pair(&observed, &observed);
        let [advice, _] = comparison.advice.as_slice() else {
            return Err("expected advice for both topics".into());
        };
        assert_eq!(advice.contains("use -n 6"), is_count_questioned, "{advice}");
        assert_eq!(advice.contains("copy one into a new topic"), !is_count_questioned, "{advice}");
    }
    Ok(())
}

#[test]
fn topics_with_one_partition_pass_if_they_share_a_key() -> TestResult {
    let one = build_topic("murmur2", 1, user_keys(0..1000))?;
    for (ids, expected) in [
        (0..1000, CoPartitioned::Yes),
        (0..1, CoPartitioned::Yes),
        (1000..2000, CoPartitioned::NotTested),
    ] {
        let other = build_topic("crc32", 1, user_keys(ids))?;
        assert_eq!(compare_pair(&one, &other).copartitioned, expected);
    }
    Ok(())
}

#[test]
fn one_id_in_another_form_fails_unless_it_can_match_by_chance() -> TestResult {
    let as_uuid: fn(u128) -> Vec<u8> = |id| uuid(id.to_be_bytes()).into();
    let as_number: fn(u128) -> Vec<u8> = |id| (id + 100_000_000).to_string().into();
    for (write, expected) in [(as_uuid, CoPartitioned::No), (as_number, CoPartitioned::Yes)] {
        let quoted = [b"\"", &write(7)[..], b"\""].concat();
        let one = build_topic("murmur2", 12, (0..200).map(write))?;
        let other = build_topic("murmur2", 12, (100..300).map(write).chain([quoted]))?;
        assert_eq!(compare_pair(&one, &other).copartitioned, expected);
    }
    Ok(())
}

#[test]
fn keys_of_only_one_topic_are_weighed_by_their_records_even_beyond_the_memory_limit() -> TestResult
{
    let rule = Rule::named("murmur2").ok_or("no such rule")?;
    let count = PartitionCount::try_from(12)?;
    let describe_unshared = |key_memory| -> TestResult<String> {
        let options = CompareOptions { key_memory, ..Default::default() };
        let mut topics = ["one", "other"].map(|name| options.new_topic(name.into(), count));
        // The hot key has 30% of the records in both topics, but with 8 salts in the first.
        for number in 0..20_000 {
            let keys = if number % 10 < 3 {
                [format!("hot#{}", number / 10 % 8), "hot".into()]
            } else {
                [(); 2].map(|()| format!("user-{number}"))
            };
            for (topic, key) in topics.iter_mut().zip(keys.map(String::into_bytes)) {
                let partition = rule.partition(&key, count);
                topic.observed.add_key(Some(&key), partition, 1, RecordMetadata::default());
            }
        }
        let compared = options.run(&topics)?;
        assert_eq!(compared.passed, Some(true));
        let mut lines = compared.comparisons.into_iter().flat_map(|it| it.not_checked);
        Ok(lines.find(|line| line.contains("only one topic")).unwrap_or_default())
    };

    assert_eq!(
        describe_unshared(None)?,
        "keys that are in only one topic: 8 in one (30.0% of its records), 1 in other (30.0% of its \
         records)"
    );

    let estimate = describe_unshared(Some(1 << 20))?;
    assert_eq!(estimate.matches("an estimated").count(), 2, "{estimate}");
    let [8, 27..=32, _, 1, 27..=32, _] = extract_integers(&estimate)[..] else {
        return Err(estimate.into());
    };

    // If even the keys' digests are sampled, the hot key may be missing from them.
    let without_share = describe_unshared(Some(64 << 10))?;
    assert!(!without_share.contains('%'), "{without_share}");
    Ok(())
}
