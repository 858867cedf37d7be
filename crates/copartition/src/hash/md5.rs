//! Hashes that are derived from a key's MD5 digest.

use md5::{Digest, Md5};

use super::digest_to_integer::{digest_modulo, digest_prefix};
use crate::PartitionCount;

/// Returns the MD5 digest, read as a 128-bit big-endian integer, modulo `n`. Hand-written
/// partitioners do this.
pub(crate) fn md5_modulo(key: &[u8], n: PartitionCount) -> u32 {
    digest_modulo(&Md5::digest(key), n)
}

/// Returns the first four bytes of the MD5 digest as a big-endian integer. Hand-written
/// partitioners do this.
pub(crate) fn md5_prefix(key: &[u8]) -> u32 {
    digest_prefix(&Md5::digest(key))
}

/// Returns the sum of the MD5 digest's sixteen bytes, like the Elixir client kaffe.
///
/// Behaviour: spreedly/kaffe 2.2.0 `lib/kaffe/partition_selector.ex`.
pub(crate) fn md5_sum(key: &[u8]) -> u32 {
    Md5::digest(key).iter().map(|&byte| u32::from(byte)).sum()
}
