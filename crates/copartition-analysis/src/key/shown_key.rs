use serde::{Serialize, Serializer};

use super::{KeyDecoderRef, KeyDisplay, KeyDisplayFormat, key_hex, redacted_digest};

/// A key in an answer, and how it may be shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShownKey {
    bytes: Option<Box<[u8]>>,
    shown: KeyDisplay,
}

/// A key in a document: its bytes, and its text where they are UTF-8; or a digest instead of both.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "ShownKey"))]
struct Written {
    /// The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys are
    /// redacted.
    #[serde(skip_serializing_if = "Option::is_none")]
    key: Option<Option<String>>,
    /// The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are
    /// redacted.
    #[serde(skip_serializing_if = "Option::is_none")]
    key_hex: Option<Option<String>>,
    /// The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only where
    /// keys are redacted.
    #[serde(skip_serializing_if = "Option::is_none")]
    key_digest: Option<Option<String>>,
    /// The key's value as JSON text. Present only where the command knows the key's schema.
    #[serde(skip_serializing_if = "Option::is_none")]
    key_decoded: Option<String>,
}

impl ShownKey {
    /// Shows a key; `None` is no key.
    pub fn new(key: Option<&[u8]>, shown: &KeyDisplay) -> Self {
        Self { bytes: key.map(Into::into), shown: *shown }
    }

    /// Returns the key's bytes; `None` is no key.
    pub fn bytes(&self) -> Option<&[u8]> {
        self.bytes.as_deref()
    }

    /// Returns the key for people.
    pub fn to_text(&self) -> String {
        self.shown.format_key(self.bytes())
    }

    /// Returns the key's value as JSON, if its schema is known and keys may be shown.
    pub(crate) fn decoded(&self) -> Option<String> {
        match self.shown.format {
            KeyDisplayFormat::Decoded(KeyDecoderRef(decoder)) if !self.shown.redact => {
                decoder.decode(self.bytes()?)
            }
            _ => None,
        }
    }

    /// Returns the key's two cells of a table for programs, see [`KeyDisplay::csv_cells`].
    pub fn csv_cells(&self) -> [String; 2] {
        self.shown.csv_cells(self.bytes())
    }
}

impl Serialize for ShownKey {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let key = self.bytes();
        let written = if self.shown.redact {
            Written {
                key: None,
                key_hex: None,
                key_digest: Some(key.map(redacted_digest)),
                key_decoded: None,
            }
        } else {
            let text = key.and_then(|key| std::str::from_utf8(key).ok());
            Written {
                key: Some(text.map(Into::into)),
                key_hex: Some(key.map(key_hex)),
                key_digest: None,
                key_decoded: self.decoded(),
            }
        };
        written.serialize(serializer)
    }
}

#[cfg(feature = "schema")]
impl schemars::JsonSchema for ShownKey {
    fn schema_name() -> std::borrow::Cow<'static, str> {
        Written::schema_name()
    }

    fn json_schema(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
        Written::json_schema(generator)
    }
}
