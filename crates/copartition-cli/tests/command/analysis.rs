//! Compares the CLI's JSON output with the recorded results in `tests/analysis/`. The Python and
//! Node.js tests use the same files, so all three must give the same results.

use std::collections::HashSet;
use std::process::Output;

use serde_json::Value;
use snapbox::Data;

use crate::{Case, as_array, as_str, assert_cases, copartition, read_json, repo_path, transcript};

/// The functions whose results have the field `passed`.
const CHECKS: [&str; 5] = ["identify", "split_keys", "verify", "compare", "check_config"];

#[test]
fn json_output_equals_every_recorded_result() {
    let directory = repo_path("tests/analysis");
    let file = read_json(&directory.join("cases.json"));
    let mut outcomes = HashSet::new();
    let cases =
        as_array(&file["cases"]).iter().filter(|case| case["error"].is_null()).map(|case| {
            let output = run_case(case);
            let name = as_str(&case["name"]);
            assert!(
                !output.stdout.is_empty(),
                "{name}: {}",
                String::from_utf8_lossy(&output.stderr)
            );
            assert_exit_status_follows_passed(case, &output);
            outcomes.insert((as_str(&case["function"]), output.status.code()));

            let recorded = directory.join("expected").join(name).with_extension("json");
            Case {
                name: name.into(),
                expected: Data::read_from(&recorded, None),
                actual: String::from_utf8(output.stdout).unwrap(),
            }
        });
    assert_cases(60, cases);

    // The exit status must have been compared with `passed` for every outcome of every check.
    for check in CHECKS {
        for status in [0, 1, 3] {
            assert!(outcomes.contains(&(check, Some(status))), "no {check} exits with {status}");
        }
    }
}

#[test]
fn invalid_input_gives_the_shared_error() {
    let file = read_json(&repo_path("tests/analysis/cases.json"));
    let cases: Vec<_> =
        as_array(&file["cases"]).iter().filter(|case| !case["error"].is_null()).collect();
    assert!(!cases.is_empty());
    for case in cases {
        let output = run_case(case);
        let message = String::from_utf8(output.stderr).unwrap();
        assert_eq!(output.status.code(), Some(2), "{}", case["name"]);
        assert!(message.contains(as_str(&case["error"])), "{}: {message}", case["name"]);
    }
}

/// Runs a case's command with the flags that read its columns.
fn run_case(case: &Value) -> Output {
    let mut command = copartition(&[]);
    command.args(as_str(&case["command"]).split(' ')).args(["--format", "json"]);
    if !as_array(&case["samples"]).is_empty() {
        command.args(["--key-field", "key"]);
        if case["text_keys"].is_null() {
            command.args(["--key-format", "hex"]);
        }
    }
    for column in as_array(&case["columns"]) {
        command.args(flags_for_column(as_str(column)));
    }
    transcript::run(command.current_dir(repo_path("tests/analysis/samples")), "")
}

/// Asserts that the result of a check has the `passed` that its exit status stands for.
fn assert_exit_status_follows_passed(case: &Value, output: &Output) {
    if !CHECKS.contains(&as_str(&case["function"])) {
        return;
    }
    let result: Value = serde_json::from_slice(&output.stdout).unwrap();
    let expected = match output.status.code() {
        Some(0) => Value::Bool(true),
        Some(1) => Value::Bool(false),
        Some(3) => Value::Null,
        code => panic!("{} exited with {code:?}", case["name"]),
    };
    assert_eq!(result.get("passed"), Some(&expected), "{}", case["name"]);
}

/// Returns the flags that make the CLI read a column of a sample file.
fn flags_for_column(column: &str) -> &'static [&'static str] {
    match column {
        "observed" => &["--partition-field", "partition"],
        "weights" => &["--weight-field", "weight"],
        "offsets" => &["--offset-field", "offset"],
        "timestamps" => &["--timestamp-field", "timestamp"],
        "tombstones" => &["--value-field", "value"],
        // The case's own command names the label's field with `--by`.
        "labels" => &[],
        column => panic!("unknown column {column}"),
    }
}
