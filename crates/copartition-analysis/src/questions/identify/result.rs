//! The result types of `identify`, which are serialized to JSON.

use serde::Serialize;

use super::{Identification, describe_inference};
use crate::advice::{Advice, Diagnosis};
use crate::answer::SCHEMA_VERSION;
use crate::forms::TwoEncodings;
use crate::health::{CheckCommand, Health, TopicFinding};
use crate::inference::Inference;
use crate::key::KeyDisplay;
use crate::observed::ObservedTopic;

/// Which partitioners wrote a topic, since when, and what to set so that all agree.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Identified {
    /// The version of the JSON format.
    pub schema: u32,
    /// Whether one known partitioner explains the topic, and the topic has no fault. Null if there
    /// are too few or too many keys to tell, or if records could not be read.
    pub passed: Option<bool>,
    /// The partitioner that new producers should match, as a name that every function accepts. If
    /// the producers disagree, it is the one that the fixes set. Null if none is known.
    pub partitioner: Option<&'static str>,
    /// The numbers of records read.
    #[serde(flatten)]
    pub record_counts: RecordCounts,
    /// The partitioners that explain the records.
    #[serde(flatten)]
    pub identification: Identification,
    /// The number of keys that are not split now and that the fixes would move. Copying the topic
    /// moves their old records with them. It is an estimate if `sampled` is true.
    pub keys_moved_by_fixes: usize,
    /// The ids that are serialized in two ways, so that Kafka treats each as two keys.
    #[serde(rename = "two_encodings")]
    pub ids_in_two_forms: Vec<TwoEncodings>,
    /// The ids that differ only in letter case or in leading zeros. That may be intentional, so it
    /// is not a fault.
    #[serde(rename = "two_spellings")]
    pub ids_in_two_spellings: Vec<TwoEncodings>,
    /// For an internal topic, such as one with windowed keys: the number of inner keys whose
    /// records are on more than one partition.
    pub split_inner_keys: usize,
    /// Whether it is a dead-letter topic whose records keep their source's partition. Then several
    /// partitioners, or another partition count, are no fault.
    pub keeps_source_partitions: bool,
    /// What is wrong with the topic or deserves attention, the most urgent first.
    pub findings: Vec<TopicFinding>,
    #[serde(skip)]
    pub(crate) inference: Inference,
    /// What the inference alone says. The headline adds the findings to it.
    #[serde(skip)]
    pub(super) inference_sentence: String,
    #[serde(skip)]
    pub(crate) health: Health,
    #[serde(skip)]
    pub(crate) advice: Advice,
    #[serde(skip)]
    pub(super) context: ReportContext,
    /// Whether the partition count is certain. If not, the report asks the user to check it.
    #[serde(skip)]
    pub(super) is_count_known: bool,
    /// How many records each partition has.
    #[serde(skip)]
    pub(super) partition_records: Vec<u64>,
}

/// What the report needs to know about the options and the input, besides the records.
#[derive(Clone, Debug, Default)]
pub(super) struct ReportContext {
    /// How the report shows a key that nearly all records have; `None` hides that key.
    pub(super) key_display: Option<KeyDisplay>,
    /// The names of the records' headers, if known. The report suggests grouping by one of them.
    pub(super) header_names: Vec<String>,
    /// A field of the input that probably has the records' times, which were not read.
    pub(super) time_field: Option<String>,
    /// Whether older records were left out, so that nothing is known about the start.
    pub(super) skips_older_records: bool,
    /// Whether the report names every client of a rule, and every rule that fits.
    pub(super) lists_all: bool,
    /// Whether the report shows each component's offsets before its details.
    pub(super) shows_offsets_first: bool,
}

/// How many records were read, and of what kind.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct RecordCounts {
    /// The number of records read.
    pub records: u64,
    /// The number of records with a null key.
    pub null_key_records: u64,
    /// The number of records with an empty key. They are not used, because clients that agree on
    /// all other keys can differ on the empty key.
    pub empty_key_records: u64,
    /// Whether only a sample of the keys was read or stored. Every record that was read is still
    /// counted.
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
    /// let Identified { identification, partitioner, .. } = Identified::new(&observed);
    /// let expected = "two partitioners wrote this topic: java (murmur2) 50.0%";
    /// assert!(identification.sentence.starts_with(expected));
    /// assert_eq!(identification.fixes[0].settings[0].text, "partitioner=murmur2_random");
    /// assert_eq!(partitioner, Some("java"));
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn new(observed: &ObservedTopic) -> Self {
        Self::with_context(observed, ReportContext::default())
    }

    pub(super) fn with_context(observed: &ObservedTopic, context: ReportContext) -> Self {
        let Diagnosis { inference, health, advice } = Diagnosis::new(observed);
        let mut identified = Self {
            passed: health.status(CheckCommand::Identify).passed(),
            inference_sentence: describe_inference(&inference, observed),
            keys_moved_by_fixes: advice.moved_keys.count,
            ids_in_two_forms: health.key_forms.ids_in_two_forms.clone(),
            ids_in_two_spellings: health.key_forms.ids_in_two_spellings.clone(),
            split_inner_keys: health.key_forms.split_inner_keys.count,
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
            identification: Identification::new(&inference, String::new(), advice.fixes.clone()),
            inference,
            advice,
            context,
            is_count_known: observed.is_count_known(),
            partition_records: observed.partition_records().to_vec(),
        };

        identified.identification.sentence = match observed.metadata().coverage.describe_gap() {
            Some(gap) if identified.passed.is_none() => format!("cannot tell: {gap}"),
            _ => identified.headline(),
        };
        identified
    }

    /// Returns a field that was not read, but would show when each of several partitioners wrote.
    pub fn suggested_time_field(&self) -> Option<&str> {
        if self.identification.components.len() > 1 {
            self.context.time_field.as_deref()
        } else {
            None
        }
    }
}
