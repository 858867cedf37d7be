//! A fixed-size buffer for keys that a SIMD kernel cannot read in place.

#![expect(clippy::indexing_slicing, reason = "callers check that the buffer has enough space")]

use core::mem::MaybeUninit;

/// The number of bytes that [`ScratchBuffer::append_block_prefix`] copies.
pub(super) const COPY_BLOCK_LEN: usize = 48;

/// An append-only byte buffer with a fixed capacity.
///
/// It holds copies of keys that are not contiguous, or that are too close to the end of their
/// buffer for a kernel to read past them. The memory is left uninitialized, because zeroing it
/// would take longer than hashing a small batch.
pub(super) struct ScratchBuffer<const CAPACITY: usize> {
    bytes: [MaybeUninit<u8>; CAPACITY],
    /// The number of bytes appended so far. Invariant: `bytes[..len]` is initialized.
    len: usize,
}

impl<const CAPACITY: usize> ScratchBuffer<CAPACITY> {
    pub(super) const fn new() -> Self {
        Self { bytes: [const { MaybeUninit::uninit() }; CAPACITY], len: 0 }
    }

    /// Empties the buffer.
    pub(super) fn clear(&mut self) {
        self.len = 0;
    }

    /// Appends the first `len` bytes of `block`.
    ///
    /// The whole block is copied, because a copy of constant size needs no branches.
    ///
    /// # Panics
    ///
    /// If the buffer has no space for the whole block.
    #[inline(always)]
    pub(super) fn append_block_prefix(&mut self, block: &[u8; COPY_BLOCK_LEN], len: usize) {
        let target = &mut self.bytes[self.len..][..COPY_BLOCK_LEN];
        // SAFETY: the pointer must be valid for a write of one block. `target` was sliced to
        // exactly that length, and a byte array needs no alignment.
        unsafe { target.as_mut_ptr().cast::<[u8; COPY_BLOCK_LEN]>().write(*block) };
        self.len += len.min(COPY_BLOCK_LEN);
    }

    /// Appends `bytes`.
    ///
    /// # Panics
    ///
    /// If the buffer has no space for them.
    #[inline(always)]
    pub(super) fn append(&mut self, bytes: &[u8]) {
        let end = self.len + bytes.len();
        let target = &mut self.bytes[self.len..end];
        // SAFETY: both ranges must be `bytes.len()` long and must not overlap. `target` was sliced
        // to that length, and it is borrowed exclusively.
        unsafe {
            core::ptr::copy_nonoverlapping(bytes.as_ptr(), target.as_mut_ptr().cast(), bytes.len());
        }
        self.len = end;
    }

    /// Returns the bytes that were appended since the buffer was last cleared.
    pub(super) fn as_slice(&self) -> &[u8] {
        // SAFETY: the first `len` bytes must be initialized. `len` only grows over bytes that one
        // of the append methods has just written.
        unsafe { core::slice::from_raw_parts(self.bytes.as_ptr().cast(), self.len) }
    }
}
