//! Detects the syntax of a configuration file, and calls the matching parser.

use copartition_analysis::{Error, ErrorKind, FileSetting, PathSegment, SettingValue};
use copartition_login::properties_syntax;

use super::limits::check_token_count;
use super::line_setting::setting_from_line;
use super::{dotenv, ini, json, toml, yaml};

/// The syntax of a configuration file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ConfigSyntax {
    Json,
    Yaml,
    Toml,
    Ini,
    /// The file has sections, but its name does not say whether it is TOML or INI.
    TomlOrIni,
    Dotenv,
    Properties,
}

impl ConfigSyntax {
    /// Returns the syntax that a file's name or extension implies.
    pub(super) fn from_file_name(name: &str) -> Option<Self> {
        let file = name.rsplit(['/', '\\']).next().unwrap_or(name).to_ascii_lowercase();
        match file.rsplit_once('.')?.1 {
            "json" | "jsonc" => Some(Self::Json),
            "yml" | "yaml" => Some(Self::Yaml),
            "toml" => Some(Self::Toml),
            "ini" | "cfg" => Some(Self::Ini),
            "properties" => Some(Self::Properties),
            extension => (extension == "env" || file.starts_with(".env.")).then_some(Self::Dotenv),
        }
    }

    /// Detects the syntax from a file's name and content.
    ///
    /// Nearly any text is valid as properties, so the content overrides a `.properties` extension.
    /// For example, a file that starts with `{` is JSON, and one with `[kafka]` is INI.
    pub(super) fn detect(name: &str, text: &str) -> Self {
        let is_comment = |line: &&str| {
            ["#", "!", "//", ";"].iter().any(|prefix| line.trim_start().starts_with(prefix))
        };
        let lines = || text.lines().filter(|line| !line.trim().is_empty() && !is_comment(line));
        let first_line = lines().next().unwrap_or_default().trim();

        let starts_json_array = first_line
            .strip_prefix('[')
            .map(str::trim_start)
            .is_some_and(|rest| rest.is_empty() || rest.starts_with('{'));
        let looks_like_json = first_line.starts_with('{') || starts_json_array;
        let looks_like_yaml = || {
            let mut line_pairs = lines().zip(lines().skip(1));
            ini::parse_section_header(first_line).is_none()
                && (first_line == "---"
                    || line_pairs.any(|(line, next)| opens_yaml_block(line, next)))
        };
        let has_sections = || lines().any(|line| ini::parse_section_header(line).is_some());

        match Self::from_file_name(name) {
            Some(syntax @ (Self::Yaml | Self::Toml)) => syntax,
            _ if looks_like_json => Self::Json,
            Some(syntax @ (Self::Json | Self::Dotenv | Self::Ini)) => syntax,
            _ if looks_like_yaml() => Self::Yaml,
            Some(_) if has_sections() => Self::Ini,
            None if has_sections() => Self::TomlOrIni,
            None if lines().all(is_environment_variable) => Self::Dotenv,
            _ => Self::Properties,
        }
    }

    /// Returns the settings in `text`, without expanding those that are embedded in values.
    /// `name` is the file's name in errors.
    pub(super) fn parse(self, name: &str, text: &str) -> Result<Vec<FileSetting>, Error> {
        if !matches!(self, Self::Dotenv | Self::Properties) {
            check_token_count(text).map_err(|error| Error::in_source(name, error))?;
        }

        let settings = match self {
            Self::Json => json::parse(name, text)?,
            Self::Yaml => yaml::parse(name, text)?,
            Self::Toml => toml::parse(name, text)?,
            Self::Ini => Some(ini::parse(name, text)?),
            Self::TomlOrIni => {
                toml::parse(name, text).or_else(|_| ini::parse(name, text).map(Some))?
            }
            Self::Dotenv => dotenv::parse(text),
            Self::Properties => None,
        };
        // If the chosen parser finds no structure in the text, the text is read as properties.
        match (settings, self) {
            (Some(settings), _) => Ok(settings),
            (None, Self::Dotenv) => parse_properties(name, &text.replace("export ", "")),
            (None, _) => parse_properties(name, text),
        }
    }
}

/// Returns whether a line such as `producer:` is followed by an indented line or a list item.
fn opens_yaml_block(line: &str, next: &str) -> bool {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let is_next_nested = indent(next) > indent(line) || next.trim_start().starts_with("- ");
    line.trim_end().ends_with(':') && !line.contains('=') && is_next_nested
}

/// Returns whether a line looks like `KAFKA_USER=a` or `export user=a`, as opposed to `user=a`.
fn is_environment_variable(line: &str) -> bool {
    let name = line.split('=').next().unwrap_or_default();
    line.starts_with("export ") || (name.contains('_') && name == name.to_ascii_uppercase())
}

/// Parses a Java properties file.
fn parse_properties(file_name: &str, text: &str) -> Result<Vec<FileSetting>, Error> {
    // Spring Boot starts a new document at a `#---` or `!---` comment.
    let separator_lines: Vec<u64> = (1..)
        .zip(text.lines())
        .filter(|(_, line)| ["#---", "!---"].contains(&line.trim_end()))
        .map(|(number, _)| number)
        .collect();

    let to_setting = |line: properties_syntax::LogicalLine| {
        let Some((name, value)) = line.name_and_value else {
            let error =
                Error::at_line(file_name, line.number, "line must have the form name=value");
            return Err(error.with_kind(ErrorKind::NotProperties));
        };
        let document = 1 + separator_lines.partition_point(|separator| *separator < line.number);
        let path = vec![PathSegment::Document(document)];
        Ok(setting_from_line(path, name, SettingValue::Property(value.into())))
    };
    properties_syntax::parse_lines(file_name, text)?.into_iter().map(to_setting).collect()
}
