//! Compares copartition in every language with kafka-python: runs `tests/parity`.

use std::process::Command;

use serde_json::{Map, Value};

use crate::clients::{Clients, described};
use crate::place::Libraries;
use crate::scope::Scope;
use crate::steps::step;
use crate::workspace::{Result, Workspace, passed_in, transcript, write};
use crate::{go, java, lean, tools};

/// Runs the tests, prints what they compared, and returns how many passed. `--full` adds
/// kafka-python 2, whose partitioner also takes the largest partition count.
///
/// A quick run compares only the libraries without the analysis, because the rest takes minutes to build.
pub fn test(workspace: &Workspace, scope: Scope) -> Result<usize> {
    let (libraries, chosen) = match scope {
        Scope::Quick => (lean::stage(workspace)?, "not command"),
        _ => (Libraries::whole(workspace), ""),
    };
    let hosts = hosts(workspace, &libraries, scope)?
        .into_iter()
        .map(|(name, it)| (name.into(), described(&it)));
    let hosts = Value::Object(hosts.collect::<Map<_, _>>());
    write(&workspace.target("place/hosts.json"), hosts.to_string())?;
    let mut pythons = vec![libraries.python];
    if scope >= Scope::Full {
        let clients = Clients::read(workspace)?;
        let old = format!("kafka-python=={}", clients.newest("kafka-python@2")?.version);
        let packages = [tools::PYTEST, &old];
        pythons.push(tools::venv(workspace, "tools/parity", &tools::any_python()?, &packages)?);
    }
    let mut passed = 0;
    for python in pythons {
        let pytest = ["-m", "pytest", "--quiet", "tests/parity", "-k", chosen];
        let printed = transcript(workspace.command(python).args(pytest))?;
        printed.lines().filter(|line| line.starts_with("parity:")).for_each(|it| println!("{it}"));
        passed += passed_in(&printed)?;
    }
    Ok(passed)
}

/// Returns the commands that start the program of each language in `tests/place/` with the staged
/// packages, and the command line.
fn hosts(
    workspace: &Workspace,
    libraries: &Libraries,
    scope: Scope,
) -> Result<Vec<(&'static str, Command)>> {
    let example = ["--package", "copartition", "--example", "place"];
    step("building the Rust library", || workspace.build(&example))?;
    let mut hosts = Vec::from(libraries.programs(workspace));
    hosts.push(("Rust", workspace.command(workspace.built("examples/place"))));
    hosts.push(("the command", workspace.command(workspace.stage("bin/copartition"))));
    if scope == Scope::Quick {
        return Ok(hosts);
    }
    if tools::optional(tools::java).is_some() {
        hosts.push(("Java", step("building the jar", || java::place(workspace))?));
    }
    if tools::optional(tools::go_compiler).is_some() {
        hosts.push(("Go", step("building the Go module", || go::place(workspace))?));
    }
    Ok(hosts)
}
