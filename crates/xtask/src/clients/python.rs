//! Installs the Python clients, and the shared librdkafka that comes with one of them.

use std::path::PathBuf;
use std::process::Command;

use super::{Client, ClientList};
use crate::error::{Error, Result};
use crate::files::lock_directory;
use crate::process::{capture_stdout, run};
use crate::tools;
use crate::virtualenv::{self, Requirements};
use crate::workspace::Workspace;

impl ClientList {
    /// Installs the newest confluent-kafka, and returns the shared librdkafka from its wheel.
    pub fn install_shared_librdkafka(&self, workspace: &Workspace) -> Result<PathBuf> {
        let requirements =
            Requirements::default().with([self.pip_requirement("confluent-kafka")?]).wheels_only();
        let interpreter = tools::find_oldest_python()?;
        let python =
            virtualenv::create(workspace, "tools/librdkafka-wheel", &interpreter, &requirements)?;

        let library = capture_stdout(workspace.command(python).args([
            "-c",
            "import confluent_kafka, glob, os; print(*glob.glob(os.path.join(os.path.dirname(\
             confluent_kafka.__file__) + '.libs', 'librdkafka-*')))",
        ]))?;
        Ok(PathBuf::from(library.trim()))
    }
}

impl Client {
    /// Installs a Python client, and returns the command for an interpreter that can import it.
    pub fn install_python_package(&self, workspace: &Workspace) -> Result<Command> {
        let mut packages = vec![format!("{}=={}", self.package, self.version)];
        packages.extend_from_slice(&self.extra_packages);
        let directory = self.install_directory();

        if self.runtime.is_empty() {
            let interpreter = tools::find_oldest_python()?;
            let requirements = Requirements::default().with(packages);
            let python = virtualenv::create(workspace, &directory, &interpreter, &requirements)?;
            return Ok(workspace.command(python));
        }

        // An old Python has no `venv` module, or only an old pip, so use a plain directory.
        let interpreter = tools::find_python(&self.runtime)
            .ok_or_else(|| Error::missing_tool(format!("CPython {}", self.runtime)))?;
        let site_packages = workspace.target_path(&directory);
        let _lock = lock_directory(&site_packages)?;
        if !site_packages.exists() {
            run(workspace
                .command(&interpreter)
                .args(["-m", "pip", "install", "--quiet", "--no-compile", "--target"])
                .arg(&site_packages)
                .args(packages))?;
        }

        let mut command = workspace.command(interpreter);
        // Without -B, an old Python would write bytecode files into the checkout.
        command.arg("-B").env("PYTHONPATH", site_packages);
        Ok(command)
    }
}
