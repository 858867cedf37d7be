//! The `docs` suite, which runs the code snippets in the README and in `docs/` against the staged
//! packages.

use crate::error::Result;
use crate::process::run_tests;
use crate::scope::Scope;
use crate::workspace::Workspace;
use crate::{columns, java, python, tools};

/// Runs `tests/docs` once per virtual environment, and returns how many tests passed.
/// `--all` adds the snippets for Spark, Dask and Ray.
pub fn test(workspace: &Workspace, scope: Scope) -> Result<usize> {
    let all = scope == Scope::All;
    let group = if all { "integrations" } else { "columns" };
    // Each Python, with the pytest `-k` filter for the pages that need its environment.
    let mut runs = vec![
        (python::stage_with_test_dependencies(workspace)?, "not docs/columns"),
        (
            columns::create_environment(workspace, group)?,
            "docs/columns and not (spark.md and session)",
        ),
    ];
    if tools::find_optional(tools::find_java).is_some() {
        java::stage(workspace)?;
        if all {
            runs.push((columns::create_environment(workspace, "spark")?, "spark.md and session"));
        }
    }

    // The tests skip the snippets that need these tools. This only adds the tools to our report.
    for tool in [tools::find_go, tools::find_pkg_config] {
        tools::find_optional(tool);
    }

    let mut passed = 0;
    for (python, filter) in runs {
        let mut pytest = workspace.command(python);
        pytest.env("SPARK_SUBMIT_OPTS", tools::FAST_START_JVM_OPTIONS.join(" "));
        pytest.env("COPARTITION_ALL", all.to_string());
        pytest.env("COPARTITION_NO_SKIP", (scope >= Scope::Full && tools::is_ci()).to_string());
        pytest.args(["-P", "-m", "pytest", "--quiet", "--tb=short", "-p", "no:cacheprovider"]);
        passed += run_tests(pytest.args(["tests/docs", "-k", filter]))?;
    }
    Ok(passed)
}
