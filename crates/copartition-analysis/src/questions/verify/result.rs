//! The answer of `verify`.

use copartition::Resolved;
use serde::Serialize;

use crate::advice::Advice;
use crate::clients::Fix;
use crate::deprecated;
use crate::forms::TwoEncodings;
use crate::health::Health;
use crate::inference::{Inference, Verdict};
use crate::key::{HashedForm, KeyDisplay, ShownKey};
use crate::questions::identify::Identification;
use crate::report::{format_time, truncate_for_display};

/// Whether records are where a partitioner puts them.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Verified {
    /// The version of this shape.
    pub schema: u32,
    /// The answer and its numbers.
    #[serde(flatten)]
    pub totals: VerifiedTotals,
    /// The first records that are on a wrong partition.
    pub mismatches: Vec<Mismatch>,
    /// Which partitioner put these records there; null if no record is wrong.
    pub elsewhere: Option<Identification>,
    /// The settings with which their producers match the partitioner; empty if no record is wrong,
    /// or if it is not known which partitioner wrote them.
    pub fixes: Vec<Fix>,
    /// The other partitioner that wrote the whole topic, which is then consistent in itself; null if there
    /// is none.
    pub written_by: Option<&'static str>,
    /// The ids that are written in two ways, among a sample of the keys. They do not fail the check.
    pub two_encodings: Vec<TwoEncodings>,
    /// The ids that differ only in letter case or in leading zeros. That may be meant, so it is no fault.
    pub two_spellings: Vec<TwoEncodings>,
    #[serde(skip)]
    pub(super) health: Health,
    #[serde(skip)]
    pub(super) advice: Advice,
    /// Whether a history without times allows the stale partition count of a producer.
    #[serde(skip)]
    pub(super) allows_stale_count: bool,
    /// Whether `health` knows only a sample of the keys.
    #[serde(skip)]
    pub(super) is_sampled: bool,
    /// A better value for `--history`, if the records show one.
    #[serde(skip)]
    pub(super) history: Option<String>,
    /// Why the topic itself does not need the expected partitioner.
    #[serde(skip)]
    pub(super) why_optional: Option<String>,
    /// Why the answer is not known.
    #[serde(skip)]
    pub(super) cannot_tell: Option<String>,
    /// Whether `mismatches` leaves out wrong records.
    #[serde(skip)]
    pub is_list_truncated: bool,
    #[serde(skip)]
    pub(super) asked: Asked,
}

/// The question, for the report.
#[derive(Clone, Debug)]
pub(super) struct Asked {
    pub(super) resolved: Resolved,
    pub(super) since: Option<i64>,
    pub(super) shown: KeyDisplay,
}

/// What was checked, and whether it passed.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct VerifiedTotals {
    /// The partitioner that records were checked against.
    pub partitioner: &'static str,
    /// The client that its name was resolved to; null where a rule was named.
    #[serde(flatten, serialize_with = "deprecated::resolved_to")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub resolved_to: Option<String>,
    /// Why the result may be wrong for the client's name: its version was not checked, or it leaves
    /// the tool's back end open. It is null if there is no such doubt.
    pub version_note: Option<String>,
    /// The topic's partition counts, the oldest first.
    pub partitions: Vec<u32>,
    /// The records that were checked.
    pub records: u64,
    /// The records that are on the right partition.
    pub right_records: u64,
    /// The records that are on a wrong one.
    pub wrong_records: u64,
    /// The unassigned records, for which every partition is right, and those whose key does not contain
    /// what the partitioner hashes.
    #[serde(flatten, serialize_with = "deprecated::unassigned_records")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub unassigned_records: u64,
    /// The distinct keys that were checked; above a million an estimate.
    pub keys: usize,
    /// Whether the number of wrong records is within the limit; null if too few keys were checked, if
    /// records could not be read, if a dump shows decoded keys, or if a history without times allows a stale partition count.
    pub passed: Option<bool>,
    /// Which bytes were hashed: itself for the whole key, or the form of one of Kafka's own topics.
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub hashed: HashedForm,
    /// The right records of a dead-letter topic that keep the partition of their source.
    pub forwarded_records: u64,
    /// The records without a key. Most partitioners leave them unassigned.
    pub null_key_records: u64,
}

/// A record on a wrong partition.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Mismatch {
    /// The input that has it.
    pub source: String,
    /// The line in the file, from 1; in a topic the offset; for records from a program their index,
    /// from 0.
    pub line: u64,
    /// The record's offset; null where the input does not say it.
    pub offset: Option<i64>,
    /// The record's time in milliseconds since 1970; null where the input does not say it.
    pub timestamp: Option<i64>,
    /// The record's key.
    #[serde(flatten)]
    pub key: ShownKey,
    /// The partition that the record is on.
    pub partition: u32,
    /// Where it should be: one partition, or one for each partition count that the topic may have
    /// had then. Empty if the client refuses such a record.
    pub wanted: Vec<u32>,
}

impl VerifiedTotals {
    /// The records to which the partitioner assigns a partition.
    pub(super) fn checked_records(&self) -> u64 {
        self.right_records + self.wrong_records
    }

    /// Returns all partition counts, if the expected partitioner placed wrong records with other ones.
    pub(super) fn with_counts_of(
        &self,
        wrong: &Inference,
        expected: &Resolved,
    ) -> Option<Vec<u32>> {
        let own = expected.partitioner.rule().map(|rule| rule.name());
        let mut counts: Vec<u32> = wrong
            .components
            .iter()
            .filter(|part| part.candidates.iter().any(|it| Some(it.rule.name()) == own))
            .map(|part| part.partition_count.get())
            .filter(|count| !self.partitions.contains(count))
            .collect();
        (!counts.is_empty() && wrong.verdict != Verdict::TooFew).then(|| {
            counts.extend(&self.partitions);
            counts.sort_unstable();
            counts
        })
    }
}

impl Mismatch {
    /// Tells one record: `user-3 is on 0, belongs on 5 (orders:17, 2026-11-30 02:46:06.463Z)`.
    pub(crate) fn describe(&self) -> String {
        let wanted = match self.wanted.as_slice() {
            [] => "and would be refused".into(),
            _ => format!("belongs on {}", self.wanted(" or ")),
        };
        let at =
            self.timestamp.map(|at| format!(", {}", format_time(Some(at)))).unwrap_or_default();
        let (key, place) = (truncate_for_display(self.key.to_text()), self.place());
        format!("{key} is on {}, {wanted} ({place}{at})", self.partition)
    }

    pub(super) fn place(&self) -> String {
        format!("{}:{}", self.source, self.line)
    }

    pub(super) fn wanted(&self, between: &str) -> String {
        let wanted: Vec<String> = self.wanted.iter().map(ToString::to_string).collect();
        wanted.join(between)
    }
}
