//! The words that programs print for a null key.

/// Only a program's mistake makes real keys of these, as with Python's `str(None)`.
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

/// What tables and Kafka's tools have for a null key.
pub(super) const DEFAULT_NULL_TOKENS: [&[u8]; 4] = [b"", b"NULL", b"null", b"\\N"];

/// Whether a text stands for a null key in any format.
pub(super) fn may_be_null(text: &[u8]) -> bool {
    DEFAULT_NULL_TOKENS.contains(&text) || is_null_word(text)
}
