//! The `parity` suite, which checks that copartition agrees with kafka-python in every language.
//!
//! The tests are in `tests/parity`. This module builds each language's
//! [place program](crate::place), and tells the tests how to start them.

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Map, Value};

use crate::clients::ClientList;
use crate::error::Result;
use crate::files::write;
use crate::place::StagedLibraries;
use crate::process::{capture_output, command_to_json, count_passed_tests};
use crate::scope::Scope;
use crate::steps::run_step;
use crate::virtualenv::{self, Requirements};
use crate::workspace::Workspace;
use crate::{go, java, tools};

/// The name by which the tests know a build of copartition, and the command that starts it.
type NamedCommand = (&'static str, Command);

/// Runs the tests, prints what they compared, and returns how many passed.
///
/// A quick run skips the CLI, Java and Go, which take minutes to build. `--full` adds
/// kafka-python 2, whose partitioner also accepts the largest partition count.
pub fn test(workspace: &Workspace, scope: Scope) -> Result<usize> {
    let filter = if scope == Scope::Quick { "not command" } else { "" };
    let command_list = write_command_list(workspace, "hosts", build_programs(workspace, scope)?)?;
    let mut passed = run_pytest(workspace, &command_list, "kafka-python", filter)?;
    if scope >= Scope::Full {
        passed += run_pytest(workspace, &command_list, "kafka-python@2", filter)?;
    }
    Ok(passed)
}

/// Runs the parity tests of every API entry point on the special builds of another suite, and
/// returns how many passed.
///
/// Each build's name starts with `Python` or `Node.js`, and its command starts an interpreter that
/// can import the build.
pub fn test_builds(
    workspace: &Workspace,
    suite: &str,
    builds: impl IntoIterator<Item = NamedCommand>,
) -> Result<usize> {
    let command_list = write_command_list(workspace, suite, builds)?;
    run_pytest(workspace, &command_list, "kafka-python", "test_ways")
}

/// Writes `target/place/NAME.json` for `tests/parity/languages.py`, and returns its path.
fn write_command_list(
    workspace: &Workspace,
    name: &str,
    commands: impl IntoIterator<Item = NamedCommand>,
) -> Result<PathBuf> {
    let entries: Map<String, Value> = commands
        .into_iter()
        .map(|(language, command)| (language.into(), command_to_json(&command)))
        .collect();
    let path = workspace.target_path(&format!("place/{name}.json"));
    write(&path, Value::Object(entries).to_string())?;
    Ok(path)
}

/// Runs the tests that match pytest's `-k FILTER`, against a release line of kafka-python.
fn run_pytest(
    workspace: &Workspace,
    command_list: &Path,
    release: &str,
    filter: &str,
) -> Result<usize> {
    let kafka_python = ClientList::read(workspace)?.pip_requirement(release)?;
    let requirements = Requirements::tool_group("pytest").with([kafka_python]).wheels_only();
    let directory = format!("tools/parity-{release}");
    let python =
        virtualenv::create(workspace, &directory, &tools::find_default_python()?, &requirements)?;

    let mut pytest = workspace.command(python);
    pytest.args(["-m", "pytest", "--quiet", "tests/parity", "-k", filter]);
    let output = capture_output(pytest.env("COPARTITION_HOSTS", command_list))?;
    for summary in output.lines().filter(|line| line.starts_with("parity:")) {
        println!("{summary}");
    }
    count_passed_tests(&output)
}

/// Builds the place programs that staging has not built. Returns the commands for all of them, and
/// for the CLI.
fn build_programs(workspace: &Workspace, scope: Scope) -> Result<Vec<NamedCommand>> {
    let example = ["--package", "copartition", "--example", "place"];
    run_step("building the Rust library", || workspace.build(&example))?;

    let mut commands = Vec::from(StagedLibraries::complete(workspace).place_programs(workspace));
    commands.push(("Rust", workspace.command(workspace.artifact_path("examples/place"))));
    commands.push(("the command", workspace.command(workspace.staged_path("bin/copartition"))));
    if scope == Scope::Quick {
        return Ok(commands);
    }

    if tools::find_optional(tools::find_java).is_some() {
        let command = run_step("building the jar", || java::build_place_program(workspace))?;
        commands.push(("Java", command));
    }
    if tools::find_optional(tools::find_go).is_some() {
        let command = run_step("building the Go module", || go::build_place_program(workspace))?;
        commands.push(("Go", command));
    }
    Ok(commands)
}
