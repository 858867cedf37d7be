//! Runs the real clients of `tests/clients.toml`, and compares their answers with `tests/vectors/`
//! and with copartition.
//!
//! `cargo xtask oracle` installs the clients and starts this: `oracle PROGRAMS [OPTIONS]`,
//! PROGRAMS being a file that says how each program is started. With `--release=VERSION`, those
//! programs run that version in the place of the listed one. The exit status is 2 if an answer
//! differs, and 1 after any other failure.
//!
//! `cargo test -p oracle` checks `tests/clients.toml` without a client.

#![expect(
    clippy::print_stdout,
    clippy::indexing_slicing,
    reason = "a program of tests: what it compared is what it prints, and a wrong index ends it"
)]

mod assigners;
mod client_list;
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

use crate::comparison::Outcome;
use crate::programs::Programs;

type Result<T = ()> = std::result::Result<T, String>;

fn main() -> ExitCode {
    let outcome = run().unwrap_or_else(|why| {
        eprintln!("oracle: {why}");
        Outcome::Failed
    });
    ExitCode::from(outcome as u8)
}

fn run() -> Result<Outcome> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let has = |flag: &str| arguments.iter().any(|argument| argument == flag);
    let programs =
        arguments.first().ok_or("usage: oracle PROGRAMS [--all] [--write | --release=VERSION]")?;
    let (programs, mut clients) = (Programs::read(programs)?, clients::read()?);
    let release = arguments.iter().find_map(|argument| argument.strip_prefix("--release="));
    for client in &mut clients {
        client.release = release.map(Into::into);
    }
    if has("--write") {
        partitioners::rewrite(&clients, &programs)?;
        serializers::rewrite(&clients, &programs)?;
        assigners::rewrite(&clients, &programs)?;
    }
    let times = if has("--all") { 10 } else { 1 };
    Ok(partitioners::compare(&clients, &programs, times)?
        .max(serializers::compare(&clients, &programs, times)?)
        .max(assigners::compare(&clients, &programs)?))
}
