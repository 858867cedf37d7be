//! The README and the docs: runs their snippets with the staged packages.

use crate::workspace::{Result, Workspace, tests};
use crate::{columns, java, tools};

/// Runs the tests of the pages, once in each environment that they need.
pub fn test(workspace: &Workspace) -> Result<usize> {
    let mut environments = vec![
        (workspace.stage("venv/bin/python"), "not docs/columns"),
        (columns::python(workspace)?, "docs/columns and not spark.md"),
    ];
    if tools::optional(tools::java).is_some() {
        java::stage(workspace)?;
        environments.push((columns::spark(workspace)?, "docs/columns/spark.md"));
    }
    // The tests skip the blocks of these tools by themselves, and the report should say so.
    for tool in [tools::go_compiler, tools::pkg_config] {
        tools::optional(tool);
    }
    let mut passed = 0;
    for (python, pages) in environments {
        let pytest = ["-P", "-m", "pytest", "--quiet", "--tb=short", "-p", "no:cacheprovider"];
        let mut command = workspace.command(python);
        command.env("SPARK_SUBMIT_OPTS", tools::SHORT_JVM.join(" "));
        passed += tests(command.args(pytest).args(["tests/docs", "-k", pages]))?;
    }
    Ok(passed)
}
