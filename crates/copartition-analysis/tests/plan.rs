//! Tests `plan`: the expected share equals the measured one, and the counts add up.

use copartition::{PartitionCount, resolve};
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{
    Analysis, AnalysisResult, KeyDisplay, MoveCounter, ObservedTopic, Partitioning, Plan,
    PlanTotals, SimulatedAssigner, SpreadCounter, VerifyOptions,
};
use copartition_input::{InputFormat, ReadOptions, open};
use fastrand::Rng;

use crate::scale::is_full_run;

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

fn side(partitioner: &str, n: u32) -> Outcome<Partitioning> {
    Ok(Partitioning {
        resolved: resolve(partitioner)?,
        partition_count: PartitionCount::try_from(i64::from(n))?,
    })
}

fn moves(from: (&str, u32), to: (&str, u32)) -> Outcome<MoveCounter> {
    Ok(MoveCounter::new(side(from.0, from.1)?, side(to.0, to.1)?))
}

fn plan(moves: &MoveCounter) -> Plan {
    moves.to_plan(&KeyDisplay::default())
}

/// The expected share for a change.
fn expected(from: (&str, u32), to: (&str, u32)) -> Outcome<PlanTotals> {
    Ok(plan(&moves(from, to)?).totals)
}

/// A partitioner and a count, before and after.
type Change = ((&'static str, u32), (&'static str, u32));

/// The changes that are tested: counts, and rules with the same hash or with two.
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
fn the_expected_share_is_that_of_many_keys() -> Outcome {
    let keys: u32 = if is_full_run() { 40_000 } else { 4_000 };
    let mut rng = Rng::with_seed(1);
    for (from, to) in CHANGES {
        let mut moves = moves(from, to)?;
        for _ in 0..keys {
            moves.add_key(Some(format!("{:016x}", rng.u64(..)).as_bytes()), 1);
        }
        let plan = plan(&moves);
        let share = plan.moved.unwrap_or_default().len() as f64 / f64::from(keys);
        let expected = plan.totals.expected_share;
        let noise = (expected * (1.0 - expected) / f64::from(keys)).sqrt();
        let what = format!("{from:?} to {to:?}: {share} of {expected}");
        assert!((share - expected).abs() <= 4.0 * noise, "{what}");
    }
    Ok(())
}

#[test]
fn shares_that_are_known() -> Outcome {
    let cases = [
        (("java", 12), ("java", 24), 0.5),
        (("java", 12), ("java", 36), 2.0 / 3.0),
        (("java", 6), ("java", 8), 0.75),
        (("java", 12), ("java", 12), 0.0),
        (("java", 12), ("kafkajs", 12), 0.0),
        (("java", 12), ("librdkafka", 12), 11.0 / 12.0),
        (("java", 16), ("platformatic", 16), 0.0),
        // Those with the highest bit, half of all, move by 2^31 mod 12.
        (("java", 12), ("platformatic", 12), 0.5),
        // Two formulas that differ for a single hash.
        (("java-string-abs", 12), ("java-string-java-abs", 12), 0.0),
        // Keys get a partition, or have none any more.
        (("java", 12), ("kafka-go:round_robin", 12), 1.0),
        (("kafka-go:round_robin", 12), ("java", 12), 1.0),
        (("kafka-go:round_robin", 12), ("kafka-go:round_robin", 24), 0.0),
    ];
    for (from, to, share) in cases {
        let got = expected(from, to)?.expected_share;
        assert!((got - share).abs() < 1e-9, "{from:?} to {to:?}: {got}, not {share}");
    }
    // Too many partitions to try all; 2^31 - 2 of 2^31 hashes stay.
    let most = expected(("java", 2_147_483_647), ("java", 2_147_483_646))?;
    assert!(most.expected_share < 1e-6 && most.counts_that_move_less.is_empty());
    let far = expected(("java", 3), ("platformatic", 2_147_483_647))?.expected_share;
    assert!((0.99..=1.0).contains(&far), "{far}");
    Ok(())
}

#[test]
fn under_a_multiple_a_key_stays_or_moves_by_a_multiple() -> Outcome {
    let mut rng = Rng::with_seed(2);
    let mut asked = 0;
    for partitioner in
        ["java", "librdkafka", "sarama:hash", "platformatic", "kafkajs@1", "pykafka:hashing"]
    {
        for (n, m) in [(1, 7), (6, 12), (10, 50), (12, 24), (30, 60)] {
            let mut moves = moves((partitioner, n), (partitioner, m))?;
            for _ in 0..2_000 {
                moves.add_key(Some(&rng.u64(..).to_be_bytes()), 1);
            }
            let plan = plan(&moves);
            assert_eq!(plan.totals.multiple_of, Some(n));
            for flow in plan.flows.unwrap_or_default() {
                assert_eq!((flow.to % n, flow.from < n, flow.to < m), (flow.from, true, true));
                asked += flow.keys;
            }
        }
    }
    assert_eq!(asked, 6 * 5 * 2_000);
    let not = [
        (("java", 12), ("java", 18)),
        (("java", 12), ("librdkafka", 24)),
        (("java", 24), ("java", 12)),
    ];
    for (from, to) in not {
        assert_eq!(expected(from, to)?.multiple_of, None);
    }
    let same = expected(("java", 12), ("java", 12))?;
    assert_eq!(same.multiple_of, None, "nothing moves at all");
    Ok(())
}

#[test]
fn flows_sum_to_the_keys_and_their_records() -> Outcome {
    let mut rng = Rng::with_seed(3);
    for (from, to) in CHANGES {
        let mut moves = moves(from, to)?;
        let mut keyed = 0;
        for _ in 0..5_000 {
            let key = rng.u32(0..700).to_string();
            let records = rng.u64(0..5);
            moves.add_key(Some(key.as_bytes()), records);
            keyed += records;
        }
        moves.add_key(None, 11);
        let plan = plan(&moves);
        let (flows, moved) = plan.flows.zip(plan.moved).ok_or("keys were counted")?;
        let counted = plan.totals.counted.ok_or("keys were counted")?;
        let keys: u64 = flows.iter().map(|flow| flow.keys).sum();
        let records: u64 = flows.iter().map(|flow| flow.records).sum();
        assert_eq!((keys, records), (counted.keys as u64, keyed));
        assert_eq!((counted.records, counted.null_key_records), (keyed + 11, 11));
        let moving = flows.iter().filter(|flow| flow.from != flow.to);
        let moving =
            moving.fold((0, 0), |(keys, records), flow| (keys + flow.keys, records + flow.records));
        let of_moved: u64 = moved.iter().map(|key| key.records).sum();
        assert_eq!(moving, (moved.len() as u64, of_moved));
        assert_eq!((counted.moved_keys, counted.moved_records), (moved.len(), of_moved));
        assert!(moved.is_sorted_by_key(|moved| moved.key.bytes()));
    }
    Ok(())
}

/// SA-14, karafka#2804: the keys of the public reports, doubled. SA-19 is the last of them.
#[test]
fn keys_of_public_reports_stay_or_move_by_the_old_count() -> Outcome {
    let cases = [
        ("fd7af248-ce5c-46a5-93d7-1c0c9005b99d", 32, 26, 58),
        ("UFJPRDAuQVNTRVQuMzEwMQ.002.AC000HN.01_RMSVel", 30, 13, 43),
        ("354afe16-939a-4ea8-8e17-8bb0840b6886", 10, 4, 4),
        ("f562ac3b-2224-4e25-a0ab-56094e10c239", 10, 5, 15),
        ("100:48069", 12, 9, 9),
    ];
    for (key, n, before, after) in cases {
        let mut moves = moves(("java", n), ("java", 2 * n))?;
        moves.add_key(Some(key.as_bytes()), 3);
        let plan = plan(&moves);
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

/// SA-18, librdkafka#4510: what happens to an empty and a null key.
#[test]
fn empty_and_null_keys_are_reported_before_and_after() -> Outcome {
    let cases = [
        ("java", Some(1), None, "built_in"),
        ("librdkafka:murmur2_random", Some(1), None, "sticky"),
        ("librdkafka:consistent_random", None, None, "sticky"),
        ("librdkafka:consistent", Some(0), Some(0), "hashed_as_empty"),
    ];
    for (partitioner, empty, missing, policy) in cases {
        let PlanTotals { empty_key, null_key, .. } = expected(("java", 10), (partitioner, 10))?;
        let partitions =
            |met: copartition_analysis::Policies| [met.from.partition, met.to.partition];
        assert_eq!(null_key.to.policy, policy);
        assert_eq!(partitions(empty_key), [Some(1), empty], "{partitioner}");
        assert_eq!(partitions(null_key), [None, missing], "{partitioner}");
    }
    Ok(())
}

#[test]
fn with_keys_a_better_count_moves_fewer_of_these_keys() -> Outcome {
    let mut named = 0;
    for topic in 0..40 {
        let plan_for = |count| -> Outcome<Plan> {
            let mut moves = moves(("java", 12), ("java", count))?;
            (0..10).for_each(|id| moves.add_key(Some(format!("{topic}-{id}").as_bytes()), 1));
            Ok(plan(&moves))
        };
        let moved = |plan: &Plan| plan.moved.iter().flatten().count();
        let (asked, doubled) = (plan_for(18)?, moved(&plan_for(24)?));
        let screen = TerminalOptions { width: 100, has_color: false, show_details: false };
        let text = asked.to_report("", 0).to_text(screen);
        let is_better = doubled < moved(&asked);
        assert_eq!(asked.totals.counts_that_move_less.len(), usize::from(is_better), "{text}");
        assert_eq!(text.contains(&format!("24 partitions ({}.0%)", doubled * 10)), is_better);
        named += usize::from(is_better);
    }
    assert!((1..40).contains(&named), "{named}");
    Ok(())
}

#[test]
fn counts_near_the_new_one_that_move_less_are_named() -> Outcome {
    let less = |from, to| -> Outcome<Vec<(u32, u32)>> {
        let plan = expected(("java", from), ("java", to))?;
        let less = plan.counts_that_move_less;
        assert!(less.iter().all(|less| less.expected_share < plan.expected_share));
        let percent = |share: f64| (share * 100.0).round() as u32;
        Ok(less.iter().map(|less| (less.partitions, percent(less.expected_share))).collect())
    };
    assert_eq!(less(12, 20)?, [(24, 50), (18, 67), (16, 75)]);
    assert_eq!(less(12, 24)?, []);
    assert_eq!(less(24, 12)?, []);
    assert_eq!(less(1, 2_147_483_647)?.len(), 3);
    Ok(())
}

#[test]
fn each_kind_of_topic_has_its_steps() -> Outcome {
    let steps = |from, to| -> Outcome<Vec<String>> {
        let checklists = expected(from, to)?.checklists;
        Ok(checklists.iter().map(|of| of.steps.join("\n")).collect())
    };
    let grown = steps(("java", 12), ("java", 24))?;
    // The steps that are safe for every topic come first.
    let [new_topic, in_place] = &grown[..] else { return Err("two kinds".into()) };
    for words in [
        "cleanup.policy",
        "joined",
        "all producers match java",
        "since the first copy",
        "copartition verify",
        "--reset-offsets",
        "application.id",
    ] {
        assert!(new_topic.contains(words), "{words}: {new_topic}");
    }
    for words in ["auto.offset.reset=earliest", "--alter --topic OLD --partitions 24"] {
        assert!(!new_topic.contains(words) && in_place.contains(words), "{words}: {grown:?}");
    }
    assert!(in_place.starts_with("Stop all producers") && !in_place.contains("--like"));
    let changed = steps(("java", 12), ("librdkafka", 12))?;
    let [_, in_place] = &changed[..] else { return Err("two kinds".into()) };
    assert!(in_place.contains("copartition settings java --like librdkafka:consistent_random"));
    assert!(!in_place.contains("auto.offset.reset") && !in_place.contains("--alter"));
    let [shrunk] = &steps(("java", 24), ("java", 12))?[..] else { return Err("one way".into()) };
    assert!(shrunk.contains("--create --topic NEW --partitions 12"));
    assert!(steps(("java", 12), ("kafkajs", 12))?.is_empty());
    Ok(())
}

/// Real librdkafka wrote the records of the example, see its README.
#[test]
fn who_wrote_the_records_is_found_unless_it_is_named() -> Outcome {
    let payments = include_bytes!("../../../examples/data/payments.ndjson");
    let plan = |partitioner, to: Option<&str>, n| -> Outcome<PlanTotals> {
        let mut moves = moves(("java", 12), (to.unwrap_or("java"), n))?;
        let fields = ReadOptions::default();
        moves.read_source(
            open(InputFormat::Ndjson, "in", Box::new(&payments[..]), &fields)?.as_mut(),
        )?;
        if partitioner == "found" {
            moves.infer_current_partitioner(to.is_none());
        }
        Ok(plan(&moves).totals)
    };
    let moved = |plan: &PlanTotals| {
        plan.counted.as_ref().map(|counted| (counted.moved_keys, counted.elsewhere_records))
    };
    let to_java = plan("found", Some("java"), 12)?;
    assert_eq!(to_java.from.partitioner, "librdkafka:consistent_random");
    assert_eq!(moved(&to_java), Some((36, 0)));
    // No change of the partitioner: it stays who it is.
    let grown = plan("found", None, 24)?;
    assert_eq!([grown.from.partitioner, grown.to.partitioner], ["librdkafka:consistent_random"; 2]);
    assert_eq!(moved(&grown), Some((17, 0)));
    // Java was named, and did not write them: that nothing moves is not the answer.
    let named = plan("java", Some("java"), 12)?;
    assert_eq!(moved(&named), Some((0, 36)));
    assert!(named.sentence.starts_with("36 of 40 records are not where java puts them"));
    Ok(())
}

/// Real Java wrote 80 of these records and real librdkafka 30, see the example's README. Two of the 30
/// are where Java puts them too.
#[test]
fn only_the_records_of_the_client_that_changes_move() -> Outcome {
    let purchases = include_bytes!("../../../examples/data/purchases.ndjson");
    let mut moves = moves(("java", 12), ("java", 12))?;
    let fields = ReadOptions::default();
    moves.read_source(
        open(InputFormat::Ndjson, "in", Box::new(&purchases[..]), &fields)?.as_mut(),
    )?;
    moves.infer_current_partitioner(false);
    let plan = plan(&moves).totals;
    assert_eq!(plan.from.partitioner, "librdkafka:consistent_random");
    let counted = plan.counted.ok_or("keys were counted")?;
    assert_eq!((counted.keys, counted.moved_keys, counted.moved_records), (40, 28, 28));
    assert_eq!(counted.elsewhere_records, 0);
    Ok(())
}

#[test]
fn where_keys_are_ignored_nobody_can_tell_which_ones_move() -> Outcome {
    let rows = (0..600).map(|turn| format!("user-{},{}\n", turn % 77, turn % 12));
    let rows = format!("key,partition\n{}", rows.collect::<String>());
    let fields = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        ..ReadOptions::default()
    };
    let mut moves = moves(("java", 12), ("java", 24))?;
    let input = Box::new(std::io::Cursor::new(rows));
    moves.read_source(open(InputFormat::Csv, "rows.csv", input, &fields)?.as_mut())?;
    moves.infer_current_partitioner(true);
    let sentence = plan(&moves).totals.sentence;
    assert!(sentence.ends_with("cannot tell which keys move"), "{sentence}");
    Ok(())
}

#[test]
fn records_that_are_not_where_the_partitioner_puts_them_are_counted() -> Outcome {
    // user-3 is Java's 5 of 6, user-1 its 2.
    let rows = "key,partition,count\nuser-3,5,2\nuser-3,0,9\nuser-1,2,1\nuser-1,,4\nNONE,1,7\n";
    let fields = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        weight_field: Some("count".into()),
        null_token: Some(b"NONE".to_vec()),
        ..ReadOptions::default()
    };
    let mut moves = moves(("java", 6), ("java", 12))?;
    let input = Box::new(std::io::Cursor::new(rows));
    moves.read_source(open(InputFormat::Csv, "rows.csv", input, &fields)?.as_mut())?;
    let counted = plan(&moves).totals.counted.ok_or("keys were counted")?;
    assert_eq!((counted.records, counted.null_key_records), (23, 7));
    assert_eq!((counted.keys, counted.elsewhere_records), (2, 9));
    Ok(())
}

#[test]
fn a_partition_that_the_topic_does_not_have_is_an_error() -> Outcome {
    let fields = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        ..ReadOptions::default()
    };
    let mut moves = moves(("java", 6), ("java", 12))?;
    let input = Box::new(&b"key,partition\nuser-3,5\nuser-3,6\n"[..]);
    let mut source = open(InputFormat::Csv, "rows.csv", input, &fields)?;
    let why = moves.read_source(source.as_mut()).map_err(|why| why.to_string());
    let wanted = "rows.csv:3: partition must be a whole number below 6, the partition count, got 6";
    assert_eq!(why, Err(wanted.to_string()));
    Ok(())
}

#[test]
fn records_that_no_number_counts_are_an_error_of_every_question() -> Outcome {
    let rows = format!("key,partition,count\nuser-1,2,{0}\nuser-1,2,{0}\n", u64::MAX);
    let fields = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        weight_field: Some("count".into()),
        ..ReadOptions::default()
    };
    let source = || {
        open(InputFormat::Csv, "rows.csv", Box::new(std::io::Cursor::new(rows.clone())), &fields)
    };
    let n = PartitionCount::try_from(6)?;
    let refused = [
        moves(("java", 6), ("java", 12))?.read_source(source()?.as_mut()),
        ObservedTopic::new(n, 10).read_source(source()?.as_mut()),
        VerifyOptions::default().start(n)?.read_source(source()?.as_mut()),
        SpreadCounter::new(&resolve("java")?, n, SimulatedAssigner::Apart, 0)?
            .read_source(source()?.as_mut()),
    ];
    for refused in refused {
        let why = refused.map_err(|why| why.to_string());
        let wanted = "rows.csv:3: records must add up to less than 2^64".to_string();
        assert_eq!(why, Err(wanted));
    }
    Ok(())
}
