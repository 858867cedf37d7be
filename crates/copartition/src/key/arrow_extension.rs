//! Decides whether and how an Arrow column with an extension type can be used as keys.
//!
//! An extension type gives a meaning to an underlying storage type. Hashing the stored bytes is
//! only correct if a producer would send those same bytes.

use alloc::format;
use alloc::string::String;

use crate::Error;
#[cfg(doc)]
use crate::ErrorId;

/// How to read the values of an Arrow column that has an extension type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowExtension {
    /// Use the stored values unchanged, as Arrow specifies for unknown extension types.
    Storage,
    /// Convert each 16-byte value to its text with [`uuid`](super::uuid).
    Uuid,
}

impl ArrowExtension {
    /// The key in a field's metadata whose value is the name of the extension type.
    pub const NAME: &str = "ARROW:extension:name";

    /// The key in a field's metadata whose value holds the parameters of the extension type.
    pub const METADATA: &str = "ARROW:extension:metadata";

    /// Classifies a column by the values of its [`NAME`](Self::NAME) and
    /// [`METADATA`](Self::METADATA) entries. Pass an empty slice for a missing entry. `column` is
    /// the column's name for the error message.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::KeyType`] if the type's stored bytes are not what a serializer writes
    /// for its values.
    ///
    /// ```
    /// use copartition::key::ArrowExtension;
    ///
    /// assert_eq!(ArrowExtension::of(b"arrow.uuid", b"", "keys"), Ok(ArrowExtension::Uuid));
    /// assert_eq!(ArrowExtension::of(b"arrow.json", b"", "keys"), Ok(ArrowExtension::Storage));
    /// let metadata = br#"{"type_name":"hugeint"}"#;
    /// assert!(ArrowExtension::of(b"arrow.opaque", metadata, "keys").is_err());
    /// ```
    pub fn of(name: &[u8], metadata: &[u8], column: &str) -> Result<Self, Error> {
        let description = match name {
            b"arrow.uuid" => return Ok(Self::Uuid),
            b"arrow.bool8" => "booleans".into(),
            b"arrow.opaque" => {
                // The metadata is JSON, as in `{"type_name":"hugeint"}`. Splitting at quotes is
                // good enough, because the name is only used in the error message.
                let metadata = String::from_utf8_lossy(metadata);
                // After the piece `type_name` come the colon and then the value, at index 2.
                let name = metadata.split('"').skip_while(|text| *text != "type_name").nth(2);
                format!("one of type {:?}", name.unwrap_or("arrow.opaque"))
            }
            b"arrow.json" => return Ok(Self::Storage),
            // Other Arrow and pandas extension types store codes, such as the ordinal of a month.
            _ if name.starts_with(b"arrow.") || name.starts_with(b"pandas.") => {
                format!("one of type {:?}", String::from_utf8_lossy(name))
            }
            _ => return Ok(Self::Storage),
        };
        let description = format!("{description}: cast it to the type that the producer sends");
        Err(Error::argument_type(column, "a column of text, bytes or integers", description))
    }
}
