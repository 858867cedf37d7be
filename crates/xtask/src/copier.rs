//! Stages the topic copier's wheel, and runs the `copier` suite: its tests that need no broker.

use std::path::Path;

use crate::error::Result;
use crate::process::run_tests;
use crate::python::{self, COPIER};
use crate::workspace::Workspace;
use crate::{lean, tools};

/// The directory of the wheel, relative to `target/stage/`.
pub const WHEEL_DIRECTORY: &str = "copier";

/// Builds the wheel. It is installed only where a test needs it, so that the library's tests show
/// that they do not.
pub fn stage(workspace: &Workspace) -> Result {
    python::build_wheel(workspace, COPIER, &workspace.staged_path(WHEEL_DIRECTORY), &[])
}

/// Installs the staged wheels of the library and of the copier into the environment of `python`.
pub fn install_with_library(workspace: &Workspace, python: &Path) -> Result {
    python::install_wheel(workspace, python)?;
    install(workspace, python)
}

/// Tests the copier with the complete library and with the [lean] one, and returns how
/// many tests passed.
pub fn test(workspace: &Workspace) -> Result<usize> {
    let interpreter = tools::find_default_python()?;
    let create_environment =
        |name| python::create_test_environment(workspace, name, &interpreter, "kafka-python");

    let python = create_environment("tools/copier")?;
    install_with_library(workspace, &python)?;
    let passed = run_tests(&mut python::pytest_command(workspace, COPIER, &python))?;

    let python = create_environment("tools/copier-lean")?;
    lean::install_wheel(&workspace.with_published_profile(), &python)?;
    install(workspace, &python)?;
    Ok(passed + run_tests(python::pytest_command(workspace, COPIER, &python).arg("tests/lean.py"))?)
}

fn install(workspace: &Workspace, python: &Path) -> Result {
    python::install_wheel_from(workspace, &workspace.staged_path(WHEEL_DIRECTORY), python)
}
