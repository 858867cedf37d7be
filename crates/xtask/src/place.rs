//! Commands for the *place programs* in `tests/place/`, which the demo and the `parity` suite use.
//!
//! There is one such program per language. It reads keys from stdin, and prints the partition that
//! the language's copartition library computes for each. `tests/README.md` describes the protocol.

use std::path::PathBuf;
use std::process::Command;

use crate::workspace::Workspace;

/// The locations of the staged Python and Node.js libraries. The C library's location is fixed.
pub struct StagedLibraries {
    /// The interpreter of the virtual environment that contains the wheel.
    pub python: PathBuf,
    /// The project that contains the npm package.
    pub node_project: PathBuf,
}

impl StagedLibraries {
    /// Returns the libraries that `cargo xtask stage` installs, rather than the [lean](crate::lean)
    /// ones.
    pub fn complete(workspace: &Workspace) -> Self {
        Self {
            python: workspace.staged_path("venv-bare/bin/python"),
            node_project: workspace.staged_path("node"),
        }
    }

    /// Returns each language's name, with the command that starts its place program.
    pub fn place_programs(&self, workspace: &Workspace) -> [(&'static str, Command); 3] {
        let c = workspace.command(workspace.target_path("place/place_c"));
        let mut node = workspace.command("node");
        node.arg(workspace.path("tests/place/place.mjs")).current_dir(&self.node_project);
        let mut python = workspace.command(&self.python);
        python.arg(workspace.path("tests/place/place.py"));
        [("C", c), ("Node.js", node), ("Python", python)]
    }
}
