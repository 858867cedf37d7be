//! Reads a file as `verify` and `split-keys` do.

use std::io::{self, Cursor, Read};

use copartition::Rule;
use copartition::key::KeyFormat;
use copartition_analysis::records::{Batch, RecordSource};
use copartition_analysis::{
    Analysis, AnalysisResult, Error, SplitKeysOptions, Status, VerifyOptions,
};
use copartition_input::{ReadOptions, ReadPurpose, detect};
use fastrand::Rng;

use super::file::File;
use super::formats::MORE_FORMATS;
use super::topic::Record;

/// A verdict is `None` for "cannot tell".
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Verdicts {
    /// Whether all keys are where Java puts them.
    pub(crate) is_right: Option<bool>,
    /// Whether no key is split.
    pub(crate) is_whole: Option<bool>,
    pub(crate) records: Vec<Record>,
}

/// With `pieces`, the bytes come in pieces of random lengths.
pub(crate) fn read(file: &File, options: &str, pieces: Option<Rng>) -> Result<Verdicts, String> {
    verdicts(file, options, pieces).map_err(|why| why.to_string())
}

/// Returns the options that an error suggests, each as a user would paste it.
pub(crate) fn hints(error: &str) -> Vec<&str> {
    let starts = ["add it: ", "Add the right one: ", "is right, add: "];
    let list = starts.iter().find_map(|start| error.split_once(start)).map(|(_, list)| list);
    list.into_iter().flat_map(|it| it.trim_end_matches(", or the like").split(", or ")).collect()
}

fn verdicts(file: &File, options: &str, pieces: Option<Rng>) -> Result<Verdicts, Error> {
    let mut fields = ReadOptions {
        partition_count: Some(file.count),
        purpose: ReadPurpose::KeysAndPartitions,
        ..ReadOptions::default()
    };
    for option in shlex::split(options).unwrap().chunks(2) {
        let value = option[1].as_str();
        match option[0].as_str() {
            "--line-format" => fields.line_format = Some(value.into()),
            "--key-field" => fields.key_field = Some(value.into()),
            "--partition-field" => fields.partition_field = Some(value.into()),
            "--null-token" => fields.null_token = Some(value.into()),
            flag => {
                assert_eq!(flag, "--key-format");
                fields.key_format = KeyFormat::named(value).unwrap();
                fields.is_key_format_explicit = true;
            }
        }
    }
    let input = Pieces { bytes: Cursor::new(file.bytes.clone()), random: pieces };
    let mut source = detect(None, file.name, Box::new(input), &fields)?.source;
    let (mut batch, mut batches) = (Batch::new(), Vec::new());
    while source.read(&mut batch)? {
        batches.push(std::mem::take(&mut batch));
    }
    let is_word_at_home = |key: &[u8], partition| {
        let is_home =
            |rule| Some(Rule::named(rule).unwrap().partition(key, file.count)) == partition;
        MORE_FORMATS.iter().any(|it| !key.is_empty() && it.null.1.as_bytes() == key)
            && (is_home("murmur2") || is_home("crc32"))
    };
    let record = |it: copartition_analysis::records::Record<'_>| Record {
        // A null key that is by chance where its word belongs cannot be told from that word.
        key: it.key.filter(|key| !is_word_at_home(key, it.partition)).map(Into::into),
        partition: it.partition.unwrap_or(u32::MAX),
    };
    let records = batches.iter().flat_map(Batch::records).map(record).collect();
    let coverage = source.info().coverage();
    let verdict = |status: Status| match coverage.adjust_status(status) {
        Status::Unknown => None,
        status => Some(status != Status::Failed),
    };
    let is_right = verdict(status(VerifyOptions::default().start(file.count)?, &batches)?);
    let is_whole = verdict(status(SplitKeysOptions::default().start(file.count)?, &batches)?);
    Ok(Verdicts { is_right, is_whole, records })
}

fn status(
    mut analysis: impl Analysis<Output: AnalysisResult>,
    batches: &[Batch],
) -> Result<Status, Error> {
    analysis.read_source(&mut Again(batches.iter()))?;
    Ok(analysis.finish()?.status())
}

struct Again<'a>(std::slice::Iter<'a, Batch>);

impl RecordSource for Again<'_> {
    fn name(&self) -> &'static str {
        "orders"
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        let Some(next) = self.0.next() else { return Ok(false) };
        for record in next.records() {
            batch.key_buffer().extend_from_slice(record.key.unwrap_or_default());
            batch.push(
                record.key.is_some(),
                record.partition,
                record.weight,
                record.line,
                record.metadata,
            );
        }
        Ok(true)
    }
}

struct Pieces {
    bytes: Cursor<Vec<u8>>,
    random: Option<Rng>,
}

impl Read for Pieces {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        let most = self.random.as_mut().map_or(usize::MAX, |it| 1 << it.u8(..9)).min(out.len());
        self.bytes.read(&mut out[..most])
    }
}
