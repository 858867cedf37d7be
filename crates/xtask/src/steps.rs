//! Prints the progress of a long task: a line when a step starts, and one with its time when it ends.

use std::io::{Write, stderr};
use std::time::Instant;

use crate::workspace::Result;

/// Runs one step, and prints its start and its time.
pub fn run_step<T>(what: &str, work: impl FnOnce() -> Result<T>) -> Result<T> {
    let started = Instant::now();
    announce(what);
    let done = work();
    let outcome = if done.is_ok() { "" } else { ": FAILED" };
    let seconds = started.elapsed().as_secs_f64();
    let _ = writeln!(stderr(), "{seconds:4.0} s  {what}{outcome}");
    done
}

/// Prints that something starts. The line stays, because several steps may run at the same time.
pub fn announce(what: &str) {
    let _ = writeln!(stderr(), "   ...  {what}");
}
