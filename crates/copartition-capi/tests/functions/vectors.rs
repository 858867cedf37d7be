//! Reads `tests/vectors/` and the other shared test files, and counts the comparisons.

use std::fmt::Debug;
use std::path::{Path, PathBuf};

use copartition::Partitioner;
use copartition_capi::{COP_UNASSIGNED, cop_status};
use serde_json::Value;

use super::find_partitioner;

/// The partition of a key for each partition count, or that the client refuses it.
pub(crate) struct PartitionVector {
    pub(crate) partitioner: &'static Partitioner,
    pub(crate) key: Option<Vec<u8>>,
    pub(crate) results: Vec<(i32, Result<i32, cop_status>)>,
}

/// How many answers there are at least, over all placements.
pub(crate) const MIN_PARTITION_CASES: usize = 196_597;

/// Every placement of every client, and the cases from the field.
pub(crate) fn read_partition_vectors() -> Vec<PartitionVector> {
    let mut placements = Vec::new();
    let mut add = |by: &Value, key: &Value, answers: Vec<_>| {
        placements.push(PartitionVector {
            partitioner: find_partitioner(by.as_str().unwrap()),
            key: decode_hex(key),
            results: answers,
        });
    };
    for path in std::fs::read_dir(tests_directory().join("vectors")).unwrap() {
        let file = read_json(&path.unwrap().path());
        let Some(counts) = file["partitions"].as_array() else { continue };
        for row in as_array(&file["rows"]) {
            for (by, answers) in row.as_object().unwrap().iter().filter(|(by, _)| *by != "key") {
                assert_eq!(as_array(answers).len(), counts.len(), "{by}: {row}");
                let answers = counts.iter().zip(as_array(answers));
                let answers = answers.map(|(n, answer)| (to_integer(n), parse_result(answer)));
                add(&by.as_str().into(), &row["key"], answers.collect());
            }
        }
    }
    for row in as_array(&read_test_file("vectors/field_cases.json")["rows"]) {
        let answer = (to_integer(&row["partitions"]), parse_result(&row["partition"]));
        add(&row["partitioner"], &row["key"], vec![answer]);
    }
    placements
}

/// A file of `tests/`.
pub(crate) fn read_test_file(inside: &str) -> Value {
    read_json(&tests_directory().join(inside))
}

pub(crate) fn as_array(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

pub(crate) fn to_integer<T: TryFrom<i64, Error: Debug>>(value: &Value) -> T {
    T::try_from(value.as_i64().unwrap()).unwrap()
}

/// The bytes of lower-case hex; `None` for a null key.
pub(crate) fn decode_hex(hex: &Value) -> Option<Vec<u8>> {
    let digits = hex.as_str()?.as_bytes().chunks(2).map(|two| std::str::from_utf8(two).unwrap());
    Some(digits.map(|two| u8::from_str_radix(two, 16).unwrap()).collect())
}

/// Compares, and fails at its end with everything that differs.
#[derive(Default)]
pub(crate) struct Comparison {
    cases: usize,
    mismatches: Vec<String>,
}

impl Comparison {
    pub(crate) fn check_equal<T: Debug + PartialEq>(
        &mut self,
        got: &T,
        wanted: &T,
        what: impl FnOnce() -> String,
    ) {
        self.cases += 1;
        if got != wanted {
            self.mismatches.push(format!("{}: wanted {wanted:?}, got {got:?}", what()));
        }
    }

    /// Also fails if there were fewer cases than `least`: then some are missing.
    pub(crate) fn finish(self, least: usize) {
        let Self { cases, mismatches: wrong } = self;
        assert!(wrong.is_empty(), "{} of {cases} differ:\n{}", wrong.len(), wrong.join("\n"));
        assert!(cases >= least, "{cases} cases ran, wanted at least {least}");
    }
}

fn parse_result(answer: &Value) -> Result<i32, cop_status> {
    match answer {
        Value::Null => Ok(COP_UNASSIGNED),
        Value::String(refused) if refused == "refused" => Err(cop_status::Refused),
        partition => Ok(to_integer(partition)),
    }
}

fn read_json(path: &Path) -> Value {
    let file: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    assert_eq!(file["format"], 1, "{}", path.display());
    file
}

fn tests_directory() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests")
}
