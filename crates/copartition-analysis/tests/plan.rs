//! Tests `plan`, which predicts how many keys move when a topic's partition count or partitioner
//! changes.
//!
//! Without keys, a plan has only the *expected share* of keys that move. With keys, it also lists
//! the moved keys and the *flows*: the keys and records for each pair of old and new partition. In
//! this file, `("java", 12)` stands for a partitioner and a partition count.

use std::collections::BTreeMap;

use copartition::{PartitionCount, Rule, resolve};
use copartition_analysis::report::{Severity, TerminalOptions};
use copartition_analysis::{
    Analysis, AnalysisResult, InputContext, KeyDisplay, MoveCounter, ObservedTopic, Partitioning,
    Plan, PlanAnalysis, PlanOptions, PlanTotals, SimulatedAssigner, SpreadCounter, Status,
    TopicConfig, VerifyOptions,
};
use copartition_input::{InputFormat, ReadOptions, open};
use fastrand::Rng;

use crate::scale::is_full_run;

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// Resolves one side of a change: a partitioner's name and a partition count.
fn partitioning(partitioner: &str, partition_count: u32) -> TestResult<Partitioning> {
    Ok(Partitioning {
        resolved: resolve(partitioner)?,
        partition_count: PartitionCount::try_from(i64::from(partition_count))?,
    })
}

/// Returns an empty counter for the change between two `(partitioner, partition count)` pairs.
fn move_counter(from: (&str, u32), to: (&str, u32)) -> TestResult<MoveCounter> {
    Ok(MoveCounter::new(partitioning(from.0, from.1)?, partitioning(to.0, to.1)?))
}

/// Returns the plan for the keys that `counter` has counted so far.
fn make_plan(counter: &MoveCounter) -> Plan {
    counter.to_plan(&KeyDisplay::default())
}

/// Returns the totals of a plan that has no keys, and therefore only expected values.
fn plan_without_keys(from: (&str, u32), to: (&str, u32)) -> TestResult<PlanTotals> {
    Ok(make_plan(&move_counter(from, to)?).totals)
}

/// Tells `infer_current_partitioner` that the change keeps the inferred partitioner.
const KEEP_PARTITIONER: bool = true;
/// Tells `infer_current_partitioner` that the change switches to the specified partitioner.
const CHANGE_PARTITIONER: bool = false;

/// A partitioner and a partition count, before and after a change.
type Change = ((&'static str, u32), (&'static str, u32));

/// Changes of the partition count, of the rule, or of both. Some pairs of rules share a hash
/// function, and others do not.
const CHANGES: [Change; 14] = [
    (("java", 6), ("java", 8)),
    (("java", 12), ("java", 24)),
    (("java", 12), ("java", 18)),
    (("librdkafka", 24), ("librdkafka", 10)),
    (("sarama:hash", 7), ("sarama:hash", 50)),
    (("java", 12), ("platformatic", 12)),
    (("java", 16), ("platformatic", 16)),
    (("platformatic", 12), ("java", 30)),
    (("java", 6), ("librdkafka", 6)),
    (("librdkafka", 6), ("java", 9)),
    (("sarama:hash", 10), ("sarama:reference_hash", 10)),
    (("fnv1a-unsigned", 12), ("sarama:hash", 18)),
    (("java-string-abs", 12), ("java-string-java-abs", 12)),
    (("kafkajs@1", 50), ("kafkajs", 50)),
];

#[test]
fn the_expected_share_matches_the_measured_share_of_random_keys() -> TestResult {
    let key_count: u32 = if is_full_run() { 40_000 } else { 4_000 };
    let mut rng = Rng::with_seed(1);
    for (from, to) in CHANGES {
        let mut counter = move_counter(from, to)?;
        for _ in 0..key_count {
            counter.add_key(Some(format!("{:016x}", rng.u64(..)).as_bytes()), 1);
        }

        let plan = make_plan(&counter);
        let share = plan.moved.unwrap_or_default().len() as f64 / f64::from(key_count);
        let expected = plan.totals.expected_share;
        let standard_error = (expected * (1.0 - expected) / f64::from(key_count)).sqrt();
        let context = format!("{from:?} to {to:?}: {share} of {expected}");
        assert!((share - expected).abs() <= 4.0 * standard_error, "{context}");
    }
    Ok(())
}

#[test]
fn the_expected_share_matches_values_computed_by_hand() -> TestResult {
    let cases = [
        (("java", 12), ("java", 24), 0.5),
        (("java", 12), ("java", 36), 2.0 / 3.0),
        (("java", 6), ("java", 8), 0.75),
        (("java", 12), ("java", 12), 0.0),
        (("java", 12), ("kafkajs", 12), 0.0),
        (("java", 12), ("librdkafka", 12), 11.0 / 12.0),
        (("java", 16), ("platformatic", 16), 0.0),
        // Half of the hashes have the highest bit set, and those move by 2^31 mod 12.
        (("java", 12), ("platformatic", 12), 0.5),
        // These two formulas differ for only one hash value.
        (("java-string-abs", 12), ("java-string-java-abs", 12), 0.0),
        // Gaining or losing a fixed partition counts as a move.
        (("java", 12), ("kafka-go:round_robin", 12), 1.0),
        (("kafka-go:round_robin", 12), ("java", 12), 1.0),
        (("kafka-go:round_robin", 12), ("kafka-go:round_robin", 24), 0.0),
    ];

    for (from, to, share) in cases {
        let actual = plan_without_keys(from, to)?.expected_share;
        assert!((actual - share).abs() < 1e-9, "{from:?} to {to:?}: {actual}, not {share}");
    }

    // These counts are too large to enumerate. All but 2 of the 2^31 hashes keep their partition.
    let huge_counts = plan_without_keys(("java", 2_147_483_647), ("java", 2_147_483_646))?;
    assert!(huge_counts.expected_share < 1e-6 && huge_counts.counts_that_move_less.is_empty());
    let tiny_to_huge =
        plan_without_keys(("java", 3), ("platformatic", 2_147_483_647))?.expected_share;
    assert!((0.99..=1.0).contains(&tiny_to_huge), "{tiny_to_huge}");
    Ok(())
}

#[test]
fn multiplying_the_count_moves_a_key_only_by_a_multiple_of_the_old_count() -> TestResult {
    let mut rng = Rng::with_seed(2);
    let mut checked_keys = 0;
    for partitioner in
        ["java", "librdkafka", "sarama:hash", "platformatic", "kafkajs@1", "pykafka:hashing"]
    {
        for (old_count, new_count) in [(1, 7), (6, 12), (10, 50), (12, 24), (30, 60)] {
            let mut counter = move_counter((partitioner, old_count), (partitioner, new_count))?;
            for _ in 0..2_000 {
                counter.add_key(Some(&rng.u64(..).to_be_bytes()), 1);
            }

            let plan = make_plan(&counter);
            assert_eq!(plan.totals.multiple_of, Some(old_count));
            for flow in plan.flows.unwrap_or_default() {
                assert_eq!(
                    (flow.to % old_count, flow.from < old_count, flow.to < new_count),
                    (flow.from, true, true)
                );
                checked_keys += flow.keys;
            }
        }
    }
    assert_eq!(checked_keys, 6 * 5 * 2_000);

    let not_multiples = [
        (("java", 12), ("java", 18)),
        (("java", 12), ("librdkafka", 24)),
        (("java", 24), ("java", 12)),
    ];
    for (from, to) in not_multiples {
        assert_eq!(plan_without_keys(from, to)?.multiple_of, None);
    }
    let unchanged = plan_without_keys(("java", 12), ("java", 12))?;
    assert_eq!(unchanged.multiple_of, None, "nothing moves at all");
    Ok(())
}

#[test]
fn flows_sum_to_the_keys_and_their_records() -> TestResult {
    let mut rng = Rng::with_seed(3);
    for (from, to) in CHANGES {
        let mut counter = move_counter(from, to)?;
        let mut keyed_records = 0;
        for _ in 0..5_000 {
            let key = rng.u32(0..700).to_string();
            let records = rng.u64(0..5);
            counter.add_key(Some(key.as_bytes()), records);
            keyed_records += records;
        }
        counter.add_key(None, 11);

        let plan = make_plan(&counter);
        let (flows, moved) = plan.flows.zip(plan.moved).ok_or("expected key counts")?;
        let counted = plan.totals.counted.ok_or("expected key counts")?;
        let keys: u64 = flows.iter().map(|flow| flow.keys).sum();
        let records: u64 = flows.iter().map(|flow| flow.records).sum();
        assert_eq!((keys, records), (counted.keys as u64, keyed_records));
        assert_eq!((counted.records, counted.null_key_records), (keyed_records + 11, 11));

        let moving_flows = || flows.iter().filter(|flow| flow.from != flow.to);
        let moved_records: u64 = moved.iter().map(|key| key.records).sum();
        assert_eq!(moving_flows().map(|flow| flow.keys).sum::<u64>(), moved.len() as u64);
        assert_eq!(moving_flows().map(|flow| flow.records).sum::<u64>(), moved_records);
        assert_eq!((counted.moved_keys, counted.moved_records), (moved.len(), moved_records));
        assert!(moved.is_sorted_by_key(|moved| moved.key.bytes()));
    }
    Ok(())
}

/// Doubles the partition count, as in karafka#2804, for keys from public bug reports.
#[test]
fn keys_of_public_reports_stay_or_move_by_the_old_count() -> TestResult {
    // Each case has the key, the old count, and the partition before and after doubling.
    let cases = [
        ("fd7af248-ce5c-46a5-93d7-1c0c9005b99d", 32, 26, 58),
        ("UFJPRDAuQVNTRVQuMzEwMQ.002.AC000HN.01_RMSVel", 30, 13, 43),
        ("354afe16-939a-4ea8-8e17-8bb0840b6886", 10, 4, 4),
        ("f562ac3b-2224-4e25-a0ab-56094e10c239", 10, 5, 15),
        ("100:48069", 12, 9, 9),
    ];
    for (key, partition_count, before, after) in cases {
        let mut counter = move_counter(("java", partition_count), ("java", 2 * partition_count))?;
        counter.add_key(Some(key.as_bytes()), 3);

        let plan = make_plan(&counter);
        let flows = plan.flows.iter().flatten();
        let flows: Vec<_> =
            flows.map(|flow| (flow.from, flow.to, flow.keys, flow.records)).collect();
        assert_eq!(flows, [(before, after, 1, 3)], "{key}");

        let moved = plan.moved.unwrap_or_default();
        assert_eq!(moved.len(), usize::from(before != after));
        for moved in moved {
            assert_eq!((moved.key.bytes(), moved.from), (Some(key.as_bytes()), Some(before)));
        }
    }
    Ok(())
}

/// From librdkafka#4510: a change of partitioner can also move empty and null keys.
#[test]
fn empty_and_null_keys_are_reported_before_and_after() -> TestResult {
    // Each case has the new partitioner, its partition for the empty key and for the null key, and
    // its null key policy.
    let cases = [
        ("java", Some(1), None, "built_in"),
        ("librdkafka:murmur2_random", Some(1), None, "sticky"),
        ("librdkafka:consistent_random", None, None, "sticky"),
        ("librdkafka:consistent", Some(0), Some(0), "hashed_as_empty"),
    ];
    for (partitioner, empty_key_partition, null_key_partition, policy) in cases {
        let PlanTotals { empty_key, null_key, .. } =
            plan_without_keys(("java", 10), (partitioner, 10))?;
        let partitions = |policies: copartition_analysis::Policies| {
            [policies.from.partition, policies.to.partition]
        };
        assert_eq!(null_key.to.policy.to_string(), policy);
        assert_eq!(partitions(empty_key), [Some(1), empty_key_partition], "{partitioner}");
        assert_eq!(partitions(null_key), [None, null_key_partition], "{partitioner}");
    }
    Ok(())
}

#[test]
fn doubling_is_suggested_only_if_it_moves_fewer_of_the_actual_keys() -> TestResult {
    let mut suggestion_count = 0;
    for topic in 0..40 {
        let plan_for = |count| -> TestResult<Plan> {
            let mut counter = move_counter(("java", 12), ("java", count))?;
            (0..10).for_each(|id| counter.add_key(Some(format!("{topic}-{id}").as_bytes()), 1));
            Ok(make_plan(&counter))
        };
        let moved_key_count = |plan: &Plan| plan.moved.iter().flatten().count();
        let (requested, moved_by_doubling) = (plan_for(18)?, moved_key_count(&plan_for(24)?));

        let terminal = TerminalOptions { width: 100, has_color: false, show_details: false };
        let text = requested.to_report("", 0).to_text(terminal);
        let is_better = moved_by_doubling < moved_key_count(&requested);
        assert_eq!(requested.totals.counts_that_move_less.len(), usize::from(is_better), "{text}");
        // The report has the load instead, which the suggested count may make worse.
        assert!(
            text.contains("the fullest partition") && !text.contains("24 partitions"),
            "{text}"
        );
        suggestion_count += usize::from(is_better);
    }

    assert!((1..40).contains(&suggestion_count), "{suggestion_count}");
    Ok(())
}

#[test]
fn nearby_counts_that_move_fewer_keys_are_suggested() -> TestResult {
    // Returns each suggested partition count with its expected share in percent.
    let suggestions = |from, to| -> TestResult<Vec<(u32, u32)>> {
        let plan = plan_without_keys(("java", from), ("java", to))?;
        let counts = plan.counts_that_move_less;
        assert!(counts.iter().all(|count| count.expected_share < plan.expected_share));
        let percent = |share: f64| (share * 100.0).round() as u32;
        Ok(counts.iter().map(|count| (count.partitions, percent(count.expected_share))).collect())
    };

    assert_eq!(suggestions(12, 20)?, [(24, 50), (18, 67), (16, 75)]);
    assert_eq!(suggestions(12, 24)?, []);
    assert_eq!(suggestions(24, 12)?, []);
    assert_eq!(suggestions(1, 2_147_483_647)?.len(), 3);
    Ok(())
}

#[test]
fn each_kind_of_change_has_its_own_checklists() -> TestResult {
    let checklists_for = |from, to| -> TestResult<Vec<String>> {
        let checklists = plan_without_keys(from, to)?.checklists;
        Ok(checklists.iter().map(|checklist| checklist.steps.join("\n")).collect())
    };

    let grown = checklists_for(("java", 12), ("java", 24))?;
    // The checklist that copies into a new topic is safe for every topic, so it comes first.
    let [new_topic, in_place] = &grown[..] else { return Err("expected two checklists".into()) };
    for phrase in [
        "cleanup.policy",
        "joined",
        "all producers match java",
        "since the first copy",
        "copartition verify",
        "--reset-offsets",
        "application.id",
    ] {
        assert!(new_topic.contains(phrase), "{phrase}: {new_topic}");
    }
    for phrase in ["auto.offset.reset=earliest", "--alter --topic OLD --partitions 24"] {
        assert!(!new_topic.contains(phrase) && in_place.contains(phrase), "{phrase}: {grown:?}");
    }
    assert!(in_place.starts_with("Stop all producers") && !in_place.contains("--like"));

    let changed = checklists_for(("java", 12), ("librdkafka", 12))?;
    let [_, in_place] = &changed[..] else { return Err("expected two checklists".into()) };
    assert!(in_place.contains("copartition settings java --like librdkafka:consistent_random"));
    assert!(!in_place.contains("auto.offset.reset") && !in_place.contains("--alter"));

    // Kafka cannot remove partitions, so shrinking needs a new topic.
    let [shrunk] = &checklists_for(("java", 24), ("java", 12))?[..] else {
        return Err("expected one checklist".into());
    };
    assert!(shrunk.contains("--create --topic NEW --partitions 12"));
    assert!(checklists_for(("java", 12), ("kafkajs", 12))?.is_empty());
    Ok(())
}

/// Returns the steps that move a topic from 12 partitions to `new_count`. The topic inherits
/// `configs` from its brokers.
fn migration_steps(new_count: u32, configs: &[(&str, &str)]) -> TestResult<String> {
    let mut context = InputContext::default();
    for &(name, value) in configs {
        let config = TopicConfig { value: value.into(), is_override: false };
        context.settings.configs.insert(name.into(), config);
    }
    let mut plan = make_plan(&move_counter(("librdkafka", 12), ("java", new_count))?);
    plan.set_context(&context);
    Ok(plan.totals.checklists.first().ok_or("no checklist")?.steps.join("\n"))
}

#[test]
fn fewer_partitions_get_a_limit_that_keeps_the_total() -> TestResult {
    for (new_count, old_limit, limit) in [
        (4, 1000, 3000),
        (11, 1000, 1091),
        (6, i64::MAX / 2, i64::MAX - 1),
        (6, i64::MAX / 2 + 1, i64::MAX),
    ] {
        let steps = migration_steps(new_count, &[("retention.bytes", &old_limit.to_string())])?;
        for phrase in [
            format!("retention.bytes ({limit})"),
            format!("from {old_limit} to {limit}: it limits each partition"),
            format!("--alter --add-config retention.bytes={limit}\n"),
        ] {
            assert!(steps.replace('\'', "").contains(&phrase), "{phrase}: {steps}");
        }
    }
    Ok(())
}

#[test]
fn an_unknown_limit_gets_a_factor() -> TestResult {
    assert!(migration_steps(4, &[])?.contains("multiply retention.bytes by 3 unless"));
    assert!(migration_steps(11, &[])?.contains("multiply retention.bytes by 12/11 unless"));
    Ok(())
}

#[test]
fn the_limit_stays_if_the_topic_retains_as_much_as_before() -> TestResult {
    let limit = ("retention.bytes", "1000");
    for new_count in [12, 13] {
        assert!(!migration_steps(new_count, &[])?.contains("multiply"));
        let steps = migration_steps(new_count, &[limit])?;
        assert!(steps.contains("retention.bytes (1000)"), "{steps}");
        assert!(steps.contains("--alter --delete-config retention.bytes"), "{steps}");
    }
    for configs in [&[("retention.bytes", "-1")][..], &[limit, ("cleanup.policy", "compact")]] {
        assert!(!migration_steps(4, configs)?.contains("retention.bytes"));
    }
    Ok(())
}

#[test]
fn the_size_step_counts_remote_segments() -> TestResult {
    for (value, phrase) in [("true", "NEW has tiered storage"), ("false", "With tiered storage")] {
        let configs = [("retention.bytes", "1000"), ("remote.storage.enable", value)];
        let steps = migration_steps(12, &configs)?;
        assert!(steps.contains(phrase) && steps.contains("RemoteLogSizeBytes"), "{steps}");
    }
    Ok(())
}

/// A real librdkafka producer wrote the example's 40 records (see the README in `examples/data`).
#[test]
fn the_current_partitioner_is_inferred_unless_it_is_specified() -> TestResult {
    let payments = include_bytes!("../../../examples/data/payments.ndjson");
    let count_payments = |to| -> TestResult<MoveCounter> {
        let mut counter = move_counter(("java", 12), to)?;
        let input = Box::new(&payments[..]);
        counter.read_source(
            open(InputFormat::Ndjson, "in", input, &ReadOptions::default())?.as_mut(),
        )?;
        Ok(counter)
    };
    let moved_and_misplaced = |plan: &PlanTotals| {
        plan.counted.as_ref().map(|counted| (counted.moved_keys, counted.misplaced_records))
    };

    let mut counter = count_payments(("java", 12))?;
    counter.infer_current_partitioner(CHANGE_PARTITIONER);
    let to_java = make_plan(&counter).totals;
    assert_eq!(to_java.from.partitioner, "librdkafka:consistent_random");
    assert_eq!(moved_and_misplaced(&to_java), Some((36, 0)));

    // If only the count changes, the inferred partitioner applies to both sides.
    let mut counter = count_payments(("java", 24))?;
    counter.infer_current_partitioner(KEEP_PARTITIONER);
    let grown = make_plan(&counter).totals;
    assert_eq!([grown.from.partitioner, grown.to.partitioner], ["librdkafka:consistent_random"; 2]);
    assert_eq!(moved_and_misplaced(&grown), Some((17, 0)));

    // Java is specified, but did not write the records. The summary must say so, instead of
    // reporting that nothing moves.
    let specified = make_plan(&count_payments(("java", 12))?).totals;
    assert_eq!(moved_and_misplaced(&specified), Some((0, 36)));
    assert!(specified.sentence.starts_with("36 of 40 records are not where java puts them"));
    Ok(())
}

/// A real Java producer wrote 80 of the example's records, and librdkafka 30 (see the README in
/// `examples/data`). Java would choose the same partition for two of those 30.
#[test]
fn only_the_records_of_the_client_that_changes_move() -> TestResult {
    let purchases = include_bytes!("../../../examples/data/purchases.ndjson");
    let mut counter = move_counter(("java", 12), ("java", 12))?;
    let options = ReadOptions::default();
    counter.read_source(
        open(InputFormat::Ndjson, "in", Box::new(&purchases[..]), &options)?.as_mut(),
    )?;
    counter.infer_current_partitioner(CHANGE_PARTITIONER);

    let plan = make_plan(&counter).totals;
    assert_eq!(plan.from.partitioner, "librdkafka:consistent_random");
    let counted = plan.counted.ok_or("expected key counts")?;
    assert_eq!((counted.keys, counted.moved_keys, counted.moved_records), (40, 28, 28));
    assert_eq!(counted.misplaced_records, 0);
    Ok(())
}

/// Real producers wrote the examples with 12 partitions: Java the orders, librdkafka the payments,
/// and both the purchases. Each record moves from the partition that it is on, whoever wrote it.
#[test]
fn records_of_the_new_partitioner_move_if_the_count_changes_too() -> TestResult {
    let examples: [&'static [u8]; 3] = [
        include_bytes!("../../../examples/data/orders.ndjson"),
        include_bytes!("../../../examples/data/payments.ndjson"),
        include_bytes!("../../../examples/data/purchases.ndjson"),
    ];
    let crc32 = Rule::named("crc32").ok_or("no such rule")?;
    for example in examples {
        for new_count in [7, 12, 24] {
            let partition_count = PartitionCount::try_from(i64::from(new_count))?;
            let mut expected_flows: BTreeMap<(u32, u32), u64> = BTreeMap::new();
            let mut expected_moves: BTreeMap<String, u64> = BTreeMap::new();
            for record in serde_json::Deserializer::from_slice(example).into_iter() {
                let record: serde_json::Value = record?;
                let key = record.get("key").and_then(|key| key.as_str()).ok_or("no key")?;
                let from = record.get("partition").and_then(|partition| partition.as_u64());
                let from = u32::try_from(from.ok_or("no partition")?)?;
                let to = crc32.partition(key.as_bytes(), partition_count);
                *expected_flows.entry((from, to)).or_default() += 1;
                if from != to {
                    *expected_moves.entry(key.into()).or_default() += 1;
                }
            }

            let mut counter = move_counter(("java", 12), ("librdkafka", new_count))?;
            let options = ReadOptions::default();
            counter.read_source(
                open(InputFormat::Ndjson, "in", Box::new(example), &options)?.as_mut(),
            )?;
            let plan = make_plan(&counter);

            let counted = plan.totals.counted.as_ref().ok_or("expected key counts")?;
            assert_eq!((plan.status(), counted.misplaced_records), (Status::Passed, 0));
            assert_eq!(counted.moved_keys, expected_moves.len());

            let moves =
                plan.moved.iter().flatten().map(|moved| (moved.key.to_text(), moved.records));
            assert_eq!(BTreeMap::from_iter(moves), expected_moves);
            let flows =
                plan.flows.iter().flatten().map(|flow| ((flow.from, flow.to), flow.records));
            assert_eq!(BTreeMap::from_iter(flows), expected_flows);
        }
    }
    Ok(())
}

#[test]
fn a_plan_cannot_tell_which_keys_move_if_the_producer_ignores_keys() -> TestResult {
    let rows = (0..600).map(|row| format!("user-{},{}\n", row % 77, row % 12));
    let rows = format!("key,partition\n{}", rows.collect::<String>());
    let options = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        ..ReadOptions::default()
    };
    let mut counter = move_counter(("java", 12), ("java", 24))?;
    let input = Box::new(std::io::Cursor::new(rows));
    counter.read_source(open(InputFormat::Csv, "rows.csv", input, &options)?.as_mut())?;
    counter.infer_current_partitioner(KEEP_PARTITIONER);

    let sentence = make_plan(&counter).totals.sentence;
    assert!(sentence.ends_with("cannot tell which keys move"), "{sentence}");
    Ok(())
}

#[test]
fn a_plan_from_a_sample_also_cannot_tell_if_most_records_are_misplaced() -> TestResult {
    let rows = (0..6_000).map(|row| format!("user-{row},{}\n", row % 6));
    let rows = format!("key,partition\n{}", rows.collect::<String>());
    let options = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        ..ReadOptions::default()
    };
    let change = [partitioning("java", 6)?, partitioning("java", 12)?];
    let mut counter = MoveCounter::with_memory_limit(change, 200_000);
    let input = Box::new(std::io::Cursor::new(rows));
    counter.read_source(open(InputFormat::Csv, "rows.csv", input, &options)?.as_mut())?;
    assert!(counter.is_sampled());

    let sentence = make_plan(&counter).totals.sentence;
    assert!(sentence.ends_with("cannot tell which keys move"), "{sentence}");
    Ok(())
}

#[test]
fn a_sample_of_records_with_partitions_leaves_memory_for_the_result() -> TestResult {
    // 200,000 bytes hold about 2,200 of these keys, and a sample may have 781.
    for (key_count, kept) in [(2_000, 2_000..=2_000), (6_000, 300..=781)] {
        let change = [partitioning("java", 6)?, partitioning("java", 12)?];
        let rule = change[0].resolved.partitioner.rule().ok_or("expected a rule")?;
        let mut rows = String::from("key,partition\n");
        for key in (0..key_count).map(|id| format!("user-{id}")) {
            let partition = rule.partition(key.as_bytes(), change[0].partition_count);
            rows += &format!("{key},{partition}\n");
        }
        let options = ReadOptions {
            key_field: Some("key".into()),
            partition_field: Some("partition".into()),
            ..ReadOptions::default()
        };
        let mut counter = MoveCounter::with_memory_limit(change, 200_000);
        let input = Box::new(std::io::Cursor::new(rows));
        counter.read_source(open(InputFormat::Csv, "rows.csv", input, &options)?.as_mut())?;

        let flows = make_plan(&counter).flows.ok_or("expected flows")?;
        let keys: u64 = flows.iter().map(|flow| flow.keys).sum();
        assert!(kept.contains(&keys), "{keys} of {key_count}");
    }
    Ok(())
}

#[test]
fn a_topic_that_grew_before_gets_a_plan_if_its_partitioner_wrote_most_records() -> TestResult {
    // Each writer is a partitioner, a partition count and its number of records per key.
    for (writers, status) in [
        (&[("java", 3, 8), ("java", 12, 2)][..], Status::Passed),
        (&[("java", 4, 5), ("java", 7, 4), ("java", 12, 1)], Status::Passed),
        (&[("java", 5, 1)], Status::Passed),
        (&[("java", 5, 11), ("librdkafka", 12, 9)], Status::Passed),
        (&[("java", 5, 9), ("librdkafka", 12, 11)], Status::Unknown),
        (&[("librdkafka", 2, 8), ("librdkafka", 12, 2)], Status::Unknown),
    ] {
        let mut rows = String::from("key,partition\n");
        let mut keys_only = move_counter(("java", 12), ("java", 24))?;
        for key in (0..400).map(|id| format!("user-{id}")) {
            keys_only.add_key(Some(key.as_bytes()), 1);
            for &(name, count, records) in writers {
                let Partitioning { resolved, partition_count } = partitioning(name, count)?;
                let rule = resolved.partitioner.rule().ok_or("expected a rule")?;
                let partition = rule.partition(key.as_bytes(), partition_count);
                rows += &format!("{key},{partition}\n").repeat(records);
            }
        }
        let options = ReadOptions {
            key_field: Some("key".into()),
            partition_field: Some("partition".into()),
            ..ReadOptions::default()
        };

        for (key_memory, is_sampled) in [(1 << 20, false), (30_000, true)] {
            let change = [partitioning("java", 12)?, partitioning("java", 24)?];
            let mut counter = MoveCounter::with_memory_limit(change, key_memory);
            let input = Box::new(std::io::Cursor::new(rows.clone()));
            counter.read_source(open(InputFormat::Csv, "rows.csv", input, &options)?.as_mut())?;
            let plan = make_plan(&counter);
            assert_eq!((plan.status(), counter.is_sampled()), (status, is_sampled), "{writers:?}");

            let terminal = TerminalOptions { width: 200, has_color: false, show_details: false };
            let text = plan.to_report("rows.csv", 1).to_text(terminal);
            let has_warning = text.contains("are not where java puts them with 12 partitions");
            assert_eq!(has_warning, status == Status::Passed, "{text}");
            if !is_sampled {
                let count_moved = |plan: Plan| plan.moved.map(|keys| keys.len());
                assert_eq!(count_moved(plan), count_moved(make_plan(&keys_only)));
            }
        }
    }
    Ok(())
}

#[test]
fn misplaced_records_are_counted() -> TestResult {
    // With 6 partitions, Java puts user-3 on partition 5 and user-1 on partition 2.
    let rows = "key,partition,count\nuser-3,5,2\nuser-3,0,9\nuser-1,2,1\nuser-1,,4\nNONE,1,7\n";
    let options = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        weight_field: Some("count".into()),
        null_token: Some(b"NONE".to_vec()),
        ..ReadOptions::default()
    };
    let mut counter = move_counter(("java", 6), ("java", 12))?;
    let input = Box::new(std::io::Cursor::new(rows));
    counter.read_source(open(InputFormat::Csv, "rows.csv", input, &options)?.as_mut())?;

    let counted = make_plan(&counter).totals.counted.ok_or("expected key counts")?;
    assert_eq!((counted.records, counted.null_key_records), (23, 7));
    assert_eq!((counted.keys, counted.misplaced_records), (2, 9));
    Ok(())
}

#[test]
fn a_partition_that_the_topic_does_not_have_is_an_error() -> TestResult {
    let options = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        ..ReadOptions::default()
    };
    let mut counter = move_counter(("java", 6), ("java", 12))?;
    let input = Box::new(&b"key,partition\nuser-3,5\nuser-3,6\n"[..]);
    let mut source = open(InputFormat::Csv, "rows.csv", input, &options)?;

    let result = counter.read_source(source.as_mut()).map_err(|error| error.to_string());
    let expected = "rows.csv:3: partition must be an integer below 6 (the partition count), got 6";
    assert_eq!(result, Err(expected.to_string()));
    Ok(())
}

#[test]
fn a_record_total_that_overflows_is_an_error_in_every_analysis() -> TestResult {
    let rows = format!("key,partition,count\nuser-1,2,{0}\nuser-1,2,{0}\n", u64::MAX);
    let options = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        weight_field: Some("count".into()),
        ..ReadOptions::default()
    };
    let source = || {
        open(InputFormat::Csv, "rows.csv", Box::new(std::io::Cursor::new(rows.clone())), &options)
    };
    let partition_count = PartitionCount::try_from(6)?;

    let results = [
        move_counter(("java", 6), ("java", 12))?.read_source(source()?.as_mut()),
        ObservedTopic::new(partition_count, 10).read_source(source()?.as_mut()),
        VerifyOptions::default().start(partition_count)?.read_source(source()?.as_mut()),
        SpreadCounter::new(&resolve("java")?, partition_count, SimulatedAssigner::Apart, 0)?
            .read_source(source()?.as_mut()),
    ];
    for result in results {
        let expected = "rows.csv:3: records must add up to less than 2^64".to_string();
        assert_eq!(result.map_err(|error| error.to_string()), Err(expected));
    }
    Ok(())
}

/// Returns the fullest partition's share of the records before and after the change.
fn fullest_shares(plan: &Plan) -> TestResult<[Option<f64>; 2]> {
    let counts = plan.totals.counted.as_ref().ok_or("no input was read")?;
    Ok([counts.fullest_share_before, counts.fullest_share_after])
}

#[test]
fn the_fullest_share_equals_that_of_spread_with_any_key_memory() -> TestResult {
    // The hot key comes late, so that a small key memory is already full by then.
    let mut keys: String = (0..3000).map(|number| format!("user-{number}\n")).collect();
    keys += &"guest\nguest\nNULL\n\n".repeat(400);
    let options = ReadOptions { null_token: Some(b"NULL".to_vec()), ..ReadOptions::default() };
    let open_keys =
        || open(InputFormat::Lines, "keys", Box::new(std::io::Cursor::new(keys.clone())), &options);
    let share_by_spread = |side: Partitioning| -> TestResult<Option<f64>> {
        let Partitioning { resolved, partition_count } = side;
        let mut counter =
            SpreadCounter::new(&resolved, partition_count, SimulatedAssigner::Apart, 0)?;
        counter.read_source(open_keys()?.as_mut())?;
        let totals = counter.to_result(0, &KeyDisplay::default()).totals;
        Ok((totals.placed_records > 0).then(|| totals.max as f64 / totals.placed_records as f64))
    };

    for (from, to) in [
        (("java", 6), ("java", 12)),
        (("librdkafka", 6), ("librdkafka:murmur2", 8)),
        (("kafka-go", 6), ("java", 6)),
        (("kafka-node", 6), ("java", 6)),
    ] {
        let (from, to) = (partitioning(from.0, from.1)?, partitioning(to.0, to.1)?);
        let mut moved_records = Vec::new();
        for (key_memory, is_sampled) in [(64 << 20, false), (16 << 10, true)] {
            let mut counter = MoveCounter::with_memory_limit([from, to], key_memory);
            counter.read_source(open_keys()?.as_mut())?;
            let plan = make_plan(&counter);
            assert_eq!(plan.needs_more_memory(), is_sampled);
            assert_eq!(fullest_shares(&plan)?, [share_by_spread(from)?, share_by_spread(to)?]);
            moved_records.extend(plan.totals.counted.map(|counts| counts.moved_records));
        }
        assert_eq!(moved_records.first(), moved_records.last(), "{from:?}");
    }
    Ok(())
}

#[test]
fn the_fullest_share_is_left_out_if_the_partitioner_does_not_explain_the_records() -> TestResult {
    let rows: String = (0..600).map(|id| format!("{id},{}\n", id % 6)).collect();
    let input = Box::new(std::io::Cursor::new(format!("key,partition\n{rows}")));
    let fields = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        ..ReadOptions::default()
    };
    let options = PlanOptions { to_partitions: PartitionCount::new(12), ..PlanOptions::default() };
    let mut analysis = options.start(PartitionCount::try_from(6)?)?;
    analysis.read_source(open(InputFormat::Csv, "in", input, &fields)?.as_mut())?;
    assert_eq!(fullest_shares(&analysis.finish()?)?, [None, None]);
    Ok(())
}

#[test]
fn only_the_report_says_that_fewer_partitions_need_a_new_topic() -> TestResult {
    for (new_count, is_reduction) in [(7, true), (9, false)] {
        let plan = make_plan(&move_counter(("java", 8), ("java", new_count))?);
        let report = plan.to_report("", 0);
        assert_eq!(report.headline().contains("need a new topic"), is_reduction);
        assert_eq!(report.severity() == Severity::Notice, is_reduction);
        assert_eq!(plan.status(), Status::Passed);
        assert!(plan.totals.sentence.ends_with("of all keys are expected to move"));

        let counts =
            [PartitionCount::try_from(16)?, PartitionCount::try_from(i64::from(new_count))?];
        let analysis =
            PlanOptions::default().start_comparison(PartitionCount::try_from(8)?, &counts)?;
        let comparison = analysis.finish_comparison()?.to_report("");
        assert_eq!(comparison.headline().contains("need a new topic"), is_reduction);
    }
    Ok(())
}

#[test]
fn the_last_step_in_place_checks_the_records_that_one_partitioner_placed() -> TestResult {
    let java = [("java", 12)];
    let grown = [("java", 4), ("java", 6), ("java", 12)];
    let mixed = [("java", 12), ("librdkafka", 12)];
    for (writers, to, expected) in [
        (&[][..], ("java", 24), "-P java --history 12,24@TIME"),
        (&java, ("java", 24), "-P java --history 12,24@TIME"),
        (&grown, ("java", 24), "-P java --history 4,6,12,24@TIME"),
        (&mixed, ("java", 24), "-P java --since TIME"),
        // Without timestamps, growth from one partition looks like a producer that sets partition 0.
        (&[("java", 1), ("java", 12)], ("java", 24), "-P java --since TIME"),
        (&grown, ("sarama", 24), "-P sarama:hash --since TIME"),
        (&java, ("sarama", 12), "-P sarama:hash --since TIME"),
    ] {
        let mut lines = String::from("key,partition\n");
        for &(name, count) in writers {
            let side = partitioning(name, count)?;
            for key in (0..500).map(|number| format!("user-{number}")) {
                let partitioner = side.resolved.partitioner;
                let partition =
                    partitioner.partition(Some(key.as_bytes()), side.partition_count)?;
                lines += &format!("{key},{}\n", partition.ok_or("the key has no partition")?);
            }
        }
        let mut counter = move_counter(("java", 12), to)?;
        let reader = Box::new(std::io::Cursor::new(lines));
        let mut source = open(InputFormat::Csv, "orders.csv", reader, &ReadOptions::default())?;
        counter.read_source(source.as_mut())?;

        let checklists = make_plan(&counter).totals.checklists;
        let check = checklists.last().and_then(|checklist| checklist.steps.last());
        let command = format!("Run: copartition verify {expected} -b BOOTSTRAP -t OLD");
        assert!(check.is_some_and(|step| step.ends_with(&command)), "{writers:?}: {check:?}");
    }
    Ok(())
}

/// Returns the steps of both checklists for a topic that grows to 24 partitions. Its records are
/// `(key, partition)` on `partition_count` partitions.
fn steps_for_records(
    records: &[(String, u32)],
    partition_count: u32,
    options: PlanOptions,
) -> TestResult<Vec<Vec<String>>> {
    let rows: String = records.iter().map(|(key, at)| format!("{key},{at}\n")).collect();
    let input = Box::new(std::io::Cursor::new(format!("key,partition\n{rows}")));
    let options = PlanOptions { to_partitions: PartitionCount::new(24), ..options };
    let mut analysis = options.start(PartitionCount::try_from(i64::from(partition_count))?)?;
    analysis.read_source(open(InputFormat::Csv, "in", input, &ReadOptions::default())?.as_mut())?;
    let checklists = analysis.finish()?.totals.checklists;
    Ok(checklists.into_iter().map(|checklist| checklist.steps).collect())
}

#[test]
fn the_steps_name_only_a_partitioner_that_the_user_or_the_records_name() -> TestResult {
    let write = |key_count: u32, counts: &[u32]| -> TestResult<Vec<(String, u32)>> {
        let mut records = Vec::new();
        for &count in counts {
            let Partitioning { resolved, partition_count } = partitioning("librdkafka", count)?;
            for key in (0..key_count).map(|number| format!("user-{number}")) {
                let at = resolved.partitioner.partition(Some(key.as_bytes()), partition_count)?;
                records.push((key, at.ok_or("the key has no partition")?));
            }
        }
        Ok(records)
    };
    let mentions = |steps: &[String], text: &str| steps.iter().any(|step| step.contains(text));

    for (topic, records, count, is_shown) in [
        ("many keys", write(300, &[6])?, 6, true),
        ("one partition", write(300, &[1])?, 1, false),
        ("two keys", write(2, &[6])?, 6, false),
        ("few keys, grown", write(5, &[4, 6])?, 6, false),
        ("no records", Vec::new(), 6, false),
        ("own code", (0..600).map(|id| (id.to_string(), id % 6)).collect(), 6, false),
    ] {
        let inferred = steps_for_records(&records, count, PlanOptions::default())?;
        assert_eq!(mentions(&inferred.concat(), "Choose one PARTITIONER"), !is_shown, "{topic}");
        for steps in &inferred {
            let check = if is_shown { "verify -P librdkafka" } else { "verify -P PARTITIONER" };
            assert!(mentions(steps, check) && !mentions(steps, "java"), "{topic}: {steps:?}");
        }

        let options = PlanOptions { partitioner: resolve("sarama").ok(), ..PlanOptions::default() };
        for steps in steps_for_records(&records, count, options)? {
            assert!(mentions(&steps, "verify -P sarama"), "{topic}: {steps:?}");
        }

        // Producers whose partitioner is unknown need the new one, even if that is the default.
        for target in ["java", "sarama:hash"] {
            let to_partitioner = resolve(target).ok();
            let options = PlanOptions { to_partitioner, ..PlanOptions::default() };
            let client = if is_shown { "librdkafka" } else { "CLIENT" };
            for steps in steps_for_records(&records, count, options)? {
                let command = format!("settings {client} --like {target}");
                assert!(mentions(&steps, &command), "{topic}: {steps:?}");
                assert!(!mentions(&steps, "PARTITIONER") && !mentions(&steps, "--history"));
            }
        }
    }
    Ok(())
}

#[test]
fn the_default_is_refuted_if_only_another_rule_explains_every_record() -> TestResult {
    let place = |name: &str, key: &str| -> TestResult<String> {
        let Partitioning { resolved, partition_count } = partitioning(name, 6)?;
        let partition = resolved.partitioner.partition(Some(key.as_bytes()), partition_count)?;
        Ok(format!("{key},{}\n", partition.ok_or("the key has no partition")?))
    };
    // Java explains most records of librdkafka's two keys, because they agree on the busy one.
    let mut keys = (0..100).map(|number| format!("user-{number}"));
    let shared = keys.find(|key| place("java", key).ok() == place("librdkafka", key).ok());
    let busy = place("librdkafka", &shared.ok_or("the clients never agree")?)?.repeat(9);
    let [java, librdkafka] = [place("java", "user-3")?, place("librdkafka", "user-3")?];

    // Java wrote this topic, although a heartbeat on every partition hides that from the inference.
    let mut heartbeats = (0..6).map(|at| format!("ping,{at}\n")).collect::<String>().repeat(88);
    for number in 0..500 {
        heartbeats += &place("java", &format!("user-{number}"))?;
    }

    for (topic, rows, partitioner, expected) in [
        ("java", format!("{busy}{java}"), None, Status::Passed),
        ("librdkafka", format!("{busy}{librdkafka}"), None, Status::Unknown),
        ("named", format!("{busy}{librdkafka}"), Some(resolve("java")?), Status::Passed),
        ("heartbeats", heartbeats, None, Status::Passed),
    ] {
        let to_partitions = PartitionCount::new(12);
        let options = PlanOptions { partitioner, to_partitions, ..PlanOptions::default() };
        let mut analysis = options.start(PartitionCount::try_from(6)?)?;
        let input = Box::new(std::io::Cursor::new(format!("key,partition\n{rows}")));
        let mut source = open(InputFormat::Csv, "in", input, &ReadOptions::default())?;
        analysis.read_source(source.as_mut())?;
        assert_eq!(analysis.finish()?.status(), expected, "{topic}");
    }
    Ok(())
}

/// Starts a plan on `key_count` keys that each of the `writers` has written once.
fn read_topic(
    writers: &[(&str, u32)],
    key_count: usize,
    options: PlanOptions,
    new_counts: &[u32],
) -> TestResult<PlanAnalysis> {
    let mut csv = String::from("key,partition\n");
    let mut current_count = PartitionCount::try_from(1)?;
    for &(name, count) in writers {
        let Partitioning { resolved, partition_count } = partitioning(name, count)?;
        current_count = partition_count;
        for key in (0..key_count).map(|number| format!("user-{number}")) {
            let partition =
                resolved.partitioner.partition(Some(key.as_bytes()), partition_count)?;
            csv += &format!("{key},{}\n", partition.ok_or("no partition")?);
        }
    }

    let new_counts: Vec<_> = new_counts.iter().filter_map(|it| PartitionCount::new(*it)).collect();
    let mut analysis = options.start_comparison(current_count, &new_counts)?;
    let input = Box::new(std::io::Cursor::new(csv));
    analysis.read_source(open(InputFormat::Csv, "a", input, &ReadOptions::default())?.as_mut())?;
    Ok(analysis)
}

#[test]
fn a_plan_passes_only_if_no_other_default_would_move_the_keys_elsewhere() -> TestResult {
    let cases: [(&[_], _, _, _); 11] = [
        (&[("platformatic", 8)], 500, 12, Some("platformatic")),
        (&[("java", 8)], 500, 12, Some("platformatic")),
        (&[("java", 4), ("java", 8)], 500, 12, Some("platformatic")),
        (&[("sarama", 1)], 500, 2, Some("sarama:hash")),
        (&[("java", 2)], 1, 3, Some("kafka-rust")),
        (&[("java", 8)], 500, 16, None),
        (&[("java", 6)], 500, 8, None),
        (&[("java", 6), ("java", 8)], 500, 12, None),
        (&[("platformatic", 6)], 500, 8, None),
        (&[("librdkafka", 4)], 500, 12, None),
        (&[("sarama", 8)], 500, 12, None),
    ];
    for (writers, key_count, to, rival) in cases {
        let plan = read_topic(writers, key_count, PlanOptions::default(), &[to])?.finish()?;
        let others = &plan.totals.counted.as_ref().ok_or("no counts")?.other_partitioners;
        let Some(rival) = rival else {
            assert_eq!((plan.status(), others.len()), (Status::Passed, 0), "{writers:?}");
            continue;
        };
        assert!(others.contains(&rival), "{writers:?}: {others:?}");
        assert_eq!(plan.status(), Status::Unknown, "{writers:?}");
        assert!(plan.totals.sentence.contains("; with java, "), "{}", plan.totals.sentence);
        assert!(plan.moved.is_some_and(|moved| key_count == 1 || !moved.is_empty()));

        // The report advises to name the partitioner. Naming the new one makes the moves known too.
        let named = resolve(writers.first().ok_or("no writer")?.0).ok();
        for options in [
            PlanOptions { partitioner: named, ..PlanOptions::default() },
            PlanOptions { to_partitioner: named, ..PlanOptions::default() },
        ] {
            let plan = read_topic(writers, key_count, options, &[to])?.finish()?;
            assert_eq!(plan.status(), Status::Passed, "{writers:?}");
        }
    }
    Ok(())
}

#[test]
fn a_comparison_of_counts_cannot_tell_if_one_count_depends_on_the_partitioner() -> TestResult {
    for (new_counts, status) in [([16, 32], Status::Passed), ([16, 12], Status::Unknown)] {
        let analysis = read_topic(&[("java", 8)], 500, PlanOptions::default(), &new_counts)?;
        let comparison = analysis.finish_comparison()?;
        assert_eq!(comparison.status(), status);

        let terminal = TerminalOptions { width: 1000, has_color: false, show_details: false };
        let report = comparison.to_report("a").to_text(terminal);
        assert_eq!(report.contains("platformatic"), status == Status::Unknown, "{report}");
        assert!(report.contains("keys that move") && !report.contains(" - "), "{report}");
    }
    Ok(())
}

#[test]
fn a_plan_names_the_hash_input_if_the_keys_were_read_in_another_form() -> TestResult {
    let Partitioning { resolved, partition_count } = partitioning("java", 12)?;
    let mut csv = String::from("key,partition\n");
    for id in 1000_i64..1030 {
        let partition = resolved.partitioner.partition(Some(&id.to_be_bytes()), partition_count)?;
        csv += &format!("{id},{}\n", partition.ok_or("no partition")?);
    }
    let options = PlanOptions { to_partitions: PartitionCount::new(24), ..PlanOptions::default() };
    let mut analysis = options.start(partition_count)?;
    let input = Box::new(std::io::Cursor::new(csv));
    analysis.read_source(open(InputFormat::Csv, "a", input, &ReadOptions::default())?.as_mut())?;

    let plan = analysis.finish()?;
    assert_eq!(plan.status(), Status::Unknown);
    let terminal = TerminalOptions { width: 1000, has_color: false, show_details: false };
    let report = plan.to_report("a", 10).to_text(terminal);
    assert!(report.contains("the hash input is the number as a 64-bit long"), "{report}");
    Ok(())
}
