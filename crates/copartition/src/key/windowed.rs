//! The key bytes of Kafka Streams' windowed tables: the serialized *inner* key, followed by the
//! window's timestamps.

use alloc::vec::Vec;

/// Returns what `TimeWindowedSerializer` writes: the inner key, then the window's start.
///
/// `start` is in milliseconds since 1970, and is written as eight big-endian bytes. Kafka Streams
/// rejects a negative start, but this function does not. Streams hashes only the inner key
/// (`kafka-streams:windowed`).
///
/// Behaviour: apache/kafka `WindowKeySchema.toBinary` as `TimeWindowedSerializer` calls it.
///
/// ```
/// assert_eq!(copartition::key::time_windowed(b"a", 1), b"a\0\0\0\0\0\0\0\x01");
/// ```
pub fn time_windowed(inner: &[u8], start: i64) -> Vec<u8> {
    [inner, &start.to_be_bytes()].concat()
}

/// Returns what `SessionWindowedSerializer` writes: the inner key, the window's end, its start.
///
/// `start` and `end` are in milliseconds since 1970, and are written as eight big-endian bytes
/// each. Kafka Streams rejects an end before the start, but this function does not. Streams hashes
/// only the inner key (`kafka-streams:session_windowed`).
///
/// Behaviour: apache/kafka `SessionKeySchema.toBinary`.
///
/// ```
/// assert_eq!(
///     copartition::key::session_windowed(b"a", 1, 2),
///     b"a\0\0\0\0\0\0\0\x02\0\0\0\0\0\0\0\x01"
/// );
/// ```
pub fn session_windowed(inner: &[u8], start: i64, end: i64) -> Vec<u8> {
    [inner, &end.to_be_bytes()[..], &start.to_be_bytes()].concat()
}
