//! Recognizes the timestamps that Kafka Streams adds to the keys of windowed topics and changelogs.
//!
//! Each timestamp is a big-endian `long` of milliseconds since 1970. The core crate's `candidates`
//! lists every window that a key could have. The functions here accept only likely times, because
//! their results decide how a topic is judged.

use std::ops::Range;

/// The timestamps of the years 2000 to 2099. Eight bytes outside this range are nearly always
/// something else, so a wider range would mistake more keys for windowed ones.
const LIKELY_TIMES: Range<i64> = 946_684_800_000..4_102_444_800_000;

const TIMESTAMP_BYTES: usize = 8;

/// Removes `time_count` timestamps from the end of a key: one for a time window, or two for a
/// session window. Returns `None` if they are not likely times, or if nothing precedes them.
///
/// For `user-1` followed by a time in 2026, it returns `user-1`. It rejects `user-1` followed by
/// the `long` 42.
pub(crate) fn strip_window_times(key: &[u8], time_count: usize) -> Option<&[u8]> {
    let inner_len = key.len().checked_sub(TIMESTAMP_BYTES * time_count)?;
    let (inner_key, suffix) = key.split_at_checked(inner_len)?;
    let (times, _) = suffix.as_chunks();

    // A session's end is stored before its start, so the first time cannot be the earlier one.
    let is_window = times.iter().all(is_likely_time) && times.first() >= times.last();
    (is_window && !inner_key.is_empty()).then_some(inner_key)
}

/// Removes a timestamp from the start of a key, or returns `None` if it is not a likely time.
pub(super) fn strip_leading_time(key: &[u8]) -> Option<&[u8]> {
    let (time, rest) = key.split_first_chunk()?;
    is_likely_time(time).then_some(rest)
}

/// Returns whether a key ends with a window start that is a multiple of one second.
pub(crate) fn has_whole_second_window_start(key: &[u8]) -> bool {
    strip_window_times(key, 1).is_some()
        && key.last_chunk().is_some_and(|start| i64::from_be_bytes(*start) % 1000 == 0)
}

fn is_likely_time(bytes: &[u8; TIMESTAMP_BYTES]) -> bool {
    LIKELY_TIMES.contains(&i64::from_be_bytes(*bytes))
}
