//! What the extension type of an Arrow column means for its keys.

use alloc::format;
use alloc::string::String;

use crate::Error;

/// How to read the values of an Arrow column that has an extension type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowExtension {
    /// As they are stored. Arrow asks readers to do this for the types that they do not know.
    Storage,
    /// The 16 bytes of each value stand for the text that [`uuid`](super::uuid) makes.
    Uuid,
}

impl ArrowExtension {
    /// The entry of a field's metadata with the name of its extension type.
    pub const NAME: &str = "ARROW:extension:name";

    /// The entry with the parameters of this type.
    pub const METADATA: &str = "ARROW:extension:metadata";

    /// Decides by the values of these two entries, which are empty if they are missing. `column` is
    /// the column's name in the error.
    ///
    /// # Errors
    ///
    /// `key_type` for a type whose stored bytes are not what a serializer writes for its values.
    ///
    /// ```
    /// use copartition::key::ArrowExtension;
    ///
    /// assert_eq!(ArrowExtension::of(b"arrow.uuid", b"", "keys"), Ok(ArrowExtension::Uuid));
    /// assert_eq!(ArrowExtension::of(b"arrow.json", b"", "keys"), Ok(ArrowExtension::Storage));
    /// assert!(ArrowExtension::of(b"arrow.opaque", br#"{"type_name":"hugeint"}"#, "keys").is_err());
    /// ```
    pub fn of(name: &[u8], metadata: &[u8], column: &str) -> Result<Self, Error> {
        let got = match name {
            b"arrow.uuid" => return Ok(Self::Uuid),
            b"arrow.bool8" => "booleans".into(),
            b"arrow.opaque" => {
                // The metadata is JSON, and the name is only wanted for the error's text.
                let metadata = String::from_utf8_lossy(metadata);
                let name = metadata.split('"').skip_while(|text| *text != "type_name").nth(2);
                format!("one of type {:?}", name.unwrap_or("arrow.opaque"))
            }
            b"arrow.json" => return Ok(Self::Storage),
            // The other types of these two projects store codes, such as the ordinal of a month.
            _ if name.starts_with(b"arrow.") || name.starts_with(b"pandas.") => {
                format!("one of type {:?}", String::from_utf8_lossy(name))
            }
            _ => return Ok(Self::Storage),
        };
        let got = format!("{got}: cast it to the type that the producer sends");
        Err(Error::argument_type(column, "a column of text, bytes or whole numbers", got))
    }
}
