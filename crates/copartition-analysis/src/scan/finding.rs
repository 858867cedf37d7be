//! What the answer of `identify` means for a topic.

use serde::Serialize;

use crate::answer::Answer;
use crate::identify::{Identification, Identified, Verdict};
use crate::records::Observed;
use crate::report::Mood;

/// Whether a topic has a problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum ScanState {
    /// The records of one entity are on more than one partition, or its next ones will be.
    Fault,
    /// The topic could not be read.
    Unread,
    /// No fault, but something deserves attention.
    Notice,
    /// The records say too little.
    Undecided,
    /// The records that were read are where they belong.
    Healthy,
}

/// What was found in a topic, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub enum ScanFinding {
    /// A fault: producers use different partitioners.
    TwoPartitioners,
    /// A fault: one entity is under two keys.
    TwoKeyForms,
    /// A fault: some records are not where the partitioner of the others puts them.
    MisplacedRecords,
    /// A fault: keys, or the windows of a key, are on more than one partition for another reason.
    SplitKeys,
    /// A fault: partitions were added, and keys are on more than one partition, or will be with their
    /// next record.
    Grown,
    /// The topic could not be read.
    Unread,
    /// A notice: all keys, or all records without a key, are on one partition.
    Skew,
    /// A notice: partitions were added, but no key that was read is on more than one.
    GrownWithoutSplit,
    /// Undecided: no known partitioner placed the keys, and too few of them repeat.
    UnknownPartitioner,
    /// Undecided: there are too few keys.
    TooFewKeys,
    /// Undecided: no record has a key.
    NoKeys,
    /// Undecided: there are no records.
    Empty,
    /// Healthy: each key has one partition.
    Consistent,
}

impl ScanState {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Fault => "fault",
            Self::Unread => "unread",
            Self::Notice => "notice",
            Self::Undecided => "undecided",
            Self::Healthy => "healthy",
        }
    }
}

impl ScanFinding {
    pub(super) const fn state(self) -> ScanState {
        match self {
            Self::TwoPartitioners
            | Self::TwoKeyForms
            | Self::MisplacedRecords
            | Self::SplitKeys
            | Self::Grown => ScanState::Fault,
            Self::Unread => ScanState::Unread,
            Self::Skew | Self::GrownWithoutSplit => ScanState::Notice,
            Self::UnknownPartitioner | Self::TooFewKeys | Self::NoKeys | Self::Empty => {
                ScanState::Undecided
            }
            Self::Consistent => ScanState::Healthy,
        }
    }

    pub(super) const fn words(self) -> &'static str {
        match self {
            Self::TwoPartitioners => "two partitioners",
            Self::TwoKeyForms => "two key forms",
            Self::MisplacedRecords => "misplaced records",
            Self::SplitKeys => "split keys",
            Self::Grown => "partitions added",
            Self::Unread => "not read",
            Self::Skew => "skew",
            Self::GrownWithoutSplit => "grown, no split",
            Self::UnknownPartitioner => "unknown partitioner",
            Self::TooFewKeys => "too few keys",
            Self::NoKeys => "no keys",
            Self::Empty => "no records",
            Self::Consistent => "healthy",
        }
    }

    /// The command that tells more.
    pub(super) const fn question(self) -> Option<&'static str> {
        match self {
            Self::TwoPartitioners | Self::TwoKeyForms | Self::MisplacedRecords | Self::Grown => {
                Some("identify")
            }
            Self::SplitKeys | Self::GrownWithoutSplit | Self::UnknownPartitioner => {
                Some("split-keys")
            }
            Self::Skew => Some("spread"),
            Self::Unread | Self::TooFewKeys | Self::NoKeys | Self::Empty | Self::Consistent => None,
        }
    }
}

/// If so many keys have several records and each of them is on one partition, then the key decides the
/// partition. With 2 partitions, a producer that ignores keys does that once in a million topics.
const ENOUGH_REPEATED_KEYS: usize = 20;

/// What the keys of a topic say about its next records.
#[derive(Clone, Copy)]
pub(super) struct Repeats {
    /// The keys with several records.
    pub(super) keys: usize,
    /// Whether compaction leaves one record of a key that has many.
    pub(super) is_compacted: bool,
}

/// Counts the keys with several records.
pub(super) fn repeated_keys(observed: &Observed) -> usize {
    let keys = observed.unsorted_keys().filter(|(key, _)| !key.is_empty());
    keys.filter(|(_, seen)| seen.iter().map(|seen| seen.records).sum::<u64>() > 1).count()
}

/// Whether some records were placed when the topic had fewer partitions.
pub(super) fn has_grown(placed: &Identification) -> bool {
    placed.parts.iter().any(|part| part.count != placed.count)
}

/// Returns the finding and its evidence.
pub(super) fn judge(identified: &Identified, repeats: Repeats) -> (ScanFinding, String) {
    let report = identified.report("", 0);
    let finding = finding(identified, report.mood(), repeats);
    let Identification { count, verdict, keys, split_keys, .. } = identified.placed;
    let told = report.verdict();
    let evidence = match finding {
        ScanFinding::Empty => "there are no records".into(),
        ScanFinding::Consistent if identified.keeps_source_partitions => told.into(),
        ScanFinding::Consistent if count.get() == 1 => "it has one partition".into(),
        ScanFinding::Consistent if matches!(verdict, Verdict::None | Verdict::RoundRobin) => {
            format!("no known partitioner, but each of {keys} keys is on one partition")
        }
        ScanFinding::TwoKeyForms => identified.forms.mention().unwrap_or_else(|| told.into()),
        ScanFinding::SplitKeys if split_keys > 0 => {
            format!("{told}; keys on more than one partition: {split_keys} of {keys}")
        }
        ScanFinding::Grown if split_keys + identified.split_inner_keys == 0 => {
            let why = if repeats.is_compacted { "the topic is compacted" } else { "keys repeat" };
            format!("{told}; {why}, and the next record of a key may go to another partition")
        }
        _ => told.into(),
    };
    (finding, evidence)
}

fn finding(identified: &Identified, mood: Mood, repeats: Repeats) -> ScanFinding {
    let placed = &identified.placed;
    let is_split = placed.split_keys + identified.split_inner_keys > 0;
    let first = placed.parts.first();
    let has_two = placed.parts.iter().any(|part| first.is_some_and(|first| !first.is_like(part)));
    let has_grown = has_grown(placed);
    let is_idle = placed.parts.iter().all(|part| part.count != placed.count);
    match placed.verdict {
        _ if !identified.two_encodings.is_empty() => ScanFinding::TwoKeyForms,
        _ if identified.records.records == 0 => ScanFinding::Empty,
        _ if placed.count.get() == 1 => ScanFinding::Consistent,
        _ if identified.keeps_source_partitions => match mood {
            Mood::Differs => ScanFinding::MisplacedRecords,
            _ => ScanFinding::Consistent,
        },
        // Kafka or Kafka Streams owns the topic: whatever else wrote there is foreign.
        _ if has_two && placed.kafkas_form().is_some() => ScanFinding::MisplacedRecords,
        _ if has_two => ScanFinding::TwoPartitioners,
        Verdict::Mixture if placed.unexplained_share > 0.0 => ScanFinding::MisplacedRecords,
        _ if has_grown && (is_split || repeats.is_compacted || is_idle && repeats.keys > 0) => {
            ScanFinding::Grown
        }
        _ if has_grown => ScanFinding::GrownWithoutSplit,
        _ if is_split => ScanFinding::SplitKeys,
        _ if mood == Mood::Notable => ScanFinding::Skew,
        Verdict::Constant => ScanFinding::Skew,
        Verdict::NoKeys => ScanFinding::NoKeys,
        Verdict::TooFew => ScanFinding::TooFewKeys,
        Verdict::One | Verdict::Several | Verdict::OtherBytes | Verdict::ByHand => {
            ScanFinding::Consistent
        }
        _ if repeats.keys >= ENOUGH_REPEATED_KEYS => ScanFinding::Consistent,
        _ => ScanFinding::UnknownPartitioner,
    }
}
