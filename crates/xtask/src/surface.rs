//! The `surface` suite, which checks that no public name of the libraries or the CLI disappears.
//!
//! The tests in `tests/surface` compare the current names with the lists in `tests/surface/lists/`.

use crate::error::Result;
use crate::process::{run, run_tests};
use crate::workspace::Workspace;
use crate::{cli, java, npm, tools, virtualenv};

/// Runs the tests, and returns how many passed. The CLI and the C library must already be staged.
///
/// `snapshot_action` is `verify`, or `overwrite` to add new names to the lists.
pub fn test(workspace: &Workspace, snapshot_action: &str) -> Result<usize> {
    // The tests read the names of the Rust API from rustdoc's output.
    let mut doc = workspace.cargo();
    doc.args(["doc", "--no-deps", "--package", "copartition", "--package", "copartition-rdkafka"]);
    // rustdoc links nothing, so avoid compiling librdkafka.
    doc.args(cli::rdkafka_link_options(&workspace.target_triple()?, &[], &[]));
    // Use a separate directory, because the `lint` suite may be rewriting `target/doc`.
    run(doc.arg("--target-dir").arg(workspace.target_path("surface")))?;

    if tools::find_optional(tools::find_java).is_some() {
        java::stage(workspace)?;
    }
    npm::install_tools(workspace, "surface")?;

    let mut pytest = workspace.command(virtualenv::create_for_group(workspace, "surface")?);
    pytest.args(["-m", "pytest", "--quiet", "tests/surface"]);
    run_tests(pytest.env("SNAPSHOTS", snapshot_action))
}
