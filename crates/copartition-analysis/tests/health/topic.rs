//! A simulated topic in memory, and the [`Reader`] through which the commands read it like a live
//! topic.

use std::collections::BTreeMap;

use copartition::PartitionCount;
use copartition_analysis::records::{Batch, DeadLetter, RecordMetadata, RecordSource, SourceInfo};
use copartition_analysis::{Error, ReadExtent, SampledSource};

use crate::key_form::{Entity, KeyForm};

/// The records and settings of a simulated topic.
#[derive(Clone)]
pub(crate) struct Topic {
    pub(crate) name: &'static str,
    pub(crate) partition_count: PartitionCount,
    pub(crate) is_compacted: bool,
    /// The records of all partitions, oldest first.
    pub(crate) records: Vec<Record>,
    /// The number of records that were left out, if this topic is a [sample](Self::sample).
    pub(crate) skipped_records: u64,
}

/// A record, with the truth about its origin. The commands never see `producer_index`, `entity` or
/// `form`.
#[derive(Clone)]
pub(crate) struct Record {
    /// The index of the record's producer in `History::producers`.
    pub(crate) producer_index: usize,
    pub(crate) entity: Entity,
    pub(crate) form: KeyForm,
    pub(crate) key: Option<Vec<u8>>,
    pub(crate) partition: u32,
    pub(crate) offset: i64,
    pub(crate) timestamp: i64,
    pub(crate) is_tombstone: bool,
    /// Whether a header says that this dead letter had the same partition in its source topic.
    pub(crate) has_source_partition_header: bool,
}

/// A record source that reads a [`Topic`] in batches.
pub(crate) struct Reader<'a> {
    topic: &'a Topic,
    batches: std::slice::Chunks<'a, Record>,
    /// The number of offsets after the topic's records that an open transaction hides.
    pub(crate) behind_transaction: u64,
}

impl Topic {
    pub(crate) fn reader(&self) -> Reader<'_> {
        Reader { topic: self, batches: self.records.chunks(250), behind_transaction: 0 }
    }

    /// Returns a sample like the one that `scan` reads from a large topic.
    ///
    /// The sample has the newest fifth of the records. The log is also cut into 30 slices, and each
    /// partition contributes every fourth slice.
    pub(crate) fn sample(&self) -> Self {
        let total = self.records.len();
        let mut records = Vec::new();
        for (index, record) in self.records.iter().enumerate() {
            let is_in_newest_fifth = index * 5 >= total * 4;
            let slice = index * 30 / total;
            if is_in_newest_fifth || (slice + record.partition as usize).is_multiple_of(4) {
                records.push(record.clone());
            }
        }
        Self { skipped_records: (total - records.len()) as u64, records, ..*self }
    }
}

/// Sorts records by timestamp, and numbers each partition's offsets from 0. It also makes the
/// timestamps unique, so that a timestamp identifies a record.
pub(crate) fn sort_and_assign_offsets(records: &mut [Record]) {
    records.sort_by_key(|record| record.timestamp);

    let mut next_offsets = BTreeMap::new();
    let mut previous_timestamp = 0;
    for record in records {
        let next_offset = next_offsets.entry(record.partition).or_insert(0);
        record.offset = *next_offset;
        *next_offset += 1;

        record.timestamp = record.timestamp.max(previous_timestamp + 1);
        previous_timestamp = record.timestamp;
    }
}

/// Replaces the contents of `batch` with `records`.
pub(crate) fn fill_batch(batch: &mut Batch, records: &[Record]) {
    batch.clear();
    for record in records {
        let metadata = RecordMetadata {
            offset: Some(record.offset),
            timestamp: Some(record.timestamp),
            tombstone: Some(record.is_tombstone),
            ..RecordMetadata::default()
        };
        batch.key_buffer().extend(record.key.iter().flatten());
        batch.push(record.key.is_some(), Some(record.partition), 1, record.offset as u64, metadata);
        if record.has_source_partition_header {
            batch.mark_dead_letter(DeadLetter::OnSourcePartition);
        }
    }
}

impl RecordSource for Reader<'_> {
    fn name(&self) -> &str {
        self.topic.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        fill_batch(batch, self.batches.next().unwrap_or_default());
        Ok(!batch.is_empty())
    }

    fn is_compacted(&self) -> Option<bool> {
        Some(self.topic.is_compacted)
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo { partition_count: Some(self.topic.partition_count), ..SourceInfo::default() }
    }
}

impl SampledSource for Reader<'_> {
    fn extent(&self) -> ReadExtent {
        let offsets = self.topic.records.len() as u64;
        ReadExtent {
            offsets,
            skipped: self.topic.skipped_records,
            behind_transaction: self.behind_transaction,
            ..ReadExtent::default()
        }
    }
}
