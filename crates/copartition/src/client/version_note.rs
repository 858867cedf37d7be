//! Says why a client's row may be wrong for a name.

use alloc::string::ToString;
use core::fmt;

use super::package::has_own_versions;
use super::{Client, back_end, index, parts, resolve, split_name, version};
use crate::Error;

/// Says why a client's row may be wrong for the version in a name, and which versions were checked.
/// For a tool whose name stands for one of its back ends, it also says for which.
///
/// ```
/// assert!(copartition::resolve("kafkajs@2.2.4")?.version_note.is_none());
/// let note = copartition::resolve("kafkajs@9.0")?.version_note.unwrap();
/// assert!(note.to_string().starts_with("this version of kafkajs was not checked"));
/// let note = copartition::resolve("redpanda-connect")?.version_note.unwrap();
/// assert!(note.to_string().starts_with("this assumes the output kafka"));
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Copy, Debug)]
pub struct VersionNote {
    row: &'static Client,
    doubt: Option<VersionWarning>,
    assumption: Option<&'static str>,
}

#[derive(Clone, Copy, Debug)]
enum VersionWarning {
    /// The version is outside the range that was run or read.
    NotChecked,
    /// The version is older than the row, and no row describes it.
    TooOld,
    /// The version is so short that it also stands for releases of this earlier row.
    TooShort(&'static Client),
    /// The version is that of a package which is built on the client.
    FrameworkVersion,
}

impl VersionNote {
    /// Returns the note for a client's name, or else for the row of a setting at that version: a
    /// setting can have a smaller range than the default.
    ///
    /// # Errors
    ///
    /// `unknown_partitioner`.
    #[doc(hidden)]
    pub fn with_setting(name: &str, row: Option<&'static Client>) -> Result<Option<Self>, Error> {
        let (client, version, _) = parts(name);
        let row = row.filter(|row| row.name == client && row.covers_version(version));
        let of_name = resolve(name)?.version_note;
        let about_version = of_name.filter(|note| note.doubt.is_some());
        Ok(about_version.or_else(|| Self::for_name(name, row?)).or(of_name))
    }

    /// Returns what is left of the note if settings say which back end the tool uses.
    #[doc(hidden)]
    pub fn with_known_back_end(self) -> Option<Self> {
        self.doubt.map(|_| Self { assumption: None, ..self })
    }

    /// Returns the note for a name that has found this row; `None` if there is no doubt.
    pub(super) fn for_name(name: &str, row: &'static Client) -> Option<Self> {
        let (doubt, assumption) = (VersionWarning::for_name(name, row), back_end::assumption(name));
        (doubt.is_some() || assumption.is_some()).then_some(Self { row, doubt, assumption })
    }
}

impl VersionWarning {
    fn for_name(name: &str, row: &'static Client) -> Option<Self> {
        let (package, version, setting) = split_name(name);
        let version = version::numeric_part(version?)?;
        let is_checked = row.checked.is_some_and(|(oldest, newest)| {
            version::compare_common_prefix(version, oldest).is_ge()
                && version::compare_common_prefix(version, newest).is_le()
        });
        let keyed = |row: &Client| row.partitioner().map(|it| it.keyed().to_string());
        let earlier = index::rows(row.name).find(|other| {
            other.matches_setting(setting)
                && other.until.is_some_and(|until| version::spans_bound(version, until))
                && keyed(other) != keyed(row)
        });
        Some(match earlier {
            _ if has_own_versions(package) => Self::FrameworkVersion,
            _ if !version::is_within(Some(version), row.since, None) => Self::TooOld,
            Some(earlier) => Self::TooShort(earlier),
            None if is_checked => return None,
            None => Self::NotChecked,
        })
    }

    fn write(self, row: &Client, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = row.name;
        let Some(checked) = row.checked_versions() else {
            return write!(f, "no version of {name} was checked, and yours may differ");
        };
        match self {
            Self::NotChecked => write!(f, "this version of {name} was not checked")?,
            Self::TooOld => write!(
                f,
                "{name} does this only from {} on, and this version may put keys on other partitions",
                row.since.unwrap_or_default()
            )?,
            Self::TooShort(earlier) => write!(
                f,
                "this version stands for its newest release, but {name} before {} puts keys on other \
                 partitions: give the whole version",
                earlier.until.unwrap_or_default()
            )?,
            Self::FrameworkVersion => {
                write!(f, "this package is built on {name}, which has other version numbers")?;
            }
        }
        write!(f, "; the result is that of {name} {checked}")?;
        row.numbering().map_or(Ok(()), |whose| write!(f, " (the versions are {whose})"))
    }
}

impl fmt::Display for VersionNote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(doubt) = self.doubt {
            doubt.write(self.row, f)?;
        }
        let separator = if self.doubt.is_some() { "; " } else { "" };
        self.assumption.map_or(Ok(()), |assumption| write!(f, "{separator}{assumption}"))
    }
}
