//! The `copartition` executable. It sets up the process, and calls [`copartition_cli::run`].

#[cfg(wraps_malloc)]
mod mimalloc;
mod out_of_memory;

use std::backtrace::{Backtrace, BacktraceStatus};
use std::io::{self, IsTerminal, Write};
use std::panic::{self, AssertUnwindSafe, catch_unwind};
use std::process::ExitCode;
use std::sync::OnceLock;

// mimalloc replaces musl's `malloc`, which is slow with threads. That also speeds up librdkafka,
// which allocates for each record.
#[cfg(target_env = "musl")]
use libmimalloc_sys as _;

/// The description of the first panic. It is printed only if nothing handles the panic: the Parquet
/// crate panics on some damaged files, for which its reader has a proper error.
static FIRST_PANIC: OnceLock<String> = OnceLock::new();

fn main() -> ExitCode {
    panic::set_hook(Box::new(|info| {
        FIRST_PANIC.get_or_init(|| match Backtrace::capture() {
            trace if trace.status() == BacktraceStatus::Captured => format!("{info}\n{trace}"),
            _ => info.to_string(),
        });
    }));
    out_of_memory::configure_malloc();
    let stdout = io::stdout().lock();
    let has_color = stdout.is_terminal() && !is_color_disabled();
    let argv: Vec<_> = std::env::args_os().collect();

    let run = || copartition_cli::run(&argv, Box::new(stdout), has_color);
    catch_unwind(AssertUnwindSafe(run)).unwrap_or_else(|_| {
        let panic = FIRST_PANIC.get().map_or("", String::as_str);
        let _ = writeln!(
            io::stderr(),
            "{panic}\ncopartition: internal error: this is a bug, please report it"
        );
        ExitCode::from(2)
    })
}

/// Returns whether the environment asks for output without colors.
fn is_color_disabled() -> bool {
    std::env::var("NO_COLOR").is_ok_and(|value| !value.is_empty())
        || std::env::var("TERM").is_ok_and(|value| value == "dumb")
}
