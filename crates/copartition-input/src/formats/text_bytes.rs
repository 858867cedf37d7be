//! The bytes of a text file that are not content: the byte order mark and line endings.

/// The byte order mark of UTF-8, which some Windows programs write at the start of a file.
pub(super) const BYTE_ORDER_MARK: &[u8] = b"\xef\xbb\xbf";

/// Removes the carriage return that Windows writes before a line feed. `line` has no line feed.
pub(super) fn strip_carriage_return(line: &[u8]) -> &[u8] {
    line.strip_suffix(b"\r").unwrap_or(line)
}

/// Replaces each carriage return with a line feed, and each line feed with a carriage return.
///
/// This lets the parsers read a file whose lines end in carriage returns alone. Swapping again
/// restores the original bytes of a quoted field.
pub(super) fn swap_line_endings(text: &mut [u8]) {
    for byte in text.iter_mut().filter(|byte| matches!(byte, b'\r' | b'\n')) {
        *byte ^= b'\r' ^ b'\n';
    }
}
