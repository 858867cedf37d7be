//! The answer of `identify`.

use serde::Serialize;

use super::{Identification, describe_inference};
use crate::advice::{Advice, Diagnosis};
use crate::answer::SCHEMA_VERSION;
use crate::deprecated;
use crate::forms::TwoEncodings;
use crate::health::{Health, TopicFinding};
use crate::inference::Inference;
use crate::key::KeyDisplay;
use crate::observed::ObservedTopic;

/// Which partitioners wrote a topic, since when, and what to set so that all agree.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Identified {
    /// The version of this shape.
    pub schema: u32,
    /// The partitioner to match: every function accepts this name. If producers disagree, it is the one
    /// that the fixes set. Null if none is known.
    pub partitioner: Option<&'static str>,
    /// What was read.
    #[serde(flatten)]
    pub record_counts: RecordCounts,
    /// The answer.
    #[serde(flatten)]
    pub identification: Identification,
    /// How many keys that are on one partition the fixes would move. A copy of the topic moves their old
    /// records with them.
    pub keys_moved_by_fixes: usize,
    /// The ids that are written in two ways: each is two keys.
    pub two_encodings: Vec<TwoEncodings>,
    /// The ids that differ only in letter case or in leading zeros. That may be meant, so it is no fault.
    pub two_spellings: Vec<TwoEncodings>,
    /// In a topic with windowed keys, or another of Kafka's own: the keys inside whose records are on more
    /// than one partition.
    pub split_inner_keys: usize,
    /// Whether it is a dead-letter topic whose records keep their source's partition. Then several
    /// partitioners, or another partition count, are no fault.
    pub keeps_source_partitions: bool,
    /// What is wrong with the topic or deserves attention, the most urgent first.
    pub findings: Vec<TopicFinding>,
    #[serde(skip)]
    pub(crate) inference: Inference,
    #[serde(skip)]
    pub(crate) health: Health,
    #[serde(skip)]
    pub(super) advice: Advice,
    /// How the report shows a dominant key; `None` if it shows no key.
    #[serde(skip)]
    pub(super) shown: Option<KeyDisplay>,
    /// The names of the records' headers, if they are known, for the report's next question.
    #[serde(skip)]
    pub(super) headers: Vec<String>,
    /// A field of the input that probably has the records' times, which were not read.
    #[serde(skip)]
    pub(super) time_field: Option<String>,
    /// Whether older records were left out, so that nothing is known about the start.
    #[serde(skip)]
    pub(super) has_no_start: bool,
    /// Whether the report names every client of a rule, and every rule that fits.
    #[serde(skip)]
    pub(super) names_all: bool,
    /// Whether the report tells first where in the log each part is.
    #[serde(skip)]
    pub(super) tells_places: bool,
    #[serde(skip)]
    pub(super) is_count_known: bool,
    /// How many records each partition has.
    #[serde(skip)]
    pub(super) per_partition: Vec<u64>,
}

/// How many records were read, and of what kind.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct RecordCounts {
    /// All records.
    pub records: u64,
    /// The records without a key.
    #[serde(flatten, serialize_with = "deprecated::null_key_records")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub null_key_records: u64,
    /// The records with an empty key. They are left out: clients that agree on all other keys can differ
    /// for it.
    pub empty_key_records: u64,
    /// Whether only a sample of the keys was used, because there were too many.
    pub sampled: bool,
}

impl Identified {
    /// Finds which partitioners wrote a topic.
    ///
    /// ```
    /// use copartition::{PartitionCount, Rule};
    /// use copartition_analysis::records::RecordMetadata;
    /// use copartition_analysis::{Identified, ObservedTopic};
    ///
    /// let n = PartitionCount::try_from(12)?;
    /// let mut observed = ObservedTopic::new(n, 20_000);
    /// for rule in ["murmur2", "crc32"] {
    ///     for key in (0..40).map(|i| format!("user-{i}")) {
    ///         let partition = Rule::named(rule).unwrap().partition(key.as_bytes(), n);
    ///         observed.add_key(Some(key.as_bytes()), partition, 1, RecordMetadata::default());
    ///     }
    /// }
    /// let Identified { identification: answer, partitioner, .. } = Identified::new(&observed);
    /// assert!(answer.sentence.starts_with("two partitioners wrote this topic: java (murmur2) 50.0%"));
    /// assert_eq!(answer.fixes[0].settings[0].written, "partitioner=murmur2_random");
    /// assert_eq!(partitioner, Some("java"));
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn new(observed: &ObservedTopic) -> Self {
        let Diagnosis { inference, health, advice } = Diagnosis::new(observed);
        Self {
            keys_moved_by_fixes: advice.moved_key_count,
            two_encodings: health.key_forms.two_encodings.clone(),
            two_spellings: health.key_forms.two_spellings.clone(),
            split_inner_keys: health.key_forms.split_inner_keys,
            keeps_source_partitions: health.dead_letter_topic.is_some(),
            findings: health.findings().to_vec(),
            health,
            schema: SCHEMA_VERSION,
            partitioner: advice.target_partitioner,
            record_counts: RecordCounts {
                records: observed.record_count(),
                null_key_records: observed.null_key_records(),
                empty_key_records: observed.empty_key_records(),
                sampled: observed.is_sampled(),
            },
            identification: Identification::new(
                &inference,
                describe_inference(&inference, observed),
                advice.fixes.clone(),
            ),
            inference,
            advice,
            shown: None,
            headers: Vec::new(),
            time_field: None,
            has_no_start: false,
            names_all: false,
            tells_places: false,
            is_count_known: observed.is_count_known(),
            per_partition: observed.partition_records().to_vec(),
        }
    }

    /// Returns a field that was not read, but would show when each of several partitioners wrote.
    pub fn suggested_time_field(&self) -> Option<&str> {
        self.time_field.as_deref().filter(|_| self.identification.parts.len() > 1)
    }
}
