//! Converts the settings of a file and the arguments (the settings that the caller passes directly)
//! into a uniform list of **entries**.
//!
//! The path of a setting in a file has up to three sections. For example:
//!
//! ```text
//! services.orders.environment  .  JAVA_OPTS  .  spring.kafka.properties.partitioner.class
//! the program                     the context   the name that the client sees
//! ```
//!
//! `programs.rs` finds the program. This module separates the other two sections. The **context**
//! can contain a YAML document, a variable with further settings in it, or the name of a file in a
//! ConfigMap. It may also restrict the setting to a **profile**, such as Spring Boot's `prod`.

use std::ops::Range;

use super::super::client_config::ClientConfig;
use super::super::file_setting::{FileSetting, PathSegment, SettingValue, join_path};
use super::super::quotes::QuoteHandling;
use super::super::reference::Reference;
use super::super::setting::{NamesInFile, Setting};
use super::name_level::NameLevel;
use super::programs::{Program, SettingUsage, find_programs, to_safe_label};

/// The settings that restrict a Spring Boot document to a profile, such as
/// `spring.config.activate.on-profile`, in lower case and without separators.
const SPRING_PROFILE_CONDITIONS: [&str; 3] =
    ["springconfigactivateonprofile", "springconfigactivateoncloudplatform", "springprofiles"];

/// All input of `check-config`.
pub(in super::super) struct Entries {
    /// The settings of the file, followed by the arguments.
    pub(super) all: Vec<Entry>,
    /// The programs that the file describes.
    pub(super) programs: Vec<Program>,
}

/// One setting of the file, or one argument, with its context.
#[derive(Clone)]
pub(super) struct Entry {
    /// The setting without its context, as a line such as `name=value`.
    text: String,
    /// The names in the file. It is `None` for an argument that replaces no setting of the file.
    names_in_file: Option<NamesInFile>,
    /// The value as the file's parser returned it, if that may differ from the value in `text`.
    file_value: SettingValue,
    /// Present if the setting refers to settings that are not read.
    pub(super) reference: Option<Reference>,
    /// The levels between the program and the name that the client sees.
    pub(super) context_levels: Vec<String>,
    /// The profile that the setting is restricted to.
    pub(super) profile: Option<String>,
    /// The profiles that the setting activates, if it is `spring.profiles.active`.
    pub(super) activated_profiles: Vec<String>,
    pub(super) origin: Origin,
    /// Whether no program receives the setting, as in [`SettingUsage::is_inert`].
    pub(super) is_inert: bool,
}

/// Where a program gets a setting from.
#[derive(Clone, Copy)]
pub(super) enum Origin {
    /// A file that is embedded in the input file, as in a ConfigMap.
    EmbeddedFile,
    /// The input file itself, which may be a list of environment variables.
    InputFile,
    /// The program's startup options, such as `-Dname=value`.
    StartupOptions,
    /// An argument of `check-config`. If it has the full name of a setting in the file, it replaces
    /// only that setting, whose index is in `replaces`.
    Argument { replaces: Option<usize> },
}

impl Origin {
    /// Returns where a program gets the file's setting at `path` from.
    fn from_path(path: &[PathSegment]) -> Self {
        if path.contains(&PathSegment::File) {
            Self::EmbeddedFile
        } else if path.contains(&PathSegment::Options) {
            Self::StartupOptions
        } else {
            Self::InputFile
        }
    }

    /// Returns the priority of this origin. A setting overrides those with a lower priority. The
    /// order is that of Spring Boot and .NET.
    pub(super) const fn priority(self) -> u8 {
        match self {
            Self::EmbeddedFile => 0,
            Self::InputFile => 1,
            Self::StartupOptions => 2,
            Self::Argument { .. } => 3,
        }
    }
}

impl Entries {
    pub(in super::super) fn new(file: &[FileSetting], arguments: &[String]) -> Self {
        let (programs, usages) = find_programs(file);
        let documents = Documents::find(file);
        let mut all: Vec<_> = file
            .iter()
            .zip(usages)
            .map(|(setting, usage)| Entry::from_file_setting(setting, usage, &documents))
            .collect();

        let arguments: Vec<_> =
            arguments.iter().map(|text| Entry::from_argument(text, &all)).collect();
        all.extend(arguments);
        Self { all, programs }
    }
}

impl Entry {
    fn from_file_setting(
        setting: &FileSetting,
        usage: SettingUsage,
        documents: &Documents<'_>,
    ) -> Self {
        let path = setting.path.as_slice();

        // The name starts after the innermost document or embedded value, and after the program.
        let boundary =
            path.iter().rposition(|segment| segment.enters_value() || is_document(segment));
        let name_start = boundary.map_or(0, |index| index + 1).max(usage.program_path_length);
        let (_, name_path) = path.split_at(name_start);
        let mut name = join_path(name_path);
        let mut context = Context::parse(path, usage.program_path_length..name_start, documents);

        // Quarkus writes the profile before the name, as in `%prod.kafka.acks`.
        if let Some((profile, rest)) = name.strip_prefix('%').and_then(|rest| rest.split_once('.'))
        {
            context.profile = Some(profile.into());
            name = rest.into();
        }

        // A line with a quoted name, such as `'partitioner': 'murmur2'`, is source code. The quotes
        // around its value are only syntax, so it gets no `file_value` that could restore them.
        let last_name = path.last().and_then(PathSegment::name);
        let is_code = last_name.is_some_and(|name| name.starts_with(['"', '\'']));
        let public_path = path.get(..setting.public_segment_count).unwrap_or(path);

        let mut full_name = setting.dotted_name();
        if usage.reference.is_some() {
            full_name = join_path(Reference::list_path(path, usage.program_path_length));
            // A properties file writes the items of a list as `name[0]`.
            if let Some((list, _)) = full_name.strip_suffix(']').and_then(|it| it.rsplit_once('['))
            {
                full_name.truncate(list.len());
            }
        }

        Self {
            text: match setting.value_text() {
                Some(value) => format!("{name}={}", value.trim()),
                None => name,
            },
            names_in_file: Some(NamesInFile { full: full_name, public: join_path(public_path) }),
            file_value: if is_code { SettingValue::None } else { setting.value.clone() },
            reference: usage.reference,
            context_levels: context.levels,
            profile: context.profile,
            activated_profiles: parse_activated_profiles(setting),
            origin: Origin::from_path(path),
            is_inert: usage.is_inert,
        }
    }

    fn from_argument(text: &str, file_entries: &[Self]) -> Self {
        if let Some(replacement) = Self::replace_file_entry(text, file_entries) {
            return replacement;
        }
        Self {
            text: text.into(),
            names_in_file: None,
            file_value: SettingValue::None,
            reference: None,
            context_levels: Vec::new(),
            profile: None,
            activated_profiles: Vec::new(),
            origin: Origin::Argument { replaces: None },
            is_inert: false,
        }
    }

    /// If `argument` has the full name of an entry in the file, returns a copy of that entry with
    /// the argument's value. For example, `services.a.environment.Kafka__Partitioner=Random`
    /// changes only the service `a`.
    fn replace_file_entry(argument: &str, file_entries: &[Self]) -> Option<Self> {
        let (argument_name, value) = argument.split_once('=')?;
        let index = file_entries.iter().rposition(|entry| {
            entry.names_in_file.as_ref().is_some_and(|names| names.full == argument_name)
        })?;
        let replaced = file_entries.get(index)?;

        // An argument with just the name that the client sees is meant for all producers.
        let name = replaced.text.split('=').next()?;
        if name == argument_name {
            return None;
        }
        Some(Self {
            text: format!("{name}={value}"),
            file_value: SettingValue::None,
            reference: None,
            origin: Origin::Argument { replaces: Some(index) },
            ..replaced.clone()
        })
    }

    /// Parses the entry as a setting of `config`'s client.
    pub(super) fn to_setting(&self, config: &ClientConfig<'_>) -> Setting<'_> {
        let Some(names) = &self.names_in_file else {
            return Setting::parse_argument(&self.text, config.client);
        };

        let quote_handling =
            QuoteHandling::for_value(&self.file_value, config.client, config.accepts_properties());
        Setting::parse(&self.text, config.client).with_file_context(
            names,
            &self.file_value,
            quote_handling,
            self.reference,
        )
    }
}

/// The section of a setting's path between its program and its name.
#[derive(Default)]
struct Context {
    levels: Vec<String>,
    profile: Option<String>,
}

impl Context {
    /// Parses the segments of `path` in `range`. Each segment adds levels or selects a profile.
    fn parse(path: &[PathSegment], range: Range<usize>, documents: &Documents<'_>) -> Self {
        let mut context = Self::default();
        for (index, segment) in path.iter().enumerate().take(range.end).skip(range.start) {
            if let PathSegment::Document(number) = segment {
                let (document, _) = path.split_at(index + 1);
                if let Some(profile) = documents.profile_of(document) {
                    context.profile = Some(profile);
                } else if documents.is_independent(document) {
                    context.levels.push(format!("document{number}"));
                }
            } else if let Some(profile) = segment.name().and_then(profile_from_file_name) {
                context.profile = Some(profile.into());
            } else if !segment.enters_value() {
                let name = join_path(std::slice::from_ref(segment));
                context.levels.extend(name.split('.').map(String::from));
            }
        }
        context
    }
}

/// The documents of a file, including those of embedded files. A document is identified by its
/// path, which ends with a [`PathSegment::Document`].
struct Documents<'a> {
    /// The path of each document that is restricted to a profile, with the name of that profile.
    profiles: Vec<(&'a [PathSegment], &'a str)>,
    /// The paths of the files whose documents are independent configurations.
    multi_document_files: Vec<&'a [PathSegment]>,
}

impl<'a> Documents<'a> {
    fn find(file: &'a [FileSetting]) -> Self {
        let mut profiles = Vec::new();
        let mut multi_document_files = Vec::new();
        for setting in file {
            let Some(index) = setting.path.iter().rposition(is_document) else { continue };
            let (document, _) = setting.path.split_at(index + 1);

            if let Some(profile) = setting.value_text()
                && SPRING_PROFILE_CONDITIONS.contains(&compact_spring_name(&setting.path).as_str())
            {
                profiles.push((document, to_safe_label(profile)));
            }
            if let Some((PathSegment::Document(2..), file_path)) = document.split_last() {
                multi_document_files.push(file_path);
            }
        }

        multi_document_files.dedup();
        // Spring Boot merges the documents of a file into one configuration.
        multi_document_files.retain(|file_path| !is_spring_file(file, file_path));
        Self { profiles, multi_document_files }
    }

    /// Returns the profiles that `document` is restricted to, joined with commas.
    fn profile_of(&self, document: &[PathSegment]) -> Option<String> {
        let profiles = self.profiles.iter().filter(|(path, _)| *path == document);
        let names: Vec<_> = profiles.map(|(_, name)| *name).collect();
        if names.is_empty() { None } else { Some(names.join(",")) }
    }

    /// Returns whether `document` is one of several that are not merged into one configuration.
    fn is_independent(&self, document: &[PathSegment]) -> bool {
        document
            .split_last()
            .is_some_and(|(_, file_path)| self.multi_document_files.contains(&file_path))
    }
}

const fn is_document(segment: &PathSegment) -> bool {
    matches!(segment, PathSegment::Document(_))
}

/// Returns whether any document of the file at `file_path` has a top-level `spring` setting.
fn is_spring_file(settings: &[FileSetting], file_path: &[PathSegment]) -> bool {
    settings.iter().any(|setting| match setting.path.strip_prefix(file_path) {
        Some([_document, PathSegment::Name(name), ..]) => name.split('.').next() == Some("spring"),
        _ => false,
    })
}

/// Returns the profiles that `setting` lists if it is `spring.profiles.active`, and otherwise none.
fn parse_activated_profiles(setting: &FileSetting) -> Vec<String> {
    match setting.value_text() {
        Some(names) if compact_spring_name(&setting.path) == "springprofilesactive" => {
            names.split(',').map(|name| name.trim().into()).collect()
        }
        _ => Vec::new(),
    }
}

/// Returns the name of a Spring setting in lower case and without separators, so that
/// `spring.profiles.active` and `SPRING_PROFILES_ACTIVE` are equal. The segments before the first
/// one that starts with `spring` are skipped.
fn compact_spring_name(path: &[PathSegment]) -> String {
    let path_in_document = path.rsplit(is_document).next().unwrap_or_default();
    path_in_document
        .iter()
        .filter_map(PathSegment::name)
        .skip_while(|name| !name.to_ascii_lowercase().starts_with("spring"))
        .map(|name| NameLevel::new(name).compact)
        .collect()
}

/// Returns `prod` for `application-prod.yml` or `appsettings.prod.json`. Spring Boot and .NET read
/// such a file only when that profile is active.
fn profile_from_file_name(name: &str) -> Option<&str> {
    let rest = name.strip_prefix("application-").or_else(|| name.strip_prefix("appsettings."))?;
    rest.rsplit_once('.').map(|(profile, _extension)| profile)
}
