//! The commands of `docs/install.md`, run outside the checkout.

use crate::clients::Clients;
use crate::workspace::{Result, Workspace, run, tests};
use crate::{python, tools, wasm};

/// The package managers for Node.js. Those of npm come with the supported releases of Node.js.
const PACKAGE_MANAGERS: [(&str, &str); 7] = [
    ("tools/bun", "bun@1.5.0"),
    ("tools/npm-10", "npm@10.8.2"),
    ("tools/npm-11", "npm@11.19.1"),
    ("tools/pnpm-10", "pnpm@10.34.10"),
    ("tools/pnpm-12", "pnpm@12.30.1"),
    ("tools/yarn-1", "yarn@1.22.22"),
    ("tools/yarn-4", "@yarnpkg/cli-dist@4.19.0"),
];

/// Each tool, and the marker of the tests that need it.
const OPTIONAL_TOOLS: [(tools::Finder, &str); 6] = [
    (tools::cmake, "cmake"),
    (tools::git, "git"),
    (tools::go_compiler, "go"),
    (tools::java, "java"),
    (tools::make, "cmake"),
    (tools::pkg_config, "pkg_config"),
];

/// Runs `tests/install`. Only the README's installs really compile, unless `all` adds the others.
pub fn test(workspace: &Workspace, all: bool) -> Result<usize> {
    for (folder, package) in PACKAGE_MANAGERS {
        tools::npm(workspace, folder, &[package])?;
    }
    let kafka_python = Clients::read(workspace)?.pinned("kafka-python")?;
    let packages = [tools::PYTEST, &kafka_python, "pip==25.3", &format!("uv=={}", tools::UV)];
    let python = tools::venv(workspace, "tools/installers", &tools::any_python()?, &packages)?;
    // pip, uv and npm then run without a registry, and fail if they need anything else.
    run(workspace.cargo().args(["fetch", "--locked"]))?;
    run(workspace
        .command(&python)
        .args(["-m", "pip", "download", &python::pinned_maturin(workspace)?, "--dest"])
        .arg(workspace.target("tools/installers/wheels")))?;
    let absent = OPTIONAL_TOOLS.into_iter().filter(|(tool, _)| tools::optional(*tool).is_none());
    let mut left_out: Vec<&str> = absent.map(|(_, marker)| marker).collect();
    let mut python = workspace.command(python);
    if !all {
        left_out.push("slow");
    } else if let Some(cargo) = tools::unless_missing(wasm::cargo(workspace))? {
        python.env("COPARTITION_WASM_CARGO", cargo.get_program());
    } else {
        left_out.push("wasm");
    }
    let chosen: Vec<String> = left_out.iter().map(|marker| format!("not {marker}")).collect();
    let pytest = ["-m", "pytest", "--quiet", "tests/install", "-m", &chosen.join(" and ")];
    tests(python.args(pytest))
}
