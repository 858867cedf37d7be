//! Key encodings: how the text in a dump stands for a key's bytes.
//!
//! `KeyFormat::encode` converts such text to the key's bytes, so for base64 and hex it decodes.

use copartition::key::KeyFormat;

use super::key_notation::KeyNotation;

/// A way to write a key as text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum KeyEncoding {
    /// One of the formats that `--key-format` can name.
    Format(KeyFormat),
    /// Base64 for keys that are not UTF-8, and plain text for all others, as kafkactl writes them.
    Base64IfBinary,
    /// Like `Base64IfBinary`, where it is not known whether any key is binary. `user1234` is valid
    /// base64 too, so a key is only decoded if the result is not UTF-8, has at least four bytes and
    /// starts with two zeros.
    Base64IfCertain,
    /// Text or base64, where the sample has no key that could show which.
    Undecided,
    /// A program's notation for bytes, such as `b'...'`.
    Notation(&'static KeyNotation),
}

impl KeyEncoding {
    /// Appends the bytes that `text` stands for to `key`, and returns whether they are certain.
    #[inline]
    pub(super) fn decode_into(
        self,
        text: &[u8],
        key: &mut Vec<u8>,
    ) -> Result<bool, copartition::Error> {
        let result = match self {
            Self::Format(format) => format.encode(text, key),
            Self::Base64IfBinary | Self::Base64IfCertain => {
                return Ok(self.decode_text_or_base64(text, key));
            }
            Self::Undecided => {
                key.extend_from_slice(text);
                return Ok(
                    text.is_empty() || KeyFormat::Base64.encode(text, &mut Vec::new()).is_err()
                );
            }
            Self::Notation(notation) => notation.decode_into(text, key),
        };
        result.map(|()| true)
    }

    /// Appends a key that is text or base64, and returns whether it is certain which.
    fn decode_text_or_base64(self, text: &[u8], key: &mut Vec<u8>) -> bool {
        let start = key.len();
        let is_decoded =
            text.len().is_multiple_of(4) && KeyFormat::Base64.encode(text, key).is_ok();
        let (_, decoded) = key.split_at(start);
        let is_binary = is_decoded && std::str::from_utf8(decoded).is_err();
        // Small numbers and schema ids start with zeros.
        let is_certain = decoded.starts_with(&[0, 0]) && decoded.len() >= 4;
        if is_binary && (is_certain || self == Self::Base64IfBinary) {
            return true;
        }

        // The key is taken as text. That is uncertain if it has base64 padding.
        key.truncate(start);
        key.extend_from_slice(text);
        !(is_binary && text.ends_with(b"="))
    }

    /// Describes the encoding for the detection note; `None` for plain text, `Base64IfCertain` and
    /// `Undecided`.
    pub(super) fn description(self) -> Option<String> {
        match self {
            Self::Format(KeyFormat::Utf8) | Self::Base64IfCertain | Self::Undecided => None,
            Self::Format(format) => Some(format!("--key-format {}", format.name())),
            Self::Base64IfBinary => Some("binary keys in base64".into()),
            Self::Notation(notation) => Some(notation.description.into()),
        }
    }
}

/// Removes the spaces around a field. A quoted field after `, ` still has its quotes, since the CSV
/// parser only sees quotes at a field's start. These are removed too.
pub(super) fn strip_padding(field: &[u8]) -> &[u8] {
    match (field, field.trim_ascii()) {
        ([b' ', ..], [b'"', inside @ .., b'"']) if !inside.contains(&b'"') => inside,
        (_, trimmed) => trimmed,
    }
}

/// Appends a JSON text to `compact`, without the white space outside its strings.
pub(super) fn compact_json(json: &[u8], compact: &mut Vec<u8>) {
    let (mut is_in_string, mut is_escaped) = (false, false);
    compact.extend(json.iter().filter(|byte| {
        is_in_string ^= **byte == b'"' && !is_escaped;
        is_escaped = **byte == b'\\' && !is_escaped;
        is_in_string || !byte.is_ascii_whitespace()
    }));
}
