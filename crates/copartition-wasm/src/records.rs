//! Runs an analysis on a file of records that the caller passes in memory. `copartition-input`
//! detects the file's format, as it does for the CLI.

use std::error::Error;
use std::io::Cursor;
use std::rc::Rc;

use copartition::PartitionCount;
use copartition::key::KeyFormat;
use copartition_analysis::records::{Batch, Coverage};
use copartition_analysis::{self as analysis, Analysis, AnalysisResult, ErrorKind, InputContext};
use copartition_input::{DetectedInput, InputFormat, KeyField, ReadOptions, ReadPurpose, detect};
use serde::Deserialize;

use crate::count::RawPartitionCount;

/// The part of a request that says how to read a file of records. The file's content is passed
/// separately.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Records {
    /// The file's name. Its extension selects the format if the content is ambiguous.
    pub name: String,
    /// The topic's partition count. The default is the highest partition in the records plus 1.
    partitions: Option<RawPartitionCount>,
    /// The column or JSON field that holds the key. By default, it is detected from its name.
    key_field: Option<String>,
    /// The column or JSON field that holds the partition. By default, it is detected from its name.
    partition_field: Option<String>,
    /// How the keys' text becomes the bytes that were hashed, once the records have shown that.
    #[serde(skip)]
    pub(crate) key_format: KeyFormat,
}

/// The result of an analysis of a topic, with information about how its records were read.
pub(crate) struct TopicAnalysis<R> {
    pub(crate) result: R,
    /// The detected format, followed by warnings about the records.
    pub(crate) notes: Vec<String>,
    /// How much of the topic the records cover.
    pub(crate) coverage: Coverage,
}

impl Records {
    /// Runs an analysis on the records in `content`. `start_analysis` gets the topic's partition
    /// count, and creates the analysis.
    pub(crate) fn analyze<A: Analysis>(
        &self,
        content: &Rc<[u8]>,
        start_analysis: impl FnOnce(PartitionCount) -> Result<A, analysis::Error>,
    ) -> Result<TopicAnalysis<A::Output>, Box<dyn Error>> {
        let count = match &self.partitions {
            Some(partitions) => partitions.parse()?,
            None => self.infer_partition_count(content)?,
        };

        let mut analysis = start_analysis(count)?;
        let DetectedInput { mut source, note, format, key_origin, .. } =
            self.open_source(content, Some(count))?;
        analysis.read_source(source.as_mut()).map_err(|error| match (error.kind(), format) {
            (ErrorKind::MissingPartition, InputFormat::Lines) => {
                format!("{error}: each line must be a key and its partition, such as user-3,5")
            }
            _ => error.to_string(),
        })?;

        let info = source.info();
        if info.lacks_key_field
            && let Some(field) = info.key_field
        {
            return Err(format!("{}: no record has the key field {field}", self.name).into());
        }
        let coverage = info.coverage();
        let notes = note.into_iter().chain(info.warnings).collect();
        let mut result = analysis.finish()?;
        result.set_context(&InputContext { key_origin, ..InputContext::default() });
        Ok(TopicAnalysis { result, notes, coverage })
    }

    /// Returns whether the records were pasted into the web page in `site/`, which asks for lines
    /// such as `user-3,5`. Pasted text has no file name, and so no extension.
    fn is_pasted(&self) -> bool {
        !self.name.contains('.')
    }

    /// Detects the format of `content`, and returns a source that reads its records from the start.
    fn open_source(
        &self,
        content: &Rc<[u8]>,
        partition_count: Option<PartitionCount>,
    ) -> Result<DetectedInput, analysis::Error> {
        let options = ReadOptions {
            key_field: self.key_field.clone().map(KeyField::Single),
            partition_field: self.partition_field.clone(),
            partition_count,
            key_format: self.key_format,
            purpose: ReadPurpose::KeysAndPartitions,
            expects_key_partition_pairs: self.is_pasted(),
            ..ReadOptions::default()
        };
        let reader = Box::new(Cursor::new(Rc::clone(content)));
        detect(None, &self.name, reader, &options).map_err(add_header_hint)
    }

    /// Reads all records, and returns their highest partition plus 1.
    fn infer_partition_count(&self, content: &Rc<[u8]>) -> Result<PartitionCount, Box<dyn Error>> {
        let mut source = self.open_source(content, None)?.source;
        let mut batch = Batch::new();
        let mut max_partition = 0;
        while source.read(&mut batch)? {
            for partition in batch.records().filter_map(|record| record.partition) {
                max_partition = max_partition.max(partition);
            }
        }
        Ok(PartitionCount::try_from(i64::from(max_partition) + 1)?)
    }
}

/// Adds a hint to an error about an ambiguous format, because such an error may suggest only CLI
/// options that this module does not have.
///
/// An [`ErrorKind::AmbiguousDump`] needs no hint, because its advice applies here too.
fn add_header_hint(error: analysis::Error) -> analysis::Error {
    const HINT: &str = ". Or give the file a header such as key,partition";

    if error.kind() == ErrorKind::CannotTell { error.with_hint(HINT) } else { error }
}
