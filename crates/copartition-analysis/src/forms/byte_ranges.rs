//! Decides whether a key resembles a sample of keys, and so may be among the keys outside it.

use std::collections::BTreeMap;

/// A range is widened at both ends by its width divided by this, because a sample rarely has the
/// extreme values.
const MARGIN_DIVISOR: u8 = 4;

/// For each key length, the smallest and the largest byte at each position.
pub(super) struct ByteRanges(BTreeMap<usize, [Vec<u8>; 2]>);

impl ByteRanges {
    pub(super) fn from_keys<'a>(keys: impl Iterator<Item = &'a [u8]>) -> Self {
        let mut by_length = BTreeMap::new();
        for key in keys {
            let [mins, maxes] =
                by_length.entry(key.len()).or_insert_with(|| [key.to_vec(), key.to_vec()]);
            for ((min, max), &byte) in mins.iter_mut().zip(maxes).zip(key) {
                (*min, *max) = (byte.min(*min), byte.max(*max));
            }
        }
        Self(by_length)
    }

    /// Returns a key of each length that is within the ranges, the shortest first.
    pub(super) fn examples(&self) -> impl Iterator<Item = &[u8]> {
        self.0.values().map(|[mins, _]| mins.as_slice())
    }

    /// Returns whether each byte of a key is in the range of its position.
    ///
    /// Among the texts `100` to `599`, that holds for `250`, but not for `7` or `900`. Among random
    /// bytes, it holds for every key of their length.
    pub(super) fn contains(&self, key: &[u8]) -> bool {
        let Some([mins, maxes]) = self.0.get(&key.len()) else { return false };
        mins.iter().zip(maxes).zip(key).all(|((min, max), byte)| {
            let margin = (max - min) / MARGIN_DIVISOR;
            (min.saturating_sub(margin)..=max.saturating_add(margin)).contains(byte)
        })
    }
}
