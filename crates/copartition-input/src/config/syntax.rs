//! Which syntax a configuration file has, and the reader for each.

use copartition_analysis::{Error, ErrorKind, FileSetting, PathSegment, SettingValue};

use super::limits::check_token_count;
use copartition_login::properties_syntax;

use super::line_setting::setting_from_line;
use super::{dotenv, ini, json, toml, yaml};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ConfigSyntax {
    Json,
    Yaml,
    Toml,
    Ini,
    /// Sections in a file whose name does not say which syntax they have.
    TomlOrIni,
    Dotenv,
    Properties,
}

impl ConfigSyntax {
    pub(super) fn from_file_name(name: &str) -> Option<Self> {
        let file = name.rsplit(['/', '\\']).next().unwrap_or(name).to_ascii_lowercase();
        match file.rsplit_once('.')?.1 {
            "json" | "jsonc" => Some(Self::Json),
            "yml" | "yaml" => Some(Self::Yaml),
            "toml" => Some(Self::Toml),
            "ini" | "cfg" => Some(Self::Ini),
            "properties" => Some(Self::Properties),
            end => (end == "env" || file.starts_with(".env.")).then_some(Self::Dotenv),
        }
    }

    /// Properties accept nearly any text, so that a file's content counts more than such a name.
    pub(super) fn detect(name: &str, text: &str) -> Self {
        let is_comment = |line: &&str| {
            ["#", "!", "//", ";"].iter().any(|start| line.trim_start().starts_with(start))
        };
        let lines = || text.lines().filter(|line| !line.trim().is_empty() && !is_comment(line));
        let first = lines().next().unwrap_or_default().trim();
        let indent = |line: &str| line.len() - line.trim_start().len();
        let nests = |(line, next): (&str, &str)| {
            let is_inside = indent(next) > indent(line) || next.trim_start().starts_with("- ");
            line.trim_end().ends_with(':') && !line.contains('=') && is_inside
        };
        let is_variable = |line: &str| {
            let name = line.split('=').next().unwrap_or_default();
            line.starts_with("export ") || name.contains('_') && name == name.to_ascii_uppercase()
        };
        let is_list = first.strip_prefix('[').map(str::trim_start);
        let is_list = is_list.is_some_and(|rest| rest.is_empty() || rest.starts_with('{'));
        let has_sections = || lines().any(|line| ini::parse_section_header(line).is_some());
        match Self::from_file_name(name) {
            Some(syntax @ (Self::Yaml | Self::Toml)) => syntax,
            _ if first.starts_with('{') || is_list => Self::Json,
            Some(syntax @ (Self::Json | Self::Dotenv | Self::Ini)) => syntax,
            _ if ini::parse_section_header(first).is_none()
                && (first == "---" || lines().zip(lines().skip(1)).any(nests)) =>
            {
                Self::Yaml
            }
            Some(_) if has_sections() => Self::Ini,
            None if has_sections() => Self::TomlOrIni,
            None if lines().all(is_variable) => Self::Dotenv,
            _ => Self::Properties,
        }
    }

    /// Returns the settings of the file `name`, without those inside its values.
    pub(super) fn parse(self, name: &str, text: &str) -> Result<Vec<FileSetting>, Error> {
        if !matches!(self, Self::Dotenv | Self::Properties) {
            check_token_count(text).map_err(|why| Error::in_source(name, why))?;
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
        match (settings, self) {
            (Some(settings), _) => Ok(settings),
            (None, Self::Dotenv) => properties(name, &text.replace("export ", "")),
            (None, _) => properties(name, text),
        }
    }
}

fn properties(name: &str, text: &str) -> Result<Vec<FileSetting>, Error> {
    // Spring Boot starts another document at such a comment.
    let borders =
        (1..).zip(text.lines()).filter(|(_, line)| ["#---", "!---"].contains(&line.trim_end()));
    let borders: Vec<u64> = borders.map(|(number, _)| number).collect();
    let setting = |line: properties_syntax::LogicalLine| {
        let Some((own, value)) = line.name_and_value else {
            let why =
                Error::at_line(name, line.number, "line must be name=value, got something else");
            return Err(why.with_kind(ErrorKind::NotProperties));
        };
        let document = 1 + borders.partition_point(|border| *border < line.number);
        let place = vec![PathSegment::Document(document)];
        Ok(setting_from_line(place, own, SettingValue::Property(value.into())))
    };
    properties_syntax::parse_lines(name, text)?.into_iter().map(setting).collect()
}
