use std::error::Error;
use std::io::Cursor;
use std::rc::Rc;

use copartition::PartitionCount;
use copartition_analysis::records::{Batch, Source};
use copartition_analysis::{self as analysis, Analysis};
use copartition_input::{Fields, InputFormat, KeyField, open};
use serde::Deserialize;
use serde_json::Value;

use crate::count::count;
use crate::pairs::{Pairs, pair};

/// The records of a topic, and how to read them.
///
/// Beside the formats of files, lines such as `user-3,5` are read: a key and its partition.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Records {
    /// The file's name. Its ending tells the format, where the records do not.
    pub name: String,
    /// The topic's partition count; without it, as many as the records need.
    partitions: Option<Value>,
    /// The column or JSON field with the key; `key` by default.
    key_field: Option<String>,
    /// The one with the partition; `partition` by default.
    partition_field: Option<String>,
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
    ) -> Result<A::Answer, Box<dyn Error>> {
        let records: Rc<[u8]> = records.into();
        let count = match self.partitions {
            Some(_) => self.count()?,
            None => self.least_count(&records)?,
        };
        let mut analysis = start(count)?;
        analysis.add(self.source(&records)?.as_mut())?;
        Ok(analysis.finish()?)
    }

    fn source(&self, records: &Rc<[u8]>) -> Result<Box<dyn Source>, Box<dyn Error>> {
        let start = records.get(..records.len().min(4096)).unwrap_or_default();
        let first = start.split(|byte| *byte == b'\n').next().unwrap_or_default();
        let pairs = || Box::new(Pairs::new(self.name.clone(), Rc::clone(records)));
        let written = InputFormat::of_start(start);
        let format = match written.or_else(|| InputFormat::of_file(&self.name)) {
            Some(InputFormat::Csv | InputFormat::Tsv) | None if pair(first).is_some() => {
                return Ok(pairs());
            }
            Some(format) => format,
            None if start.starts_with(b"{") => InputFormat::Ndjson,
            None if first.contains(&b'\t') => InputFormat::Tsv,
            None if first.contains(&b',') => InputFormat::Csv,
            // Its error shows how a line should look.
            None => return Ok(pairs()),
        };
        // What Kafka's tools print has fields of its own.
        let named =
            |name: &Option<String>, default: &str| name.as_deref().unwrap_or(default).into();
        let fields = match written {
            Some(_) => Fields::default(),
            None => Fields {
                key: Some(KeyField::One(named(&self.key_field, "key"))),
                partition: Some(named(&self.partition_field, "partition")),
                ..Fields::default()
            },
        };
        Ok(open(format, &self.name, Box::new(Cursor::new(Rc::clone(records))), &fields)?)
    }

    /// The least partition count with which all records have a partition.
    fn least_count(&self, records: &Rc<[u8]>) -> Result<PartitionCount, Box<dyn Error>> {
        let mut source = self.source(records)?;
        let (mut batch, mut last) = (Batch::new(), 0);
        while source.read(&mut batch)? {
            last = batch.records().filter_map(|record| record.partition).fold(last, u32::max);
        }
        Ok(PartitionCount::try_from(i64::from(last) + 1)?)
    }
}
