//! Feeds the batches of a [`RecordSource`] to a callback, reading and processing in parallel.
//!
//! The calling thread reads and parses the input, while a worker thread runs the callback.
//! Processed batches are sent back to be refilled, so that their allocations are reused.

use std::panic::resume_unwind;
use std::sync::mpsc::{channel, sync_channel};
use std::thread;

use super::{Batch, RecordSource};
use crate::error::Error;

/// The number of batches that may wait for the worker. With several, one thread can continue for a
/// while when the other gets no CPU time. Each one costs the memory of a batch.
const MAX_QUEUED_BATCHES: usize = 4;

/// An error about one record, with the record's line.
///
/// The worker thread has no access to the source, so the line is formatted as a location later.
pub(crate) struct LineError {
    line: u64,
    error: Error,
}

impl LineError {
    /// Returns a function for `map_err` that attaches `line` to an error.
    pub(crate) fn at_line<E: Into<Error>>(line: u64) -> impl Fn(E) -> Self {
        move |error| Self { line, error: error.into() }
    }

    /// Prefixes the error with the record's location in `source`.
    pub(crate) fn into_located_error(self, source: &dyn RecordSource) -> Error {
        Error::in_source(&source.location(self.line), self.error)
    }
}

/// Calls `process` with each batch of a source in order, while later batches are being read.
///
/// From the second batch on, `process` runs in a worker thread, so a small input needs no thread.
/// `process` should rarely allocate, because glibc would repeatedly request that thread's memory
/// from the system and return it. At most [`MAX_QUEUED_BATCHES`] + 2 batches exist at a time.
pub(crate) fn for_each_batch(
    source: &mut dyn RecordSource,
    mut process: impl FnMut(&Batch) -> Result<(), LineError> + Send,
) -> Result<(), Error> {
    let has_threads = !cfg!(target_family = "wasm");
    let mut batch = Batch::new();
    let mut is_first_batch = true;
    while source.read(&mut batch)? {
        if has_threads && !is_first_batch {
            return process_in_worker_thread(source, batch, process);
        }
        process(&batch).map_err(|error| error.into_located_error(source))?;
        is_first_batch = false;
    }
    Ok(())
}

/// Processes `batch` and all remaining batches of `source` in a worker thread.
fn process_in_worker_thread(
    source: &mut dyn RecordSource,
    mut batch: Batch,
    mut process: impl FnMut(&Batch) -> Result<(), LineError> + Send,
) -> Result<(), Error> {
    let (process_result, read_result) = thread::scope(|scope| {
        let (filled_sender, filled_receiver) = sync_channel::<Batch>(MAX_QUEUED_BATCHES);
        let (recycle_sender, recycle_receiver) = channel::<Batch>();

        let worker = scope.spawn(move || -> Result<(), LineError> {
            for batch in filled_receiver {
                process(&batch)?;
                // If reading has ended, nobody needs the batch any more.
                let _ = recycle_sender.send(batch);
            }
            Ok(())
        });

        let read_result = loop {
            // Sending fails if the worker has stopped at an error, which `join` then returns.
            if filled_sender.send(batch).is_err() {
                break Ok(());
            }
            batch = recycle_receiver.try_recv().unwrap_or_default();
            match source.read(&mut batch) {
                Ok(true) => {}
                Ok(false) => break Ok(()),
                Err(error) => break Err(error),
            }
        };

        // Closing the channel ends the worker's loop.
        drop(filled_sender);
        let process_result = worker.join().unwrap_or_else(|panic| resume_unwind(panic));
        (process_result, read_result)
    });

    // The worker's error takes precedence, because its record comes before any read error.
    process_result.map_err(|error| error.into_located_error(source))?;
    read_result
}
