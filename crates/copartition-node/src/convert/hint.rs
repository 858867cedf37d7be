//! Hints that say what to pass instead of a value that is not a key.

use std::fmt::{self, Display, Formatter};

use copartition::key::KeyFormat;
use napi::{JsValue, ValueType};

use crate::convert::error::CallError;
use crate::convert::value::Value;

/// A key's name in messages. Its kind decides which hints apply.
#[derive(Clone, Copy)]
pub(crate) enum KeyName<'a> {
    /// The argument `key`.
    Single,
    /// A row of a column of keys.
    Row(&'a dyn Display),
    /// A part of a key, or a key in an option.
    Other(&'a dyn Display),
}

impl Display for KeyName<'_> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Single => f.write_str("key"),
            Self::Row(name) | Self::Other(name) => name.fmt(f),
        }
    }
}

const FOR_A_NUMBER: &str = "use key.long(42) for a Java Long, or String(42) for text";

const FOR_NUMBERS: &str = "use the option keyFormat: 'long' for Java Longs, or 'utf8' for text";

const FOR_A_BOOLEAN: &str = "use key.boolean(true) for a Java Boolean, or String(true) for text";

const FOR_A_VALUE: &str = "pass the text or the bytes that your producer sends for it";

/// The hint for a value that is not text, if the key format is `json`.
pub(crate) const FOR_JSON: &str = "pass the serialized JSON that your producer sends, such as \
    JSON.stringify(key) or a bigint's digits, without keyFormat: 'json', which only quotes text";

/// Returns the hint for a value that was refused as a key; `format` is the requested key format.
#[cold]
pub(crate) fn for_value(
    value: Value<'_>,
    name: KeyName<'_>,
    format: Option<KeyFormat>,
) -> Result<Option<String>, CallError> {
    // Binary data needs no serializer, only a valid `Uint8Array`, which the error already says.
    let object = value.as_object();
    if value.as_typed_array()?.is_some() || object.is_arraybuffer()? || object.is_dataview()? {
        return Ok(None);
    }

    let hint = match (format, name, value.value_type()?) {
        (Some(KeyFormat::Json), _, _) => FOR_JSON.into(),
        (Some(format), _, _) => format!(
            "{FOR_A_VALUE}, without keyFormat: '{}', which cannot convert this type",
            format.name()
        ),
        (None, KeyName::Other(_), _) => return Ok(None),
        (None, KeyName::Single, ValueType::Number | ValueType::BigInt) => FOR_A_NUMBER.into(),
        (None, KeyName::Row(_), ValueType::Number | ValueType::BigInt) => FOR_NUMBERS.into(),
        (None, _, ValueType::Boolean) => FOR_A_BOOLEAN.into(),
        (None, _, ValueType::Object) if object.is_date()? => {
            format!("{FOR_A_VALUE}, such as key.toISOString()")
        }
        (None, _, ValueType::Object) => {
            format!("{FOR_A_VALUE}, such as JSON.stringify(key) if it sends JSON")
        }
        _ => return Ok(None),
    };
    Ok(Some(hint))
}
