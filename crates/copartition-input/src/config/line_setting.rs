//! The setting of one line of a file.

use copartition_analysis::{FileSetting, PathSegment, SettingValue, may_be_base64_fragment};

/// Makes the setting of a line in the section or document `place`. The line may be a part of a key or a
/// password that takes several lines, and its name is then not public.
pub(super) fn setting_from_line(
    mut place: Vec<PathSegment>,
    name: String,
    value: SettingValue,
) -> FileSetting {
    let outer = place.len();
    place.push(PathSegment::Name(name.clone()));
    let setting = FileSetting::new(place, value);
    match setting.value_text().is_none_or(|value| may_be_base64_fragment(&name, value)) {
        true => FileSetting { public_segment_count: outer, ..setting },
        false => setting,
    }
}
