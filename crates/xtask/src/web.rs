//! The `web` suite, which tests everything that runs as WebAssembly in JavaScript: the site with
//! its interactive page, and the npm package without its native module.

use crate::error::Result;
use crate::process::run_tests;
use crate::workspace::Workspace;
use crate::{node, npm, parity, site, tools};

/// Runs the parity tests, `tests/web` and the npm package's own tests on the WebAssembly builds.
/// Returns how many tests passed.
pub fn test(workspace: &Workspace) -> Result<usize> {
    site::build(workspace)?;
    let project = node::stage_wasm(workspace)?;

    let mut fallback = workspace.command(tools::find_node()?);
    fallback.current_dir(&project);
    let builds = [("Node.js (with WebAssembly)", fallback)];
    let mut passed = parity::test_builds(workspace, "web", builds)?;

    passed += run_tests(
        workspace
            .command(tools::find_node()?)
            .args(["--test", "--test-reporter=spec"])
            .args(["tests/web/page.test.mjs", "tests/web/package.test.mjs"])
            .env("COPARTITION", workspace.staged_path("bin/copartition"))
            .env("SITE", workspace.target_path("site"))
            .env("PROJECT", &project)
            .env("TOOLS", npm::install_tools(workspace, "web")?),
    )?;
    Ok(passed + node::test_wasm(workspace, &project)?)
}
