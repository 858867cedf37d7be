//! The answer of `identify`.

use serde::Serialize;

use super::identify;
use crate::answer::SCHEMA;
use crate::clients::partitioner_of;
use crate::deprecated;
use crate::forms::TwoEncodings;
use crate::health::{Health, TopicFinding};
use crate::inference::{Identification, Part, Verdict};
use crate::key::HashedForm;
use crate::observed::Observed;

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
    pub records: RecordCounts,
    /// The answer.
    #[serde(flatten)]
    pub placed: Identification,
    /// How many keys that are on one partition the fixes would move. The records cannot always show
    /// whether a producer has such keys for itself: then a fix must not be applied to it.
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
    pub(crate) health: Health,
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
    /// use copartition_analysis::records::LogEntry;
    /// use copartition_analysis::{Identified, Observed};
    ///
    /// let n = PartitionCount::try_from(12)?;
    /// let mut observed = Observed::new(n, 20_000);
    /// for rule in ["murmur2", "crc32"] {
    ///     for key in (0..40).map(|i| format!("user-{i}")) {
    ///         let partition = Rule::named(rule).unwrap().partition(key.as_bytes(), n);
    ///         observed.add_key(Some(key.as_bytes()), partition, 1, LogEntry::default());
    ///     }
    /// }
    /// let Identified { placed: answer, partitioner, .. } = Identified::new(&observed);
    /// assert!(answer.sentence.starts_with("two partitioners wrote this topic: java (murmur2) 50.0%"));
    /// assert_eq!(answer.fixes[0].settings[0].written, "partitioner=murmur2_random");
    /// assert_eq!(partitioner, Some("java"));
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn new(observed: &Observed) -> Self {
        let mut placed = identify(observed);
        let health = Health::of(observed, &placed);
        // In a dead-letter topic, the producers to change, if any, are those of the sources.
        if health.forwarded.is_some() {
            placed.fixes.clear();
            placed.moved_keys = 0;
        }
        Self {
            keys_moved_by_fixes: placed.moved_keys,
            two_encodings: health.forms.two_encodings.clone(),
            two_spellings: health.forms.two_spellings.clone(),
            split_inner_keys: health.forms.scattered,
            keeps_source_partitions: health.forwarded.is_some(),
            findings: health.findings().to_vec(),
            health,
            schema: SCHEMA,
            partitioner: to_match(&placed),
            records: RecordCounts {
                records: observed.records(),
                null_key_records: observed.null_key_records(),
                empty_key_records: observed.empty_key_records(),
                sampled: observed.is_sampled(),
            },
            placed,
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
        self.time_field.as_deref().filter(|_| self.placed.parts.len() > 1)
    }
}

/// Names the partitioner that places keys as the topic's producers do, or all should.
fn to_match(placed: &Identification) -> Option<&'static str> {
    if let Some(tool) = &placed.tool {
        return tool.partitioner;
    }
    if let Some(formula) = placed.own_formula() {
        return formula.partitioner;
    }
    if let [fix, ..] = placed.fixes.as_slice() {
        return Some(fix.like.name());
    }
    // The keys of the producers that still write are the ones to keep in place.
    let is_current = |part: &&Part| part.rule().is_some_and(|rule| placed.end_of(rule).is_none());
    let current = placed.parts.iter().find(is_current).filter(|_| !placed.held_back.is_empty());
    let part = current.or(placed.parts.first()).filter(|part| {
        part.form == HashedForm::Itself
            || part.form.is_kafkas() && part.form != HashedForm::Coordinated
    })?;
    let is_known = match placed.verdict {
        Verdict::One | Verdict::OtherBytes | Verdict::OtherCount | Verdict::Mixture => true,
        // They are the same with the topic's count.
        Verdict::Several => placed.deciding_keys.is_empty() && !placed.is_disputed(),
        _ => false,
    };
    part.rule().filter(|_| is_known).map(partitioner_of)
}
