//! A setting of a file with its place there, as the readers of all syntaxes give it.

use crate::secret::Secret;

/// One setting of a configuration file.
#[derive(Clone, Debug)]
pub struct FileSetting {
    /// The way from the start of the file to the setting.
    pub path: Vec<PathSegment>,
    /// Its value.
    pub value: SettingValue,
    /// How many steps of `place` are surely names. The others were cut out of a value and may be a
    /// password, so they are shown only if the setting is about partitions.
    pub public_segment_count: usize,
}

/// One step on the way to a setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PathSegment {
    /// Into the document with this number, from 1.
    Document(usize),
    /// Into a member, a section or a variable. The name may have several levels, such as `a.b`.
    Name(String),
    /// Into the item of a list with this index, from 0.
    Item(usize),
    /// Into a value that is a whole file, as in a ConfigMap.
    File,
    /// Into a value that has settings for the start of a program, such as the options of a JVM.
    Options,
}

/// What a file says about the value of a setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SettingValue {
    /// The setting is only a name.
    None,
    /// The value that the program gets. The quotes of the file's syntax are already removed.
    Exact(Secret),
    /// The rest of a line in a properties file, with its quotes.
    Property(Secret),
    /// The rest of a line in an INI file, with its quotes.
    Ini(Secret),
    /// The value is encrypted, or is in another file.
    External,
    /// The value holds more settings, which could not be read.
    Unparsed,
}

impl FileSetting {
    /// Makes a setting whose steps are all names.
    pub fn new(place: Vec<PathSegment>, value: SettingValue) -> Self {
        Self { public_segment_count: place.len(), path: place, value }
    }

    /// Returns the text of the value, if it has one.
    pub fn value_text(&self) -> Option<&str> {
        match &self.value {
            SettingValue::Exact(text) | SettingValue::Property(text) | SettingValue::Ini(text) => {
                Some(text.expose())
            }
            _ => None,
        }
    }

    /// Returns the whole name, with a dot between its levels.
    pub fn dotted_name(&self) -> String {
        dotted(&self.path)
    }

    /// Returns the text of the setting that has these `names` inside the place `outer`.
    pub fn find_value<'a>(
        all: &'a [Self],
        outer: &[PathSegment],
        names: &[&str],
    ) -> Option<&'a str> {
        let is_it = |inner: &[PathSegment]| {
            inner.iter().map(PathSegment::name).eq(names.iter().copied().map(Some))
        };
        all.iter().find(|it| it.path.strip_prefix(outer).is_some_and(is_it))?.value_text()
    }
}

impl PathSegment {
    /// Returns the name, if the step has one.
    pub fn name(&self) -> Option<&str> {
        match self {
            Self::Name(name) => Some(name),
            _ => None,
        }
    }

    pub(super) const fn is_into_value(&self) -> bool {
        matches!(self, Self::File | Self::Options)
    }
}

/// Joins steps with dots. A name must not have a sign that ends one, or its value would be shown as a
/// part of it. .NET writes `:` between levels.
pub(super) fn dotted(steps: &[PathSegment]) -> String {
    let ends = |c: char| c.is_whitespace() || "=('\"".contains(c);
    let levels = steps.iter().filter_map(|step| match step {
        PathSegment::Document(1) | PathSegment::File | PathSegment::Options => None,
        PathSegment::Document(number) => Some(format!("document{number}")),
        PathSegment::Name(name) => {
            let name = without_password(name.trim_matches(['"', '\'']));
            Some(name.replace(':', ".").replace(ends, "_"))
        }
        PathSegment::Item(index) => Some(index.to_string()),
    });
    levels.collect::<Vec<_>>().join(".")
}

/// A name may be an address with a login. The user stays, since it may be all that tells two blocks
/// apart. A login of one word in a URL may be a token.
fn without_password(name: &str) -> String {
    let Some((start, host)) = name.rsplit_once('@') else { return name.into() };
    let (scheme, login) = start.split_at(start.find("://").map_or(0, |at| at + "://".len()));
    match login.split_once(':') {
        Some((user, _)) => format!("{scheme}{user}@{host}"),
        None if scheme.is_empty() => name.into(),
        None => format!("{scheme}{host}"),
    }
}
