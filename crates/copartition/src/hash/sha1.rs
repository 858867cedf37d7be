//! Hashes that are derived from a key's SHA-1 digest.

use sha1::{Digest, Sha1};

use super::digest_to_integer::{digest_modulo, digest_prefix};
use crate::PartitionCount;

/// Returns the SHA-1 digest, read as a 160-bit big-endian integer, modulo `n`.
///
/// Behaviour: Parsely/pykafka 2.8.0 `pykafka/partitioners.py`, HashingPartitioner.
pub(crate) fn sha1_modulo(key: &[u8], n: PartitionCount) -> u32 {
    digest_modulo(&Sha1::digest(key), n)
}

/// Returns the first four bytes of the SHA-1 digest as a big-endian integer. Hand-written
/// partitioners do this.
pub(crate) fn sha1_prefix(key: &[u8]) -> u32 {
    digest_prefix(&Sha1::digest(key))
}
