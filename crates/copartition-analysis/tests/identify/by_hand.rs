//! Partitioners that people write themselves, and topics for which `identify` once named a client
//! that had not written them.

use copartition::{PartitionCount, Rule};
use copartition_analysis::Verdict;
use fastrand::Rng;

use super::{Outcome, identified, rule};

type Key = fn(u32, &mut Rng) -> String;
type Place = fn(&str, u32, PartitionCount) -> u32;

fn id(i: u32, _: &mut Rng) -> String {
    i.to_string()
}

fn random_digits(_: u32, rng: &mut Rng) -> String {
    rng.u32(10_000_000..100_000_000).to_string()
}

fn date(i: u32, _: &mut Rng) -> String {
    format!("{}-{:02}-{:02}", 2020 + i / 336, i / 28 % 12 + 1, i % 28 + 1)
}

fn order_of_a_tenant(i: u32, _: &mut Rng) -> String {
    format!("tenant-{}:{i}", i % 40)
}

fn path(i: u32, _: &mut Rng) -> String {
    format!("/eu/store-{}/order/{i}", i % 40)
}

fn in_turn(_: &str, i: u32, n: PartitionCount) -> u32 {
    i % n.get()
}

fn java(bytes: Option<&str>, n: PartitionCount) -> u32 {
    let java = Rule::named("murmur2").zip(bytes);
    java.map_or(0, |(java, bytes)| java.partition(bytes.as_bytes(), n))
}

/// Keys, how many, the partition count, the placement, and what the answer says.
const CASES: &[(Key, u32, u32, Place, Verdict, &str)] = &[
    // The remainder by 3 is that of the sum of the digits, which Java's String.hashCode follows.
    (id, 300, 3, in_turn, Verdict::Several, "or by code of your own, all 300 keys; the number"),
    (id, 300, 6, |_, i, n| (i + 5) % n.get(), Verdict::ByHand, "(the number in the key - 1) % 6"),
    (|i, _| format!("u{i}"), 60, 6, in_turn, Verdict::ByHand, "the number in the key % 6"),
    (
        date,
        300,
        6,
        |key, _, n| key.bytes().map(u32::from).sum::<u32>() % n.get(),
        Verdict::ByHand,
        "the sum of the key's bytes % 6",
    ),
    (
        order_of_a_tenant,
        300,
        6,
        |key, _, n| java(key.split(':').next(), n),
        Verdict::One,
        "java+before=:",
    ),
    (
        path,
        300,
        6,
        |key, _, n| java(key.find("/order").and_then(|at| key.get(..at)), n),
        Verdict::ByHand,
        "murmur2 of the key before its `/` number 3",
    ),
    (
        |i, _| format!("/eu/store-{}/shelf-{}/order/{i}", i % 40, i % 3),
        300,
        6,
        |key, _, n| java(key.find("/order").and_then(|at| key.get(..at)), n),
        Verdict::ByHand,
        "murmur2 of the key before its `/` number 4",
    ),
    (
        |i, _| format!("DE{:02}{:08}{i:010}", i % 97, 10_010_010 + i % 40),
        300,
        6,
        |key, _, n| java(key.get(..12), n),
        Verdict::ByHand,
        "murmur2 of the key's first 12 bytes",
    ),
    (random_digits, 300, 6, in_turn, Verdict::RoundRobin, "one partition after the other"),
    // This was once read as a windowed key: eight bytes were removed as its time, so that nothing
    // was left to hash.
    (random_digits, 250, 3, |_, _, _| 0, Verdict::Constant, "all 250 keys are on partition 0"),
    (
        |i, rng| random_digits(i, rng) + &random_digits(i, rng),
        250,
        3,
        |_, _, _| 0,
        Verdict::Constant,
        "all 250 keys are on partition 0",
    ),
    (
        random_digits,
        300,
        6,
        |_, i, n| (i * i / 7 + i / 3) % n.get(),
        Verdict::None,
        "no known partitioner",
    ),
];

#[test]
fn custom_code_is_reported_and_no_client_named() -> Outcome {
    let mut rng = Rng::with_seed(1);
    for (key, keys, n, place, verdict, words) in CASES {
        let count = PartitionCount::try_from(i64::from(*n))?;
        let placed = (0..*keys).map(|i| {
            let key = key(i, &mut rng);
            let partition = place(&key, i, count);
            (key, partition)
        });
        let identified = identified(*n, placed)?;
        assert_eq!(identified.verdict, *verdict, "{words}: {}", identified.sentence);
        assert!(identified.sentence.contains(words), "{words}: {}", identified.sentence);
        assert_eq!(
            identified.parts.is_empty(),
            !matches!(verdict, Verdict::One | Verdict::Several),
            "{words}"
        );
    }
    Ok(())
}

/// `SAFETY_FACTOR` and `MAX_SAMPLE_SIZE`.
#[test]
fn two_halves_are_found_with_as_many_keys_as_the_answer_wants() -> Outcome {
    let (kafkajs, librdkafka) = (rule("kafkajs-legacy")?, rule("crc32")?);
    for (n, few, enough) in [(2, 40, 240), (3, 40, 140), (6, 12, 80), (50, 5, 30)] {
        let count = PartitionCount::try_from(i64::from(n))?;
        let halves = |keys: u32| {
            let placed = (0..keys).map(|i| {
                let key = format!("user-{i}");
                let by = if i % 2 == 0 { kafkajs } else { librdkafka };
                let partition = by.partition(key.as_bytes(), count);
                (key, partition)
            });
            identified(n, placed)
        };
        let too_few = halves(few)?;
        assert_eq!(too_few.verdict, Verdict::None, "{}", too_few.sentence);
        let wanted = format!("it takes about {enough} keys to name them");
        assert!(too_few.sentence.contains(&wanted), "{}", too_few.sentence);
        let found = halves(enough)?;
        assert_eq!((found.verdict, found.parts.len()), (Verdict::Mixture, 2), "{}", found.sentence);
    }
    Ok(())
}
