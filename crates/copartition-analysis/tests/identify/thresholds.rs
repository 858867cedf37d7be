//! Tests the topics that constrain the thresholds of `identify`.
//!
//! The constants that the tests' doc comments name are in `src/inference`. Most tests have a topic
//! on each side of the threshold, so they fail if it is raised or lowered much.
//!
//! The verdict `TooFew` means that a rule may fit by chance, and `None` that no rule is accepted.
//! `Mixture` means that no single rule explains all records.

use copartition::PartitionCount;
use copartition_analysis::{Identification, Verdict, identify};
use fastrand::Rng;

use super::{TestResult, component_rules, find_rule, identify_keys, random_topic};

/// Constrains `MAX_P_VALUE`, the largest probability of coincidence at which a client is named.
#[test]
fn a_common_client_needs_five_keys_with_six_partitions() -> TestResult {
    let (mut rng, crc32) = (Rng::with_seed(1), find_rule("crc32")?);
    for (key_count, verdict) in [(4, Verdict::TooFew), (5, Verdict::One)] {
        let identified =
            identify(&random_topic(6, key_count, &mut rng, |key, partition_count, _| {
                crc32.partition(key, partition_count)
            })?);
        assert_eq!(identified.verdict, verdict, "{}", identified.sentence);
    }
    Ok(())
}

/// Constrains `MAX_RARE_P_VALUE`, the stricter limit for rarely used rules.
#[test]
fn five_keys_are_too_few_to_name_a_rare_client_but_six_are_enough() -> TestResult {
    let (legacy, partition_count) = (find_rule("kafkajs-legacy")?, PartitionCount::try_from(9)?);
    let key = |id: u32| format!("{{\"tenant\":{},\"id\":{id}}}", id % 7);
    let records = |first: u32, key_count: u32| {
        let ids = (first..).take(key_count as usize);
        ids.map(|index| (key(index), legacy.partition(key(index).as_bytes(), partition_count)))
            .collect::<Vec<_>>()
    };

    // Find five consecutive ids that the rule happens to put on the partitions 0 to 4.
    let looks_round_robin =
        |first: &u32| (0..).zip(records(*first, 5)).all(|(turn, (_, partition))| partition == turn);
    let first = (0..).find(looks_round_robin).ok_or("no five ids look like round robin")?;
    assert_eq!(identify_keys(9, records(first, 5))?.verdict, Verdict::TooFew);
    assert_ne!(identify_keys(9, records(first, 6))?.verdict, Verdict::TooFew);
    Ok(())
}

/// Constrains `MAX_COMPONENT_P_VALUE`, which also limits the verdict that keys are ignored.
#[test]
fn a_constant_partition_among_two_needs_more_than_twenty_keys() -> TestResult {
    let mut rng = Rng::with_seed(2);
    for (key_count, verdict) in [(20, Verdict::None), (22, Verdict::Constant)] {
        assert_eq!(identify(&random_topic(2, key_count, &mut rng, |_, _, _| 0)?).verdict, verdict);
    }
    Ok(())
}

/// Runs `identify` on 2,000 keys, of which the named rule placed about `percent` percent. The
/// others are on random partitions.
fn identify_partly_random(
    name: &str,
    percent: u32,
    partition_count: u32,
) -> TestResult<Identification> {
    let (mut rng, rule) = (Rng::with_seed(7), find_rule(name)?);
    Ok(identify(&random_topic(partition_count, 2_000, &mut rng, |key, partition_count, rng| {
        if rng.u32(0..100) < percent {
            rule.partition(key, partition_count)
        } else {
            rng.u32(0..partition_count.get())
        }
    })?))
}

/// Asserts that a rule is named if it placed `enough_percent` of the keys, and not if it placed
/// only `too_low_percent`.
fn assert_named_only_above(name: &str, enough_percent: u32, too_low_percent: u32) -> TestResult {
    let above = identify_partly_random(name, enough_percent, 12)?;
    assert_eq!(above.verdict, Verdict::Mixture, "{name}: {}", above.sentence);

    let below = identify_partly_random(name, too_low_percent, 12)?;
    assert_eq!(below.verdict, Verdict::None, "{name}: {}", below.sentence);
    Ok(())
}

/// Constrains `MAX_UNEXPLAINED_FRACTION`, the fraction of records that may stay unexplained.
#[test]
fn a_common_client_is_named_if_it_wrote_more_than_half() -> TestResult {
    assert_named_only_above("murmur2", 55, 45)
}

/// Constrains `MAX_UNEXPLAINED_FRACTION_IF_DOUBTFUL`, the stricter limit for rare rules.
#[test]
fn a_rare_client_is_named_if_less_than_a_fifth_is_unexplained() -> TestResult {
    assert_named_only_above("kafkajs-legacy", 85, 75)
}

/// Constrains `MAX_UNEXPLAINED_FRACTION_FOR_WEAK_HASH`, the limit for hashes that correlate with
/// the digits in a key.
#[test]
fn a_weak_hash_is_named_only_if_a_few_percent_are_unexplained() -> TestResult {
    assert_named_only_above("java-string-abs", 97, 92)
}

/// Fails if `MAX_CUSTOM_HASH_RATIO` is too high. Modulo 3, an integer equals the sum of its digits,
/// so a client with a weak hash fits `id % 3`.
#[test]
fn id_modulo_3_is_not_taken_for_a_client_even_with_a_few_misplaced_keys() -> TestResult {
    let records =
        (1_000..1_300).map(|index| (index.to_string(), (index + u32::from(index % 25 == 0)) % 3));
    let identified = identify_keys(3, records)?;
    assert!(identified.components.is_empty(), "{}", identified.sentence);
    Ok(())
}

/// Fails if `MAX_CUSTOM_HASH_RATIO` is too low. By accident, a custom hash explains nearly half as
/// many of these keys as the client does.
#[test]
fn a_rare_client_is_found_even_if_a_custom_hash_explains_some_of_its_keys() -> TestResult {
    let rules = [find_rule("kafkajs-legacy")?, find_rule("crc32")?];
    let two = PartitionCount::try_from(2)?;
    let records = (49_000..49_240).zip(rules.into_iter().cycle()).map(|(index, rule)| {
        let key = format!("user-{index}");
        let partition = rule.partition(key.as_bytes(), two);
        (key, partition)
    });
    let identified = identify_keys(2, records)?;
    assert_eq!(identified.components.len(), 2, "{}", identified.sentence);
    Ok(())
}

/// Java's hash of a byte array multiplies by 31, and 31 equals 10 modulo 7. So with 7 partitions
/// that hash follows `id % 7`, and could look like a client with an old partition count.
#[test]
fn a_remainder_with_a_smaller_count_is_not_a_client() -> TestResult {
    let records = |index: u32| (format!("2024/{index:05}"), index % 7);
    assert_eq!(identify_keys(8, (0..300).map(records))?.verdict, Verdict::None);
    Ok(())
}

/// Constrains `MAX_COMPONENTS` and `MAX_FINALISTS`, which limit the search for mixture components.
#[test]
fn two_clients_in_a_topic_that_grew_twice_are_six_components() -> TestResult {
    let mut rng = Rng::with_seed(3);
    let rules = [find_rule("murmur2")?, find_rule("crc32")?];
    let mut sent = 0;
    let observed = random_topic(25, 6_000, &mut rng, |key, partition_count, rng| {
        sent += 1;

        // About a third of the keys each are sent with 10, 16 and 25 partitions.
        let old_count = [10, 16].get(sent / 2_001).copied().and_then(PartitionCount::new);
        let rule = rng.choice(rules).unwrap_or(rules[0]);
        rule.partition(key, old_count.unwrap_or(partition_count))
    })?;
    let mut components = component_rules(&identify(&observed).components);
    components.sort_unstable();
    let expected = ["crc32", "murmur2"]
        .map(|rule| [10, 16, 25].map(|partition_count| (rule, partition_count)));
    assert_eq!(components, expected.concat());
    Ok(())
}

/// Constrains `MIN_ROUND_ROBIN_FRACTION`. One retry in 30 records is accepted, and one in 6 is not.
/// Eight records are too few, because they can alternate by accident.
#[test]
fn round_robin_is_found_despite_retries() -> TestResult {
    let mut rng = Rng::with_seed(4);
    let mut identify_with_retries = |key_count: u32, retry_interval: u32| {
        let records = (0..key_count).map(|index| {
            let partition =
                if index % retry_interval == retry_interval - 1 { index + 1 } else { index };
            (format!("{:08x}", rng.u32(..)), partition % 2)
        });
        identify_keys(2, records.collect::<Vec<_>>())
    };
    assert_eq!(identify_with_retries(300, 30)?.verdict, Verdict::RoundRobin);
    assert_ne!(identify_with_retries(300, 6)?.verdict, Verdict::RoundRobin);
    assert_ne!(identify_with_retries(8, 30)?.verdict, Verdict::RoundRobin);
    Ok(())
}

/// Constrains `MIN_SPLIT_KEYS` and `MIN_SCATTER_RATIO`. With two partitions, a producer that
/// ignores keys splits half of the keys that it sends twice.
#[test]
fn keys_are_reported_as_ignored_only_if_enough_repeated_keys_are_split() -> TestResult {
    let mut rng = Rng::with_seed(5);

    // Each case has the number of keys with two records, the number of those that are split, and
    // the expected verdict.
    let cases = [
        (300, 130, Verdict::KeysIgnored),
        (300, 100, Verdict::None),
        (3, 3, Verdict::KeysIgnored),
        (2, 2, Verdict::None),
    ];
    for (repeated_keys, split_keys, expected) in cases {
        let mut records = Vec::new();
        for index in 0..300 {
            let key = format!("{:08x}", rng.u32(..));
            let partition = rng.u32(0..2);
            records.push((key.clone(), partition));
            if index < repeated_keys {
                let second_partition = if index < split_keys { 1 - partition } else { partition };
                records.push((key, second_partition));
            }
        }
        assert_eq!(identify_keys(2, records)?.verdict, expected, "{split_keys} of {repeated_keys}");
    }
    Ok(())
}

/// Returns the verdict for keys that are each on `partitions_per_key` partitions, at random.
fn verdict_for_scattered_keys(
    partition_count: u32,
    key_count: u32,
    partitions_per_key: u32,
) -> TestResult<Verdict> {
    let mut rng = Rng::with_seed(5);
    let mut records = Vec::new();
    for id in 0..key_count {
        let mut partitions: Vec<u32> = (0..partition_count).collect();
        rng.shuffle(&mut partitions);
        partitions.truncate(partitions_per_key as usize);
        records.extend(partitions.into_iter().map(|partition| (format!("shop-{id}"), partition)));
    }
    rng.shuffle(&mut records);
    Ok(identify_keys(partition_count, records)?.verdict)
}

/// Constrains `FEW_KEYS_BITS`.
#[test]
fn few_keys_on_two_partitions_each_are_not_called_ignored() -> TestResult {
    for (partition_count, few) in [(2, 63), (6, 24), (12, 17)] {
        assert_eq!(verdict_for_scattered_keys(partition_count, few, 2)?, Verdict::TooFew);
        assert_eq!(verdict_for_scattered_keys(partition_count, few + 1, 2)?, Verdict::KeysIgnored);
    }
    assert_eq!(verdict_for_scattered_keys(12, 4, 3)?, Verdict::KeysIgnored);
    Ok(())
}

/// This is the measurement behind `FEW_KEYS_BITS`.
#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn two_hashes_are_never_said_to_ignore_the_keys() -> TestResult {
    let grown =
        [(2, 3), (2, 4), (3, 4), (6, 8)].map(|(old, new)| [("murmur2", old), ("murmur2", new)]);
    let shared = [2, 3, 6].map(|count| [("murmur2", count), ("crc32", count)]);
    for producers @ [_, (_, partition_count)] in grown.into_iter().chain(shared) {
        for (topic, key_count) in (4..80).step_by(2).enumerate() {
            let mut records = Vec::new();
            for (rule, count) in producers {
                let (rule, count) = (find_rule(rule)?, PartitionCount::try_from(i64::from(count))?);
                let keys = (0..key_count).map(|id| format!("shop-{topic}-{id}"));
                records
                    .extend(keys.map(|key| (key.clone(), rule.partition(key.as_bytes(), count))));
            }
            let verdict = identify_keys(partition_count, records)?.verdict;
            assert_ne!(verdict, Verdict::KeysIgnored, "{producers:?}, {key_count} keys");
        }
    }
    Ok(())
}
