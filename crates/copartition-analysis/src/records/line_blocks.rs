//! Reads a text input in *blocks* of complete lines, so that parsers never see half a line.
//!
//! Unlike `BufRead::lines`, this does not allocate or copy for each line.

use std::io::{self, Read};

use memchr::{memchr_iter, memrchr};

use crate::error::Error;
use crate::limits::MAX_LINE_BYTES;

/// The size of the buffer, unless a single line needs more.
const DEFAULT_BUFFER_BYTES: usize = 256 * 1024;

/// The position in the buffer at which a block starts. The byte before it is always a line feed, so
/// that the first line of a block is preceded by one like all others.
const BLOCK_START: usize = 1;

/// Splits an input into blocks of complete lines.
///
/// A block is returned as soon as a `read` call has delivered a line feed, so an interactive input
/// is processed line by line. The buffer grows only for a line that does not fit into it, up to
/// [`MAX_LINE_BYTES`].
pub struct LineBlockReader {
    input: Box<dyn Read>,
    /// A line feed, then the current block in `BLOCK_START..block_end`, then the start of the next
    /// line in `block_end..data_end`, and then free space.
    buffer: Vec<u8>,
    block_end: usize,
    data_end: usize,
    is_at_end_of_input: bool,
}

impl LineBlockReader {
    /// Creates a reader for an input.
    pub fn new(input: Box<dyn Read>) -> Self {
        Self {
            input,
            buffer: vec![b'\n'; DEFAULT_BUFFER_BYTES],
            block_end: BLOCK_START,
            data_end: BLOCK_START,
            is_at_end_of_input: false,
        }
    }

    /// Returns the next block, or `None` at the end of the input. Every line ends with `\n`, except
    /// for an unterminated last line of the input.
    ///
    /// `input_name` and `lines_read`, the number of lines returned so far, are for error messages.
    ///
    /// # Errors
    ///
    /// Fails if the input cannot be read, or has a line of more than [`MAX_LINE_BYTES`].
    pub fn next_block(
        &mut self,
        input_name: &str,
        lines_read: u64,
    ) -> Result<Option<&[u8]>, Error> {
        // Drop the previous block, and move the incomplete line after it to the front.
        self.buffer.copy_within(self.block_end..self.data_end, BLOCK_START);
        self.data_end = BLOCK_START + self.data_end - self.block_end;
        self.block_end = BLOCK_START;

        while self.block_end == BLOCK_START && !self.is_at_end_of_input {
            self.read_more(input_name, lines_read)?;
        }
        // If no line feed was found, the input has ended, and what remains is its last line.
        if self.block_end == BLOCK_START {
            self.block_end = self.data_end;
        }
        Ok(self.buffer.get(BLOCK_START..self.block_end).filter(|block| !block.is_empty()))
    }

    /// Reads from the input once, and extends the block to the last line feed that arrived.
    fn read_more(&mut self, input_name: &str, lines_read: u64) -> Result<(), Error> {
        let max_buffer_bytes = BLOCK_START + MAX_LINE_BYTES;
        if self.data_end >= max_buffer_bytes {
            let message = format_args!("the line exceeds the size limit of {MAX_LINE_BYTES} bytes");
            return Err(Error::at_line(input_name, lines_read + 1, message));
        }
        if self.data_end == self.buffer.len() {
            self.buffer.resize((self.buffer.len() * 2).min(max_buffer_bytes), 0);
        }

        let free_space = self.buffer.get_mut(self.data_end..).expect("the data fits the buffer");
        let bytes_read = match self.input.read(free_space) {
            Ok(bytes_read) => bytes_read,
            // The caller's loop tries again.
            Err(error) if error.kind() == io::ErrorKind::Interrupted => return Ok(()),
            Err(error) => return Err(Error::in_source(input_name, error)),
        };

        let new_bytes = free_space.get(..bytes_read).expect("a read fits its buffer");
        if let Some(last_line_feed) = memrchr(b'\n', new_bytes) {
            self.block_end = self.data_end + last_line_feed + 1;
        }
        self.data_end += bytes_read;
        self.is_at_end_of_input = bytes_read == 0;
        Ok(())
    }

    /// Reads the next block, and hands it over without copying by swapping buffers with the caller.
    ///
    /// Afterwards, `output` has a line feed and then the block, up to the returned position. Its
    /// old content is lost. Returns `None` at the end of the input.
    pub(super) fn swap_next_block(
        &mut self,
        output: &mut Vec<u8>,
        input_name: &str,
        lines_read: u64,
    ) -> Result<Option<usize>, Error> {
        if self.next_block(input_name, lines_read)?.is_none() {
            return Ok(None);
        }
        std::mem::swap(&mut self.buffer, output);
        let block_end = self.block_end;
        let incomplete_line =
            output.get(block_end..self.data_end).expect("the block ends within the data");

        // Replace the caller's old buffer if it is too small, or oversized after a long line.
        let needed_bytes = DEFAULT_BUFFER_BYTES.max(BLOCK_START + incomplete_line.len());
        if !(needed_bytes..=2 * needed_bytes).contains(&self.buffer.len()) {
            self.buffer = vec![b'\n'; needed_bytes];
        }

        // Carry the incomplete line over to the new buffer.
        self.block_end = BLOCK_START;
        self.data_end = BLOCK_START + incomplete_line.len();
        if let Some(destination) = self.buffer.get_mut(BLOCK_START..self.data_end) {
            destination.copy_from_slice(incomplete_line);
        }
        Ok(Some(block_end))
    }
}

/// Splits a block into its lines, without their `\n`.
pub fn split_lines(block: &[u8]) -> impl Iterator<Item = &[u8]> {
    let unterminated_line_end = (block.last() != Some(&b'\n')).then_some(block.len());
    let mut start = 0;
    memchr_iter(b'\n', block).chain(unterminated_line_end).map(move |end| {
        let line = block.get(start..end).expect("line ends ascend within the block");
        start = end + 1;
        line
    })
}
