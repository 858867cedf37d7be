//! Reads `tests/clients.toml`, the list of third-party Kafka clients that tests compare copartition
//! with. [`install`] installs them, and builds the test programs that use them.
//!
//! The `oracle` suite asks the clients for partitions through the programs in `tests/oracle/`, and
//! the `broker` suite produces records with them through the programs in `tests/interop/clients/`.

use std::collections::BTreeSet;

use crate::error::{Error, Result};
use crate::files::read;
use crate::workspace::Workspace;

#[path = "../../../tests/oracle/src/client_list.rs"]
mod client_list;
mod install;
mod jvm;
mod node_addon;
mod python;
mod registry;

use client_list::CLIENT_LIST;
pub(crate) use client_list::{Client, ClientList, DropIn, Language};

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

    /// Returns the clients that match a pattern such as `kafkajs` or `sarama@1.38`. The name may be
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
        let partitioners = self.partitioners.iter().map(|entry| entry.program.as_str());
        let serializers = self.serializers.iter().map(|entry| entry.program.as_str());
        let assigners = self.assigners.iter().map(|entry| entry.program.as_str());
        partitioners.chain(serializers).chain(assigners).collect()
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

/// Splits `NAME[@VERSION]` into the name and the possibly empty version. The name may start with
/// `@`, as scoped npm packages do.
fn split_specifier(specifier: &str) -> (&str, &str) {
    match specifier.rsplit_once('@') {
        Some((name, version)) if !name.is_empty() => (name, version),
        _ => (specifier, ""),
    }
}
