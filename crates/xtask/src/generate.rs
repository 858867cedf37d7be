//! `cargo xtask generate`: updates the committed files that are derived from other sources, and the
//! snapshots of the CLI's output.
//!
//! The files are committed so that users need no generator. Most are written by the same snapshot
//! tests that check them, which overwrite their file if `SNAPSHOTS=overwrite` is set.

use crate::error::{Failures, Result};
use crate::process::run_tests;
use crate::steps::run_step;
use crate::workspace::Workspace;
use crate::{binding_types, cli, node, notices, sbom, virtualenv};

/// A description of each group of snapshot tests, with the `cargo test` arguments that select it.
const SNAPSHOT_TESTS: [(&str, &str); 4] = [
    ("the C header, classes, and tables in the docs", "--test integration generated::"),
    ("the benchmarks' tables and charts", "--test generated"),
    ("the CLI's cases", "--test cases"),
    ("JSON results, and examples in the help", "--test command -- analysis:: help::"),
];

/// Rewrites the files that are out of date. With `check`, shows the differences and fails instead.
pub fn run(workspace: &Workspace, check: bool) -> Result {
    let snapshot_action = if check { "verify" } else { "overwrite" };
    let cargo_test = |description, arguments: &str| {
        let mut cargo = workspace.cargo();
        cargo.args(["test", "--no-fail-fast"]).args(arguments.split(' '));
        run_step(description, || run_tests(cargo.env("SNAPSHOTS", snapshot_action)))
    };

    // Stop here if the source tables are invalid, so that nothing is generated from a wrong row.
    cargo_test("the tables of clients and partitioners", "--test integration tables::")?;

    let mut failures = Failures::default();
    for (description, arguments) in SNAPSHOT_TESTS {
        failures.record(cargo_test(description, arguments));
    }
    failures.record(run_step("the license notices", || notices::generate(workspace, check)));
    failures.record(run_step("the SBOMs", || sbom::generate(workspace, check)));
    failures.record(run_step("the types of the native module for Node.js", || {
        binding_types::generate(workspace, node::native_module_options(workspace), check)
    }));
    failures.record(run_step("the CLI's output in the docs", || {
        cli::stage(workspace)?;
        let mut pytest = workspace.command(virtualenv::create_for_group(workspace, "pytest")?);
        pytest.args(["-m", "pytest", "-p", "no:cacheprovider", "tests/docs", "-k", ":console"]);
        run_tests(pytest.env("SNAPSHOTS", snapshot_action))
    }));
    failures.into_result()
}
