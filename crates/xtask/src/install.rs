//! The commands of `docs/install.md`, run outside the checkout.

use crate::workspace::{Result, Workspace, run, tests};
use crate::{python, tools};

/// The releases of npm that come with the supported releases of Node.js.
const NPM: [(&str, &str); 2] = [("tools/npm-10", "npm@10.8.2"), ("tools/npm-11", "npm@11.19.1")];

/// Runs `tests/install`. `all` adds the installs that compile for minutes.
pub fn test(workspace: &Workspace, all: bool) -> Result<usize> {
    for (folder, npm) in NPM {
        tools::npm(workspace, folder, &[npm])?;
    }
    let packages = [tools::PYTEST, "pip==25.3", &format!("uv=={}", tools::UV)];
    let python = tools::venv(workspace, "tools/installers", &tools::any_python()?, &packages)?;
    // pip, uv and npm then run without a registry, and fail if they need anything else.
    run(workspace.cargo().args(["fetch", "--locked"]))?;
    run(workspace
        .command(&python)
        .args(["-m", "pip", "download", &python::pinned_maturin(workspace)?, "--dest"])
        .arg(workspace.target("tools/installers/wheels")))?;
    let mut pytest = workspace.command(python);
    pytest.args(["-m", "pytest", "--quiet", "tests/install"]);
    tests(if all { &mut pytest } else { pytest.args(["-m", "not slow"]) })
}
