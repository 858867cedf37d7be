//! Reads `tests/vectors/` and the other shared test files, and counts the comparisons.

use std::fmt::Debug;
use std::path::{Path, PathBuf};

use copartition::Partitioner;
use copartition_capi::{COP_UNASSIGNED, cop_status};
use serde_json::Value;

use super::find;

/// The partition of a key for each partition count, or that the client refuses it.
pub(crate) struct Placement {
    pub(crate) by: &'static Partitioner,
    pub(crate) key: Option<Vec<u8>>,
    pub(crate) answers: Vec<(i32, Result<i32, cop_status>)>,
}

/// How many answers there are at least, over all placements.
pub(crate) const LEAST_PLACEMENTS: usize = 196_597;

/// Every placement of every client, and the cases from the field.
pub(crate) fn placements() -> Vec<Placement> {
    let mut placements = Vec::new();
    let mut add = |by: &Value, key: &Value, answers: Vec<_>| {
        placements.push(Placement { by: find(by.as_str().unwrap()), key: bytes(key), answers });
    };
    for path in std::fs::read_dir(folder().join("vectors")).unwrap() {
        let file = read(&path.unwrap().path());
        let Some(counts) = file["partitions"].as_array() else { continue };
        for row in list(&file["rows"]) {
            for (by, answers) in row.as_object().unwrap().iter().filter(|(by, _)| *by != "key") {
                assert_eq!(list(answers).len(), counts.len(), "{by}: {row}");
                let answers = counts.iter().zip(list(answers));
                let answers = answers.map(|(n, answer)| (number(n), answered(answer)));
                add(&by.as_str().into(), &row["key"], answers.collect());
            }
        }
    }
    for row in list(&file("vectors/field_cases.json")["rows"]) {
        let answer = (number(&row["partitions"]), answered(&row["partition"]));
        add(&row["partitioner"], &row["key"], vec![answer]);
    }
    placements
}

/// A file of `tests/`.
pub(crate) fn file(inside: &str) -> Value {
    read(&folder().join(inside))
}

pub(crate) fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

pub(crate) fn number<T: TryFrom<i64, Error: Debug>>(value: &Value) -> T {
    T::try_from(value.as_i64().unwrap()).unwrap()
}

/// The bytes of lower-case hex; `None` for a null key.
pub(crate) fn bytes(hex: &Value) -> Option<Vec<u8>> {
    let digits = hex.as_str()?.as_bytes().chunks(2).map(|two| std::str::from_utf8(two).unwrap());
    Some(digits.map(|two| u8::from_str_radix(two, 16).unwrap()).collect())
}

/// Compares, and fails at its end with everything that differs.
#[derive(Default)]
pub(crate) struct Comparison {
    cases: usize,
    wrong: Vec<String>,
}

impl Comparison {
    pub(crate) fn equal<T: Debug + PartialEq>(
        &mut self,
        got: &T,
        wanted: &T,
        what: impl FnOnce() -> String,
    ) {
        self.cases += 1;
        if got != wanted {
            self.wrong.push(format!("{}: wanted {wanted:?}, got {got:?}", what()));
        }
    }

    /// Also fails if there were fewer cases than `least`: then some are missing.
    pub(crate) fn finish(self, least: usize) {
        let Self { cases, wrong } = self;
        assert!(wrong.is_empty(), "{} of {cases} differ:\n{}", wrong.len(), wrong.join("\n"));
        assert!(cases >= least, "{cases} cases ran, wanted at least {least}");
    }
}

fn answered(answer: &Value) -> Result<i32, cop_status> {
    match answer {
        Value::Null => Ok(COP_UNASSIGNED),
        Value::String(refused) if refused == "refused" => Err(cop_status::Refused),
        partition => Ok(number(partition)),
    }
}

fn read(path: &Path) -> Value {
    let file: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    assert_eq!(file["format"], 1, "{}", path.display());
    file
}

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests")
}
