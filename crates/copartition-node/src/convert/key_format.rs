//! The option `keyFormat`: how to convert text or numbers to key bytes.

use copartition::Error;
use copartition::key::KeyFormat;
use napi::ValueType;

use crate::convert::failure::Failure;
use crate::convert::key::{self, KeyName};
use crate::convert::options::Options;
use crate::convert::text::KeyBuffer;
use crate::convert::value::Value;

/// Reads the option; `None` if it is missing.
///
/// # Errors
///
/// `key_type` for an unknown format.
pub(crate) fn option(given: &mut Options<'_>) -> Result<Option<KeyFormat>, Failure> {
    let Some(text) = given.get(c"keyFormat", key::read_text)? else { return Ok(None) };
    KeyFormat::named(&text).map(Some).ok_or_else(|| {
        let names = KeyFormat::ALL.map(KeyFormat::name).join(", ");
        let wanted = format!("one of {names}");
        Error::argument_type("keyFormat", &wanted, format_args!("{text:?}")).into()
    })
}

/// Finds the format for numbers.
///
/// # Errors
///
/// `key_type` if no format is given, or a format for text.
pub(crate) fn of_numbers(format: Option<KeyFormat>) -> Result<KeyFormat, Error> {
    match format {
        Some(format) if format.takes_whole_numbers() => Ok(format),
        _ => {
            let wanted = "a format for numbers, such as long or utf8, if keys are numbers";
            let got = format.map_or("undefined", KeyFormat::name);
            Err(Error::argument_type("keyFormat", wanted, got))
        }
    }
}

/// Reads a key as the text for a format. Numbers become the text that JavaScript prints.
///
/// # Errors
///
/// `key_type`, as [`key::read_as`], and for numbers as [`of_numbers`].
pub(crate) fn text<'call>(
    value: Value<'call>,
    what: KeyName<'_>,
    format: KeyFormat,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, Failure> {
    if !matches!(value.kind()?, ValueType::Number | ValueType::BigInt) {
        return key::read_as(value, what, buffer);
    }
    of_numbers(Some(format))?;
    buffer.long = value.printed()?.into_bytes();
    Ok(Some(&buffer.long))
}

/// Reads a key, and makes its bytes in `encoded`; `None` for a null key.
///
/// # Errors
///
/// As [`text`], and `key_type` for text that is invalid in this format.
pub(crate) fn encode<'call>(
    value: Value<'call>,
    what: KeyName<'_>,
    format: KeyFormat,
    buffer: &mut KeyBuffer,
    encoded: &'call mut Vec<u8>,
) -> Result<Option<&'call [u8]>, Failure> {
    encoded.clear();
    let Some(text) = text(value, what, format, buffer)? else { return Ok(None) };
    format.encode(text, encoded)?;
    Ok(Some(encoded))
}
