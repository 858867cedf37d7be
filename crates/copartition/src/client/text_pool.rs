//! Concatenates the texts of the clients' settings at compile time, where there is no `String`.

#![expect(clippy::indexing_slicing, reason = "a panic in const evaluation is a compile error")]

use super::table::ROWS;

/// The room for all texts during compilation. Only the used part is stored in the program.
const CAPACITY: usize = 64 * 1024;

const POOL: &TextPool = &TextPool::build();

static BYTES: [u8; POOL.len] = *POOL.bytes.first_chunk().expect("the pool has its own length");

/// Returns the text of the setting in `ROWS[row]`.
#[expect(clippy::panic, reason = "a panic in const evaluation is a compile error")]
pub(super) const fn setting_text(row: usize) -> &'static str {
    let Span { start, len } = POOL.spans[row];
    let (_, from_start) = BYTES.split_at(start);
    let (bytes, _) = from_start.split_at(len);
    let Ok(text) = str::from_utf8(bytes) else { panic!("a span splits a character") };
    text
}

/// The position of one text in a [`TextPool`].
#[derive(Clone, Copy)]
struct Span {
    start: usize,
    len: usize,
}

/// The texts of all rows, one after another. Rows with equal texts share their bytes.
pub(super) struct TextPool {
    bytes: [u8; CAPACITY],
    len: usize,
    spans: [Span; ROWS.len()],
}

impl TextPool {
    const fn build() -> Self {
        let spans = [Span { start: 0, len: 0 }; ROWS.len()];
        let mut pool = Self { bytes: [0; CAPACITY], len: 0, spans };
        let mut row = 0;
        while row < ROWS.len() {
            let start = pool.len;
            ROWS[row].setting.write(&mut pool);
            pool.spans[row] = Span { start, len: pool.len - start };
            if let Some(earlier) = pool.find_earlier_copy(row) {
                pool.spans[row] = earlier;
                pool.len = start;
            }
            row += 1;
        }
        pool
    }

    /// Returns the span of an earlier row with the same text as `row`.
    const fn find_earlier_copy(&self, row: usize) -> Option<Span> {
        let Span { start, len } = self.spans[row];
        let mut earlier_row = 0;
        while earlier_row < row {
            let earlier = self.spans[earlier_row];
            if earlier.len == len {
                let mut index = 0;
                while index < len && self.bytes[earlier.start + index] == self.bytes[start + index]
                {
                    index += 1;
                }
                if index == len {
                    return Some(earlier);
                }
            }
            earlier_row += 1;
        }
        None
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
