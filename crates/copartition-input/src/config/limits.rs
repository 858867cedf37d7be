//! The bounds that keep the settings of any file small.

use copartition_analysis::limits::MAX_SETTINGS;
use copartition_analysis::{FileSetting, PathSegment};
use copartition_login::text_file::MAX_FILE_BYTES;

pub(super) const MAX_NESTING_DEPTH: usize = 64;
const MOST_NAME_BYTES: usize = 1024;
/// Far more than the most settings need, with their comments.
const MOST_SIGNS: usize = 200 * MAX_SETTINGS;

pub(super) fn too_many_settings_error() -> String {
    format!("file must have at most {MAX_SETTINGS} settings, got more")
}

pub(super) fn too_deep_error() -> String {
    format!("settings must be nested at most {MAX_NESTING_DEPTH} levels deep, got more")
}

/// Refuses a text with too many tokens before a parser sees it. The parsers take up to 200 bytes for each
/// token, and that of YAML keeps all tokens between two brackets before it returns the first value.
pub(super) fn check_token_count(text: &str) -> Result<(), String> {
    // Base64 has `+` and `/`, and neither starts a token.
    let is_sign = |pair: &&[u8]| match pair {
        [_, b'+' | b'/'] | [b' ', b' '] => false,
        [_, byte] => byte.is_ascii_punctuation() || byte.is_ascii_whitespace(),
        _ => false,
    };
    match text.as_bytes().windows(2).filter(is_sign).nth(MOST_SIGNS) {
        Some(_) => Err(format!("file must have at most {MOST_SIGNS} words and signs, got more")),
        None => Ok(()),
    }
}

/// Settings within the bounds. These hold after aliases and references are replaced by their values.
#[derive(Default)]
pub(super) struct BoundedSettings {
    pub(super) settings: Vec<FileSetting>,
    bytes: usize,
}

impl BoundedSettings {
    pub(super) fn push(&mut self, setting: FileSetting) -> Result<(), String> {
        self.bytes += check_name_length(&setting.path)? + setting.value_text().map_or(0, str::len);
        if self.bytes > MAX_FILE_BYTES {
            return Err(format!("settings must have at most {MAX_FILE_BYTES} bytes, got more"));
        }
        if self.settings.len() == MAX_SETTINGS {
            return Err(too_many_settings_error());
        }
        self.settings.push(setting);
        Ok(())
    }
}

/// Returns the length of the name at a place.
pub(super) fn check_name_length(place: &[PathSegment]) -> Result<usize, String> {
    match place.iter().map(|step| 1 + step.name().map_or(0, str::len)).sum() {
        bytes @ ..=MOST_NAME_BYTES => Ok(bytes),
        _ => Err(format!("a setting's name must have at most {MOST_NAME_BYTES} bytes, got more")),
    }
}
