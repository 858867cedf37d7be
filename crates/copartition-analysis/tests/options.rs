//! Tests what the options of the questions decide for every caller: defaults, checks and rules.

use std::sync::atomic::{AtomicBool, Ordering};

use copartition::{PartitionCount, resolve};
use copartition_analysis::records::{RecordFilter, RecordSource};
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{
    Analysis, AnalysisResult, CompareOptions, Error, ErrorKind, FindOptions, IdentifyOptions,
    PlanOptions, SpreadOptions, VerifyOptions,
};
use copartition_input::{InputFormat, ReadOptions, open};

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

const N: PartitionCount = PartitionCount::new(12).expect("12 is a partition count");

/// 40 records that librdkafka wrote to 12 partitions.
fn payments() -> Outcome<Box<dyn RecordSource>> {
    let records = include_bytes!("../../../examples/data/payments.ndjson");
    Ok(open(InputFormat::Ndjson, "payments", Box::new(&records[..]), &ReadOptions::default())?)
}

fn lines(keys: String) -> Outcome<Box<dyn RecordSource>> {
    Ok(open(
        InputFormat::Lines,
        "keys",
        Box::new(std::io::Cursor::new(keys)),
        &ReadOptions::default(),
    )?)
}

fn about_payments<A: Analysis>(mut analysis: A) -> Outcome<A::Output> {
    analysis.read_source(payments()?.as_mut())?;
    Ok(analysis.finish()?)
}

#[test]
fn verify_expects_java_allows_no_mismatch_and_lists_ten() -> Outcome {
    let verified = about_payments(VerifyOptions::default().start(N)?)?;
    assert_eq!((verified.totals.partitioner, verified.totals.passed), ("java", Some(false)));
    assert_eq!((verified.totals.wrong_records, verified.mismatches.len()), (36, 10));
    Ok(())
}

#[test]
fn plan_finds_the_partitioner_only_if_none_is_given() -> Outcome {
    const FOUND: &str = "librdkafka:consistent_random";
    let java = Some(resolve("java")?);
    for (partitioner, to_partitioner, expected) in [
        (None, None, [FOUND, FOUND]),
        (None, java, [FOUND, "java"]),
        (java, None, ["java", "java"]),
    ] {
        let to = PartitionCount::new(24);
        let options =
            PlanOptions { partitioner, to_partitions: to, to_partitioner, ..Default::default() };
        let plan = about_payments(options.start(N)?)?.totals;
        assert_eq!([plan.from.partitioner, plan.to.partitioner], expected);
    }
    Ok(())
}

#[test]
fn a_missing_option_is_named_in_the_callers_spelling() -> Outcome {
    let why = PlanOptions::default().run_without_records(N).err().ok_or("no error")?;
    assert_eq!(why.to_string(), "to or to_partitioner must be given");
    assert_eq!(why.with_camel_case_options().to_string(), "to or toPartitioner must be given");
    assert_eq!(Error::new("got user_id").with_camel_case_options().to_string(), "got user_id");
    Ok(())
}

#[test]
fn compare_needs_two_topics() -> Outcome {
    let options = CompareOptions::default();
    let why = options.run(&[options.new_topic("orders".into(), N)]).err().ok_or("no error")?;
    assert_eq!(why.to_string(), "topics must be at least 2, got 1");
    Ok(())
}

#[test]
fn an_error_about_a_record_keeps_its_kind() -> Outcome {
    for (since, expected) in
        [(None, ErrorKind::MissingPartition), (Some(0), ErrorKind::MissingTimestamp)]
    {
        let mut analysis = IdentifyOptions::default().start(N)?;
        let part = RecordFilter { since, ..RecordFilter::default() };
        let added =
            part.apply(lines("user-1\n".into())?.as_mut(), |source| analysis.read_source(source));
        let why = added.err().ok_or("no error")?;
        assert_eq!(why.kind(), expected);
        assert!(why.to_string().starts_with("keys:1: "), "{why}");
    }
    Ok(())
}

#[test]
fn spread_gives_no_cause_for_an_interrupted_input() -> Outcome {
    static STOPPED: AtomicBool = AtomicBool::new(false);
    let keys: String = (0..900).map(|number| format!("hot\n{number}\n")).collect();
    for is_interrupted in [false, true] {
        let mut analysis = SpreadOptions::default().start(N)?;
        analysis.read_source(lines(keys.clone())?.as_mut())?;
        STOPPED.store(is_interrupted, Ordering::Relaxed);
        let part = RecordFilter { stop_flag: Some(&STOPPED), ..RecordFilter::default() };
        part.apply(lines(keys.clone())?.as_mut(), |source| analysis.read_source(source))?;
        let screen = TerminalOptions { width: 100, has_color: false, show_details: false };
        let text = analysis.finish()?.to_report("keys", 10).to_text(screen);
        assert_eq!(text.contains("\ncause "), !is_interrupted, "{text}");
    }
    Ok(())
}

#[test]
fn find_reads_the_keys_own_partition_first() -> Outcome {
    let passes = |key: Option<&[u8]>, all_partitions| -> Outcome<Vec<Vec<u32>>> {
        let options = FindOptions { all_partitions, ..Default::default() };
        let passes = options.start(key, PartitionCount::try_from(6)?)?.read_passes();
        Ok(passes.map(|is_read| (0..6).filter(|partition| is_read(*partition)).collect()).collect())
    };
    assert_eq!(passes(Some(b"user-3"), false)?, [[5]]);
    assert_eq!(passes(Some(b"user-3"), true)?, [vec![5], vec![0, 1, 2, 3, 4]]);
    assert_eq!(passes(None, true)?, [[0, 1, 2, 3, 4, 5]]);
    assert!(passes(None, false).is_err_and(|why| why.to_string().ends_with("--all-partitions")));
    Ok(())
}
