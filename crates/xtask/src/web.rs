//! The `web` suite, which tests the site with its interactive page, and the npm package in browsers
//! and in runtimes other than Node.js.

use crate::error::Result;
use crate::process::run_tests;
use crate::workspace::Workspace;
use crate::{node, npm, site, tools};

/// Runs `tests/web`, and returns how many tests passed.
pub fn test(workspace: &Workspace) -> Result<usize> {
    site::build(workspace)?;
    let project = node::stage_wasm(workspace)?;

    run_tests(
        workspace
            .command(tools::find_node()?)
            .args(["--test", "--test-reporter=spec"])
            .args(["tests/web/page.test.mjs", "tests/web/package.test.mjs"])
            .env("COPARTITION", workspace.staged_path("bin/copartition"))
            .env("SITE", workspace.target_path("site"))
            .env("PROJECT", &project)
            .env("TOOLS", npm::install_tools(workspace, "web")?),
    )
}
