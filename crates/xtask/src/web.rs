//! Tests what runs as WebAssembly: the page, and the npm package without a native module.

use crate::tool_versions::ToolVersions;
use crate::workspace::{Result, Workspace, remove_directory, run_tests};
use crate::{node, npm, parity, site, tools};

/// Runs the tests of `tests/web`, and with WebAssembly the npm package's own tests and the parity.
pub fn test(workspace: &Workspace) -> Result<usize> {
    let page = workspace.target_path("page");
    remove_directory(&page)?;
    site::page(workspace, &page)?;
    let project = node::stage_wasm(workspace)?;
    let newest_node = npm::install_node(workspace, &ToolVersions::load()?.node.newest)?;
    let nodes = [
        ("Node.js (with WebAssembly)", tools::find_node()?),
        ("Node.js (the newest, with WebAssembly)", newest_node),
    ];
    let builds = nodes.map(|(name, node)| {
        let mut node = workspace.command(node);
        node.current_dir(&project);
        (name, node)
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
