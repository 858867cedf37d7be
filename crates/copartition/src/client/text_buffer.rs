//! [`TextBuffer`], which concatenates texts at compile time, where there is no `String`.
//!
//! The settings need it, because the public `Client::written` returns a static string.

#![expect(clippy::indexing_slicing, reason = "a panic in const evaluation is a compile error")]

/// The room for the texts of all settings.
const CAPACITY: usize = 64 * 1024;

/// A byte string with a fixed capacity.
pub(super) struct TextBuffer {
    bytes: [u8; CAPACITY],
    len: usize,
}

impl TextBuffer {
    pub(super) const fn new() -> Self {
        Self { bytes: [0; CAPACITY], len: 0 }
    }

    pub(super) const fn as_bytes(&self) -> &[u8] {
        self.bytes.split_at(self.len).0
    }

    /// Appends each of `parts`.
    pub(super) const fn push(&mut self, mut parts: &[&str]) {
        while let [part, other_parts @ ..] = parts {
            let (_, unused) = self.bytes.split_at_mut(self.len);
            let (destination, _) = unused.split_at_mut(part.len());
            destination.copy_from_slice(part.as_bytes());
            self.len += part.len();
            parts = other_parts;
        }
    }

    pub(super) const fn push_byte(&mut self, byte: u8) {
        self.bytes[self.len] = byte;
        self.len += 1;
    }
}
