//! Compares copartition in every language with kafka-python: runs `tests/parity`.

use std::process::Command;

use serde_json::{Map, Value};

use crate::clients::{Clients, described};
use crate::workspace::{Result, Workspace, passed_in, transcript, write};
use crate::{go, java, tools};

/// Runs the tests, prints what they compared, and returns how many passed. CI and `all` add
/// kafka-python 2, whose partitioner also takes the largest partition count.
pub fn test(workspace: &Workspace, all: bool) -> Result<usize> {
    let hosts = hosts(workspace)?.into_iter().map(|(name, it)| (name.into(), described(&it)));
    let hosts = Value::Object(hosts.collect::<Map<_, _>>());
    write(&workspace.target("place/hosts.json"), hosts.to_string())?;
    let mut pythons = vec![workspace.stage("venv/bin/python")];
    if all || tools::is_ci() {
        let clients = Clients::read(workspace)?;
        let old = format!("kafka-python=={}", clients.newest("kafka-python@2")?.version);
        let packages = [tools::PYTEST, &old];
        pythons.push(tools::venv(workspace, "tools/parity", &tools::any_python()?, &packages)?);
    }
    let mut passed = 0;
    for python in pythons {
        let pytest = ["-m", "pytest", "--quiet", "tests/parity"];
        let printed = transcript(workspace.command(python).args(pytest))?;
        printed.lines().filter(|line| line.starts_with("parity:")).for_each(|it| println!("{it}"));
        passed += passed_in(&printed)?;
    }
    Ok(passed)
}

/// Returns the commands that start the program of each language in `tests/place/` with the staged
/// packages, and the command line.
fn hosts(workspace: &Workspace) -> Result<Vec<(&'static str, Command)>> {
    workspace.build(&["--package", "copartition", "--example", "place"])?;
    let mut python = workspace.command(workspace.stage("venv/bin/python"));
    python.arg(workspace.path("tests/place/place.py"));
    let mut node = workspace.command("node");
    node.arg(workspace.path("tests/place/place.mjs")).current_dir(workspace.stage("node"));
    let mut hosts = vec![
        ("Python", python),
        ("Node.js", node),
        ("C", workspace.command(workspace.target("place/place_c"))),
        ("Rust", workspace.command(workspace.built("examples/place"))),
        ("the command", workspace.command(workspace.stage("bin/copartition"))),
    ];
    if tools::optional(tools::java).is_some() {
        hosts.push(("Java", java::place(workspace)?));
    }
    if tools::optional(tools::go_compiler).is_some() {
        hosts.push(("Go", go::place(workspace)?));
    }
    Ok(hosts)
}
