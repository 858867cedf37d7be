//! Decides whether enough of an input was read.
//!
//! A check judges the records that it gets, and [`Coverage`] knows which records it did not get. The
//! rule is the same for every command. A fault in the records that were read stands. Any other
//! result becomes "cannot tell", however few records are missing, because one record can split a key.
//!
//! A period or a sample that the user asked for is not a gap: the result is about those records.

use super::{LostKeys, SkippedLines};
use crate::status::Status;

/// The gaps in what was read of an input. The default has no gap.
#[derive(Clone, Copy, Debug, Default)]
pub struct Coverage {
    /// Whether reading was stopped before the end, such as by Ctrl-C.
    pub is_interrupted: bool,
    /// The records whose key bytes a dump has lost.
    pub lost_keys: Option<LostKeys>,
    /// The first skipped line that may be a record.
    pub possible_record_line: Option<SkippedLines>,
    /// The offsets behind a transaction that stayed open.
    pub hidden_offsets: Option<HiddenOffsets>,
    /// Whether a sample was too small to reach the end of each partition.
    pub is_missing_newest: bool,
    /// Whether a check that makes a claim about every key has seen only a sample of the keys.
    pub is_missing_keys: bool,
    /// Whether the keys of several inputs are compared with each other.
    pub is_comparison: bool,
}

/// The offsets of a live topic that cannot be read while a transaction before them is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HiddenOffsets {
    /// How many offsets are hidden.
    pub count: u64,
    /// How many offsets before them can be read.
    pub readable: u64,
}

impl HiddenOffsets {
    /// Returns `None` if no offset is hidden.
    pub fn new(count: u64, readable: u64) -> Option<Self> {
        (count > 0).then_some(Self { count, readable })
    }
}

impl Coverage {
    /// Adds the gaps of another source.
    pub fn merge(&mut self, other: Self) {
        self.is_interrupted |= other.is_interrupted;
        self.lost_keys = LostKeys::merge(self.lost_keys, other.lost_keys);
        self.possible_record_line = self.possible_record_line.or(other.possible_record_line);
        self.hidden_offsets = self.hidden_offsets.or(other.hidden_offsets);
        self.is_missing_newest |= other.is_missing_newest;
        self.is_missing_keys |= other.is_missing_keys;
    }

    /// Returns whether enough was read for a check to pass.
    pub fn is_complete(&self) -> bool {
        self.describe_gap().is_none()
    }

    /// Returns whether the newest records were read, which alone show whether a producer still writes.
    pub(crate) const fn has_newest(&self) -> bool {
        !self.is_interrupted && self.hidden_offsets.is_none() && !self.is_missing_newest
    }

    /// Returns the status of the whole input, given the status of the records that were read.
    pub fn adjust_status(&self, read: Status) -> Status {
        let stands = self.is_complete() || read == Status::Failed && self.can_prove_fault();
        if stands { read } else { Status::Unknown }
    }

    /// Describes the most important gap and the way out; `None` if enough was read.
    pub fn describe_gap(&self) -> Option<String> {
        Some(if self.is_interrupted {
            "the input was not read to its end".into()
        } else if let Some(lost) = self.lost_keys {
            lost.to_string()
        } else if let Some(HiddenOffsets { count, readable }) = self.hidden_offsets {
            format!(
                "the newest {count} of {} offsets are behind an open transaction; \
                 -X isolation.level=read_uncommitted reads them",
                readable.saturating_add(count)
            )
        } else if self.is_missing_newest {
            "the sample is too small for the newest records of each partition; raise --sample"
                .into()
        } else if self.is_missing_keys {
            "only a sample of the keys was checked".into()
        } else {
            self.possible_record_line?.data_loss_warning()?
        })
    }

    /// Returns whether a fault in the records that were read is a fault of the topic. A dump that
    /// has changed keys may itself be the reason why two inputs differ.
    pub(crate) fn can_prove_fault(&self) -> bool {
        self.lost_keys
            .is_none_or(|keys| keys.lost_records < keys.keyed_records && !self.is_comparison)
    }

    /// Returns whether a scan has read enough topics to pass. Few users may read every topic of a
    /// cluster, so half of the topics are enough, and the scan lists the others.
    pub(crate) const fn has_enough_topics(unread: usize, all: usize) -> bool {
        unread * 2 <= all
    }
}
