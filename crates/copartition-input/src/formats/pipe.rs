//! Notices when the program that writes into a pipe may be waiting for a result.
//!
//! Such a program sends one key and then waits for its partition. Format detection must not wait
//! for more lines in that case, or both would block forever.

use std::io::{self, BufRead, Cursor, ErrorKind, Read};
use std::sync::mpsc::{Receiver, RecvTimeoutError, sync_channel};
use std::time::{Duration, Instant};
use std::{fmt, thread};

/// How long complete lines wait for further lines that may show their format.
const PAUSE_TIMEOUT: Duration = Duration::from_secs(1);

/// The most bytes that the reading thread passes on at once.
const BLOCK_BYTES: usize = 64 * 1024;

/// An input for [`detect()`](crate::detect) that reports its pauses, so that detection does not
/// wait for a full sample.
///
/// A pause is reported as an error of the kind `Interrupted`, after which any other caller simply
/// reads again.
pub struct PipeReader {
    blocks: Receiver<io::Result<Vec<u8>>>,
    /// The block that is being read.
    block: Cursor<Vec<u8>>,
    /// When the first bytes after the last pause arrived.
    waiting_since: Option<Instant>,
}

/// The payload of the I/O error that reports a pause.
#[derive(Debug)]
struct Pause;

impl PipeReader {
    /// Reads the input in a thread, since the standard library has no read with a timeout.
    ///
    /// # Errors
    ///
    /// Fails if the thread cannot be started.
    #[expect(clippy::indexing_slicing, reason = "a read returns at most the buffer's length")]
    pub fn new(mut input: impl Read + Send + 'static) -> io::Result<Self> {
        let (sender, blocks) = sync_channel(2);
        thread::Builder::new().spawn(move || {
            let mut buffer = vec![0; BLOCK_BYTES];
            loop {
                let block = match input.read(&mut buffer) {
                    Ok(0) => return,
                    read => read.map(|length| buffer[..length].to_vec()),
                };
                if sender.send(block).is_err() {
                    return;
                }
            }
        })?;
        Ok(Self { blocks, block: Cursor::default(), waiting_since: None })
    }
}

impl Read for PipeReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.block.fill_buf()?.is_empty() {
            // A writer that has stopped in the middle of a line is not waiting for a result.
            let is_at_line_end = self.block.get_ref().ends_with(b"\n");
            let block = match self.waiting_since {
                Some(since) if is_at_line_end => {
                    self.blocks.recv_timeout(PAUSE_TIMEOUT.saturating_sub(since.elapsed()))
                }
                _ => self.blocks.recv().map_err(Into::into),
            };
            self.block = match block {
                Ok(block) => Cursor::new(block?),
                Err(RecvTimeoutError::Disconnected) => return Ok(0),
                Err(RecvTimeoutError::Timeout) => {
                    self.waiting_since = None;
                    return Err(io::Error::new(ErrorKind::Interrupted, Pause));
                }
            };
            self.waiting_since.get_or_insert_with(Instant::now);
        }
        self.block.read(buffer)
    }
}

/// Returns whether an error only reports a pause.
pub(super) fn is_pause(error: &io::Error) -> bool {
    error.get_ref().is_some_and(|inner| inner.is::<Pause>())
}

impl fmt::Display for Pause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the input pauses")
    }
}

impl std::error::Error for Pause {}
