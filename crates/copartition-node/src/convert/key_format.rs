//! The option `keyFormat`, which names the serializer that turns a key into bytes, such as `long`.
//!
//! The core's [`KeyFormat::encode`] takes text. A JavaScript number or boolean is therefore first
//! formatted as text, and that text is then encoded.

use copartition::Error;
use copartition::key::KeyFormat;
use napi::ValueType;

use crate::convert::error::CallError;
use crate::convert::hint::{JSON_HINT, KeyName};
use crate::convert::options::OptionsReader;
use crate::convert::text::{self, KeyBuffer};
use crate::convert::value::Value;
use crate::convert::{integer, key};

/// Reads the option `keyFormat`. Returns `None` if it is not set.
///
/// # Errors
///
/// Fails with the code `key_type` for an unknown format.
pub(crate) fn read_option(reader: &mut OptionsReader<'_>) -> Result<Option<KeyFormat>, CallError> {
    let Some(name) = reader.get(c"keyFormat", text::read_string)? else { return Ok(None) };
    Ok(Some(KeyFormat::from_option("keyFormat", &name)?))
}

/// Returns `format` if it can encode keys that are numbers.
///
/// # Errors
///
/// Fails with the code `key_type` if there is no format, or if the format encodes only text.
pub(crate) fn require_numeric(format: Option<KeyFormat>) -> Result<KeyFormat, Error> {
    match format {
        Some(format) if format.takes_whole_numbers() => Ok(format),
        Some(KeyFormat::JsonString) => {
            Err(Error::argument_type("keys", "text or bytes", format_args!("numbers: {JSON_HINT}")))
        }
        _ => {
            let expected = "a format for numbers, such as long or utf8, if keys are numbers";
            let actual = format.map_or("undefined", KeyFormat::name);
            Err(Error::argument_type("keyFormat", expected, actual))
        }
    }
}

/// Reads a key as the text that `format` takes as its input. Returns `None` for null and undefined.
///
/// # Errors
///
/// Fails with the code `key_type` for a type that `format` cannot encode. With the format `long`, a
/// number that is too large to be exact fails with `key_range`.
///
/// # Safety
///
/// No JavaScript may run until the last use of the result, which can point into a `Uint8Array`.
pub(crate) unsafe fn read_key_text<'call>(
    value: Value<'call>,
    name: KeyName<'_>,
    format: KeyFormat,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, CallError> {
    let text = match value.value_type()? {
        ValueType::Number | ValueType::BigInt if format != KeyFormat::JsonString => {
            number_to_text(value, name, require_numeric(Some(format))?)?
        }
        ValueType::Boolean if format == KeyFormat::Boolean => value.coerce_to_string()?,
        // SAFETY: no JavaScript may run while the bytes are in use, which the caller guarantees.
        _ => return unsafe { key::read_optional_named(value, name, Some(format), buffer) },
    };
    buffer.heap = text.into_bytes();
    Ok(Some(&buffer.heap))
}

/// Formats a number or a BigInt as the input text of `format`.
///
/// JavaScript's own formatting is the last choice, because it drops the sign of -0 and rounds large
/// numbers.
fn number_to_text(
    value: Value<'_>,
    name: KeyName<'_>,
    format: KeyFormat,
) -> Result<String, CallError> {
    if let Some(number) = value.as_f64()? {
        if format == KeyFormat::Long && number.fract() == 0.0 {
            return Ok(integer::read_long(value, name)?.to_string());
        }
        if let Some(text) = format.text_of_float(number) {
            return Ok(text);
        }
    }
    value.coerce_to_string()
}

/// Reads a key, encodes it with `format` into `encoded`, and returns the encoded bytes. Returns
/// `None` for null and undefined.
///
/// # Errors
///
/// Fails like [`read_key_text`], and with the code `key_type` for text that is invalid in `format`.
pub(crate) fn encode<'call>(
    value: Value<'call>,
    name: KeyName<'_>,
    format: KeyFormat,
    buffer: &mut KeyBuffer,
    encoded: &'call mut Vec<u8>,
) -> Result<Option<&'call [u8]>, CallError> {
    encoded.clear();
    // SAFETY: no JavaScript may run while the text is in use. Only `KeyFormat::encode` uses it, and
    // the core cannot call JavaScript.
    let text = unsafe { read_key_text(value, name, format, buffer) }?;
    let Some(text) = text else { return Ok(None) };

    format.encode(text, encoded)?;
    Ok(Some(encoded))
}
