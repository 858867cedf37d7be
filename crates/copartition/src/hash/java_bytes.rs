//! Java's hash code of a byte array, which Kafka's old Scala producer could partition by.

/// Hashes a key like Java's `Arrays.hashCode(byte[])`: starting from 1, it computes `31 * hash +
/// byte` for each signed byte.
///
/// Behaviour: java.util.Arrays; the old Scala producer's `ByteArrayPartitioner`.
pub(crate) fn java_bytes(key: &[u8]) -> u32 {
    key.iter().fold(1, |hash: u32, byte| {
        hash.wrapping_mul(31).wrapping_add(i32::from(byte.cast_signed()).cast_unsigned())
    })
}
