use std::io::{self, Read};

use memchr::{memchr_iter, memrchr};

use crate::error::Error;
use crate::limits::MAX_LINE_BYTES;

const BLOCK: usize = 256 * 1024;

/// Cuts an input into blocks of whole lines.
///
/// A block is what one `read` gave, up to its last line end: an interactive input is answered line
/// by line. The buffer only grows for a line longer than a block, up to [`MAX_LINE_BYTES`].
pub struct LineBlockReader {
    input: Box<dyn Read>,
    /// A line end, which stands for the one before the block, and the block.
    buffer: Vec<u8>,
    /// The block that was returned last: `buffer[HEAD .. given]`. After it, up to `filled`, is the
    /// start of the next line.
    given: usize,
    filled: usize,
    ended: bool,
}

const HEAD: usize = 1;

impl LineBlockReader {
    /// Makes the reader for this input.
    pub fn new(input: Box<dyn Read>) -> Self {
        Self { input, buffer: vec![b'\n'; BLOCK], given: HEAD, filled: HEAD, ended: false }
    }

    /// Returns the next whole lines, each with its `\n`, except for an unfinished last one; `None`
    /// at the end. `line` is the number of the last line that was given, and `name` the input's.
    ///
    /// # Errors
    ///
    /// An input that cannot be read, or a line of more than [`MAX_LINE_BYTES`].
    pub fn next_block(&mut self, name: &str, line: u64) -> Result<Option<&[u8]>, Error> {
        self.buffer.copy_within(self.given..self.filled, HEAD);
        self.filled = HEAD + self.filled - self.given;
        self.given = HEAD;
        while self.given == HEAD && !self.ended {
            if self.filled >= HEAD + MAX_LINE_BYTES {
                let why = format_args!("line must end within {MAX_LINE_BYTES} bytes, got more");
                return Err(Error::at_line(name, line + 1, why));
            }
            if self.filled == self.buffer.len() {
                self.buffer.resize((self.buffer.len() * 2).min(HEAD + MAX_LINE_BYTES), 0);
            }
            let free = self.buffer.get_mut(self.filled..).unwrap_or_default();
            let read = match self.input.read(free) {
                Err(why) if why.kind() == io::ErrorKind::Interrupted => continue,
                read => read.map_err(|why| Error::in_source(name, why))?,
            };
            let new = free.get(..read).unwrap_or_default();
            if let Some(end) = memrchr(b'\n', new) {
                self.given = self.filled + end + 1;
            }
            self.filled += read;
            self.ended = read == 0;
        }
        if self.ended && self.given == HEAD {
            self.given = self.filled;
        }
        Ok(self.buffer.get(HEAD..self.given).filter(|block| !block.is_empty()))
    }

    /// Puts the next whole lines into `block`, after a `\n` that stands for the line end before
    /// them, and returns where they end; `None` at the end. The old content of `block` is lost.
    ///
    /// The lines are not copied: the two buffers are swapped.
    pub(super) fn next_into(
        &mut self,
        block: &mut Vec<u8>,
        name: &str,
        line: u64,
    ) -> Result<Option<usize>, Error> {
        if self.next_block(name, line)?.is_none() {
            return Ok(None);
        }
        std::mem::swap(&mut self.buffer, block);
        let next_line = block.get(self.given..self.filled).unwrap_or_default();
        let wanted = BLOCK.max(HEAD + next_line.len());
        // The buffer shrinks again after a long line.
        if !(wanted..=2 * wanted).contains(&self.buffer.len()) {
            self.buffer = vec![b'\n'; wanted];
        }
        self.filled = HEAD + next_line.len();
        if let Some(start) = self.buffer.get_mut(HEAD..self.filled) {
            start.copy_from_slice(next_line);
        }
        Ok(Some(std::mem::replace(&mut self.given, HEAD)))
    }
}

/// Splits a block into its lines, without their `\n`.
pub fn split_lines(block: &[u8]) -> impl Iterator<Item = &[u8]> {
    let unfinished = (block.last() != Some(&b'\n')).then_some(block.len());
    let mut start = 0;
    memchr_iter(b'\n', block).chain(unfinished).map(move |end| {
        let line = block.get(start..end).unwrap_or_default();
        start = end + 1;
        line
    })
}
