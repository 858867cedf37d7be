//! The column tools: tests the staged wheel with Polars, DuckDB, pandas, Spark and others.

use std::path::{Path, PathBuf};

use crate::python::install_wheel;
use crate::workspace::{Result, Workspace, run_tests};
use crate::{parity, tools, virtualenv};

/// The dependency groups with the oldest supported releases, and the test file of each.
const OLDEST: [(&str, &str); 2] =
    [("oldest-duckdb", "test_duckdb.py"), ("oldest-polars", "test_polars.py")];

/// Runs the tests of each tool's module, and the recipes of `docs/columns/`, with the staged wheel.
/// `all` adds Spark and the oldest releases.
pub fn test(workspace: &Workspace, all: bool) -> Result<usize> {
    let mut passed = test_with(workspace, &python(workspace)?, "python/tests/columns/tools")?;
    let with_columns = workspace.command(python(workspace)?);
    passed += parity::test_builds(workspace, "columns", [("Python (in columns)", with_columns)])?;
    if !all {
        return Ok(passed);
    }

    for (group, tests) in OLDEST {
        let python = environment(workspace, group)?;
        passed += test_with(workspace, &python, &format!("python/tests/columns/tools/{tests}"))?;
    }
    if tools::find_optional(tools::find_java).is_some() {
        passed += test_with(workspace, &spark(workspace)?, "python/tests/columns/spark")?;
    }
    Ok(passed)
}

/// An environment with every tool but Spark, and the staged wheel.
pub fn python(workspace: &Workspace) -> Result<PathBuf> {
    environment(workspace, "columns")
}

/// An environment with PySpark, which needs Java, and the staged wheel.
pub fn spark(workspace: &Workspace) -> Result<PathBuf> {
    environment(workspace, "spark")
}

fn environment(workspace: &Workspace, group: &str) -> Result<PathBuf> {
    let python = virtualenv::with_tools(workspace, group)?;
    install_wheel(workspace, &python)?;
    Ok(python)
}

fn test_with(workspace: &Workspace, python: &Path, folder: &str) -> Result<usize> {
    let mut command = workspace.command(python);
    command.args(["-P", "-m", "pytest", "--quiet", "-c", "python/pyproject.toml", folder]);
    run_tests(command.env("JDK_JAVA_OPTIONS", tools::FAST_START_JVM_OPTIONS.join(" ")))
}
