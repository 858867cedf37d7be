//! Keeps record keys and passwords out of error messages.

use std::fmt;

/// Text from the user's input that may be a record key or a password.
///
/// The type does not implement `Display`, so that its text cannot get into a message by mistake.
/// [`Error::invalid_value`](crate::Error::invalid_value) accepts it, and omits it from the redacted
/// message.
#[derive(Clone, PartialEq, Eq)]
pub struct Secret(String);

impl Secret {
    /// Quotes the first 60 bytes of a line or a key, and appends `...` if there are more. Bytes that
    /// are not UTF-8 become U+FFFD.
    pub fn from_excerpt(bytes: &[u8]) -> Self {
        const MAX_EXCERPT_BYTES: usize = 60;
        let text = String::from_utf8_lossy(bytes.get(..MAX_EXCERPT_BYTES).unwrap_or(bytes));
        let ellipsis = if bytes.len() > MAX_EXCERPT_BYTES { "..." } else { "" };
        Self(format!("{text:?}{ellipsis}"))
    }

    /// Returns the secret text.
    pub fn expose(&self) -> &str {
        &self.0
    }
}

impl<T: fmt::Display> From<T> for Secret {
    fn from(text: T) -> Self {
        Self(text.to_string())
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secret(..)")
    }
}

/// Returns whether a line that was parsed as `name=value` may be the last line of a base64 secret.
///
/// Base64 is padded with `=`, so the end of a private key or a password that spans several lines
/// looks like a setting with an empty value. Messages must not show the name of such a "setting".
/// A name that looks like an environment variable or a Kafka property is taken as a real setting.
///
/// ```
/// use copartition_message::may_be_base64_fragment;
///
/// assert!(may_be_base64_fragment("bWFkZXVwcHc", ""));
/// assert!(!may_be_base64_fragment("client.id", ""));
/// assert!(!may_be_base64_fragment("KAFKA_USER", ""));
/// ```
pub fn may_be_base64_fragment(name: &str, value: &str) -> bool {
    let is_empty_or_padding = value.chars().all(|c| c == '=');
    let is_environment_variable = name.contains('_') && !name.contains(char::is_lowercase);
    let is_property = name.contains('.') && name.starts_with(|c: char| c.is_ascii_lowercase());
    is_empty_or_padding && !is_environment_variable && !is_property
}
