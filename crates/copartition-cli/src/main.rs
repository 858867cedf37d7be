//! The `copartition` executable. It sets up the process, and calls [`copartition_cli::run`].

#[cfg(wraps_malloc)]
mod mimalloc;
mod out_of_memory;

use std::io::{self, IsTerminal, Write};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::process::ExitCode;

// mimalloc replaces musl's `malloc`, which is slow with threads. That also speeds up librdkafka,
// which allocates for each record.
#[cfg(target_env = "musl")]
use libmimalloc_sys as _;

fn main() -> ExitCode {
    out_of_memory::configure_malloc();
    let stdout = io::stdout().lock();
    let has_color = stdout.is_terminal() && !is_color_disabled();
    let argv: Vec<_> = std::env::args_os().collect();

    let run = || copartition_cli::run(&argv, Box::new(stdout), has_color);
    catch_unwind(AssertUnwindSafe(run)).unwrap_or_else(|_| {
        // The panic hook has already printed the panic's message.
        let _ =
            writeln!(io::stderr(), "copartition: internal error: this is a bug, please report it");
        ExitCode::from(2)
    })
}

/// Returns whether the environment asks for output without colors.
fn is_color_disabled() -> bool {
    std::env::var("NO_COLOR").is_ok_and(|value| !value.is_empty())
        || std::env::var("TERM").is_ok_and(|value| value == "dumb")
}
