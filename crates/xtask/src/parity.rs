//! Compares copartition in every language with kafka-python: runs `tests/parity`.

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Map, Value};

use crate::clients::{ClientList, command_to_json};
use crate::place::Libraries;
use crate::scope::Scope;
use crate::steps::run_step;
use crate::virtualenv::{self, Requirements};
use crate::workspace::{Result, Workspace, capture_output, count_passed_tests, write};
use crate::{go, java, tools};

/// Runs the tests, prints what they compared, and returns how many passed. `--full` adds
/// kafka-python 2, whose partitioner also takes the largest partition count.
///
/// A quick run leaves out the CLI, Java and Go, which take minutes to build.
pub fn test(workspace: &Workspace, scope: Scope) -> Result<usize> {
    let chosen = if scope == Scope::Quick { "not command" } else { "" };
    let hosts = write_hosts(workspace, "hosts", hosts(workspace, scope)?)?;
    let mut passed = compare(workspace, &hosts, "kafka-python", chosen)?;
    if scope >= Scope::Full {
        passed += compare(workspace, &hosts, "kafka-python@2", chosen)?;
    }
    Ok(passed)
}

/// Sends the keys through other builds, for another suite. Each has a name that starts with Python or
/// Node.js, and the command that starts this language with the build.
pub fn test_builds(
    workspace: &Workspace,
    suite: &str,
    builds: impl IntoIterator<Item = (&'static str, Command)>,
) -> Result<usize> {
    compare(workspace, &write_hosts(workspace, suite, builds)?, "kafka-python", "test_ways")
}

/// Writes the list that `tests/parity/languages.py` reads, and returns its path.
fn write_hosts(
    workspace: &Workspace,
    name: &str,
    hosts: impl IntoIterator<Item = (&'static str, Command)>,
) -> Result<PathBuf> {
    let hosts = hosts.into_iter().map(|(name, command)| (name.into(), command_to_json(&command)));
    let file = workspace.target_path(&format!("place/{name}.json"));
    write(&file, Value::Object(hosts.collect::<Map<_, _>>()).to_string()).map(|()| file)
}

/// Runs the tests whose names match `chosen`, with a release of kafka-python.
fn compare(workspace: &Workspace, hosts: &Path, release: &str, chosen: &str) -> Result<usize> {
    let kafka_python = ClientList::read(workspace)?.pip_requirement(release)?;
    let requirements = Requirements::tool_group("pytest").with([kafka_python]).wheels_only();
    let directory = format!("tools/parity-{release}");
    let python =
        virtualenv::create(workspace, &directory, &tools::find_default_python()?, &requirements)?;

    let mut python = workspace.command(python);
    python.args(["-m", "pytest", "--quiet", "tests/parity", "-k", chosen]);
    let printed = capture_output(python.env("COPARTITION_HOSTS", hosts))?;
    printed.lines().filter(|line| line.starts_with("parity:")).for_each(|it| println!("{it}"));
    count_passed_tests(&printed)
}

/// Returns the commands that start the program of each language in `tests/place/` with the staged
/// packages, and the command line.
fn hosts(workspace: &Workspace, scope: Scope) -> Result<Vec<(&'static str, Command)>> {
    let example = ["--package", "copartition", "--example", "place"];
    run_step("building the Rust library", || workspace.build(&example))?;
    let mut hosts = Vec::from(Libraries::whole(workspace).programs(workspace));
    hosts.push(("Rust", workspace.command(workspace.artifact_path("examples/place"))));
    hosts.push(("the command", workspace.command(workspace.staged_path("bin/copartition"))));
    if scope == Scope::Quick {
        return Ok(hosts);
    }
    if tools::find_optional(tools::find_java).is_some() {
        hosts.push(("Java", run_step("building the jar", || java::place(workspace))?));
    }
    if tools::find_optional(tools::find_go).is_some() {
        hosts.push(("Go", run_step("building the Go module", || go::place(workspace))?));
    }
    Ok(hosts)
}
