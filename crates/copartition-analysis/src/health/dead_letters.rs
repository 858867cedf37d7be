//! Judges a dead-letter topic, whose partitions are those of its sources and of no partitioner.

use crate::inference::{Inference, Part, Verdict};
use crate::observed::{DeadLetterEvidence, KeyOccurrence, ObservedTopic};

/// A topic whose records keep the partition that they had in their source.
#[derive(Clone, Copy, Debug)]
pub(crate) struct DeadLetterTopic {
    /// Whether the records' headers say so; otherwise the topic's name does.
    is_certain: bool,
    /// The records that somebody else wrote.
    pub(super) foreign: u64,
    records: u64,
}

impl DeadLetterTopic {
    /// Returns `None` for other topics, and where one partitioner explains all records anyway.
    pub(super) fn find(observed: &ObservedTopic, inference: &Inference) -> Option<Self> {
        let records = observed.record_count();
        match (observed.metadata().dead_letter_evidence()?, inference.verdict) {
            (_, Verdict::One | Verdict::Several | Verdict::NoKeys) => None,
            (DeadLetterEvidence::Headers { foreign_records: foreign }, _) => {
                Some(Self { is_certain: true, foreign, records })
            }
            (DeadLetterEvidence::Name, _) => DeadLetterSources::find(observed, inference)
                .filter(|_| inference.unexplained_share == 0.0 && inference.split_key_count == 0)
                .map(|_| Self { is_certain: false, foreign: 0, records }),
        }
    }

    pub(crate) fn describe(self) -> String {
        let Self { foreign, records, .. } = self;
        match foreign {
            0 => "a dead-letter topic: its records keep the partitions of their sources".into(),
            _ => format!(
                "a dead-letter topic, but {foreign} of {records} records are neither on their source's \
                 partition nor on Java's"
            ),
        }
    }

    pub(crate) fn to_fact(self) -> (&'static str, String) {
        let text = match self.is_certain {
            true => "the partition of each record against its header",
            false => {
                "by the topic's name, since no header names the source's partition: known partitioners \
                 explain all records, and no key is split"
            }
        };
        ("checked", text.into())
    }
}

/// The producers of the sources of a dead-letter topic whose records have no headers. No more can be asked
/// of such a record than that one of them explains it: a source may have any partitioner and any count.
#[derive(Clone, Debug)]
pub(crate) struct DeadLetterSources(Vec<Part>);

impl DeadLetterSources {
    /// Returns `None` for other topics. One partitioner with the topic's own count is no sign of a source:
    /// it may as well be a wrong producer.
    pub(crate) fn find(observed: &ObservedTopic, inference: &Inference) -> Option<Self> {
        let is_by_name =
            observed.metadata().dead_letter_evidence() == Some(DeadLetterEvidence::Name);
        let has_sources = matches!(inference.verdict, Verdict::Mixture | Verdict::OtherCount);
        (is_by_name && has_sources).then(|| Self(inference.components.clone()))
    }

    /// Whether a record of the topic keeps the partition that it had in one of the sources.
    pub(crate) fn explains(&self, observed: &ObservedTopic, key: &[u8], partition: u32) -> bool {
        self.0.iter().any(|part| part.explains(key, partition))
            && !KeyOccurrence::spans_partitions(observed.occurrences(key))
    }
}
