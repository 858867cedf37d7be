//! The `columns` suite, which tests the staged wheel with dataframe libraries and query engines:
//! Polars, DuckDB, pandas, Spark and others.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::error::{Error, Result};
use crate::files::remove_directory;
use crate::process::run_tests;
use crate::python::{self, install_wheel};
use crate::virtualenv::{self, Requirements};
use crate::workspace::Workspace;
use crate::{parity, tools};

/// The dependency groups with the oldest supported releases, and the test file of each.
const OLDEST_RELEASES: [(&str, &str); 2] =
    [("oldest-duckdb", "test_duckdb.py"), ("oldest-polars", "test_polars.py")];

/// The optional packages that our Python code calls, whose newest releases `--all` tests.
const OPTIONAL_PACKAGES: [&str; 8] = [
    "aiokafka",
    "confluent-kafka",
    "duckdb",
    "kafka-python",
    "numpy",
    "pandas",
    "polars",
    "pyarrow",
];

/// The tests of the dataframe libraries among [`OPTIONAL_PACKAGES`].
const DATAFRAME_TESTS: [&str; 3] = ["test_duckdb.py", "test_pandas.py", "test_polars.py"];

/// Tests our module for each library and the recipes in `docs/columns/`, and returns how many tests
/// passed. `all` adds Spark, Ray, Dask, chDB, PyInstaller, and the oldest supported and the newest
/// releases.
pub fn test(workspace: &Workspace, all: bool) -> Result<usize> {
    let python = create_environment(workspace, if all { "integrations" } else { "columns" })?;
    let mut pytest = pytest_command(workspace, &python, "python/tests/columns/tools");
    let mut passed = run_tests(pytest.env("COPARTITION_ALL", all.to_string()))?;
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
    Ok(passed + test_newest_releases(workspace)?)
}

/// Runs the Python tests with the releases that a user would install today, and not with the locked
/// ones. pytest's configuration turns warnings into errors, so this finds deprecated calls.
fn test_newest_releases(workspace: &Workspace) -> Result<usize> {
    // The newest releases drop old versions of CPython.
    let interpreters = python::find_interpreters(workspace)?;
    let Some(interpreter) = interpreters.values().flatten().next_back() else {
        return Err(Error::missing_tool("a supported CPython"));
    };

    let directory = "tools/newest-releases";
    remove_directory(&workspace.target_path(directory))?;
    let packages = OPTIONAL_PACKAGES.into_iter().chain(["pytest"]).map(String::from);
    let requirements = Requirements::default().with(packages).wheels_only();
    let python = virtualenv::create(workspace, directory, interpreter, &requirements)?;
    install_wheel(workspace, &python)?;

    let mut pytest = python::pytest_command(workspace, python::LIBRARY, &python);
    let mut passed = run_tests(pytest.args(["-m", "not typecheck"]))?;
    for file in DATAFRAME_TESTS {
        passed += run_pytest(workspace, &python, &format!("python/tests/columns/tools/{file}"))?;
    }
    Ok(passed)
}

/// Creates a virtual environment with the staged wheel and a dependency group of
/// `tools/pyproject.toml`, and returns its Python.
///
/// The group `columns` has the common libraries, and `integrations` adds the rarer ones. The group
/// `spark` has PySpark, which needs Java.
pub fn create_environment(workspace: &Workspace, group: &str) -> Result<PathBuf> {
    let python = virtualenv::create_for_group(workspace, group)?;
    install_wheel(workspace, &python)?;
    Ok(python)
}

fn run_pytest(workspace: &Workspace, python: &Path, tests: &str) -> Result<usize> {
    run_tests(&mut pytest_command(workspace, python, tests))
}

fn pytest_command(workspace: &Workspace, python: &Path, tests: &str) -> Command {
    let mut pytest = workspace.command(python);
    pytest.args(["-P", "-m", "pytest", "--quiet", "-c", "python/pyproject.toml", tests]);
    pytest.env("JDK_JAVA_OPTIONS", tools::FAST_START_JVM_OPTIONS.join(" "));
    pytest
}
