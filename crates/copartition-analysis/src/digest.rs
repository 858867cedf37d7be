//! The 64-bit hash by which the analyses sample keys and compare them without storing them.

use twox_hash::XxHash3_64;

/// Returns the XXH3 hash of a key. No partitioner uses XXH3, so sampling by it favors no partition.
/// It has no random seed, so every run samples the same keys.
pub(crate) fn digest(key: &[u8]) -> u64 {
    XxHash3_64::oneshot(key)
}

/// A uniform sample of all possible keys: those with the smallest [digests](digest).
///
/// A table that runs out of memory [halves](Self::halve) its sample. A key that has left the sample
/// never comes back, so each remaining key has all its records. Of any two samples, the smaller is
/// contained in the larger one, which makes the samples of two topics comparable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct DigestSample {
    max_digest: u64,
}

impl DigestSample {
    /// The sample that has every key.
    pub(crate) const ALL: Self = Self { max_digest: u64::MAX };

    /// Returns the sample that has this fraction of the keys of this one.
    pub(crate) fn scaled_by(self, fraction: f64) -> Self {
        let max_digest = (self.max_digest as f64 * fraction) as u64;
        Self { max_digest: max_digest.min(self.max_digest) }
    }

    /// Drops half of the keys.
    pub(crate) const fn halve(&mut self) {
        self.max_digest /= 2;
    }

    /// Returns whether the sample has every key.
    #[inline]
    pub(crate) fn is_complete(self) -> bool {
        self == Self::ALL
    }

    /// Returns whether the key with this digest is in the sample.
    #[inline]
    pub(crate) const fn contains(self, digest: u64) -> bool {
        digest <= self.max_digest
    }

    /// Returns whether a key is in the sample. The key is hashed only if that is necessary.
    #[inline]
    pub(crate) fn contains_key(self, key: &[u8]) -> bool {
        self.is_complete() || self.contains(digest(key))
    }

    /// Returns the fraction of all keys that is in the sample.
    pub(crate) fn rate(self) -> f64 {
        self.max_digest as f64 / u64::MAX as f64
    }

    /// Converts a number of keys in the sample to an estimate for all keys.
    pub(crate) fn extrapolate(self, count: usize) -> usize {
        (count as f64 / self.rate()).round() as usize
    }
}
