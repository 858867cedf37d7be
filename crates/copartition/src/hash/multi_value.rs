//! Hashes of several values, such as a database name and a column value, as the change data capture
//! tools Canal and TiCDC compute them.
//!
//! The values are passed as one byte string, separated by [`PART_SEPARATOR`].

use super::crc32::crc32_of_iter;
use super::java_string::java_string_of_bytes;

/// The byte between two values. Names and keys rarely contain a tab, and a shell can write one.
pub(crate) const PART_SEPARATOR: u8 = b'\t';

/// Returns the XOR of each value's Java `String.hashCode`.
///
/// Behaviour: alibaba/canal `MQMessageUtils.messagePartition`, run at 1.1.7.
pub(crate) fn java_string_xor(input: &[u8]) -> u32 {
    split_values(input).fold(0, |hash, value| hash ^ java_string_of_bytes(value))
}

/// Concatenates the values in pairs, and returns the XOR of each pair's CRC-32. The first pair is
/// the database and the table. Each further pair is a column's name and its value.
///
/// Behaviour: pingcap/tiflow `pkg/hash/position_inertia.go`, as TiCDC's dispatchers call it.
pub(crate) fn crc32_xor(input: &[u8]) -> u32 {
    let mut values = split_values(input);
    let mut hash = 0;
    while let Some(first) = values.next() {
        let second = values.next().unwrap_or_default();
        hash ^= crc32_of_iter(first.iter().chain(second).copied());
    }
    hash
}

fn split_values(input: &[u8]) -> impl Iterator<Item = &[u8]> {
    input.split(|byte| *byte == PART_SEPARATOR)
}
