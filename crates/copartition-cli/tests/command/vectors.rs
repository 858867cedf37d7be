//! Compares the command with `tests/vectors/`: the answers of real clients, serializers and
//! brokers.

use std::collections::BTreeMap;

use copartition::{HashedInput, Partitioner};
use serde_json::Value;

use crate::scale::is_full_run;
use crate::{array, checkout, compare, copartition, json, printed, text, transcript};

#[test]
fn every_placement_is_the_clients() {
    let files = std::fs::read_dir(checkout("tests/vectors")).unwrap();
    let mut cases = Vec::new();
    let mut placements = 0;
    for file in files.map(|file| json(&file.unwrap().path())) {
        // Files without partition counts have another format.
        let Some(counts) = file["partitions"].as_array() else { continue };
        for (index, n) in counts.iter().enumerate() {
            for (position, name) in file["sources"].as_object().unwrap().keys().enumerate() {
                // A quick run asks each partitioner for one count, and the counts take turns.
                if !is_full_run() && index != counts.len() - 1 - position % counts.len() {
                    continue;
                }
                let asked = hashing_as_given(name);
                let is_asked = |row: &&Value| asked == name || !row["key"].is_null();
                let rows = array(&file["rows"]).iter().filter(|row| !row[name].is_null());
                let rows = rows.filter(is_asked);
                let (keys, answers): (Vec<&str>, Vec<String>) = rows
                    .map(|row| (row["key"].as_str().unwrap_or("null"), word(&row[name][index])))
                    .unzip();
                let command = ["where", "-", "-n", &n.to_string(), "-P", asked];
                let flags = ["--key-format", "hex", "--null-token", "null"];
                let done =
                    transcript::run(copartition(&command).args(flags), &(keys.join("\n") + "\n"));
                let came = String::from_utf8(done.stdout).unwrap();
                let exit = if answers.iter().any(|answer| answer == "refused") { 2 } else { 0 };
                placements += answers.len();
                cases.push((
                    command.join(" "),
                    shown(&keys, answers.iter().map(String::as_str), Some(exit)),
                    shown(&keys, came.lines(), done.status.code()),
                ));
            }
        }
    }
    let (min_cases, min_placements) = if is_full_run() { (1_222, 196_529) } else { (80, 12_000) };
    compare(min_cases, cases);
    assert!(placements >= min_placements, "only {placements} placements were compared");
}

/// Returns a name under which the command hashes any bytes like this partitioner. Under its own name it
/// would cut off a schema id, or ask for several values.
fn hashing_as_given(name: &str) -> &str {
    let partitioner = Partitioner::named(name).unwrap();
    let is_cut = partitioner.hashed_input() == HashedInput::KeyWithoutSchemaId;
    let rule = partitioner.rule().filter(|rule| is_cut || rule.separator().is_some());
    rule.map_or(name, |rule| rule.name())
}

/// Writes each answer after its key, so that a difference shows the key.
fn shown<'a>(keys: &[&str], answers: impl Iterator<Item = &'a str>, exit: Option<i32>) -> String {
    let keys = keys.iter().copied().chain(std::iter::repeat("no key more"));
    let lines: String =
        keys.zip(answers).map(|(key, answer)| format!("{key} {answer}\n")).collect();
    format!("{lines}exit {exit:?}\n")
}

fn word(answer: &Value) -> String {
    match answer {
        Value::Null => "unassigned".into(),
        Value::String(refused) => refused.clone(),
        partition => partition.to_string(),
    }
}

#[test]
fn every_hash_is_the_clients() {
    // Each hash with a rule that has it.
    const RULES: [(&str, &str); 4] = [
        ("murmur2", "murmur2"),
        ("crc32", "crc32"),
        ("fnv1a", "fnv1a-abs"),
        ("kafkajs_legacy", "kafkajs-legacy"),
    ];
    let file = json(&checkout("tests/vectors/hashes.json"));
    let rows = array(&file["rows"]);
    let keys: String = rows.iter().map(|row| format!("{}\n", text(&row["key"]))).collect();
    let cases = RULES.map(|(hash, rule)| {
        let flags = ["where", "-", "-n", "1", "--key-format", "hex", "--format", "ndjson", "-P"];
        let done = transcript::run(copartition(&flags).arg(rule), &keys);
        let lines = String::from_utf8(done.stdout).unwrap();
        let lines = lines.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
        let came = lines.map(|line| format!("{} {}\n", line["key_hex"], line["hash"]));
        let expected = rows.iter().map(|row| format!("{} {}\n", row["key"], row[hash]));
        (rule.into(), expected.collect::<String>(), came.collect())
    });
    compare(4, cases);
    assert!(rows.len() >= 165, "only {} keys", rows.len());
}

#[test]
fn every_group_is_where_its_coordinator_is() {
    let file = json(&checkout("tests/vectors/groups.json"));
    let cases = array(&file["rows"]).iter().map(|row| {
        let n = row["partitions"].to_string();
        let expected = format!("--- stdout\n{} (of {n})\n--- exit 0\n", row["partition"]);
        answer(&["group", "-n", &n, "--", text(&row["group"])], expected)
    });
    compare(49, cases);
}

#[test]
fn every_field_case_has_the_partition_that_was_reported() {
    let file = json(&checkout("tests/vectors/field_cases.json"));
    let cases = array(&file["rows"]).iter().map(|row| {
        let (n, name) = (row["partitions"].to_string(), text(&row["partitioner"]));
        let arguments = ["where", "-n", &n, "-P", name, "--key-format", "hex", text(&row["key"])];
        (text(&row["id"]).into(), format!("{}\n", row["partition"]), printed(&arguments))
    });
    compare(68, cases);
}

#[test]
fn every_error_has_the_cores_text() {
    let file = json(&checkout("tests/vectors/errors.json"));
    let cases = array(&file["rows"]).iter().filter_map(|row| {
        let n = row["partitions"].to_string();
        let arguments = match text(&row["call"]) {
            "partition_count" => vec!["where", "user-1", "-n", &n],
            "unknown_partitioner" => vec!["where", "user-1", "-n", "6", "-P", text(&row["name"])],
            "unknown_client" => vec!["settings", text(&row["name"]), "--like", "java"],
            "refused" => {
                let key = row["key"]
                    .as_str()
                    .map_or(vec!["--no-key"], |key| vec![key, "--key-format", "hex"]);
                [vec!["where", "-n", &n, "-P", text(&row["partitioner"])], key].concat()
            }
            // Errors that the command does not have: for hashes, for numbers that are not text, and
            // for drop-ins.
            "no_hash" | "key_range" | "unknown_unassigned" | "unassigned" => return None,
            call => panic!("{call} is no call"),
        };
        let expected = format!("--- stderr\ncopartition: {}\n--- exit 2\n", text(&row["text"]));
        Some(answer(&arguments, expected))
    });
    compare(51, cases);
}

fn answer(arguments: &[&str], expected: String) -> (String, String, String) {
    let done = transcript::run(&mut copartition(arguments), "");
    (arguments.join(" "), expected, transcript::of(&done))
}

/// The values of `key_bytes.json` that can be arguments: their text, or a payload or inner key in
/// hexadecimal with flags for the wrapping.
#[test]
fn every_key_has_the_bytes_that_serializers_wrote() {
    let file = json(&checkout("tests/vectors/key_bytes.json"));
    let mut rows: BTreeMap<Vec<String>, Vec<(String, &Value)>> = BTreeMap::new();
    for row in array(&file["rows"]) {
        if let Some((flags, value)) = spoken(text(&row["form"]), &row["value"]) {
            rows.entry(flags).or_default().push((value, row));
        }
    }
    // One process for all values with the same flags.
    let cases = rows.iter().flat_map(|(flags, rows)| {
        let mut command = copartition(&["key", "--format", "ndjson"]);
        command.args(flags).arg("--").args(rows.iter().map(|(value, _)| value));
        let done = transcript::run(&mut command, "");
        let lines = String::from_utf8(done.stdout).unwrap();
        let mut lines = lines.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
        let cases = rows.iter().map(|(value, row)| {
            let line = lines.next().unwrap_or_default();
            let came = key_hex(&line, &format_of(text(&row["form"])));
            (format!("key {} {value}", flags.join(" ")), row["bytes"].to_string(), came)
        });
        cases.collect::<Vec<_>>()
    });
    compare(232, cases);
}

/// The bytes of a value, or of its wrapped form.
fn key_hex(line: &Value, format: &str) -> String {
    let around = line["forms"].as_array().into_iter().flatten();
    let form = around.filter(|form| array(&form["names"]).iter().any(|name| name == format));
    let form = if line["as"] == format { Some(line) } else { form.into_iter().next() };
    form.map_or("nothing".into(), |form| form["key_hex"].to_string())
}

/// The command's name for a form of the vectors.
fn format_of(form: &str) -> String {
    match form {
        "string" => "utf8".into(),
        "json_string" => "json".into(),
        "bytes" => "hex".into(),
        form => form.replace('_', "-"),
    }
}

/// The flags and the argument for a value; `None` if it cannot be an argument.
fn spoken(form: &str, value: &Value) -> Option<(Vec<String>, String)> {
    let around = |key: &str, flags: &[(&str, &str)]| {
        let flag = |(flag, member): &(&str, &str)| {
            let value = value[member].to_string();
            format!("--{flag}={}", value.trim_matches(['"', '[', ']']))
        };
        let flags = flags.iter().map(flag).chain(["--as=hex".into()]);
        Some((flags.collect(), text(&value[key]).to_owned()))
    };
    let bits = |digits: &Value| u64::from_str_radix(text(digits), 16).unwrap();
    let said = match form {
        "string" | "json_string" => {
            let units = text(value).as_bytes().chunks(4);
            let units =
                units.map(|four| u16::from_str_radix(std::str::from_utf8(four).unwrap(), 16));
            String::from_utf16(&units.map(Result::unwrap).collect::<Vec<_>>()).ok()?
        }
        "bytes" | "int" | "long" | "short" | "boolean" => text(value).into(),
        "float" => f32::from_bits(bits(value).try_into().unwrap()).to_string(),
        "double" | "kafkajs_number" => f64::from_bits(bits(value)).to_string(),
        "uuid" => {
            let digits = text(value);
            [&digits[..8], &digits[8..12], &digits[12..16], &digits[16..20], &digits[20..]]
                .join("-")
        }
        "schema_id_prefix" => return around("payload", &[("schema-id", "schema_id")]),
        "schema_id_prefix_protobuf" | "schema_id_prefix_protobuf_deprecated" => {
            let indexes = ("message-indexes", "message_indexes");
            return around("payload", &[("schema-id", "schema_id"), indexes]);
        }
        "time_windowed" => return around("inner", &[("window-start", "start")]),
        "session_windowed" => {
            return around("inner", &[("window-start", "start"), ("window-end", "end")]);
        }
        _ => return None,
    };
    // A NUL ends an argument, `-` is stdin, and text has only one NaN, like Java's double but not
    // its float.
    let cannot_be_said = said.contains('\0') || said == "-" || (form, &*said) == ("float", "NaN");
    (!cannot_be_said).then(|| (vec![format!("--as={}", format_of(form))], said))
}
