//! The derived files and the recorded outputs. They are committed, so that users need no generator.
//! Tests check that they are up to date.

use crate::clients::Failures;
use crate::steps::run_step;
use crate::workspace::{Result, Workspace, run_tests};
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
        run_step(what, || run_tests(cargo.env("SNAPSHOTS", action)))
    };
    // Nothing is written from a table with a wrong row.
    test("the tables of clients and partitioners", "--test integration tables::")?;
    let mut failures = Failures::default();
    for (what, arguments) in STEPS {
        failures.record(test(what, arguments));
    }
    failures.record(run_step("the license notices", || notices::generate(workspace, check)));
    failures.record(run_step("the types of the native module for Node.js", || {
        binding_types::generate(workspace, check)
    }));
    failures.record(run_step("the command's outputs in the docs", || {
        cli::stage(workspace)?;
        let python = virtualenv::with_tools(workspace, "pytest")?;
        let mut pytest = workspace.command(python);
        pytest.args(["-m", "pytest", "-p", "no:cacheprovider", "tests/docs", "-k", ":console"]);
        run_tests(pytest.env("SNAPSHOTS", action))
    }));
    failures.record(run_step("the lists of public names, which only grow", || {
        c::stage(workspace)?;
        surface::test(workspace, action)
    }));
    failures.into_result()
}
