//! Reads a record key from a JavaScript value: a string as UTF-8, and a `Uint8Array` unchanged.
//!
//! The `read_*` functions borrow the bytes. They are unsafe, because JavaScript code could change
//! or free a borrowed `Uint8Array`. The `copy_*` functions return a copy, and are safe.
//!
//! Every function fails with the code `key_type` for:
//!
//! - a value of another type, such as a number, which serializers encode in several ways,
//! - a `Uint8Array` whose buffer is detached or has become too short, and
//! - a string with a lone surrogate, except in [`read_optional_lossy`].

use copartition::Error;
use copartition::key::KeyFormat;

use crate::convert::error::CallError;
use crate::convert::hint::{self, KeyName};
use crate::convert::text::{KeyBuffer, Utf8Result, check_no_lone_surrogate};
use crate::convert::type_error::{type_error, type_name};
use crate::convert::value::Value;

/// The valid types of a key that may be null, for error messages.
const OPTIONAL_KEY_TYPES: &str = "a string, a Uint8Array, null or undefined";
/// The valid types of a key that must not be null, for error messages.
pub(crate) const REQUIRED_KEY_TYPES: &str = "a string or a Uint8Array";

/// Lists the types that a key may have with this format, for an error message.
fn accepted_types(format: Option<KeyFormat>) -> &'static str {
    match format {
        Some(KeyFormat::Boolean) => "a boolean, a string, a Uint8Array, null or undefined",
        Some(KeyFormat::JsonString) => "a string, null or undefined",
        Some(format) if format.takes_whole_numbers() => {
            "a number, a string, a Uint8Array, null or undefined"
        }
        _ => OPTIONAL_KEY_TYPES,
    }
}

/// Reads the argument `key`. Returns `None` for null and undefined.
///
/// # Safety
///
/// No JavaScript may run until the last use of the result, which can point into a `Uint8Array`.
#[inline(always)]
pub(crate) unsafe fn read_optional<'call>(
    value: Value<'call>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, CallError> {
    // SAFETY: no JavaScript may run while the bytes are in use, which the caller guarantees.
    unsafe { read_optional_named(value, KeyName::Single, None, buffer) }
}

/// Reads a key like [`read_optional`], but calls it `name` in errors. `format` is the caller's
/// `keyFormat` option, and affects only the error message.
///
/// # Safety
///
/// No JavaScript may run until the last use of the result, which can point into a `Uint8Array`.
#[inline(always)]
pub(crate) unsafe fn read_optional_named<'call>(
    value: Value<'call>,
    name: KeyName<'_>,
    format: Option<KeyFormat>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, CallError> {
    // SAFETY: no JavaScript may run while the bytes are in use, which the caller guarantees.
    let key = unsafe { borrow_string_or_uint8_array(value, name, buffer) }?;
    if key.is_none() && !value.is_nullish()? {
        return Err(key_type_error(name, format, accepted_types(format), value));
    }
    Ok(key)
}

/// Reads a key like [`read_optional`], but replaces each lone surrogate with U+FFFD. The drop-in
/// partitioners use this, because the Kafka client sends such a key with the same replacement.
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
        Utf8Result::Written(utf8) => return Ok(Some(utf8)),
        Utf8Result::NotString(buffer) => buffer,
    };

    // SAFETY: no JavaScript may run while the bytes are in use, which the caller guarantees.
    let key = unsafe { borrow_uint8_array(value, buffer) }?;
    if key.is_none() && !value.is_nullish()? {
        return Err(key_type_error(KeyName::Single, None, OPTIONAL_KEY_TYPES, value));
    }
    Ok(key)
}

/// Reads a key that must not be null or undefined, such as the argument of a hash function.
///
/// # Safety
///
/// No JavaScript may run until the last use of the result, which can point into a `Uint8Array`.
#[inline]
pub(crate) unsafe fn read_required<'call>(
    value: Value<'call>,
    buffer: &'call mut KeyBuffer,
) -> Result<&'call [u8], CallError> {
    // SAFETY: no JavaScript may run while the bytes are in use, which the caller guarantees.
    let key = unsafe { borrow_string_or_uint8_array(value, KeyName::Single, buffer) }?;
    key.ok_or_else(|| required_key_error(value))
}

/// Returns the error for an argument `key` that must be a string or a `Uint8Array`, but is not.
#[cold]
pub(crate) fn required_key_error(value: Value<'_>) -> CallError {
    key_type_error(KeyName::Single, None, REQUIRED_KEY_TYPES, value)
}

/// Copies a key, or a part of a key, that must not be null or undefined.
pub(crate) fn copy_required(value: Value<'_>, name: KeyName<'_>) -> Result<Vec<u8>, CallError> {
    let mut buffer = KeyBuffer::new();
    // SAFETY: no JavaScript may run while the bytes are borrowed, and they are copied at once.
    let copy = unsafe { borrow_string_or_uint8_array(value, name, &mut buffer) }?.map(Vec::from);
    copy.ok_or_else(|| key_type_error(name, None, REQUIRED_KEY_TYPES, value))
}

/// Copies the bytes of a `Uint8Array`, and rejects every other value, including a string. The error
/// says that `name` must be `expected`.
pub(crate) fn copy_uint8_array(
    value: Value<'_>,
    name: &str,
    expected: &str,
) -> Result<Vec<u8>, CallError> {
    let mut buffer = KeyBuffer::new();
    // SAFETY: no JavaScript may run while the bytes are borrowed, and they are copied at once.
    let copy = unsafe { borrow_uint8_array(value, &mut buffer) }?.map(Vec::from);
    copy.ok_or_else(|| type_error(name, expected, value))
}

/// Returns the bytes of a string or a `Uint8Array`, or `None` for any other value.
///
/// It tries to read a string without checking the type first, because that check would take as
/// long as the attempt. Inlining this function saves a tenth of a call's time.
///
/// # Safety
///
/// No JavaScript may run until the last use of the result, which can point into a `Uint8Array`.
#[inline(always)]
unsafe fn borrow_string_or_uint8_array<'call>(
    value: Value<'call>,
    name: KeyName<'_>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, CallError> {
    match value.write_utf8(buffer)? {
        Utf8Result::Written(utf8) => {
            check_no_lone_surrogate(value, utf8, name)?;
            Ok(Some(utf8))
        }
        // SAFETY: no JavaScript may run while the bytes are in use, which the caller guarantees.
        Utf8Result::NotString(buffer) => unsafe { borrow_uint8_array(value, buffer) },
    }
}

/// Returns the bytes of a `Uint8Array`, or `None` for any other value.
///
/// # Safety
///
/// No JavaScript may run until the last use of the result, which can point into a `Uint8Array`.
#[inline(always)]
unsafe fn borrow_uint8_array<'call>(
    value: Value<'call>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, CallError> {
    let Some(array) = value.as_typed_array()? else { return Ok(None) };
    // SAFETY: no JavaScript may run between `as_typed_array` and the last use of the bytes. None
    // has run since the line above, and the caller guarantees that none runs afterwards.
    unsafe { array.borrow_bytes(&mut buffer.heap) }
}

/// Returns the `key_type` error for a value that is not a key, with a hint if one applies.
#[cold]
fn key_type_error(
    name: KeyName<'_>,
    format: Option<KeyFormat>,
    expected: &str,
    value: Value<'_>,
) -> CallError {
    let actual = match (type_name(value), hint::for_invalid_key(value, name, format)) {
        (Ok(actual_type), Ok(Some(hint))) => format!("{actual_type}: {hint}"),
        (Ok(actual_type), Ok(None)) => actual_type.to_owned(),
        (Err(error), _) | (_, Err(error)) => return error,
    };
    Error::argument_type(&name.to_string(), expected, actual).into()
}
