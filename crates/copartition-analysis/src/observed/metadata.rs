//! What is known about a topic besides its keys: its name, its `cleanup.policy`, and whether it is a
//! dead-letter or retry topic, whose records keep the partition that they had in their source.

use std::ffi::CStr;

use copartition::{PartitionCount, Rule};

use crate::records::{Batch, Coverage, KeyFidelity, RecordSource};

/// What the sources of a topic say about it.
#[derive(Clone, Debug, Default)]
pub(crate) struct TopicMetadata {
    /// The name of the topic, or else of its file without the folder.
    pub(crate) name: String,
    pub(crate) is_compacted: Option<bool>,
    /// Whether a source returned only some stretches of the log.
    pub(crate) is_partial: bool,
    pub(crate) coverage: Coverage,
    pub(crate) key_fidelity: KeyFidelity,
    dead_letters: DeadLetters,
    pub(crate) first_values: Vec<Vec<u8>>,
}

impl TopicMetadata {
    /// Returns what shows that this is a dead-letter or retry topic; `None` for any other topic.
    pub(crate) fn dead_letter_evidence(&self) -> Option<DeadLetterEvidence> {
        let DeadLetters { kept, foreign } = self.dead_letters;
        // A producer that only writes the header meets the source's partition by chance.
        match kept > foreign {
            true => Some(DeadLetterEvidence::Headers { foreign_records: foreign }),
            false => DeadLetterEvidence::in_name(&self.name),
        }
    }

    pub(super) fn take_name(&mut self, source: &dyn RecordSource) {
        let description = source.info();
        let name = description.topic.unwrap_or(source.name());
        self.name = name.rsplit(['/', '\\']).next().unwrap_or(name).into();
        self.key_fidelity = self.key_fidelity.max(description.key_fidelity);
        if self.first_values.is_empty() {
            self.first_values = description.first_values.to_vec();
        }
    }

    /// Counts the dead letters of a batch. Other topics cost nothing.
    pub(super) fn count(&mut self, batch: &Batch, n: PartitionCount) {
        let DeadLetters { kept, foreign } = &mut self.dead_letters;
        if *kept == 0 && !batch.has_any_on_source_partition() {
            return;
        }
        let java = Rule::named("murmur2");
        for (row, record) in batch.records().enumerate() {
            let by_java = record.key.zip(java).map(|(key, java)| java.partition(key, n));
            if batch.is_on_source_partition(row) {
                *kept = kept.saturating_add(record.weight);
            } else if by_java.is_some() && by_java != record.partition {
                *foreign = foreign.saturating_add(record.weight);
            }
        }
    }
}

/// The headers in which Spring for Apache Kafka writes a record's partition in its source, as four
/// bytes: for dead-letter topics and for retry topics.
pub const SOURCE_PARTITION_HEADERS: [&CStr; 2] =
    [c"kafka_dlt-original-partition", c"kafka_original-partition"];

/// What the headers of a topic's records say about their source's partition.
#[derive(Clone, Copy, Debug, Default)]
struct DeadLetters {
    /// The records that are on the partition that their header names.
    kept: u64,
    /// The other records that are not where Java puts their key either. Spring leaves the partition to
    /// Java's client if the topic does not have that of the source.
    foreign: u64,
}

/// What shows that a topic has dead letters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DeadLetterEvidence {
    /// Its records are on the partition that their header names, except for so many foreign ones.
    Headers { foreign_records: u64 },
    /// Only its name does, such as `orders.DLT`.
    Name,
}

impl DeadLetterEvidence {
    /// Looks at the name of a topic or of its file.
    fn in_name(name: &str) -> Option<Self> {
        let name = name.to_ascii_lowercase();
        let words: Vec<&str> = name.split(|c: char| !c.is_ascii_alphabetic()).collect();
        let is_it = words.iter().any(|word| matches!(*word, "dlt" | "dlq" | "retry"))
            || words.concat().contains("deadletter");
        is_it.then_some(Self::Name)
    }
}
