//! Finds the range of offsets and timestamps that a component's records cover on each partition, so
//! that a user can look those records up.
//!
//! In the public API and in JSON, a [component](crate#glossary) is called a *part* (`Part`). The
//! doc comments of `LogSpan` use that word, because the JSON reference is generated from them.

use std::collections::BTreeMap;

use serde::Serialize;

use super::observation::Observation;
use crate::records::RecordMetadata;

/// The first and the last of a part's records on one partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LogSpan {
    /// The partition.
    pub partition: u32,
    /// The part's first record on this partition.
    pub first: LogPosition,
    /// The part's last record on this partition.
    pub last: LogPosition,
}

/// A record's offset and timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LogPosition {
    /// The offset; null if the input has none.
    pub offset: Option<i64>,
    /// The record's timestamp in milliseconds since 1970; null if the input has none.
    pub timestamp: Option<i64>,
}

impl From<RecordMetadata> for LogPosition {
    fn from(metadata: RecordMetadata) -> Self {
        Self { offset: metadata.offset, timestamp: metadata.timestamp }
    }
}

impl LogPosition {
    /// Returns the earlier of two positions, by offset and then by timestamp.
    pub(super) fn earlier(self, other: RecordMetadata) -> Self {
        if other.sort_key() < (self.offset, self.timestamp) { other.into() } else { self }
    }

    /// Returns the later of two positions, by offset and then by timestamp.
    pub(super) fn later(self, other: RecordMetadata) -> Self {
        if other.sort_key() > (self.offset, self.timestamp) { other.into() } else { self }
    }
}

/// Returns the first and the last record of the `observations` on each partition, in the order of
/// the partitions. An observation is the records of one key on one partition. Records with neither
/// an offset nor a timestamp are skipped.
pub(super) fn find_log_spans(observations: &[&Observation<'_>]) -> Vec<LogSpan> {
    let mut spans: BTreeMap<u32, LogSpan> = BTreeMap::new();
    for observation in observations {
        let partition = observation.partition;
        for occurrence in &observation.occurrences {
            let (first, last) = (occurrence.first(), occurrence.last());
            // The sort key is the offset and the timestamp.
            if first.sort_key() == (None, None) {
                continue;
            }
            spans
                .entry(partition)
                .and_modify(|span| {
                    span.first = span.first.earlier(first);
                    span.last = span.last.later(last);
                })
                .or_insert(LogSpan { partition, first: first.into(), last: last.into() });
        }
    }
    spans.into_values().collect()
}
