//! Clients: which partitioner a client uses with which setting, and since when.

use alloc::format;
use alloc::string::String;
use core::fmt;

use crate::{Error, ErrorId, KeyPart, PARTITIONERS, Partitioner};

mod back_end;
mod condition;
mod hook;
mod index;
mod matching;
mod package;
mod similar_names;
mod snippet;
mod suggestion;
mod table;
pub mod version;
mod version_note;

use package::{canonical_client_name, has_own_versions};
use version::is_within;

pub use hook::{HOOKS, drop_in, hook};
pub use matching::MatchingSetting;
pub use snippet::{ModuleSystem, Snippet, drop_in_snippets, setting_declarations};
pub use table::CLIENTS;
pub use version_note::VersionNote;

/// A client, a range of its versions and one of its settings.
#[derive(Debug)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own about the row")]
pub struct Client {
    /// The client's name, such as `kafka-python`.
    pub name: &'static str,
    /// The first version that behaves like this; `None` if all known earlier versions do too.
    pub since: Option<&'static str>,
    /// The first version that no longer does; `None` if the current one still does.
    pub until: Option<&'static str>,
    /// The setting's short name, after the `:`; empty when the client has no other.
    pub setting: &'static str,
    /// What the user of this client writes, or sees named in its code.
    pub written: &'static str,
    /// Whether the client does this when nothing is set.
    pub default: bool,
    /// The partitioner's name.
    pub partitioner: &'static str,
    /// How common this is today.
    pub usage: Usage,
    /// How this is known: run or read.
    pub known: Known,
    /// The oldest and the newest version that was run or read; `None` if no versions are known.
    pub checked: Option<(&'static str, &'static str)>,
    /// Whether a name with a version before `since` finds this row, if no other has that version.
    accepts_older: bool,
    /// Whether `checked` is `None` on purpose.
    #[doc(hidden)]
    pub is_without_versions: bool,
    /// Whether the row's versions are too old to warn of them unasked.
    #[doc(hidden)]
    pub is_long_ago: bool,
}

/// How a row is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Known {
    /// The unmodified client was run, at this version; `tests/oracle/` has the program.
    Run(&'static str),
    /// The client's source was read.
    Read {
        /// What was read: project, version, file. Empty for ports that people write by hand.
        source: &'static str,
        /// Why the client is not run.
        why: &'static str,
    },
}

impl Known {
    /// Returns `run` or `read`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Run(_) => "run",
            Self::Read { .. } => "read",
        }
    }

    /// Returns the versions that were run.
    pub const fn version(self) -> Option<&'static str> {
        match self {
            Self::Run(version) => Some(version),
            Self::Read { .. } => None,
        }
    }

    /// Returns what was read; `None` if the client was run, and for ports that people write by
    /// hand.
    pub const fn source(self) -> Option<&'static str> {
        match self {
            Self::Read { source, .. } if !source.is_empty() => Some(source),
            _ => None,
        }
    }

    /// Returns why the client is not run.
    pub const fn why_not_run(self) -> Option<&'static str> {
        match self {
            Self::Run(_) => None,
            Self::Read { why, .. } => Some(why),
        }
    }
}

/// How common a row is today, the most common first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Usage {
    /// What a current client does when nothing is set.
    Default,
    /// A setting of a current client.
    Setting,
    /// A client, a version or a setting that is no longer current.
    Retired,
    /// What people write by hand, mostly by mistake.
    Port,
}

impl Usage {
    /// Returns the usage's name: `default`, `setting`, `retired` or `port`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Default => "default",
            Self::Setting => "setting",
            Self::Retired => "retired",
            Self::Port => "port",
        }
    }
}

impl Client {
    /// Returns the partitioner that this client uses with this setting.
    pub fn partitioner(&self) -> Option<&'static Partitioner> {
        PARTITIONERS.iter().find(|partitioner| partitioner.name() == self.partitioner)
    }

    /// Returns the setting's short name; `None` when the client has no other.
    pub fn setting_name(&self) -> Option<&'static str> {
        Some(self.setting).filter(|setting| !setting.is_empty())
    }

    /// Returns the range of versions in words, such as `2.4.0 to before 3.3.0`.
    pub fn versions(&self) -> String {
        match (self.since, self.until) {
            (Some(since), Some(until)) => format!("{since} to before {until}"),
            (Some(since), None) => format!("{since} and later"),
            (None, Some(until)) => format!("before {until}"),
            (None, None) => "every version".into(),
        }
    }

    /// Returns the versions that were run or read in words, such as `5.0.0 to 7.12.0`; `None` if no
    /// versions are known.
    pub fn checked_versions(&self) -> Option<String> {
        self.checked.map(|(oldest, newest)| match oldest == newest {
            true => oldest.into(),
            false => format!("{oldest} to {newest}"),
        })
    }

    /// Says whose version numbers the row has, for a client that people know by two numberings.
    pub fn numbering(&self) -> Option<&'static str> {
        package::numbering(self.name)
    }

    /// Returns whether the current version of the client still does this.
    pub const fn is_current(&self) -> bool {
        self.until.is_none()
    }

    /// Returns the name by which [`resolve`] finds this row: `kafkajs@1`, `sarama:murmur2`.
    pub fn full_name(&self) -> String {
        let version = self.until.map(|until| format!("@{}", version::newest_before(until)));
        let setting = self.setting_name().filter(|_| !self.default);
        let setting = setting.map(|setting| format!(":{setting}"));
        format!("{}{}{}", self.name, version.unwrap_or_default(), setting.unwrap_or_default())
    }

    /// Returns the default that the client had before this row.
    #[doc(hidden)]
    pub fn earlier_default(&self) -> Option<&'static Self> {
        let mut rows = client_rows(self.name).ok()?;
        rows.find(|other| other.default && other.until.is_some() && other.until == self.since)
    }

    /// Whether a name with this setting, or without any, means this row.
    fn matches_setting(&self, setting: Option<&str>) -> bool {
        setting.map_or(self.default, |setting| self.setting == setting && !setting.is_empty())
    }

    fn covers_version(&self, version: Option<&str>) -> bool {
        is_within(version, self.since, self.until)
    }
}

impl fmt::Display for Client {
    /// Writes the row in words: `librdkafka 0.9.1 and later, partitioner=consistent_random (default)`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)?;
        if self.since.is_some() || self.until.is_some() {
            write!(f, " {}", self.versions())?;
        }
        if !self.written.is_empty() {
            write!(f, ", {}", self.written)?;
        }
        if self.default {
            f.write_str(" (default)")?;
        }
        Ok(())
    }
}

/// A name's partitioner, and the client row that the name stands for.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Resolved {
    /// The partitioner.
    pub partitioner: &'static Partitioner,
    /// The client, version range and setting that the name was resolved to; `None` for a rule's
    /// name, and for a part of the key.
    pub client: Option<&'static Client>,
    /// Why the row may be wrong for the name: its version was not checked, or it leaves the tool's
    /// back end open. `None` if there is no such doubt.
    pub version_note: Option<VersionNote>,
}

/// Finds what a name stands for: exact `client[@version][:setting]`, then aliases and rule names.
///
/// A version is looked up in the client's ranges, so `kafkajs@1.16.0` is `kafkajs@1`; `java@3` is the
/// newest 3.x, and a `v` before the numbers or a label after them is left out. A version that was not
/// checked gets the nearest row, and a [`VersionNote`]. A client can also be named by its package: `confluent-kafka-python`,
/// `@platformatic/kafka`, `IBM/sarama`. In the client's name, letter case is ignored and `_` equals `-`.
///
/// # Errors
///
/// `unknown_partitioner`, with the names that may have been meant.
///
/// ```
/// let resolved = copartition::resolve("librdkafka")?;
/// assert_eq!(resolved.partitioner.name(), "librdkafka:consistent_random");
/// assert_eq!(
///     resolved.client.unwrap().to_string(),
///     "librdkafka 0.9.1 and later, partitioner=consistent_random (default)"
/// );
/// assert_eq!(copartition::resolve("kafkajs@1.16.0")?.partitioner.name(), "kafkajs@1");
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn resolve(name: &str) -> Result<Resolved, Error> {
    if let Some((base, _)) = split_key_part(name) {
        let partitioner = find(name).ok_or_else(|| unknown_partitioner(name))?;
        return Ok(Resolved { partitioner, client: None, ..resolve(base)? });
    }
    let Some(row) = find_client_row(name) else {
        let partitioner = find_by_name_or_alias(name).ok_or_else(|| unknown_partitioner(name))?;
        return Ok(Resolved {
            partitioner,
            client: find_row_for_alias(partitioner, name),
            version_note: None,
        });
    };
    let partitioner = row.partitioner().ok_or_else(|| unknown_partitioner(name))?;
    Ok(Resolved { partitioner, client: Some(row), version_note: VersionNote::for_name(name, row) })
}

/// Finds only the partitioner that [`resolve`] finds, which is quicker and allocates nothing.
pub(crate) fn find(name: &str) -> Option<&'static Partitioner> {
    if let Some((base, part)) = split_key_part(name) {
        return find(base)?.by_part(KeyPart::parse(part)?);
    }
    find_client_row(name).map_or_else(|| find_by_name_or_alias(name), Client::partitioner)
}

/// Splits `java+before=:` at its plus sign. A version can have such a sign too, as in `java@3.9.0+build7`.
fn split_key_part(name: &str) -> Option<(&str, &str)> {
    let mut signs = name.bytes().enumerate().filter(|(_, byte)| *byte == b'+');
    signs.find_map(|(at, _)| {
        let (base, part) = (name.get(..at)?, name.get(at + 1..)?);
        let word = part.split('+').next()?;
        let is_part = word.contains('=') || word.starts_with("before") || word.starts_with("after");
        (is_part || !base.contains('@')).then_some((base, part))
    })
}

#[cold]
pub(crate) fn unknown_partitioner(name: &str) -> Error {
    let remedy = match split_key_part(name) {
        Some((base, part)) if find(base).is_some() || part.contains('=') => {
            suggestion::for_key_part()
        }
        _ => suggestion::for_partitioner(name),
    };
    Error::unknown_name(ErrorId::UnknownPartitioner, name, &remedy)
}

fn find_by_name_or_alias(name: &str) -> Option<&'static Partitioner> {
    let mut all = PARTITIONERS.iter();
    let exact = all.clone().find(|it| it.name() == name || it.aliases().contains(&name));
    exact.or_else(|| all.find(|it| parts(it.name()) == parts(name)))
}

/// Among the clients with this partitioner: the one that uses the alias itself, or else the one in
/// the partitioner's name.
fn find_row_for_alias(partitioner: &Partitioner, alias: &str) -> Option<&'static Client> {
    let mut rows = CLIENTS.iter().filter(|row| row.partitioner == partitioner.name());
    let own = rows.clone().find(|row| row.written.contains(alias));
    own.or_else(|| rows.find(|row| partitioner.name().starts_with(row.name)))
}

/// Returns the rows of one client, today's and earlier ones.
///
/// # Errors
///
/// `unknown_client`, with the names that may have been meant.
///
/// ```
/// assert_eq!(copartition::client_rows("kafkajs")?.count(), 4);
/// let error = copartition::client_rows("kafkajz").map(|_| ()).unwrap_err();
/// assert_eq!(error.to_string(), r#"unknown client "kafkajz", did you mean kafkajs?"#);
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn client_rows(name: &str) -> Result<impl Iterator<Item = &'static Client>, Error> {
    match index::rows(canonical_client_name(name)).next() {
        Some(client) => Ok(CLIENTS.iter().filter(|row| row.name == client.name)),
        None => {
            Err(Error::unknown_name(ErrorId::UnknownClient, name, &suggestion::for_client(name)))
        }
    }
}

fn find_client_row(name: &str) -> Option<&'static Client> {
    // Most names are only a client's, and need not be split.
    if let Some(row) = index::rows(name).find(|row| row.default && row.is_current()) {
        return Some(row);
    }
    let (client, version, setting) = parts(name);
    if version.is_some_and(|version| version::numeric_part(version).is_none()) {
        return None;
    }
    let chosen = || index::rows(client).filter(|row| row.matches_setting(setting));
    let nearest = || chosen().find(|row| row.accepts_older && is_within(version, None, row.until));
    chosen().find(|row| row.covers_version(version)).or_else(nearest)
}

/// Splits `client[@version][:setting]`. A package's name stands for its client, and a version is cut
/// to its numbers. The version of a package that counts its own releases says nothing about the
/// client's, so it is left out.
#[doc(hidden)]
pub fn parts(name: &str) -> (&str, Option<&str>, Option<&str>) {
    let (package, version, setting) = split_name(name);
    let version = version.and_then(|written| match version::numeric_part(written) {
        Some(_) if has_own_versions(package) => None,
        numbers => numbers.or(Some(written)),
    });
    let is_client = index::rows(package).next().is_some();
    (if is_client { package } else { canonical_client_name(package) }, version, setting)
}

fn split_name(name: &str) -> (&str, Option<&str>, Option<&str>) {
    let (head, setting) = match name.split_once(':') {
        Some((head, setting)) => (head, Some(setting)),
        None => (name, None),
    };
    // The name of a scoped npm package starts with `@`, like a version.
    match head.rsplit_once('@') {
        Some((client, version)) if !client.is_empty() => (client, Some(version), setting),
        _ => (head, None, setting),
    }
}
