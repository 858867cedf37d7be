//! The settings through which a program gets further settings from a source that is not read.

use super::file_setting::PathSegment;

/// The settings that name further files of Spring Boot, in lower case and without separators.
const SPRING_IMPORTS: [&str; 3] =
    ["springconfigimport", "springconfiglocation", "springconfigadditionallocation"];

/// A setting that refers to another source.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reference {
    /// `env_file` or `envFrom`. The program's own variables override those of the source.
    Variables,
    /// Compose's `extends`. The service's own settings override those of the other service.
    Extends,
    /// One of [`SPRING_IMPORTS`]. The source can override the file that names it.
    SpringImport,
}

impl Reference {
    /// Returns whether `path` is one of [`SPRING_IMPORTS`], or an item of such a list, in any
    /// spelling: `spring.config.import[0]`, `SPRING_CONFIG_ADDITIONALLOCATION`.
    pub(super) fn is_spring_import(path: &[PathSegment]) -> bool {
        let characters = path.iter().filter_map(PathSegment::name).flat_map(str::chars);
        let letters: String = characters.filter(char::is_ascii_alphabetic).collect();
        let letters = letters.to_ascii_lowercase();
        SPRING_IMPORTS.iter().any(|name| letters.ends_with(name))
    }

    /// Says what is unknown, as the start of a sentence.
    pub(super) const fn describe(self) -> &'static str {
        match self {
            Self::Variables => "these variables are in another file",
            Self::Extends => "these settings are in another service",
            Self::SpringImport => "these settings are in another source",
        }
    }
}
