//! Where in the log, and when, each part of a mixture wrote.

use std::collections::BTreeMap;

use serde::Serialize;

use super::{Pair, Part};
use crate::records::LogEntry;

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

impl From<LogEntry> for LogPosition {
    fn from(log: LogEntry) -> Self {
        Self { offset: log.offset, timestamp: log.timestamp }
    }
}

impl LogPosition {
    pub(super) fn earlier(self, other: LogEntry) -> Self {
        if other.place() < (self.offset, self.timestamp) { other.into() } else { self }
    }

    pub(super) fn later(self, other: LogEntry) -> Self {
        if other.place() > (self.offset, self.timestamp) { other.into() } else { self }
    }
}

/// Where these pairs are in the log, by partition.
pub(super) fn spans(pairs: &[&Pair<'_>]) -> Vec<LogSpan> {
    let mut spans: BTreeMap<u32, LogSpan> = BTreeMap::new();
    for pair in pairs {
        let partition = pair.partition;
        for seen in pair.seen.iter().filter(|seen| seen.first().place() != (None, None)) {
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

/// A part began later only if it was silent for this many of its usual pauses: one that writes every second
/// may start a few seconds after the others. A random pause is that long once in e^10.
const PAUSES: i64 = 10;

/// Finds the parts that began after the others, or stopped before them.
pub(super) fn tell_times(parts: &mut [Part]) {
    let times = |part: &Part| {
        let first = part.spans.iter().filter_map(|span| span.first.timestamp).min()?;
        let last = part.spans.iter().filter_map(|span| span.last.timestamp).max()?;
        Some((first, last))
    };
    let all: Vec<(i64, i64)> = parts.iter().filter_map(times).collect();
    let start = all.iter().map(|(first, _)| *first).min();
    let end = all.iter().map(|(_, last)| *last).max();
    let (Some(start), Some(end)) = (start, end) else { return };
    for part in parts {
        let Some((first, last)) = times(part) else { continue };
        let records = i64::try_from(part.records).unwrap_or(i64::MAX).max(1);
        let pause = last.saturating_sub(first) / records;
        let is_long = |gap: i64| gap > pause.saturating_mul(PAUSES);
        part.since = is_long(first.saturating_sub(start)).then_some(first);
        part.until = is_long(end.saturating_sub(last)).then_some(last);
    }
}
