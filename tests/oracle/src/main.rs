//! Runs the real clients of `tests/clients.toml`, and compares their answers with `tests/vectors/`
//! and with copartition.
//!
//! `cargo xtask oracle` installs the clients and starts this: `oracle PROGRAMS [--all] [--write]`,
//! PROGRAMS being a file that says how each program is started. `cargo test -p oracle` checks
//! `tests/clients.toml` without a client.

#![expect(
    clippy::print_stdout,
    clippy::indexing_slicing,
    reason = "a program of tests: what it compared is what it prints, and a wrong index ends it"
)]

mod assigners;
mod clients;
mod comparison;
mod key_bytes;
#[path = "../../../crates/copartition/tests/key_bytes/form.rs"]
mod key_form;
mod partitioners;
mod programs;
mod random_keys;
mod random_values;
#[path = "../../../crates/copartition/tests/replay/mod.rs"]
mod replay;
mod scripts;
mod serializers;
#[cfg(test)]
mod tests;
mod vectors;

use std::process::ExitCode;

use workspace_hack as _;

use crate::programs::Programs;

type Result<T = ()> = std::result::Result<T, String>;

fn main() -> ExitCode {
    match run() {
        Ok(0) => ExitCode::SUCCESS,
        Ok(failures) => {
            eprintln!("oracle: {failures} comparisons failed; see above");
            ExitCode::FAILURE
        }
        Err(why) => {
            eprintln!("oracle: {why}");
            ExitCode::FAILURE
        }
    }
}

/// Returns how many comparisons failed.
fn run() -> Result<usize> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let has = |flag: &str| arguments.iter().any(|argument| argument == flag);
    let programs = arguments.first().ok_or("usage: oracle PROGRAMS [--all] [--write]")?;
    let (programs, clients) = (Programs::read(programs)?, clients::read()?);
    if has("--write") {
        partitioners::rewrite(&clients, &programs)?;
        serializers::rewrite(&clients, &programs)?;
        assigners::rewrite(&clients, &programs)?;
    }
    let times = if has("--all") { 10 } else { 1 };
    Ok(partitioners::compare(&clients, &programs, times)?
        + serializers::compare(&clients, &programs, times)?
        + assigners::compare(&clients, &programs)?)
}
