//! Limits that bound the memory and time that parsing any configuration file can take.

use copartition_analysis::limits::MAX_SETTINGS;
use copartition_analysis::{FileSetting, PathSegment};
use copartition_login::text_file::MAX_FILE_BYTES;

/// Maximum number of levels of nested lists and maps.
pub(super) const MAX_NESTING_DEPTH: usize = 64;

/// Maximum length of a setting's full name, with one separator per path segment.
const MAX_NAME_BYTES: usize = 1024;

/// Maximum number of tokens in a file. This is far more than `MAX_SETTINGS` settings need, even
/// with comments.
const MAX_TOKENS: usize = 50 * MAX_SETTINGS;

pub(super) fn too_many_settings_error() -> String {
    format!("the file exceeds the limit of {MAX_SETTINGS} settings")
}

pub(super) fn too_deep_error() -> String {
    format!("the settings exceed the nesting limit of {MAX_NESTING_DEPTH} levels")
}

/// Rejects a text with too many tokens, before it is parsed as JSON, YAML, TOML, INI or a command.
/// Tokens are estimated by counting punctuation and whitespace.
///
/// The parsers need up to 200 bytes per token, and the YAML parser buffers all tokens between two
/// brackets before it returns the first value.
pub(super) fn check_token_count(text: &str) -> Result<(), String> {
    // `+` and `/` occur in base64 and never start a token. A run of spaces counts once.
    let is_token_boundary = |pair: &&[u8]| match pair {
        [_, b'+' | b'/'] | [b' ', b' '] => false,
        [_, byte] => byte.is_ascii_punctuation() || byte.is_ascii_whitespace(),
        _ => false,
    };
    match text.as_bytes().windows(2).filter(is_token_boundary).nth(MAX_TOKENS) {
        Some(_) => Err(format!(
            "the file exceeds the limit of {MAX_TOKENS} tokens (words and punctuation marks)"
        )),
        None => Ok(()),
    }
}

/// A list of settings that enforces the limits on their number and total size.
///
/// The limits apply after aliases and references are expanded, which can multiply a file's size.
#[derive(Default)]
pub(super) struct BoundedSettings {
    pub(super) settings: Vec<FileSetting>,
    /// The total length of all names and values.
    total_bytes: usize,
}

impl BoundedSettings {
    /// Appends a setting, or fails if that would exceed a limit.
    pub(super) fn push(&mut self, setting: FileSetting) -> Result<(), String> {
        self.total_bytes +=
            check_name_length(&setting.path)? + setting.value_text().map_or(0, str::len);
        if self.total_bytes > MAX_FILE_BYTES {
            return Err(format!(
                "the settings exceed the total size limit of {MAX_FILE_BYTES} bytes"
            ));
        }
        if self.settings.len() == MAX_SETTINGS {
            return Err(too_many_settings_error());
        }
        self.settings.push(setting);
        Ok(())
    }
}

/// Returns the length of the full name that a path forms, or fails if that name is too long.
pub(super) fn check_name_length(path: &[PathSegment]) -> Result<usize, String> {
    match path.iter().map(|segment| 1 + segment.name().map_or(0, str::len)).sum() {
        bytes @ ..=MAX_NAME_BYTES => Ok(bytes),
        _ => Err(format!("a setting's name exceeds the limit of {MAX_NAME_BYTES} bytes")),
    }
}
