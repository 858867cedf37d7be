//! Where in the log, and when, each part of a mixture wrote.

use std::collections::BTreeMap;

use serde::Serialize;

use super::Pair;
use crate::records::RecordMetadata;

/// Where a part's records are on one partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LogSpan {
    /// The partition.
    pub partition: u32,
    /// The first of these records.
    pub first: LogPosition,
    /// The last of these records.
    pub last: LogPosition,
}

/// Where a record is in the log, and when it was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LogPosition {
    /// The offset; null if the input has none.
    pub offset: Option<i64>,
    /// The producer's time in milliseconds since 1970; null if the input has none.
    pub timestamp: Option<i64>,
}

impl From<RecordMetadata> for LogPosition {
    fn from(log: RecordMetadata) -> Self {
        Self { offset: log.offset, timestamp: log.timestamp }
    }
}

impl LogPosition {
    pub(super) fn earlier(self, other: RecordMetadata) -> Self {
        if other.sort_key() < (self.offset, self.timestamp) { other.into() } else { self }
    }

    pub(super) fn later(self, other: RecordMetadata) -> Self {
        if other.sort_key() > (self.offset, self.timestamp) { other.into() } else { self }
    }
}

/// Where these pairs are in the log, by partition.
pub(super) fn spans(pairs: &[&Pair<'_>]) -> Vec<LogSpan> {
    let mut spans: BTreeMap<u32, LogSpan> = BTreeMap::new();
    for pair in pairs {
        let partition = pair.partition;
        for seen in pair.seen.iter().filter(|seen| seen.first().sort_key() != (None, None)) {
            let (first, last) = (seen.first(), seen.last());
            let span = spans.entry(partition);
            span.and_modify(|span| {
                span.first = span.first.earlier(first);
                span.last = span.last.later(last);
            })
            .or_insert(LogSpan { partition, first: first.into(), last: last.into() });
        }
    }
    spans.into_values().collect()
}
