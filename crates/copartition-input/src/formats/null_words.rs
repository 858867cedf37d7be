//! The words that programs print for a null key or a null value.

/// Returns whether a text is a programming language's word for null. Only a mistake, such as
/// Python's `str(None)`, turns these into real keys.
#[inline]
pub(super) const fn is_null_word(text: &[u8]) -> bool {
    matches!(
        text,
        b"None"
            | b"NaN"
            | b"nan"
            | b"<NA>"
            | b"undefined"
            | b"nil"
            | b"<nil>"
            | b"(null)"
            | b"<null>"
    )
}

/// The texts that tables and Kafka's tools write for a null key.
pub(super) const DEFAULT_NULL_TOKENS: [&[u8]; 4] = [b"", b"NULL", b"null", b"\\N"];

/// Returns whether a text stands for a null key in some format.
pub(super) fn may_be_null(text: &[u8]) -> bool {
    DEFAULT_NULL_TOKENS.contains(&text) || is_null_word(text)
}

/// Returns whether a value is `null_token`. The value usually ends its line, so white space that a
/// terminal or an editor has appended is ignored. A blank value does not match the empty token.
#[inline]
pub(super) fn is_null_value(value: &[u8], null_token: &[u8]) -> bool {
    value == null_token || (!null_token.is_empty() && value.trim_ascii_end() == null_token)
}
