//! The `install` suite, which runs the commands of `docs/install.md` outside the checkout.

use crate::clients::ClientList;
use crate::error::Result;
use crate::process::{run, run_tests};
use crate::virtualenv::{self, CONSTRAINTS, Requirements};
use crate::workspace::Workspace;
use crate::{npm, tools, wasm};

/// Each optional tool, with the pytest marker of the tests that need it.
const OPTIONAL_TOOLS: [(tools::Finder, &str); 6] = [
    (tools::find_cmake, "cmake"),
    (tools::find_git, "git"),
    (tools::find_go, "go"),
    (tools::find_java, "java"),
    (tools::find_make, "cmake"),
    (tools::find_pkg_config, "pkg_config"),
];

/// Runs `tests/install`, and returns how many tests passed. Without `all`, only the installation
/// commands from the README really compile the Rust code, and those for pip and npm do not
/// optimize it.
pub fn test(workspace: &Workspace, all: bool) -> Result<usize> {
    npm::install_tools(workspace, "package-managers")?;
    let kafka_python = ClientList::read(workspace)?.pip_requirement("kafka-python")?;
    let confluent_kafka = ClientList::read(workspace)?.pip_requirement("confluent-kafka")?;
    let requirements = Requirements::tool_group("installers").with([kafka_python]);
    let interpreter = tools::find_oldest_python()?;
    let python = virtualenv::create(workspace, "tools/installers", &interpreter, &requirements)?;

    // Download the dependencies now. In the tests, pip, uv and npm run without a registry,
    // and so fail if an installation needs anything else.
    run(workspace.cargo().args(["fetch", "--locked"]))?;
    run(workspace
        .command(&python)
        .args(["-m", "pip", "download", "maturin", &confluent_kafka])
        .args(["--constraint", CONSTRAINTS, "--dest"])
        .arg(workspace.target_path("tools/installers/wheels")))?;

    let mut pytest = workspace.command(python);
    let mut skipped_markers = Vec::new();
    for (tool, marker) in OPTIONAL_TOOLS {
        if tools::find_optional(tool).is_none() {
            skipped_markers.push(marker);
        }
    }
    if !all {
        skipped_markers.push("slow");
    } else if tools::find_optional(wasm::find_toolchain).is_none() {
        skipped_markers.push("wasm");
    }

    let terms: Vec<String> = skipped_markers.iter().map(|marker| format!("not {marker}")).collect();
    run_tests(pytest.args(["-m", "pytest", "--quiet", "tests/install", "-m", &terms.join(" and ")]))
}
