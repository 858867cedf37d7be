//! HTML escaping for all text that a report shows.

use std::fmt::Write;

use crate::invisible::is_invisible;

/// The first code point of Unicode's Control Pictures, which has a visible symbol for each ASCII
/// control character in order, such as `␀` for NUL.
const CONTROL_PICTURES_START: u32 = 0x2400;

/// Escapes text for use in an HTML element or a double-quoted attribute.
///
/// Control characters below U+0020 become their Unicode pictures, and other invisible characters
/// become escapes such as `\u{200b}`, so that keys that differ in such characters can be told
/// apart.
pub(super) fn escape_html(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '&' => escaped += "&amp;",
            '<' => escaped += "&lt;",
            '>' => escaped += "&gt;",
            '"' => escaped += "&quot;",
            '\'' => escaped += "&#39;",
            '\0'..='\x1f' => {
                let picture = char::from_u32(CONTROL_PICTURES_START + u32::from(character));
                escaped.push(picture.unwrap_or(char::REPLACEMENT_CHARACTER));
            }
            _ if is_invisible(character) => {
                // Writing to a String cannot fail.
                let _ = write!(escaped, "\\u{{{:x}}}", u32::from(character));
            }
            _ => escaped.push(character),
        }
    }
    escaped
}
