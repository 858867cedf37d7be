//! Settings in a `.env` file.

use copartition_analysis::limits::MAX_SETTINGS;
use copartition_analysis::{FileSetting, PathSegment, SettingValue};

use super::line_setting::setting_from_line;

/// Stands for `$` while the library reads. It would fill in variables of this process, which are not those
/// of the service, and without a bound on their size.
const DOLLAR: &str = "\u{e000}";

/// Returns the settings; `None` if a shell would not read the file. Docker's `--env-file` has such lines,
/// with spaces and without quotes: they are read as properties.
pub(super) fn parse(text: &str) -> Option<Vec<FileSetting>> {
    let lines: Vec<&str> = text.lines().map(str::trim_start).collect();
    let text = lines.join("\n").replace('$', DOLLAR);
    let variables = dotenvy::from_read_iter(text.as_bytes()).take(MAX_SETTINGS + 1);
    let setting = |(name, value): (String, String)| {
        let value = SettingValue::Exact(value.replace(DOLLAR, "$").into());
        setting_from_line(vec![PathSegment::Document(1)], name, value)
    };
    variables.map(|variable| variable.ok().map(setting)).collect()
}
