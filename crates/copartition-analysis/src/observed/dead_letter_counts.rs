//! Counts what shows that a topic is a dead-letter or retry topic.
//!
//! The records of such a topic keep the partition that they had in their source topic, so their keys
//! need not explain their partitions. Only headers show that, and a few records with a header do
//! not: a dead letter that is sent back to its source topic can keep its headers.

use copartition::{PartitionCount, Partitioner, Placement};

use crate::records::{Batch, BatchPlacements, DeadLetter};

/// How a topic's records relate to the source partition in their headers. No count depends on the
/// order of the records.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct DeadLetterCounts {
    /// The number of all records.
    records: u64,
    /// The number of records that are on the partition that their header names.
    on_source_partition: u64,
    /// The number of records that have no header with a source partition.
    without_header: u64,
    /// How many of those are dead letters of Kafka Connect.
    from_connect: u64,
    /// The number of keyed records that are on neither their source partition nor the partition
    /// that Java's client chooses. Spring lets that client choose if the topic lacks the source
    /// partition.
    foreign_records: u64,
    /// The number of records with a key.
    keyed_records: u64,
    /// How many of those are on their source partition, or are dead letters of Kafka Connect.
    keyed_dead_letters: u64,
}

impl DeadLetterCounts {
    /// Counts the records of a batch.
    pub(super) fn add_batch(&mut self, batch: &Batch, partition_count: PartitionCount) {
        let mut java_placements = BatchPlacements::default();
        if let Ok(java) = Partitioner::named("java") {
            java_placements.compute(batch, java, partition_count);
        }

        for (row, record) in batch.records().enumerate() {
            self.records = self.records.saturating_add(record.weight);
            let mark = batch.dead_letter_mark(row);
            if record.key.is_some_and(|key| !key.is_empty()) {
                self.keyed_records = self.keyed_records.saturating_add(record.weight);
                if let Some(DeadLetter::OnSourcePartition | DeadLetter::FromConnect) = mark {
                    self.keyed_dead_letters = self.keyed_dead_letters.saturating_add(record.weight);
                }
            }
            match mark {
                Some(DeadLetter::OnSourcePartition) => {
                    self.on_source_partition =
                        self.on_source_partition.saturating_add(record.weight);
                    continue;
                }
                Some(DeadLetter::OnOtherPartition) => {}
                Some(DeadLetter::FromConnect) => {
                    self.from_connect = self.from_connect.saturating_add(record.weight);
                    self.without_header = self.without_header.saturating_add(record.weight);
                }
                None => self.without_header = self.without_header.saturating_add(record.weight),
            }
            if let Some(Placement::Partition(expected)) = java_placements.get(row)
                && record.partition != Some(expected)
            {
                self.foreign_records = self.foreign_records.saturating_add(record.weight);
            }
        }
    }

    /// Returns the number of foreign records if the headers excuse the partitions of the others, or
    /// `None` for an ordinary topic.
    ///
    /// The records on their source partition must outnumber the foreign ones, because a producer
    /// that sets only the header matches a few times by chance. They must also outnumber the records
    /// without a header, which 50 replayed dead letters among 1,000 ordinary records do not.
    pub(crate) fn foreign_records(&self) -> Option<u64> {
        let is_excused = self.on_source_partition > self.foreign_records.max(self.without_header);
        is_excused.then_some(self.foreign_records)
    }

    /// Returns whether any record has the header of a dead letter.
    pub(crate) const fn has_headers(&self) -> bool {
        self.without_header < self.records || self.from_connect > 0
    }

    /// Returns whether most records with a key are dead letters, which may come from several topics.
    pub(crate) const fn excuse_key_forms(&self) -> bool {
        self.keyed_dead_letters > self.keyed_records / 2
    }

    /// Returns whether most records are on their source partition.
    pub(crate) const fn are_majority(&self) -> bool {
        self.on_source_partition > self.records / 2
    }
}
