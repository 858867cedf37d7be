//! Decides whether enough of an input was read.
//!
//! A check judges the records that it gets, and [`Coverage`] knows which records it did not get. The
//! rule is the same for every command. A fault in the records that were read stands. Any other
//! result becomes "cannot tell", however few records are missing, because one record can split a key.
//!
//! A period or a sample that the user asked for is not a gap: the result is about those records.

use super::{LostKeys, Skipped};
use crate::status::Status;

/// The gaps in what was read of an input. The default has no gap.
#[derive(Clone, Copy, Debug, Default)]
pub struct Coverage {
    /// Whether reading was stopped before the end, such as by Ctrl-C.
    pub is_interrupted: bool,
    /// The records whose key bytes a dump has lost.
    pub lost_keys: Option<LostKeys>,
    /// The first skipped line that may be a record.
    pub doubtful_line: Option<Skipped>,
    /// The offsets behind a transaction that stayed open.
    pub hidden: Option<HiddenOffsets>,
    /// Whether a sample was too small to reach the end of each partition.
    pub lacks_newest: bool,
    /// Whether a check that makes a claim about every key has seen only a sample of the keys.
    pub lacks_keys: bool,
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
        self.lost_keys = LostKeys::sum(self.lost_keys, other.lost_keys);
        self.doubtful_line = self.doubtful_line.or(other.doubtful_line);
        self.hidden = self.hidden.or(other.hidden);
        self.lacks_newest |= other.lacks_newest;
        self.lacks_keys |= other.lacks_keys;
    }

    /// Returns whether enough was read for a check to pass.
    pub fn is_enough(&self) -> bool {
        self.gap().is_none()
    }

    /// Returns whether the newest records were read, which alone show whether a producer still writes.
    pub(crate) const fn has_newest(&self) -> bool {
        !self.is_interrupted && self.hidden.is_none() && !self.lacks_newest
    }

    /// Returns the status of the whole input, given the status of the records that were read.
    pub fn status(&self, read: Status) -> Status {
        let stands = self.is_enough() || read == Status::Failed && self.can_prove_fault();
        if stands { read } else { Status::Unknown }
    }

    /// Describes the most important gap and the way out; `None` if enough was read.
    pub fn gap(&self) -> Option<String> {
        Some(if self.is_interrupted {
            "the input was not read to its end".into()
        } else if let Some(lost) = self.lost_keys {
            lost.to_string()
        } else if let Some(HiddenOffsets { count, readable }) = self.hidden {
            format!(
                "the newest {count} of {} offsets are behind an open transaction; \
                 -X isolation.level=read_uncommitted reads them",
                readable.saturating_add(count)
            )
        } else if self.lacks_newest {
            "the sample is too small for the newest records of each partition; raise --sample"
                .into()
        } else if self.lacks_keys {
            "only a sample of the keys was checked".into()
        } else {
            self.doubtful_line?.doubt()?
        })
    }

    /// Returns whether a fault in the records that were read is a fault of the topic. A dump that
    /// has changed keys may itself be the reason why two inputs differ.
    pub(crate) fn can_prove_fault(&self) -> bool {
        self.lost_keys.is_none_or(|keys| keys.lost < keys.of && !self.is_comparison)
    }

    /// Returns whether a scan has read enough topics to pass. Few users may read every topic of a
    /// cluster, so half of the topics are enough, and the scan lists the others.
    pub(crate) const fn has_enough_topics(unread: usize, all: usize) -> bool {
        unread * 2 <= all
    }
}
