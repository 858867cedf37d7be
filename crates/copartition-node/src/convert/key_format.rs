//! The option `keyFormat`, which names the serializer of a key, such as `long`.
//!
//! The core encodes keys from text, so a number is first printed, and then encoded.

use copartition::Error;
use copartition::key::KeyFormat;
use napi::ValueType;

use crate::convert::error::CallError;
use crate::convert::hint::{FOR_JSON, KeyName};
use crate::convert::integer;
use crate::convert::key;
use crate::convert::options::OptionsReader;
use crate::convert::text::KeyBuffer;
use crate::convert::value::Value;

/// Reads the option; `None` if it is missing. An unknown format is a `key_type` error.
pub(crate) fn read_option(given: &mut OptionsReader<'_>) -> Result<Option<KeyFormat>, CallError> {
    let Some(text) = given.get(c"keyFormat", key::read_text)? else { return Ok(None) };
    KeyFormat::named(&text).map(Some).ok_or_else(|| {
        let names = KeyFormat::ALL.map(KeyFormat::name).join(", ");
        let wanted = format!("one of {names}");
        Error::argument_type("keyFormat", &wanted, format_args!("{text:?}")).into()
    })
}

/// Returns the format for numeric keys. A missing format, or one for text, is a `key_type` error.
pub(crate) fn require_numeric(format: Option<KeyFormat>) -> Result<KeyFormat, Error> {
    match format {
        Some(format) if format.takes_whole_numbers() => Ok(format),
        Some(KeyFormat::Json) => {
            Err(Error::argument_type("keys", "text or bytes", format_args!("numbers: {FOR_JSON}")))
        }
        _ => {
            let wanted = "a format for numbers, such as long or utf8, if keys are numbers";
            let got = format.map_or("undefined", KeyFormat::name);
            Err(Error::argument_type("keyFormat", wanted, got))
        }
    }
}

/// Reads a key as the text that `format` encodes. With `long`, a number that is too large to be
/// exact is a `key_range` error.
///
/// # Safety
///
/// No JavaScript may run until the last use of the result, which can point into a `Uint8Array`.
pub(crate) unsafe fn read_key_text<'call>(
    value: Value<'call>,
    what: KeyName<'_>,
    format: KeyFormat,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, CallError> {
    let text = match value.value_type()? {
        ValueType::Number | ValueType::BigInt if format != KeyFormat::Json => {
            text_of_number(value, what, require_numeric(Some(format))?)?
        }
        ValueType::Boolean if format == KeyFormat::Boolean => value.coerce_to_string()?,
        // SAFETY: the caller runs no JavaScript while it uses the bytes.
        _ => return unsafe { key::read_optional_named(value, what, Some(format), buffer) },
    };
    buffer.long = text.into_bytes();
    Ok(Some(&buffer.long))
}

/// Prints a number for the core. JavaScript alone would drop the sign of -0 and round large
/// numbers.
fn text_of_number(
    value: Value<'_>,
    what: KeyName<'_>,
    format: KeyFormat,
) -> Result<String, CallError> {
    match value.as_f64()? {
        Some(number) if format == KeyFormat::Long && number.fract() == 0.0 => {
            Ok(integer::read_long(value, what)?.to_string())
        }
        number => number
            .and_then(|it| format.text_of_float(it))
            .map_or_else(|| value.coerce_to_string(), Ok),
    }
}

/// Reads a key and writes its bytes to `encoded`; `None` for a null key. Text that is invalid in
/// the format is a `key_type` error.
pub(crate) fn encode<'call>(
    value: Value<'call>,
    what: KeyName<'_>,
    format: KeyFormat,
    buffer: &mut KeyBuffer,
    encoded: &'call mut Vec<u8>,
) -> Result<Option<&'call [u8]>, CallError> {
    encoded.clear();
    // SAFETY: the text is only used by `encode`, which runs no JavaScript.
    let Some(text) = unsafe { read_key_text(value, what, format, buffer) }? else {
        return Ok(None);
    };
    format.encode(text, encoded)?;
    Ok(Some(encoded))
}
