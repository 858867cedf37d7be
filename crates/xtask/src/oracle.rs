//! Installs the real clients, and runs them with `tests/oracle/`.

use std::process::Command;

use serde_json::{Value, json};

use crate::clients::{Client, ClientList, Failures, Language, command_to_json};
use crate::tools::{self, MISSING};
use crate::workspace::{self, Result, Workspace, write};

/// Runs the named clients, or all; with `write`, rewrites their vectors first. With `all`, adds
/// clients that take minutes to build, and more keys.
pub fn run(workspace: &Workspace, names: &[String], all: bool, write: bool) -> Result {
    let clients = ClientList::read(workspace)?;
    let mut picked: Vec<&Client> = clients.iter().filter(|client| all || !client.slow).collect();
    if !names.is_empty() {
        picked = Vec::new();
        for name in names {
            picked.extend(clients.matching(name)?);
        }
    }
    let (mut comparison, mut failures) = prepared(workspace, &clients, &picked, all)?;
    let compared = workspace::run_visibly(comparison.args(write.then_some("--write")));
    failures.record(compared.map_err(|_| "real clients differ; see above".to_owned()));
    failures.into_result()
}

/// Runs the clients whose language is installed. Returns the number of compared answers.
pub fn test(workspace: &Workspace, all: bool) -> Result<usize> {
    let clients = ClientList::read(workspace)?;
    let picked: Vec<&Client> =
        clients.iter().filter(|it| all || clients.runs_by_default(it)).collect();
    let (mut comparison, mut failures) = prepared(workspace, &clients, &picked, all)?;
    let printed = failures.record(workspace::capture_output(&mut comparison)).unwrap_or_default();
    tools::skip_if_missing(failures.into_result())?;
    // `1234 answers of real clients, 0 differ`, once per kind of answer.
    let totals = printed.lines().filter(|line| line.ends_with(", 0 differ"));
    Ok(totals.filter_map(|line| line.split(' ').next()?.parse::<usize>().ok()).sum())
}

/// Installs the clients. Returns the programs that compare them, and the clients that could not be
/// installed.
fn prepared(
    workspace: &Workspace,
    clients: &ClientList,
    picked: &[&Client],
    all: bool,
) -> Result<(Command, Failures)> {
    // Maven takes as long as all others together, and only one at a time can use a repository.
    let (jvm, others): (Vec<&Client>, Vec<&Client>) =
        picked.iter().partition(|client| client.host == Language::Jvm);
    let (jvm, others) = std::thread::scope(|threads| {
        let jvm = threads.spawn(|| install(workspace, clients, &jvm));
        let others = install(workspace, clients, &others);
        (jvm.join(), others)
    });
    let (mut programs, mut failures) = others;
    let (of_jvm, failures_of_jvm) = jvm.map_err(|_| "installing clients for the JVM panicked")?;
    programs.extend(of_jvm);
    failures.extend(failures_of_jvm);
    let path = workspace.target_path("oracle/programs.json");
    write(&path, json!({"programs": programs}).to_string())?;
    let mut comparison = workspace.cargo();
    comparison.args(["run", "--quiet", "--package", "oracle", "--"]).arg(path);
    comparison.args(all.then_some("--all"));
    Ok((comparison, failures))
}

fn install(
    workspace: &Workspace,
    clients: &ClientList,
    picked: &[&Client],
) -> (Vec<Value>, Failures) {
    let (mut programs, mut failures) = (Vec::new(), Failures::default());
    for client in picked {
        for program in client.oracle_programs() {
            let path = format!("tests/oracle/{}/{program}", client.folder());
            let started = clients.start(workspace, client, &path);
            let started = started.map_err(|why| match why.starts_with(MISSING) {
                true => why,
                false => format!("{client}: {why}"),
            });
            programs.extend(failures.record(started).map(|command| {
                json!({
                    "package": client.package,
                    "version": client.version,
                    "program": program,
                    "start": command_to_json(&command),
                })
            }));
        }
    }
    (programs, failures)
}
