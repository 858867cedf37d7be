//! Feeds a column of keys to a SIMD kernel, one chunk of keys at a time.
//!
//! A column ([`Keys`]) can have many layouts, but a kernel only reads [`KeySpans`]: one byte buffer
//! with a start and a length for each key. The kernel also reads a little past the end of each key.
//! [`Chunk`] computes the starts and lengths. It leaves the key bytes in place if it can, and
//! otherwise copies them to a scratch buffer.

#![expect(clippy::indexing_slicing, reason = "columns are validated, and rows are below MAX_KEYS")]

use super::scratch_buffer::{COPY_BLOCK_LEN, ScratchBuffer};
use super::{KeySpans, RuleKernel, SplitOffsetsFn};
use crate::Keys;
use crate::keys::{KeyLayout, resolve_view};

/// The number of bytes that must be readable from the start of each key. Few keys are longer.
const READ_AHEAD: usize = 64;

/// The largest number of bytes that a chunk's keys may span. Kernels use 31-bit offsets and read a
/// little past the end, so larger inputs are split or hashed one key at a time.
const MAX_CHUNK_BYTES: usize = 1 << 30;

/// An element of Arrow's binary view layout. It starts with the key's length as a little-endian
/// 32-bit integer. A short key follows inline. For a longer key, the view has a four-byte prefix,
/// the index of the buffer that holds the key, and the key's offset in that buffer.
type View = [u8; VIEW_SIZE];

const VIEW_SIZE: usize = 16;
/// The length of the longest key that is stored inside its view.
const MAX_INLINE_LEN: usize = 12;
// The byte positions of a view's fields.
const VIEW_LENGTH: usize = 0;
const VIEW_INLINE_KEY: usize = 4;
const VIEW_BUFFER_INDEX: usize = 8;
const VIEW_OFFSET: usize = 12;

/// Reusable working memory for hashing up to `MAX_KEYS` keys of a column.
///
/// `SCRATCH_BYTES` is the capacity for copies of keys that cannot be read in place.
pub(crate) struct Chunk<const MAX_KEYS: usize, const SCRATCH_BYTES: usize> {
    starts: [u32; MAX_KEYS],
    lengths: [u32; MAX_KEYS],
    scratch: ScratchBuffer<SCRATCH_BYTES>,
    hashes: [u32; MAX_KEYS],
}

/// The result of [`Chunk::hash`].
pub(crate) struct HashedChunk<'a> {
    /// The number of keys that the chunk covers.
    pub(crate) key_count: usize,
    /// The hashes of those keys, or `None` if the caller must hash them one at a time.
    pub(crate) hashes: Option<&'a [u32]>,
    /// The lengths of those keys, followed by zeros as padding. The slice is empty if there are no
    /// hashes, or if the keys were hashed as integers, which are never empty.
    pub(crate) lengths: &'a [u32],
}

/// The buffer that a chunk's `starts` refer to.
enum KeySource<'a> {
    /// The column's own bytes, with the keys in order.
    Column(&'a [u8]),
    /// The views of a view column, or one of its buffers. The keys can be in any order.
    Views(&'a [u8]),
    /// The chunk's scratch buffer.
    Scratch,
    /// No buffer: the keys can neither be read in place nor be copied, for example because one is
    /// too long for the scratch buffer.
    Unavailable,
}

impl<const MAX_KEYS: usize, const SCRATCH_BYTES: usize> Chunk<MAX_KEYS, SCRATCH_BYTES> {
    pub(crate) const fn new() -> Self {
        const {
            assert!(MAX_KEYS.is_multiple_of(KeySpans::LEN_MULTIPLE));
            // A full chunk of 64-bit integers must fit into the scratch buffer.
            assert!(SCRATCH_BYTES >= 8 * MAX_KEYS + READ_AHEAD);
        };
        Self {
            starts: [0; MAX_KEYS],
            lengths: [0; MAX_KEYS],
            scratch: ScratchBuffer::new(),
            hashes: [0; MAX_KEYS],
        }
    }

    /// Hashes up to `max_count` keys of the column, starting at `row`.
    ///
    /// The hash of a null key is unspecified.
    #[inline]
    pub(crate) fn hash(
        &mut self,
        keys: &Keys<'_>,
        row: usize,
        max_count: usize,
        kernel: RuleKernel,
    ) -> HashedChunk<'_> {
        let key_count = max_count.min(MAX_KEYS);
        match (keys.layout(), kernel.hash_integers) {
            (KeyLayout::Ints(ints), Some((hash_ints, _))) => {
                hash_ints(&ints[row..row + key_count], &mut self.hashes[..key_count]);
                HashedChunk { key_count, hashes: Some(&self.hashes[..key_count]), lengths: &[] }
            }
            (KeyLayout::Longs(longs), Some((_, hash_longs))) => {
                hash_longs(&longs[row..row + key_count], &mut self.hashes[..key_count]);
                HashedChunk { key_count, hashes: Some(&self.hashes[..key_count]), lengths: &[] }
            }
            _ => {
                self.scratch.clear();
                let (key_count, source) = self.load(keys, row, key_count, kernel.split_offsets);
                let (bytes, should_prefetch) = match source {
                    KeySource::Column(bytes) => (bytes, true),
                    KeySource::Views(bytes) => (bytes, false),
                    KeySource::Scratch => {
                        self.scratch.append(&[0; READ_AHEAD]);
                        (self.scratch.as_slice(), false)
                    }
                    KeySource::Unavailable => {
                        return HashedChunk { key_count, hashes: None, lengths: &[] };
                    }
                };

                // Pad with empty keys, so that the kernel can fill all its lanes.
                let padded_count = key_count.next_multiple_of(KeySpans::LEN_MULTIPLE);
                self.starts[key_count..padded_count].fill(0);
                self.lengths[key_count..padded_count].fill(0);

                let starts = &self.starts[..padded_count];
                let lengths = &self.lengths[..padded_count];
                let spans = KeySpans { bytes, starts, lengths, should_prefetch };
                (kernel.hash_keys)(spans, &mut self.hashes[..padded_count]);
                HashedChunk { key_count, hashes: Some(&self.hashes[..key_count]), lengths }
            }
        }
    }

    /// Fills `starts` and `lengths` for up to `count` keys, starting at `row`.
    ///
    /// Returns the number of keys that were loaded, and the buffer that holds them. The methods
    /// below return the same pair.
    #[inline]
    fn load<'a>(
        &mut self,
        keys: &Keys<'a>,
        row: usize,
        count: usize,
        split_offsets: SplitOffsetsFn,
    ) -> (usize, KeySource<'a>) {
        match keys.layout() {
            KeyLayout::Offsets32(bytes, offsets) => {
                let offsets = &offsets[row..=row + count];
                let (count, source) = self.borrow_or_copy_by_offsets(bytes, offsets, 0);
                split_offsets(&offsets[..=count], &mut self.starts, &mut self.lengths);
                (count, source)
            }
            KeyLayout::Offsets64(bytes, offsets) => {
                let offsets = &offsets[row..=row + count];
                let (count, source) = self.borrow_or_copy_by_offsets(bytes, offsets, 0);
                let spans = self.starts.iter_mut().zip(&mut self.lengths);
                for ((start, length), pair) in spans.zip(offsets[..=count].windows(2)) {
                    *start = (pair[0] - offsets[0]) as u32;
                    *length = (pair[1] - pair[0]) as u32;
                }
                (count, source)
            }
            KeyLayout::Separated(bytes, separators) => {
                let separators = &separators[row..=row + count];
                let (count, source) = self.borrow_or_copy_by_offsets(bytes, separators, 1);
                split_offsets(&separators[..=count], &mut self.starts, &mut self.lengths);
                // The distance between two separators includes one separator byte.
                for length in &mut self.lengths[..count] {
                    *length -= 1;
                }
                (count, source)
            }
            KeyLayout::Fixed(bytes, width) => self.load_fixed(&bytes[row * width..], width, count),
            KeyLayout::Views(views, buffers) => self.load_views(&views[row..], buffers, count),
            KeyLayout::Slices(slices) => self.copy_slices(slices[row..row + count].iter().copied()),
            KeyLayout::Ints(ints) => {
                self.copy_integers(ints[row..row + count].iter().map(|int| int.to_be_bytes()))
            }
            KeyLayout::Longs(longs) => {
                self.copy_integers(longs[row..row + count].iter().map(|long| long.to_be_bytes()))
            }
            KeyLayout::Dictionary(..) => (count, KeySource::Unavailable),
        }
    }

    /// Calls [`Self::borrow_or_copy`] for keys that lie between consecutive `offsets`, where each
    /// key is preceded by `separator_len` bytes.
    #[inline]
    fn borrow_or_copy_by_offsets<'a, Offset: Copy + Into<i64>>(
        &mut self,
        bytes: &'a [u8],
        offsets: &[Offset],
        separator_len: usize,
    ) -> (usize, KeySource<'a>) {
        let first = offsets[0].into();
        let key_start = |index: usize| (offsets[index].into() - first) as usize;
        let last_key_bounds =
            |count: usize| (key_start(count - 1), key_start(count) - separator_len);
        let bytes = &bytes[first as usize + separator_len..];
        self.borrow_or_copy(bytes, offsets.len() - 1, last_key_bounds)
    }

    /// Loads consecutive keys that are all `width` bytes long.
    #[inline]
    fn load_fixed<'a>(
        &mut self,
        bytes: &'a [u8],
        width: usize,
        count: usize,
    ) -> (usize, KeySource<'a>) {
        let last_key_bounds = |count: usize| ((count - 1) * width, count * width);
        let (count, source) = self.borrow_or_copy(bytes, count, last_key_bounds);

        let spans = self.starts[..count].iter_mut().zip(&mut self.lengths[..count]);
        for ((start, length), row) in spans.zip(0_u32..) {
            *start = row.wrapping_mul(width as u32);
            *length = width as u32;
        }
        (count, source)
    }

    /// Uses the first `count` keys of `bytes` in place if enough bytes follow them, and otherwise
    /// copies them to the scratch buffer. If neither is possible, tries half as many keys.
    ///
    /// `last_key_bounds` takes a number of keys, and returns the start and the end of the last one.
    #[inline]
    fn borrow_or_copy<'a>(
        &mut self,
        bytes: &'a [u8],
        mut count: usize,
        last_key_bounds: impl Fn(usize) -> (usize, usize),
    ) -> (usize, KeySource<'a>) {
        loop {
            let (last_start, end) = last_key_bounds(count);
            if end <= MAX_CHUNK_BYTES && last_start + READ_AHEAD <= bytes.len() {
                return (count, KeySource::Column(bytes));
            }
            if end + READ_AHEAD <= SCRATCH_BYTES {
                self.scratch.append(&bytes[..end]);
                return (count, KeySource::Scratch);
            }
            if count == 1 {
                return (1, KeySource::Unavailable);
            }
            count /= 2;
        }
    }

    /// Loads the keys of a view column.
    ///
    /// The keys stay in place if all are inline, or if enough consecutive keys are in one buffer.
    /// The latter is common, because most writers append one key after the other.
    ///
    /// `views` extends to the column's end, so that a kernel can read past the last inline key.
    #[inline]
    fn load_views<'a>(
        &mut self,
        views: &'a [View],
        buffers: &[&'a [u8]],
        count: usize,
    ) -> (usize, KeySource<'a>) {
        let chunk_views = &views[..count];
        let field = |view: &View, at: usize| {
            u32::from_le_bytes([view[at], view[at + 1], view[at + 2], view[at + 3]])
        };
        let spans = self.starts.iter_mut().zip(&mut self.lengths);

        // Unlike `all`, `fold` has no early exit, so the compiler can vectorize it.
        let is_all_inline = chunk_views
            .iter()
            .fold(true, |all, view| all & (field(view, VIEW_LENGTH) <= MAX_INLINE_LEN as u32));
        if is_all_inline {
            for ((row, view), (start, length)) in (0_u32..).zip(chunk_views).zip(spans) {
                let key_start = VIEW_SIZE as u32 * row + VIEW_INLINE_KEY as u32;
                (*start, *length) = (key_start, field(view, VIEW_LENGTH));
            }
            let bytes = views.as_flattened();
            if VIEW_SIZE * count + READ_AHEAD <= bytes.len() {
                return (count, KeySource::Views(bytes));
            }
        } else if let Some(&buffer) =
            buffers.get(field(&chunk_views[0], VIEW_BUFFER_INDEX) as usize)
        {
            // Take keys for as long as they are in the same buffer as the first key.
            let mut in_place_count = 0;
            for (view, (start, length)) in chunk_views.iter().zip(spans) {
                let (offset, key_len) = (field(view, VIEW_OFFSET), field(view, VIEW_LENGTH));
                let read_end = u64::from(offset) + u64::from(key_len.max(READ_AHEAD as u32));
                let is_in_buffer = (MAX_INLINE_LEN as u32 + 1..=MAX_CHUNK_BYTES as u32)
                    .contains(&key_len)
                    && field(view, VIEW_BUFFER_INDEX) == field(&chunk_views[0], VIEW_BUFFER_INDEX);
                if !is_in_buffer || read_end > buffer.len() as u64 {
                    break;
                }
                (*start, *length) = (offset, key_len);
                in_place_count += 1;
            }
            if in_place_count >= count.min(KeySpans::LEN_MULTIPLE) {
                return (in_place_count, KeySource::Views(buffer));
            }
        }
        self.copy_views(views, buffers, count)
    }

    /// Copies up to `count` keys of a view column to the scratch buffer, as many as fit.
    #[inline]
    fn copy_views<'a>(
        &mut self,
        views: &[View],
        buffers: &[&[u8]],
        count: usize,
    ) -> (usize, KeySource<'a>) {
        let mut start = 0;
        let mut copied = 0;
        for (row, view) in views[..count].iter().enumerate() {
            let key = resolve_view(view, buffers).unwrap_or_default();
            let end = start + key.len();
            if end + READ_AHEAD > SCRATCH_BYTES {
                break;
            }

            let key_and_following = if key.len() <= MAX_INLINE_LEN {
                views.as_flattened().get(VIEW_SIZE * row + VIEW_INLINE_KEY..)
            } else {
                let [.., i0, i1, i2, i3, o0, o1, o2, o3] = *view;
                let [index, offset] = [[i0, i1, i2, i3], [o0, o1, o2, o3]].map(u32::from_le_bytes);
                buffers.get(index as usize).and_then(|buffer| buffer.get(offset as usize..))
            };
            // Copy a block of constant size if enough bytes follow the key. A copy of the key's
            // exact length branches on that length, which the CPU would often mispredict.
            match key_and_following.and_then(|bytes| bytes.first_chunk()) {
                Some(block) if key.len() <= COPY_BLOCK_LEN => {
                    self.scratch.append_block_prefix(block, key.len());
                }
                _ => self.scratch.append(key),
            }

            (self.starts[copied], self.lengths[copied]) = (start as u32, key.len() as u32);
            start = end;
            copied += 1;
        }
        if copied == 0 { (1, KeySource::Unavailable) } else { (copied, KeySource::Scratch) }
    }

    /// Copies keys to the scratch buffer, as many as fit. A null key is stored as an empty key.
    #[inline]
    fn copy_slices<'a>(
        &mut self,
        keys: impl Iterator<Item = Option<&'a [u8]>>,
    ) -> (usize, KeySource<'a>) {
        let mut offset = 0;
        let mut copied = 0;
        let spans = self.starts.iter_mut().zip(&mut self.lengths);
        for (key, (start, length)) in keys.zip(spans) {
            let key = key.unwrap_or_default();
            let end = offset + key.len();
            if end + READ_AHEAD > SCRATCH_BYTES {
                break;
            }
            self.scratch.append(key);
            (*start, *length) = (offset as u32, key.len() as u32);
            offset = end;
            copied += 1;
        }
        if copied == 0 { (1, KeySource::Unavailable) } else { (copied, KeySource::Scratch) }
    }

    /// Copies serialized integers to the scratch buffer. [`Self::new`] asserts that they all fit.
    #[inline]
    fn copy_integers<'a, const WIDTH: usize>(
        &mut self,
        keys: impl Iterator<Item = [u8; WIDTH]>,
    ) -> (usize, KeySource<'a>) {
        let mut copied = 0;
        for key in keys {
            self.scratch.append(&key);
            self.starts[copied] = (copied * WIDTH) as u32;
            self.lengths[copied] = WIDTH as u32;
            copied += 1;
        }
        (copied, KeySource::Scratch)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Kernel;

    /// Such a span can occur if another thread changes a column's offsets after their validation.
    #[test]
    fn an_out_of_bounds_span_does_not_panic_or_affect_other_keys() {
        let mut starts = [0; KeySpans::LEN_MULTIPLE];
        let mut lengths = [16; KeySpans::LEN_MULTIPLE];
        (starts[5], lengths[5]) = (100, 4000);

        let mut kernel_count = 0;
        for kernel in Kernel::available() {
            for hash_keys in [kernel.murmur2, kernel.crc32, kernel.fnv1a] {
                let spans = KeySpans {
                    bytes: &[7; 256],
                    starts: &starts,
                    lengths: &lengths,
                    should_prefetch: false,
                };
                let mut hashes = [0; KeySpans::LEN_MULTIPLE];
                hash_keys(spans, &mut hashes);
                assert!(hashes[0] != 0 && hashes[0] == hashes[31]);
            }
            kernel_count += 1;
        }
        assert!(kernel_count > 0);
    }

    #[test]
    fn keys_longer_than_max_chunk_bytes_are_not_used_in_place() {
        // The key lengths are only claimed, so that the test needs little memory.
        let mut chunk = Chunk::<32, 2048>::new();
        let cases = [(MAX_CHUNK_BYTES, true), (MAX_CHUNK_BYTES + 1, false), (1 << 31, false)];
        for (end, is_in_place) in cases {
            let (count, source) = chunk.borrow_or_copy(&[0; 64], 1, |_| (0, end));
            assert_eq!((count, matches!(source, KeySource::Column(_))), (1, is_in_place), "{end}");
        }

        // This view claims a key that is far longer than its buffer.
        let mut view = [0; VIEW_SIZE];
        view[..4].copy_from_slice(&(MAX_CHUNK_BYTES as u32 + 1).to_le_bytes());
        let views = [view];
        let (count, source) = chunk.load_views(&views, &[&[0; 99]], 1);
        assert!(count == 1 && matches!(source, KeySource::Scratch | KeySource::Unavailable));
    }
}
