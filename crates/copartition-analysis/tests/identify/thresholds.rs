//! The topics that determine the constants of `identify`: with other values the answers are wrong.

use copartition::PartitionCount;
use copartition_analysis::{Identification, Verdict, identify};
use fastrand::Rng;

use super::{Outcome, firsts, identified, rule, topic};

/// `MAX_P_VALUE`.
#[test]
fn a_common_client_needs_five_keys_with_six_partitions() -> Outcome {
    let (mut rng, crc32) = (Rng::with_seed(1), rule("crc32")?);
    for (keys, verdict) in [(4, Verdict::TooFew), (5, Verdict::One)] {
        let identified = identify(&topic(6, keys, &mut rng, |key, n, _| crc32.partition(key, n))?);
        assert_eq!(identified.verdict, verdict, "{}", identified.sentence);
    }
    Ok(())
}

/// `MAX_RARE_P_VALUE`.
#[test]
fn five_ids_in_turn_are_not_by_a_client_that_few_run() -> Outcome {
    let (legacy, n) = (rule("kafkajs-legacy")?, PartitionCount::try_from(9)?);
    let id = |id: u32| format!("{{\"tenant\":{},\"id\":{id}}}", id % 7);
    let placed = |first: u32, keys: u32| {
        let ids = (first..).take(keys as usize);
        ids.map(|i| (id(i), legacy.partition(id(i).as_bytes(), n))).collect::<Vec<_>>()
    };
    let in_turn = (0..).find(|first| (0..).zip(placed(*first, 5)).all(|(turn, it)| it.1 == turn));
    let first = in_turn.ok_or("it places some five in turn")?;
    assert_eq!(identified(9, placed(first, 5))?.verdict, Verdict::TooFew);
    assert_ne!(identified(9, placed(first, 6))?.verdict, Verdict::TooFew);
    Ok(())
}

/// `MAX_COMPONENT_P_VALUE`.
#[test]
fn twenty_keys_on_one_of_two_partitions_may_be_chance() -> Outcome {
    let mut rng = Rng::with_seed(2);
    for (keys, verdict) in [(20, Verdict::None), (22, Verdict::Constant)] {
        assert_eq!(identify(&topic(2, keys, &mut rng, |_, _, _| 0)?).verdict, verdict);
    }
    Ok(())
}

/// A topic in which a rule placed a few percent of the keys, and the others are at random.
fn partly_by(name: &str, hundredths: u32, n: u32) -> Outcome<Identification> {
    let (mut rng, by) = (Rng::with_seed(7), rule(name)?);
    Ok(identify(&topic(n, 2_000, &mut rng, |key, n, rng| {
        if rng.u32(0..100) < hundredths { by.partition(key, n) } else { rng.u32(0..n.get()) }
    })?))
}

/// Asserts that a client is named that placed `enough` in a hundred keys, and not with `too_few`.
fn is_named_from(name: &str, enough: u32, too_few: u32) -> Outcome {
    let some = partly_by(name, enough, 12)?;
    assert_eq!(some.verdict, Verdict::Mixture, "{name}: {}", some.sentence);
    let few = partly_by(name, too_few, 12)?;
    assert_eq!(few.verdict, Verdict::None, "{name}: {}", few.sentence);
    Ok(())
}

/// `MAX_UNEXPLAINED_FRACTION`.
#[test]
fn a_common_client_is_named_that_wrote_more_than_half() -> Outcome {
    is_named_from("murmur2", 55, 45)
}

/// `MAX_UNEXPLAINED_FRACTION_IF_DOUBTFUL`.
#[test]
fn a_rare_client_is_named_beside_less_than_a_fifth() -> Outcome {
    is_named_from("kafkajs-legacy", 85, 75)
}

/// `MAX_UNEXPLAINED_FRACTION_FOR_WEAK_HASH`.
#[test]
fn a_hash_that_follows_digits_is_named_beside_a_few_strays() -> Outcome {
    is_named_from("java-string-abs", 97, 92)
}

/// `MAX_CUSTOM_HASH_RATIO`, if it is too high: by 3, a number leaves what the sum of its digits does.
#[test]
fn numbers_by_their_remainder_are_no_clients_though_a_few_are_elsewhere() -> Outcome {
    let placed = (1_000..1_300).map(|i| (i.to_string(), (i + u32::from(i % 25 == 0)) % 3));
    let identified = identified(3, placed)?;
    assert!(identified.parts.is_empty(), "{}", identified.sentence);
    Ok(())
}

/// `MAX_CUSTOM_HASH_RATIO`, if it is too low: by accident, a homemade hash explains nearly half as many of these keys.
#[test]
fn a_rare_client_is_found_though_a_homemade_hash_explains_some_of_its_keys() -> Outcome {
    let by = [rule("kafkajs-legacy")?, rule("crc32")?];
    let two = PartitionCount::try_from(2)?;
    let placed = (49_000..49_240).zip(by.into_iter().cycle()).map(|(i, by)| {
        let key = format!("user-{i}");
        let partition = by.partition(key.as_bytes(), two);
        (key, partition)
    });
    let identified = identified(2, placed)?;
    assert_eq!(identified.parts.len(), 2, "{}", identified.sentence);
    Ok(())
}

/// Java's hash of a byte array agrees with the remainder by 7, since 31 and 10 leave the same.
#[test]
fn a_remainder_with_a_smaller_count_is_not_a_client() -> Outcome {
    let placed = |i: u32| (format!("2024/{i:05}"), i % 7);
    assert_eq!(identified(8, (0..300).map(placed))?.verdict, Verdict::None);
    Ok(())
}

/// `MAX_COMPONENTS` and `MAX_FINALISTS`.
#[test]
fn two_clients_in_a_topic_that_grew_twice_are_six_parts() -> Outcome {
    let (mut rng, by) = (Rng::with_seed(3), [rule("murmur2")?, rule("crc32")?]);
    let mut sent = 0;
    let seen = topic(25, 6_000, &mut rng, |key, n, rng| {
        sent += 1;
        let before = [10, 16].get(sent / 2_001).copied().and_then(PartitionCount::new);
        let by = rng.choice(by).unwrap_or(by[0]);
        by.partition(key, before.unwrap_or(n))
    })?;
    let mut parts = firsts(&identify(&seen).parts);
    parts.sort_unstable();
    let both = ["crc32", "murmur2"].map(|rule| [10, 16, 25].map(|n| (rule, n)));
    assert_eq!(parts, both.concat());
    Ok(())
}

/// `MIN_ROUND_ROBIN_FRACTION`, and a test that a few records can be in turn by accident.
#[test]
fn round_robin_is_found_despite_retries() -> Outcome {
    let mut rng = Rng::with_seed(4);
    let mut placed = |keys: u32, again: u32| {
        let placed = (0..keys).map(|i| {
            let at = if i % again == again - 1 { i + 1 } else { i };
            (format!("{:08x}", rng.u32(..)), at % 2)
        });
        identified(2, placed.collect::<Vec<_>>())
    };
    assert_eq!(placed(300, 30)?.verdict, Verdict::RoundRobin);
    assert_ne!(placed(300, 6)?.verdict, Verdict::RoundRobin);
    assert_ne!(placed(8, 30)?.verdict, Verdict::RoundRobin);
    Ok(())
}

/// `MIN_SPLIT_KEYS` and `MIN_SCATTER_RATIO`.
#[test]
fn keys_are_ignored_where_those_with_two_records_are_on_two_partitions() -> Outcome {
    let mut rng = Rng::with_seed(5);
    // Keys with two records, and how many of them are on another partition the second time.
    let cases = [(300, 130, true), (300, 100, false), (3, 3, true), (2, 2, false)];
    for (keys, moved, ignored) in cases {
        let placed: Vec<(String, u32)> = (0..300)
            .flat_map(|i| {
                let (key, at) = (format!("{:08x}", rng.u32(..)), rng.u32(0..2));
                let again = (i < keys).then(|| (key.clone(), if i < moved { 1 - at } else { at }));
                [Some((key, at)), again].into_iter().flatten()
            })
            .collect();
        let expected = if ignored { Verdict::KeysIgnored } else { Verdict::None };
        assert_eq!(identified(2, placed)?.verdict, expected, "{moved} of {keys}");
    }
    Ok(())
}
