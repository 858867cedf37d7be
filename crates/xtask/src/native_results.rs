//! Records the results of the natively compiled core, for the Java and Go tests.

use std::path::PathBuf;
use std::sync::OnceLock;

use crate::error::Result;
use crate::files::write;
use crate::process::capture_stdout;
use crate::workspace::Workspace;

/// The environment variable that passes [`write_native_results`]'s file to the Java and Go tests.
pub const NATIVE_RESULTS_VARIABLE: &str = "COPARTITION_ANSWERS";

/// Writes results of the natively compiled core to a file, once per run, and returns its path.
///
/// The Java and Go tests compare with that file, so they fail if their embedded core is out of
/// date.
pub fn write_native_results(workspace: &Workspace) -> Result<PathBuf> {
    static RESULTS_FILE: OnceLock<Result<PathBuf>> = OnceLock::new();
    let write_results = || {
        workspace.build(&["--package", "copartition-embed", "--example", "answers"])?;
        let mut example = workspace.command(workspace.artifact_path("examples/answers"));
        let path = workspace.target_path("embed/answers.tsv");
        write(&path, capture_stdout(&mut example)?)?;
        Ok(path)
    };
    RESULTS_FILE.get_or_init(write_results).clone()
}
