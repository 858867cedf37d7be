//! Installs a client and prepares a test program for it, in the way that its language needs.
//!
//! The longer installers have their own modules, [`jvm`](super::jvm),
//! [`node_addon`](super::node_addon) and [`python`](super::python).

use std::path::{Path, PathBuf};
use std::process::Command;

use super::{CLIENT_LIST, Client, ClientList, Language};
use crate::error::{Error, Result};
use crate::files::read;
use crate::process::{capture_stdout, run};
use crate::workspace::Workspace;
use crate::{go, npm, tools};

impl ClientList {
    /// Installs a client, builds a test program with it, and returns the command that starts the
    /// program. `program` is a path relative to the root of the checkout.
    pub fn prepare_program(
        &self,
        workspace: &Workspace,
        client: &Client,
        program: &str,
    ) -> Result<Command> {
        let path = workspace.path(program);
        match client.language {
            Language::Python => {
                let mut command = client.install_python_package(workspace)?;
                command.arg(path);
                Ok(command)
            }
            Language::Node => {
                let mut command = workspace.command(tools::find_node()?);
                command.arg(path).current_dir(client.install_npm_package(workspace)?);
                command.env("PYTHON", tools::find_oldest_python()?);
                Ok(command)
            }
            Language::Jvm => client.build_java_program(workspace, &path, None),
            Language::Go => {
                let pin = format!("{} v{}\n", client.package, client.version);
                require_version_pin(&path.join("go.mod"), &pin)?;
                let name = program.trim_start_matches("tests/").replace('/', "-");
                let executable = go::build_program(workspace, &format!("tools/go-{name}"), &path)?;
                Ok(workspace.command(executable))
            }
            Language::Rust => client.build_rust_program(workspace, &path),
            Language::Erlang => script_command(workspace, "escript", "Erlang (escript)", &path),
            Language::Php => script_command(workspace, "php", "PHP (php-cli)", &path),
            Language::Ruby => {
                let mut command = script_command(workspace, "ruby", "Ruby", &path)?;
                if client.extra_packages == ["librdkafka"] {
                    command.arg(self.install_shared_librdkafka(workspace)?);
                }
                Ok(command)
            }
        }
    }
}

impl Client {
    /// Installs a Node.js client, and returns the project whose `node_modules` contains it.
    pub fn install_npm_package(&self, workspace: &Workspace) -> Result<PathBuf> {
        let specifier = format!("{}@{}", self.package, self.version);
        // The librdkafka of confluent-kafka's wheel is found only on Linux.
        if self.extra_packages == ["librdkafka"] && cfg!(target_os = "linux") {
            return self.install_node_addon(workspace, &specifier);
        }
        npm::install_package(workspace, &self.install_directory(), &specifier)
    }

    /// Builds a Rust program, and returns the command that starts it.
    ///
    /// `program` is `PACKAGE_DIRECTORY/BINARY_NAME`. If the binary links several versions of the
    /// client, the environment variable `CLIENT_VERSION` selects one.
    fn build_rust_program(&self, workspace: &Workspace, program: &Path) -> Result<Command> {
        let manifest = program.parent().unwrap_or(program).join("Cargo.toml");
        require_version_pin(&manifest, &format!("\"={}\"", self.version))?;

        let target_directory = workspace.target_path(&format!("tools/rust-{}", self.package));
        run(workspace
            .cargo()
            .args(["build", "--quiet", "--locked", "--manifest-path"])
            .arg(manifest)
            .arg("--target-dir")
            .arg(&target_directory))?;

        let binary_name = program.file_name().unwrap_or_default();
        let mut command = workspace.command(target_directory.join("debug").join(binary_name));
        command.env("CLIENT_VERSION", &self.version);
        Ok(command)
    }

    /// Returns the directory that the client is installed in, relative to `target/`.
    pub(super) fn install_directory(&self) -> String {
        let package = self.package.trim_start_matches('@').replace('/', "-");
        format!("tools/client-{package}-{}", self.version)
    }
}

/// Fails unless a manifest contains `pin`. Without it, the program would use a different version of
/// the client than `tests/clients.toml` states.
fn require_version_pin(manifest: &Path, pin: &str) -> Result {
    if read(manifest)?.contains(pin) {
        return Ok(());
    }
    Err(format!("{}: wanted {}, as in {CLIENT_LIST}", manifest.display(), pin.trim()).into())
}

/// Returns the command that runs a script. `description` names the interpreter if it is missing.
fn script_command(
    workspace: &Workspace,
    interpreter: &str,
    description: &str,
    script: &Path,
) -> Result<Command> {
    capture_stdout(Command::new("sh").args(["-c", &format!("command -v {interpreter}")]))
        .map_err(|_| Error::missing_tool(description))?;
    let mut command = workspace.command(interpreter);
    command.arg(script);
    Ok(command)
}
