//! The README and the docs: runs their snippets with the staged packages.

use crate::workspace::{Result, Workspace, run_tests};
use crate::{columns, java, tools};

/// Runs the tests of the pages, once in each environment that they need.
pub fn test(workspace: &Workspace) -> Result<usize> {
    let mut environments = vec![
        (workspace.staged_path("venv/bin/python"), "not docs/columns"),
        (columns::python(workspace)?, "docs/columns and not spark.md"),
    ];
    if tools::find_optional(tools::find_java).is_some() {
        java::stage(workspace)?;
        environments.push((columns::spark(workspace)?, "docs/columns/spark.md"));
    }
    // The tests skip the blocks of these tools by themselves, and the report should say so.
    for tool in [tools::find_go, tools::pkg_config] {
        tools::find_optional(tool);
    }
    let mut passed = 0;
    for (python, pages) in environments {
        let pytest = ["-P", "-m", "pytest", "--quiet", "--tb=short", "-p", "no:cacheprovider"];
        let mut command = workspace.command(python);
        command.env("SPARK_SUBMIT_OPTS", tools::FAST_START_JVM_OPTIONS.join(" "));
        passed += run_tests(command.args(pytest).args(["tests/docs", "-k", pages]))?;
    }
    Ok(passed)
}
