//! Compares the CLI's JSON output with the recorded results in `tests/analysis/`. The Python and
//! Node.js tests use the same files, so all three must give the same results.

use snapbox::Data;

use crate::{Case, as_array, as_str, assert_cases, copartition, read_json, repo_path, transcript};

#[test]
fn json_output_equals_every_recorded_result() {
    let directory = repo_path("tests/analysis");
    let file = read_json(&directory.join("cases.json"));
    let cases = as_array(&file["cases"]).iter().map(|case| {
        let mut command = copartition(&[]);
        command.args(as_str(&case["command"]).split(' ')).args(["--format", "json"]);
        if !as_array(&case["samples"]).is_empty() {
            command.args(["--key-field", "key", "--key-format", "hex"]);
        }
        for column in as_array(&case["columns"]) {
            command.args(flags_for_column(as_str(column)));
        }

        let output = transcript::run(command.current_dir(directory.join("samples")), "");
        let printed = if output.stdout.is_empty() { output.stderr } else { output.stdout };
        let name = as_str(&case["name"]);
        let recorded = directory.join("expected").join(name).with_extension("json");
        Case {
            name: name.into(),
            expected: Data::read_from(&recorded, None),
            actual: String::from_utf8(printed).unwrap(),
        }
    });
    assert_cases(30, cases);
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
