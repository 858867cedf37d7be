//! Tests topics that a custom partitioner wrote, such as `id % partition_count`. `identify` must
//! describe the formula if it can, and must not attribute the topic to a client that fits by
//! accident.
//!
//! The verdict `ByHand` means that a custom formula explains the keys and no client does. `One` and
//! `Several` say how many rules explain every key, and `None` that nothing fits.

use copartition::{PartitionCount, Rule};
use copartition_analysis::Verdict;
use fastrand::Rng;

use super::{TestResult, find_rule, identify_keys};

/// Returns the key of the record with this index.
type MakeKey = fn(u32, &mut Rng) -> String;
/// Returns the partition of a record, from its key, its index and the partition count.
type Partition = fn(&str, u32, PartitionCount) -> u32;

/// A topic, and the result that `identify` must give for it.
struct Case {
    make_key: MakeKey,
    key_count: u32,
    partition_count: u32,
    partition: Partition,
    verdict: Verdict,
    /// Text that the result's sentence must contain.
    phrase: &'static str,
}

fn id(index: u32, _: &mut Rng) -> String {
    index.to_string()
}

fn random_digits(_: u32, rng: &mut Rng) -> String {
    rng.u32(10_000_000..100_000_000).to_string()
}

/// Returns consecutive dates, in a calendar of twelve months with 28 days each.
fn date(index: u32, _: &mut Rng) -> String {
    format!("{}-{:02}-{:02}", 2020 + index / 336, index / 28 % 12 + 1, index % 28 + 1)
}

fn tenant_order(index: u32, _: &mut Rng) -> String {
    format!("tenant-{}:{index}", index % 40)
}

fn path(index: u32, _: &mut Rng) -> String {
    format!("/eu/store-{}/order/{index}", index % 40)
}

fn round_robin(_: &str, index: u32, partition_count: PartitionCount) -> u32 {
    index % partition_count.get()
}

/// Returns the partition that Java's rule gives `text`, or 0 if there is no text.
fn java_partition(text: Option<&str>, partition_count: PartitionCount) -> u32 {
    match (Rule::named("murmur2"), text) {
        (Some(rule), Some(text)) => rule.partition(text.as_bytes(), partition_count),
        _ => 0,
    }
}

/// Hashes only the text before `/order`.
fn by_order_parent(key: &str, _: u32, partition_count: PartitionCount) -> u32 {
    java_partition(key.split_once("/order").map(|(parent, _)| parent), partition_count)
}

const CASES: &[Case] = &[
    // Modulo 3, an integer equals the sum of its digits, and Java's `String.hashCode` follows that
    // sum. So both a client and a formula fit.
    Case {
        make_key: id,
        key_count: 300,
        partition_count: 3,
        partition: round_robin,
        verdict: Verdict::Several,
        phrase: "or a custom partitioner for all 300 keys; the number",
    },
    Case {
        make_key: id,
        key_count: 300,
        partition_count: 6,
        partition: |_, index, count| (index + 5) % count.get(),
        verdict: Verdict::ByHand,
        phrase: "(the number in the key - 1) % 6",
    },
    Case {
        make_key: |index, _| format!("u{index}"),
        key_count: 60,
        partition_count: 6,
        partition: round_robin,
        verdict: Verdict::ByHand,
        phrase: "the number in the key % 6",
    },
    Case {
        make_key: date,
        key_count: 300,
        partition_count: 6,
        partition: |key, _, count| key.bytes().map(u32::from).sum::<u32>() % count.get(),
        verdict: Verdict::ByHand,
        phrase: "the sum of the key's bytes % 6",
    },
    Case {
        make_key: tenant_order,
        key_count: 300,
        partition_count: 6,
        partition: |key, _, count| java_partition(key.split(':').next(), count),
        verdict: Verdict::One,
        phrase: "java+before=:",
    },
    Case {
        make_key: path,
        key_count: 300,
        partition_count: 6,
        partition: by_order_parent,
        verdict: Verdict::ByHand,
        phrase: "murmur2 of the key before its `/` number 3",
    },
    Case {
        make_key: |id, _| format!("/eu/store-{}/shelf-{}/order/{id}", id % 40, id % 3),
        key_count: 300,
        partition_count: 6,
        partition: by_order_parent,
        verdict: Verdict::ByHand,
        phrase: "murmur2 of the key before its `/` number 4",
    },
    Case {
        make_key: |id, _| format!("DE{:02}{:08}{id:010}", id % 97, 10_010_010 + id % 40),
        key_count: 300,
        partition_count: 6,
        partition: |key, _, count| java_partition(key.get(..12), count),
        verdict: Verdict::ByHand,
        phrase: "murmur2 of the key's first 12 bytes",
    },
    Case {
        make_key: random_digits,
        key_count: 300,
        partition_count: 6,
        partition: round_robin,
        verdict: Verdict::RoundRobin,
        phrase: "each partition in turn",
    },
    // A windowed rule could also put these keys on one partition: it removes eight or sixteen bytes
    // as timestamps, which leaves nothing to hash.
    Case {
        make_key: random_digits,
        key_count: 250,
        partition_count: 3,
        partition: |_, _, _| 0,
        verdict: Verdict::Constant,
        phrase: "all 250 keys are on partition 0",
    },
    Case {
        make_key: |index, rng| random_digits(index, rng) + &random_digits(index, rng),
        key_count: 250,
        partition_count: 3,
        partition: |_, _, _| 0,
        verdict: Verdict::Constant,
        phrase: "all 250 keys are on partition 0",
    },
    Case {
        make_key: random_digits,
        key_count: 300,
        partition_count: 6,
        partition: |_, index, count| (index * index / 7 + index / 3) % count.get(),
        verdict: Verdict::None,
        phrase: "no known partitioner",
    },
];

#[test]
fn each_custom_partitioner_gets_its_verdict_and_description() -> TestResult {
    let mut rng = Rng::with_seed(1);
    for Case { make_key, key_count, partition_count, partition, verdict, phrase } in CASES {
        let count = PartitionCount::try_from(i64::from(*partition_count))?;
        let records = (0..*key_count).map(|index| {
            let key = make_key(index, &mut rng);
            let partition = partition(&key, index, count);
            (key, partition)
        });
        let identified = identify_keys(*partition_count, records)?;

        assert_eq!(identified.verdict, *verdict, "{phrase}: {}", identified.sentence);
        assert!(identified.sentence.contains(phrase), "{phrase}: {}", identified.sentence);

        let names_a_rule = matches!(verdict, Verdict::One | Verdict::Several);
        assert_eq!(identified.components.is_empty(), !names_a_rule, "{phrase}");
    }
    Ok(())
}

/// A simple formula may depend only on bytes that all keys share. For example, `h = 10 * h + byte`
/// modulo 2 depends only on the last byte, and so does the remainder of a number.
#[test]
fn keys_on_one_partition_are_no_evidence_for_a_formula() -> TestResult {
    let key_shapes: [MakeKey; 3] = [
        |_, rng| format!("{:08x}-k", rng.u32(..)),
        |index, _| format!("user{index}@example.com"),
        |index, _| format!("{}000", 1_700_000_000 + index),
    ];
    let mut rng = Rng::with_seed(1);
    for make_key in key_shapes {
        for (partition_count, partition) in [(2, 0), (2, 1), (4, 3), (10, 7), (31, 14)] {
            let keys: Vec<_> =
                (0..300).map(|index| (make_key(index, &mut rng), partition)).collect();
            let identified = identify_keys(partition_count, keys)?;
            assert_eq!(identified.verdict, Verdict::Constant, "{}", identified.sentence);
            assert!(identified.custom_formula.is_none());
        }
    }
    Ok(())
}

/// A dump of one partition has such keys. Murmur2 mixes well, so its fit is no coincidence.
#[test]
fn murmur2_of_a_key_part_is_named_even_if_all_keys_are_on_one_partition() -> TestResult {
    let count = PartitionCount::try_from(6)?;
    let keys = (0..600)
        .map(|id| format!("DE{:02}{:08}{id:010}", id % 97, 10_010_010 + id % 40))
        .filter(|key| java_partition(key.get(..12), count) == 3);
    let identified = identify_keys(6, keys.map(|key| (key, 3)))?;
    assert_eq!(identified.custom_formula.and_then(|formula| formula.rule), Some("murmur2"));
    Ok(())
}

/// With too few keys, the result says how many keys would reveal two partitioners. That estimate
/// must suffice, which depends on `SAFETY_FACTOR` and `MAX_SAMPLE_SIZE` in `src/inference`.
#[test]
fn two_partitioners_are_found_with_the_number_of_keys_that_the_result_asks_for() -> TestResult {
    let (kafkajs, librdkafka) = (find_rule("kafkajs-legacy")?, find_rule("crc32")?);
    for (partition_count, few_keys, enough_keys) in
        [(2, 40, 240), (3, 40, 140), (6, 12, 80), (50, 5, 30)]
    {
        let count = PartitionCount::try_from(i64::from(partition_count))?;
        let identify_halves = |key_count: u32| {
            let records = (0..key_count).map(|index| {
                let key = format!("user-{index}");
                let rule = if index % 2 == 0 { kafkajs } else { librdkafka };
                let partition = rule.partition(key.as_bytes(), count);
                (key, partition)
            });
            identify_keys(partition_count, records)
        };
        let too_few = identify_halves(few_keys)?;
        assert_eq!(too_few.verdict, Verdict::None, "{}", too_few.sentence);

        let estimate = format!("about {enough_keys} keys are needed to identify them");
        assert!(too_few.sentence.contains(&estimate), "{}", too_few.sentence);

        let found = identify_halves(enough_keys)?;
        assert_eq!(
            (found.verdict, found.components.len()),
            (Verdict::Mixture, 2),
            "{}",
            found.sentence
        );
    }
    Ok(())
}
