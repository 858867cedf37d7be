//! Creates the setting for one `name=value` line, and decides whether its name is safe to print.

use copartition_analysis::{FileSetting, PathSegment, SettingValue, may_be_base64_fragment};

/// Creates the setting for a line in the section or document at `path`.
///
/// The line may really be a fragment of a private key or password that spans several lines. So a
/// name without a value, or one that looks like base64 (`bWFkZXVwcHc=`), is left out of
/// `public_segment_count`, the number of leading path segments that are safe to print. The name in
/// `client.id=` is safe to print.
pub(super) fn setting_from_line(
    mut path: Vec<PathSegment>,
    name: String,
    value: SettingValue,
) -> FileSetting {
    let parent_length = path.len();
    path.push(PathSegment::Name(name.clone()));
    let setting = FileSetting::new(path, value);
    if setting.value_text().is_none_or(|value| may_be_base64_fragment(&name, value)) {
        FileSetting { public_segment_count: parent_length, ..setting }
    } else {
        setting
    }
}
