//! The `web` suite, which tests everything that runs as WebAssembly in JavaScript: the site's
//! interactive page, and the npm package without its native module.

use crate::error::Result;
use crate::files::remove_directory;
use crate::process::run_tests;
use crate::tool_versions::ToolVersions;
use crate::workspace::Workspace;
use crate::{node, npm, parity, site, tools};

/// Runs the parity tests, `tests/web` and the npm package's own tests on the WebAssembly builds.
/// Returns how many tests passed.
pub fn test(workspace: &Workspace) -> Result<usize> {
    let page = workspace.target_path("page");
    remove_directory(&page)?;
    site::build_interactive_page(workspace, &page)?;
    let project = node::stage_wasm(workspace)?;

    let newest_node = npm::install_node(workspace, &ToolVersions::load()?.node.newest)?;
    let runtimes = [
        ("Node.js (with WebAssembly)", tools::find_node()?),
        ("Node.js (the newest, with WebAssembly)", newest_node),
    ];
    let builds = runtimes.map(|(name, executable)| {
        let mut command = workspace.command(executable);
        command.current_dir(&project);
        (name, command)
    });
    let mut passed = parity::test_builds(workspace, "web", builds)?;

    passed += run_tests(
        workspace
            .command(tools::find_node()?)
            .args(["--test", "--test-reporter=spec"])
            .args(["tests/web/page.test.mjs", "tests/web/package.test.mjs"])
            .env("COPARTITION", workspace.staged_path("bin/copartition"))
            .env("PAGE", page)
            .env("PROJECT", &project)
            .env("TOOLS", npm::install_tools(workspace, "web")?),
    )?;
    Ok(passed + node::test_wasm(workspace, &project)?)
}
