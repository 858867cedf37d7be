//! Reads keys from JavaScript values: a string as UTF-8, and a `Uint8Array` as it is.
//!
//! Every reader fails with `key_type` for other types, such as a number, which has several forms as
//! bytes. It also fails for a view whose buffer is detached or too short and, except for
//! [`read_optional_lossy`], for a lone surrogate. `what` is the value's name in the message.

use std::fmt::Display;

use copartition::Error;
use copartition::key::KeyFormat;

use crate::convert::error::CallError;
use crate::convert::hint::{self, KeyName};
use crate::convert::text::{KeyBuffer, Utf8Result};
use crate::convert::type_error::{type_error, type_name};
use crate::convert::value::Value;

const OPTIONAL_KEY_TYPES: &str = "a string, a Uint8Array, null or undefined";
pub(crate) const REQUIRED_KEY_TYPES: &str = "a string or a Uint8Array";

/// Lists the types that a key may have with this format, for an error message.
fn accepted_types(format: Option<KeyFormat>) -> &'static str {
    match format {
        Some(KeyFormat::Boolean) => "a boolean, a string, a Uint8Array, null or undefined",
        Some(format) if format.takes_whole_numbers() => {
            "a number, a string, a Uint8Array, null or undefined"
        }
        _ => OPTIONAL_KEY_TYPES,
    }
}

/// Reads the argument `key`; `None` for null and undefined.
///
/// # Safety
///
/// No JavaScript may run until the last use of the result, which can point into a `Uint8Array`.
#[inline(always)]
pub(crate) unsafe fn read_optional<'call>(
    value: Value<'call>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, CallError> {
    // SAFETY: the caller runs no JavaScript while it uses the bytes.
    unsafe { read_optional_named(value, KeyName::Single, None, buffer) }
}

/// Reads a key that has another name in messages; `None` for null and undefined. `format` is the
/// requested key format, which only decides the hint in an error.
///
/// # Safety
///
/// No JavaScript may run until the last use of the result, which can point into a `Uint8Array`.
#[inline(always)]
pub(crate) unsafe fn read_optional_named<'call>(
    value: Value<'call>,
    what: KeyName<'_>,
    format: Option<KeyFormat>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, CallError> {
    // SAFETY: the caller runs no JavaScript while it uses the bytes.
    match unsafe { bytes(value, what, buffer) }? {
        None if !value.is_nullish()? => Err(key_error(what, format, accepted_types(format), value)),
        key => Ok(key),
    }
}

/// Reads a key for a drop-in. A lone surrogate becomes U+FFFD, because the client sends it so.
///
/// # Safety
///
/// No JavaScript may run until the last use of the result, which can point into a `Uint8Array`.
#[inline(always)]
pub(crate) unsafe fn read_optional_lossy<'call>(
    value: Value<'call>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, CallError> {
    let buffer = match value.write_utf8(buffer)? {
        Utf8Result::Text(text) => return Ok(Some(text)),
        Utf8Result::NotString(buffer) => buffer,
    };
    // SAFETY: the caller runs no JavaScript while it uses the bytes.
    match unsafe { array_bytes(value, buffer) }? {
        None if !value.is_nullish()? => {
            Err(key_error(KeyName::Single, None, OPTIONAL_KEY_TYPES, value))
        }
        key => Ok(key),
    }
}

/// Reads the argument of a hash function: a key that must not be null.
///
/// # Safety
///
/// No JavaScript may run until the last use of the result, which can point into a `Uint8Array`.
#[inline]
pub(crate) unsafe fn read_required<'call>(
    value: Value<'call>,
    buffer: &'call mut KeyBuffer,
) -> Result<&'call [u8], CallError> {
    // SAFETY: the caller runs no JavaScript while it uses the bytes.
    let key = unsafe { bytes(value, KeyName::Single, buffer) }?;
    key.ok_or_else(|| key_error(KeyName::Single, None, REQUIRED_KEY_TYPES, value))
}

/// Copies a key or a part of one, which must not be null.
pub(crate) fn copy_required(value: Value<'_>, what: KeyName<'_>) -> Result<Vec<u8>, CallError> {
    // SAFETY: the bytes are copied before any JavaScript can run.
    let copy = unsafe { bytes(value, what, &mut KeyBuffer::new())?.map(<[u8]>::to_vec) };
    copy.ok_or_else(|| key_error(what, None, REQUIRED_KEY_TYPES, value))
}

/// Copies bytes that cannot be given as text. `wanted` lists the valid types for the message.
pub(crate) fn copy_uint8_array(
    value: Value<'_>,
    what: &str,
    wanted: &str,
) -> Result<Vec<u8>, CallError> {
    // SAFETY: the bytes are copied before any JavaScript can run.
    let copy = unsafe { array_bytes(value, &mut KeyBuffer::new())?.map(<[u8]>::to_vec) };
    copy.ok_or_else(|| type_error(what, wanted, value))
}

/// Reads text that cannot be given as bytes.
pub(crate) fn read_text(value: Value<'_>, what: impl Display) -> Result<String, CallError> {
    let text = value.to_string_lossy()?.ok_or_else(|| type_error(&what, "a string", value))?;
    if has_replacement(text.as_bytes()) {
        refuse_lone_surrogate(value, what)?;
    }
    Ok(text)
}

/// Returns the bytes of a string or a `Uint8Array`, or else `None`. It just tries to read a string,
/// since asking for the type would take as long. Inlining saves a tenth of a call's time.
///
/// # Safety
///
/// No JavaScript may run until the last use of the result, which can point into a `Uint8Array`.
#[inline(always)]
unsafe fn bytes<'call>(
    value: Value<'call>,
    what: KeyName<'_>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, CallError> {
    let text = match value.write_utf8(buffer)? {
        Utf8Result::Text(text) => text,
        // SAFETY: the caller runs no JavaScript while it uses the bytes.
        Utf8Result::NotString(buffer) => return unsafe { array_bytes(value, buffer) },
    };
    if has_replacement(text) {
        refuse_lone_surrogate(value, what)?;
    }
    Ok(Some(text))
}

/// Returns the bytes of a `Uint8Array`, or else `None`.
///
/// # Safety
///
/// No JavaScript may run until the last use of the result, which can point into a `Uint8Array`.
#[inline(always)]
unsafe fn array_bytes<'call>(
    value: Value<'call>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, CallError> {
    let Some(array) = value.as_typed_array()? else { return Ok(None) };
    // SAFETY: the caller runs no JavaScript while it uses the bytes.
    unsafe { array.bytes(&mut buffer.long) }
}

/// Whether U+FFFD occurs: the user wrote it, or Node replaced a lone surrogate by it.
#[inline]
fn has_replacement(text: &[u8]) -> bool {
    // Searches for the first byte, which is fast, and which few keys have.
    text.iter().fold(false, |found, &byte| found | (byte == 0xef))
        && text.windows(3).any(|bytes| bytes == "\u{fffd}".as_bytes())
}

#[cold]
fn refuse_lone_surrogate(value: Value<'_>, what: impl Display) -> Result<(), CallError> {
    match value.lone_surrogate()? {
        None => Ok(()),
        Some((index, unit)) => {
            let got = format_args!("\"\\u{unit:04x}\" at index {index}");
            Err(Error::argument_type(&what.to_string(), "text without lone surrogates", got).into())
        }
    }
}

/// Makes the error for a value that is not a key, with a hint if there is one.
#[cold]
fn key_error(
    name: KeyName<'_>,
    format: Option<KeyFormat>,
    wanted: &str,
    value: Value<'_>,
) -> CallError {
    match (type_name(value), hint::for_value(value, name, format)) {
        (Ok(got), Ok(Some(hint))) => {
            Error::argument_type(&name.to_string(), wanted, format_args!("{got}: {hint}")).into()
        }
        (Ok(got), Ok(None)) => Error::argument_type(&name.to_string(), wanted, got).into(),
        (Err(failure), _) | (_, Err(failure)) => failure,
    }
}
