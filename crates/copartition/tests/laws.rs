//! Tests general properties of the rules and partitioners, without the recorded vectors.
//!
//! A *rule* is a hash plus a *reduction*, which turns the hash into a partition. A *partitioner*
//! adds a client's policies for empty and null keys. `tables.rs` checks the tables that define
//! them.

#![expect(clippy::unwrap_used, reason = "a test must stop if its data is invalid")]

use copartition::assign::RoundRobin;
use copartition::{
    Assigner, DropIn, EmptyKey, ErrorId, HashedInput, Keyed, NullKey, PARTITIONERS, PartitionCount,
    Partitioner, Placement, RULES, Reduction, Rule, Unassigned, resolve,
};

/// The hash that is `i32::MIN` when read as signed. It has no positive counterpart in 32 bits.
const MIN_SIGNED_HASH: u32 = 0x8000_0000;

#[test]
fn every_rule_returns_a_partition_below_the_count() {
    let keys: Vec<Vec<u8>> = (0..300).map(|length| vec![0xa5; length]).collect();
    let mut case_count = 0;
    for n in [1, 2, 3, 6, 7, 10, 12, 50, 1000, PartitionCount::MAX] {
        let n = partition_count(n);
        for rule in RULES {
            for key in &keys {
                assert!(rule.partition(key, n) < n.get(), "{} of {key:?}", rule.name());
                case_count += 1;
            }
        }
    }
    assert_eq!(case_count, 10 * RULES.len() * keys.len());
}

#[test]
fn a_lookup_by_name_finds_that_rule_or_partitioner() {
    for rule in RULES {
        assert_eq!(Rule::named(rule.name()).map(Rule::name), Some(rule.name()));
    }
    for partitioner in PARTITIONERS {
        let name = partitioner.name();
        assert_eq!(Partitioner::find(name).map(Partitioner::name), Some(name));
    }
    // An alias of the whole key's partitioner must not also name one that hashes a part.
    assert!(Partitioner::named("librdkafka+before=:").unwrap().aliases().is_empty());
}

#[test]
fn the_inline_path_places_keys_like_the_general_one() {
    let n = partition_count(1009);
    for partitioner in PARTITIONERS {
        for key in [&b""[..], b"a", b"user-3"] {
            if let Some(partition) = partitioner.place_inline(key, n) {
                assert_eq!(partitioner.place(Some(key), n), Placement::Partition(partition));
            }
        }
    }
    let java = Partitioner::named("java").unwrap();
    assert_eq!(java.place_inline(b"user-3", partition_count(6)), Some(5));
}

#[test]
fn librdkafka_takes_over_only_what_it_places_like_the_drop_in() {
    for (name, unassigned, setting, leaves_null_key) in [
        ("java", "client", Some("murmur2_random"), true),
        ("java", "round_robin", None, false),
        ("librdkafka", "client", Some("consistent_random"), true),
        ("librdkafka:murmur2", "error", Some("murmur2"), false),
        ("kafkajs@1", "client", None, true),
    ] {
        let drop_in = DropIn::named(name, unassigned).unwrap();
        assert_eq!(drop_in.librdkafka_setting(), setting, "{name} {unassigned}");
        assert_eq!(drop_in.leaves_null_key(), leaves_null_key, "{name} {unassigned}");
    }
}

#[test]
fn only_rules_over_several_values_have_a_separator() {
    assert_eq!(Rule::named("murmur2").unwrap().separator(), None);
    assert_eq!(Rule::named("crc32-xor").unwrap().separator(), Some(b'\t'));
}

#[test]
fn a_tool_that_hashes_other_bytes_than_the_key_says_so() {
    let input = |name| Partitioner::named(name).unwrap().hashed_input();
    assert_eq!(input("materialize"), HashedInput::KeyWithoutSchemaId);
    assert!(input("materialize").can_be_the_key() && !input("maxwell").can_be_the_key());
}

#[test]
fn two_reductions_agree_exactly_if_they_give_the_same_partitions() {
    let reductions = [Reduction::Mask, Reduction::Unsigned, Reduction::Abs, Reduction::JavaAbs];
    let hashes = [1, MIN_SIGNED_HASH, MIN_SIGNED_HASH + 1, u32::MAX - 1, u32::MAX];
    for n in (1..=16).map(partition_count) {
        for left in reductions {
            for right in reductions {
                let is_same =
                    hashes.iter().all(|&hash| left.partition(hash, n) == right.partition(hash, n));
                assert_eq!(left.agrees_with(right, n), is_same, "{left:?} {right:?} {n:?}");
            }
        }
    }
}

#[test]
fn a_reduction_is_below_the_count_for_every_boundary_hash() {
    for reduction in [Reduction::Mask, Reduction::Unsigned, Reduction::Abs, Reduction::JavaAbs] {
        for hash in [0, 1, 0x7fff_ffff, MIN_SIGNED_HASH, MIN_SIGNED_HASH + 1, u32::MAX] {
            for n in [1, 2, 3, 12, PartitionCount::MAX] {
                assert!(
                    reduction.partition(hash, partition_count(n)) < n,
                    "{reduction:?} of {hash:#x}"
                );
            }
        }
    }
}

#[test]
fn reductions_differ_at_the_smallest_signed_hash() {
    let partition_of_min =
        |reduction: Reduction, n| reduction.partition(MIN_SIGNED_HASH, partition_count(n));
    for n in [3, 7, 10, 12, 1000] {
        assert_eq!(partition_of_min(Reduction::Mask, n), 0);
        assert_eq!(partition_of_min(Reduction::JavaAbs, n), 0);
        assert_eq!(partition_of_min(Reduction::Unsigned, n), MIN_SIGNED_HASH % n);
        assert_eq!(partition_of_min(Reduction::Abs, n), MIN_SIGNED_HASH % n);
    }
    assert_eq!(partition_of_min(Reduction::Unsigned, PartitionCount::MAX), 1);
    assert_eq!(partition_of_min(Reduction::Abs, PartitionCount::MAX), 1);
}

#[test]
fn the_abs_reduction_equals_the_absolute_value_of_the_signed_remainder() {
    for hash in [MIN_SIGNED_HASH, MIN_SIGNED_HASH + 1, 0xffff_ffff, 0xcafe_babe, 0x7fff_ffff, 5] {
        for n in [1, 2, 3, 7, 12, PartitionCount::MAX] {
            let remainder = i64::from(hash.cast_signed()) % i64::from(n);
            let actual = i64::from(Reduction::Abs.partition(hash, partition_count(n)));
            assert_eq!(actual, remainder.abs(), "{hash:#x} of {n}");
        }
    }
}

#[test]
fn masked_and_unsigned_murmur2_agree_only_for_power_of_two_counts() {
    let key = b"user-123"; // Its murmur2 hash is 0xa87c3114, which has the sign bit set.
    for (n, is_same) in [(8, true), (16, true), (1024, true), (12, false), (7, false)] {
        let partition = |rule| Rule::named(rule).unwrap().partition(key, partition_count(n));
        assert_eq!(partition("murmur2") == partition("murmur2-unsigned"), is_same, "{n}");
    }
}

#[test]
fn the_dividend_modulo_the_count_is_the_partition() {
    let keys: Vec<Vec<u8>> = (0..200_u32).map(|key| key.to_be_bytes().to_vec()).collect();
    let keys = keys.iter().map(|key| Some(key.as_slice())).chain([Some(&b""[..]), None]);
    let (mut placed_count, mut unassigned_count, mut no_dividend_count) = (0, 0, 0);
    for key in keys {
        for partitioner in PARTITIONERS {
            for n in [1, 2, 3, 7, 12, 50, PartitionCount::MAX] {
                let partition = partitioner.partition(key, partition_count(n));
                match partitioner.dividend(key) {
                    Ok(Some(dividend)) => {
                        let name = partitioner.name();
                        assert_eq!(Ok(Some(dividend % n)), partition, "{name} of {key:?}");
                        placed_count += 1;
                    }
                    Ok(None) => {
                        assert_eq!(partition, Ok(None), "{} of {key:?}", partitioner.name());
                        unassigned_count += 1;
                    }
                    Err(error) if error.id() == ErrorId::NoHash => {
                        let rule = partitioner.rule().unwrap();
                        assert!(rule.reduction().is_none(), "{}", partitioner.name());
                        no_dividend_count += 1;
                    }
                    refused => assert_eq!(refused, partition, "{}", partitioner.name()),
                }
            }
        }
    }
    assert!(placed_count > 50_000 && unassigned_count > 5_000 && no_dividend_count > 1_000);
}

#[test]
fn a_drop_in_matches_its_partitioner_unless_it_rejects_unassigned_records() {
    let n = partition_count(12);
    let mut rejected_count = 0;
    for partitioner in PARTITIONERS {
        for key in [Some(&b"user-3"[..]), Some(b""), None] {
            let placed = partitioner.partition(key, n);
            for unassigned in [Unassigned::Client, Unassigned::RoundRobin, Unassigned::Sticky] {
                let drop_in = DropIn::new(partitioner, unassigned);
                let name = partitioner.name();
                assert_eq!(drop_in.partition(key, n), placed, "{name}");
                assert_eq!(drop_in.dividend(key), partitioner.dividend(key), "{name}");
            }
            let strict = DropIn::new(partitioner, Unassigned::Error);
            match &placed {
                Ok(None) => {
                    let error = strict.partition(key, n).unwrap_err();
                    assert_eq!(error.id(), ErrorId::Unassigned);
                    assert!(error.to_string().starts_with(partitioner.name()), "{error}");
                    assert_eq!(strict.dividend(key), Err(error));
                    rejected_count += 1;
                }
                _ => assert_eq!(strict.partition(key, n), placed, "{}", partitioner.name()),
            }
        }
    }
    assert!(rejected_count > 50, "{rejected_count}");
}

#[test]
fn client_names_and_aliases_resolve_to_their_partitioner() {
    for (name, partitioner) in [
        ("librdkafka", "librdkafka:consistent_random"),
        ("confluent-kafka", "librdkafka:consistent_random"),
        ("confluent-kafka:murmur2", "librdkafka:murmur2"),
        ("sarama", "sarama:hash"),
        ("kafka-go", "kafka-go:round_robin"),
        ("pykafka", "pykafka:random"),
        ("murmur2_random", "librdkafka:murmur2_random"),
        ("fnv1a_hash", "redpanda-connect:fnv1a_hash"),
        ("confluent-kafka-python:murmur2", "librdkafka:murmur2"),
        ("@platformatic/kafka", "platformatic"),
        ("@platformatic/kafka@1.35.0:compatibility", "platformatic:compatibility"),
        ("kafka-clients@2.8.2", "java@2.4"),
        ("kafka_ex@0.10", "kafka_ex:legacy"),
    ] {
        assert_eq!(Partitioner::named(name).unwrap().name(), partitioner, "{name}");
    }
}

#[test]
fn a_version_selects_the_partitioner_of_its_range() {
    for (name, partitioner) in [
        ("java@0.8", "java@0.8"),
        ("java@2.3.1", "java@0.8"),
        ("java@2.4.0", "java@2.4"),
        ("java@3.2.3", "java@2.4"),
        ("java@3.3", "java"),
        ("java@3", "java"),
        ("java@2", "java@2.4"),
        ("java@4.2.0", "java"),
        ("java@4.2.0-rc1", "java"),
        ("kafkajs@1.16.0", "kafkajs@1"),
        ("kafkajs@2", "kafkajs"),
        ("kafkajs@2.2.4:legacy", "kafkajs@1"),
    ] {
        assert_eq!(Partitioner::named(name).unwrap().name(), partitioner, "{name}");
    }

    for unknown in ["java@", "java@x", "java@0.8.1", "java@4.2.0 rc1", "kafkajs@1:legacy", ""] {
        assert!(Partitioner::named(unknown).is_err(), "{unknown}");
    }
}

#[test]
fn a_long_name_is_truncated_in_its_error() {
    let error = Partitioner::named(&"x".repeat(1_000_000)).unwrap_err().to_string();
    assert!(error.len() < 300, "{} bytes", error.len());
}

#[test]
fn an_alias_resolves_to_the_client_row_that_uses_it() {
    let legacy = resolve("LegacyPartitioner").unwrap().client.unwrap();
    assert_eq!((legacy.since, legacy.setting), (Some("2.0.0"), "legacy"));
}

#[test]
fn empty_and_null_keys_are_placed_as_each_client_places_them() {
    let n = partition_count(12);
    let placed = |name, key| Partitioner::named(name).unwrap().place(key, n);
    assert_eq!(placed("java", Some(b"".as_slice())), Placement::Partition(9));
    assert_eq!(placed("java", None), Placement::Unassigned);
    assert_eq!(placed("librdkafka:consistent_random", Some(b"")), Placement::Unassigned);
    assert_eq!(placed("librdkafka:consistent", None), Placement::Partition(0));
    assert_eq!(placed("librdkafka:murmur2", None), Placement::Partition(9));
    assert_eq!(placed("platformatic:compatibility", None), Placement::Partition(0));
    assert_eq!(placed("pykafka:hashing", None), Placement::Refused);
    assert_eq!(placed("kafka-go:round_robin", Some(b"a")), Placement::Unassigned);
}

#[test]
fn a_placement_follows_the_partitioners_three_policies() {
    let n = partition_count(12);
    let mut failures = Vec::new();
    for partitioner in PARTITIONERS {
        let by_rule = |key| Some(Placement::Partition(partitioner.rule()?.partition(key, n)));
        let by_hash = |hash| {
            let reduction = partitioner.rule()?.reduction()?;
            Some(Placement::Partition(reduction.partition(hash, n)))
        };

        // Derive the expected placement of each kind of key from the policy for it.
        let for_key = match partitioner.keyed() {
            Keyed::Rule(rule) => Some(Placement::Partition(rule.partition(b"kafka", n))),
            Keyed::Partition0 => Some(Placement::Partition(0)),
            _ if partitioner.rule().is_none() => Some(Placement::Unassigned),
            _ => None,
        };
        let for_empty_key = match partitioner.empty_key() {
            EmptyKey::Hashed => by_rule(b""),
            EmptyKey::Refused => Some(Placement::Refused),
            EmptyKey::Partition0 => Some(Placement::Partition(0)),
            _ => Some(Placement::Unassigned),
        };
        let for_null_key = match partitioner.null_key() {
            NullKey::HashedAsEmpty => by_rule(b""),
            NullKey::HashedAs(hash) => by_hash(hash),
            NullKey::Partition0 => Some(Placement::Partition(0)),
            NullKey::Refused => Some(Placement::Refused),
            _ => Some(Placement::Unassigned),
        };

        for (key_kind, policy, key, expected) in [
            ("a key", partitioner.keyed().to_string(), Some(&b"kafka"[..]), for_key),
            ("an empty key", partitioner.empty_key().to_string(), Some(b""), for_empty_key),
            ("no key", partitioner.null_key().to_string(), None, for_null_key),
        ] {
            let actual = partitioner.place_input(key, n);
            if Some(actual) != expected {
                let name = partitioner.name();
                failures.push(format!(
                    "{name}: {key_kind} is `{policy}`: expected {expected:?}, got {actual:?}"
                ));
            }
        }
    }
    assert!(failures.is_empty(), "\n\n{}\n", failures.join("\n"));
}

#[test]
fn only_the_tools_that_never_hash_the_key_refuse_every_call() {
    let (n, key) = (partition_count(12), &b"shop"[..]);
    let mut refusing_count = 0;
    for partitioner in PARTITIONERS {
        let name = partitioner.name();
        let tool = name.split(':').next().unwrap();
        let is_tool = ["maxwell", "canal", "ticdc", "materialize"].contains(&tool);
        let Err(refusal) = partitioner.check_hashes_key() else {
            let hashes_key = partitioner.hashed_input() == HashedInput::Key;
            assert!(!is_tool || hashes_key || partitioner.rule().is_none(), "{name}");
            continue;
        };
        assert!(is_tool, "{name}");
        assert_eq!(refusal.id(), ErrorId::KeyNotHashed);

        let mut errors = vec![
            partitioner.partition(Some(key), n).err(),
            partitioner.partition(None, n).err(),
            partitioner.hash(key).err(),
            partitioner.dividend(Some(key)).err(),
            DropIn::named(name, "client").err(),
        ];
        // Small and large batches take different paths.
        for size in [0, 1, 600] {
            let slices = vec![Some(key); size];
            let keys = copartition::Keys::slices(&slices);
            errors.push(partitioner.place_batch(&keys, n, &mut [0; 600]).err());
            errors.push(partitioner.hash_batch(&keys, &mut [0; 600]).err());
            errors.push(partitioner.count_batch(&keys, n, &mut [0; 12]).err());
        }
        for error in errors {
            assert_eq!(error.unwrap().to_string(), refusal.to_string());
        }
        assert_eq!(partitioner.place(Some(key), n), Placement::Refused, "{name}");
        assert_eq!(partitioner.place_inline(key, n), None, "{name}");
        refusing_count += 1;
    }
    assert_eq!(refusing_count, 15);
}

#[test]
fn policies_are_displayed_with_their_expected_names() {
    let policy_names = |name| {
        let partitioner = Partitioner::named(name).unwrap();
        [
            partitioner.keyed().to_string(),
            partitioner.empty_key().to_string(),
            partitioner.null_key().to_string(),
        ]
    };
    assert_eq!(policy_names("java"), ["murmur2", "hashed", "built_in"]);
    assert_eq!(policy_names("librdkafka:random"), ["ignored:random", "random", "sticky"]);
    assert_eq!(policy_names("librdkafka:fnv1a"), ["fnv1a-abs", "hashed", "hashed_as_empty"]);
    assert_eq!(policy_names("platformatic:compatibility"), ["murmur2", "hashed", "partition_0"]);
    assert_eq!(policy_names("pykafka:hashing"), ["sha1", "hashed", "refused"]);
    assert_eq!(policy_names("crc32"), ["crc32", "hashed", "caller"]);
    assert_eq!(Assigner::RoundRobin.name(), "round_robin");
}

/// The expected partitions were recorded from `RoundRobinPartitioner` of apache/kafka 3.9.0.
#[test]
fn the_round_robin_counter_wraps_to_zero_at_2_to_the_31() {
    let mut assigner = RoundRobin::starting_at(2_147_483_646);
    let trace: Vec<u32> = (0..6).map(|_| assigner.partition(partition_count(3))).collect();
    assert_eq!(trace, [0, 1, 0, 1, 2, 0]);
}

/// The expected values come from cases that Kafka users have published. Every oracle run confirms
/// them again.
#[test]
fn java_matches_published_partitions_and_hashes() {
    let java = Partitioner::named("java").unwrap();
    let placed = |key: &str, n| java.place(Some(key.as_bytes()), partition_count(n));
    let numbered_keys = |prefix: &str, n: u32| -> Vec<Placement> {
        (1..=n).map(|i| placed(&format!("{prefix}-{i}"), n)).collect()
    };
    assert_eq!(numbered_keys("user", 6), [2, 2, 5, 1, 4, 5].map(Placement::Partition));
    assert_eq!(numbered_keys("kunci", 3), [1, 2, 0].map(Placement::Partition));
    assert_eq!(placed("sku-1042", 6), Placement::Partition(5));
    assert_eq!(placed("sku-1042", 8), Placement::Partition(1));

    for (key, signed) in
        [("ab", 316_155_434), ("21", -973_932_308), ("foobar", -790_332_482), ("", 275_646_681)]
    {
        assert_eq!(java.hash(key.as_bytes()).unwrap().cast_signed(), signed, "{key}");
    }
    for (key, hash) in
        [("kunci-1", 3_443_998_164), ("kunci-2", 2_468_232_559), ("kunci-3", 4_217_351_285)]
    {
        assert_eq!(java.hash(key.as_bytes()).unwrap(), hash, "{key}");
    }
}

fn partition_count(n: u32) -> PartitionCount {
    PartitionCount::new(n).unwrap()
}
