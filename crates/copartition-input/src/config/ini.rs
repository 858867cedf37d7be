//! Settings in INI files, as Python's `configparser` and Fluent Bit read them.

use configparser::ini::{Ini, IniDefault};
use copartition_analysis::limits::MAX_SETTINGS;
use copartition_analysis::{Error, FileSetting, PathSegment, SettingValue};

use super::limits::{BoundedSettings, too_many_settings_error};
use super::line_setting::setting_from_line;

/// Returns the name of the section that a line starts.
pub(super) fn parse_section_header(line: &str) -> Option<&str> {
    let (name, rest) = line.trim().strip_prefix('[')?.split_once(']')?;
    let rest = rest.trim_start_matches(']').trim_start();
    let is_alone = rest.is_empty() || rest.starts_with(['#', ';']);
    (is_alone && !name.contains([',', '='])).then(|| name.trim_start_matches('[').trim())
}

/// Returns the settings of the file `name`.
pub(super) fn parse(name: &str, text: &str) -> Result<Vec<FileSetting>, Error> {
    // The library merges sections of the same name, but Fluent Bit has one `[OUTPUT]` for each producer.
    // So it gets one section at a time.
    let mut sections = vec![(None, 1, String::new())];
    for (number, line) in (1..).zip(text.lines()) {
        match (parse_section_header(line), sections.last_mut()) {
            (None, Some((_, _, body))) => body.extend([line, "\n"]),
            (section, _) => sections.push((section, number, String::new())),
        }
        if sections.len() > MAX_SETTINGS {
            return Err(Error::in_source(name, too_many_settings_error()));
        }
    }
    let mut dialect = IniDefault::default();
    (dialect.case_sensitive, dialect.multiline, dialect.enable_inline_comments) =
        (true, true, false);
    if sections.iter().any(|(section, ..)| *section == Some("OUTPUT")) {
        dialect.delimiters = vec![' ', '\t'];
    }
    let mut settings = BoundedSettings::default();
    for (at, (section, line, body)) in sections.iter().enumerate() {
        let namesakes =
            |among| sections.iter().take(among).filter(|(it, ..)| it == section).count();
        let mut place = vec![PathSegment::Document(1)];
        place.extend(section.map(|section| PathSegment::Name(section.into())));
        place.extend((namesakes(sections.len()) > 1).then(|| PathSegment::Item(namesakes(at))));
        let invalid = || {
            let why = "file must be valid INI, with name=value in each line of this section";
            Error::at_line(name, *line, why)
        };
        let read =
            Ini::new_from_defaults(dialect.clone()).read(body.clone()).map_err(|_| invalid())?;
        for (own, value) in read.into_values().flatten() {
            // A name with a space may be a line of code, or hold a value.
            let value = value.filter(|_| !own.contains(char::is_whitespace));
            let value = value.map_or(SettingValue::None, |value| SettingValue::Ini(value.into()));
            let setting = setting_from_line(place.clone(), own, value);
            settings.push(setting).map_err(|why| Error::in_source(name, why))?;
        }
    }
    Ok(settings.settings)
}
