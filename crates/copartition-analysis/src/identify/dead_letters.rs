//! Judges a dead-letter topic, whose partitions are those of its sources and of no partitioner.

use super::{Identification, Verdict};
use crate::records::{Observed, is_dead_letter_name};

/// A topic whose records keep the partition that they had in their source.
#[derive(Clone, Copy, Debug)]
pub(super) struct Forwarded {
    /// Whether the records' headers say so; otherwise the topic's name does.
    is_certain: bool,
    /// The records that somebody else wrote.
    pub(super) foreign: u64,
    records: u64,
}

impl Forwarded {
    /// Returns `None` for other topics, and where one partitioner explains all records anyway.
    pub(super) fn of(observed: &Observed, placed: &Identification) -> Option<Self> {
        let (origin, records) = (observed.origin(), observed.records());
        if matches!(placed.verdict, Verdict::One | Verdict::Several | Verdict::NoKeys) {
            return None;
        }
        if origin.dead_letters.are_kept() {
            return Some(Self { is_certain: true, foreign: origin.dead_letters.foreign, records });
        }
        let is_it = is_dead_letter_name(&origin.name) && placed.is_like_dead_letters();
        is_it.then_some(Self { is_certain: false, foreign: 0, records })
    }

    pub(super) fn told(self) -> String {
        let Self { foreign, records, .. } = self;
        match foreign {
            0 => "a dead-letter topic: its records keep the partitions of their sources".into(),
            _ => format!(
                "a dead-letter topic, but {foreign} of {records} records are neither on their source's \
                 partition nor on Java's"
            ),
        }
    }

    pub(super) fn fact(self) -> (&'static str, String) {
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
