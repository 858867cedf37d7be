//! The derived files and the recorded outputs. They are committed, so that users need no generator.
//! Tests check that they are up to date.

use crate::clients::Failures;
use crate::steps::step;
use crate::workspace::{Result, Workspace, tests};
use crate::{binding_types, c, cli, notices, surface, virtualenv};

/// Each step, with its arguments for `cargo test`.
const STEPS: [(&str, &str); 4] = [
    ("the C header, classes, and tables in the docs", "--test integration generated::"),
    ("the benchmarks' tables and charts", "--test generated"),
    ("the command's cases", "--test cases"),
    ("JSON answers, and examples in the help", "--test command -- analysis:: help::"),
];

/// Writes the files that are not current; with `check`, shows how they differ and fails.
pub fn run(workspace: &Workspace, check: bool) -> Result {
    let action = if check { "verify" } else { "overwrite" };
    let test = |what, arguments: &str| {
        let mut cargo = workspace.cargo();
        cargo.args(["test", "--no-fail-fast"]).args(arguments.split(' '));
        step(what, || tests(cargo.env("SNAPSHOTS", action)))
    };
    // Nothing is written from a table with a wrong row.
    test("the tables of clients and partitioners", "--test integration tables::")?;
    let mut failures = Failures::default();
    for (what, arguments) in STEPS {
        failures.unless(test(what, arguments));
    }
    failures.unless(step("the license notices", || notices::generate(workspace, check)));
    failures.unless(step("the types of the native module for Node.js", || {
        binding_types::generate(workspace, check)
    }));
    failures.unless(step("the command's outputs in the docs", || {
        cli::stage(workspace)?;
        let python = virtualenv::with_tools(workspace, "pytest")?;
        let mut pytest = workspace.command(python);
        pytest.args(["-m", "pytest", "-p", "no:cacheprovider", "tests/docs", "-k", ":console"]);
        tests(pytest.env("SNAPSHOTS", action))
    }));
    failures.unless(step("the lists of public names, which only grow", || {
        c::stage(workspace)?;
        surface::test(workspace, action)
    }));
    failures.none()
}
