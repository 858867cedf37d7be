//! Escapes invisible characters in untrusted text, such as a record key or a file name.
//!
//! Printed unchanged, these characters could send commands to the terminal, reverse the direction
//! of the text, or make two different keys look the same.

use std::borrow::Cow;

/// Returns whether a character is a control character, changes the direction of text, or looks like
/// nothing or like a space. The ASCII space itself does not count as invisible.
#[inline]
pub fn is_invisible(character: char) -> bool {
    if character.is_ascii() {
        return character.is_ascii_control();
    }
    character.is_control()
        || (character.is_whitespace() && character != ' ')
        || matches!(
            character,
            '\u{ad}' // Soft hyphen
                | '\u{34f}' // Combining grapheme joiner
                | '\u{61c}' // Arabic letter mark
                | '\u{115f}'..='\u{1160}' // Hangul fillers
                | '\u{17b4}'..='\u{17b5}' // Khmer inherent vowels
                | '\u{180b}'..='\u{180f}' // Mongolian variation selectors and vowel separator
                | '\u{200b}'..='\u{200f}' // Zero-width characters and direction marks
                | '\u{202a}'..='\u{202e}' // Direction embeddings and overrides
                | '\u{2060}'..='\u{206f}' // Word joiner, invisible operators and direction isolates
                | '\u{2800}' // Blank Braille pattern
                | '\u{3164}' // Hangul filler
                | '\u{fe00}'..='\u{fe0f}' // Variation selectors
                | '\u{feff}' // Byte order mark
                | '\u{ffa0}' // Halfwidth Hangul filler
                | '\u{fff0}'..='\u{fffb}' // Reserved code points and interlinear annotation marks
                | '\u{1bca0}'..='\u{1bca3}' // Shorthand format controls
                | '\u{1d173}'..='\u{1d17a}' // Musical format controls
                | '\u{e0000}'..='\u{e0fff}' // Tags and supplementary variation selectors
        )
}

/// Returns the text with each [invisible](is_invisible) character replaced by a Rust escape.
///
/// ```
/// use copartition_message::escape_invisible;
///
/// assert_eq!(escape_invisible("café"), "café");
/// assert_eq!(escape_invisible("user-1\u{200b}"), r"user-1\u{200b}");
/// ```
pub fn escape_invisible(text: &str) -> Cow<'_, str> {
    if !text.contains(is_invisible) {
        return text.into();
    }

    let mut escaped = String::with_capacity(text.len() + 8);
    for character in text.chars() {
        match character {
            '\t' | '\r' | '\n' => escaped.extend(character.escape_default()),
            _ if is_invisible(character) => escaped.extend(character.escape_unicode()),
            _ => escaped.push(character),
        }
    }
    escaped.into()
}
