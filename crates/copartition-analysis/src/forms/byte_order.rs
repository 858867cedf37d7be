//! Finds which of a topic's binary numbers are little-endian, as a C program has them in memory.
//!
//! One key cannot show its byte order: `00 01 00 00` is 256 or 65,536. But the ids of one producer
//! share their most significant byte, and differ in their least significant one.

use crate::key::spelling::is_little_endian_number;

/// How many times as many keys must share a key's last byte as its first, for the last byte to be
/// the most significant one. Among random bytes, the ratio is about 1.
const MIN_SHARED_BYTE_RATIO: u64 = 4;

/// The number of a topic's `int`s and `long`s that start and that end with each byte.
#[derive(Default)]
pub(crate) struct ByteOrders {
    /// The counts for the first and the last byte, by [`count_index`]. Empty until a key is added.
    counts: Vec<[u64; 2]>,
}

impl ByteOrders {
    /// Counts a key that is not text, and that stands for `weight` keys.
    pub(super) fn add(&mut self, key: &[u8], weight: u64) {
        let (4 | 8, &[first, .., last]) = (key.len(), key) else { return };
        self.counts.resize(2 * 256, [0; 2]);
        if let Some([count, _]) = self.counts.get_mut(count_index(key, first)) {
            *count += weight;
        }
        if let Some([_, count]) = self.counts.get_mut(count_index(key, last)) {
            *count += weight;
        }
    }

    /// Returns whether a key is clearly a small little-endian number. `00 01 00 00` is one among
    /// the little-endian ids up to 1,000, but not among the big-endian ids up to 100,000.
    pub(crate) fn is_small_little_endian(&self, key: &[u8]) -> bool {
        matches!(key, [_, _, _, 0] | [_, _, _, _, 0, 0, 0, 0]) && self.has_common_last_byte(key)
    }

    /// Returns whether a binary `int` or `long` should also be compared as a little-endian number.
    /// That holds for `2a 00 00 00` alone, but not among many random bytes.
    pub(super) fn may_be_little_endian(&self, key: &[u8]) -> bool {
        let [same_first, _] = self.count_similar_keys(key);
        // A number that is this large in both byte orders does not equal another id by chance.
        let is_large = key.len() == 8 && !key.starts_with(&[0; 4]) && !key.ends_with(&[0; 4]);
        is_large
            || self.has_common_last_byte(key)
            || (same_first == 1 && is_little_endian_number(key))
    }

    fn has_common_last_byte(&self, key: &[u8]) -> bool {
        let [same_first, same_last] = self.count_similar_keys(key);
        same_last >= MIN_SHARED_BYTE_RATIO * same_first.max(1)
    }

    /// Returns how many keys of this width have the same first byte, and the same last byte.
    fn count_similar_keys(&self, key: &[u8]) -> [u64; 2] {
        let (4 | 8, &[first, .., last]) = (key.len(), key) else { return [0; 2] };
        let counts = |byte| self.counts.get(count_index(key, byte)).copied().unwrap_or_default();
        [counts(first)[0], counts(last)[1]]
    }
}

/// Returns the index of the counts for a byte of an `int` or a `long`.
fn count_index(key: &[u8], byte: u8) -> usize {
    usize::from(key.len() == 8) * 256 + usize::from(byte)
}
