//! Reads a file without options, as `verify` and `split-keys` do.

use std::io::{self, Cursor, Read};

use copartition_analysis::records::{Batch, Source};
use copartition_analysis::{Analysis, Answer, Error, SplitKeysOptions, Status, VerifyOptions};
use copartition_input::{Fields, Purpose, detect};
use fastrand::Rng;

use crate::file::File;
use crate::topic::Record;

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
pub(crate) fn read(file: &File, pieces: Option<Rng>) -> Result<Verdicts, String> {
    verdicts(file, pieces).map_err(|why| why.to_string())
}

fn verdicts(file: &File, pieces: Option<Rng>) -> Result<Verdicts, Error> {
    let fields =
        Fields { partitions: Some(file.count), purpose: Purpose::Partitions, ..Fields::default() };
    let input = Pieces { bytes: Cursor::new(file.bytes.clone()), random: pieces };
    let mut source = detect(None, file.name, Box::new(input), &fields)?.source;
    let (mut batch, mut batches) = (Batch::new(), Vec::new());
    while source.read(&mut batch)? {
        batches.push(std::mem::take(&mut batch));
    }
    let record = |it: copartition_analysis::records::Record<'_>| Record {
        key: it.key.map(Into::into),
        partition: it.partition.unwrap_or(u32::MAX),
    };
    let records = batches.iter().flat_map(Batch::records).map(record).collect();
    let coverage = source.describe().coverage();
    let verdict = |status: Status| match coverage.status(status) {
        Status::Unknown => None,
        status => Some(status != Status::Failed),
    };
    let is_right = verdict(status(VerifyOptions::default().start(file.count)?, &batches)?);
    let is_whole = verdict(status(SplitKeysOptions::default().start(file.count)?, &batches)?);
    Ok(Verdicts { is_right, is_whole, records })
}

fn status(mut analysis: impl Analysis<Answer: Answer>, batches: &[Batch]) -> Result<Status, Error> {
    analysis.add(&mut Again(batches.iter()))?;
    Ok(analysis.finish()?.status())
}

struct Again<'a>(std::slice::Iter<'a, Batch>);

impl Source for Again<'_> {
    fn name(&self) -> &'static str {
        "orders"
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        let Some(next) = self.0.next() else { return Ok(false) };
        for record in next.records() {
            batch.next_key().extend_from_slice(record.key.unwrap_or_default());
            batch.push(
                record.key.is_some(),
                record.partition,
                record.weight,
                record.line,
                record.log,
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
