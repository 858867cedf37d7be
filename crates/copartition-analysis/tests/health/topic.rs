//! A topic in memory, which the commands read like a live one.

use std::collections::BTreeMap;

use copartition::PartitionCount;
use copartition_analysis::records::{Batch, RecordMetadata, RecordSource, SourceInfo};
use copartition_analysis::{Error, ReadExtent, SampledSource};

use crate::key_form::{Entity, KeyForm};

#[derive(Clone)]
pub(crate) struct Topic {
    pub(crate) name: &'static str,
    pub(crate) count: PartitionCount,
    pub(crate) is_compacted: bool,
    /// The oldest first.
    pub(crate) records: Vec<Record>,
    /// How many records are left out, if this is a sample.
    pub(crate) skipped: u64,
}

/// A record, with its producer and what that meant. No command sees the first three fields.
#[derive(Clone)]
pub(crate) struct Record {
    /// An index into the producers of the history.
    pub(crate) producer: usize,
    pub(crate) entity: Entity,
    pub(crate) form: KeyForm,
    pub(crate) key: Option<Vec<u8>>,
    pub(crate) partition: u32,
    pub(crate) offset: i64,
    pub(crate) time: i64,
    pub(crate) is_tombstone: bool,
    pub(crate) names_source_partition: bool,
}

pub(crate) struct Reader<'a> {
    topic: &'a Topic,
    batches: std::slice::Chunks<'a, Record>,
    /// The offsets after the topic's records that an open transaction hides.
    pub(crate) behind_transaction: u64,
}

impl Topic {
    pub(crate) fn reader(&self) -> Reader<'_> {
        Reader { topic: self, batches: self.records.chunks(250), behind_transaction: 0 }
    }

    /// Returns a sample like that of `scan`: the newest fifth, and stretches of each partition.
    pub(crate) fn sample(&self) -> Self {
        let all = self.records.len();
        let is_read = |(at, record): &(usize, &Record)| {
            at * 5 >= all * 4 || (at * 30 / all + record.partition as usize).is_multiple_of(4)
        };
        let records: Vec<_> =
            self.records.iter().enumerate().filter(is_read).map(|it| it.1.clone()).collect();
        Self { skipped: (all - records.len()) as u64, records, ..*self }
    }
}

/// Sorts records by their times, and gives each a time and an offset of its own.
pub(crate) fn put_in_order(records: &mut [Record]) {
    records.sort_by_key(|record| record.time);
    let (mut offsets, mut time) = (BTreeMap::new(), 0);
    for record in records {
        record.offset = *offsets.entry(record.partition).and_modify(|it| *it += 1).or_default();
        time = record.time.max(time + 1);
        record.time = time;
    }
}

pub(crate) fn fill(batch: &mut Batch, records: &[Record]) {
    batch.clear();
    for record in records {
        let log = RecordMetadata {
            offset: Some(record.offset),
            timestamp: Some(record.time),
            tombstone: Some(record.is_tombstone),
            ..RecordMetadata::default()
        };
        batch.key_buffer().extend(record.key.iter().flatten());
        batch.push(record.key.is_some(), Some(record.partition), 1, record.offset as u64, log);
        if record.names_source_partition {
            batch.mark_on_source_partition();
        }
    }
}

impl RecordSource for Reader<'_> {
    fn name(&self) -> &str {
        self.topic.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        fill(batch, self.batches.next().unwrap_or_default());
        Ok(!batch.is_empty())
    }

    fn is_compacted(&self) -> Option<bool> {
        Some(self.topic.is_compacted)
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo { partition_count: Some(self.topic.count), ..SourceInfo::default() }
    }
}

impl SampledSource for Reader<'_> {
    fn extent(&self) -> ReadExtent {
        let offsets = self.topic.records.len() as u64;
        ReadExtent {
            offsets,
            skipped: self.topic.skipped,
            behind_transaction: self.behind_transaction,
            ..ReadExtent::default()
        }
    }
}
