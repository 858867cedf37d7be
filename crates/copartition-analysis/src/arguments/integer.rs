//! Strict parsing of non-negative integers.

use std::str::FromStr;

/// Parses a non-negative integer that consists only of ASCII digits. Returns `None` for anything
/// else, including a leading `+`, which `str::parse` accepts.
///
/// ```
/// use copartition_analysis::parse_unsigned;
///
/// assert_eq!(parse_unsigned::<u32>(b"6"), Some(6));
/// assert_eq!(parse_unsigned::<u32>(b"+6"), None);
/// ```
pub fn parse_unsigned<N: FromStr>(text: &[u8]) -> Option<N> {
    let text = std::str::from_utf8(text).ok()?;
    if !text.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    text.parse().ok()
}
