use copartition::PartitionCount;

use super::{Coverage, HiddenOffsets, LostKeys, SkippedLines};

/// What a [`RecordSource`](super::RecordSource) knows besides its records, as far as it has read.
///
/// The default knows nothing. A source that wraps another one changes the fields that it affects,
/// and passes on the rest.
#[derive(Clone, Debug, Default)]
pub struct SourceInfo<'a> {
    /// The topic, if the records name it.
    pub topic: Option<&'a str>,
    /// The topic's partition count, if the source knows it.
    pub partition_count: Option<PartitionCount>,
    /// The labels of the records, such as the values of a header, in the order in which they were
    /// first read.
    pub labels: &'a [String],
    /// The names of the records' headers.
    pub header_names: &'a [String],
    /// The values of the first records, as [`FirstValues`](super::FirstValues) keeps them.
    pub first_values: &'a [Vec<u8>],
    /// A field that probably has the records' times, if their times are not read.
    pub time_field: Option<&'a str>,
    /// What is suspicious about the records, one line each.
    pub warnings: Vec<String>,
    /// The lines or elements of the input that are neither records nor headers.
    pub skipped: Vec<SkippedLines>,
    /// The records that were left out, because the input has lost their keys.
    pub lost_keys: Option<LostKeys>,
    /// Whether the keys are the bytes that were sent.
    pub key_fidelity: KeyFidelity,
    /// The offsets of a live topic that an open transaction hides.
    pub hidden_offsets: Option<HiddenOffsets>,
    /// Whether the records are those of a sample of the keys, each key with all its records.
    pub is_key_sample: bool,
    /// Whether the records before a time are left out.
    pub skips_older_records: bool,
    /// Whether reading was stopped before the end of the input, such as by Ctrl-C.
    pub is_interrupted: bool,
}

/// How sure it is that the keys of a source are the bytes that were sent, the surest first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum KeyFidelity {
    /// They are, or the user has said how to get them.
    #[default]
    Exact,
    /// They are text that a tool may have decoded. A key format can convert it back.
    Printed,
    /// They are such text in a notation that no key format reads, such as `1007.0`.
    PrintedIrreversibly,
}

impl SourceInfo<'_> {
    /// Returns the gaps in what the source has read.
    pub fn coverage(&self) -> Coverage {
        Coverage {
            is_interrupted: self.is_interrupted,
            lost_keys: self.lost_keys,
            possible_record_line: self
                .skipped
                .iter()
                .copied()
                .find(|line| line.data_loss_warning().is_some()),
            hidden_offsets: self.hidden_offsets,
            ..Coverage::default()
        }
    }
}
