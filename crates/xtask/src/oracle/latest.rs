//! `cargo xtask oracle --latest`, which checks that the clients' newest releases still give the
//! answers of the versions in `tests/clients.toml`.

use std::fmt;
use std::path::Path;

use super::{comparison_command, program_directory, program_entry};
use crate::clients::{Client, ClientList, Language};
use crate::error::{Error, Result};
use crate::files::{read, remove_directory, write};
use crate::process::{capture_stdout, run as run_quietly};
use crate::steps::announce;
use crate::workspace::Workspace;
use crate::{go, tools};

/// The exit status of the crate `oracle` if an answer differs.
const DIFFERENT_STATUS: i32 = 2;

/// The result for one release.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Verdict {
    Same,
    Different,
    NotRun,
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Same => "same partitions",
            Self::Different => "**different partitions**",
            Self::NotRun => "could not be installed or run",
        })
    }
}

/// Compares the current clients that match `patterns`, or all of them, and prints a Markdown table.
pub fn run(workspace: &Workspace, patterns: &[String]) -> Result {
    let clients = ClientList::read(workspace)?;
    let mut selected = Vec::new();
    if patterns.is_empty() {
        selected.extend(clients.iter().filter(|client| clients.is_current(client)));
    }
    for pattern in patterns {
        let mut matches = clients.matching(pattern)?;
        matches.retain(|client| clients.is_current(client));
        if matches.is_empty() {
            return Err(format!("--latest runs only current clients, and {pattern} is none").into());
        }
        selected.extend(matches);
    }

    let mut table =
        String::from("| client | host | tested | newest | result |\n|---|---|---|---|---|");
    let mut all_same = true;
    for client in selected {
        let newest = client.find_newest_release(workspace);
        let version = newest.as_ref().map_or("unknown", |newest| &newest.version).to_owned();
        announce(&format!("{client}: the newest release is {version}"));
        let verdict = newest
            .and_then(|newest| compare(workspace, &clients, client, &newest))
            .unwrap_or_else(|error| {
                eprintln!("{error}");
                Verdict::NotRun
            });
        all_same &= verdict == Verdict::Same;
        let (package, host, tested) =
            (&client.package, client.language_directory(), &client.version);
        table += &format!("\n| {package} | {host} | {tested} | {version} | {verdict} |");
    }

    println!("{table}");
    if !all_same {
        return Err("a newest release differs or did not run: see tests/README.md".into());
    }
    Ok(())
}

/// Runs the programs of the `tested` version with the `newest` one.
fn compare(
    workspace: &Workspace,
    clients: &ClientList,
    tested: &Client,
    newest: &Client,
) -> Result<Verdict> {
    let mut entries = Vec::new();
    for program in tested.oracle_programs() {
        let path = match tested.language {
            Language::Go | Language::Rust if newest.version != tested.version => {
                copy_and_upgrade(workspace, tested, newest, program)?
            }
            _ => format!("{}/{program}", program_directory(tested)),
        };
        let command = clients.prepare_program(workspace, newest, &path)?;
        entries.push(program_entry(tested, program, &command));
    }

    let status = comparison_command(workspace, "oracle/latest/programs.json", &entries)?
        .arg(format!("--release={}", newest.version))
        .status()
        .map_err(|error| Error::with_context("cargo run", error))?;
    Ok(match status.code() {
        Some(0) => Verdict::Same,
        Some(DIFFERENT_STATUS) => Verdict::Different,
        _ => Verdict::NotRun,
    })
}

/// Copies the programs of a language whose manifests pin the client into `target/`, and upgrades the
/// client there. Returns the path of the copy of `program`.
fn copy_and_upgrade(
    workspace: &Workspace,
    tested: &Client,
    newest: &Client,
    program: &str,
) -> Result<String> {
    let sources = workspace.path(&program_directory(tested));
    let directory = format!("target/oracle/latest/{}", tested.language_directory());
    let copies = workspace.path(&directory);
    remove_directory(&copies)?;

    let mut git = workspace.command(tools::find_git()?);
    for file in capture_stdout(git.current_dir(&sources).arg("ls-files"))?.lines() {
        let mut text = read(&sources.join(file))?;
        // A program in Rust names the version in its manifest, and also in its code.
        if tested.language == Language::Rust && !file.ends_with("Cargo.lock") {
            for quote in ["\"", "\"="] {
                let [old, new] = [tested, newest].map(|it| format!("{quote}{}\"", it.version));
                text = text.replace(&old, &new);
            }
        }
        write(&copies.join(file), text)?;
    }

    update_lock_file(workspace, newest, &copies.join(program))?;
    Ok(format!("{directory}/{program}"))
}

/// Lets Go or cargo resolve the dependencies of `program` with the `newest` release.
fn update_lock_file(workspace: &Workspace, newest: &Client, program: &Path) -> Result {
    if newest.language == Language::Go {
        let module = format!("{}@v{}", newest.package, newest.version);
        return run_quietly(
            go::command(workspace)?.current_dir(program).args(["get", &module, "."]),
        );
    }
    let manifest = program.with_file_name("Cargo.toml");
    run_quietly(workspace.cargo().args(["update", "--workspace", "--manifest-path"]).arg(manifest))
}
