//! The type in which results hold a key.
//!
//! [`ShownKey`] keeps the user's [`KeyDisplay`] with the bytes, so that a redacted key is redacted
//! in every output format: reports, CSV and JSON.

use serde::{Serialize, Serializer};

use super::decoder::KeyDecoderRef;
use super::display::{KeyDisplay, KeyDisplayFormat, key_hex, redacted_digest};

/// A key in a result, with the settings that say how it may be shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShownKey {
    bytes: Option<Box<[u8]>>,
    key_display: KeyDisplay,
}

/// A key: its bytes, and its text if they are UTF-8. A redacted key has only a digest.
// These are the JSON fields of a `ShownKey`. In an `Option<Option<_>>`, the outer `None` omits the
// field, and the inner `None` is a JSON null.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "ShownKey"))]
struct KeyFields {
    /// The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
    /// redacted.
    #[serde(skip_serializing_if = "Option::is_none")]
    key: Option<Option<String>>,
    /// The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are redacted.
    #[serde(skip_serializing_if = "Option::is_none")]
    key_hex: Option<Option<String>>,
    /// 12 hexadecimal digits that stand for the key within one run; null for a null key. Present
    /// only if keys are redacted.
    #[serde(skip_serializing_if = "Option::is_none")]
    key_digest: Option<Option<String>>,
    /// The key's value as JSON text. Present only if the CLI knows the key's schema.
    #[serde(skip_serializing_if = "Option::is_none")]
    key_decoded: Option<String>,
}

impl ShownKey {
    /// Copies a key, and stores it with its display settings. `None` is a null key.
    pub fn new(key: Option<&[u8]>, key_display: &KeyDisplay) -> Self {
        Self { bytes: key.map(Into::into), key_display: *key_display }
    }

    /// Returns the key's bytes, even if keys are redacted. `None` is a null key.
    pub fn bytes(&self) -> Option<&[u8]> {
        self.bytes.as_deref()
    }

    /// Formats the key for a report; see [`KeyDisplay::format_key`].
    pub fn to_text(&self) -> String {
        self.key_display.format_key(self.bytes())
    }

    /// Returns the key's value as JSON, if its schema is known and keys are not redacted.
    pub(crate) fn decoded(&self) -> Option<String> {
        match self.key_display.format {
            KeyDisplayFormat::Decoded(KeyDecoderRef(decoder)) if !self.key_display.redact => {
                decoder.decode(self.bytes()?)
            }
            _ => None,
        }
    }

    /// Returns the key's two CSV cells; see [`KeyDisplay::csv_cells`].
    pub fn csv_cells(&self) -> [String; 2] {
        self.key_display.csv_cells(self.bytes())
    }
}

impl Serialize for ShownKey {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let key = self.bytes();
        let fields = if self.key_display.redact {
            KeyFields {
                key: None,
                key_hex: None,
                key_digest: Some(key.map(redacted_digest)),
                key_decoded: None,
            }
        } else {
            let text = key.and_then(|key| std::str::from_utf8(key).ok());
            KeyFields {
                key: Some(text.map(Into::into)),
                key_hex: Some(key.map(key_hex)),
                key_digest: None,
                key_decoded: self.decoded(),
            }
        };
        fields.serialize(serializer)
    }
}

#[cfg(feature = "schema")]
impl schemars::JsonSchema for ShownKey {
    fn schema_name() -> std::borrow::Cow<'static, str> {
        KeyFields::schema_name()
    }

    fn json_schema(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
        KeyFields::json_schema(generator)
    }
}
