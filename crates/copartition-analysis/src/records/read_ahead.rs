use std::panic::resume_unwind;
use std::sync::mpsc::{channel, sync_channel};
use std::thread;

use super::{Batch, RecordSource};
use crate::error::Error;

/// An error in a record, and its line.
pub(crate) struct LineError {
    line: u64,
    why: Error,
}

impl LineError {
    /// Adds the line to an error.
    pub(crate) fn at_line<W: Into<Error>>(line: u64) -> impl Fn(W) -> Self {
        move |why| Self { line, why: why.into() }
    }
}

/// How many batches are read ahead. With several, neither thread has to wait for the other at once
/// when the processor is busy.
const AHEAD: usize = 4;

/// Calls `each` with every batch of a source in turn, while the next one is read.
///
/// `each` runs in another thread and should rarely allocate: glibc would request that thread's memory
/// from the system and return it again and again. The source stays in this thread; an input of one
/// batch needs no second one. There are at most [`AHEAD`] + 2 batches at a time.
pub(crate) fn for_each_batch(
    source: &mut dyn RecordSource,
    mut each: impl FnMut(&Batch) -> Result<(), LineError> + Send,
) -> Result<(), Error> {
    let mut batch = Batch::new();
    let mut is_first = true;
    while source.read(&mut batch)? {
        // WebAssembly has no threads.
        if !is_first && !cfg!(target_family = "wasm") {
            return continue_in_two_threads(source, batch, each);
        }
        each(&batch).map_err(|at| Error::in_source(&source.location(at.line), at.why))?;
        is_first = false;
    }
    Ok(())
}

fn continue_in_two_threads(
    source: &mut dyn RecordSource,
    mut batch: Batch,
    mut each: impl FnMut(&Batch) -> Result<(), LineError> + Send,
) -> Result<(), Error> {
    let (processed, read) = thread::scope(|scope| {
        let (ready, to_process) = sync_channel::<Batch>(AHEAD);
        let (done, to_fill) = channel::<Batch>();
        let worker = scope.spawn(move || {
            for batch in to_process {
                each(&batch)?;
                // The batch goes back to be filled again, unless reading has ended.
                let _ = done.send(batch);
            }
            Ok(())
        });
        let read = loop {
            // The receiver is gone after it has found an error.
            if ready.send(batch).is_err() {
                break Ok(());
            }
            batch = to_fill.try_recv().unwrap_or_default();
            match source.read(&mut batch) {
                Ok(true) => {}
                ended => break ended.map(drop),
            }
        };
        drop(ready);
        (worker.join().unwrap_or_else(|panic| resume_unwind(panic)), read)
    });
    // An error in a record comes before a read error after it.
    processed.map_err(|at: LineError| Error::in_source(&source.location(at.line), at.why))?;
    read
}
