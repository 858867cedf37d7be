//! Decodes JSON strings to bytes. kcat writes a key's bytes into a string even if they are not
//! UTF-8.

/// Appends the decoded bytes of a string, which is passed without its quotes. An unpaired surrogate
/// and an unknown escape become U+FFFD, which marks a key as lost.
pub(super) fn decode(mut rest: &[u8], bytes: &mut Vec<u8>) {
    while let Some(index) = memchr::memchr(b'\\', rest) {
        let (plain, escape) = rest.split_at(index);
        bytes.extend_from_slice(plain);
        let (character, length) = decode_escape(escape);
        bytes.extend_from_slice(character.encode_utf8(&mut [0; 4]).as_bytes());
        (_, rest) = escape.split_at(length);
    }
    bytes.extend_from_slice(rest);
}

/// Returns whether a text between quotes was certainly escaped as JSON. It must be valid, and have
/// an escaped quote, an escaped backslash or a `\u` escape. `a\"b` qualifies, but `CORP\tom` does
/// not.
#[expect(clippy::indexing_slicing, reason = "the index was found in the same text")]
pub(super) fn is_escaped(mut rest: &[u8]) -> bool {
    let mut is_certain = false;
    while let Some(index) = memchr::memchr2(b'\\', b'"', rest) {
        match &rest[index..] {
            escape @ [b'\\', letter, after @ ..] if decode_escape(escape).1 > 1 => {
                is_certain |= b"\"\\u".contains(letter);
                rest = after;
            }
            _ => return false,
        }
    }
    is_certain
}

/// Returns the character of the escape at the start of a text, and the escape's length.
#[inline]
pub(super) fn decode_escape(text: &[u8]) -> (char, usize) {
    let character = match text.get(1) {
        Some(plain @ (b'"' | b'\\' | b'/')) => char::from(*plain),
        Some(b'b') => '\x08',
        Some(b'f') => '\x0c',
        Some(b'n') => '\n',
        Some(b'r') => '\r',
        Some(b't') => '\t',
        _ => return decode_unicode_escape(text),
    };
    (character, 2)
}

/// Decodes `\uXXXX`, or a surrogate pair of two such escapes. Anything else becomes U+FFFD.
fn decode_unicode_escape(text: &[u8]) -> (char, usize) {
    let unit = |index: usize| {
        let mut digits = text.get(index..index + 6)?.strip_prefix(b"\\u")?.iter();
        digits.try_fold(0, |unit, digit| Some(unit << 4 | char::from(*digit).to_digit(16)? as u16))
    };
    let Some(first) = unit(0) else { return (char::REPLACEMENT_CHARACTER, 1) };
    match char::decode_utf16([first, unit(6).unwrap_or(0)]).next() {
        Some(Ok(character)) => (character, 6 * character.len_utf16()),
        _ => (char::REPLACEMENT_CHARACTER, 6),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decode_resolves_escapes_and_keeps_invalid_utf8() {
        let cases: [(&[u8], &[u8]); 7] = [
            (b"", b""),
            (b"\xff\\u0000\xfe", b"\xff\0\xfe"),
            (br#"a\"b\\c\td\ne\rf\/\u001B\b\f"#, b"a\"b\\c\td\ne\rf/\x1b\x08\x0c"),
            (br"\u00e9\ud83d\ude00", "é😀".as_bytes()),
            (br"\ud83d\u0041", "\u{fffd}A".as_bytes()),
            (br"\ude00", "\u{fffd}".as_bytes()),
            (br"\x41", "\u{fffd}x41".as_bytes()),
        ];
        for (string, expected) in cases {
            let mut bytes = Vec::new();
            decode(string, &mut bytes);
            assert_eq!(bytes, expected, "{}", string.escape_ascii());
        }
    }
}
