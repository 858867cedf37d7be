//! The option `keyFormat`: how to convert text or numbers to key bytes.

use copartition::Error;
use copartition::key::KeyFormat;
use napi::ValueType;

use crate::convert::failure::Failure;
use crate::convert::key::{self, KeyName};
use crate::convert::options::Options;
use crate::convert::text::KeyBuffer;
use crate::convert::value::Value;
use crate::convert::whole_number;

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

/// Reads a key as the text for a format.
///
/// # Errors
///
/// `key_type`, as [`key::read_as`], and for numbers as [`of_numbers`]; `key_range` for a number that is
/// too large to be exact, in the format `long`.
pub(crate) fn text<'call>(
    value: Value<'call>,
    what: KeyName<'_>,
    format: KeyFormat,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, Failure> {
    let text = match value.kind()? {
        ValueType::Number | ValueType::BigInt => {
            text_of_number(value, what, of_numbers(Some(format))?)?
        }
        ValueType::Boolean if format == KeyFormat::Boolean => value.printed()?,
        _ => return key::read_as(value, what, buffer),
    };
    buffer.long = text.into_bytes();
    Ok(Some(&buffer.long))
}

/// JavaScript's own text of a number has no sign for -0, and rounds the digits of large ones.
fn text_of_number(
    value: Value<'_>,
    what: KeyName<'_>,
    format: KeyFormat,
) -> Result<String, Failure> {
    match value.number()? {
        Some(number) if format == KeyFormat::Long && number.fract() == 0.0 => {
            Ok(whole_number::read_long(value, what)?.to_string())
        }
        number => {
            number.and_then(|it| format.text_of_float(it)).map_or_else(|| value.printed(), Ok)
        }
    }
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
