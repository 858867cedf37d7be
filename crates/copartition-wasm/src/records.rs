use std::error::Error;
use std::io::Cursor;
use std::rc::Rc;

use copartition::PartitionCount;
use copartition_analysis::records::{Batch, Coverage};
use copartition_analysis::{self as analysis, Analysis, ErrorKind};
use copartition_input::{DetectedInput, InputFormat, KeyField, ReadOptions, ReadPurpose, detect};
use serde::Deserialize;
use serde_json::Value;

use crate::count::count;

/// The records of a topic, and how to read them.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Records {
    /// The file's name. Its ending tells the format, where the records do not.
    pub name: String,
    /// The topic's partition count; without it, as many as the records need.
    partitions: Option<Value>,
    /// The column or JSON field with the key; found by its name by default.
    key_field: Option<String>,
    /// The one with the partition.
    partition_field: Option<String>,
}

/// An answer about records, and what is to be said about reading them.
pub(crate) struct Analyzed<A> {
    pub(crate) answer: A,
    /// What was detected, and warnings.
    pub(crate) notes: Vec<String>,
    pub(crate) coverage: Coverage,
}

impl Records {
    /// The partition count that was given.
    pub(crate) fn count(&self) -> Result<PartitionCount, copartition::Error> {
        count(self.partitions.as_ref().unwrap_or(&Value::Null))
    }

    /// Answers a question about the records; `start` gets the topic's partition count.
    pub(crate) fn analyze<A: Analysis>(
        &self,
        records: Vec<u8>,
        start: impl FnOnce(PartitionCount) -> Result<A, analysis::Error>,
    ) -> Result<Analyzed<A::Output>, Box<dyn Error>> {
        let records: Rc<[u8]> = records.into();
        let count = match self.partitions {
            Some(_) => self.count()?,
            None => self.least_count(&records)?,
        };
        let mut analysis = start(count)?;
        let DetectedInput { mut source, note, format, .. } = self.source(&records, Some(count))?;
        analysis.read_source(source.as_mut()).map_err(|why| match (why.kind(), format) {
            (ErrorKind::MissingPartition, InputFormat::Lines) => {
                format!("{why}: each line must be a key and its partition, such as user-3,5")
            }
            _ => why.to_string(),
        })?;
        let description = source.info();
        let coverage = description.coverage();
        let notes = note.into_iter().chain(description.warnings).collect();
        Ok(Analyzed { answer: analysis.finish()?, notes, coverage })
    }

    fn source(
        &self,
        records: &Rc<[u8]>,
        partitions: Option<PartitionCount>,
    ) -> Result<DetectedInput, analysis::Error> {
        let fields = ReadOptions {
            key_field: self.key_field.clone().map(KeyField::Single),
            partition_field: self.partition_field.clone(),
            partition_count: partitions,
            purpose: ReadPurpose::KeysAndPartitions,
            // The page asks for such lines, and what is pasted there has no file's name.
            expects_key_partition_pairs: !self.name.contains('.'),
            ..ReadOptions::default()
        };
        let detected = detect(None, &self.name, Box::new(Cursor::new(Rc::clone(records))), &fields);
        detected.map_err(|why| match why.kind() {
            ErrorKind::CannotTell if !why.to_string().contains("`kcat ") => why.with_hint(
                ". These are options of the command; here, give the file a header such as key,partition",
            ),
            _ => why,
        })
    }

    /// The least partition count with which all records have a partition.
    fn least_count(&self, records: &Rc<[u8]>) -> Result<PartitionCount, Box<dyn Error>> {
        let mut source = self.source(records, None)?.source;
        let (mut batch, mut last) = (Batch::new(), 0);
        while source.read(&mut batch)? {
            last = batch.records().filter_map(|record| record.partition).fold(last, u32::max);
        }
        Ok(PartitionCount::try_from(i64::from(last) + 1)?)
    }
}
