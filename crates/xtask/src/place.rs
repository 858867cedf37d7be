//! Starts the programs of `tests/place/`, which place keys with a staged library. Their protocol is in
//! `tests/README.md`.

use std::path::PathBuf;
use std::process::Command;

use crate::workspace::Workspace;

/// Where the libraries are staged. The C library is always in the same folder.
pub struct Libraries {
    /// The Python of the environment with the wheel.
    pub python: PathBuf,
    /// The project with the npm package.
    pub node: PathBuf,
}

impl Libraries {
    /// The libraries with the analysis, as `cargo xtask stage` installs them.
    pub fn whole(workspace: &Workspace) -> Self {
        Self {
            python: workspace.staged_path("venv/bin/python"),
            node: workspace.staged_path("node"),
        }
    }

    /// Returns each language, and the command that starts its program.
    pub fn programs(&self, workspace: &Workspace) -> [(&'static str, Command); 3] {
        let c = workspace.command(workspace.target_path("place/place_c"));
        let mut node = workspace.command("node");
        node.arg(workspace.path("tests/place/place.mjs")).current_dir(&self.node);
        let mut python = workspace.command(&self.python);
        python.arg(workspace.path("tests/place/place.py"));
        [("C", c), ("Node.js", node), ("Python", python)]
    }
}
