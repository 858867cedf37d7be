//! The `columns` suite, which tests the staged wheel with dataframe libraries and query engines:
//! Polars, DuckDB, pandas, Spark and others.

use std::path::{Path, PathBuf};

use crate::error::Result;
use crate::process::run_tests;
use crate::python::install_wheel;
use crate::workspace::Workspace;
use crate::{parity, tools, virtualenv};

/// The dependency groups with the oldest supported releases, and the test file of each.
const OLDEST_RELEASES: [(&str, &str); 2] =
    [("oldest-duckdb", "test_duckdb.py"), ("oldest-polars", "test_polars.py")];

/// Tests our module for each library and the recipes in `docs/columns/`, and returns how many tests
/// passed. `all` adds Spark and the oldest supported releases.
pub fn test(workspace: &Workspace, all: bool) -> Result<usize> {
    let python = create_environment(workspace, "columns")?;
    let mut passed = run_pytest(workspace, &python, "python/tests/columns/tools")?;
    let builds = [("Python (in columns)", workspace.command(python))];
    passed += parity::test_builds(workspace, "columns", builds)?;
    if !all {
        return Ok(passed);
    }

    for (group, file) in OLDEST_RELEASES {
        let python = create_environment(workspace, group)?;
        passed += run_pytest(workspace, &python, &format!("python/tests/columns/tools/{file}"))?;
    }
    if tools::find_optional(tools::find_java).is_some() {
        let python = create_environment(workspace, "spark")?;
        passed += run_pytest(workspace, &python, "python/tests/columns/spark")?;
    }
    Ok(passed)
}

/// Creates a virtual environment with the staged wheel and a dependency group of
/// `tools/pyproject.toml`, and returns its Python.
///
/// The group `columns` has every library except PySpark. The group `spark` has PySpark, which needs
/// Java.
pub fn create_environment(workspace: &Workspace, group: &str) -> Result<PathBuf> {
    let python = virtualenv::create_for_group(workspace, group)?;
    install_wheel(workspace, &python)?;
    Ok(python)
}

fn run_pytest(workspace: &Workspace, python: &Path, tests: &str) -> Result<usize> {
    let mut pytest = workspace.command(python);
    pytest.args(["-P", "-m", "pytest", "--quiet", "-c", "python/pyproject.toml", tests]);
    run_tests(pytest.env("JDK_JAVA_OPTIONS", tools::FAST_START_JVM_OPTIONS.join(" ")))
}
