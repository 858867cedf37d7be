//! Keeps keys and passwords out of messages.

use std::fmt;

/// Text from the user's input that may be a key or a password.
///
/// It has no `Display`, so that it cannot get into a message by mistake. [`Error::invalid_value`](crate::Error::invalid_value)
/// takes it, and can leave it out again.
#[derive(Clone, PartialEq, Eq)]
pub struct Secret(String);

impl Secret {
    /// Returns the text.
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

/// Returns whether `name=value` may be the end of a key or a password in base64, and no setting.
///
/// ```
/// use copartition_message::may_be_base64_fragment;
///
/// assert!(may_be_base64_fragment("bWFkZXVwcHc", ""));
/// assert!(!may_be_base64_fragment("client.id", "") && !may_be_base64_fragment("KAFKA_USER", ""));
/// ```
pub fn may_be_base64_fragment(name: &str, value: &str) -> bool {
    let is_variable = name.contains('_') && !name.contains(char::is_lowercase);
    let is_property = name.contains('.') && name.starts_with(|c: char| c.is_ascii_lowercase());
    value.chars().all(|c| c == '=') && !is_variable && !is_property
}
