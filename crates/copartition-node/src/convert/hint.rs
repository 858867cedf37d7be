//! Hints for error messages that say what to pass instead of a value that is not a valid key, such
//! as a number or an object.

use std::fmt::{self, Display, Formatter};

use copartition::key::KeyFormat;
use napi::{JsValue, ValueType};

use crate::convert::error::CallError;
use crate::convert::value::Value;

/// How an error message refers to a key. The variant also selects the hint.
#[derive(Clone, Copy)]
pub(crate) enum KeyName<'a> {
    /// The argument `key` of a function that takes one key.
    Single,
    /// An element of a column of keys, such as `keys[3]`.
    Row(&'a dyn Display),
    /// A part of a key, such as `payload`, or a key in an option.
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

const NUMBER_HINT: &str = "use key.long(42) for a Java Long, or String(42) for text";

const NUMBER_COLUMN_HINT: &str =
    "use the option keyFormat: 'long' for Java Longs, or 'utf8' for text";

const BOOLEAN_HINT: &str = "use key.boolean(true) for a Java Boolean, or String(true) for text";

const BATCH_HINT: &str = "for many keys, use new Partitioner(name, count).partitionBatch(keys)";

const SERIALIZE_HINT: &str = "pass the text or the bytes that your producer sends for it";

/// The hint for a value that is not a string when the key format is `json-string`.
pub(crate) const JSON_HINT: &str = "pass the serialized JSON that your producer sends, such as \
    JSON.stringify(key) or a bigint's digits, without keyFormat: 'json-string', which only quotes text";

/// Returns the hint for a value that was rejected as a key, or `None` if no hint applies. `format`
/// is the caller's `keyFormat` option.
#[cold]
pub(crate) fn for_invalid_key(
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
        (None, KeyName::Single, _) if object.is_array()? => {
            format!("{BATCH_HINT}. If the array is one key, {SERIALIZE_HINT}")
        }
        (Some(format), KeyName::Single, _)
            if format != KeyFormat::JsonString && object.is_array()? =>
        {
            BATCH_HINT.into()
        }
        (Some(KeyFormat::JsonString), _, _) => JSON_HINT.into(),
        (Some(format), _, _) => format!(
            "{SERIALIZE_HINT}, without keyFormat: '{}', which cannot convert this type",
            format.name()
        ),
        (None, KeyName::Other(_), _) => return Ok(None),
        (None, KeyName::Single, ValueType::Number | ValueType::BigInt) => NUMBER_HINT.into(),
        (None, KeyName::Row(_), ValueType::Number | ValueType::BigInt) => NUMBER_COLUMN_HINT.into(),
        (None, _, ValueType::Boolean) => BOOLEAN_HINT.into(),
        (None, _, ValueType::Object) if object.is_date()? => {
            format!("{SERIALIZE_HINT}, such as key.toISOString()")
        }
        (None, _, ValueType::Object) => {
            format!("{SERIALIZE_HINT}, such as JSON.stringify(key) if it sends JSON")
        }
        _ => return Ok(None),
    };
    Ok(Some(hint))
}
