//! Parses the settings of a `.env` file, such as `KAFKA_PARTITIONER="murmur2"`.

use copartition_analysis::limits::MAX_SETTINGS;
use copartition_analysis::{FileSetting, PathSegment, SettingValue};

use super::line_setting::setting_from_line;

/// A private-use character that replaces `$` while dotenvy parses the text.
///
/// dotenvy would otherwise expand variables from our own environment, which is not the service's,
/// and without any limit on their size.
const DOLLAR_PLACEHOLDER: &str = "\u{e000}";

/// Returns the file's settings, or `None` if it is not valid shell syntax.
///
/// Files for Docker's `--env-file` may have unquoted values with spaces. The caller reads such a
/// file as properties instead.
pub(super) fn parse(text: &str) -> Option<Vec<FileSetting>> {
    let lines: Vec<&str> = text.lines().map(str::trim_start).collect();
    let text = lines.join("\n").replace('$', DOLLAR_PLACEHOLDER);
    let variables = dotenvy::from_read_iter(text.as_bytes()).take(MAX_SETTINGS + 1);
    let to_setting = |(name, value): (String, String)| {
        let value = SettingValue::Exact(value.replace(DOLLAR_PLACEHOLDER, "$").into());
        // Documents are numbered from 1, and a `.env` file has only one.
        setting_from_line(vec![PathSegment::Document(1)], name, value)
    };
    variables.map(|variable| variable.ok().map(to_setting)).collect()
}
