//! The 64-bit hash by which the analyses sample keys and compare them without storing them.

use twox_hash::XxHash3_64;

/// Returns the XXH3 hash of a key. No partitioner uses XXH3, so sampling by it favors no partition.
/// It has no random seed, so every run samples the same keys.
pub(crate) fn digest(key: &[u8]) -> u64 {
    XxHash3_64::oneshot(key)
}
