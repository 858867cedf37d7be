//! What is known about a topic besides its keys, such as its name and its `cleanup.policy`.
//!
//! This includes whether it is a dead-letter or retry topic. The records of such a topic keep the
//! partition that they had in their source topic, so their keys need not explain their partitions.

use std::ffi::CStr;

use copartition::{PartitionCount, Rule};

use crate::records::{Batch, Coverage, KeyFidelity, RecordSource};

/// The headers in which Spring for Apache Kafka stores a record's partition in its source topic, as
/// four bytes. The first is for dead-letter topics, and the second for retry topics.
pub const SOURCE_PARTITION_HEADERS: [&CStr; 2] =
    [c"kafka_dlt-original-partition", c"kafka_original-partition"];

/// What a topic's record sources report about it.
#[derive(Clone, Debug, Default)]
pub(crate) struct TopicMetadata {
    /// The name of the topic, or else the name of its file without the directory.
    pub(crate) name: String,
    /// Whether the topic is compacted, or `None` if no source knows.
    pub(crate) is_compacted: Option<bool>,
    /// Whether a source returned only some offset ranges of the topic.
    pub(crate) is_partial: bool,
    /// What was not read.
    pub(crate) coverage: Coverage,
    /// How faithfully the sources preserve the keys' bytes, in the worst case.
    pub(crate) key_fidelity: KeyFidelity,
    dead_letters: DeadLetterCounts,
    /// The values of the first records, from which a tool's format can be recognized.
    pub(crate) first_values: Vec<Vec<u8>>,
}

impl TopicMetadata {
    /// Returns what shows that this is a dead-letter or retry topic, or `None` for any other topic.
    pub(crate) fn dead_letter_evidence(&self) -> Option<DeadLetterEvidence> {
        let DeadLetterCounts { on_source_partition, foreign_records } = self.dead_letters;
        // A producer that sets only the header, not the partition, matches a few times by chance.
        // So the matches must outnumber the foreign records.
        if on_source_partition > foreign_records {
            Some(DeadLetterEvidence::Headers { foreign_records })
        } else if is_dead_letter_name(&self.name) {
            Some(DeadLetterEvidence::Name)
        } else {
            None
        }
    }

    /// Takes the name, the key fidelity and the first values from a source.
    pub(super) fn update_from_source(&mut self, source: &dyn RecordSource) {
        let info = source.info();
        let path = info.topic.unwrap_or(source.name());
        self.name = path.rsplit(['/', '\\']).next().unwrap_or(path).into();
        self.key_fidelity = self.key_fidelity.max(info.key_fidelity);
        if self.first_values.is_empty() {
            self.first_values = info.first_values.to_vec();
        }
    }

    /// Counts the records of a batch that are on their source partition (dead letters), and the
    /// keyed records that are neither there nor where Java's client puts them (foreign records).
    /// Batches before the first dead letter are skipped, so that ordinary topics do not pay for
    /// hashing.
    pub(super) fn count_dead_letters(&mut self, batch: &Batch, partition_count: PartitionCount) {
        let DeadLetterCounts { on_source_partition, foreign_records } = &mut self.dead_letters;
        if *on_source_partition == 0 && !batch.has_any_on_source_partition() {
            return;
        }

        let java_rule = Rule::named("murmur2");
        for (row, record) in batch.records().enumerate() {
            if batch.is_on_source_partition(row) {
                *on_source_partition = on_source_partition.saturating_add(record.weight);
            } else if let (Some(key), Some(java_rule)) = (record.key, java_rule)
                && record.partition != Some(java_rule.partition(key, partition_count))
            {
                *foreign_records = foreign_records.saturating_add(record.weight);
            }
        }
    }
}

/// How a topic's records relate to the source partition in their headers.
#[derive(Clone, Copy, Debug, Default)]
struct DeadLetterCounts {
    /// The number of records that are on the partition that their header names.
    on_source_partition: u64,
    /// The number of keyed records that are on neither their source partition nor the partition
    /// that Java's client chooses. Spring lets that client choose if the topic lacks the source
    /// partition.
    foreign_records: u64,
}

/// What shows that a topic holds dead letters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DeadLetterEvidence {
    /// Its records are on the partition that their header names, except for `foreign_records`.
    Headers { foreign_records: u64 },
    /// Only its name suggests it, as `orders.DLT` does.
    Name,
}

/// Returns whether a topic or file name suggests dead letters. `orders.DLT`, `orders-retry-1` and
/// `orders_dead_letter` do, and `retryable-orders` does not.
fn is_dead_letter_name(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let words: Vec<&str> = name.split(|c: char| !c.is_ascii_alphabetic()).collect();
    words.iter().any(|word| matches!(*word, "dlt" | "dlq" | "retry"))
        || words.concat().contains("deadletter")
}
