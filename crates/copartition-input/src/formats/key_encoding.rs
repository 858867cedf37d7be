//! How the text of a dump stands for a key's bytes.

use copartition::key::KeyFormat;

use super::key_notation::KeyNotation;

/// A way to write a key as text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum KeyEncoding {
    Format(KeyFormat),
    /// Base64 for the keys that are not UTF-8, and else the text, as kafkactl writes them.
    Base64IfBinary,
    /// The same, where it is not known whether there are such keys: `user1234` is valid base64 too.
    Base64IfCertain,
    /// Text or base64, where the sample has no key that could show which.
    Undecided,
    Notation(&'static KeyNotation),
}

impl KeyEncoding {
    /// Appends a key's bytes, and returns whether they are certain.
    #[inline]
    pub(super) fn decode_into(
        self,
        text: &[u8],
        key: &mut Vec<u8>,
    ) -> Result<bool, copartition::Error> {
        let written = match self {
            Self::Format(format) => format.encode(text, key),
            Self::Base64IfBinary | Self::Base64IfCertain => return Ok(self.write_either(text, key)),
            Self::Undecided => {
                key.extend_from_slice(text);
                return Ok(
                    text.is_empty() || KeyFormat::Base64.encode(text, &mut Vec::new()).is_err()
                );
            }
            Self::Notation(notation) => notation.decode_into(text, key),
        };
        written.map(|()| true)
    }

    /// Appends a key that is text or base64, and returns whether it is certain which.
    fn write_either(self, text: &[u8], key: &mut Vec<u8>) -> bool {
        let start = key.len();
        let is_decoded =
            text.len().is_multiple_of(4) && KeyFormat::Base64.encode(text, key).is_ok();
        let decoded = key.get(start..).unwrap_or_default();
        let is_binary = is_decoded && std::str::from_utf8(decoded).is_err();
        // Small numbers and schema ids start with zeros.
        let is_sure = decoded.starts_with(&[0, 0]) && decoded.len() >= 4;
        if is_binary && (is_sure || self == Self::Base64IfBinary) {
            return true;
        }
        key.truncate(start);
        key.extend_from_slice(text);
        !(is_binary && text.ends_with(b"="))
    }

    /// Names it in the note; `None` for plain text.
    pub(super) fn description(self) -> Option<String> {
        match self {
            Self::Format(KeyFormat::Utf8) | Self::Base64IfCertain | Self::Undecided => None,
            Self::Format(format) => Some(format!("--key-format {}", format.name())),
            Self::Base64IfBinary => Some("binary keys in base64".into()),
            Self::Notation(notation) => Some(notation.description.into()),
        }
    }
}

/// Removes the spaces around a field. After `, `, a field's quotes are left in it, and are removed too.
pub(super) fn strip_padding(field: &[u8]) -> &[u8] {
    match (field, field.trim_ascii()) {
        ([b' ', ..], [b'"', inside @ .., b'"']) if !inside.contains(&b'"') => inside,
        (_, trimmed) => trimmed,
    }
}

/// Removes the white space outside the strings of a JSON text.
pub(super) fn compact_json(json: &[u8], compact: &mut Vec<u8>) {
    let (mut is_in_string, mut is_escaped) = (false, false);
    compact.extend(json.iter().filter(|byte| {
        is_in_string ^= **byte == b'"' && !is_escaped;
        is_escaped = **byte == b'\\' && !is_escaped;
        is_in_string || !byte.is_ascii_whitespace()
    }));
}
