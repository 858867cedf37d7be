//! The input of `check-config`: the settings of a configuration file, independent of its syntax.
//!
//! The parsers in `copartition-input` flatten YAML, JSON, properties and other formats into a list
//! of [`FileSetting`]s. For example, the YAML `kafka: {brokers: [a]}` becomes one setting with the
//! path `Document(1)`, `Name("kafka")`, `Name("brokers")`, `Item(0)` and the value `a`.

use crate::secret::Secret;

/// One setting of a configuration file.
#[derive(Clone, Debug)]
pub struct FileSetting {
    /// The path from the root of the file to the setting.
    pub path: Vec<PathSegment>,
    /// The setting's value.
    pub value: SettingValue,
    /// The number of leading segments of `path` that are certainly names. The remaining segments
    /// were parsed out of a value and may be part of a password, so they are shown only if the
    /// setting concerns partitioning.
    pub public_segment_count: usize,
}

/// One segment of the path to a setting.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PathSegment {
    /// The document with this number, counted from 1. A YAML file can contain several documents.
    Document(usize),
    /// A field, a section or a variable. The name may have several levels, such as `a.b`.
    Name(String),
    /// The list item with this index, counted from 0.
    Item(usize),
    /// A value that contains an entire file, as in a Kubernetes ConfigMap.
    File,
    /// A value that contains a program's startup options, such as the options of a JVM.
    Options,
}

/// The value of a setting, as far as the file reveals it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SettingValue {
    /// The setting is a name without a value.
    None,
    /// The value that the program receives. The quotes of the file's syntax are already removed.
    Exact(Secret),
    /// The rest of a line in a properties file, including any quotes.
    Property(Secret),
    /// The rest of a line in an INI file, including any quotes.
    Ini(Secret),
    /// The value is encrypted, or is stored in another file.
    External,
    /// The value contains further settings, which could not be parsed.
    Unparsed,
    /// The value is a program's startup options, which come from elsewhere: `JAVA_OPTS=${JAVA_OPTS}`.
    PassedOn,
}

impl FileSetting {
    /// Creates a setting whose entire path is safe to show.
    pub fn new(path: Vec<PathSegment>, value: SettingValue) -> Self {
        Self { public_segment_count: path.len(), path, value }
    }

    /// Returns the text of the value, if the file contains it.
    pub fn value_text(&self) -> Option<&str> {
        match &self.value {
            SettingValue::Exact(text) | SettingValue::Property(text) | SettingValue::Ini(text) => {
                Some(text.expose())
            }
            _ => None,
        }
    }

    /// Returns the path as one name, such as `kafka.brokers.0`.
    pub fn dotted_name(&self) -> String {
        join_path(&self.path)
    }

    /// Returns the value of the first of `settings` whose path is `parent` followed by `names`.
    pub fn find_value<'a>(
        settings: impl IntoIterator<Item = &'a Self>,
        parent: &[PathSegment],
        names: &[&str],
    ) -> Option<&'a str> {
        let matches_names = |relative_path: &[PathSegment]| {
            relative_path.iter().map(PathSegment::name).eq(names.iter().copied().map(Some))
        };
        settings
            .into_iter()
            .find(|setting| setting.path.strip_prefix(parent).is_some_and(matches_names))?
            .value_text()
    }
}

impl PathSegment {
    /// Returns the name if this is a [`Name`](Self::Name) segment.
    pub fn name(&self) -> Option<&str> {
        match self {
            Self::Name(name) => Some(name),
            _ => None,
        }
    }

    /// Returns whether the following segments were parsed out of another setting's value.
    pub(super) const fn enters_value(&self) -> bool {
        matches!(self, Self::File | Self::Options)
    }
}

/// Joins the segments of a path with dots, and removes any password from them.
pub(super) fn join_path(path: &[PathSegment]) -> String {
    let levels = path.iter().filter_map(|segment| match segment {
        PathSegment::Document(1) | PathSegment::File | PathSegment::Options => None,
        PathSegment::Document(number) => Some(format!("document{number}")),
        PathSegment::Name(name) => Some(sanitize_name(name)),
        PathSegment::Item(index) => Some(index.to_string()),
    });
    levels.collect::<Vec<_>>().join(".")
}

/// Makes a name safe to show, and to parse again as the left side of `name=value`.
///
/// A colon becomes a dot, because .NET separates levels with colons. Any other character that would
/// end a name becomes `_`. Otherwise the parser would split the text at the wrong position, and the
/// value could be shown as part of the name.
fn sanitize_name(name: &str) -> String {
    let ends_name = |character: char| character.is_whitespace() || "=('\"".contains(character);
    remove_password(name.trim_matches(['"', '\''])).replace(':', ".").replace(ends_name, "_")
}

/// Removes the password from a name that is an address with credentials.
///
/// `https://user:password@host` becomes `https://user@host`. The user name stays, because it may be
/// the only difference between two blocks of settings. In `https://token@host`, the single word may
/// be a secret, so it is removed. Without a scheme, `user@host` stays as it is.
fn remove_password(name: &str) -> String {
    let Some((before_host, host)) = name.rsplit_once('@') else { return name.into() };
    let scheme_length = before_host.find("://").map_or(0, |index| index + "://".len());
    let (scheme, credentials) = before_host.split_at(scheme_length);
    match credentials.split_once(':') {
        Some((user, _)) => format!("{scheme}{user}@{host}"),
        None if scheme.is_empty() => name.into(),
        None => format!("{scheme}{host}"),
    }
}

/// The settings of a file, sorted by their paths, so that those under one path are found quickly.
pub(super) struct SettingIndex<'a>(Vec<&'a FileSetting>);

impl<'a> SettingIndex<'a> {
    pub(super) fn new(file: &'a [FileSetting]) -> Self {
        let mut sorted: Vec<_> = file.iter().collect();
        sorted.sort_by_key(|setting| &setting.path);
        Self(sorted)
    }

    /// Returns the settings whose paths start with `parent`.
    pub(super) fn under(&self, parent: &[PathSegment]) -> impl Iterator<Item = &'a FileSetting> {
        let start = self.0.partition_point(|setting| setting.path.as_slice() < parent);
        self.0.iter().skip(start).copied().take_while(move |it| it.path.starts_with(parent))
    }

    /// Returns the value of the setting whose path is `parent` followed by `names`.
    pub(super) fn find_value(&self, parent: &[PathSegment], names: &[&str]) -> Option<&'a str> {
        FileSetting::find_value(self.under(parent), parent, names)
    }
}
