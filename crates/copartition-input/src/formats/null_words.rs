//! The words that programs print for a null key.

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
