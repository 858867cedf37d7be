//! Prints the progress of a long task to stderr: one line when a step starts, and one when it ends.

use std::io::{Write, stderr};
use std::time::Instant;

use crate::error::Result;

/// Runs `work`, and prints its description before it starts and its duration after it ends.
pub fn run_step<T>(description: &str, work: impl FnOnce() -> Result<T>) -> Result<T> {
    let started = Instant::now();
    announce(description);
    let result = work();

    let suffix = if result.is_ok() { "" } else { ": FAILED" };
    let seconds = started.elapsed().as_secs_f64();
    let _ = writeln!(stderr(), "{seconds:4.0} s  {description}{suffix}");
    result
}

/// Prints a progress line. It is not overwritten later, because steps may run concurrently.
pub fn announce(description: &str) {
    let _ = writeln!(stderr(), "   ...  {description}");
}
