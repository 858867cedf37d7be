//! Test helpers that read the JSON files in the repository's `tests/` directory, and collect
//! mismatches. The files in `tests/vectors/` contain results recorded from the real Kafka clients.

use std::ffi::{CStr, CString};
use std::fmt::Debug;
use std::path::{Path, PathBuf};

use copartition::Partitioner;
use copartition_capi::{COP_UNASSIGNED, cop_partitioner_why, cop_status};
use serde_json::Value;

use super::{find_partitioner, partition};

/// The results that a real client gave for one key.
pub(crate) struct PartitionVector {
    pub(crate) partitioner: &'static Partitioner,
    pub(crate) key: Option<Vec<u8>>,
    /// Pairs of a partition count and the expected result of `cop_partition` for that count.
    pub(crate) results: Vec<(i32, Result<i32, cop_status>)>,
}

/// The minimum total number of results in [`read_partition_vectors`]. Tests check it to detect
/// vectors that were skipped by accident.
pub(crate) const MIN_PARTITION_CASES: usize = 196_597;

/// Reads the recorded partitions of every client, and the cases in `field_cases.json`.
///
/// A tool that never hashes the key must refuse each key. Its vectors get the rule that its error
/// names, which gives a null key no partition.
pub(crate) fn read_partition_vectors() -> Vec<PartitionVector> {
    let mut vectors = Vec::new();
    let mut add = |name: &str, key: &Value, mut results: Vec<(i32, _)>| {
        let (mut partitioner, key) = (find_partitioner(name), decode_hex(key));
        if let Some(rule) = find_advised_rule(name) {
            assert_eq!(partition(partitioner, key.as_deref(), 6), Err(cop_status::KeyNotHashed));
            partitioner = rule;
            if key.is_none() {
                results.iter_mut().for_each(|(_, result)| *result = Ok(COP_UNASSIGNED));
            }
        }
        vectors.push(PartitionVector { partitioner, key, results });
    };

    for entry in std::fs::read_dir(tests_directory().join("vectors")).unwrap() {
        let file = read_json(&entry.unwrap().path());
        // Only the files with partitions have a list of partition counts.
        let Some(counts) = file["partitions"].as_array() else { continue };
        for row in as_array(&file["rows"]) {
            // Each field other than `key` is a partitioner's name, with one result for each count.
            let fields = row.as_object().unwrap().iter();
            for (name, results) in fields.filter(|(name, _)| *name != "key") {
                assert_eq!(as_array(results).len(), counts.len(), "{name}: {row}");
                let results = counts
                    .iter()
                    .zip(as_array(results))
                    .map(|(count, result)| (to_integer(count), parse_result(result)));
                add(name, &row["key"], results.collect());
            }
        }
    }

    for row in as_array(&read_test_file("vectors/field_cases.json")["rows"]) {
        let result = (to_integer(&row["partitions"]), parse_result(&row["partition"]));
        add(row["partitioner"].as_str().unwrap(), &row["key"], vec![result]);
    }
    vectors
}

/// Returns the rule that `cop_partitioner_why` advises instead of a known name, if there is one.
fn find_advised_rule(name: &str) -> Option<&'static Partitioner> {
    let (name, mut message) = (CString::new(name).unwrap(), [0_u8; 300]);
    // SAFETY: `name` is NUL-terminated, and the size is the length of `message`.
    unsafe { cop_partitioner_why(name.as_ptr(), message.as_mut_ptr().cast(), message.len()) };
    let message = CStr::from_bytes_until_nul(&message).unwrap().to_str().unwrap();
    let (_, advice) = message.split_once("use the partitioner ")?;
    Some(find_partitioner(advice.split_once(',').unwrap().0))
}

/// Reads a JSON file by its path relative to the repository's `tests/` directory.
pub(crate) fn read_test_file(relative_path: &str) -> Value {
    read_json(&tests_directory().join(relative_path))
}

pub(crate) fn as_array(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

pub(crate) fn to_integer<T: TryFrom<i64, Error: Debug>>(value: &Value) -> T {
    T::try_from(value.as_i64().unwrap()).unwrap()
}

/// Decodes a JSON string of hex digits. Returns `None` for JSON null, which is a null key.
pub(crate) fn decode_hex(hex: &Value) -> Option<Vec<u8>> {
    let digits = hex.as_str()?.as_bytes().chunks(2).map(|pair| std::str::from_utf8(pair).unwrap());
    Some(digits.map(|pair| u8::from_str_radix(pair, 16).unwrap()).collect())
}

/// Collects the mismatches of many comparisons, so that a failing test reports all of them.
#[derive(Default)]
pub(crate) struct Comparison {
    cases: usize,
    mismatches: Vec<String>,
}

impl Comparison {
    /// Counts one case. If the values differ, records a mismatch that `describe` labels.
    pub(crate) fn check_equal<T: Debug + PartialEq>(
        &mut self,
        actual: &T,
        expected: &T,
        describe: impl FnOnce() -> String,
    ) {
        self.cases += 1;
        if actual != expected {
            self.mismatches.push(format!("{}: wanted {expected:?}, got {actual:?}", describe()));
        }
    }

    /// Fails the test if there was a mismatch, or if fewer than `min_cases` cases ran.
    pub(crate) fn finish(self, min_cases: usize) {
        let Self { cases, mismatches } = self;
        assert!(
            mismatches.is_empty(),
            "{} of {cases} differ:\n{}",
            mismatches.len(),
            mismatches.join("\n")
        );
        assert!(cases >= min_cases, "{cases} cases ran, wanted at least {min_cases}");
    }
}

/// Converts a result in the vectors to the expected result of `cop_partition`.
fn parse_result(result: &Value) -> Result<i32, cop_status> {
    match result {
        Value::Null => Ok(COP_UNASSIGNED),
        Value::String(refused) if refused == "refused" => Err(cop_status::Refused),
        partition => Ok(to_integer(partition)),
    }
}

/// Reads a JSON file, and checks its format version.
fn read_json(path: &Path) -> Value {
    let file: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    assert_eq!(file["format"], 1, "{}", path.display());
    file
}

fn tests_directory() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests")
}
