//! The program `copartition`.

mod out_of_memory;

use std::io::{self, IsTerminal, Write};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::process::ExitCode;

// Replaces `malloc`, also for librdkafka, which calls it for each record. musl's own is slow with threads.
#[cfg(target_env = "musl")]
use libmimalloc_sys as _;

fn main() -> ExitCode {
    out_of_memory::limit_malloc_arenas();
    let stdout = io::stdout().lock();
    let refused = |name, is: fn(&str) -> bool| std::env::var(name).is_ok_and(|value| is(&value));
    let has_color = stdout.is_terminal()
        && !refused("NO_COLOR", |value| !value.is_empty())
        && !refused("TERM", |value| value == "dumb");
    let given: Vec<_> = std::env::args_os().collect();
    let run = || copartition_cli::run(&given, Box::new(stdout), has_color);
    catch_unwind(AssertUnwindSafe(run)).unwrap_or_else(|_| {
        // Rust's own message is before it.
        let _ = writeln!(
            io::stderr(),
            "copartition: this is a defect of copartition: please report it"
        );
        ExitCode::from(2)
    })
}
