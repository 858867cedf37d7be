//! The settings through which a program gets further settings from a source that is not read.

use super::file_setting::{FileSetting, PathSegment, SettingValue};

/// The settings of Spring Boot and Quarkus that name further sources, in lower case and without
/// separators.
const IMPORTS: [&str; 5] = [
    "quarkusconfiglocations",
    "springcloudconfiguri",
    "springconfigadditionallocation",
    "springconfigimport",
    "springconfiglocation",
];

/// The fields of Compose and Kubernetes whose whole content is one reference, or a list of them.
const REFERENCE_FIELDS: [&str; 4] = ["envFrom", "env_file", "extends", "include"];

/// A setting that refers to another source.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reference {
    /// `env_file` or `envFrom`. The program's own variables override those of the source.
    Variables,
    /// Compose's `extends`. The service's own settings override those of the other service.
    Extends,
    /// Compose's `include`, which adds services.
    Include,
    /// One of [`IMPORTS`], or startup options that are only passed on. The source can override the
    /// file that names it.
    Import,
}

impl Reference {
    /// Returns whether `setting` is an [`Import`](Self::Import), in any spelling:
    /// `spring.config.import[0]`, `SPRING_CONFIG_ADDITIONALLOCATION`.
    pub(super) fn is_import(setting: &FileSetting) -> bool {
        if setting.value == SettingValue::None || setting.value_text() == Some("") {
            return false;
        }
        let characters = setting.path.iter().filter_map(PathSegment::name).flat_map(str::chars);
        let letters: String = characters.filter(char::is_ascii_alphabetic).collect();
        let letters = letters.to_ascii_lowercase();
        setting.value == SettingValue::PassedOn
            || IMPORTS.iter().any(|name| letters.ends_with(name))
    }

    /// Returns the start of a reference's `path` that all items of its list share. The first
    /// `program_path_length` segments name the program.
    pub(super) fn list_path(path: &[PathSegment], program_path_length: usize) -> &[PathSegment] {
        let is_field = |segment: &PathSegment| {
            segment.name().is_some_and(|name| REFERENCE_FIELDS.contains(&name))
        };
        let field = path.iter().skip(program_path_length).position(is_field);
        match (field, path) {
            (Some(index), _) => path.split_at(program_path_length + index + 1).0,
            (None, [list @ .., PathSegment::Item(_)]) => list,
            (None, _) => path,
        }
    }

    /// Returns whether the source can override a setting of the program that refers to it.
    pub(super) const fn overrides_own_settings(self) -> bool {
        matches!(self, Self::Include | Self::Import)
    }

    /// Says what is unknown, as the start of a sentence.
    pub(super) const fn describe(self) -> &'static str {
        match self {
            Self::Variables => "these variables are in another file",
            Self::Extends => "these settings are in another service",
            Self::Include => "these services are in another file",
            Self::Import => "these settings are in another source",
        }
    }
}
