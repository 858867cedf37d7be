//! Installs and starts the real clients for tests. They are listed in `tests/clients.toml`, which
//! also explains its members.

use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use serde::Deserialize;
use serde_json::{Map, Value, json};

use crate::npm;
use crate::tools::{self, MISSING};
use crate::virtualenv::{self, Requirements};
use crate::workspace::{Result, Workspace, capture_stdout, lock_directory, read, run};

const PATH: &str = "tests/clients.toml";

/// Every client, the newest version of each first.
#[derive(Deserialize)]
pub struct ClientList {
    client: Vec<Client>,
}

/// A client at a version. `cargo test -p oracle` finds misspelled members.
#[derive(Deserialize)]
pub struct Client {
    pub package: String,
    pub version: String,
    pub host: Language,
    #[serde(default)]
    name: String,
    #[serde(default)]
    pub with: Vec<String>,
    #[serde(default)]
    runtime: String,
    #[serde(default)]
    pub slow: bool,
    #[serde(default)]
    partitioners: Vec<OracleProgram>,
    #[serde(default)]
    serializers: Vec<OracleProgram>,
    #[serde(default)]
    assigners: Vec<OracleProgram>,
    pub sends: Option<Sender>,
    pub drop_in: Option<DropIn>,
}

/// Where a client runs.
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

#[derive(Deserialize)]
struct OracleProgram {
    program: String,
}

#[derive(Deserialize)]
pub struct Sender {
    pub program: String,
    #[serde(default = "one_without_a_name")]
    pub settings: Vec<String>,
}

#[derive(Deserialize)]
pub struct DropIn {
    pub program: String,
    #[serde(default)]
    pub threads: bool,
    #[serde(default = "one_without_a_name")]
    pub kinds: Vec<String>,
}

fn one_without_a_name() -> Vec<String> {
    vec![String::new()]
}

impl ClientList {
    pub fn read(workspace: &Workspace) -> Result<Self> {
        toml::from_str(&read(&workspace.path(PATH))?).map_err(|why| format!("{PATH}: {why}"))
    }

    pub fn iter(&self) -> impl Iterator<Item = &Client> {
        self.client.iter()
    }

    /// Finds the newest version of a package: `kafka-python`, or of a line, `kafka-python@2`.
    pub fn newest(&self, package: &str) -> Result<&Client> {
        let (name, version) = split(package);
        let found = |client: &&Client| client.package == name && client.is_of(version);
        self.client.iter().find(found).ok_or_else(|| format!("{PATH}: no {package}"))
    }

    /// Returns the same as a requirement for pip.
    pub fn pip_requirement(&self, package: &str) -> Result<String> {
        self.newest(package).map(|client| format!("{}=={}", client.package, client.version))
    }

    /// Whether the client runs without `--all`. Of most old versions, only the vectors are checked then.
    pub fn runs_by_default(&self, client: &Client) -> bool {
        let newest = self.iter().find(|it| it.package == client.package);
        let is_newest = newest.is_some_and(|it| it.version == client.version);
        !client.slow && (is_newest || client.sends.is_some() || client.drop_in.is_some())
    }

    /// Finds all clients whose package name contains the text: `kafkajs`, `sarama@1.61`.
    pub fn matching(&self, pattern: &str) -> Result<Vec<&Client>> {
        let (name, version) = split(pattern);
        let found = |client: &&Client| client.package.contains(name) && client.is_of(version);
        match self.client.iter().filter(found).collect::<Vec<_>>() {
            none if none.is_empty() => Err(format!("{PATH}: no client has the name {pattern}")),
            clients => Ok(clients),
        }
    }

    /// Installs a client, builds a program of the checkout with it, and returns the command that
    /// starts it.
    pub fn start(&self, workspace: &Workspace, client: &Client, program: &str) -> Result<Command> {
        let path = workspace.path(program);
        match client.host {
            Language::Python => {
                let mut command = client.python(workspace)?;
                command.arg(path);
                Ok(command)
            }
            Language::Node => {
                let mut command = workspace.command(client.node(workspace)?);
                command.arg(path).current_dir(client.packages(workspace)?);
                command.env("PYTHON", tools::find_oldest_python()?);
                Ok(command)
            }
            Language::Jvm => client.java(workspace, &path, None),
            Language::Go => {
                let pinned = format!("{} v{}\n", client.package, client.version);
                holds(&path.join("go.mod"), &pinned)?;
                let built = program.trim_start_matches("tests/").replace('/', "-");
                Ok(workspace.command(tools::go(workspace, &format!("tools/go-{built}"), &path)?))
            }
            Language::Rust => client.rust(workspace, &path),
            Language::Erlang => script(workspace, "escript", "Erlang (escript)", &path),
            Language::Php => script(workspace, "php", "PHP (php-cli)", &path),
            Language::Ruby => {
                let mut command = script(workspace, "ruby", "Ruby", &path)?;
                if client.with == ["librdkafka"] {
                    command.arg(self.librdkafka(workspace)?);
                }
                Ok(command)
            }
        }
    }

    /// Downloads the clients for the JVM. A failure is reported by the suite that needs the client.
    pub fn download_jars(&self, workspace: &Workspace, all: bool) {
        let clients =
            self.iter().filter(|it| it.host == Language::Jvm && (all || self.runs_by_default(it)));
        let poms: Vec<_> = clients.filter_map(|client| client.pom(workspace).ok()).collect();
        let _ = tools::jars(workspace, &poms);
    }

    /// Finds the shared librdkafka that the newest confluent-kafka has in its wheel.
    pub fn librdkafka(&self, workspace: &Workspace) -> Result<PathBuf> {
        let requirements =
            Requirements::default().with([self.pip_requirement("confluent-kafka")?]).wheels_only();
        let interpreter = tools::find_oldest_python()?;
        let python =
            virtualenv::create(workspace, "tools/librdkafka-wheel", &interpreter, &requirements)?;
        let found = capture_stdout(workspace.command(python).args([
            "-c",
            "import confluent_kafka, glob, os; print(*glob.glob(os.path.join(os.path.dirname(\
             confluent_kafka.__file__) + '.libs', 'librdkafka-*')))",
        ]))?;
        Ok(PathBuf::from(found.trim()))
    }
}

impl Client {
    /// copartition's name for the client.
    pub fn name(&self) -> &str {
        if self.name.is_empty() { &self.package } else { &self.name }
    }

    /// `client@version[:setting]`, as copartition and the broker's tests call it.
    pub fn with(&self, setting: &str) -> String {
        let mark = if setting.is_empty() { "" } else { ":" };
        format!("{}@{}{mark}{setting}", self.name(), self.version)
    }

    /// The programs in `tests/oracle/HOST/` that run it, each once.
    pub fn oracle_programs(&self) -> BTreeSet<&str> {
        let asked = [&self.partitioners, &self.serializers, &self.assigners].into_iter().flatten();
        asked.map(|asked| &*asked.program).collect()
    }

    /// The folder of its programs, in `tests/oracle/` and in `tests/interop/clients/`.
    pub fn folder(&self) -> String {
        format!("{:?}", self.host).to_lowercase()
    }

    /// Installs an npm package, and returns the folder that has it in `node_modules`.
    pub fn packages(&self, workspace: &Workspace) -> Result<PathBuf> {
        let pinned = format!("{}@{}", self.package, self.version);
        npm::install_package(workspace, &self.installed(), &pinned)
    }

    /// Installs a package from PyPI, and returns the command of the Python that has it.
    pub fn python(&self, workspace: &Workspace) -> Result<Command> {
        let pinned = format!("{}=={}", self.package, self.version);
        let packages = std::iter::once(pinned).chain(self.with.iter().cloned());
        if self.runtime.is_empty() {
            let interpreter = tools::find_oldest_python()?;
            let requirements = Requirements::default().with(packages);
            let python =
                virtualenv::create(workspace, &self.installed(), &interpreter, &requirements)?;
            return Ok(workspace.command(python));
        }
        let interpreter = tools::find_python(&self.runtime)
            .ok_or_else(|| format!("{MISSING}CPython {}", self.runtime))?;
        // For an old Python the packages go into a folder: it has no venv module, or only an old pip.
        let target = workspace.target_path(&self.installed());
        let _alone = lock_directory(&target)?;
        if !target.exists() {
            run(workspace
                .command(&interpreter)
                .args(["-m", "pip", "install", "--quiet", "--no-compile", "--target"])
                .arg(&target)
                .args(packages))?;
        }
        let mut command = workspace.command(interpreter);
        // It would write its compiled modules into the checkout.
        command.arg("-B").env("PYTHONPATH", target);
        Ok(command)
    }

    /// The Node.js that runs it.
    pub fn node(&self, workspace: &Workspace) -> Result<PathBuf> {
        match &*self.runtime {
            "" => tools::find_node(),
            release => npm::install_node(workspace, release),
        }
    }

    /// The folder of its jars, and the pom with its profile and its version.
    fn pom(&self, workspace: &Workspace) -> Result<(PathBuf, String)> {
        let profile = format!("<id>{}</id>", self.package);
        let active = "<activation><activeByDefault>true</activeByDefault></activation>";
        let pom = read(&workspace.path("tests/oracle/jvm/pom.xml"))?
            .replace(">oracle<", &format!(">{}-{}<", self.package, self.version))
            .replace("${oracle.version}", &self.version)
            .replace(&profile, &format!("{profile}{active}"));
        Ok((workspace.target_path(&self.installed()), pom))
    }

    /// Compiles a program, and what it shares with others in its folder, against the client's jars.
    /// It runs with `jar` too.
    pub fn java(
        &self,
        workspace: &Workspace,
        program: &Path,
        jar: Option<&Path>,
    ) -> Result<Command> {
        // Jars and classes of an earlier run can be here although Java is gone.
        static JAVA: OnceLock<Result<PathBuf>> = OnceLock::new();
        JAVA.get_or_init(tools::find_java).clone()?;
        let (jars, pom) = self.pom(workspace)?;
        tools::jars(workspace, &[(jars.clone(), pom)])?;
        let (jars, classes) =
            (jars.join("*"), workspace.target_path(&format!("{}-classes", self.installed())));
        let (folder, class) =
            (program.parent().unwrap_or(program), program.file_stem().unwrap_or_default());
        let _alone = lock_directory(&classes)?;
        let changed = |path: &Path| path.metadata().and_then(|file| file.modified()).ok();
        let sources = std::fs::read_dir(folder).into_iter().flatten().flatten();
        let newest = sources.filter_map(|file| changed(&file.path())).max();
        if changed(&classes.join(class).with_extension("class")) <= newest {
            // With all other programs for this client: javac takes longer to start than to compile.
            let others = self.oracle_programs().into_iter().map(|name| folder.join(name));
            let others = others.filter(|path| path != program && path.exists());
            run(workspace
                .command("javac")
                .args(tools::FAST_START_JVM_OPTIONS.map(|option| format!("-J{option}")))
                .args(["-proc:none", "-nowarn", "-Xlint:none", "-d"])
                .arg(&classes)
                .arg("-cp")
                .arg(&jars)
                .arg("-sourcepath")
                .arg(folder)
                .arg(program)
                .args(others))?;
        }
        let class_path = [&*classes, &jars].into_iter().chain(jar);
        let class_path = std::env::join_paths(class_path).map_err(|why| why.to_string())?;
        let mut command = workspace.command("java");
        // Little room for new objects: it is faster to use memory again than to get more.
        command
            .args(tools::FAST_START_JVM_OPTIONS)
            .args(["-Xmn16m", "-cp"])
            .arg(class_path)
            .arg(class);
        Ok(command)
    }

    /// Builds the binary of the package with the program's name. If a program contains several
    /// client versions, `CLIENT_VERSION` chooses one.
    fn rust(&self, workspace: &Workspace, program: &Path) -> Result<Command> {
        let package = program.parent().unwrap_or(program);
        holds(&package.join("Cargo.toml"), &format!("\"={}\"", self.version))?;
        let target = workspace.target_path(&format!("tools/rust-{}", self.package));
        run(workspace
            .cargo()
            .args(["build", "--quiet", "--locked", "--manifest-path"])
            .arg(package.join("Cargo.toml"))
            .arg("--target-dir")
            .arg(&target))?;
        let built = target.join("debug").join(program.file_name().unwrap_or_default());
        let mut command = workspace.command(built);
        command.env("CLIENT_VERSION", &self.version);
        Ok(command)
    }

    /// Where it is installed, under `target/`.
    fn installed(&self) -> String {
        let package = self.package.trim_start_matches('@').replace('/', "-");
        format!("tools/client-{package}-{}", self.version)
    }

    fn is_of(&self, version: &str) -> bool {
        let rest = self.version.strip_prefix(version);
        rest.is_some_and(|rest| version.is_empty() || rest.is_empty() || rest.starts_with('.'))
    }
}

impl std::fmt::Display for Client {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} {}", self.package, self.version)
    }
}

/// Collects errors, such as programs that could not be built. The task goes on, and fails at the end.
#[derive(Default)]
pub struct Failures {
    missing: BTreeSet<String>,
    failed: Vec<String>,
}

impl Failures {
    /// Returns the value, or stores the error.
    pub fn record<T>(&mut self, built: Result<T>) -> Option<T> {
        built.map_err(|why| self.add(why)).ok()
    }

    pub fn add(&mut self, why: String) {
        match why.strip_prefix(MISSING) {
            Some(toolchain) => _ = self.missing.insert(toolchain.to_owned()),
            None => self.failed.push(why),
        }
    }

    pub fn extend(&mut self, others: Self) {
        self.missing.extend(others.missing);
        self.failed.extend(others.failed);
    }

    /// Fails if there is an error. Build errors come before missing toolchains.
    pub fn into_result(self) -> Result {
        let missing: Vec<String> = self.missing.into_iter().collect();
        match (self.failed.is_empty(), missing.is_empty()) {
            (true, true) => Ok(()),
            (true, false) => Err(format!("{MISSING}{}", missing.join(", "))),
            (false, _) => Err(self.failed.join("\n")),
        }
    }
}

/// Returns a command in the format that the test programs read.
pub fn command_to_json(command: &Command) -> Value {
    let text = |text: &OsStr| Value::from(text.to_string_lossy());
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    let environment: Map<String, Value> = command
        .get_envs()
        .filter_map(|(name, value)| Some((name.to_string_lossy().into_owned(), text(value?))))
        .collect();
    json!({
        "command": words.map(text).collect::<Vec<_>>(),
        "folder": command.get_current_dir(),
        "environment": environment,
    })
}

/// `NAME[@VERSION]`, where a name may start with `@`.
fn split(name: &str) -> (&str, &str) {
    name.rsplit_once('@').filter(|(name, _)| !name.is_empty()).unwrap_or((name, ""))
}

/// Fails unless a file pins the client's version: otherwise the program would use another one.
fn holds(file: &Path, pinned: &str) -> Result {
    match read(file)?.contains(pinned) {
        true => Ok(()),
        false => Err(format!("{}: wanted {}, as in {PATH}", file.display(), pinned.trim())),
    }
}

fn script(workspace: &Workspace, runtime: &str, what: &str, program: &Path) -> Result<Command> {
    capture_stdout(Command::new("sh").args(["-c", &format!("command -v {runtime}")]))
        .map_err(|_| format!("{MISSING}{what}"))?;
    let mut command = workspace.command(runtime);
    command.arg(program);
    Ok(command)
}
