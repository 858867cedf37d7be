//! Tests how `spread` explains an uneven distribution of records: by coincidence, hot keys, null
//! keys, a pattern in the partitions, or a poor choice of key. `spread.rs` tests the counting
//! itself.
//!
//! `uniformity_test` in the result is a chi-square test of whether the distinct keys are uniformly
//! distributed. `key_health` has one finding per *aspect* of the keys, such as their cardinality.
//!
//! The counter tracks a limited number of distinct keys exactly, and estimates beyond that limit.
//! Several tests check the error bounds of those estimates.

use std::collections::HashMap;
use std::fmt::Write as _;

use copartition::{PartitionCount, Placement, resolve};
use copartition_analysis::limits::DEFAULT_KEY_MEMORY;
use copartition_analysis::records::{Batch, RecordSource};
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{
    AnalysisResult, ChanceVerdict, Error, KeyAspect, KeyDisplay, KeyState, LoadPattern,
    LoadPatternKind, SimulatedAssigner, Spread, SpreadCounter,
};
use copartition_input::{InputFormat, ReadOptions, open};

use crate::scale::is_full_run;

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// Runs `spread` with Java's partitioner, counting at most `max_keys` distinct keys exactly.
///
/// The text `NO KEY` stands for a null key. In CSV, the column `k` is the key, `p` the partition
/// and `o` the offset.
fn compute_spread(
    partition_count: u32,
    max_keys: usize,
    format: InputFormat,
    input: String,
) -> TestResult<Spread> {
    let count = PartitionCount::try_from(i64::from(partition_count))?;
    let mut counter = SpreadCounter::new(&resolve("java")?, count, SimulatedAssigner::Apart, 0)?
        .with_limits(max_keys, DEFAULT_KEY_MEMORY);
    let options = match format {
        InputFormat::Lines => {
            ReadOptions { null_token: Some(b"NO KEY".to_vec()), ..ReadOptions::default() }
        }
        _ => ReadOptions {
            key_field: Some("k".into()),
            partition_field: Some("p".into()),
            offset_field: Some("o".into()),
            null_token: Some(b"NO KEY".to_vec()),
            ..ReadOptions::default()
        },
    };

    counter.read_source(
        open(format, "in", Box::new(std::io::Cursor::new(input)), &options)?.as_mut(),
    )?;
    Ok(counter.to_result(10, &KeyDisplay::default()))
}

/// Runs `spread` on one record per entry of `keys`, on the partition that Java chooses.
fn spread_from_keys(
    partition_count: u32,
    keys: impl IntoIterator<Item = String>,
) -> TestResult<Spread> {
    let input = keys.into_iter().fold(String::new(), |input, key| input + &key + "\n");
    compute_spread(partition_count, SpreadCounter::MAX_KEYS, InputFormat::Lines, input)
}

/// Runs `spread` on records that are given as `(key, partition, offset)`.
fn spread_from_records(
    partition_count: u32,
    rows: impl IntoIterator<Item = (String, u32, u64)>,
) -> TestResult<Spread> {
    let mut input = String::from("k,p,o\n");
    for (key, partition, offset) in rows {
        writeln!(input, "{key},{partition},{offset}")?;
    }
    compute_spread(partition_count, SpreadCounter::MAX_KEYS, InputFormat::Csv, input)
}

/// Returns the state of the finding about `aspect`. Also asserts that there is no second such
/// finding, and that it has advice exactly if its state is poor.
fn aspect_state(spread: &Spread, aspect: KeyAspect) -> Option<KeyState> {
    let mut findings = spread.keys.key_health.iter().filter(|finding| finding.aspect == aspect);
    let finding = findings.next()?;
    assert!(findings.next().is_none());
    assert_eq!(finding.advice.is_some(), finding.state == KeyState::Poor, "{finding:?}");
    Some(finding.state)
}

/// Returns the text of the finding about `aspect`, or `""` if there is no such finding.
fn aspect_verdict(spread: &Spread, aspect: KeyAspect) -> &str {
    let mut findings = spread.keys.key_health.iter();
    findings.find(|finding| finding.aspect == aspect).map_or("", |finding| &finding.verdict)
}

/// Renders the detailed terminal report, wide enough that no line wraps.
fn render_report(spread: &Spread) -> String {
    let terminal = TerminalOptions { width: 1000, has_color: false, show_details: true };
    spread.to_report("orders", usize::MAX).to_text(terminal)
}

/// Returns a function that generates the same random numbers in every run.
fn random_source(seed: u64) -> impl FnMut() -> u64 {
    let mut rng = fastrand::Rng::with_seed(seed);
    move || rng.u64(..)
}

/// Formats random bits as a UUID with this `version` digit.
fn format_uuid(high_bits: u64, low_bits: u64, version: u64) -> String {
    format!(
        "{:08x}-{:04x}-{version}{:03x}-{:04x}-{:012x}",
        high_bits >> 32,
        high_bits & 0xffff,
        low_bits & 0xfff,
        0x8000 | low_bits >> 12 & 0x3fff,
        low_bits >> 16
    )
}

/// The counts per partition come from a field report.
#[test]
fn key_counts_within_random_noise_are_reported_as_even() -> TestResult {
    let counts = [97_u32, 73, 81, 76, 93, 79];
    let rows = counts.iter().zip(0..).flat_map(|(&count, partition)| {
        (0..count).map(move |key| (format!("{partition}-{key}"), partition, 0))
    });
    let spread = spread_from_records(6, rows)?;

    let uniformity = spread.keys.uniformity_test.ok_or("no uniformity test")?;
    assert_eq!(
        (uniformity.verdict, uniformity.keys, uniformity.degrees_of_freedom),
        (ChanceVerdict::Even, 499, 5)
    );
    assert!((uniformity.chi_square.ok_or("untested")? - 5.589).abs() < 0.0005);
    // The reference value comes from R: pchisq(5.5892, 5, lower.tail = FALSE)
    assert!((uniformity.p.ok_or("untested")? - 0.348).abs() < 0.001, "{:?}", uniformity.p);
    assert!((spread.totals.skew.ok_or("no skew")? - 1.166).abs() < 0.0005);
    assert!(
        uniformity.min_expected_keys <= 73.0 && uniformity.max_expected_keys >= 97.0,
        "{uniformity:?}"
    );
    Ok(())
}

/// Java's round-robin partitioner can skip every second partition (KAFKA-9965).
#[test]
fn records_only_on_even_partitions_are_a_pattern() -> TestResult {
    let even_partitions = [0, 2, 4, 6];
    let keyed = spread_from_records(
        8,
        even_partitions.map(|partition| (format!("key-{partition}"), partition, 0)),
    )?;
    let uniformity = keyed.keys.uniformity_test.as_ref().ok_or("no uniformity test")?;
    assert_eq!(
        (uniformity.verdict, uniformity.p, uniformity.used),
        (ChanceVerdict::TooFewKeys, None, 4)
    );
    let keyless =
        spread_from_records(8, even_partitions.map(|partition| ("NO KEY".into(), partition, 0)))?;
    assert!(keyless.keys.uniformity_test.is_none());

    for spread in [keyed, keyless] {
        assert_eq!(
            spread.keys.pattern,
            Some(LoadPattern { name: LoadPatternKind::EveryNth, first: 0, step: Some(2) })
        );
        let text = render_report(&spread);
        assert!(text.contains("\ncause  only even-numbered partitions have records\n"), "{text}");
        assert!(text.contains("KAFKA-9965"), "{text}");
    }
    Ok(())
}

#[test]
fn records_only_on_every_third_partition_are_a_pattern() -> TestResult {
    let records = [1, 4, 7, 10].map(|partition| (format!("key-{partition}"), partition, 0));
    let text = render_report(&spread_from_records(12, records)?);
    let cause = "\ncause  the partitions that have records are 3 apart, starting at partition 1\n";
    assert!(text.contains(cause), "{text}");
    Ok(())
}

/// A field report claimed that such keys are spread unevenly, but they are not.
#[test]
fn random_uuids_under_javas_string_hash_are_even() -> TestResult {
    let partition_count = PartitionCount::try_from(8)?;
    let mut random = random_source(17);
    let rows = (0..40_000).map(|offset| {
        let key = format_uuid(random(), random(), 4);
        let partition = copartition::group_partition(&key, partition_count);
        (key, partition, offset)
    });
    let spread = spread_from_records(8, rows)?;

    let uniformity = spread.keys.uniformity_test.ok_or("no uniformity test")?;
    assert_eq!(
        (uniformity.verdict, uniformity.keys, uniformity.degrees_of_freedom),
        (ChanceVerdict::Even, 40_000, 7)
    );
    assert!(uniformity.p.is_some_and(|p| p > 0.01), "{:?}", uniformity.p);
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn the_expected_range_of_keys_holds_in_about_95_percent_of_random_topics() -> TestResult {
    let mut random = random_source(3);
    let (mut trials_in_range, trials) = (0, 400);
    for _ in 0..trials {
        let spread = spread_from_keys(12, (0..600).map(|_| format!("{:x}", random())))?;
        let uniformity = spread.keys.uniformity_test.ok_or("no uniformity test")?;
        let keys = || spread.per_partition.iter().map(|load| load.keys as f64);
        trials_in_range += u32::from(keys().all(|keys| {
            (uniformity.min_expected_keys..=uniformity.max_expected_keys).contains(&keys)
        }));
        assert_ne!(uniformity.verdict, ChanceVerdict::Uneven);
    }

    assert!((374..=trials).contains(&trials_in_range), "{trials_in_range} of {trials}");
    Ok(())
}

#[test]
fn fifty_keys_leave_a_third_of_fifty_partitions_unused_by_chance() -> TestResult {
    let spread = spread_from_keys(50, (0..50).map(|key| format!("sensor-{key}")))?;
    let uniformity = spread.keys.uniformity_test.ok_or("no uniformity test")?;
    // The expected number of used partitions is 50 * (1 - (1 - 1 / 50)^50).
    assert!((uniformity.expected_used_partitions - 31.79).abs() < 0.01, "{uniformity:?}");
    assert_eq!(uniformity.verdict, ChanceVerdict::TooFewKeys);
    Ok(())
}

#[test]
fn key_counts_that_are_too_uneven_or_too_even_for_a_hash_are_reported() -> TestResult {
    let rows = (0..2000).map(|key| (format!("key-{key}"), key % 3, u64::from(key)));
    let spread = spread_from_records(6, rows)?;
    let text = render_report(&spread);
    assert!(text.contains("\nwhy    more than random variation: two partitioners"), "{text}");
    assert_eq!(
        spread.keys.uniformity_test.map(|uniformity| uniformity.verdict),
        Some(ChanceVerdict::Uneven)
    );

    let rows = (0..2000).map(|key| (format!("key-{key}"), key % 6, u64::from(key)));
    let spread = spread_from_records(6, rows)?;
    assert_eq!(
        spread.keys.uniformity_test.map(|uniformity| uniformity.verdict),
        Some(ChanceVerdict::TooEven)
    );
    Ok(())
}

#[test]
fn uniformity_is_not_tested_if_keys_repeat_on_different_partitions() -> TestResult {
    let rows = (0..2000).map(|index| (format!("key-{}", index % 301), index % 6, u64::from(index)));
    let spread = spread_from_records(6, rows)?;
    let uniformity = spread.keys.uniformity_test.ok_or("no uniformity test")?;
    assert_eq!((uniformity.verdict, uniformity.p), (ChanceVerdict::NotByKey, None));
    Ok(())
}

#[test]
fn null_keys_are_counted_separately_and_have_no_p_value() -> TestResult {
    let rows = (0..1000).map(|index| ("NO KEY".to_string(), u32::from(index % 10 == 0), index));
    let spread = spread_from_records(2, rows)?;
    assert!(
        spread.keys.uniformity_test.is_none()
            && spread.keys.key_weight.is_none()
            && spread.keys.fullest.is_none()
    );
    let keyless = spread.keys.keyless.as_ref().ok_or("no keyless records")?;
    assert_eq!((keyless.records, keyless.min, keyless.max), (1000, 100, 900));
    assert_eq!(spread.per_partition.first().map(|load| load.keyless), Some(900));
    assert!(!render_report(&spread).contains(" p "));
    Ok(())
}

#[test]
fn a_hot_key_limits_how_many_partitions_can_be_evenly_loaded() -> TestResult {
    let keys = (0..1000).map(|index| match index % 5 {
        0 | 1 => "hot".to_string(),
        _ => format!("key-{index}"),
    });
    let spread = spread_from_keys(12, keys)?;

    let weight = spread.keys.key_weight.as_ref().ok_or("no weight")?;
    assert_eq!((weight.keys_above_mean_load, weight.most_even_partitions), (1, 2));
    // The effective number of keys is the squared total over the sum of each key's squared records:
    // 1000^2 / (400^2 + 600).
    assert!((weight.effective_keys - 6.2266).abs() < 0.001, "{weight:?}");
    assert_eq!(aspect_state(&spread, KeyAspect::Evenness), Some(KeyState::Poor));

    let fullest = spread.keys.fullest.as_ref().ok_or("no fullest")?;
    assert!(
        (fullest.key_count_ratio * fullest.records_per_key_ratio - fullest.times_mean).abs() < 1e-9
    );
    assert!(fullest.records_per_key_ratio > 3.0 && fullest.key_count_ratio < 1.5, "{fullest:?}");

    let even = spread_from_keys(12, (0..1000).map(|key| format!("key-{key}")))?;
    assert_eq!(even.keys.key_weight.map(|weight| weight.keys_above_mean_load), Some(0));
    Ok(())
}

#[test]
fn fuller_first_partitions_are_attributed_to_added_partitions() -> TestResult {
    let murmur2 = resolve("java")?.partitioner;
    for (old_count, expected) in
        [(1, "the first partition has "), (6, "the first 6 partitions have ")]
    {
        let rows = (0..60_000_u64).map(|i| {
            let key = format!("user-{}", i * 7919 % 20_000);
            let partition_count = PartitionCount::new(if i < 30_000 { old_count } else { 12 });
            let placement = partition_count.map(|count| murmur2.place(Some(key.as_bytes()), count));
            let Some(Placement::Partition(partition)) = placement else {
                unreachable!("java places every key")
            };
            (key, partition, i)
        });

        let text = render_report(&spread_from_records(12, rows)?);
        assert!(text.contains(expected), "{text}");
        assert!(text.contains("partitions were probably added"), "{text}");
    }
    Ok(())
}

/// A dump that stands in for a live topic, whose broker may know whether it is compacted.
struct WithCleanupPolicy {
    dump: Box<dyn RecordSource>,
    is_compacted: Option<bool>,
}

impl RecordSource for WithCleanupPolicy {
    fn name(&self) -> &str {
        self.dump.name()
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        self.dump.read(batch)
    }

    fn is_compacted(&self) -> Option<bool> {
        self.is_compacted
    }
}

/// Runs `spread` on 300 records in 3 partitions, whose offsets are `offset_step` apart.
fn spread_with_policy(
    is_compacted: Option<bool>,
    keys: u32,
    offset_step: u32,
) -> TestResult<Spread> {
    let mut input = String::from("k,p,o\n");
    for record in 0..300 {
        writeln!(input, "key-{},{},{}", record % keys, record % 3, record / 3 * offset_step)?;
    }
    let options = ReadOptions {
        key_field: Some("k".into()),
        partition_field: Some("p".into()),
        offset_field: Some("o".into()),
        ..ReadOptions::default()
    };
    let dump = open(InputFormat::Csv, "in", Box::new(std::io::Cursor::new(input)), &options)?;

    let count = PartitionCount::try_from(3)?;
    let mut counter = SpreadCounter::new(&resolve("java")?, count, SimulatedAssigner::Apart, 0)?;
    counter.read_source(&mut WithCleanupPolicy { dump, is_compacted })?;
    Ok(counter.to_result(10, &KeyDisplay::default()))
}

#[test]
fn offset_gaps_are_reported_as_compaction_only_if_the_broker_says_so() -> TestResult {
    let compacted = spread_with_policy(Some(true), 300, 21)?;
    assert!(
        compacted
            .keys
            .compacted_fraction
            .is_some_and(|missing_fraction| (missing_fraction - 0.95).abs() < 0.01)
    );
    assert_eq!(aspect_state(&compacted, KeyAspect::Stability), Some(KeyState::CannotTell));
    assert!(render_report(&compacted).contains("\nnote  the topic is compacted"));

    // Compaction does not affect the numbers if there are no gaps, or if the keys repeat.
    for (is_compacted, keys, offset_step) in
        [(Some(false), 300, 21), (None, 300, 21), (Some(true), 300, 1), (Some(true), 90, 21)]
    {
        let spread = spread_with_policy(is_compacted, keys, offset_step)?;
        assert_eq!(spread.keys.compacted_fraction, None);
        assert!(!render_report(&spread).contains("compacted"));
    }
    Ok(())
}

#[test]
fn a_key_count_is_called_normal_only_within_the_printed_range() -> TestResult {
    // With 400 keys on 12 partitions, the range ends at 50. Busy keys make the load uneven.
    for (fullest_keys, expected) in [(50, "random variation: "), (51, "more than expected: ")] {
        let rows = (0..400_u32).flat_map(|key| {
            let (partition, records) =
                if key < fullest_keys { (5, 3) } else { ((6 + key % 11) % 12, 2) };
            std::iter::repeat_n((format!("key-{key}"), partition, 0), records)
        });
        let text = render_report(&spread_from_records(12, rows)?);
        assert!(text.contains(&format!("{expected}with 400 keys, 19 to 50 per")), "{text}");
    }
    Ok(())
}

#[test]
fn bytes_are_reported_if_every_value_has_a_size() -> TestResult {
    let spread = spread_from_keys(3, (0..10).map(|key| format!("key-{key}")))?;
    assert!(spread.per_partition.iter().all(|load| load.bytes.is_none()));

    let mut counter = SpreadCounter::new(
        &resolve("java")?,
        PartitionCount::try_from(3)?,
        SimulatedAssigner::Apart,
        0,
    )?;
    let input = [r#"{"key":"ab","p":1,"payload":"12345"}"#, r#"{"key":null,"p":1,"payload":"1"}"#];
    let options = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("p".into()),
        value_field: Some("payload".into()),
        ..ReadOptions::default()
    };
    let input = Box::new(std::io::Cursor::new(input.join("\n")));
    counter.read_source(open(InputFormat::Ndjson, "in", input, &options)?.as_mut())?;

    let bytes: Vec<_> = counter
        .to_result(0, &KeyDisplay::default())
        .per_partition
        .iter()
        .map(|load| load.bytes)
        .collect();
    // Partition 1 has 2 bytes of keys and 6 bytes of values.
    assert_eq!(bytes, [Some(0), Some(8), Some(0)]);
    Ok(())
}

#[test]
fn rates_are_reported_if_every_record_has_a_timestamp() -> TestResult {
    let options = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("p".into()),
        timestamp_field: Some("t".into()),
        value_field: Some("v".into()),
        weight_field: Some("w".into()),
        ..ReadOptions::default()
    };
    let spread_from_rows = |rows: &[&str]| -> TestResult<Spread> {
        let (java, partition_count) = (&resolve("java")?, PartitionCount::try_from(3)?);
        let mut counter = SpreadCounter::new(java, partition_count, SimulatedAssigner::Apart, 0)?;
        let input = format!("key,p,t,v,w\n{}\n", rows.join("\n"));
        let input = Box::new(std::io::Cursor::new(input));
        counter.read_source(open(InputFormat::Csv, "in", input, &options)?.as_mut())?;
        Ok(counter.to_result(0, &KeyDisplay::default()))
    };

    // The rows span 10 seconds, are out of time order, and each stand for two records.
    let rows = ["a,1,1764450008000,12345,2", "b,1,1764450010000,1,2", "c,2,1764450000000,1,2"];
    let timed = spread_from_rows(&rows)?;
    let time_range = (timed.keys.first_timestamp, timed.keys.last_timestamp);
    assert_eq!(time_range, (Some(1_764_450_000_000), Some(1_764_450_010_000)));

    let rates =
        timed.per_partition.iter().map(|load| (load.records_per_second, load.bytes_per_second));
    let expected =
        [(0.0, 0.0), (0.4, 1.6), (0.2, 0.4)].map(|(records, bytes)| (Some(records), Some(bytes)));
    assert_eq!(rates.collect::<Vec<_>>(), expected);

    let text = render_report(&timed);
    assert!(
        text.contains(
            "the busiest partition, 1, gets 0.40 records and 1.60 bytes per second (from \
             2025-11-29T21:00:00.000Z to 2025-11-29T21:00:10.000Z, by their timestamps"
        ),
        "{text}"
    );

    // There is no rate if a record lacks a timestamp, or if all timestamps are equal.
    let untimed = spread_from_rows(&[rows[0], rows[1], "c,2,,1,1"])?;
    let simultaneous = spread_from_rows(&[rows[0], rows[0]])?;
    for without_rates in [untimed, simultaneous] {
        assert!(
            without_rates.keys.first_timestamp.is_none()
                && without_rates.keys.last_timestamp.is_none()
        );
        assert!(without_rates.per_partition.iter().all(|load| load.records_per_second.is_none()));
    }
    Ok(())
}

/// Runs `spread` on 1,200 evenly distributed records, plus 900 records of `key` on `partition`.
fn spread_with_heavy_key(key: &str, partition: u32) -> TestResult<Spread> {
    let even = (0..1200).map(|i| (format!("key-{}", i % 600), i % 12, u64::from(i)));
    spread_from_records(12, even.chain((0..900).map(|i| (key.to_string(), partition, 2000 + i))))
}

#[test]
fn each_cause_of_skew_is_reported_with_its_fix() -> TestResult {
    let partition_count = PartitionCount::try_from(12)?;
    let null_key_partition = resolve("librdkafka:murmur2")?
        .partitioner
        .partition(None, partition_count)?
        .ok_or("unassigned")?;
    let cases = [
        (
            spread_with_heavy_key("NO KEY", null_key_partition)?,
            "cause  900 records without a key, all on this partition; the records with a key are \
             spread evenly\nwhy    probably a producer that hashes null keys, such as librdkafka \
             with partitioner=murmur2; these clients do it by default: quixstreams\nfix    \
             partitioner=murmur2_random (librdkafka)\n",
        ),
        // No client hashes null keys to this partition.
        (
            spread_with_heavy_key("NO KEY", null_key_partition + 1)?,
            "evenly\nfix    find the producer that sends no key",
        ),
        (
            spread_with_heavy_key("hot", 5)?,
            "cause  one key has 42.9% of the records: hot\nfix    add a second field",
        ),
        (
            spread_with_heavy_key("", 9)?,
            "cause  42.9% of the records have an empty key\nwhy    an empty key is hashed like any \
             other key. These clients put it on this partition: java,",
        ),
        (spread_with_heavy_key("", 5)?, "\nfix    look for an unset variable"),
        (
            spread_with_heavy_key("null", 5)?,
            "42.9% of the records: null\nfix    send a null key instead",
        ),
        (spread_with_heavy_key("<null>", 5)?, "records: <null>\nfix    send a null key instead"),
        (spread_with_heavy_key("{}", 5)?, "records: {}\nfix    send a null key instead"),
        (
            spread_from_keys(12, (0..120).map(|i| format!("key-{}", i % 24)))?,
            "\nwhy    random variation: with 24 keys, 0 to 7 per partition are normal\nfix    use \
             a key with more",
        ),
        (
            spread_from_keys(6, ["a", "b", "c"].map(String::from))?,
            "cause  cannot tell: too few records",
        ),
    ];

    for (spread, expected) in &cases {
        let text = render_report(spread);
        assert!(text.contains(expected), "{expected:?} must be in {text}");
    }

    let even = render_report(&spread_from_keys(3, (0..9000).map(|i| format!("key-{i}")))?);
    assert!(even.starts_with("orders: the load is even: each of 3 partitions has 3"), "{even}");
    assert!(!even.contains("cause"), "{even}");
    Ok(())
}

/// Returns the keys of a skewed stream, in which the k-th key has about 1/k as many records as the
/// first key.
fn zipf_keys(record_count: u64) -> Vec<String> {
    let mut random = random_source(99);
    // The top 53 bits give a uniform number in 0..1, whose scaled exponential follows 1/k.
    let mut random_fraction = move || (random() >> 11) as f64 / (1_u64 << 53) as f64;
    (0..record_count).map(|_| format!("key-{}", (random_fraction() * 11.5).exp() as u64)).collect()
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn hot_key_counts_stay_within_their_error_bound_beyond_the_key_limit() -> TestResult {
    const MAX_KEYS: usize = 12_800;
    let keys = zipf_keys(400_000);
    let mut exact_counts: HashMap<&[u8], u64> = HashMap::new();
    for key in &keys {
        *exact_counts.entry(key.as_bytes()).or_default() += 1;
    }

    let input = keys.iter().fold(String::new(), |input, key| input + key + "\n");
    let spread = compute_spread(12, MAX_KEYS, InputFormat::Lines, input)?;
    assert!(!spread.keys.keys_exact && exact_counts.len() > 2 * MAX_KEYS, "{}", exact_counts.len());

    let mut heaviest: Vec<u64> = exact_counts.values().copied().collect();
    heaviest.sort_unstable_by_key(|records| std::cmp::Reverse(*records));
    // `SpreadCounter` guarantees an error of at most 128 * records / (the limit on keys).
    let max_error = spread.totals.records * 128 / MAX_KEYS as u64;
    let mut inexact_count = 0;
    for (hot, heaviest) in spread.hot_keys.iter().zip(heaviest) {
        let records =
            exact_counts.get(hot.key.bytes().unwrap_or_default()).copied().ok_or("no such key")?;
        assert!((hot.records..=hot.records_at_most).contains(&records), "{hot:?}: {records}");
        assert!(hot.records_at_most - hot.records <= max_error, "{hot:?}");
        assert!(hot.records + max_error >= heaviest, "{hot:?}: {heaviest}");
        inexact_count += u32::from(hot.records < hot.records_at_most);
    }

    assert_eq!(spread.hot_keys.len(), 10);
    assert!(inexact_count < 10);
    Ok(())
}

/// The key `late` is rare at first, so the counter evicts it several times. Its reported count may
/// therefore be too low, but its upper bound must cover the true 3,060 records.
#[test]
fn a_key_that_becomes_hot_late_is_found() -> TestResult {
    const MAX_KEYS: usize = 2_560;
    let keys = (0..60_000).map(|index| match index {
        30_000.. if index % 10 == 0 => "late".to_string(),
        _ if index % 500 == 0 => "late".to_string(),
        _ => format!("key-{index}"),
    });
    let input = keys.fold(String::new(), |input, key| input + &key + "\n");
    let spread = compute_spread(12, MAX_KEYS, InputFormat::Lines, input)?;

    let late = spread.hot_keys.first().ok_or("no hot key")?;
    assert_eq!(late.key.to_text(), "late");
    assert!(late.records < 3_060 && late.records_at_most >= 3_060, "{late:?}");
    assert!(late.records_at_most - late.records <= 60_000 * 128 / MAX_KEYS as u64, "{late:?}");
    Ok(())
}

#[test]
fn the_distinct_key_estimate_is_within_two_percent_beyond_the_key_limit() -> TestResult {
    let largest = if is_full_run() { 300_000 } else { 40_000 };
    for distinct in [1_500_u64, 20_000, largest] {
        let keys = (0..2 * distinct).map(|index| format!("user-{}", index % distinct));
        let input = keys.fold(String::new(), |input, key| input + &key + "\n");
        let spread = compute_spread(6, 1_000, InputFormat::Lines, input)?;

        assert!(!spread.keys.keys_exact);
        let relative_error = spread.keys.keys as f64 / distinct as f64 - 1.0;
        assert!(relative_error.abs() < 0.02, "{} of {distinct}", spread.keys.keys);
        let sum_over_partitions: u64 = spread.per_partition.iter().map(|load| load.keys).sum();
        assert!(
            sum_over_partitions.abs_diff(spread.keys.keys) <= 6,
            "{sum_over_partitions}, {}",
            spread.keys.keys
        );

        assert_eq!(
            spread.keys.uniformity_test.map(|uniformity| uniformity.verdict),
            Some(ChanceVerdict::Even)
        );
        let effective = spread.keys.key_weight.map_or(0.0, |weight| weight.effective_keys);
        assert!((effective / distinct as f64 - 1.0).abs() < 0.05, "{effective} of {distinct}");
    }
    Ok(())
}

/// Each long key has 1 MiB, so the default memory limit holds only about 256 of them.
#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn long_keys_beyond_the_memory_limit_are_estimated() -> TestResult {
    let long = (0..260).map(|key| format!("{key}{}", "-".repeat(1 << 20)));
    let spread = spread_from_keys(6, long.chain((0..1000).map(|_| "hot".to_string())))?;
    assert!(!spread.keys.keys_exact);
    assert_eq!(spread.totals.placed_records, 1260);
    assert!(spread.keys.keys.abs_diff(261) <= 6, "{}", spread.keys.keys);
    let hot = spread.hot_keys.first().ok_or("no hot key")?;
    assert_eq!(hot.key.to_text(), "hot");
    assert!((hot.records..=hot.records_at_most).contains(&1000), "{hot:?}");
    Ok(())
}

#[test]
fn estimates_beyond_the_key_limit_are_close_to_the_exact_result() -> TestResult {
    let keys = zipf_keys(200_000);
    let input = keys.iter().fold(String::new(), |input, key| input + key + "\n");
    let exact = compute_spread(12, SpreadCounter::MAX_KEYS, InputFormat::Lines, input.clone())?;
    let bounded = compute_spread(12, 10_000, InputFormat::Lines, input)?;
    assert!(exact.keys.keys_exact && !bounded.keys.keys_exact);

    let records = |spread: &Spread| -> Vec<u64> {
        spread.per_partition.iter().map(|load| load.records).collect()
    };
    assert_eq!(records(&exact), records(&bounded));
    let hot = |spread: &Spread| -> Vec<String> {
        spread.hot_keys.iter().map(|hot| hot.key.to_text()).collect()
    };
    assert_eq!(hot(&exact), hot(&bounded));

    let exact_weight = exact.keys.key_weight.ok_or("no exact key weight")?;
    let bounded_weight = bounded.keys.key_weight.ok_or("no estimated key weight")?;
    let relative_error = bounded_weight.effective_keys / exact_weight.effective_keys - 1.0;
    assert!(relative_error.abs() < 0.05, "{exact_weight:?}, {bounded_weight:?}");

    for (exact, bounded) in exact.per_partition.iter().zip(&bounded.per_partition) {
        let relative_error = bounded.keys as f64 / exact.keys as f64 - 1.0;
        assert!(relative_error.abs() < 0.2, "{} of {}", bounded.keys, exact.keys);
    }
    Ok(())
}

#[test]
fn keys_that_differ_only_in_the_last_byte_are_distinct_at_every_length() -> TestResult {
    let lengths = 1..80_usize;
    let keys = lengths.clone().flat_map(|length| {
        let ending_in_k = "k".repeat(length);
        let ending_in_l = format!("{}l", "k".repeat(length - 1));
        [ending_in_k.clone(), ending_in_l.clone(), ending_in_l, ending_in_k.clone(), ending_in_k]
    });
    let spread = spread_from_keys(6, keys)?;
    assert_eq!(spread.keys.keys, 2 * lengths.len() as u64);
    assert!(spread.hot_keys.iter().all(|hot| hot.records == 3 && hot.key.to_text().ends_with('k')));
    Ok(())
}

/// With this many keys, about 18 pairs have the same first 32 bits of their digest.
#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn keys_whose_digests_share_32_bits_are_counted_as_distinct() -> TestResult {
    let spread = spread_from_keys(6, (0..400_000).map(|key| format!("customer{key:06}")))?;
    assert!(spread.keys.keys_exact);
    assert_eq!(spread.keys.keys, 400_000);
    Ok(())
}

#[test]
fn healthy_keys_have_no_advice() -> TestResult {
    let spread = spread_from_keys(6, (0..5_000).map(|index| format!("user-{}", index % 700)))?;
    assert_eq!(spread.keys.key_health.len(), 7);
    for finding in &spread.keys.key_health {
        assert_eq!(finding.state, KeyState::Fine, "{finding:?}");
    }
    Ok(())
}

#[test]
fn cardinality_evenness_and_stability_are_inconclusive_with_few_records() -> TestResult {
    let spread = spread_from_keys(6, ["a", "a", "b"].map(String::from))?;
    for aspect in [KeyAspect::Cardinality, KeyAspect::Evenness, KeyAspect::Stability] {
        assert_eq!(aspect_state(&spread, aspect), Some(KeyState::CannotTell), "{aspect:?}");
    }
    Ok(())
}

#[test]
fn each_kind_of_bad_key_is_found() -> TestResult {
    let mut random = random_source(5);
    let mut random_for_timestamps = random_source(6);
    let uuids = |version: u64| {
        let mut random = random_source(version);
        (0..500).map(move |_| format_uuid(random(), random(), version)).collect::<Vec<_>>()
    };
    // Each case has the aspect that must be poor, a part of its verdict, and the keys.
    let cases: Vec<(KeyAspect, &str, Vec<String>)> = vec![
        (KeyAspect::Cardinality, "every key is the same", vec!["key".into(); 500]),
        (
            KeyAspect::Cardinality,
            "5 distinct keys for 6",
            (0..500).map(|i| (i % 5).to_string()).collect(),
        ),
        (
            KeyAspect::Cardinality,
            "20 distinct keys for 6",
            (0..500).map(|i| (i % 20).to_string()).collect(),
        ),
        (
            KeyAspect::Stability,
            "have only one record",
            (0..500).map(|_| format!("{:x}", random())).collect(),
        ),
        (KeyAspect::Stability, "(version 1)", uuids(1)),
        (KeyAspect::Stability, "(version 6)", uuids(6)),
        (KeyAspect::Stability, "(version 7)", uuids(7)),
        (KeyAspect::Stability, "have only one record", uuids(4)),
        (
            KeyAspect::Stability,
            "are timestamps",
            (0..500).map(|i| format!("2025-11-30 00:00:{:02}", i / 9)).collect(),
        ),
        (
            KeyAspect::Stability,
            "have only one record",
            (0..500)
                .map(|_| (1_764_460_800_000 + random_for_timestamps() % 99_999).to_string())
                .collect(),
        ),
        (
            KeyAspect::Stability,
            "are timestamps",
            (0..500).map(|i| format!("2026-11-{:02}T10:00:00Z", i % 30)).collect(),
        ),
        (
            KeyAspect::Missing,
            "250 of 500 records (50.0%)",
            (0..500)
                .map(|i| if i % 2 == 0 { "NO KEY".into() } else { format!("{}", i % 99) })
                .collect(),
        ),
        (KeyAspect::Missing, "no record has a key", vec!["NO KEY".into(); 500]),
        (
            KeyAspect::Empty,
            "100 of 500 records (20.0%) have an empty key: all go to partition 3",
            (0..500).map(|i| if i % 5 == 0 { String::new() } else { format!("{i}") }).collect(),
        ),
        (
            KeyAspect::NullLike,
            "2 of 4 records",
            ["null", "None", "a", "b"].map(String::from).into(),
        ),
        (KeyAspect::NullLike, "1 of 2 records", ["undefined", "a"].map(String::from).into()),
        (
            KeyAspect::NullLike,
            "2 of 4 records",
            ["<null>", "{}", "<a>", r#"{"id":1}"#].map(String::from).into(),
        ),
        (
            KeyAspect::Encoding,
            "text in quotes (JSON)",
            (0..500)
                .map(|i| {
                    if i % 4 == 0 {
                        format!("\"user-{}\"", i % 99)
                    } else {
                        format!("user-{}", i % 99)
                    }
                })
                .collect(),
        ),
    ];

    for (aspect, expected, keys) in cases {
        let spread = spread_from_keys(6, keys)?;
        assert_eq!(aspect_state(&spread, aspect), Some(KeyState::Poor), "{aspect:?}, {expected}");
        let verdict = aspect_verdict(&spread, aspect);
        assert!(verdict.contains(expected), "{verdict:?} must have {expected:?}");
    }
    Ok(())
}

#[test]
fn time_based_uuids_that_repeat_are_stable_keys() -> TestResult {
    let mut random = random_source(7);
    let ids: Vec<_> = (0..100).map(|_| format_uuid(random(), random(), 7)).collect();
    let spread = spread_from_keys(6, ids.iter().cycle().take(5_000).cloned())?;
    assert_eq!(aspect_state(&spread, KeyAspect::Stability), Some(KeyState::Fine));
    assert!(aspect_verdict(&spread, KeyAspect::Stability).contains("UUIDs (version 7)"));

    // Random ten-digit numbers must not be mistaken for Unix timestamps.
    let numbers = spread_from_keys(
        6,
        (0..2_000).map(|_| (1_000_000_000 + random() % 8_999_999_999).to_string()),
    )?;
    assert!(aspect_verdict(&numbers, KeyAspect::Stability).contains("have only one record"));
    Ok(())
}

#[test]
fn mixing_text_and_binary_keys_is_reported_as_poor_encoding() -> TestResult {
    let to_hex = |key: String| key.bytes().map(|byte| format!("{byte:02x}")).collect::<String>();
    let spread_from_hex_keys = |keys: Vec<String>| -> TestResult<Spread> {
        let count = PartitionCount::try_from(6)?;
        let mut counter =
            SpreadCounter::new(&resolve("java")?, count, SimulatedAssigner::Apart, 0)?;
        let options =
            ReadOptions { key_format: copartition::key::KeyFormat::Hex, ..ReadOptions::default() };
        let input = Box::new(std::io::Cursor::new(keys.join("\n")));
        counter.read_source(open(InputFormat::Lines, "in", input, &options)?.as_mut())?;
        Ok(counter.to_result(0, &KeyDisplay::default()))
    };

    let text = || (0..400).map(|i| to_hex(format!("user-{i}")));
    let longs = || (0..400).map(|i| format!("{:016x}", i * 77));
    let with_schema_id =
        || (0..400).map(|i| format!("00000000{:02x}{}", i % 3, to_hex(format!("k{i}"))));

    for (keys, is_mixed) in [
        (text().collect(), false),
        (longs().collect(), false),
        (with_schema_id().collect(), false),
        (text().chain(longs()).collect(), true),
        (text().chain(with_schema_id()).collect(), true),
        // A single different key does not count as a second encoding.
        (text().chain(longs().take(1)).collect::<Vec<_>>(), false),
    ] {
        let spread = spread_from_hex_keys(keys)?;
        let expected = if is_mixed { KeyState::Poor } else { KeyState::Fine };
        let verdict = aspect_verdict(&spread, KeyAspect::Encoding);
        assert_eq!(aspect_state(&spread, KeyAspect::Encoding), Some(expected), "{verdict}");
    }

    let encoding_verdict = |keys: Vec<String>| -> TestResult<String> {
        Ok(aspect_verdict(&spread_from_hex_keys(keys)?, KeyAspect::Encoding).to_string())
    };
    assert_eq!(encoding_verdict(longs().collect())?, "the keys are binary numbers or UUIDs");
    assert_eq!(
        encoding_verdict(with_schema_id().collect())?,
        "the keys are binary data with a schema id (Avro, Protobuf or JSON Schema)"
    );
    Ok(())
}

#[test]
fn findings_and_statistics_never_contain_a_key() -> TestResult {
    let keys = (0..3_000).map(|index| format!("secret-{}", index % 7));
    let spread = spread_from_keys(6, keys)?;
    let text = render_report(&spread);
    let (_, statistics) = text.split_once("\nStatistics\n").ok_or("no statistics")?;

    let findings = spread
        .keys
        .key_health
        .iter()
        .flat_map(|finding| [Some(&*finding.verdict), finding.advice.as_deref()]);
    let sentences: Vec<_> = findings.flatten().chain([statistics]).collect();
    assert!(sentences.len() > 8);
    assert!(sentences.iter().all(|sentence| !sentence.contains("secret")), "{sentences:?}");
    Ok(())
}
