//! Reads a generated dump and analyzes it, as the commands `verify` and `split-keys` do.
//!
//! The topic's partition count is always passed, even "without flags". `adjust_status` turns a
//! status into "cannot tell" if the input was not read completely, unless the records that were
//! read prove a fault.

use std::io::{self, Cursor, Read};

use copartition::Rule;
use copartition::key::KeyFormat;
use copartition_analysis::records::{Batch, RecordSource};
use copartition_analysis::{
    Analysis, AnalysisResult, Error, SplitKeysOptions, Status, VerifyOptions,
};
use copartition_input::{ReadOptions, ReadPurpose, detect};
use fastrand::Rng;

use super::file::DumpFile;
use super::formats::TRICKY_FORMATS;
use super::topic::Record;

/// The outcome of reading and analyzing a file. A verdict is `None` for "cannot tell".
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Verdicts {
    /// The verdict of `verify`: whether every key is where Java's partitioner puts it.
    pub(crate) is_placed_like_java: Option<bool>,
    /// The verdict of `split-keys`: whether every key is on only one partition.
    pub(crate) has_no_split_keys: Option<bool>,
    /// The records that were read.
    pub(crate) records: Vec<Record>,
}

/// Reads a file without flags.
pub(crate) fn read(file: &DumpFile) -> Result<Verdicts, String> {
    read_with_flags(file, "")
}

/// Reads a file with `flags`, which are written as on a command line.
pub(crate) fn read_with_flags(file: &DumpFile, flags: &str) -> Result<Verdicts, String> {
    analyze(file, Cursor::new(file.bytes.clone()), flags).map_err(|error| error.to_string())
}

/// Reads a file without flags, from a stream that delivers chunks of random sizes.
pub(crate) fn read_in_random_chunks(file: &DumpFile, rng: Rng) -> Result<Verdicts, String> {
    let input = RandomChunkReader { bytes: Cursor::new(file.bytes.clone()), rng };
    analyze(file, input, "").map_err(|error| error.to_string())
}

/// Returns the alternative sets of flags that an error suggests, each as a user would paste it.
pub(crate) fn suggested_flags(error: &str) -> Vec<&str> {
    let introductions = ["add it: ", "fits your input: ", "is correct, add: "];
    match introductions.iter().find_map(|introduction| error.split_once(introduction)) {
        Some((_, list)) => list.trim_end_matches(", or similar").split(", or ").collect(),
        None => Vec::new(),
    }
}

/// Converts the flags that errors can suggest to read options. Each flag has one value.
fn parse_flags(flags: &str, file: &DumpFile) -> ReadOptions {
    let mut options = ReadOptions {
        partition_count: Some(file.partition_count),
        purpose: ReadPurpose::KeysAndPartitions,
        ..ReadOptions::default()
    };
    for flag_and_value in shlex::split(flags).unwrap().chunks(2) {
        let value = flag_and_value[1].as_str();
        match flag_and_value[0].as_str() {
            "--line-format" => options.line_format = Some(value.into()),
            "--key-field" => options.key_field = Some(value.into()),
            "--partition-field" => options.partition_field = Some(value.into()),
            "--null-token" => options.null_token = Some(value.into()),
            flag => {
                assert_eq!(flag, "--key-format");
                options.key_format = KeyFormat::named(value).unwrap();
                options.is_key_format_explicit = true;
            }
        }
    }
    options
}

/// Detects the format of `input`, which has the bytes of `file`, and runs both analyses on it.
fn analyze(file: &DumpFile, input: impl Read + 'static, flags: &str) -> Result<Verdicts, Error> {
    let options = parse_flags(flags, file);
    let mut source = detect(None, file.name, Box::new(input), &options)?.source;
    let (mut batch, mut batches) = (Batch::new(), Vec::new());
    while source.read(&mut batch)? {
        batches.push(std::mem::take(&mut batch));
    }

    let records = batches
        .iter()
        .flat_map(Batch::records)
        .map(|record| {
            let key =
                record.key.filter(|key| !is_ambiguous_null_token(key, record.partition, file));
            // `u32::MAX` stands for a missing partition: it equals no partition of the file.
            Record { key: key.map(Into::into), partition: record.partition.unwrap_or(u32::MAX) }
        })
        .collect();

    let coverage = source.info().coverage();
    let to_verdict = |status: Status| match coverage.adjust_status(status) {
        Status::Unknown => None,
        status => Some(status != Status::Failed),
    };
    let verify_status =
        run_analysis(VerifyOptions::default().start(file.partition_count)?, &batches)?;
    let split_keys_status =
        run_analysis(SplitKeysOptions::default().start(file.partition_count)?, &batches)?;
    let is_placed_like_java = to_verdict(verify_status);
    let has_no_split_keys = to_verdict(split_keys_status);
    Ok(Verdicts { is_placed_like_java, has_no_split_keys, records })
}

/// Returns whether `key` is a null token such as `None` that lies on the partition to which that
/// text hashes. A null key can land there by chance, and no reader can then tell it from the text.
/// The test therefore counts it as a null key.
fn is_ambiguous_null_token(key: &[u8], partition: Option<u32>, file: &DumpFile) -> bool {
    let is_null_token = !key.is_empty()
        && TRICKY_FORMATS.iter().any(|format| format.null_key.replacement.as_bytes() == key);
    let is_explained_by =
        |rule| Some(Rule::named(rule).unwrap().partition(key, file.partition_count)) == partition;
    is_null_token && (is_explained_by("murmur2") || is_explained_by("crc32"))
}

fn run_analysis(
    mut analysis: impl Analysis<Output: AnalysisResult>,
    batches: &[Batch],
) -> Result<Status, Error> {
    analysis.read_source(&mut ReplaySource(batches.iter()))?;
    Ok(analysis.finish()?.status())
}

/// A record source that replays stored batches, so that two analyses can read the same records.
struct ReplaySource<'a>(std::slice::Iter<'a, Batch>);

impl RecordSource for ReplaySource<'_> {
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

/// A stream that returns at most 1, 2, 4, ... or 256 bytes per read, chosen at random.
struct RandomChunkReader {
    bytes: Cursor<Vec<u8>>,
    rng: Rng,
}

impl Read for RandomChunkReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let chunk_size: usize = 1 << self.rng.u8(..9);
        let length = chunk_size.min(buffer.len());
        self.bytes.read(&mut buffer[..length])
    }
}
