//! Escapes text for a page.

use std::fmt::Write;

use crate::invisible::is_invisible;

/// Escapes text for an element or an attribute in double quotes.
///
/// Control characters are shown as their Unicode pictures, and other invisible characters as their
/// numbers: a key must not look like another one.
pub(super) fn escaped(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '&' => escaped += "&amp;",
            '<' => escaped += "&lt;",
            '>' => escaped += "&gt;",
            '"' => escaped += "&quot;",
            '\'' => escaped += "&#39;",
            '\0'..='\x1f' => {
                let picture = char::from_u32(0x2400 + u32::from(character));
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
