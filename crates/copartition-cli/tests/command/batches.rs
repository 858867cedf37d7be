//! Runs `place` and `spread` on the batches of keys in `tests/batches/`, written in each text
//! format, and compares the results with the expected partitions.
//!
//! A batch has either `expected`, with each key's partition (null if it is unassigned), or
//! `refused`, the index of the first key that the client refuses.

use std::path::Path;

use serde_json::{Value, json};

use crate::{
    Case, as_array, as_str, assert_cases, copartition, read_json, repo_path, scratch_dir,
    transcript,
};

/// The text that stands for a null key in the generated files.
const NULL_TOKEN: &str = "(missing)";

/// A file of keys in one format.
struct KeyFile {
    name: &'static str,
    /// The flags that the CLI needs to read the file.
    flags: &'static [&'static str],
    contents: Vec<u8>,
}

#[test]
fn place_and_spread_match_the_clients_in_every_file_format() {
    let directory = scratch_dir("batches");
    let batches = read_json(&repo_path("tests/batches/cases.json"));
    let mut cases = Vec::new();
    for batch in as_array(&batches["cases"]) {
        for KeyFile { name, flags, contents } in key_files(as_array(&batch["keys"])) {
            let path = directory.join(name);
            std::fs::write(&path, contents).unwrap();
            cases.push(place_case(batch, &path, flags));
            cases.extend(spread_case(batch, &path, flags));
        }
    }
    assert_cases(177, cases);
}

/// Formats `keys`, which are hexadecimal strings or null, as one file in each format.
fn key_files(keys: &[Value]) -> Vec<KeyFile> {
    const HEX_FLAGS: &[&str] = &["--key-format", "hex"];
    const FIELD_FLAGS: &[&str] = &["--key-format", "hex", "--key-field", "key"];

    let hex = |key: &Value| key.as_str().unwrap_or(NULL_TOKEN).to_owned();
    let lines = |format_line: &dyn Fn(&Value) -> String| {
        keys.iter().map(|key| format_line(key) + "\n").collect::<String>().into_bytes()
    };
    let csv = [b"a,key\n".into(), lines(&|key| format!("1,\"{}\"", hex(key)))].concat();
    let ndjson = lines(&|key| json!({ "key": key }).to_string());
    let mut files = vec![
        KeyFile { name: "keys-hex.txt", flags: HEX_FLAGS, contents: lines(&hex) },
        KeyFile { name: "keys.csv", flags: FIELD_FLAGS, contents: csv },
        KeyFile { name: "keys.ndjson", flags: FIELD_FLAGS, contents: ndjson },
    ];

    // A file with one raw key per line cannot hold a key that contains a line feed.
    let raw_keys: Vec<Vec<u8>> = keys.iter().map(decode_key).collect();
    if !raw_keys.iter().any(|key| key.contains(&b'\n')) {
        let contents = raw_keys.iter().flat_map(|key| [key, &b"\n"[..]].concat()).collect();
        files.push(KeyFile { name: "keys.txt", flags: &["--exact-bytes"], contents });
    }
    files
}

/// Returns the bytes of a hexadecimal key, or the null token for a null key.
fn decode_key(key: &Value) -> Vec<u8> {
    let Some(hex) = key.as_str() else { return NULL_TOKEN.into() };
    let pairs = hex.as_bytes().chunks(2).map(|pair| std::str::from_utf8(pair).unwrap());
    pairs.map(|pair| u8::from_str_radix(pair, 16).unwrap()).collect()
}

/// Runs `place`, which must print one line per key, up to the first key that the client refuses.
fn place_case(batch: &Value, path: &Path, flags: &[&str]) -> Case {
    let (stdout, exit_code) = run_on_file(&["place"], batch, path, flags);
    let name = format!("place {}: {}", path.display(), batch["name"]);
    if let Some(refused_index) = batch["refused"].as_u64() {
        return Case {
            name,
            expected: format!("{refused_index} rows, exit 2"),
            actual: format!("{} rows, exit {exit_code}", stdout.lines().count()),
        };
    }

    let format_line = |partition: &Value| match partition {
        Value::Null => "unassigned\n".into(),
        partition => format!("{partition}\n"),
    };
    let lines: String = as_array(&batch["expected"]).iter().map(format_line).collect();
    Case { name, expected: format!("{lines}exit 0"), actual: format!("{stdout}exit {exit_code}") }
}

/// Runs `spread`, which must count the records of each partition. Returns `None` if the batch has a
/// refused key or more than 1,000 partitions.
fn spread_case(batch: &Value, path: &Path, flags: &[&str]) -> Option<Case> {
    let partitions = batch["expected"].as_array()?;
    let partition_count = batch["partitions"].as_u64().filter(|count| *count <= 1000)?;
    let expected = (0..partition_count).map(|partition| {
        let records = partitions.iter().filter(|value| value.as_u64() == Some(partition)).count();
        format!("{partition},{records}\n")
    });

    let command = ["spread", "--counts-only", "--format", "csv"];
    let (stdout, _) = run_on_file(&command, batch, path, flags);
    // The header and the last column, `share`, are not compared.
    let actual =
        stdout.lines().skip(1).map(|row| row.rsplit_once(',').unwrap().0.to_owned() + "\n");
    Some(Case {
        name: format!("spread {}: {}", path.display(), batch["name"]),
        expected: expected.collect(),
        actual: actual.collect(),
    })
}

/// Runs a command with the batch's partitioner and partition count. Returns its stdout and its exit
/// status.
fn run_on_file(arguments: &[&str], batch: &Value, path: &Path, flags: &[&str]) -> (String, i32) {
    let mut command = copartition(arguments);
    command.arg(path).args(flags).args(["--null-token", NULL_TOKEN]);
    command.args(["-P", as_str(&batch["partitioner"]), "-n", &batch["partitions"].to_string()]);
    let output = transcript::run(&mut command, "");
    (String::from_utf8(output.stdout).unwrap(), output.status.code().unwrap())
}
