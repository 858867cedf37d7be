//! Decides whether a key has the times of a window.
//!
//! The core's `candidates` lists every window that bytes can be, and only `interpretations` shows that list. All
//! that judges a topic asks here, and gets those of the core's windows that are likely.

/// The years 2000 to 2100, in milliseconds. Bytes outside of them are nearly always something else.
const LIKELY_TIMES: std::ops::Range<i64> = 946_684_800_000..4_102_444_800_000;

/// The key without the one or two times that Kafka Streams writes behind it for windows, eight bytes each.
pub(crate) fn strip_window_times(key: &[u8], times: usize) -> Option<&[u8]> {
    let (inner, ends) = key.split_at_checked(key.len().checked_sub(8 * times)?)?;
    let (ends, _) = ends.as_chunks();
    // A session's end is stored before its start.
    let is_window = ends.iter().all(is_time) && ends.first() >= ends.last();
    (is_window && !inner.is_empty()).then_some(inner)
}

/// The key without the time that it starts with.
pub(crate) fn after_time(key: &[u8]) -> Option<&[u8]> {
    key.split_first_chunk().filter(|(time, _)| is_time(time)).map(|(_, rest)| rest)
}

pub(crate) fn has_whole_second_window_start(key: &[u8]) -> bool {
    let start = strip_window_times(key, 1).and(key.last_chunk());
    start.is_some_and(|start| i64::from_be_bytes(*start) % 1000 == 0)
}

fn is_time(bytes: &[u8; 8]) -> bool {
    LIKELY_TIMES.contains(&i64::from_be_bytes(*bytes))
}
