//! Compares the CLI with the test vectors in `tests/vectors/`, which were recorded from real Kafka
//! clients, serializers and brokers. Two files have other sources: `field_cases.json` has the
//! reports of users, and `errors.json` the messages of the core library.
//!
//! A *full run* is one with `COPARTITION_FULL_TESTS=1`, and any other is a *quick run*.

use std::collections::BTreeMap;

use copartition::{HashedInput, Partitioner};
use serde_json::Value;

use crate::scale::is_full_run;
use crate::{
    Case, as_array, as_str, assert_cases, copartition, read_json, repo_path, stdout_of, transcript,
};

#[test]
fn where_prints_the_placement_of_each_real_client() {
    let entries = std::fs::read_dir(repo_path("tests/vectors")).unwrap();
    let mut cases = Vec::new();
    let mut placement_count = 0;
    for file in entries.map(|entry| read_json(&entry.unwrap().path())) {
        // Files without a list of partition counts hold other kinds of vectors.
        let Some(counts) = file["partitions"].as_array() else { continue };
        let partitioners = file["sources"].as_object().unwrap();
        for (count_index, partition_count) in counts.iter().enumerate() {
            for (position, partitioner) in partitioners.keys().enumerate() {
                // A quick run tests each partitioner with only one count. The counts take turns,
                // starting with the last.
                let quick_run_index = counts.len() - 1 - position % counts.len();
                if !is_full_run() && count_index != quick_run_index {
                    continue;
                }
                let mut placements = recorded_placements(&file, partitioner, count_index);
                placement_count += placements.len();
                if hashes_other_input(partitioner) {
                    let nulls = placements.extract_if(.., |placement| placement.key == "null");
                    cases.extend(nulls.map(|null| Case {
                        expected: "exit Some(3)\n".into(),
                        ..placement_case(partitioner, partition_count, &[null])
                    }));
                }
                cases.push(placement_case(partitioner, partition_count, &placements));
            }
        }
    }

    let (min_cases, min_placements) = if is_full_run() { (1_222, 196_529) } else { (80, 12_000) };
    assert_cases(min_cases, cases);
    assert!(placement_count >= min_placements, "only {placement_count} placements were compared");
}

/// Returns whether a partitioner hashes something other than the key. In its vectors, `null` stands
/// for that input. For the CLI it is a null key, from which it cannot tell the partition.
fn hashes_other_input(name: &str) -> bool {
    let partitioner = Partitioner::named(name).unwrap();
    partitioner.hashed_input() != HashedInput::Key && partitioner.rule().is_some()
}

/// What a real client did with one key.
struct RecordedPlacement<'a> {
    /// The key in hexadecimal, or `null`.
    key: &'a str,
    /// The line that `where` must print: a partition, `unassigned` or `refused`.
    expected_line: String,
}

/// Returns the placements that a vector file has for one partitioner and one of its partition
/// counts.
fn recorded_placements<'a>(
    file: &'a Value,
    partitioner: &str,
    count_index: usize,
) -> Vec<RecordedPlacement<'a>> {
    // A rule that stands in for a partitioner does not share its handling of null keys.
    let includes_null_keys = name_for_raw_bytes(partitioner) == partitioner;
    as_array(&file["rows"])
        .iter()
        .filter(|row| !row[partitioner].is_null() && (includes_null_keys || !row["key"].is_null()))
        .map(|row| RecordedPlacement {
            key: row["key"].as_str().unwrap_or("null"),
            expected_line: match &row[partitioner][count_index] {
                Value::Null => "unassigned".into(),
                Value::String(refused) => refused.clone(),
                partition => partition.to_string(),
            },
        })
        .collect()
}

/// Sends the keys of `placements` to `where -`, and returns its output for comparison.
fn placement_case(
    partitioner: &str,
    partition_count: &Value,
    placements: &[RecordedPlacement<'_>],
) -> Case {
    let keys: Vec<&str> = placements.iter().map(|placement| placement.key).collect();
    let partition_count = partition_count.to_string();
    let arguments = ["where", "-", "-n", &partition_count, "-P", name_for_raw_bytes(partitioner)];
    let flags = ["--key-format", "hex", "--null-token", "null"];
    let output = transcript::run(copartition(&arguments).args(flags), &(keys.join("\n") + "\n"));
    let stdout = String::from_utf8(output.stdout).unwrap();

    let expected_lines = placements.iter().map(|placement| placement.expected_line.as_str());
    let expected_exit = if expected_lines.clone().any(|line| line == "refused") { 2 } else { 0 };
    Case {
        name: arguments.join(" "),
        expected: format_with_keys(&keys, expected_lines, Some(expected_exit)),
        actual: format_with_keys(&keys, stdout.lines(), output.status.code()),
    }
}

/// Returns a name for `-P` with which the CLI hashes arbitrary bytes as this partitioner does.
///
/// That is usually the partitioner's own name. It is the name of its rule if, under its own name,
/// the CLI would strip a schema id from the bytes or expect several values.
fn name_for_raw_bytes(name: &str) -> &str {
    let partitioner = Partitioner::named(name).unwrap();
    let strips_schema_id = partitioner.hashed_input() == HashedInput::KeyWithoutSchemaId;
    match partitioner.rule() {
        Some(rule) if strips_schema_id || rule.separator().is_some() => rule.name(),
        _ => name,
    }
}

/// Puts each key in front of its line of output, so that a difference shows the key.
fn format_with_keys<'a>(
    keys: &[&str],
    lines: impl Iterator<Item = &'a str>,
    exit_code: Option<i32>,
) -> String {
    let keys = keys.iter().copied().chain(std::iter::repeat("(no key)"));
    let text: String = keys.zip(lines).map(|(key, line)| format!("{key} {line}\n")).collect();
    format!("{text}exit {exit_code:?}\n")
}

#[test]
fn where_prints_the_hash_of_each_real_client() {
    // Each hash function of the vectors, with a rule that uses it.
    const RULES: [(&str, &str); 4] = [
        ("murmur2", "murmur2"),
        ("crc32", "crc32"),
        ("fnv1a", "fnv1a-abs"),
        ("kafkajs_legacy", "kafkajs-legacy"),
    ];
    let file = read_json(&repo_path("tests/vectors/hashes.json"));
    let rows = as_array(&file["rows"]);
    let keys: String = rows.iter().map(|row| format!("{}\n", as_str(&row["key"]))).collect();
    let cases = RULES.map(|(hash, rule)| {
        let flags = ["where", "-", "-n", "1", "--key-format", "hex", "--format", "ndjson", "-P"];
        let output = transcript::run(copartition(&flags).arg(rule), &keys);
        let results = parse_ndjson(&output.stdout);
        let actual = results.iter().map(|row| format!("{} {}\n", row["key_hex"], row["hash"]));
        let expected = rows.iter().map(|row| format!("{} {}\n", row["key"], row[hash]));
        Case { name: rule.into(), expected: expected.collect::<String>(), actual: actual.collect() }
    });
    assert_cases(4, cases);
    assert!(rows.len() >= 165, "only {} keys", rows.len());
}

#[test]
fn group_prints_the_partition_that_a_real_broker_used() {
    let file = read_json(&repo_path("tests/vectors/groups.json"));
    let cases = as_array(&file["rows"]).iter().map(|row| {
        let count = row["partitions"].to_string();
        let expected = format!("--- stdout\n{} (of {count})\n--- exit 0\n", row["partition"]);
        transcript_case(&["group", "-n", &count, "--", as_str(&row["group"])], expected)
    });
    assert_cases(49, cases);
}

#[test]
fn where_prints_the_partitions_that_users_have_reported() {
    let file = read_json(&repo_path("tests/vectors/field_cases.json"));
    let cases = as_array(&file["rows"]).iter().map(|row| {
        let count = row["partitions"].to_string();
        let (partitioner, key) = (as_str(&row["partitioner"]), as_str(&row["key"]));
        Case {
            name: as_str(&row["id"]).into(),
            expected: format!("{}\n", row["partition"]),
            actual: stdout_of(&[
                "where",
                "-n",
                &count,
                "-P",
                partitioner,
                "--key-format",
                "hex",
                key,
            ]),
        }
    });
    assert_cases(68, cases);
}

#[test]
fn errors_have_the_messages_of_the_core_library() {
    let file = read_json(&repo_path("tests/vectors/errors.json"));
    let cases = as_array(&file["rows"]).iter().filter_map(|row| {
        let count = row["partitions"].to_string();
        let arguments = match as_str(&row["call"]) {
            "partition_count" => vec!["where", "user-1", "-n", &count],
            "unknown_partitioner" => vec!["where", "user-1", "-n", "6", "-P", as_str(&row["name"])],
            "unknown_client" => vec!["settings", as_str(&row["name"]), "--like", "java"],
            // The CLI takes the hashed value out of the key, so it accepts these partitioners.
            "refused" if row["id"] == "key_not_hashed" => return None,
            "refused" => {
                let key_arguments = match row["key"].as_str() {
                    Some(key) => vec![key, "--key-format", "hex"],
                    None => vec!["--no-key"],
                };
                let partitioner = as_str(&row["partitioner"]);
                [vec!["where", "-n", &count, "-P", partitioner], key_arguments].concat()
            }
            // The CLI cannot cause these errors. They come from the hash API, from numeric keys
            // that are not passed as text, and from the drop-in partitioners.
            "no_hash" | "key_range" | "unknown_unassigned" | "unassigned" => return None,
            call => panic!("unknown call {call}"),
        };
        let expected = format!("--- stderr\ncopartition: {}\n--- exit 2\n", as_str(&row["text"]));
        Some(transcript_case(&arguments, expected))
    });
    assert_cases(51, cases);
}

/// Runs the CLI, and returns its transcript for comparison with `expected`.
fn transcript_case(arguments: &[&str], expected: String) -> Case {
    let output = transcript::run(&mut copartition(arguments), "");
    Case { name: arguments.join(" "), expected, actual: transcript::format(&output) }
}

fn parse_ndjson(stdout: &[u8]) -> Vec<Value> {
    let lines = std::str::from_utf8(stdout).unwrap().lines();
    lines.map(|line| serde_json::from_str(line).unwrap()).collect()
}

/// Only the values of `key_bytes.json` that can be written as arguments are tested.
#[test]
fn key_prints_the_bytes_that_real_serializers_wrote() {
    let file = read_json(&repo_path("tests/vectors/key_bytes.json"));
    // All values that need the same flags are passed to one process.
    let mut rows_by_flags: BTreeMap<Vec<String>, Vec<(String, &Value)>> = BTreeMap::new();
    for row in as_array(&file["rows"]) {
        if let Some(KeyArguments { flags, text }) =
            to_key_arguments(as_str(&row["form"]), &row["value"])
        {
            rows_by_flags.entry(flags).or_default().push((text, row));
        }
    }

    let mut cases = Vec::new();
    for (flags, rows) in &rows_by_flags {
        let mut command = copartition(&["key", "--format", "ndjson"]);
        command.args(flags).arg("--").args(rows.iter().map(|(text, _)| text));
        let mut results = parse_ndjson(&transcript::run(&mut command, "").stdout).into_iter();
        for (text, row) in rows {
            let result = results.next().unwrap_or_default();
            cases.push(Case {
                name: format!("key {} {text}", flags.join(" ")),
                expected: row["bytes"].to_string(),
                actual: find_key_hex(&result, &to_format_name(as_str(&row["form"]))),
            });
        }
    }
    assert_cases(232, cases);
}

/// Returns the hexadecimal bytes that a result of `key` has for `format`. They are in the result
/// itself if that is the format of `--as`, and otherwise in one of its `forms`.
fn find_key_hex(result: &Value, format: &str) -> String {
    if result["as"] == format {
        return result["key_hex"].to_string();
    }
    let mut forms = result["forms"].as_array().into_iter().flatten();
    let form = forms.find(|form| as_array(&form["names"]).iter().any(|name| name == format));
    form.map_or("nothing".into(), |form| form["key_hex"].to_string())
}

/// Converts the name of a key form in the vectors to its name in the CLI.
fn to_format_name(form: &str) -> String {
    match form {
        "string" => "utf8".into(),
        "json_string" => "json-string".into(),
        "bytes" => "hex".into(),
        form => form.replace('_', "-"),
    }
}

/// The arguments with which `copartition key` serializes one value.
struct KeyArguments {
    flags: Vec<String>,
    text: String,
}

/// Converts a value of the vectors to arguments. Returns `None` if no arguments can express it.
fn to_key_arguments(form: &str, value: &Value) -> Option<KeyArguments> {
    const SCHEMA_ID: (&str, &str) = ("schema-id", "schema_id");
    const MESSAGE_INDEXES: (&str, &str) = ("message-indexes", "message_indexes");
    const WINDOW_START: (&str, &str) = ("window-start", "start");
    const WINDOW_END: (&str, &str) = ("window-end", "end");

    let (inner_field, flag_fields): (&str, &[_]) = match form {
        "schema_id_prefix" => ("payload", &[SCHEMA_ID]),
        "schema_id_prefix_protobuf" | "schema_id_prefix_protobuf_deprecated" => {
            ("payload", &[SCHEMA_ID, MESSAGE_INDEXES])
        }
        "time_windowed" => ("inner", &[WINDOW_START]),
        "session_windowed" => ("inner", &[WINDOW_START, WINDOW_END]),
        _ => {
            let flags = vec![format!("--as={}", to_format_name(form))];
            return Some(KeyArguments { flags, text: format_plain_value(form, value)? });
        }
    };

    // A wrapped key is passed as its inner bytes, with one flag for each other field of the value.
    let mut flags = Vec::new();
    for (flag, field) in flag_fields {
        let json = value[field].to_string();
        flags.push(format!("--{flag}={}", json.trim_matches(['"', '[', ']'])));
    }
    flags.push("--as=hex".into());
    Some(KeyArguments { flags, text: as_str(&value[inner_field]).to_owned() })
}

/// Formats a value that is not a wrapped key as a user would type it. Returns `None` if that is not
/// possible.
///
/// The vectors store strings as hexadecimal UTF-16, and floating-point numbers as hexadecimal bits.
fn format_plain_value(form: &str, value: &Value) -> Option<String> {
    let bits = || u64::from_str_radix(as_str(value), 16).unwrap();
    let text = match form {
        "string" | "json_string" => {
            let units: Vec<u16> = as_str(value)
                .as_bytes()
                .chunks(4)
                .map(|digits| {
                    u16::from_str_radix(std::str::from_utf8(digits).unwrap(), 16).unwrap()
                })
                .collect();
            String::from_utf16(&units).ok()?
        }
        "bytes" | "int" | "long" | "short" | "boolean" => as_str(value).into(),
        "float" => f32::from_bits(bits().try_into().unwrap()).to_string(),
        "double" | "kafkajs_number" => f64::from_bits(bits()).to_string(),
        "uuid" => {
            let digits = as_str(value);
            [&digits[..8], &digits[8..12], &digits[12..16], &digits[16..20], &digits[20..]]
                .join("-")
        }
        _ => return None,
    };

    // An argument cannot contain NUL, and `-` means stdin. Text cannot distinguish the bit patterns
    // of NaN, which Java keeps for a float but not for a double.
    if text.contains('\0') || text == "-" || (form == "float" && text == "NaN") {
        return None;
    }
    Some(text)
}
