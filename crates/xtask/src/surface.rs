//! The public surface of every host, which may only grow.

use crate::workspace::{Result, Workspace, run, tests};
use crate::{cli, java, tools};

const GRIFFE: &str = "griffelib==2.4.1";

/// Later releases have no interface for programs that read types.
const TYPESCRIPT: &str = "typescript@5.9.3";

/// Runs `tests/surface` on the staged command, C library and jar. With the `action` `overwrite`, it adds
/// what is new to the lists.
pub fn test(workspace: &Workspace, action: &str) -> Result<usize> {
    let mut doc = workspace.cargo();
    doc.args(["doc", "--no-deps", "--package", "copartition", "--package", "copartition-rdkafka"]);
    // Documentation needs no librdkafka. The suite `lint` rewrites `target/doc` at the same time.
    doc.args(cli::linked(&workspace.platform()?, &[], &[]));
    run(doc.arg("--target-dir").arg(workspace.target("surface")))?;
    if tools::optional(tools::java).is_some() {
        java::stage(workspace)?;
    }
    tools::npm(workspace, "tools/surface-node", &[TYPESCRIPT])?;
    let packages = [tools::PYTEST, GRIFFE];
    let python = tools::venv(workspace, "tools/surface", &tools::any_python()?, &packages)?;
    let mut pytest = workspace.command(python);
    tests(pytest.args(["-m", "pytest", "--quiet", "tests/surface"]).env("SNAPSHOTS", action))
}
