//! Notices when the program that writes into a pipe may be waiting for an answer.

use std::io::{self, BufRead, Cursor, ErrorKind, Read};
use std::sync::mpsc::{Receiver, RecvTimeoutError, sync_channel};
use std::time::{Duration, Instant};
use std::{fmt, thread};

/// How long whole lines wait for further lines that may show their format.
const PATIENCE: Duration = Duration::from_secs(1);

const BLOCK: usize = 64 * 1024;

/// An input for [`detect()`](crate::detect) that reports its pauses, so that the detection does not wait
/// for a whole sample.
///
/// A pause is an error of the kind `Interrupted`, after which every other reader just reads again.
pub struct PipeReader {
    blocks: Receiver<io::Result<Vec<u8>>>,
    block: Cursor<Vec<u8>>,
    /// When the first bytes after the last pause came.
    since: Option<Instant>,
}

#[derive(Debug)]
struct Pause;

impl PipeReader {
    /// Reads the input in a thread, since the standard library has no read with a timeout.
    ///
    /// # Errors
    ///
    /// The thread cannot be started.
    pub fn new(mut input: impl Read + Send + 'static) -> io::Result<Self> {
        let (sender, blocks) = sync_channel(2);
        thread::Builder::new().spawn(move || {
            let mut buffer = vec![0; BLOCK];
            loop {
                let block = match input.read(&mut buffer) {
                    Ok(0) => return,
                    read => read.map(|length| buffer.get(..length).unwrap_or_default().to_vec()),
                };
                if sender.send(block).is_err() {
                    return;
                }
            }
        })?;
        Ok(Self { blocks, block: Cursor::default(), since: None })
    }
}

impl Read for PipeReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.block.fill_buf()?.is_empty() {
            let block = match self.since.filter(|_| self.block.get_ref().ends_with(b"\n")) {
                Some(since) => self.blocks.recv_timeout(PATIENCE.saturating_sub(since.elapsed())),
                None => self.blocks.recv().map_err(Into::into),
            };
            self.block = match block {
                Ok(block) => Cursor::new(block?),
                Err(RecvTimeoutError::Disconnected) => return Ok(0),
                Err(RecvTimeoutError::Timeout) => {
                    self.since = None;
                    return Err(io::Error::new(ErrorKind::Interrupted, Pause));
                }
            };
            self.since.get_or_insert_with(Instant::now);
        }
        self.block.read(buffer)
    }
}

/// Whether an error only reports a pause.
pub(super) fn is_pause(why: &io::Error) -> bool {
    why.get_ref().is_some_and(|inner| inner.is::<Pause>())
}

impl fmt::Display for Pause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the input pauses")
    }
}

impl std::error::Error for Pause {}
