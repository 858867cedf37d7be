use std::fmt::Write as _;

use base64::prelude::{BASE64_STANDARD, Engine as _};
use copartition::key::candidates;
use sha2::{Digest, Sha256};

use super::decoder::KeyDecoderRef;
use super::hashed_form::as_printable_text;
use super::schema_id_prefix::{PrefixDetection, SchemaIdPrefix};
use crate::invisible::{escape_invisible, is_invisible};

/// How key bytes are shown to people.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum KeyDisplayFormat {
    /// Text where the bytes are UTF-8 without control characters, else `0x` and hexadecimal. Other
    /// characters that cannot be seen are escaped, such as `\u{200b}`.
    #[default]
    Auto,
    /// Text, with `\xNN` for what is not UTF-8 or cannot be seen.
    Utf8,
    /// Two lower-case hexadecimal digits per byte.
    Hex,
    /// Standard base64 with padding.
    Base64,
    /// Four bytes as a signed number, any other length as `0x` and hexadecimal; so with all below.
    Int,
    /// Eight bytes as a signed number.
    Long,
    /// Two bytes as a signed number.
    Short,
    /// Four bytes as a 32-bit float.
    Float,
    /// Eight bytes as a 64-bit float.
    Double,
    /// One byte, 0 or 1, as `false` or `true`.
    Boolean,
    /// 16 bytes as a UUID's text.
    UuidBytes,
    /// The value and the schema id of a key whose schema is known, and any other key as with `Auto`.
    Decoded(KeyDecoderRef),
}

impl KeyDisplayFormat {
    /// Every way that has no decoder, the default first.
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

    /// Returns the name, such as `auto`; of a form, that of its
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

    /// Finds a way by its name.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|show| show.name() == name)
    }

    /// Returns the key as text.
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
            Self::Auto => as_printable_text(key)
                .map_or_else(|| format!("0x{}", key_hex(key)), |it| escape_invisible(it).into()),
            Self::Decoded(KeyDecoderRef(decoder)) => {
                let id = SchemaIdPrefix::split(key, PrefixDetection::Lenient)
                    .and_then(|it| it.0.confluent_id());
                match decoder.decode(key).zip(id) {
                    Some((value, id)) => format!("{} (schema id {id})", escape_invisible(&value)),
                    None => Self::Auto.format_key(key),
                }
            }
            Self::Utf8 => escaped(key),
            Self::Hex => key_hex(key),
            Self::Base64 => BASE64_STANDARD.encode(key),
            _ => {
                let mut forms = candidates(key).into_iter();
                let form = forms.find(|form| form.form() == self.name());
                form.map_or_else(|| format!("0x{}", key_hex(key)), |form| form.value())
            }
        }
    }
}

/// How keys are shown in tables, documents and reports.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct KeyDisplay {
    /// How key bytes are shown to people; documents always have them in hexadecimal too.
    pub format: KeyDisplayFormat,
    /// Whether to show a short digest instead of each key.
    pub redact: bool,
}

impl KeyDisplay {
    /// Returns the key for people. An empty or null key is named in brackets.
    ///
    /// ```
    /// use copartition_analysis::KeyDisplay;
    ///
    /// let shown = KeyDisplay::default();
    /// assert_eq!(shown.format_key(Some(b"user-3")), "user-3");
    /// assert_eq!(shown.format_key(Some(b"")), "(empty key)");
    /// assert_eq!(shown.format_key(None), "(null key)");
    /// assert_eq!(KeyDisplay { redact: true, ..shown }.format_key(Some(b"user-3")), "92303aa08483");
    /// ```
    pub fn format_key(&self, key: Option<&[u8]>) -> String {
        match key {
            None => "(null key)".into(),
            Some([]) => "(empty key)".into(),
            Some(key) => self.plain(key),
        }
    }

    /// Returns the key's two fields of a row: as shown, and in hexadecimal or as a digest; `null` is
    /// no key.
    pub fn csv_cells(&self, key: Option<&[u8]>) -> [String; 2] {
        match key {
            None => ["".into(), "null".into()],
            Some(key) if self.redact => ["".into(), redacted_digest(key)],
            Some(key) => [self.plain(key), key_hex(key)],
        }
    }

    /// Returns the names of [`csv_cells`](Self::csv_cells).
    pub fn csv_columns(&self) -> [&'static str; 2] {
        ["key", if self.redact { "key_digest" } else { "key_hex" }]
    }

    /// Returns the key's hash, unless keys are redacted: a short key can be computed from it.
    pub fn visible_hash(&self, hash: Option<u32>) -> Option<u32> {
        hash.filter(|_| !self.redact)
    }

    fn plain(&self, key: &[u8]) -> String {
        if self.redact { redacted_digest(key) } else { self.format.format_key(key) }
    }
}

/// Returns the key in lower-case hexadecimal.
pub fn key_hex(key: &[u8]) -> String {
    key.iter().fold(String::with_capacity(key.len() * 2), |mut hex, byte| {
        // Writing to a String cannot fail.
        let _ = write!(hex, "{byte:02x}");
        hex
    })
}

/// Returns a short digest that stands for the key: the first 12 hexadecimal digits of its SHA-256.
///
/// It hides a key from readers, but not from someone who can guess it: a guess can be checked.
///
/// ```
/// assert_eq!(copartition_analysis::redacted_digest(b"user-3"), "92303aa08483");
/// ```
pub fn redacted_digest(key: &[u8]) -> String {
    key_hex(&Sha256::digest(key)).chars().take(12).collect()
}

fn escaped(key: &[u8]) -> String {
    let mut text = String::new();
    for chunk in key.utf8_chunks() {
        for c in chunk.valid().chars() {
            if is_invisible(c) {
                let mut bytes = [0; 4];
                c.encode_utf8(&mut bytes).bytes().for_each(|byte| escape(byte, &mut text));
            } else {
                text.push(c);
            }
        }
        chunk.invalid().iter().for_each(|&byte| escape(byte, &mut text));
    }
    text
}

fn escape(byte: u8, text: &mut String) {
    // Writing to a String cannot fail.
    let _ = write!(text, "\\x{byte:02x}");
}
