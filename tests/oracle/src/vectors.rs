//! The placement files of `tests/vectors/`: read, asked about and written, one row a line.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use copartition::Placement;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use crate::Result;

const FOLDER: &str = "tests/vectors";

/// A key, `None` for no key, and the partition count that a client is asked for.
pub(crate) type Question = (Option<Vec<u8>>, u32);

/// Where answers come from, by the name of what gave them.
pub(crate) type Sources = BTreeMap<String, Value>;

/// A file of `tests/vectors/` that holds placements.
#[derive(Deserialize)]
pub(crate) struct VectorFile {
    #[serde(skip)]
    pub(crate) stem: String,
    #[serde(rename = "_comment")]
    comment: String,
    pub(crate) sources: Sources,
    partitions: Vec<u32>,
    rows: Vec<Map<String, Value>>,
}

impl VectorFile {
    /// Reads every file that holds placements.
    pub(crate) fn read_all() -> Result<Vec<Self>> {
        let entries =
            std::fs::read_dir(path_of(FOLDER)).map_err(|why| format!("{FOLDER}: {why}"))?;
        let names = entries.flatten().filter_map(|entry| entry.file_name().into_string().ok());
        let stems = names.filter_map(|name| Some(name.strip_suffix(".json")?.to_owned()));
        // Those that hold something else have no partitions.
        Ok(stems.filter_map(|stem| Self::read(&stem).ok()).collect())
    }

    /// Reads `tests/vectors/STEM.json` to be rewritten for these counts; when there is none, starts
    /// it with the keys that every file has.
    pub(crate) fn read_or_start(stem: &str, partitions: Vec<u32>) -> Result<Self> {
        let exists = path_of(&path(stem)).exists();
        let mut file = Self::read(if exists { stem } else { "java" })?;
        file.stem = stem.to_owned();
        if !exists || file.partitions != partitions {
            file.partitions = partitions;
            file.sources.clear();
            file.rows.iter_mut().for_each(|row| row.retain(|name, _| name == "key"));
        }
        Ok(file)
    }

    fn read(stem: &str) -> Result<Self> {
        let path = path(stem);
        let file: Self =
            serde_json::from_str(&read(&path)?).map_err(|why| format!("{path}: {why}"))?;
        Ok(Self { stem: stem.to_owned(), ..file })
    }

    pub(crate) fn path(&self) -> String {
        path(&self.stem)
    }

    /// Returns every key with every count of the file.
    pub(crate) fn questions(&self) -> Vec<Question> {
        let keys = self.rows.iter().map(|row| row["key"].as_str().and_then(bytes_of));
        keys.flat_map(|key| self.partitions.iter().map(move |n| (key.clone(), *n))).collect()
    }

    /// Returns a partitioner's answers, with the keys and counts up to `largest`.
    pub(crate) fn answers(&self, partitioner: &str, largest: u32) -> Vec<(Question, Value)> {
        let answers = |row: &Map<String, Value>| {
            let answers = row.get(partitioner).and_then(Value::as_array);
            answers.map_or_else(
                || vec![None; self.partitions.len()],
                |answers| answers.iter().cloned().map(Some).collect(),
            )
        };
        let answers = self.rows.iter().flat_map(answers);
        self.questions()
            .into_iter()
            .zip(answers)
            .filter_map(|(question, answer)| Some((question, answer?)))
            .filter(|((_, n), _)| *n <= largest)
            .collect()
    }

    /// Replaces a partitioner's answers: for each key that was asked for, one for each count.
    pub(crate) fn set(&mut self, partitioner: &str, source: Value, answers: &[(Question, Value)]) {
        self.sources.insert(partitioner.to_owned(), source);
        let mut answers = answers.iter().peekable();
        for row in &mut self.rows {
            row.remove(partitioner);
            let key = row["key"].as_str().and_then(bytes_of);
            let mut of_row = Vec::new();
            while let Some((_, answer)) = answers.next_if(|((asked, _), _)| *asked == key) {
                of_row.push(answer.clone());
            }
            if !of_row.is_empty() {
                row.insert(partitioner.to_owned(), of_row.into());
            }
        }
    }

    pub(crate) fn write(&self) -> Result {
        let rows = self.rows.iter().map(|row| {
            let answers = row.iter().filter(|(name, _)| *name != "key");
            let answers = answers.map(|(name, answers)| format!(",{}:{answers}", json!(name)));
            format!("{{\"key\":{}{}}}", row["key"], answers.collect::<String>())
        });
        let partitions = format!("\"partitions\":{},\n\"rows\"", json!(self.partitions));
        write(&self.path(), &self.comment, &self.sources, &partitions, rows.collect())
    }
}

/// Writes a file of `tests/vectors/`, each source and each of `lines` on a line of its own; the same
/// answers always give the same bytes.
pub(crate) fn write(
    path: &str,
    comment: &str,
    sources: &Sources,
    member: &str,
    lines: Vec<String>,
) -> Result {
    let sources: Vec<String> =
        sources.iter().map(|(name, source)| format!("{}:{source}", json!(name))).collect();
    let text = format!(
        "{{\"format\":1,\n\"_comment\":{},\n\"sources\":{{\n{}\n}},\n{member}:[\n{}\n]}}\n",
        json!(comment),
        sources.join(",\n"),
        lines.join(",\n"),
    );
    std::fs::write(path_of(path), text).map_err(|why| format!("{path}: {why}"))?;
    println!("wrote {path}");
    Ok(())
}

/// Reads a file of the checkout.
pub(crate) fn read(path: &str) -> Result<String> {
    std::fs::read_to_string(path_of(path)).map_err(|why| format!("{path}: {why}"))
}

/// Finds a file of the checkout.
pub(crate) fn path_of(inside: &str) -> PathBuf {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../..")).join(inside)
}

/// Returns a placement as vectors hold it.
pub(crate) fn value_of(placement: Placement) -> Value {
    match placement {
        Placement::Partition(partition) => partition.into(),
        Placement::Unassigned => Value::Null,
        Placement::Refused => "refused".into(),
    }
}

/// Returns a key as vectors hold it: lower-case hex, `null` for no key.
pub(crate) fn hex_of(key: Option<&[u8]>) -> Value {
    // `format!` for each byte is too slow for millions of keys.
    const DIGITS: &[u8] = b"0123456789abcdef";
    let Some(key) = key else { return Value::Null };
    let mut hex = vec![0; 2 * key.len()];
    for (at, &byte) in key.iter().enumerate() {
        hex[2 * at] = DIGITS[usize::from(byte >> 4)];
        hex[2 * at + 1] = DIGITS[usize::from(byte & 15)];
    }
    String::from_utf8(hex).ok().into()
}

/// Reads lower-case hex.
fn bytes_of(hex: &str) -> Option<Vec<u8>> {
    let digits = hex.as_bytes().chunks(2);
    digits.map(|two| u8::from_str_radix(std::str::from_utf8(two).ok()?, 16).ok()).collect()
}

fn path(stem: &str) -> String {
    format!("{FOLDER}/{stem}.json")
}
