//! The commands of `docs/install.md`, run outside the checkout.

use crate::clients::ClientList;
use crate::virtualenv::{self, CONSTRAINTS, Requirements};
use crate::workspace::{Result, Workspace, run, run_tests};
use crate::{npm, tools, wasm};

/// Each tool, and the marker of the tests that need it.
const OPTIONAL_TOOLS: [(tools::Finder, &str); 6] = [
    (tools::cmake, "cmake"),
    (tools::git, "git"),
    (tools::find_go, "go"),
    (tools::find_java, "java"),
    (tools::make, "cmake"),
    (tools::pkg_config, "pkg_config"),
];

/// Runs `tests/install`. Only the README's installs really compile, unless `all` adds the others.
pub fn test(workspace: &Workspace, all: bool) -> Result<usize> {
    npm::install_tools(workspace, "package-managers")?;
    let kafka_python = ClientList::read(workspace)?.pip_requirement("kafka-python")?;
    let requirements = Requirements::tool_group("installers").with([kafka_python]);
    let python = virtualenv::create(
        workspace,
        "tools/installers",
        &tools::find_oldest_python()?,
        &requirements,
    )?;
    // pip, uv and npm then run without a registry, and fail if they need anything else.
    run(workspace.cargo().args(["fetch", "--locked"]))?;
    run(workspace
        .command(&python)
        .args(["-m", "pip", "download", "maturin", "--constraint", CONSTRAINTS, "--dest"])
        .arg(workspace.target_path("tools/installers/wheels")))?;
    let absent =
        OPTIONAL_TOOLS.into_iter().filter(|(tool, _)| tools::find_optional(*tool).is_none());
    let mut left_out: Vec<&str> = absent.map(|(_, marker)| marker).collect();
    let mut python = workspace.command(python);
    if !all {
        left_out.push("slow");
    } else if let Some(cargo) = tools::skip_if_missing(wasm::cargo(workspace))? {
        python.env("COPARTITION_WASM_CARGO", cargo.get_program());
    } else {
        left_out.push("wasm");
    }
    let chosen: Vec<String> = left_out.iter().map(|marker| format!("not {marker}")).collect();
    let pytest = ["-m", "pytest", "--quiet", "tests/install", "-m", &chosen.join(" and ")];
    run_tests(python.args(pytest))
}
