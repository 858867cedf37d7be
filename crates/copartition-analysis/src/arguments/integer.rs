use std::str::FromStr;

/// Reads the digits of a whole number of 0 or more; `None` for anything else, also for a sign,
/// which Rust's own parser accepts.
///
/// ```
/// use copartition_analysis::parse_unsigned;
///
/// assert_eq!(parse_unsigned::<u32>(b"6"), Some(6));
/// assert_eq!(parse_unsigned::<u32>(b"+6"), None);
/// ```
pub fn parse_unsigned<N: FromStr>(text: &[u8]) -> Option<N> {
    let text = std::str::from_utf8(text).ok()?;
    text.bytes().all(|byte| byte.is_ascii_digit()).then(|| text.parse().ok())?
}
