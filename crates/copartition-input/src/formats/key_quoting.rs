//! Finds the end of a key that a line format puts in quotes, as `key=b'%k'` does.

use memchr::memmem;

/// The quotes around a key in a line.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum KeyQuoting {
    PythonBytes,
    Single,
    Double,
    /// The key lacks the format's quotes. Python prints `None` without any, and `b"it's"` with
    /// double quotes, which then count as a part of the key.
    Other,
}

impl KeyQuoting {
    /// Returns the quoted key placeholder of a line format and its kind, if there is one.
    pub(super) fn find_in(format: &str) -> Option<(&'static str, Self)> {
        [("b'%k'", Self::PythonBytes), ("'%k'", Self::Single), ("\"%k\"", Self::Double)]
            .into_iter()
            .find(|(pattern, _)| format.contains(pattern))
    }

    /// Returns the length of the key at the start of `text`, or `None` if it has no end. A key
    /// without quotes ends at the first `separator`.
    pub(super) fn key_length(self, text: &[u8], separator: &[u8]) -> Option<usize> {
        match (self, text) {
            (Self::PythonBytes | Self::Single, _) => find_unescaped(text, b'\''),
            (Self::Double, _) => find_unescaped(text, b'"'),
            (Self::Other, [b'"', inside @ ..] | [b'b', b'"', inside @ ..]) => {
                let opening_length = text.len() - inside.len();
                Some(opening_length + find_unescaped(inside, b'"')? + 1)
            }
            (Self::Other, _) => memmem::find(text, separator),
        }
    }
}

/// Returns the position of the first `quote` that no backslash escapes.
fn find_unescaped(text: &[u8], quote: u8) -> Option<usize> {
    let mut is_escaped = false;
    for (index, &byte) in text.iter().enumerate() {
        if byte == quote && !is_escaped {
            return Some(index);
        }
        is_escaped = byte == b'\\' && !is_escaped;
    }
    None
}
