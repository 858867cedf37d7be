//! Reads `tests/clients.toml`, the list of third-party Kafka clients that tests compare copartition
//! with. [`install`] installs them, and builds the test programs that use them.
//!
//! The `oracle` suite asks the clients for partitions through the programs in `tests/oracle/`, and
//! the `broker` suite produces records with them through the programs in `tests/interop/clients/`.

use std::collections::BTreeSet;
use std::fmt;

use serde::Deserialize;

use crate::error::{Error, Result};
use crate::files::read;
use crate::workspace::Workspace;

mod install;
mod jvm;
mod node_addon;
mod python;
mod registry;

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
#[derive(Clone, Deserialize)]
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
    /// Whether the package's later releases are out of scope, or are in no registry.
    #[serde(default)]
    old: bool,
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
#[derive(Clone, Deserialize)]
struct OracleProgram {
    program: String,
}

/// A program of the `broker` suite that produces records with the client's own partitioner.
#[derive(Clone, Deserialize)]
pub struct Sender {
    pub program: String,
    /// The partitioner settings. The program runs once with each.
    #[serde(default = "single_unnamed_variant")]
    pub settings: Vec<String>,
}

/// A program of the `broker` suite that produces records with copartition's drop-in partitioner
/// plugged into the client.
#[derive(Clone, Deserialize)]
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

    /// Returns whether this is the first listed version of a package whose releases can be followed:
    /// it comes from a registry, is not old on purpose, and has a program in `tests/oracle/`.
    pub fn is_current(&self, client: &Client) -> bool {
        let first = self
            .iter()
            .find(|other| other.package == client.package && other.language == client.language);
        first.is_some_and(|first| first.version == client.version)
            && !client.old
            && !matches!(client.language, Language::Erlang | Language::Php | Language::Ruby)
            && !client.oracle_programs().is_empty()
    }

    /// Returns the clients that match a pattern such as `kafkajs` or `sarama@1.61`. The name may be
    /// any part of the package name, or copartition's whole name for the client. Finding no client is an error.
    pub fn matching(&self, pattern: &str) -> Result<Vec<&Client>> {
        let (name, version) = split_specifier(pattern);
        let matches: Vec<&Client> = self
            .iter()
            .filter(|client| client.package.contains(name) || client.name() == name)
            .filter(|client| client.has_version_prefix(version))
            .collect();
        if matches.is_empty() {
            return Err(format!("{CLIENT_LIST}: no client has the name {pattern}").into());
        }
        Ok(matches)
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
