//! Creates Python virtual environments in `target/`, and installs packages into them with uv.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use crate::error::{Error, Result};
use crate::files::{lock_directory, read, remove_directory, write};
use crate::process::{capture_stdout, run};
use crate::tools;
use crate::workspace::Workspace;

/// The manifest whose dependency groups the Python package's own tests use.
const PACKAGE_MANIFEST: &str = "python/pyproject.toml";

/// The manifest with the dependency groups of all other tools.
const TOOLS_MANIFEST: &str = "crates/xtask/tools/pyproject.toml";

/// The locked versions of both manifests' groups, including transitive dependencies.
pub const CONSTRAINTS: &str = "crates/xtask/tools/constraints.txt";

/// The packages to install in a virtual environment.
#[derive(Default)]
pub struct Requirements {
    /// The arguments of `uv pip install`.
    arguments: Vec<String>,
    /// The files that the arguments refer to. The environment is recreated when one changes.
    files: Vec<&'static str>,
}

impl Requirements {
    /// Selects a dependency group of `python/pyproject.toml`, at the locked versions.
    pub fn package_group(group: &str) -> Self {
        Self::locked_group(PACKAGE_MANIFEST, group)
    }

    /// Selects a dependency group of `crates/xtask/tools/pyproject.toml`, at the locked versions.
    pub fn tool_group(group: &str) -> Self {
        Self::locked_group(TOOLS_MANIFEST, group)
    }

    fn locked_group(manifest: &'static str, group: &str) -> Self {
        Self {
            arguments: vec![
                format!("--group={manifest}:{group}"),
                format!("--constraint={CONSTRAINTS}"),
            ],
            files: vec![manifest, CONSTRAINTS],
        }
    }

    /// Adds packages as `name==version`. This is for the clients of `tests/clients.toml`.
    pub fn with(mut self, packages: impl IntoIterator<Item = String>) -> Self {
        self.arguments.extend(packages);
        self
    }

    /// Forbids source builds, which can take many minutes and need more tools. A package that has
    /// no wheel for the interpreter is then reported as a missing tool.
    pub fn wheels_only(mut self) -> Self {
        self.arguments.push("--only-binary=:all:".to_owned());
        self
    }
}

/// Creates `target/tools/GROUP` with one dependency group of the tools, and returns its Python.
pub fn create_for_group(workspace: &Workspace, group: &str) -> Result<PathBuf> {
    let requirements = Requirements::tool_group(group);
    create(workspace, &format!("tools/{group}"), &tools::find_oldest_python()?, &requirements)
}

/// Creates a virtual environment in `target/DIRECTORY`, and returns its Python. An existing one is
/// reused unless the requirements or the interpreter have changed.
pub fn create(
    workspace: &Workspace,
    directory: &str,
    interpreter: &Path,
    requirements: &Requirements,
) -> Result<PathBuf> {
    let environment = workspace.target_path(directory);
    let _lock = lock_directory(&environment)?;
    let python = executable(&environment, "python");

    // The stamp file records the inputs that the existing environment was created from.
    let mut inputs = format!("{} {:?}\n", interpreter.display(), requirements.arguments);
    for file in &requirements.files {
        inputs += &read(&workspace.path(file))?;
    }
    let stamp = environment.join(".xtask-stamp");
    if read(&stamp).is_ok_and(|installed| installed == inputs) {
        return Ok(python);
    }

    remove_directory(&environment)?;
    run(workspace.command(interpreter).args(["-m", "venv", "--without-pip"]).arg(&environment))?;
    if !requirements.arguments.is_empty()
        && let Err(error) =
            run(pip_install_command(workspace, &python)?.args(&requirements.arguments))
    {
        return Err(match package_without_wheel(&error.to_string()) {
            Some(package) => {
                Error::missing_tool(format!("a wheel of {package} for {}", interpreter.display()))
            }
            None => error,
        });
    }
    write(&stamp, inputs)?;
    Ok(python)
}

/// Returns the package for which uv found no wheel, if that is what its error says.
fn package_without_wheel(error: &str) -> Option<String> {
    // uv wraps its messages, so a phrase may span two lines.
    let unwrapped = error.split_whitespace().collect::<Vec<_>>().join(" ");
    let phrases = [" has no usable wheels", " has no wheels"];
    let (before, _) = phrases.into_iter().find_map(|phrase| unwrapped.split_once(phrase))?;
    before.rsplit(' ').next().map(str::to_owned)
}

/// Returns the path of a program in a virtual environment.
fn executable(environment: &Path, name: &str) -> PathBuf {
    let directory = if cfg!(windows) { "Scripts" } else { "bin" };
    environment.join(directory).join(name).with_extension(std::env::consts::EXE_EXTENSION)
}

/// Returns the command `uv pip install` for the environment of `python`. uv is used because pip
/// takes four times as long.
pub fn pip_install_command(workspace: &Workspace, python: &Path) -> Result<Command> {
    let uv_environment = install_uv(workspace)?;
    static PIP_SETTINGS: OnceLock<Result<String>> = OnceLock::new();
    let pip_settings = PIP_SETTINGS.get_or_init(|| {
        capture_stdout(
            workspace.command(executable(&uv_environment, "pip")).args(["config", "list"]),
        )
    });

    let mut command = workspace.command(executable(&uv_environment, "uv"));
    command
        .args(["pip", "install", "--quiet", "--system-certs", "--python"])
        .arg(python)
        // PySpark comes as a source package, with 450 MB of jars that are already compressed.
        .arg("--config-settings-package=pyspark:--build-option=--compression=stored")
        .envs(uv_variables(&pip_settings.clone()?));
    Ok(command)
}

/// Installs the locked version of uv with pip, once, and returns its virtual environment.
fn install_uv(workspace: &Workspace) -> Result<PathBuf> {
    let constraints = read(&workspace.path(CONSTRAINTS))?;
    let Some(version) = constraints.lines().find_map(|line| line.strip_prefix("uv==")) else {
        return Err(format!("{CONSTRAINTS} has no line uv==VERSION").into());
    };

    let environment = workspace.target_path(&format!("tools/uv-{version}"));
    let _lock = lock_directory(&environment)?;
    if !executable(&environment, "uv").exists() {
        run(workspace
            .command(tools::find_oldest_python()?)
            .args(["-m", "venv"])
            .arg(&environment))?;
        let mut pip = workspace.command(executable(&environment, "pip"));
        run(pip.args(["install", "--quiet", &format!("uv=={version}")]))?;
    }
    Ok(environment)
}

/// Translates the output of `pip config list` into environment variables for uv.
///
/// uv does not read pip's configuration, and would otherwise not use the same package mirror.
fn uv_variables(pip_settings: &str) -> Vec<(&str, &str)> {
    let variables_by_setting = [
        ("index-url", "UV_DEFAULT_INDEX"),
        ("cert", "SSL_CERT_FILE"),
        ("proxy", "ALL_PROXY"),
        ("trusted-host", "UV_INSECURE_HOST"),
        ("default-timeout", "UV_HTTP_TIMEOUT"),
    ];

    let mut variables = Vec::new();
    for (name, variable) in variables_by_setting {
        // A line is `SECTION.NAME='VALUE'`. The sections are tried in pip's order of precedence.
        let value = [":env:", "install", "global"].into_iter().find_map(|section| {
            pip_settings.lines().find_map(|line| line.strip_prefix(&format!("{section}.{name}=")))
        });
        if let Some(value) = value {
            variables.push((variable, value.trim_matches('\'')));
        }
    }
    variables
}

#[cfg(test)]
mod tests {
    #[test]
    fn uv_gets_the_mirror_that_pip_would_use() {
        let settings = ":env:.index-url='https://team.example/simple'\n\
                        global.cert='company.pem'\n\
                        global.index-url='https://company.example/simple'\n";
        let expected =
            [("UV_DEFAULT_INDEX", "https://team.example/simple"), ("SSL_CERT_FILE", "company.pem")];
        assert_eq!(super::uv_variables(settings), expected);
    }
}
