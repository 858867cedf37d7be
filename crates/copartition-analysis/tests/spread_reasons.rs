//! Tests the reasons of a spread: chance, busy keys, records without a key, patterns and the
//! findings about keys. Also the error bounds with very many keys.

use std::collections::HashMap;
use std::fmt::Write as _;

use copartition::{PartitionCount, Placement, resolve};
use copartition_analysis::limits::DEFAULT_KEY_MEMORY;
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{
    AnalysisResult, ChanceVerdict, KeyAspect, KeyDisplay, KeyState, LoadPattern, SimulatedAssigner,
    Spread, SpreadCounter,
};
use copartition_input::{InputFormat, ReadOptions, open};

use crate::scale::is_full_run;

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

fn report_of(n: u32, max_keys: usize, format: InputFormat, input: String) -> Outcome<Spread> {
    let count = PartitionCount::try_from(i64::from(n))?;
    let mut spread = SpreadCounter::new(&resolve("java")?, count, SimulatedAssigner::Apart, 0)?
        .with_limits(max_keys, DEFAULT_KEY_MEMORY);
    let fields = match format {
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
    spread.read_source(
        open(format, "in", Box::new(std::io::Cursor::new(input)), &fields)?.as_mut(),
    )?;
    Ok(spread.to_result(10, &KeyDisplay::default()))
}

fn lines(n: u32, keys: impl IntoIterator<Item = String>) -> Outcome<Spread> {
    let input = keys.into_iter().fold(String::new(), |input, key| input + &key + "\n");
    report_of(n, SpreadCounter::MAX_KEYS, InputFormat::Lines, input)
}

/// Records with a key, a partition and an offset.
fn placed(n: u32, rows: impl IntoIterator<Item = (String, u32, u64)>) -> Outcome<Spread> {
    let mut input = String::from("k,p,o\n");
    for (key, partition, offset) in rows {
        writeln!(input, "{key},{partition},{offset}")?;
    }
    report_of(n, SpreadCounter::MAX_KEYS, InputFormat::Csv, input)
}

fn state(report: &Spread, aspect: KeyAspect) -> Option<KeyState> {
    let mut findings = report.keys.key_health.iter().filter(|finding| finding.aspect == aspect);
    let finding = findings.next()?;
    assert!(findings.next().is_none());
    assert_eq!(finding.advice.is_some(), finding.state == KeyState::Poor, "{finding:?}");
    Some(finding.state)
}

fn verdict(report: &Spread, aspect: KeyAspect) -> &str {
    let mut findings = report.keys.key_health.iter();
    findings.find(|finding| finding.aspect == aspect).map_or("", |finding| &finding.verdict)
}

/// What a wide terminal prints with the details.
fn told(spread: &Spread) -> String {
    let screen = TerminalOptions { width: 1000, has_color: false, show_details: true };
    spread.to_report("orders", usize::MAX).to_text(screen)
}

/// Random numbers, the same in every run.
fn drawn(seed: u64) -> impl FnMut() -> u64 {
    let mut rng = fastrand::Rng::with_seed(seed);
    move || rng.u64(..)
}

fn uuid(bits: u64, more: u64, version: u64) -> String {
    format!(
        "{:08x}-{:04x}-{version}{:03x}-{:04x}-{:012x}",
        bits >> 32,
        bits & 0xffff,
        more & 0xfff,
        0x8000 | more >> 12 & 0x3fff,
        more >> 16
    )
}

/// SA-15 of the field cases.
#[test]
fn distinct_keys_within_noise_are_said_to_be() -> Outcome {
    let counts = [97_u32, 73, 81, 76, 93, 79];
    let rows = counts.iter().zip(0..).flat_map(|(&count, partition)| {
        (0..count).map(move |key| (format!("{partition}-{key}"), partition, 0))
    });
    let report = placed(6, rows)?;
    let chance = report.keys.hash_chance.ok_or("no chance")?;
    assert_eq!(
        (chance.verdict, chance.keys, chance.degrees_of_freedom),
        (ChanceVerdict::Even, 499, 5)
    );
    assert!((chance.chi_square.ok_or("untested")? - 5.589).abs() < 0.0005);
    // pchisq(5.5892, 5, lower.tail = FALSE)
    assert!((chance.p.ok_or("untested")? - 0.348).abs() < 0.001, "{:?}", chance.p);
    assert!((report.totals.skew.ok_or("no skew")? - 1.166).abs() < 0.0005);
    assert!(chance.fewest <= 73.0 && chance.most >= 97.0, "{chance:?}");
    Ok(())
}

/// SA-16 of the field cases.
#[test]
fn records_only_on_even_partitions_are_a_pattern() -> Outcome {
    let turns = [0, 2, 4, 6];
    let keyed = placed(8, turns.map(|partition| (format!("key-{partition}"), partition, 0)))?;
    let chance = keyed.keys.hash_chance.as_ref().ok_or("no chance")?;
    assert_eq!((chance.verdict, chance.p, chance.used), (ChanceVerdict::TooFewKeys, None, 4));
    let keyless = placed(8, turns.map(|partition| ("NO KEY".into(), partition, 0)))?;
    assert!(keyless.keys.hash_chance.is_none());
    for report in [keyed, keyless] {
        assert_eq!(
            report.keys.pattern,
            Some(LoadPattern { name: "every_nth", first: 0, step: Some(2) })
        );
        let told = told(&report);
        assert!(told.contains("\ncause  only even-numbered partitions have records\n"), "{told}");
        assert!(told.contains("KAFKA-9965"), "{told}");
    }
    Ok(())
}

/// SA-17 of the field cases: the reported unevenness is not there.
#[test]
fn random_uuids_under_javas_string_hash_are_even() -> Outcome {
    let n = PartitionCount::try_from(8)?;
    let mut draw = drawn(17);
    let rows = (0..40_000).map(|offset| {
        let key = uuid(draw(), draw(), 4);
        let partition = copartition::group_partition(&key, n);
        (key, partition, offset)
    });
    let report = placed(8, rows)?;
    let chance = report.keys.hash_chance.ok_or("no chance")?;
    assert_eq!(
        (chance.verdict, chance.keys, chance.degrees_of_freedom),
        (ChanceVerdict::Even, 40_000, 7)
    );
    assert!(chance.p.is_some_and(|p| p > 0.01), "{:?}", chance.p);
    Ok(())
}

#[test]
#[ignore = "is slow: `cargo xtask test --full` runs it"]
fn the_expected_range_is_right_for_95_percent() -> Outcome {
    let mut draw = drawn(3);
    let (mut inside, trials) = (0, 400);
    for _ in 0..trials {
        let report = lines(12, (0..600).map(|_| format!("{:x}", draw())))?;
        let chance = report.keys.hash_chance.ok_or("no chance")?;
        let keys = || report.per_partition.iter().map(|load| load.keys as f64);
        inside += u32::from(keys().all(|keys| (chance.fewest..=chance.most).contains(&keys)));
        assert_ne!(chance.verdict, ChanceVerdict::Uneven);
    }
    assert!((374..=trials).contains(&inside), "{inside} of {trials}");
    Ok(())
}

#[test]
fn fifty_keys_leave_a_third_of_fifty_partitions_unused_by_chance() -> Outcome {
    let report = lines(50, (0..50).map(|key| format!("sensor-{key}")))?;
    let chance = report.keys.hash_chance.ok_or("no chance")?;
    // 50 * (1 - (1 - 1 / 50)^50)
    assert!((chance.expected_used - 31.79).abs() < 0.01, "{chance:?}");
    assert_eq!(chance.verdict, ChanceVerdict::TooFewKeys);
    Ok(())
}

#[test]
fn keys_that_only_half_of_the_partitions_get_are_not_chance() -> Outcome {
    let rows = (0..2000).map(|key| (format!("key-{key}"), key % 3, u64::from(key)));
    let report = placed(6, rows)?;
    let told = told(&report);
    assert!(told.contains("\nwhy    no coincidence: two partitioners"), "{told}");
    assert_eq!(report.keys.hash_chance.map(|chance| chance.verdict), Some(ChanceVerdict::Uneven));
    let rows = (0..2000).map(|key| (format!("key-{key}"), key % 6, u64::from(key)));
    let report = placed(6, rows)?;
    assert_eq!(report.keys.hash_chance.map(|chance| chance.verdict), Some(ChanceVerdict::TooEven));
    Ok(())
}

#[test]
fn keys_that_come_again_elsewhere_are_not_tested() -> Outcome {
    let rows = (0..2000).map(|turn| (format!("key-{}", turn % 301), turn % 6, u64::from(turn)));
    let report = placed(6, rows)?;
    let chance = report.keys.hash_chance.ok_or("no chance")?;
    assert_eq!((chance.verdict, chance.p), (ChanceVerdict::NotByKey, None));
    Ok(())
}

#[test]
fn null_keys_are_counted_separately_and_have_no_p_value() -> Outcome {
    let rows = (0..1000).map(|turn| ("NO KEY".to_string(), u32::from(turn % 10 == 0), turn));
    let report = placed(2, rows)?;
    assert!(
        report.keys.hash_chance.is_none()
            && report.keys.key_weight.is_none()
            && report.keys.fullest.is_none()
    );
    let keyless = report.keys.keyless.as_ref().ok_or("no keyless records")?;
    assert_eq!((keyless.records, keyless.min, keyless.max), (1000, 100, 900));
    assert_eq!(report.per_partition.first().map(|load| load.keyless), Some(900));
    assert!(!told(&report).contains(" p "));
    Ok(())
}

#[test]
fn a_hot_key_cannot_be_fixed_by_any_count() -> Outcome {
    let keys = (0..1000).map(|turn| match turn % 5 {
        0 | 1 => "hot".to_string(),
        _ => format!("key-{turn}"),
    });
    let report = lines(12, keys)?;
    let weight = report.keys.key_weight.as_ref().ok_or("no weight")?;
    assert_eq!((weight.keys_above_even, weight.most_even_partitions), (1, 2));
    // 1000^2 / (400^2 + 600)
    assert!((weight.effective_keys - 6.2266).abs() < 0.001, "{weight:?}");
    assert_eq!(state(&report, KeyAspect::Evenness), Some(KeyState::Poor));
    let fullest = report.keys.fullest.as_ref().ok_or("no fullest")?;
    assert!((fullest.by_keys * fullest.by_weight - fullest.times_mean).abs() < 1e-9);
    assert!(fullest.by_weight > 3.0 && fullest.by_keys < 1.5, "{fullest:?}");
    let even = lines(12, (0..1000).map(|key| format!("key-{key}")))?;
    assert_eq!(even.keys.key_weight.map(|weight| weight.keys_above_even), Some(0));
    Ok(())
}

#[test]
fn a_topic_that_grew_has_fewer_records_on_its_new_partitions() -> Outcome {
    let murmur2 = resolve("java")?.partitioner;
    for (before, first) in [(1, "the first partition has "), (6, "the first 6 partitions have ")] {
        let rows = (0..60_000_u64).map(|i| {
            let key = format!("user-{}", i * 7919 % 20_000);
            let n = PartitionCount::new(if i < 30_000 { before } else { 12 });
            let at = n.map(|n| murmur2.place(Some(key.as_bytes()), n));
            let Some(Placement::Partition(at)) = at else { unreachable!("java places every key") };
            (key, at, i)
        });
        let spread = told(&placed(12, rows)?);
        assert!(spread.contains(first), "{spread}");
        assert!(spread.contains("partitions were probably added"), "{spread}");
    }
    Ok(())
}

#[test]
fn a_compacted_topic_shows_survivors() -> Outcome {
    let survivors =
        placed(3, (0..300).map(|key| (format!("key-{key}"), key % 3, 7 * u64::from(key))))?;
    assert!(survivors.keys.survivors.is_some_and(|gone| (gone - 0.95).abs() < 0.01));
    assert_eq!(state(&survivors, KeyAspect::Stability), Some(KeyState::CannotTell));
    assert!(told(&survivors).contains("\nnote  this looks like a compacted topic"));
    // Without gaps, and with keys of several records.
    let whole = placed(3, (0..300).map(|key| (format!("key-{key}"), key % 3, u64::from(key / 3))))?;
    assert_eq!(whole.keys.survivors, None);
    let traffic =
        placed(3, (0..300).map(|key| (format!("key-{}", key % 90), key % 3, 7 * u64::from(key))))?;
    assert_eq!(traffic.keys.survivors, None);
    Ok(())
}

#[test]
fn bytes_are_reported_if_every_value_has_a_size() -> Outcome {
    let report = lines(3, (0..10).map(|key| format!("key-{key}")))?;
    assert!(report.per_partition.iter().all(|load| load.bytes.is_none()));
    let mut spread = SpreadCounter::new(
        &resolve("java")?,
        PartitionCount::try_from(3)?,
        SimulatedAssigner::Apart,
        0,
    )?;
    let input = [r#"{"key":"ab","p":1,"payload":"12345"}"#, r#"{"key":null,"p":1,"payload":"1"}"#];
    let fields = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("p".into()),
        value_field: Some("payload".into()),
        ..ReadOptions::default()
    };
    let input = Box::new(std::io::Cursor::new(input.join("\n")));
    spread.read_source(open(InputFormat::Ndjson, "in", input, &fields)?.as_mut())?;
    let bytes: Vec<_> = spread
        .to_result(0, &KeyDisplay::default())
        .per_partition
        .iter()
        .map(|load| load.bytes)
        .collect();
    assert_eq!(bytes, [Some(0), Some(8), Some(0)]);
    Ok(())
}

#[test]
fn rates_are_reported_if_every_record_has_a_timestamp() -> Outcome {
    let fields = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("p".into()),
        timestamp_field: Some("t".into()),
        value_field: Some("v".into()),
        weight_field: Some("w".into()),
        ..ReadOptions::default()
    };
    let report = |rows: &[&str]| -> Outcome<Spread> {
        let (java, n) = (&resolve("java")?, PartitionCount::try_from(3)?);
        let mut spread = SpreadCounter::new(java, n, SimulatedAssigner::Apart, 0)?;
        let input = format!("key,p,t,v,w\n{}\n", rows.join("\n"));
        let input = Box::new(std::io::Cursor::new(input));
        spread.read_source(open(InputFormat::Csv, "in", input, &fields)?.as_mut())?;
        Ok(spread.to_result(0, &KeyDisplay::default()))
    };
    // Not in the order of their times, and of two records each.
    let rows = ["a,1,1764450008000,12345,2", "b,1,1764450010000,1,2", "c,2,1764450000000,1,2"];
    let timed = report(&rows)?;
    let seen = (timed.keys.first_timestamp, timed.keys.last_timestamp);
    assert_eq!(seen, (Some(1_764_450_000_000), Some(1_764_450_010_000)));
    let rates =
        timed.per_partition.iter().map(|load| (load.records_per_second, load.bytes_per_second));
    let expected =
        [(0.0, 0.0), (0.4, 1.6), (0.2, 0.4)].map(|(one, other)| (Some(one), Some(other)));
    assert_eq!(rates.collect::<Vec<_>>(), expected);
    let told = told(&timed);
    assert!(
        told.contains(
            "the busiest partition, 1, gets 0.40 records and 1.60 bytes per second (from \
             2025-11-29T21:00:00.000Z to 2025-11-29T21:00:10.000Z, by their timestamps"
        ),
        "{told}"
    );
    // One record without a time, and records of one time alone.
    let untimed = report(&[rows[0], rows[1], "c,2,,1,1"])?;
    let at_once = report(&[rows[0], rows[0]])?;
    for none in [untimed, at_once] {
        assert!(none.keys.first_timestamp.is_none() && none.keys.last_timestamp.is_none());
        assert!(none.per_partition.iter().all(|load| load.records_per_second.is_none()));
    }
    Ok(())
}

/// Records on `partition` according to the input, and evenly spread ones with keys.
fn beside_even_keys(key: &str, partition: u32) -> Outcome<Spread> {
    let even = (0..1200).map(|i| (format!("key-{}", i % 600), i % 12, u64::from(i)));
    placed(12, even.chain((0..900).map(|i| (key.to_string(), partition, 2000 + i))))
}

#[test]
fn the_cause_comes_with_its_fix() -> Outcome {
    let n = PartitionCount::try_from(12)?;
    let null =
        resolve("librdkafka:murmur2")?.partitioner.partition(None, n)?.ok_or("unassigned")?;
    let cases = [
        (
            beside_even_keys("NO KEY", null)?,
            "cause  900 records without a key, all on this partition; the records with a key are \
             even\nwhy    probably a producer that hashes null keys, such as librdkafka with \
             partitioner=murmur2; by default also quixstreams\nfix    partitioner=murmur2_random (librdkafka)\n",
        ),
        // No client hashes null keys to this partition.
        (beside_even_keys("NO KEY", null + 1)?, "even\nfix    find the producer that sends no key"),
        (
            beside_even_keys("hot", 5)?,
            "cause  one key has 42.9% of the records: hot\nfix    add a second field",
        ),
        (
            beside_even_keys("", 9)?,
            "cause  42.9% of the records have an empty key\nwhy    an empty key is a key. These put it on this partition: java,",
        ),
        (beside_even_keys("", 5)?, "\nfix    look for an unset variable"),
        (beside_even_keys("null", 5)?, "42.9% of the records: null\nfix    send a null key in"),
        (
            lines(12, (0..120).map(|i| format!("key-{}", i % 24)))?,
            "\nwhy    coincidence: with 24 keys, 0 to 7 per partition are normal\nfix    use a key with more",
        ),
        (lines(6, ["a", "b", "c"].map(String::from))?, "cause  cannot tell: too few records"),
    ];
    for (spread, cause) in &cases {
        let told = told(spread);
        assert!(told.contains(cause), "{cause:?} must be in {told}");
    }
    let even = told(&lines(3, (0..9000).map(|i| format!("key-{i}")))?);
    assert!(even.starts_with("orders: even: each of 3 partitions has 3"), "{even}");
    assert!(!even.contains("cause"), "{even}");
    Ok(())
}

/// Keys of a skewed stream: the k-th key has about 1/k as many records as the first one.
fn skewed(records: u64) -> Vec<String> {
    let mut draw = drawn(99);
    let mut unit = move || (draw() >> 11) as f64 / (1_u64 << 53) as f64;
    (0..records).map(|_| format!("key-{}", (unit() * 11.5).exp() as u64)).collect()
}

#[test]
#[ignore = "is slow: `cargo xtask test --full` runs it"]
fn hot_keys_beyond_the_bound_keep_their_guarantee() -> Outcome {
    const MOST: usize = 12_800;
    let keys = skewed(400_000);
    let mut exact: HashMap<&[u8], u64> = HashMap::new();
    for key in &keys {
        *exact.entry(key.as_bytes()).or_default() += 1;
    }
    let input = keys.iter().fold(String::new(), |input, key| input + key + "\n");
    let report = report_of(12, MOST, InputFormat::Lines, input)?;
    assert!(!report.keys.keys_exact && exact.len() > 2 * MOST, "{}", exact.len());
    let mut heaviest: Vec<u64> = exact.values().copied().collect();
    heaviest.sort_unstable_by_key(|records| std::cmp::Reverse(*records));
    // The error is at most 128 records per number of keys that fit.
    let most_unseen = report.totals.records * 128 / MOST as u64;
    let mut inexact = 0;
    for (hot, heaviest) in report.hot_keys.iter().zip(heaviest) {
        let records =
            exact.get(hot.key.bytes().unwrap_or_default()).copied().ok_or("no such key")?;
        assert!((hot.records..=hot.records_at_most).contains(&records), "{hot:?}: {records}");
        assert!(hot.records_at_most - hot.records <= most_unseen, "{hot:?}");
        assert!(hot.records + most_unseen >= heaviest, "{hot:?}: {heaviest}");
        inexact += u32::from(hot.records < hot.records_at_most);
    }
    assert_eq!(report.hot_keys.len(), 10);
    assert!(inexact < 10);
    Ok(())
}

/// The key occurred a few times before and was removed each time: its count may be too low by that.
#[test]
fn a_hot_key_that_comes_late_is_found() -> Outcome {
    const MOST: usize = 2_560;
    let keys = (0..60_000).map(|turn| match turn {
        30_000.. if turn % 10 == 0 => "late".to_string(),
        _ if turn % 500 == 0 => "late".to_string(),
        _ => format!("key-{turn}"),
    });
    let input = keys.fold(String::new(), |input, key| input + &key + "\n");
    let report = report_of(12, MOST, InputFormat::Lines, input)?;
    let late = report.hot_keys.first().ok_or("no hot key")?;
    assert_eq!(late.key.to_text(), "late");
    assert!(late.records < 3_060 && late.records_at_most >= 3_060, "{late:?}");
    assert!(late.records_at_most - late.records <= 60_000 * 128 / MOST as u64, "{late:?}");
    Ok(())
}

#[test]
fn distinct_keys_beyond_the_bound_are_within_two_percent() -> Outcome {
    let largest = if is_full_run() { 300_000 } else { 40_000 };
    for distinct in [1_500_u64, 20_000, largest] {
        let keys = (0..2 * distinct).map(|turn| format!("user-{}", turn % distinct));
        let input = keys.fold(String::new(), |input, key| input + &key + "\n");
        let report = report_of(6, 1_000, InputFormat::Lines, input)?;
        assert!(!report.keys.keys_exact);
        let off = report.keys.keys as f64 / distinct as f64 - 1.0;
        assert!(off.abs() < 0.02, "{} of {distinct}", report.keys.keys);
        let of_partitions: u64 = report.per_partition.iter().map(|load| load.keys).sum();
        assert!(
            of_partitions.abs_diff(report.keys.keys) <= 6,
            "{of_partitions}, {}",
            report.keys.keys
        );
        assert_eq!(report.keys.hash_chance.map(|chance| chance.verdict), Some(ChanceVerdict::Even));
        let effective = report.keys.key_weight.map_or(0.0, |weight| weight.effective_keys);
        assert!((effective / distinct as f64 - 1.0).abs() < 0.05, "{effective} of {distinct}");
    }
    Ok(())
}

/// Keys of a mebibyte, of which 256 are kept.
#[test]
#[ignore = "is slow: `cargo xtask test --full` runs it"]
fn long_keys_beyond_the_bound_in_bytes_are_estimated() -> Outcome {
    let long = (0..260).map(|key| format!("{key}{}", "-".repeat(1 << 20)));
    let spread = lines(6, long.chain((0..1000).map(|_| "hot".to_string())))?;
    assert!(!spread.keys.keys_exact);
    assert_eq!(spread.totals.placed_records, 1260);
    assert!(spread.keys.keys.abs_diff(261) <= 6, "{}", spread.keys.keys);
    let hot = spread.hot_keys.first().ok_or("no hot key")?;
    assert_eq!(hot.key.to_text(), "hot");
    assert!((hot.records..=hot.records_at_most).contains(&1000), "{hot:?}");
    Ok(())
}

#[test]
fn a_sample_of_keys_answers_as_all_of_them_do() -> Outcome {
    let keys = skewed(200_000);
    let input = keys.iter().fold(String::new(), |input, key| input + key + "\n");
    let exact = report_of(12, SpreadCounter::MAX_KEYS, InputFormat::Lines, input.clone())?;
    let bounded = report_of(12, 10_000, InputFormat::Lines, input)?;
    assert!(exact.keys.keys_exact && !bounded.keys.keys_exact);
    let records = |report: &Spread| -> Vec<u64> {
        report.per_partition.iter().map(|load| load.records).collect()
    };
    assert_eq!(records(&exact), records(&bounded));
    let hot = |report: &Spread| -> Vec<String> {
        report.hot_keys.iter().map(|hot| hot.key.to_text()).collect()
    };
    assert_eq!(hot(&exact), hot(&bounded));
    let weights = exact.keys.key_weight.zip(bounded.keys.key_weight).ok_or("no weight")?;
    let off = weights.1.effective_keys / weights.0.effective_keys - 1.0;
    assert!(off.abs() < 0.05, "{weights:?}");
    for (exact, bounded) in exact.per_partition.iter().zip(&bounded.per_partition) {
        let off = bounded.keys as f64 / exact.keys as f64 - 1.0;
        assert!(off.abs() < 0.2, "{} of {}", bounded.keys, exact.keys);
    }
    Ok(())
}

#[test]
fn keys_of_any_length_stay_different() -> Outcome {
    let lengths = 1..80_usize;
    let keys = lengths.clone().flat_map(|length| {
        let long = "k".repeat(length);
        let other = format!("{}l", "k".repeat(length - 1));
        [long.clone(), other.clone(), other, long.clone(), long]
    });
    let report = lines(6, keys)?;
    assert_eq!(report.keys.keys, 2 * lengths.len() as u64);
    assert!(report.hot_keys.iter().all(|hot| hot.records == 3 && hot.key.to_text().ends_with('k')));
    Ok(())
}

/// With this many keys, about 18 pairs have the same first 32 bits of their digest.
#[test]
#[ignore = "is slow: `cargo xtask test --full` runs it"]
fn keys_with_half_a_digest_in_common_stay_different() -> Outcome {
    let report = lines(6, (0..400_000).map(|key| format!("customer{key:06}")))?;
    assert!(report.keys.keys_exact);
    assert_eq!(report.keys.keys, 400_000);
    Ok(())
}

#[test]
fn healthy_keys_have_no_advice() -> Outcome {
    let report = lines(6, (0..5_000).map(|turn| format!("user-{}", turn % 700)))?;
    assert_eq!(report.keys.key_health.len(), 7);
    for finding in &report.keys.key_health {
        assert_eq!(finding.state, KeyState::Fine, "{finding:?}");
    }
    Ok(())
}

#[test]
fn few_records_say_nothing_of_cardinality_evenness_and_stability() -> Outcome {
    let report = lines(6, ["a", "a", "b"].map(String::from))?;
    for aspect in [KeyAspect::Cardinality, KeyAspect::Evenness, KeyAspect::Stability] {
        assert_eq!(state(&report, aspect), Some(KeyState::CannotTell), "{aspect:?}");
    }
    Ok(())
}

#[test]
fn each_kind_of_bad_key_is_found() -> Outcome {
    let mut draw = drawn(5);
    let mut times = drawn(6);
    let uuids = |version: u64| {
        let mut draw = drawn(version);
        (0..500).map(move |_| uuid(draw(), draw(), version)).collect::<Vec<_>>()
    };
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
            (0..500).map(|_| format!("{:x}", draw())).collect(),
        ),
        (KeyAspect::Stability, "(version 1)", uuids(1)),
        (KeyAspect::Stability, "(version 6)", uuids(6)),
        (KeyAspect::Stability, "(version 7)", uuids(7)),
        (KeyAspect::Stability, "have only one record", uuids(4)),
        (
            KeyAspect::Stability,
            "are timestamps",
            (0..500).map(|i| (1_764_460_800 + i / 9).to_string()).collect(),
        ),
        (
            KeyAspect::Stability,
            "are timestamps",
            (0..500).map(|_| (1_764_460_800_000 + times() % 99_999).to_string()).collect(),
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
    for (aspect, words, keys) in cases {
        let report = lines(6, keys)?;
        assert_eq!(state(&report, aspect), Some(KeyState::Poor), "{aspect:?}, {words}");
        let verdict = verdict(&report, aspect);
        assert!(verdict.contains(words), "{verdict:?} must have {words:?}");
    }
    Ok(())
}

#[test]
fn keys_made_from_the_time_that_come_again_are_fine() -> Outcome {
    let mut draw = drawn(7);
    let ids: Vec<_> = (0..100).map(|_| uuid(draw(), draw(), 7)).collect();
    let report = lines(6, ids.iter().cycle().take(5_000).cloned())?;
    assert_eq!(state(&report, KeyAspect::Stability), Some(KeyState::Fine));
    assert!(verdict(&report, KeyAspect::Stability).contains("UUIDs (version 7)"));
    // Numbers of ten digits that are no times.
    let numbers =
        lines(6, (0..2_000).map(|_| (1_000_000_000 + draw() % 8_999_999_999).to_string()))?;
    assert!(verdict(&numbers, KeyAspect::Stability).contains("have only one record"));
    Ok(())
}

#[test]
fn text_and_numbers_in_bytes_are_two_encodings() -> Outcome {
    let hex = |key: String| key.bytes().map(|byte| format!("{byte:02x}")).collect::<String>();
    let of = |keys: Vec<String>| -> Outcome<Spread> {
        let count = PartitionCount::try_from(6)?;
        let mut spread = SpreadCounter::new(&resolve("java")?, count, SimulatedAssigner::Apart, 0)?;
        let fields =
            ReadOptions { key_format: copartition::key::KeyFormat::Hex, ..ReadOptions::default() };
        let input = Box::new(std::io::Cursor::new(keys.join("\n")));
        spread.read_source(open(InputFormat::Lines, "in", input, &fields)?.as_mut())?;
        Ok(spread.to_result(0, &KeyDisplay::default()))
    };
    let text = || (0..400).map(|i| hex(format!("user-{i}")));
    let longs = || (0..400).map(|i| format!("{:016x}", i * 77));
    let framed = || (0..400).map(|i| format!("00000000{:02x}{}", i % 3, hex(format!("k{i}"))));
    for (keys, mixed) in [
        (text().collect(), false),
        (longs().collect(), false),
        (framed().collect(), false),
        (text().chain(longs()).collect(), true),
        (text().chain(framed()).collect(), true),
        // A single different key does not count as a second encoding.
        (text().chain(longs().take(1)).collect::<Vec<_>>(), false),
    ] {
        let report = of(keys)?;
        let expected = if mixed { KeyState::Poor } else { KeyState::Fine };
        let verdict = verdict(&report, KeyAspect::Encoding);
        assert_eq!(state(&report, KeyAspect::Encoding), Some(expected), "{verdict}");
    }
    let verdict_of = |keys: Vec<String>| -> Outcome<String> {
        Ok(verdict(&of(keys)?, KeyAspect::Encoding).to_string())
    };
    assert_eq!(verdict_of(longs().collect())?, "the keys are binary numbers or UUIDs");
    assert_eq!(
        verdict_of(framed().collect())?,
        "the keys are binary data with a schema id (Avro, Protobuf or JSON Schema)"
    );
    Ok(())
}

#[test]
fn no_sentence_holds_a_key() -> Outcome {
    let keys = (0..3_000).map(|turn| format!("secret-{}", turn % 7));
    let report = lines(6, keys)?;
    let told = told(&report);
    let (_, statistics) = told.split_once("\nStatistics\n").ok_or("no statistics")?;
    let findings =
        report.keys.key_health.iter().flat_map(|it| [Some(&*it.verdict), it.advice.as_deref()]);
    let sentences: Vec<_> = findings.flatten().chain([statistics]).collect();
    assert!(sentences.len() > 8);
    assert!(sentences.iter().all(|sentence| !sentence.contains("secret")), "{sentences:?}");
    Ok(())
}
