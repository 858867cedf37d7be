//! Tests the counting in `spread`, which reports how records and keys are distributed over the
//! partitions. `spread_reasons.rs` tests how `spread` explains an uneven distribution.
//!
//! A record is *unassigned* if its key does not determine its partition, such as a null key in
//! Java. A [`SimulatedAssigner`] imitates how a producer distributes those records, except that
//! `Apart` counts them on no partition. A *weight* is the number of records that one input row
//! stands for.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU64;

use copartition::{PartitionCount, resolve};
use copartition_analysis::limits::MAX_COUNTED_PARTITIONS;
use copartition_analysis::{KeyDisplay, SimulatedAssigner, Spread, SpreadCounter};
use copartition_input::{InputFormat, ReadOptions, open};

use crate::error_vectors::refused_null_key;

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// The path of an example CSV with the columns `origin,destination,count`.
const FLIGHTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../examples/data/flights.csv");

/// Runs `spread` on `input`, and lists the three hottest keys.
///
/// In CSV and NDJSON, the field `k` is the key, `p` the partition and `w` the weight.
fn compute_spread(
    partitioner: &str,
    partition_count: i32,
    assigner: SimulatedAssigner,
    format: InputFormat,
    input: &str,
) -> TestResult<Spread> {
    let mut counter = SpreadCounter::new(
        &resolve(partitioner)?,
        PartitionCount::try_from(partition_count)?,
        assigner,
        0,
    )?;
    let options = match format {
        InputFormat::Lines => ReadOptions::default(),
        _ => ReadOptions {
            key_field: Some("k".into()),
            partition_field: Some("p".into()),
            weight_field: Some("w".into()),
            ..ReadOptions::default()
        },
    };
    let input = Box::new(std::io::Cursor::new(input.to_string()));
    counter.read_source(open(format, "in", input, &options)?.as_mut())?;
    Ok(counter.to_result(3, &KeyDisplay::default()))
}

/// Returns the number of records on each partition.
fn records_per_partition(spread: &Spread) -> Vec<u64> {
    spread.per_partition.iter().map(|load| load.records).collect()
}

/// Returns the number of distinct keys on each partition.
fn keys_per_partition(spread: &Spread) -> Vec<u64> {
    spread.per_partition.iter().map(|load| load.keys).collect()
}

#[test]
fn keys_are_counted_where_java_puts_them() -> TestResult {
    let input = "user-1\nuser-2\nuser-3\nuser-4\nuser-5\nuser-6\nuser-3\n";
    let spread = compute_spread("java", 6, SimulatedAssigner::Apart, InputFormat::Lines, input)?;
    assert_eq!(records_per_partition(&spread), [0, 1, 2, 0, 1, 3]);
    assert_eq!(keys_per_partition(&spread), [0, 1, 2, 0, 1, 2]);
    assert_eq!(
        (spread.totals.rows, spread.totals.records, spread.totals.placed_records, spread.keys.keys),
        (7, 7, 7, 6)
    );
    assert_eq!((spread.totals.min, spread.totals.max), (0, 3));
    // The skew is the fullest partition's records divided by the mean.
    assert_eq!(spread.totals.skew, Some(3.0 / (7.0 / 6.0)));
    Ok(())
}

#[test]
fn hot_keys_are_sorted_by_record_count_and_then_by_bytes() -> TestResult {
    let input = "d\nb\nc\na\nc\nb\nz\nz\nz\n";
    let spread = compute_spread("java", 6, SimulatedAssigner::Apart, InputFormat::Lines, input)?;
    let hot: Vec<_> = spread
        .hot_keys
        .iter()
        .map(|hot| (hot.key.bytes().unwrap_or_default(), hot.records))
        .collect();
    assert_eq!(hot, [(b"z".as_slice(), 3), (b"b", 2), (b"c", 2)]);
    assert_eq!(spread.hot_keys.first().map(|hot| hot.share), Some(3.0 / 9.0));
    Ok(())
}

#[test]
fn explicit_partitions_and_weights_are_respected() -> TestResult {
    let input = "k,p,w\nuser-3,,10\nuser-3,0,4\nuser-3,5,1\nuser-3,0,2\n";
    let spread = compute_spread("java", 6, SimulatedAssigner::Apart, InputFormat::Csv, input)?;
    assert_eq!(records_per_partition(&spread), [6, 0, 0, 0, 0, 11]);
    assert_eq!(keys_per_partition(&spread), [1, 0, 0, 0, 0, 1]);
    assert_eq!(
        (
            spread.totals.rows,
            spread.totals.records,
            spread.totals.explicit_records,
            spread.keys.keys
        ),
        (4, 17, 7, 1)
    );
    assert_eq!(spread.hot_keys.first().map(|hot| hot.locations.clone()), Some(vec![0, 5]));
    Ok(())
}

#[test]
fn null_keys_stay_unassigned_or_are_assigned_round_robin() -> TestResult {
    let input = "{\"w\":7}\n{\"k\":null,\"w\":1}\n{\"k\":\"user-3\",\"w\":2}\n{\"w\":1,\"p\":2}\n";
    let apart = compute_spread("java", 6, SimulatedAssigner::Apart, InputFormat::Ndjson, input)?;
    assert_eq!(records_per_partition(&apart), [0, 0, 1, 0, 0, 2]);
    assert_eq!(
        (
            apart.totals.null_key_records,
            apart.totals.unassigned_records,
            apart.totals.assigned_records,
            apart.totals.placed_records
        ),
        (9, 8, 0, 3)
    );

    let round_robin =
        compute_spread("java", 6, SimulatedAssigner::RoundRobin, InputFormat::Ndjson, input)?;
    assert_eq!(records_per_partition(&round_robin), [2, 2, 2, 1, 1, 3]);
    assert_eq!(
        (
            round_robin.totals.null_key_records,
            round_robin.totals.unassigned_records,
            round_robin.totals.assigned_records,
            round_robin.totals.placed_records
        ),
        (9, 0, 8, 11)
    );
    Ok(())
}

#[test]
fn an_empty_key_goes_where_its_client_puts_it() -> TestResult {
    let java = compute_spread("java", 12, SimulatedAssigner::Apart, InputFormat::Lines, "\n\n")?;
    assert_eq!(
        (java.per_partition.get(9).map(|load| load.records), java.totals.empty_key_records),
        (Some(2), 2)
    );
    assert_eq!((java.totals.unassigned_records, java.totals.null_key_records), (0, 0));

    let librdkafka =
        compute_spread("librdkafka", 12, SimulatedAssigner::Apart, InputFormat::Lines, "\n\n")?;
    assert_eq!(
        (
            librdkafka.totals.unassigned_records,
            librdkafka.totals.empty_key_records,
            librdkafka.totals.skew
        ),
        (2, 2, None)
    );
    Ok(())
}

#[test]
fn keys_that_a_partitioner_ignores_are_unassigned_and_still_counted() -> TestResult {
    let spread = compute_spread(
        "kafka-go",
        3,
        SimulatedAssigner::RoundRobin,
        InputFormat::Lines,
        "a\na\na\nb\n",
    )?;
    assert_eq!(records_per_partition(&spread), [2, 1, 1]);
    assert_eq!(
        (spread.totals.assigned_records, spread.keys.keys, keys_per_partition(&spread)),
        (4, 2, vec![0, 0, 0])
    );
    assert_eq!(spread.hot_keys.first().map(|hot| hot.locations.clone()), Some(vec![]));
    Ok(())
}

#[test]
fn a_record_that_the_client_refuses_is_an_error_unless_its_partition_is_explicit() -> TestResult {
    let with_partition = "{\"k\":\"a\",\"w\":1}\n{\"w\":1,\"p\":0}\n";
    compute_spread(
        "pykafka:hashing",
        3,
        SimulatedAssigner::Apart,
        InputFormat::Ndjson,
        with_partition,
    )?;

    let without_partition = "{\"k\":\"a\",\"w\":1}\n\n{\"w\":1}\n";
    let refused = compute_spread(
        "pykafka:hashing",
        3,
        SimulatedAssigner::Apart,
        InputFormat::Ndjson,
        without_partition,
    );
    assert_eq!(
        refused.err().map(|error| error.to_string()),
        Some(format!("in:3: {}", refused_null_key()?))
    );
    Ok(())
}

#[test]
fn a_partition_outside_the_count_is_an_error_with_its_line() {
    let outside = compute_spread(
        "java",
        6,
        SimulatedAssigner::Apart,
        InputFormat::Csv,
        "k,p,w\na,5,1\na,6,1\n",
    );
    assert_eq!(
        outside.err().map(|error| error.to_string()),
        Some("in:3: partition must be an integer below 6 (the partition count), got 6".into())
    );
}

#[test]
fn weights_that_overflow_are_an_error() {
    let input = format!("k,p,w\na,0,{}\na,0,1\n", u64::MAX);
    let overflow = compute_spread("java", 6, SimulatedAssigner::Apart, InputFormat::Csv, &input);
    assert_eq!(
        overflow.err().map(|error| error.to_string()),
        Some("in:3: records must add up to less than 2^64".into())
    );
}

#[test]
fn more_partitions_than_can_be_counted_are_an_error() -> TestResult {
    let java = &resolve("java")?;
    let max_count = PartitionCount::try_from(i64::from(MAX_COUNTED_PARTITIONS))?;
    assert!(SpreadCounter::new(java, max_count, SimulatedAssigner::Apart, 0).is_ok());

    let too_many =
        SpreadCounter::new(java, PartitionCount::try_from(i32::MAX)?, SimulatedAssigner::Apart, 0);
    assert_eq!(
        too_many.err().map(|error| error.to_string()),
        Some(
            "the partition count must be at most 1048576 to count records per partition, got \
             2147483647"
                .into()
        )
    );
    Ok(())
}

/// Computes the expected counts independently of the input crate, by splitting lines at commas.
#[test]
fn the_flights_example_matches_an_independent_count() -> TestResult {
    let java = &resolve("java")?;
    let partition_count = PartitionCount::try_from(12)?;
    let mut expected: BTreeMap<u32, (u64, BTreeSet<&str>)> = BTreeMap::new();
    let text = std::fs::read_to_string(FLIGHTS)?;
    for line in text.lines().skip(1) {
        let mut fields = line.split(',');
        let origin = fields.next().ok_or("no origin")?;
        let count: u64 = fields.nth(1).ok_or("no count")?.parse()?;
        let partition = java
            .partitioner
            .partition(Some(origin.as_bytes()), partition_count)?
            .ok_or("unassigned")?;
        let (records, keys) = expected.entry(partition).or_default();
        *records += count;
        keys.insert(origin);
    }

    let options = ReadOptions {
        key_field: Some("origin".into()),
        weight_field: Some("count".into()),
        ..ReadOptions::default()
    };
    let mut counter = SpreadCounter::new(java, partition_count, SimulatedAssigner::Apart, 0)?;
    let input = Box::new(std::fs::File::open(FLIGHTS)?);
    counter.read_source(open(InputFormat::Csv, "flights.csv", input, &options)?.as_mut())?;
    let spread = counter.to_result(1, &KeyDisplay::default());

    // The expected totals come from this command:
    // awk -F, 'NR > 1 { n++; s += $3 } END { print n, s }' examples/data/flights.csv
    assert_eq!((spread.totals.rows, spread.totals.records), (5366, FLIGHTS_TOTAL));
    let counted = spread.per_partition.iter().map(|load| (load.records, load.keys));
    let expected = (0..12).map(|partition| {
        expected.get(&partition).map_or((0, 0), |(records, keys)| (*records, keys.len() as u64))
    });
    assert!(counted.eq(expected));
    Ok(())
}

/// The sum of the `count` column in [`FLIGHTS`].
const FLIGHTS_TOTAL: u64 = 7009728;

/// Returns the partition that `assigner` chooses for each of `keys`, where `None` is a null key.
///
/// The partitioner ignores keys, so every record goes to the assigner. The counter only exposes
/// totals, so this adds one record at a time and looks at which partition's count grew.
fn assigned_partitions(
    partition_count: i32,
    assigner: SimulatedAssigner,
    seed: u64,
    keys: &[Option<String>],
) -> TestResult<Vec<u32>> {
    let partitioner = &resolve("kafka-go:round_robin")?;
    let mut counter = SpreadCounter::new(
        partitioner,
        PartitionCount::try_from(partition_count)?,
        assigner,
        seed,
    )?;
    let options = ReadOptions { null_token: Some(b"NULL".to_vec()), ..ReadOptions::default() };

    let mut before = records_per_partition(&counter.to_result(0, &KeyDisplay::default()));
    let mut partitions = Vec::new();
    for key in keys {
        let line = key.as_deref().unwrap_or("NULL").to_string() + "\n";
        let input = Box::new(std::io::Cursor::new(line));
        counter.read_source(open(InputFormat::Lines, "in", input, &options)?.as_mut())?;
        let after = records_per_partition(&counter.to_result(0, &KeyDisplay::default()));
        let gained = after.iter().zip(&before).position(|(after, before)| after > before);
        partitions.push(gained.ok_or("no partition gained")? as u32);
        before = after;
    }

    assert_eq!(before.iter().sum::<u64>(), keys.len() as u64);
    Ok(partitions)
}

/// Returns the length of each run of consecutive records on the same partition.
fn run_lengths(partitions: &[u32]) -> Vec<usize> {
    partitions.chunk_by(|one, next| one == next).map(<[u32]>::len).collect()
}

/// Returns an assigner that switches partition after every `records_per_batch` records.
fn sticky(records_per_batch: u64) -> TestResult<SimulatedAssigner> {
    let records_per_batch = NonZeroU64::new(records_per_batch).ok_or("a batch of no records")?;
    Ok(SimulatedAssigner::Sticky { records_per_batch })
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn the_sticky_assigner_switches_partition_after_every_batch() -> TestResult {
    for (partition_count, batch_size) in [(2, 3), (3, 1), (7, 10), (12, 4)] {
        let partitions = assigned_partitions(
            partition_count,
            sticky(batch_size as u64)?,
            5,
            &vec![None; batch_size * 240],
        )?;
        assert_eq!(
            run_lengths(&partitions),
            vec![batch_size; 240],
            "{partition_count} partitions, {batch_size} a batch"
        );
        let used: BTreeSet<u32> = partitions.into_iter().collect();
        assert!(used.into_iter().eq(0..partition_count as u32), "{partition_count} partitions");
    }

    let single_partition = assigned_partitions(1, sticky(3)?, 5, &vec![None; 10])?;
    assert_eq!(single_partition, [0; 10]);
    Ok(())
}

/// Java's built-in assigner draws a new partition once it has written enough bytes to the current
/// one. The test adds up the bytes itself to find the records after which a draw happens.
#[test]
fn the_built_in_assigner_switches_partition_only_at_its_byte_threshold() -> TestResult {
    const THRESHOLD_BYTES: u64 = 200;
    let keys: Vec<_> =
        (0..600_usize).map(|i| (i % 5 > 0).then(|| "k".repeat(i * i % 41))).collect();
    let partitions = assigned_partitions(6, SimulatedAssigner::BuiltIn { bytes: 200 }, 5, &keys)?;

    let (mut bytes, mut draws, mut changes) = (0, 0, 0);
    let consecutive_partitions = partitions.iter().zip(partitions.iter().skip(1));
    for (key, (current, next)) in keys.iter().zip(consecutive_partitions) {
        bytes += u64::from(SimulatedAssigner::RECORD_OVERHEAD_BYTES)
            + key.as_ref().map_or(0, String::len) as u64;
        let may_change = bytes >= THRESHOLD_BYTES;
        if may_change {
            (bytes, draws) = (0, draws + 1);
        }
        assert!(may_change || current == next);
        changes += u32::from(current != next);
    }

    // One draw in six gives the same partition again.
    assert!(draws > 60 && changes > draws / 2 && changes < draws, "{changes} of {draws}");
    Ok(())
}

#[test]
fn the_built_in_assigner_makes_equal_batches_from_equal_records() -> TestResult {
    let bytes = 10 * SimulatedAssigner::RECORD_OVERHEAD_BYTES;
    let partitions =
        assigned_partitions(5, SimulatedAssigner::BuiltIn { bytes }, 5, &vec![None; 600])?;
    assert!(run_lengths(&partitions).iter().all(|run| run.is_multiple_of(10)));

    // With a threshold one byte higher, each batch needs one more record.
    let partitions = assigned_partitions(
        5,
        SimulatedAssigner::BuiltIn { bytes: bytes + 1 },
        5,
        &vec![None; 660],
    )?;
    assert!(run_lengths(&partitions).iter().all(|run| run.is_multiple_of(11)));
    Ok(())
}

#[test]
fn a_weighted_row_is_assigned_like_that_many_single_records() -> TestResult {
    let assigners = [
        SimulatedAssigner::RoundRobin,
        sticky(10)?,
        sticky(1)?,
        SimulatedAssigner::BuiltIn { bytes: 100 },
    ];
    for assigner in assigners {
        let count_records = |input: &str| {
            compute_spread("kafka-go:round_robin", 7, assigner, InputFormat::Csv, input)
                .map(|spread| records_per_partition(&spread))
        };
        let one_by_one = format!("k,p,w\n{}", ",,1\n".repeat(1000));
        assert_eq!(
            count_records("k,p,w\n,,3\n,,0\n,,995\n,,2\n")?,
            count_records(&one_by_one)?,
            "{assigner}"
        );
    }
    Ok(())
}

#[test]
fn a_huge_weight_is_assigned_in_one_step_and_evenly() -> TestResult {
    // Assigning 2^63 records one by one would never finish, so the test needs no explicit timeout.
    let assigners = [
        SimulatedAssigner::RoundRobin,
        sticky(1)?,
        sticky(1000)?,
        SimulatedAssigner::BuiltIn { bytes: 1 },
    ];
    for assigner in assigners {
        let input = format!("k,p,w\n,,5\n,,{}\n,,3\n", 1_u64 << 63);
        let spread =
            compute_spread("kafka-go:round_robin", 12, assigner, InputFormat::Csv, &input)?;
        assert_eq!(spread.totals.placed_records, (1 << 63) + 8, "{assigner}");
        assert_eq!(
            records_per_partition(&spread).iter().sum::<u64>(),
            spread.totals.placed_records,
            "{assigner}"
        );
        assert!(
            spread.totals.skew.is_some_and(|skew| skew < 1.000_1),
            "{assigner}: {:?}",
            spread.totals.skew
        );
    }

    // If one batch can hold all records, they all go to one partition.
    let spread = compute_spread(
        "kafka-go:round_robin",
        12,
        sticky(u64::MAX)?,
        InputFormat::Csv,
        "k,p,w\n,,9\n",
    )?;
    assert_eq!(spread.totals.max, 9);
    Ok(())
}

#[test]
fn the_seed_determines_the_assigned_partitions() -> TestResult {
    for assigner in [sticky(3)?, SimulatedAssigner::BuiltIn { bytes: 21 }] {
        let partitions = |seed| assigned_partitions(9, assigner, seed, &vec![None; 120]);
        assert_eq!(partitions(0)?, partitions(0)?);
        assert_ne!(partitions(0)?, partitions(1)?);
    }
    Ok(())
}

#[test]
fn valid_assigner_names_round_trip_and_invalid_ones_are_rejected() {
    for text in
        ["apart", "round-robin", "sticky:1", "sticky:18446744073709551615", "builtin:1073741823"]
    {
        let parsed: Result<SimulatedAssigner, _> = text.parse();
        assert_eq!(parsed.map(|assigner| assigner.to_string()), Ok(text.into()));
    }

    for text in
        ["", "sticky", "sticky:", "sticky:0", "sticky:+1", "sticky:-1", "builtin:0", "apart:1"]
            .into_iter()
            .chain(["builtin:1073741824", "builtin:1.5", "round_robin", "Sticky:1"])
    {
        assert!(text.parse::<SimulatedAssigner>().is_err(), "{text}");
    }
}
