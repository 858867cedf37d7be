//! Formats key bytes as text for reports and CSV, or redacts them.
//!
//! [`KeyDisplay`] holds the user's choices: a [`KeyDisplayFormat`], and whether to replace each key
//! with a digest. Results use it to print the records' keys.

use std::fmt::Write as _;
use std::hash::{BuildHasher, RandomState};
use std::sync::LazyLock;

use base64::prelude::{BASE64_STANDARD, Engine as _};
use copartition::key::candidates;
use sha2::{Digest, Sha256};

use super::decoder::KeyDecoderRef;
use super::key_form::as_printable_text;
use super::schema_id_prefix::{PrefixDetection, SchemaIdPrefix};
use crate::invisible::{escape_invisible, is_invisible};

/// The number of hexadecimal digits in a [`redacted_digest`].
const REDACTED_DIGEST_DIGITS: usize = 12;

/// How key bytes are formatted for people.
///
/// The formats from `Int` to `UuidBytes` fall back to `0x` and hexadecimal for a key that is not
/// such a value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum KeyDisplayFormat {
    /// Text if the bytes are UTF-8 without control characters, else `0x` and hexadecimal. Other
    /// invisible characters are escaped, such as `\u{200b}`.
    #[default]
    Auto,
    /// Text, with `\xNN` for invalid UTF-8 and for invisible characters.
    Utf8,
    /// Two lower-case hexadecimal digits per byte.
    Hex,
    /// Standard base64 with padding.
    Base64,
    /// Four bytes as a signed integer.
    Int,
    /// Eight bytes as a signed integer.
    Long,
    /// Two bytes as a signed integer.
    Short,
    /// Four bytes as a 32-bit float.
    Float,
    /// Eight bytes as a 64-bit float.
    Double,
    /// One byte, 0 or 1, as `false` or `true`.
    Boolean,
    /// 16 bytes as a UUID's text.
    UuidBytes,
    /// The value and the schema id of a key whose schema is known, and any other key as with
    /// `Auto`.
    Decoded(KeyDecoderRef),
}

impl KeyDisplayFormat {
    /// Every format except `Decoded`, with the default first.
    pub const ALL: [Self; 11] = [
        Self::Auto,
        Self::Utf8,
        Self::Hex,
        Self::Base64,
        Self::Int,
        Self::Long,
        Self::Short,
        Self::Float,
        Self::Double,
        Self::Boolean,
        Self::UuidBytes,
    ];

    /// Returns the format's name, such as `auto`. A format such as `int` has the same name as its
    /// [`KeyFormat`](copartition::key::KeyFormat).
    pub const fn name(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Utf8 => "utf8",
            Self::Hex => "hex",
            Self::Base64 => "base64",
            Self::Int => "int",
            Self::Long => "long",
            Self::Short => "short",
            Self::Float => "float",
            Self::Double => "double",
            Self::Boolean => "boolean",
            Self::UuidBytes => "uuid-bytes",
            Self::Decoded(_) => "decoded",
        }
    }

    /// Returns the format in [`ALL`](Self::ALL) that has this name.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|format| format.name() == name)
    }

    /// Formats a key as text.
    ///
    /// ```
    /// use copartition_analysis::KeyDisplayFormat;
    ///
    /// assert_eq!(KeyDisplayFormat::Auto.format_key("café".as_bytes()), "café");
    /// assert_eq!(KeyDisplayFormat::Auto.format_key(b"\xff\x00"), "0xff00");
    /// assert_eq!(KeyDisplayFormat::Utf8.format_key(b"a\xff\n"), r"a\xff\x0a");
    /// assert_eq!(KeyDisplayFormat::Base64.format_key(b"ab"), "YWI=");
    /// assert_eq!(KeyDisplayFormat::Int.format_key(&(-2_i32).to_be_bytes()), "-2");
    /// assert_eq!(KeyDisplayFormat::Int.format_key(b"ab"), "0x6162");
    /// ```
    pub fn format_key(self, key: &[u8]) -> String {
        match self {
            Self::Auto => match as_printable_text(key) {
                Some(text) => escape_invisible(text).into(),
                None => format_prefixed_hex(key),
            },
            Self::Decoded(KeyDecoderRef(decoder)) => {
                let schema_id = SchemaIdPrefix::split(key, PrefixDetection::Lenient)
                    .and_then(|(prefix, _)| prefix.confluent_id());
                match (decoder.decode(key), schema_id) {
                    (Some(value), Some(id)) => {
                        format!("{} (schema id {id})", escape_invisible(&value))
                    }
                    _ => Self::Auto.format_key(key),
                }
            }
            Self::Utf8 => format_escaped_utf8(key),
            Self::Hex => key_hex(key),
            Self::Base64 => BASE64_STANDARD.encode(key),
            // The core crate decodes the remaining formats, and knows them by the same names.
            _ => {
                match candidates(key).into_iter().find(|candidate| candidate.form() == self.name())
                {
                    Some(candidate) => candidate.value(),
                    None => format_prefixed_hex(key),
                }
            }
        }
    }
}

/// How keys are shown in reports, CSV and JSON.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct KeyDisplay {
    /// How keys are formatted for people. CSV and JSON also have the bytes in hexadecimal.
    pub format: KeyDisplayFormat,
    /// Whether to show a short digest instead of each key.
    pub redact: bool,
}

impl KeyDisplay {
    /// Formats a key for a report. An empty or null key is described in parentheses.
    ///
    /// ```
    /// use copartition_analysis::KeyDisplay;
    ///
    /// let key_display = KeyDisplay::default();
    /// assert_eq!(key_display.format_key(Some(b"user-3")), "user-3");
    /// assert_eq!(key_display.format_key(Some(b"")), "(empty key)");
    /// assert_eq!(key_display.format_key(None), "(null key)");
    ///
    /// let redacted = KeyDisplay { redact: true, ..key_display };
    /// let digest = copartition_analysis::redacted_digest(b"user-3");
    /// assert_eq!(redacted.format_key(Some(b"user-3")), digest);
    /// ```
    pub fn format_key(&self, key: Option<&[u8]>) -> String {
        match key {
            None => "(null key)".into(),
            Some([]) => "(empty key)".into(),
            Some(key) => self.format_or_redact(key),
        }
    }

    /// Returns a key's two CSV cells: the formatted key, and its bytes in hexadecimal.
    ///
    /// A redacted key has an empty cell and its digest. A null key has an empty cell and `null`.
    pub fn csv_cells(&self, key: Option<&[u8]>) -> [String; 2] {
        match key {
            None => ["".into(), "null".into()],
            Some(key) if self.redact => ["".into(), redacted_digest(key)],
            Some(key) => [self.format_or_redact(key), key_hex(key)],
        }
    }

    /// Returns the column names for [`csv_cells`](Self::csv_cells).
    pub fn csv_columns(&self) -> [&'static str; 2] {
        ["key", if self.redact { "key_digest" } else { "key_hex" }]
    }

    /// Returns a key's hash, or `None` if keys are redacted, because a hash reveals a short key.
    pub fn visible_hash(&self, hash: Option<u32>) -> Option<u32> {
        if self.redact { None } else { hash }
    }

    fn format_or_redact(&self, key: &[u8]) -> String {
        if self.redact { redacted_digest(key) } else { self.format.format_key(key) }
    }
}

/// Returns the key in lower-case hexadecimal.
pub fn key_hex(key: &[u8]) -> String {
    let mut hex = String::with_capacity(key.len() * 2);
    for byte in key {
        let digits = [byte >> 4, byte & 0xf].map(|digit| char::from_digit(digit.into(), 16));
        hex.extend(digits.into_iter().flatten());
    }
    hex
}

/// Returns the digest that replaces a redacted key: 12 hexadecimal digits of a salted SHA-256.
///
/// The salt is random for each process and is never shown, so a guessed key cannot be checked.
///
/// ```
/// use copartition_analysis::redacted_digest;
///
/// assert_eq!(redacted_digest(b"user-3"), redacted_digest(b"user-3"));
/// assert_ne!(redacted_digest(b"user-3"), redacted_digest(b"user-4"));
/// ```
pub fn redacted_digest(key: &[u8]) -> String {
    // The standard library seeds `RandomState` from the operating system's secure generator.
    static SALT: LazyLock<[[u8; 8]; 2]> = LazyLock::new(|| {
        let state = RandomState::new();
        [0_u8, 1].map(|index| state.hash_one(index).to_le_bytes())
    });
    let digest = Sha256::new().chain_update(SALT.as_flattened()).chain_update(key).finalize();
    key_hex(&digest).chars().take(REDACTED_DIGEST_DIGITS).collect()
}

fn format_prefixed_hex(key: &[u8]) -> String {
    format!("0x{}", key_hex(key))
}

/// Formats a key as text, with `\xNN` for each byte of invalid UTF-8 or of an invisible character.
fn format_escaped_utf8(key: &[u8]) -> String {
    let mut text = String::new();
    for chunk in key.utf8_chunks() {
        for character in chunk.valid().chars() {
            if is_invisible(character) {
                push_escaped_bytes(&mut text, character.encode_utf8(&mut [0; 4]).as_bytes());
            } else {
                text.push(character);
            }
        }
        push_escaped_bytes(&mut text, chunk.invalid());
    }
    text
}

fn push_escaped_bytes(text: &mut String, bytes: &[u8]) {
    for byte in bytes {
        // Writing to a String cannot fail.
        let _ = write!(text, "\\x{byte:02x}");
    }
}
