//! Compares the core with the *vectors* in `tests/vectors/`, which are results recorded from real
//! Kafka clients.
//!
//! Most of the files are *placement files*. They list partition counts, and have one row per key
//! with each partitioner's result for every count. `tests/README.md` describes all the formats.
//!
//! A [`Rule`] is the function from a key and a partition count to a partition, which several
//! partitioners can share. A client is *run* if `cargo xtask oracle` executes it to record vectors.

#![expect(
    clippy::unwrap_used,
    clippy::panic,
    clippy::indexing_slicing,
    reason = "a test must stop if it cannot read its vectors"
)]

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use copartition::{
    CLIENTS, DropIn, Error, ErrorId, Known, PARTITIONERS, PartitionCount, Partitioner, Placement,
    Rule, client_rows, group_partition, hash,
};
use serde_json::{Map, Value};

type JsonObject = Map<String, Value>;
type HashFn = fn(&[u8]) -> u32;

/// The vector files that are not placement files.
const NON_PLACEMENT_FILES: [&str; 6] =
    ["assigner_traces", "errors", "field_cases", "groups", "hashes", "key_bytes"];

/// The top-level fields of a placement file.
const PLACEMENT_FILE_FIELDS: [&str; 5] = ["_comment", "format", "partitions", "rows", "sources"];

#[test]
fn every_placement_matches_the_real_client() {
    let mut case_count = 0;
    let mut mismatches = Vec::new();
    for path in placement_files() {
        let file = read_vector_file(&path, &PLACEMENT_FILE_FIELDS);
        let file_name = path.file_stem().unwrap().to_str().unwrap().to_owned();
        let names: BTreeSet<&str> = sources(&file).collect();
        let counts: Vec<PartitionCount> = elements(&file["partitions"]).map(parse_count).collect();

        let mut seen_names = BTreeSet::new();
        for row in rows(&file) {
            let key = parse_key(&row["key"]);
            let key_hex = row["key"].as_str().unwrap_or("null");
            for (name, results) in row.iter().filter(|(name, _)| *name != "key") {
                assert!(
                    names.contains(name.as_str()),
                    "{file_name}/{key_hex}: {name} has no source"
                );
                let partitioner = Partitioner::named(name).unwrap();
                assert_eq!(
                    partitioner.name(),
                    name,
                    "{file_name}: not a canonical partitioner name"
                );

                let results: Vec<_> = elements(results).collect();
                assert_eq!(
                    results.len(),
                    counts.len(),
                    "{file_name}/{key_hex}/{name}: expected one result per count"
                );
                for (&n, expected) in counts.iter().zip(results) {
                    let actual = place(partitioner, key.as_deref(), n);
                    case_count += 1;
                    if actual != parse_placement(expected) {
                        let n = n.get();
                        mismatches.push(format!(
                            "{file_name}/{key_hex}/{name}/{n}: {expected}, got {actual:?}"
                        ));
                    }
                }
                seen_names.insert(name.as_str());
            }
        }
        assert_eq!(seen_names, names, "{file_name}: a source has no results");
    }
    assert!(
        mismatches.is_empty(),
        "{} of {case_count} differ:\n{}",
        mismatches.len(),
        mismatches.join("\n")
    );
    assert!(case_count >= 50_000, "only {case_count} placements ran");
}

/// Places a key. A tool that never hashes the key must refuse it, and then the rule that its error
/// names places the key. A null key follows the tool's own policy.
fn place(partitioner: &Partitioner, key: Option<&[u8]>, n: PartitionCount) -> Placement {
    let Err(error) = partitioner.check_hashes_key() else { return partitioner.place(key, n) };
    assert_eq!(partitioner.place(key, n), Placement::Refused);

    let placement = partitioner.place_input(key, n);
    if key.is_some() {
        let message = error.to_string();
        let (_, advice) = message.split_once("use the partitioner ").unwrap();
        let (rule, _) = advice.split_once(',').unwrap();
        assert_eq!(Partitioner::named(rule).unwrap().place(key, n), placement, "{message}");
    }
    placement
}

#[test]
fn every_client_marked_as_run_has_vectors() {
    let recorded = recorded_partitioners();
    let violations: Vec<String> = CLIENTS
        .iter()
        .filter(|row| matches!(row.known, Known::Run(_)))
        // A row whose partitioner is named after a rule is exempt, because its results may be
        // recorded under the name of a client with the same rule. For example, the hand-written
        // port `java-string-abs` was run as Maxwell's default.
        .filter(|row| !recorded.contains(row.partitioner) && Rule::named(row.partitioner).is_none())
        .map(|row| {
            let name = row.partitioner;
            format!(
                "{row}: is marked as run, but tests/vectors/ has no result of {name}: run the \
                 client by `cargo xtask oracle --write`, or end its row with `.read(SOURCE, WHY)`"
            )
        })
        .collect();
    assert!(violations.is_empty(), "\n\n{}\n", violations.join("\n"));
}

#[test]
fn every_rule_is_covered_by_vectors() {
    let recorded = recorded_partitioners();
    let rule = |partitioner: &Partitioner| partitioner.rule().map(Rule::name);
    let proven: BTreeSet<&str> = PARTITIONERS
        .iter()
        .filter(|partitioner| recorded.contains(partitioner.name()))
        .filter_map(rule)
        .collect();
    // This includes each entry of `RULES`, and a client's rule that is missing from that list.
    let all_rules: BTreeSet<&str> = PARTITIONERS.iter().filter_map(rule).collect();
    let violations: Vec<String> = all_rules
        .difference(&proven)
        .map(|rule| {
            format!(
                "tests/vectors/ has no results for the rule {rule}: record them from a real \
                 client (tests/README.md, \"Adding a client\")"
            )
        })
        .collect();
    assert!(violations.is_empty(), "\n\n{}\n", violations.join("\n"));
}

/// Returns the names of the partitioners for which a placement file has a real client's results.
fn recorded_partitioners() -> BTreeSet<String> {
    let files =
        placement_files().into_iter().map(|path| read_vector_file(&path, &PLACEMENT_FILE_FIELDS));
    files.flat_map(|file| sources(&file).map(str::to_owned).collect::<Vec<_>>()).collect()
}

/// A *field case* is an example from real-world use ("the field"): a key and its partition that a
/// Kafka user has published. The row's `source` says where.
#[test]
fn every_field_case_has_the_partition_that_was_reported() {
    let file = read_vectors("field_cases", &["_comment", "format", "rows"]);
    let mut case_count = 0;
    for row in rows(&file) {
        assert_fields(row, &["id", "key", "partition", "partitioner", "partitions", "source"]);
        let partitioner = Partitioner::named(row["partitioner"].as_str().unwrap()).unwrap();
        let actual =
            place(partitioner, parse_key(&row["key"]).as_deref(), parse_count(&row["partitions"]));
        assert_eq!(actual, parse_placement(&row["partition"]), "{}: {}", row["id"], row["source"]);
        case_count += 1;
    }
    assert!(case_count >= 68, "only {case_count} field cases ran");
}

#[test]
fn every_hash_matches_the_real_client() {
    let file = read_vectors("hashes", &["_comment", "format", "rows", "sources"]);
    let functions: [(&str, HashFn); 4] = [
        ("murmur2", hash::murmur2),
        ("crc32", hash::crc32),
        ("fnv1a", hash::fnv1a),
        ("kafkajs_legacy", hash::kafkajs_legacy),
    ];
    let mut case_count = 0;
    for row in rows(&file) {
        assert_fields(row, &["crc32", "fnv1a", "kafkajs_legacy", "key", "murmur2"]);
        let key = parse_key(&row["key"]).unwrap();
        for (name, function) in functions {
            let actual = u64::from(function(&key));
            assert_eq!(Some(actual), row[name].as_u64(), "hashes/{}/{name}", row["key"]);
            case_count += 1;
        }
    }
    assert!(case_count >= 600, "only {case_count} hashes ran");
}

#[test]
fn every_group_maps_to_its_recorded_coordinator_partition() {
    let file = read_vectors("groups", &["_comment", "format", "rows", "sources"]);
    let mut case_count = 0;
    for row in rows(&file) {
        assert_fields(row, &["group", "partition", "partitions"]);
        let group = row["group"].as_str().unwrap();
        let actual = u64::from(group_partition(group, parse_count(&row["partitions"])));
        assert_eq!(Some(actual), row["partition"].as_u64(), "groups/{group}/{}", row["partitions"]);
        case_count += 1;
    }
    assert!(case_count >= 40, "only {case_count} groups ran");
}

#[test]
fn every_error_has_its_id_and_text() {
    let file = read_vectors("errors", &["_comment", "format", "rows"]);
    let mut ids = BTreeSet::new();
    for row in rows(&file) {
        let text = row["text"].as_str().unwrap();
        let partitioner_in = |field: &str| Partitioner::named(row[field].as_str().unwrap());
        let error = match row["call"].as_str().unwrap() {
            "partition_count" => {
                assert_fields(row, &["call", "id", "partitions", "text"]);
                PartitionCount::try_from(row["partitions"].as_i64().unwrap()).unwrap_err()
            }
            "unknown_partitioner" => {
                assert_fields(row, &["call", "id", "name", "text"]);
                partitioner_in("name").unwrap_err()
            }
            "unknown_client" => {
                assert_fields(row, &["call", "id", "name", "text"]);
                let rows = client_rows(row["name"].as_str().unwrap());
                rows.map(|_| ()).unwrap_err()
            }
            "refused" => {
                assert_fields(row, &["call", "id", "key", "partitioner", "partitions", "text"]);
                let (key, n) = (parse_key(&row["key"]), parse_count(&row["partitions"]));
                partitioner_in("partitioner").unwrap().partition(key.as_deref(), n).unwrap_err()
            }
            "no_hash" => {
                assert_fields(row, &["call", "id", "key", "partitioner", "text"]);
                partitioner_in("partitioner")
                    .unwrap()
                    .hash(&parse_key(&row["key"]).unwrap())
                    .unwrap_err()
            }
            "key_range" => {
                assert_fields(row, &["call", "id", "serializer", "text", "value"]);
                key_range_error(row["serializer"].as_str().unwrap(), row["value"].as_str().unwrap())
            }
            "unknown_unassigned" => {
                assert_fields(row, &["call", "id", "name", "text"]);
                DropIn::named("java", row["name"].as_str().unwrap()).unwrap_err()
            }
            "unassigned" => {
                assert_fields(row, &["call", "id", "key", "partitioner", "text"]);
                let strict = DropIn::named(row["partitioner"].as_str().unwrap(), "error").unwrap();
                let n = PartitionCount::try_from(6).unwrap();
                strict.partition(parse_key(&row["key"]).as_deref(), n).unwrap_err()
            }
            call => panic!("errors/{text}: {call} is not a known call"),
        };
        assert_eq!(error.id().as_str(), row["id"], "errors/{text}");
        assert_eq!(error.to_string(), text);
        ids.insert(error.id().as_str());
    }

    // The vectors must cover each of these errors, which need no language binding.
    let core_errors = [
        ErrorId::PartitionCount,
        ErrorId::UnknownPartitioner,
        ErrorId::UnknownClient,
        ErrorId::Refused,
        ErrorId::NoHash,
        ErrorId::KeyRange,
        ErrorId::UnknownUnassigned,
        ErrorId::Unassigned,
        ErrorId::KeyNotHashed,
    ];
    assert!(core_errors.iter().all(|id| ids.contains(id.as_str())), "only {ids:?} ran");
}

#[test]
fn every_suggested_name_is_found_or_refused_with_its_choices() {
    let file = read_vectors("errors", &["_comment", "format", "rows"]);
    let texts = rows(&file).filter(|row| row["call"] == "unknown_partitioner");
    let suggested: BTreeSet<&str> = texts
        .filter_map(|row| row["text"].as_str().unwrap().split_once("did you mean "))
        .flat_map(|(_, names)| names.trim_end_matches('?').split(", "))
        .flat_map(|names| names.split(" or "))
        .collect();
    let unknown: Vec<_> = suggested
        .iter()
        .filter_map(|name| Partitioner::named(name).err())
        .filter(|error| !error.to_string().contains("two partitioners: name "))
        .collect();
    assert!(unknown.is_empty(), "{unknown:?}");
    assert!(suggested.len() >= 30, "only {suggested:?}");
}

/// Returns the error for a `value` that is out of range for `serializer`. Rust's types rule such
/// values out, so only the language bindings raise this error.
fn key_range_error(serializer: &str, value: &str) -> Error {
    match serializer {
        "int" => Error::key_range("int", i32::MIN, i32::MAX, value),
        "long" => Error::key_range("long", i64::MIN, i64::MAX, value),
        "short" => Error::key_range("short", i16::MIN, i16::MAX, value),
        "schema_id_prefix" => Error::key_range("schema id", u32::MIN, u32::MAX, value),
        "schema_id_prefix_protobuf" => Error::key_range("message index", 0, i32::MAX, value),
        "time_windowed" => Error::key_range("start", i64::MIN, i64::MAX, value),
        "java_partition_order" => Error::key_range("total", 0, i32::MAX, value),
        other => panic!("errors: {other} is not a known serializer"),
    }
}

fn placement_files() -> Vec<PathBuf> {
    let mut files: Vec<PathBuf> = std::fs::read_dir(vectors_directory())
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| !NON_PLACEMENT_FILES.iter().any(|name| path.file_stem().unwrap() == *name))
        .collect();
    files.sort();
    assert!(files.len() >= 8, "only {files:?}");
    files
}

fn vectors_directory() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/vectors")
}

/// Reads `tests/vectors/{name}.json`, which must have exactly the top-level `fields`.
fn read_vectors(name: &str, fields: &[&str]) -> JsonObject {
    read_vector_file(&vectors_directory().join(name).with_extension("json"), fields)
}

/// Reads a vector file, and checks its format version and its top-level `fields`.
fn read_vector_file(path: &Path, fields: &[&str]) -> JsonObject {
    let text = std::fs::read_to_string(path).unwrap();
    let Ok(Value::Object(file)) = serde_json::from_str(&text) else {
        panic!("{} is not a JSON object", path.display());
    };
    assert_fields(&file, fields);
    assert_eq!(file["format"], 1, "{}", path.display());
    file
}

/// Asserts that `object` has exactly these `fields`, which must be sorted. A test would otherwise
/// silently ignore a new field.
fn assert_fields(object: &JsonObject, fields: &[&str]) {
    let mut actual: Vec<&str> = object.keys().map(String::as_str).collect();
    actual.sort_unstable();
    assert_eq!(actual, fields, "unknown or missing fields");
}

/// Returns the partitioner names that the file has a source for, and checks each source's fields.
fn sources(file: &JsonObject) -> impl Iterator<Item = &str> {
    file["sources"].as_object().unwrap().iter().map(|(name, source)| {
        assert_fields(source.as_object().unwrap(), &["client", "how", "setting", "version"]);
        name.as_str()
    })
}

fn rows(file: &JsonObject) -> impl Iterator<Item = &JsonObject> {
    elements(&file["rows"]).map(|row| row.as_object().unwrap())
}

fn elements(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().unwrap().iter()
}

fn parse_count(value: &Value) -> PartitionCount {
    PartitionCount::try_from(value.as_i64().unwrap()).unwrap()
}

/// Decodes a key from hex. JSON `null` is a null key.
fn parse_key(value: &Value) -> Option<Vec<u8>> {
    let hex = match value {
        Value::Null => return None,
        other => other.as_str().unwrap(),
    };
    let digits = hex.as_bytes().chunks(2).map(|pair| std::str::from_utf8(pair).unwrap());
    Some(digits.map(|pair| u8::from_str_radix(pair, 16).unwrap()).collect())
}

/// Converts a recorded result: a partition, `null` for unassigned, or `"refused"`.
fn parse_placement(expected: &Value) -> Placement {
    match expected {
        Value::Null => Placement::Unassigned,
        Value::String(refused) if refused == "refused" => Placement::Refused,
        other => Placement::Partition(u32::try_from(other.as_u64().unwrap()).unwrap()),
    }
}
