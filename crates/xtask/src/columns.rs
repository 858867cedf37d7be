//! The column tools: tests the staged wheel with Polars, DuckDB, pandas, Spark and others.

use std::path::{Path, PathBuf};

use crate::parity;
use crate::python::{NUMPY, install_wheel};
use crate::tools::{self, PYTEST};
use crate::workspace::{Result, Workspace, tests};

const MYPY: &str = "mypy==2.4.1";
const PYARROW: &str = "pyarrow==26.0.1";

/// Everything that runs in one process.
const TOOLS: &[&str] = &[
    "arro3-core==0.9.1",
    "chdb==4.4.0",
    "dask==2026.8.0",
    "datafusion==55.0.0",
    "duckdb==2.0.1",
    MYPY,
    "nanoarrow==0.9.0",
    NUMPY[0],
    NUMPY[1],
    "pandas==3.1.1",
    "pandas-stubs==3.1.0.261029",
    "polars==2.1.0",
    PYARROW,
    "pyinstaller==6.22.3",
    PYTEST,
    "ray==2.60.0",
];

/// The oldest tested release of these two, in a separate environment, with `--all`.
const OLDEST: &[(&str, &str)] =
    &[("duckdb==1.5.6", "test_duckdb.py"), ("polars==1.0.0", "test_polars.py")];

/// PySpark has a separate environment, since it does not fully support pandas 3.
const SPARK: &[&str] = &[MYPY, "pandas==2.3.3", PYARROW, "pyspark==4.3.0", PYTEST];

/// Runs the tests of each tool's module, and the recipes of `docs/columns/`, with the staged wheel.
/// `all` adds Spark and the oldest releases.
pub fn test(workspace: &Workspace, all: bool) -> Result<usize> {
    let mut passed = test_with(workspace, &python(workspace)?, "python/tests/columns/tools")?;
    let with_columns = workspace.command(python(workspace)?);
    passed += parity::test_builds(workspace, "columns", [("Python (in columns)", with_columns)])?;
    for (tool, tests) in OLDEST.iter().filter(|_| all) {
        let inside = format!("tools/columns-{}", tool.replace("==", "-"));
        let python = environment(workspace, &inside, &[tool, NUMPY[0], NUMPY[1], PYARROW, PYTEST])?;
        passed += test_with(workspace, &python, &format!("python/tests/columns/tools/{tests}"))?;
    }
    if all && tools::optional(tools::java).is_some() {
        passed += test_with(workspace, &spark(workspace)?, "python/tests/columns/spark")?;
    }
    Ok(passed)
}

/// An environment with every tool but Spark, and the staged wheel.
pub fn python(workspace: &Workspace) -> Result<PathBuf> {
    environment(workspace, "tools/columns", TOOLS)
}

/// An environment with PySpark, which needs Java, and the staged wheel.
pub fn spark(workspace: &Workspace) -> Result<PathBuf> {
    environment(workspace, "tools/columns-spark", SPARK)
}

fn environment(workspace: &Workspace, inside: &str, requirements: &[&str]) -> Result<PathBuf> {
    let python = tools::venv(workspace, inside, &tools::any_python()?, requirements)?;
    install_wheel(workspace, &python)?;
    Ok(python)
}

fn test_with(workspace: &Workspace, python: &Path, folder: &str) -> Result<usize> {
    let mut command = workspace.command(python);
    command.args(["-P", "-m", "pytest", "--quiet", "-c", "python/pyproject.toml", folder]);
    tests(command.env("JDK_JAVA_OPTIONS", tools::SHORT_JVM.join(" ")))
}
