//! Compares the core's key serializers with `tests/vectors/key_bytes.json`, a recording of real
//! serializers.
//!
//! Each row has a `form` that names the serializer, a `value`, the `bytes` that were written for
//! it, and the clients that wrote them (`by`).

#![expect(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    reason = "a test must stop if it cannot read its vectors"
)]

mod form;

use std::collections::BTreeMap;
use std::path::Path;

use serde_json::Value;

/// The number of rows that the file has for each form.
const ROWS_PER_FORM: [(&str, usize); 23] = [
    ("boolean", 2),
    ("byte_array", 9),
    ("byte_buffer", 22),
    ("bytes", 8),
    ("double", 19),
    ("float", 17),
    ("int", 12),
    ("json_string", 21),
    ("kafkajs_number", 38),
    ("kafkajs_string", 26),
    ("kafkajs_uint8_array", 12),
    ("long", 13),
    ("raw_double", 19),
    ("schema_id_header", 10),
    ("schema_id_header_protobuf", 16),
    ("schema_id_prefix", 17),
    ("schema_id_prefix_protobuf", 17),
    ("schema_id_prefix_protobuf_deprecated", 17),
    ("session_windowed", 11),
    ("short", 10),
    ("string", 25),
    ("time_windowed", 12),
    ("uuid", 10),
];

#[test]
fn every_form_serializes_to_the_recorded_bytes() {
    let mut row_counts = BTreeMap::<String, usize>::new();
    let mut mismatches = Vec::new();
    for row in read_rows() {
        let (form, value) = (row["form"].as_str().unwrap(), &row["value"]);
        let expected_bytes = form::decode_hex(&row["bytes"]).unwrap();
        match form::serialize(form, value) {
            Some(bytes) if bytes == expected_bytes => {}
            actual => {
                mismatches.push(format!("{form} {value}: {expected_bytes:02x?}, got {actual:02x?}"))
            }
        }
        *row_counts.entry(form.to_owned()).or_default() += 1;
    }
    assert!(mismatches.is_empty(), "{} differ:\n{}", mismatches.len(), mismatches.join("\n"));
    assert_eq!(row_counts, ROWS_PER_FORM.map(|(form, count)| (form.to_owned(), count)).into());
}

/// Maps a form in the file to the name that `key::candidates` uses for it. Header values are left
/// out because they are not keys, and raw bytes because they have no candidate form.
const CANDIDATE_FORMS: [(&str, &str); 17] = [
    ("string", "utf8"),
    ("kafkajs_string", "utf8"),
    ("kafkajs_number", "utf8"),
    ("kafkajs_uint8_array", "utf8"),
    ("json_string", "json-string"),
    ("int", "int"),
    ("long", "long"),
    ("short", "short"),
    ("float", "float"),
    ("double", "double"),
    ("raw_double", "double"),
    ("boolean", "boolean"),
    ("uuid", "uuid"),
    ("schema_id_prefix", "schema-id-prefix"),
    ("schema_id_prefix_protobuf", "schema-id-prefix-protobuf"),
    ("time_windowed", "time-windowed"),
    ("session_windowed", "session-windowed"),
];

#[test]
fn the_form_of_a_recorded_key_is_among_its_candidates() {
    let mut unrecognized = BTreeMap::<String, usize>::new();
    let mut checked_count = 0;
    for row in read_rows() {
        let form = row["form"].as_str().unwrap();
        let key = form::decode_hex(&row["bytes"]).unwrap();
        let entry = CANDIDATE_FORMS.iter().find(|(vector_form, _)| *vector_form == form);
        let names: &[&str] = match entry {
            Some((_, name)) => &[name],
            // If both encodings of the message indexes give the same bytes, only the current form
            // is a candidate.
            None if form == "schema_id_prefix_protobuf_deprecated" => {
                &["schema-id-prefix-protobuf-deprecated", "schema-id-prefix-protobuf"]
            }
            None => continue,
        };

        checked_count += 1;
        let candidates = copartition::key::candidates(&key);
        if !candidates.iter().any(|candidate| names.contains(&candidate.form())) {
            *unrecognized.entry(form.to_owned()).or_default() += 1;
        }
    }

    // Candidates deliberately leave out text that contains NUL, and windows that have an empty key
    // or lie before 1970 or after 2248.
    let expected =
        [("kafkajs_string", 1), ("session_windowed", 4), ("string", 1), ("time_windowed", 3)];
    assert_eq!(unrecognized, expected.map(|(form, count)| (form.to_owned(), count)).into());
    assert_eq!(checked_count, 298);
}

#[test]
fn every_row_names_writers_that_are_listed_as_sources() {
    let file = read_file();
    let sources = file["sources"].as_object().unwrap();
    for row in read_rows() {
        let writers = row["by"].as_array().unwrap();
        assert!(!writers.is_empty(), "{row} has no writer");
        assert!(writers.iter().all(|name| sources.contains_key(name.as_str().unwrap())), "{row}");
    }
}

fn read_rows() -> Vec<Value> {
    read_file()["rows"].as_array().unwrap().clone()
}

fn read_file() -> Value {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/vectors/key_bytes.json");
    let file: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    assert_eq!(file["format"], 1);
    file
}
