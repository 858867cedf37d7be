//! The `docs` suite, which runs the code snippets in the README and in `docs/` against the staged
//! packages.

use crate::error::Result;
use crate::process::run_tests;
use crate::workspace::Workspace;
use crate::{columns, java, python, tools};

/// Runs `tests/docs` once per virtual environment, and returns how many tests passed.
pub fn test(workspace: &Workspace) -> Result<usize> {
    // Each Python, with the pytest `-k` filter for the pages that need its environment.
    let mut runs = vec![
        (python::stage_with_test_dependencies(workspace)?, "not docs/columns"),
        (columns::create_environment(workspace, "columns")?, "docs/columns and not spark.md"),
    ];
    if tools::find_optional(tools::find_java).is_some() {
        java::stage(workspace)?;
        runs.push((columns::create_environment(workspace, "spark")?, "docs/columns/spark.md"));
    }

    // The tests skip the snippets that need these tools. This only adds the tools to our report.
    for tool in [tools::find_go, tools::find_pkg_config] {
        tools::find_optional(tool);
    }

    let mut passed = 0;
    for (python, filter) in runs {
        let mut pytest = workspace.command(python);
        pytest.env("SPARK_SUBMIT_OPTS", tools::FAST_START_JVM_OPTIONS.join(" "));
        pytest.args(["-P", "-m", "pytest", "--quiet", "--tb=short", "-p", "no:cacheprovider"]);
        passed += run_tests(pytest.args(["tests/docs", "-k", filter]))?;
    }
    Ok(passed)
}
