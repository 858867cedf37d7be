//! Tests how the report turns the output of benchmark programs into ratios and verdicts.
//!
//! A "bar" is a performance target, as in `bars.toml`. Each line of the test input has a workload,
//! an input size, a call and its times. The call `ours` is compared with the baseline `theirs`.

#![expect(clippy::indexing_slicing, reason = "indexing JSON gives null for a missing field")]

use benches::{Bar, Map, Result, Run, find_slowdowns, format_tables, load_bars};
use serde_json::Value;

#[test]
fn a_bar_is_missed_at_the_sizes_where_the_median_is_past_it() -> Result {
    let verdict = |bar: &str, medians: [f64; 2]| -> Result<String> {
        let [small, large] = medians;
        let output = format!("any\t4\tours\t{small}\nany\t8\tours\t{large}\n");
        let run =
            evaluate_one_bar(bar, &format!("{output}any\t4\ttheirs\t1\nany\t8\ttheirs\t1\n"))?;
        Ok(run.rows().map(|row| row.verdict.clone()).collect())
    };
    assert_eq!(verdict("<= 1.05x its time", [0.9, 1.05])?, "met");
    assert_eq!(verdict("<= 1.05x its time", [0.9, 1.06])?, "missed at 8");
    assert_eq!(verdict(">= 4x faster", [0.2501, 0.25])?, "missed at 4");
    assert_eq!(verdict("faster", [1.0, 1.1])?, "missed at 8");
    assert_eq!(verdict("times faster, no bar", [0.1, 100.0])?, "-");
    assert!(verdict("fast", [1.0, 1.0]).is_err());
    Ok(())
}

#[test]
fn a_slowdown_is_measured_against_the_recorded_run_and_not_the_bar() -> Result {
    for bar in ["<= 1x its time", "<= 9x its time", ">= 4x faster"] {
        let run = |times: &str| {
            evaluate_one_bar(bar, &format!("any\t4\tours\t{times}\nany\t4\ttheirs\t1,1,1\n"))
        };
        let recorded = run("1,1.5,2")?;
        for (times, count) in [("0.1,0.1,0.1", 0), ("1,2.55,9", 0), ("1,2.65,9", 1)] {
            let slowdowns = find_slowdowns(&run(times)?, &recorded);
            assert_eq!(slowdowns.map(|found| found.len()), Some(count), "{bar}: {times}");
        }

        let mut elsewhere = serde_json::to_value(recorded).map_err(|error| error.to_string())?;
        elsewhere["machine"]["cpu"] = "another CPU".into();
        let elsewhere = serde_json::from_value(elsewhere).map_err(|error| error.to_string())?;
        assert_eq!(find_slowdowns(&run("9,9,9")?, &elsewhere), None);
    }
    Ok(())
}

#[test]
fn only_a_bar_for_memory_is_a_limit() -> Result {
    let cells = "peak\t4\tours\t2\npeak\t4\ttheirs\t1\n";
    let memory = format!("unit\tpeak\tmegabytes\n{cells}");
    assert!(evaluate_one_bar("<= 1.9x its size", &memory)?.exceeds_memory_limit());
    assert!(!evaluate_one_bar("<= 2x its size", &memory)?.exceeds_memory_limit());
    assert!(!evaluate_one_bar("<= 1x its time", cells)?.exceeds_memory_limit());
    Ok(())
}

#[test]
fn a_kind_of_processor_can_have_its_own_bar() -> Result {
    let parse_bar = |on: &str| {
        toml::from_str::<Bar>(&format!("call = 'a'\nagainst = 'b'\nbar = 'faster'\n{on}"))
    };
    let bar = parse_bar("on.zen5 = '>= 9x faster'\non.xeon = '>= 5x faster'")
        .map_err(|error| error.to_string())?;
    assert_eq!(bar.limit_on("AMD EPYC, family 26, model 2").ratio, Some(9.0));
    assert_eq!(bar.limit_on("Intel(R) Xeon(R) Processor, family 6, model 207").ratio, Some(5.0));
    assert_eq!(bar.limit_on("AMD EPYC, family 25, model 1").ratio, Some(1.0));
    assert!(parse_bar("on.zen = 'faster'").is_err());
    Ok(())
}

#[test]
fn the_verdict_of_a_workload_without_sizes_lists_no_size() -> Result {
    let run = evaluate_one_bar("faster", "any\t-\tours\t2\nany\t-\ttheirs\t1\n")?;
    assert_eq!(run.rows().map(|row| row.verdict.as_str()).collect::<Vec<_>>(), ["missed"]);
    Ok(())
}

#[test]
fn ratios_compare_times_from_the_same_round() -> Result {
    // `ours` takes twice as long in each round, while the machine slows down tenfold.
    let run = evaluate_one_bar("<= 1x its time", "any\t4\ttheirs\t1,3,10\nany\t4\tours\t2,6,20\n")?;
    let ratios: Vec<[f64; 3]> = run.rows().flat_map(|row| row.ratios.values().copied()).collect();
    assert_eq!(ratios, [[2.0, 2.0, 2.0]]);
    Ok(())
}

#[test]
fn a_bar_without_sizes_covers_the_sizes_that_earlier_bars_do_not() -> Result {
    let cells = ["4", "8", "16"].map(|size| format!("a\t{size}\tours\t1\na\t{size}\ttheirs\t2\n"));
    let run = evaluate_bars(
        &["bar = 'faster', sizes = ['8']", "bar = 'times faster, no bar'"],
        &cells.concat(),
    )?;
    let sizes: Vec<Vec<&String>> = run.rows().map(|row| row.ratios.keys().collect()).collect();
    assert_eq!(sizes, [vec!["8"], vec!["4", "16"]]);
    Ok(())
}

#[test]
fn a_bar_without_its_timings_is_an_error() {
    let error = |output| evaluate_one_bar("faster", output).err().unwrap_or_default();
    assert_eq!(error("murmur2\t4\tours\t1.0,2.0\n"), "theirs was not timed: murmur2, 4");
    assert_eq!(error("version\tx\t1\n"), "nothing was timed");
    assert_eq!(error("Traceback\n"), "not a line of timings: Traceback");
}

#[test]
fn a_size_limit_is_required_for_memory_and_refused_for_time() {
    let cells = "peak\t4\tours\t1\npeak\t4\ttheirs\t2\n";
    let memory = format!("unit\tpeak\tmegabytes\n{cells}");
    assert!(evaluate_one_bar("<= 1x its size", &memory).is_ok());
    assert!(evaluate_one_bar("<= 1x its time", &memory).is_err());
    assert!(evaluate_one_bar("<= 1x its size", cells).is_err());
}

#[test]
fn a_kernel_that_the_machine_lacks_is_not_measured_rather_than_missed() -> Result {
    let run = evaluate_one_bar(
        ">= 8x faster",
        "absent\tours\tno such processor\nany\tUUID\ttheirs\t9.0\n",
    )?;
    assert_eq!(run.summary(), "0 bars met, 0 missed, 1 not measured");
    let tables = format_tables(&run);
    assert!(tables.contains("`ours` was not measured: no such processor"), "{tables}");
    assert!(!tables.contains('|'), "{tables}");
    assert!(!run.is_partial());
    Ok(())
}

#[test]
fn a_host_that_was_not_measured_counts_as_neither_met_nor_missed() -> Result {
    let run = Run::new(&load_bars("single")?, "host\tNode.js\nnot measured\tmissing: Node.js\n")?;
    assert_eq!(run.summary(), "0 bars met, 0 missed, 5 not measured");
    assert!(format_tables(&run).contains("not measured: missing: Node.js"));
    assert!(run.is_partial());
    Ok(())
}

#[test]
fn every_bar_has_timings_in_the_recorded_run() -> Result {
    // Each case has a benchmark, its recorded run, and the output for a kernel that the run lacks.
    let complete = ["single", "columns", "hooks", "files", "live"].map(|name| (name, name, ""));
    let batches =
        [("batches", "batches-avx512", ""), ("batches", "batches", "absent\tavx512\tno AVX-512\n")];
    for (benchmark, name, absent) in complete.into_iter().chain(batches) {
        let path = format!("{}/results/{name}.json", env!("CARGO_MANIFEST_DIR"));
        let json = std::fs::read_to_string(path).map_err(|error| error.to_string())?;
        let recorded: Value = serde_json::from_str(&json).map_err(|error| error.to_string())?;
        let run = Run::new(&load_bars(benchmark)?, &(to_program_output(&recorded) + absent));
        let run = run.map_err(|error| format!("{name}: {error}"))?;
        assert_eq!(run.hosts.len(), recorded["hosts"].as_array().map_or(0, Vec::len), "{name}");
    }
    Ok(())
}

/// Converts the median times of a recorded run back to the output of its benchmark programs.
fn to_program_output(recorded: &Value) -> String {
    let mut lines = String::new();
    for host in recorded["hosts"].as_array().into_iter().flatten() {
        lines += &format!("host\t{}\n", host["host"].as_str().unwrap_or_default());
        for keys in host["megabytes"].as_object().into_iter().flat_map(|workloads| workloads.keys())
        {
            lines += &format!("unit\t{keys}\tmegabytes\n");
        }
        let units = ["nanoseconds_a_key", "megabytes"].map(|unit| host[unit].as_object());
        for (keys, calls) in units.into_iter().flatten().flatten() {
            for (call, sizes) in calls.as_object().into_iter().flatten() {
                for (size, median) in sizes.as_object().into_iter().flatten() {
                    lines += &format!("{keys}\t{size}\t{call}\t{median}\n");
                }
            }
        }
    }
    lines
}

/// Evaluates a single bar with the given limit, such as `>= 4x faster`.
fn evaluate_one_bar(limit: &str, output: &str) -> Result<Run> {
    evaluate_bars(&[&format!("bar = '{limit}'")], output)
}

/// Evaluates bars that compare `ours` with `theirs`. Each element of `bar_fields` has the remaining
/// TOML fields of one bar.
fn evaluate_bars(bar_fields: &[&str], output: &str) -> Result<Run> {
    let tables: Vec<String> = bar_fields
        .iter()
        .map(|fields| format!("{{ call = 'ours', against = 'theirs', {fields} }}"))
        .collect();
    let bars: Map<Vec<Bar>> = toml::from_str(&format!("Shell = [{}]", tables.join(", ")))
        .map_err(|error| error.to_string())?;
    Run::new(&bars, &format!("host\tShell\n{output}"))
}
