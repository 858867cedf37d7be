//! The input of the batch hash functions: keys as ranges of one byte buffer.

/// Keys as ranges of one byte buffer. Key `row` is `bytes[starts[row]..][..lengths[row]]`.
///
/// Kernels load a key in blocks of 16 bytes, so they also read, and then ignore, bytes after the
/// key's end. [`Self::readable_len`] tells how far that stays inside the buffer.
#[derive(Clone, Copy)]
pub(super) struct KeySpans<'a> {
    pub(super) bytes: &'a [u8],
    /// The offset of each key in `bytes`.
    pub(super) starts: &'a [u32],
    /// The length of each key in bytes.
    pub(super) lengths: &'a [u32],
    /// Whether the keys are stored in order and the column's next keys follow them in `bytes`, so
    /// that prefetching is useful.
    #[cfg_attr(not(all(feature = "std", target_arch = "x86_64")), expect(dead_code))]
    pub(super) should_prefetch: bool,
}

impl<'a> KeySpans<'a> {
    /// The number of keys is always a multiple of this, so that kernels can fill all their lanes.
    /// Empty keys are added at the end as padding.
    pub(super) const LEN_MULTIPLE: usize = 32;

    /// Returns how many bytes can be read from the start of every key without leaving the buffer.
    ///
    /// The result is a multiple of 16, and no larger than the longest key needs. It is 0 if some
    /// key starts fewer than 16 bytes before the buffer's end.
    #[inline(always)]
    pub(super) fn readable_len(&self) -> usize {
        let max = |values: &[u32]| values.iter().fold(0, |max, &value| value.max(max));
        let last_start = max(self.starts) as usize;
        let max_length = max(self.lengths) as usize;

        let available = self.bytes.len().saturating_sub(last_start) / 16 * 16;
        let needed = max_length.next_multiple_of(16).max(16);
        available.min(needed)
    }

    /// Returns the key at index `row`, or an empty slice if the row or its range is out of bounds.
    /// That happens if another thread changes the column's offsets after their validation.
    #[inline(always)]
    pub(super) fn key(&self, row: usize) -> &'a [u8] {
        let at_row = |values: &[u32]| values.get(row).map_or(0, |&value| value as usize);
        let start = at_row(self.starts);
        self.bytes.get(start..start + at_row(self.lengths)).unwrap_or_default()
    }
}
