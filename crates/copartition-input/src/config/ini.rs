//! Parses the settings of an INI file, in the dialects of Python's `configparser` and Fluent Bit.

use configparser::ini::{Ini, IniDefault};
use copartition_analysis::limits::MAX_SETTINGS;
use copartition_analysis::{Error, FileSetting, PathSegment, SettingValue};

use super::limits::{BoundedSettings, too_many_settings_error};
use super::line_setting::setting_from_line;

/// One section of an INI file.
struct Section<'a> {
    /// The name in the section's header, or `None` for the lines before the first header.
    name: Option<&'a str>,
    /// The line number of the section's header, or 1 if it has none.
    line: u64,
    /// The lines below the header.
    body: String,
}

/// Returns the section's name if a line is a section header.
///
/// `[kafka]` and `[[sinks]] # comment` are headers. A list such as `[a, b]` is not.
pub(super) fn parse_section_header(line: &str) -> Option<&str> {
    let (name, rest) = line.trim().strip_prefix('[')?.split_once(']')?;
    let rest = rest.trim_start_matches(']').trim_start();
    let ends_line = rest.is_empty() || rest.starts_with(['#', ';']);
    if !ends_line || name.contains([',', '=']) {
        return None;
    }
    Some(name.trim_start_matches('[').trim())
}

/// Returns the settings in `text`. `file_name` is used in errors.
pub(super) fn parse(file_name: &str, text: &str) -> Result<Vec<FileSetting>, Error> {
    // configparser merges sections that have the same name, but Fluent Bit has one `[OUTPUT]` per
    // producer. So each section is parsed separately.
    let sections = split_sections(text).map_err(|error| Error::in_source(file_name, error))?;

    let mut dialect = IniDefault::default();
    dialect.case_sensitive = true;
    dialect.multiline = true;
    dialect.enable_inline_comments = false;
    // Fluent Bit separates a name from its value with whitespace.
    if sections.iter().any(|section| section.name == Some("OUTPUT")) {
        dialect.delimiters = vec![' ', '\t'];
    }

    let mut settings = BoundedSettings::default();
    for (index, section) in sections.iter().enumerate() {
        // Sections that share a name are numbered like the items of a list.
        let count_same_name =
            |limit| sections.iter().take(limit).filter(|other| other.name == section.name).count();
        let mut path = vec![PathSegment::Document(1)];
        path.extend(section.name.map(|name| PathSegment::Name(name.into())));
        if count_same_name(sections.len()) > 1 {
            path.push(PathSegment::Item(count_same_name(index)));
        }

        let parsed = Ini::new_from_defaults(dialect.clone()).read(section.body.clone());
        // configparser's error is only a text, so it is dropped. The error therefore points to the
        // section's header, and not to the invalid line.
        let parsed = parsed.map_err(|_| {
            let reason = "file must be valid INI, with name=value in each line of this section";
            Error::at_line(file_name, section.line, reason)
        })?;
        for (name, value) in parsed.into_values().flatten() {
            // A name with whitespace may be a line of code, or may contain a secret value.
            let value = match value {
                Some(value) if !name.contains(char::is_whitespace) => {
                    SettingValue::Ini(value.into())
                }
                _ => SettingValue::None,
            };
            let setting = setting_from_line(path.clone(), name, value);
            settings.push(setting).map_err(|error| Error::in_source(file_name, error))?;
        }
    }
    Ok(settings.settings)
}

/// Splits a file at its section headers. Fails if there are too many sections.
fn split_sections(text: &str) -> Result<Vec<Section<'_>>, String> {
    let mut sections = vec![Section { name: None, line: 1, body: String::new() }];
    for (number, line) in (1..).zip(text.lines()) {
        match (parse_section_header(line), sections.last_mut()) {
            (None, Some(section)) => section.body.extend([line, "\n"]),
            (name, _) => sections.push(Section { name, line: number, body: String::new() }),
        }
        if sections.len() > MAX_SETTINGS {
            return Err(too_many_settings_error());
        }
    }
    Ok(sections)
}
