//! Tests what runs as WebAssembly: the page, and the npm package without a native module.

use crate::scope::Scope;
use crate::workspace::{Result, Workspace, remove, tests};
use crate::{node, parity, site, tools};

/// A browser without a window, the rules for accessibility, bundlers, and other hosts for JavaScript.
const TOOLS: [&str; 7] = [
    "axe-core@4.14.1",
    "bun@1.5.0",
    "deno@2.9.6",
    "esbuild@0.28.2",
    "playwright-core@1.66.1",
    "vite@8.4.5",
    "workerd@1.20261211.1",
];

/// Runs the tests of `tests/web`, and with WebAssembly the npm package's own tests and the parity.
pub fn test(workspace: &Workspace, scope: Scope) -> Result<usize> {
    let page = workspace.target("page");
    remove(&page)?;
    site::page(workspace, &page)?;
    let project = node::stage_wasm(workspace)?;
    let nodes = [
        ("Node.js (with WebAssembly)", tools::node()?),
        ("Node.js (the newest, with WebAssembly)", tools::released_node(workspace, node::NEWEST)?),
    ];
    let builds = nodes.map(|(name, node)| {
        let mut node = workspace.command(node);
        node.current_dir(&project);
        (name, node)
    });
    let mut passed = parity::test_builds(workspace, "web", builds)?;
    passed += tests(
        workspace
            .command(tools::node()?)
            .args(["--test", "--test-reporter=spec"])
            .args(["tests/web/page.test.mjs", "tests/web/package.test.mjs"])
            .env("COPARTITION", workspace.stage("bin/copartition"))
            .env("PAGE", page)
            .env("PROJECT", &project)
            .env("TOOLS", tools::npm(workspace, "tools/web", &TOOLS)?),
    )?;
    Ok(passed + node::test_wasm(workspace, &project, scope)?)
}
