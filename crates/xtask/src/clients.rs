//! Installs the third-party Kafka clients that tests compare copartition with, and builds the test
//! programs that use them.
//!
//! The clients are listed in `tests/clients.toml`. The `oracle` suite asks them for partitions
//! through the programs in `tests/oracle/`, and the `broker` suite produces records with them
//! through the programs in `tests/interop/clients/`.

use std::collections::BTreeSet;
use std::fmt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use serde::Deserialize;

use crate::error::{Error, Result};
use crate::files::{lock_directory, read};
use crate::process::{capture_stdout, join_search_path, run};
use crate::virtualenv::{self, Requirements};
use crate::workspace::Workspace;
use crate::{go, maven, npm, tools};

const CLIENT_LIST: &str = "tests/clients.toml";

/// The contents of `tests/clients.toml`. The versions of a client are listed newest first.
#[derive(Deserialize)]
pub struct ClientList {
    #[serde(rename = "client")]
    clients: Vec<Client>,
}

/// One version of a Kafka client.
///
/// Unknown fields are ignored here. `cargo test -p oracle` detects misspelled ones.
#[derive(Deserialize)]
pub struct Client {
    /// The client's name in its package registry.
    pub package: String,
    pub version: String,
    #[serde(rename = "host")]
    pub language: Language,
    /// copartition's name for the client, or empty if that is the package name.
    #[serde(default)]
    name: String,
    /// The packages that are installed together with the client.
    #[serde(default, rename = "with")]
    extra_packages: Vec<String>,
    /// The interpreter version that the client needs, or empty if this machine's is suitable.
    #[serde(default)]
    runtime: String,
    /// Whether the client takes minutes to build, so that only `--all` runs it.
    #[serde(default)]
    pub slow: bool,
    #[serde(default)]
    partitioners: Vec<OracleProgram>,
    #[serde(default)]
    serializers: Vec<OracleProgram>,
    #[serde(default)]
    assigners: Vec<OracleProgram>,
    #[serde(rename = "sends")]
    pub sender: Option<Sender>,
    pub drop_in: Option<DropIn>,
}

/// The language or runtime of a client, which determines how it is installed and started.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Language {
    Jvm,
    Go,
    Rust,
    Python,
    Node,
    Erlang,
    Php,
    Ruby,
}

/// A program in `tests/oracle/` that prints what a client computes for the inputs that it reads.
#[derive(Deserialize)]
struct OracleProgram {
    program: String,
}

/// A program of the `broker` suite that produces records with the client's own partitioner.
#[derive(Deserialize)]
pub struct Sender {
    pub program: String,
    /// The partitioner settings. The program runs once with each.
    #[serde(default = "single_unnamed_variant")]
    pub settings: Vec<String>,
}

/// A program of the `broker` suite that produces records with copartition's drop-in partitioner
/// plugged into the client.
#[derive(Deserialize)]
pub struct DropIn {
    /// The `NAME` in the file names `drop_in_NAME` (test program) and `NAME_producer` (example).
    pub program: String,
    /// Whether the program produces from several threads.
    #[serde(default)]
    pub threads: bool,
    /// The variants of the program. It runs once with each as its argument.
    #[serde(default = "single_unnamed_variant")]
    pub kinds: Vec<String>,
}

/// Returns the default list of variants, with which a program runs once and gets no argument.
fn single_unnamed_variant() -> Vec<String> {
    vec![String::new()]
}

impl ClientList {
    /// Reads `tests/clients.toml`.
    pub fn read(workspace: &Workspace) -> Result<Self> {
        let text = read(&workspace.path(CLIENT_LIST))?;
        toml::from_str(&text).map_err(|error| Error::with_context(CLIENT_LIST, error))
    }

    /// Returns every version of every client.
    pub fn iter(&self) -> impl Iterator<Item = &Client> {
        self.clients.iter()
    }

    /// Returns the newest version of a package (`kafka-python`), or the newest within a release
    /// line (`kafka-python@2`).
    pub fn newest(&self, specifier: &str) -> Result<&Client> {
        let (name, version) = split_specifier(specifier);
        self.iter()
            .find(|client| client.package == name && client.has_version_prefix(version))
            .ok_or_else(|| format!("{CLIENT_LIST}: no {specifier}").into())
    }

    /// Returns `PACKAGE==VERSION` for the client that [`newest`](Self::newest) selects.
    pub fn pip_requirement(&self, specifier: &str) -> Result<String> {
        let client = self.newest(specifier)?;
        Ok(format!("{}=={}", client.package, client.version))
    }

    /// Returns whether the `oracle` suite runs the client without `--all`. Most old versions are
    /// then only checked through their recorded results in `tests/vectors/`.
    pub fn runs_by_default(&self, client: &Client) -> bool {
        let newest = self.iter().find(|other| other.package == client.package);
        let is_newest = newest.is_some_and(|newest| newest.version == client.version);
        !client.slow && (is_newest || client.sender.is_some() || client.drop_in.is_some())
    }

    /// Returns the clients that match a pattern such as `kafkajs` or `sarama@1.61`. The name may be
    /// any part of the package name. Finding no client is an error.
    pub fn matching(&self, pattern: &str) -> Result<Vec<&Client>> {
        let (name, version) = split_specifier(pattern);
        let matches: Vec<&Client> = self
            .iter()
            .filter(|client| client.package.contains(name) && client.has_version_prefix(version))
            .collect();
        if matches.is_empty() {
            return Err(format!("{CLIENT_LIST}: no client has the name {pattern}").into());
        }
        Ok(matches)
    }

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
                let mut command = workspace.command(client.node_executable(workspace)?);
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

    /// Downloads the JVM clients ahead of time. Errors are ignored, because the suite that needs a
    /// client tries again and reports the failure.
    pub fn prefetch_jars(&self, workspace: &Workspace, all: bool) {
        let downloads: Vec<maven::Download> = self
            .iter()
            .filter(|client| client.language == Language::Jvm)
            .filter(|client| all || self.runs_by_default(client))
            .filter_map(|client| client.maven_download(workspace).ok())
            .collect();
        let _ = maven::download_jars(workspace, &downloads);
    }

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
    /// Returns copartition's name for the client.
    pub fn name(&self) -> &str {
        if self.name.is_empty() { &self.package } else { &self.name }
    }

    /// Returns `NAME@VERSION`, which identifies the client in copartition and in the broker tests.
    pub fn versioned_name(&self) -> String {
        format!("{}@{}", self.name(), self.version)
    }

    /// Returns `NAME@VERSION:SETTING`, or `NAME@VERSION` if the setting is empty.
    pub fn name_with_setting(&self, setting: &str) -> String {
        let separator = if setting.is_empty() { "" } else { ":" };
        format!("{}{separator}{setting}", self.versioned_name())
    }

    /// Returns the names of the client's programs in `tests/oracle/LANGUAGE/`.
    pub fn oracle_programs(&self) -> BTreeSet<&str> {
        let entries = self.partitioners.iter().chain(&self.serializers).chain(&self.assigners);
        entries.map(|entry| entry.program.as_str()).collect()
    }

    /// Returns the subdirectory of `tests/oracle/` and `tests/interop/clients/` for the client.
    pub fn language_directory(&self) -> String {
        format!("{:?}", self.language).to_lowercase()
    }

    /// Installs a Node.js client, and returns the project whose `node_modules` contains it.
    pub fn install_npm_package(&self, workspace: &Workspace) -> Result<PathBuf> {
        let specifier = format!("{}@{}", self.package, self.version);
        npm::install_package(workspace, &self.install_directory(), &specifier)
    }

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

    /// Returns the Node.js for the client, and installs it first if the client needs its own.
    pub fn node_executable(&self, workspace: &Workspace) -> Result<PathBuf> {
        if self.runtime.is_empty() {
            tools::find_node()
        } else {
            npm::install_node(workspace, &self.runtime)
        }
    }

    /// Returns the download of a JVM client's jars. Its pom is `tests/oracle/jvm/pom.xml`, with the
    /// client's version filled in and the client's Maven profile activated.
    fn maven_download(&self, workspace: &Workspace) -> Result<maven::Download> {
        let profile = format!("<id>{}</id>", self.package);
        let active = "<activation><activeByDefault>true</activeByDefault></activation>";
        let pom = read(&workspace.path("tests/oracle/jvm/pom.xml"))?
            .replace(">oracle<", &format!(">{}-{}<", self.package, self.version))
            .replace("${oracle.version}", &self.version)
            .replace(&profile, &format!("{profile}{active}"));
        Ok(maven::Download { directory: workspace.target_path(&self.install_directory()), pom })
    }

    /// Compiles a Java program against the client's jars, and returns the command that starts it.
    /// `runtime_jar` is added to the class path only for running.
    pub fn build_java_program(
        &self,
        workspace: &Workspace,
        program: &Path,
        runtime_jar: Option<&Path>,
    ) -> Result<Command> {
        // Jars and classes from an earlier run may exist although Java is no longer installed.
        static JAVA: OnceLock<Result<PathBuf>> = OnceLock::new();
        JAVA.get_or_init(tools::find_java).clone()?;

        let download = self.maven_download(workspace)?;
        let jars = download.class_path();
        maven::download_jars(workspace, &[download])?;

        let classes = workspace.target_path(&format!("{}-classes", self.install_directory()));
        let source_directory = program.parent().unwrap_or(program);
        let class_name = program.file_stem().unwrap_or_default();
        let _lock = lock_directory(&classes)?;
        if is_outdated(&classes.join(class_name).with_extension("class"), source_directory) {
            // Compile the client's other programs too: javac takes longer to start than to compile.
            let other_programs = self
                .oracle_programs()
                .into_iter()
                .map(|name| source_directory.join(name))
                .filter(|path| path != program && path.exists());
            run(workspace
                .command("javac")
                .args(tools::FAST_START_JVM_OPTIONS.map(|option| format!("-J{option}")))
                .args(["-proc:none", "-nowarn", "-Xlint:none", "-d"])
                .arg(&classes)
                .arg("-cp")
                .arg(&jars)
                .arg("-sourcepath")
                .arg(source_directory)
                .arg(program)
                .args(other_programs))?;
        }

        let class_path = join_search_path([&*classes, &jars].into_iter().chain(runtime_jar))?;
        let mut command = workspace.command("java");
        command.args(tools::FAST_START_JVM_OPTIONS);
        // Keep the young generation small: reusing memory is faster than getting more.
        command.args(["-Xmn16m", "-cp"]).arg(class_path).arg(class_name);
        Ok(command)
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
    fn install_directory(&self) -> String {
        let package = self.package.trim_start_matches('@').replace('/', "-");
        format!("tools/client-{package}-{}", self.version)
    }

    /// Returns whether the version starts with the components in `prefix`. Version `2.3.1` matches
    /// an empty prefix, `2`, `2.3` and `2.3.1`, but version `20.1` does not match `2`.
    fn has_version_prefix(&self, prefix: &str) -> bool {
        let Some(rest) = self.version.strip_prefix(prefix) else {
            return false;
        };
        prefix.is_empty() || rest.is_empty() || rest.starts_with('.')
    }
}

impl fmt::Display for Client {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.package, self.version)
    }
}

/// Splits `NAME[@VERSION]` into the name and the possibly empty version. The name may start with
/// `@`, as scoped npm packages do.
fn split_specifier(specifier: &str) -> (&str, &str) {
    match specifier.rsplit_once('@') {
        Some((name, version)) if !name.is_empty() => (name, version),
        _ => (specifier, ""),
    }
}

/// Returns whether `output` is missing, or is not newer than everything in `source_directory`.
fn is_outdated(output: &Path, source_directory: &Path) -> bool {
    let modified = |path: &Path| path.metadata().and_then(|metadata| metadata.modified()).ok();
    let sources = std::fs::read_dir(source_directory).into_iter().flatten().flatten();
    let newest_source = sources.filter_map(|entry| modified(&entry.path())).max();
    modified(output) <= newest_source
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
