//! Tests that the data from public bug reports about partitioning gets the right diagnosis.
//!
//! The keys, partition counts and partitions come from the reports.

use copartition::PartitionCount;
use copartition_analysis::records::RecordMetadata;
use copartition_analysis::{
    Analysis, AnalysisResult, Identification, Identified, KeyDisplay, ObservedTopic, Verdict,
    VerifyOptions, find_split_keys, identify,
};
use copartition_input::{InputFormat, ReadOptions, open};

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// Builds a topic with one record for each `(key, partition)` in `keys`.
fn build_topic(partition_count: i64, keys: &[(&str, u32)]) -> TestResult<ObservedTopic> {
    let mut observed = ObservedTopic::new(PartitionCount::try_from(partition_count)?, 1_000);
    for (key, partition) in keys {
        observed.add_key(Some(key.as_bytes()), *partition, 1, RecordMetadata::default());
    }
    Ok(observed)
}

/// Returns the names of the rules that explain the keys, including rules that are equivalent to a
/// candidate for these keys.
fn fitting_rules(identification: &Identification) -> Vec<&'static str> {
    let candidates = identification.components.iter().flat_map(|part| &part.candidates);
    let rules = candidates.flat_map(|candidate| {
        let equivalent = candidate.equivalent_rules.iter().map(|equivalent| equivalent.rule);
        std::iter::once(candidate.rule).chain(equivalent)
    });
    rules.map(|rule| rule.name()).collect()
}

/// The key from confluent-kafka-dotnet#1729.
const DOTNET_KEY: &str = "UFJPRDAuQVNTRVQuMzEwMQ.002.AC000HN.01_RMSVel";

/// A bug report: its issue and producer, the partition count, each key with its partition, and
/// exactly those of [`COMMON_RULES`] that explain the keys.
type BugReport<'a> = (&'a str, i64, &'a [(&'a str, u32)], &'a [&'a str]);

/// Reports that show only one or two keys, which is too few to identify a rule.
const TOO_FEW_KEYS: [BugReport<'_>; 10] = [
    ("dotnet#1729, the .NET topic", 30, &[(DOTNET_KEY, 12)], &["crc32"]),
    ("dotnet#1729, the Java topic", 30, &[(DOTNET_KEY, 13)], &["murmur2"]),
    (
        "node-rdkafka#616, the console producer",
        10,
        &[("354afe16-939a-4ea8-8e17-8bb0840b6886", 4), ("f562ac3b-2224-4e25-a0ab-56094e10c239", 5)],
        &["murmur2"],
    ),
    (
        "node-rdkafka#616, node-rdkafka",
        10,
        &[("354afe16-939a-4ea8-8e17-8bb0840b6886", 9), ("f562ac3b-2224-4e25-a0ab-56094e10c239", 6)],
        &["crc32"],
    ),
    ("kafkajs#357, Node", 12, &[("100:48069", 6)], &["crc32", "kafkajs-legacy"]),
    ("kafkajs#357, Java", 12, &[("100:48069", 9)], &["murmur2", "murmur2-unsigned", "murmur2-abs"]),
    ("kafka-rest#610, as text", 3, &[("A", 2)], &["crc32", "crc32-abs", "java-string-abs"]),
    ("kafka-rest#610, as JSON", 3, &[("\"A\"", 2)], &["murmur2", "kafkajs-legacy"]),
    ("franz-go#669, the old hasher", 840, &[("test", 76)], &["crc32"]),
    ("franz-go#669, the new hasher", 840, &[("test", 180)], &["crc32-abs"]),
];

/// The rules that each report is checked against. Those that a report does not list must not fit:
/// if every rule fitted, a fit would prove nothing.
const COMMON_RULES: [&str; 9] = [
    "murmur2",
    "crc32",
    "fnv1a-abs",
    "fnv1a-mask",
    "crc32-abs",
    "kafkajs-legacy",
    "murmur2-unsigned",
    "murmur2-abs",
    "java-string-abs",
];

#[test]
fn one_or_two_keys_are_too_few_to_identify_a_rule() -> TestResult {
    for (report, partition_count, keys, expected) in TOO_FEW_KEYS {
        let identification = identify(&build_topic(partition_count, keys)?);
        assert_eq!(identification.verdict, Verdict::TooFew, "{report}");

        let fitting = fitting_rules(&identification);
        let mut fitting_common_rules: Vec<&str> =
            COMMON_RULES.into_iter().filter(|rule| fitting.contains(rule)).collect();
        let mut expected = expected.to_vec();
        fitting_common_rules.sort_unstable();
        expected.sort_unstable();
        assert_eq!(fitting_common_rules, expected, "{report}");

        let sentence = identification.sentence;
        assert!(sentence.starts_with("cannot tell yet: "), "{report}: {sentence}");

        // If several rules fit, the result must offer a key that distinguishes them.
        let several_rules_fit =
            identification.components.iter().any(|part| part.candidates.len() > 1);
        assert_eq!(!identification.deciding_keys.is_empty(), several_rules_fit, "{report}");
    }
    Ok(())
}

/// Keys 1 to 4 on one partition and 5 to 8 on the other. The application chose the partitions
/// itself, so no hash explains them.
const EXPLICITLY_PARTITIONED: [(&str, u32); 8] =
    [("1", 0), ("2", 0), ("3", 0), ("4", 0), ("5", 1), ("6", 1), ("7", 1), ("8", 1)];

#[test]
fn explicit_partitions_match_no_known_rule() -> TestResult {
    let identification = identify(&build_topic(2, &EXPLICITLY_PARTITIONED)?);
    assert_eq!((identification.verdict, identification.components.len()), (Verdict::None, 0));

    let page = Identified::new(&build_topic(2, &EXPLICITLY_PARTITIONED)?)
        .to_report("orders", 10)
        .to_html_page();
    for possible_cause in
        ["explicit partitions", "a custom partitioner", "a different key serializer"]
    {
        assert!(page.contains(possible_cause), "{page}");
    }

    assert!(
        find_split_keys(&build_topic(2, &EXPLICITLY_PARTITIONED)?, &KeyDisplay::default())
            .split
            .is_empty()
    );
    Ok(())
}

#[test]
fn verify_lists_the_records_that_java_would_put_on_another_partition() -> TestResult {
    let rows: String = EXPLICITLY_PARTITIONED
        .iter()
        .map(|(key, partition)| format!("{key},{partition}\n"))
        .collect();
    let csv = format!("key,partition\n{rows}").into_bytes();
    let options = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        ..ReadOptions::default()
    };
    let mut source =
        open(InputFormat::Csv, "in.csv", Box::new(std::io::Cursor::new(csv)), &options)?;

    let mut verify = VerifyOptions::default().start(PartitionCount::try_from(2)?)?;
    verify.read_source(source.as_mut())?;
    let verified = verify.finish()?;

    let misplaced_keys: Vec<&[u8]> =
        verified.mismatches.iter().filter_map(|mismatch| mismatch.key.bytes()).collect();
    assert_eq!(misplaced_keys, [b"1", b"3", b"4", b"5", b"6"]);
    let expected_partitions: Vec<&[u32]> = verified
        .mismatches
        .iter()
        .map(|mismatch| mismatch.expected_partitions.as_slice())
        .collect();
    assert_eq!(expected_partitions, [[1], [1], [1], [0], [0]]);

    let totals = &verified.totals;
    assert_eq!((totals.records, totals.right_records, totals.keys), (8, 3, 8));
    let misplaced = verified.misplaced_identification.ok_or("no record is wrong")?;
    assert_eq!(misplaced.keys, 5);
    Ok(())
}
