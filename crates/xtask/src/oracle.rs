//! `cargo xtask oracle` and the `oracle` suite, which use real Kafka clients as a test oracle.
//!
//! This module installs the clients and lists their programs in `target/oracle/programs.json`. The
//! `oracle` crate in `tests/oracle/` runs those programs, and compares their results with
//! copartition's and with the recorded results in `tests/vectors/`.

pub mod latest;

use std::process::Command;

use serde_json::{Value, json};

use crate::clients::{Client, ClientList, Language};
use crate::error::{Error, Failures, Result};
use crate::files::write;
use crate::process::{capture_output, command_to_json, run_tests, run_visibly};
use crate::tools;
use crate::workspace::Workspace;

/// Compares the clients that match `patterns`, or all clients if there are no patterns.
///
/// `all` adds more keys, and the clients that take minutes to build. `write_vectors` first rewrites
/// the clients' recorded results.
pub fn run(workspace: &Workspace, patterns: &[String], all: bool, write_vectors: bool) -> Result {
    let clients = ClientList::read(workspace)?;
    let mut selected = Vec::new();
    if patterns.is_empty() {
        selected.extend(clients.iter().filter(|client| all || !client.slow));
    }
    for pattern in patterns {
        selected.extend(clients.matching(pattern)?);
    }

    let mut failures = Failures::default();
    let mut comparison = prepare_comparison(workspace, &clients, &selected, all, &mut failures)?;
    if write_vectors {
        comparison.arg("--write");
    }
    let result = run_visibly(&mut comparison);
    failures.record(result.map_err(|_| "real clients differ; see above".into()));
    failures.into_result()
}

/// Compares the clients whose language is installed, and returns the number of compared results.
pub fn test(workspace: &Workspace, all: bool) -> Result<usize> {
    let clients = ClientList::read(workspace)?;
    let selected: Vec<&Client> =
        clients.iter().filter(|client| all || clients.runs_by_default(client)).collect();

    let mut failures = Failures::default();
    let mut comparison = prepare_comparison(workspace, &clients, &selected, all, &mut failures)?;
    let output = failures.record(capture_output(&mut comparison)).unwrap_or_default();
    tools::skip_if_missing(failures.into_result())?;
    let test_of_latest = ["test", "--package=xtask", "--test=integration", "--", "--ignored"];
    run_tests(workspace.cargo().args(test_of_latest))?;

    // Each kind of result has a summary line that starts with its count and ends like this.
    let summaries = output.lines().filter(|line| line.ends_with(", 0 differ"));
    Ok(summaries.filter_map(|line| line.split(' ').next()?.parse::<usize>().ok()).sum())
}

/// Installs the selected clients, and returns the command that runs the comparison. A client that
/// cannot be installed is omitted, and its error is added to `failures`.
fn prepare_comparison(
    workspace: &Workspace,
    clients: &ClientList,
    selected: &[&Client],
    all: bool,
    failures: &mut Failures,
) -> Result<Command> {
    // The JVM clients get one thread of their own: they take as long as all others together, and
    // only one Maven process at a time can use the repository.
    let (jvm_clients, other_clients): (Vec<&Client>, Vec<&Client>) =
        selected.iter().partition(|client| client.language == Language::Jvm);
    let mut jvm_failures = Failures::default();
    let (mut programs, jvm_programs) = std::thread::scope(|threads| {
        let jvm_thread =
            threads.spawn(|| build_programs(workspace, clients, &jvm_clients, &mut jvm_failures));
        let other_programs = build_programs(workspace, clients, &other_clients, failures);
        (other_programs, jvm_thread.join())
    });
    programs.extend(jvm_programs.map_err(|_| "installing clients for the JVM panicked")?);
    failures.extend(jvm_failures);

    let mut comparison = comparison_command(workspace, "oracle/programs.json", &programs)?;
    if all {
        comparison.arg("--all");
    }
    Ok(comparison)
}

/// Writes the entries of the programs to `target/FILE`, and returns the command that runs them.
fn comparison_command(workspace: &Workspace, file: &str, programs: &[Value]) -> Result<Command> {
    let path = workspace.target_path(file);
    write(&path, json!({"programs": programs}).to_string())?;

    let mut comparison = workspace.cargo();
    comparison.args(["run", "--quiet", "--package", "oracle", "--"]).arg(path);
    Ok(comparison)
}

/// Builds the selected clients' oracle programs, and returns their entries for `programs.json`.
fn build_programs(
    workspace: &Workspace,
    clients: &ClientList,
    selected: &[&Client],
    failures: &mut Failures,
) -> Vec<Value> {
    let mut entries = Vec::new();
    for client in selected {
        for program in client.oracle_programs() {
            let path = format!("{}/{program}", program_directory(client));
            let result = match clients.prepare_program(workspace, client, &path) {
                Err(Error::Failed(message)) => Err(Error::with_context(client, message)),
                result => result,
            };
            if let Some(command) = failures.record(result) {
                entries.push(program_entry(client, program, &command));
            }
        }
    }
    entries
}

/// Returns the directory of the client's programs, relative to the root of the checkout.
fn program_directory(client: &Client) -> String {
    format!("tests/oracle/{}", client.language_directory())
}

/// Returns the entry for `programs.json` which says that `command` starts a client's `program`.
fn program_entry(client: &Client, program: &str, command: &Command) -> Value {
    json!({
        "package": client.package,
        "version": client.version,
        "program": program,
        "start": command_to_json(command),
    })
}
