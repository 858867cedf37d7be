//! Turns a digest, such as the 16 bytes of MD5, into an integer.

use crate::PartitionCount;

/// Reads the whole digest as one big-endian integer, and returns that integer modulo `n`.
pub(super) fn digest_modulo(digest: &[u8], n: PartitionCount) -> u32 {
    let n = u64::from(n.get());
    // The remainder is below 2^31, so shifting in another byte cannot overflow.
    digest.iter().fold(0, |remainder, &byte| (remainder << 8 | u64::from(byte)) % n) as u32
}

/// Returns the digest's first four bytes as a big-endian integer.
pub(super) fn digest_prefix(digest: &[u8]) -> u32 {
    digest.iter().take(4).fold(0, |prefix, &byte| prefix << 8 | u32::from(byte))
}
