//! Tests the defaults, validation and error messages of the options types, such as
//! [`VerifyOptions`]. The CLI and all bindings go through these types, so they share this
//! behaviour.

use std::sync::atomic::{AtomicBool, Ordering};

use copartition::{PartitionCount, resolve};
use copartition_analysis::records::{RecordFilter, RecordSource};
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{
    Analysis, AnalysisResult, CompareOptions, Error, ErrorKind, FindOptions, IdentifyOptions,
    PlanOptions, SpreadOptions, VerifyOptions,
};
use copartition_input::{InputFormat, ReadOptions, open};

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

const PARTITION_COUNT: PartitionCount = PartitionCount::new(12).expect("12 is a partition count");

/// Opens an example topic: 40 records that librdkafka wrote to 12 partitions.
fn open_payments() -> TestResult<Box<dyn RecordSource>> {
    let records = include_bytes!("../../../examples/data/payments.ndjson");
    Ok(open(InputFormat::Ndjson, "payments", Box::new(&records[..]), &ReadOptions::default())?)
}

/// Opens `keys` as an input with one key per line, and no partitions or timestamps.
fn open_lines(keys: String) -> TestResult<Box<dyn RecordSource>> {
    Ok(open(
        InputFormat::Lines,
        "keys",
        Box::new(std::io::Cursor::new(keys)),
        &ReadOptions::default(),
    )?)
}

/// Runs `analysis` on the records of [`open_payments`].
fn analyze_payments<A: Analysis>(mut analysis: A) -> TestResult<A::Output> {
    analysis.read_source(open_payments()?.as_mut())?;
    Ok(analysis.finish()?)
}

#[test]
fn verify_by_default_expects_java_allows_no_mismatch_and_lists_ten() -> TestResult {
    let verified = analyze_payments(VerifyOptions::default().start(PARTITION_COUNT)?)?;
    assert_eq!((verified.totals.partitioner, verified.totals.passed), ("java", Some(false)));
    assert_eq!((verified.totals.wrong_records, verified.mismatches.len()), (36, 10));
    Ok(())
}

#[test]
fn plan_infers_the_partitioner_only_if_none_is_specified() -> TestResult {
    const INFERRED: &str = "librdkafka:consistent_random";
    let java = Some(resolve("java")?);
    for (partitioner, to_partitioner, expected) in [
        (None, None, [INFERRED, INFERRED]),
        (None, java, [INFERRED, "java"]),
        (java, None, ["java", "java"]),
    ] {
        let to_partitions = PartitionCount::new(24);
        let options =
            PlanOptions { partitioner, to_partitions, to_partitioner, ..Default::default() };
        let plan = analyze_payments(options.start(PARTITION_COUNT)?)?.totals;
        assert_eq!([plan.from.partitioner, plan.to.partitioner], expected);
    }
    Ok(())
}

#[test]
fn option_names_in_an_error_can_be_converted_to_camel_case() -> TestResult {
    let error =
        PlanOptions::default().run_without_records(PARTITION_COUNT).err().ok_or("no error")?;
    assert_eq!(error.to_string(), "to or to_partitioner must be given");
    assert_eq!(error.with_camel_case_options().to_string(), "to or toPartitioner must be given");
    // Text that is not an option name keeps its underscores.
    assert_eq!(Error::new("got user_id").with_camel_case_options().to_string(), "got user_id");
    Ok(())
}

#[test]
fn compare_needs_two_topics() -> TestResult {
    let options = CompareOptions::default();
    let error = options
        .run(&[options.new_topic("orders".into(), PARTITION_COUNT)])
        .err()
        .ok_or("no error")?;
    assert_eq!(error.to_string(), "at least 2 topics are needed to compare, got 1");
    Ok(())
}

#[test]
fn an_error_about_a_record_keeps_its_kind() -> TestResult {
    for (since, expected) in
        [(None, ErrorKind::MissingPartition), (Some(0), ErrorKind::MissingTimestamp)]
    {
        let mut analysis = IdentifyOptions::default().start(PARTITION_COUNT)?;
        let filter = RecordFilter { since, ..RecordFilter::default() };
        let result = filter
            .apply(open_lines("user-1\n".into())?.as_mut(), |source| analysis.read_source(source));
        let error = result.err().ok_or("no error")?;
        assert_eq!(error.kind(), expected);
        assert!(error.to_string().starts_with("keys:1: "), "{error}");
    }
    Ok(())
}

#[test]
fn spread_gives_no_cause_for_an_interrupted_input() -> TestResult {
    static STOPPED: AtomicBool = AtomicBool::new(false);
    let keys: String = (0..900).map(|number| format!("hot\n{number}\n")).collect();
    for is_interrupted in [false, true] {
        let mut analysis = SpreadOptions::default().start(PARTITION_COUNT)?;
        analysis.read_source(open_lines(keys.clone())?.as_mut())?;
        STOPPED.store(is_interrupted, Ordering::Relaxed);
        let filter = RecordFilter { stop_flag: Some(&STOPPED), ..RecordFilter::default() };
        filter.apply(open_lines(keys.clone())?.as_mut(), |source| analysis.read_source(source))?;

        let terminal = TerminalOptions { width: 100, has_color: false, show_details: false };
        let text = analysis.finish()?.to_report("keys", 10).to_text(terminal);
        assert_eq!(text.contains("\ncause "), !is_interrupted, "{text}");
    }
    Ok(())
}

#[test]
fn find_reads_the_keys_own_partition_first() -> TestResult {
    // Returns the partitions that each pass over the topic reads.
    let partitions_per_pass = |key: Option<&[u8]>, all_partitions| -> TestResult<Vec<Vec<u32>>> {
        let options = FindOptions { all_partitions, ..Default::default() };
        let passes = options.start(key, PartitionCount::try_from(6)?)?.read_passes();
        Ok(passes.map(|is_read| (0..6).filter(|partition| is_read(*partition)).collect()).collect())
    };

    assert_eq!(partitions_per_pass(Some(b"user-3"), false)?, [[5]]);
    assert_eq!(partitions_per_pass(Some(b"user-3"), true)?, [vec![5], vec![0, 1, 2, 3, 4]]);
    assert_eq!(partitions_per_pass(None, true)?, [[0, 1, 2, 3, 4, 5]]);
    assert!(
        partitions_per_pass(None, false)
            .is_err_and(|error| error.to_string().ends_with("--all-partitions"))
    );
    Ok(())
}
