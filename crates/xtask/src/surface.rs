//! The public surface of every host, which may only grow.

use crate::workspace::{Result, Workspace, run, run_tests};
use crate::{cli, java, npm, tools, virtualenv};

/// Runs `tests/surface` on the staged command, C library and jar. With the `action` `overwrite`, it adds
/// what is new to the lists.
pub fn test(workspace: &Workspace, action: &str) -> Result<usize> {
    let mut doc = workspace.cargo();
    doc.args(["doc", "--no-deps", "--package", "copartition", "--package", "copartition-rdkafka"]);
    // Documentation needs no librdkafka. The suite `lint` rewrites `target/doc` at the same time.
    doc.args(cli::linked(&workspace.target_triple()?, &[], &[]));
    run(doc.arg("--target-dir").arg(workspace.target_path("surface")))?;
    if tools::find_optional(tools::find_java).is_some() {
        java::stage(workspace)?;
    }
    npm::install_tools(workspace, "surface")?;
    let python = virtualenv::with_tools(workspace, "surface")?;
    let mut pytest = workspace.command(python);
    run_tests(pytest.args(["-m", "pytest", "--quiet", "tests/surface"]).env("SNAPSHOTS", action))
}
