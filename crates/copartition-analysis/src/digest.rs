//! The hash by which keys are sampled and compared.

use twox_hash::XxHash3_64;

/// A hash that no partitioner uses, and that is the same in every run.
pub(crate) fn digest(key: &[u8]) -> u64 {
    XxHash3_64::oneshot(key)
}
