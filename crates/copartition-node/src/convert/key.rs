//! Reads keys from JavaScript values: a string as UTF-8, and a `Uint8Array` as it is.
//!
//! Every reader fails with `key_type` for other types, such as a number, which has several forms as
//! bytes. It also fails for a view whose buffer is detached or too short and, except for
//! [`read_sent`], for a lone surrogate. `what` is the value's name in the message.

use std::fmt::{self, Display, Formatter};

use copartition::Error;
use napi::ValueType;

use crate::convert::failure::Failure;
use crate::convert::text::KeyBuffer;
use crate::convert::type_error::{class, type_error};
use crate::convert::value::Value;

const KEY: &str = "a string, a Uint8Array, null or undefined";
pub(crate) const DATA: &str = "a string or a Uint8Array";

/// A key's name in messages. Its kind decides which advice a number gets.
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

/// Reads the argument `key`; `None` for null and undefined.
#[inline(always)]
pub(crate) fn read<'call>(
    value: Value<'call>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, Failure> {
    read_as(value, KeyName::Single, buffer)
}

/// Reads a key that has another name in messages; `None` for null and undefined.
#[inline(always)]
pub(crate) fn read_as<'call>(
    value: Value<'call>,
    what: KeyName<'_>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, Failure> {
    match bytes(value, what, buffer)? {
        None if !value.is_nullish()? => Err(key_error(what, KEY, value)),
        key => Ok(key),
    }
}

/// Reads a key for a drop-in. A lone surrogate becomes U+FFFD, because the client sends it so.
#[inline(always)]
pub(crate) fn read_sent<'call>(
    value: Value<'call>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, Failure> {
    if let Some(written) = value.write_utf8(buffer)? {
        return Ok(Some(buffer.text(written)));
    }
    match array_bytes(value, buffer)? {
        None if !value.is_nullish()? => Err(key_error(KeyName::Single, KEY, value)),
        key => Ok(key),
    }
}

/// Reads the argument of a hash function: a key that must not be null.
#[inline]
pub(crate) fn read_data<'call>(
    value: Value<'call>,
    buffer: &'call mut KeyBuffer,
) -> Result<&'call [u8], Failure> {
    read_part(value, KeyName::Single, buffer)
}

/// Reads a part of a key, which must not be null.
#[inline]
pub(crate) fn read_part<'call>(
    value: Value<'call>,
    what: KeyName<'_>,
    buffer: &'call mut KeyBuffer,
) -> Result<&'call [u8], Failure> {
    bytes(value, what, buffer)?.ok_or_else(|| key_error(what, DATA, value))
}

/// Reads bytes that cannot be given as text. `wanted` lists the valid types for the message.
pub(crate) fn read_bytes<'call>(
    value: Value<'call>,
    what: &str,
    wanted: &str,
    buffer: &'call mut KeyBuffer,
) -> Result<&'call [u8], Failure> {
    array_bytes(value, buffer)?.ok_or_else(|| type_error(what, wanted, value))
}

/// Reads text that cannot be given as bytes.
pub(crate) fn read_text(value: Value<'_>, what: impl Display) -> Result<String, Failure> {
    let text = value.string()?.ok_or_else(|| type_error(&what, "a string", value))?;
    if has_replacement(text.as_bytes()) {
        refuse_lone_surrogate(value, what)?;
    }
    Ok(text)
}

/// Returns the bytes of a string or a `Uint8Array`, or else `None`. It just tries to read a string,
/// since asking for the type would take as long. Inlining saves a tenth of a call's time.
#[inline(always)]
fn bytes<'call>(
    value: Value<'call>,
    what: KeyName<'_>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, Failure> {
    let Some(written) = value.write_utf8(buffer)? else { return array_bytes(value, buffer) };
    let text = buffer.text(written);
    if has_replacement(text) {
        refuse_lone_surrogate(value, what)?;
    }
    Ok(Some(text))
}

#[inline(always)]
fn array_bytes<'call>(
    value: Value<'call>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, Failure> {
    let Some(array) = value.typed_array()? else { return Ok(None) };
    array.bytes(&mut buffer.long)
}

/// Whether U+FFFD occurs: the user wrote it, or Node replaced a lone surrogate by it.
#[inline]
fn has_replacement(text: &[u8]) -> bool {
    // Searches for the first byte, which is fast, and which few keys have.
    text.iter().fold(false, |found, &byte| found | (byte == 0xef))
        && text.windows(3).any(|bytes| bytes == "\u{fffd}".as_bytes())
}

#[cold]
fn refuse_lone_surrogate(value: Value<'_>, what: impl Display) -> Result<(), Failure> {
    match value.lone_surrogate()? {
        None => Ok(()),
        Some((index, unit)) => {
            let got = format_args!("\"\\u{unit:04x}\" at index {index}");
            Err(Error::argument_type(&what.to_string(), "text without lone surrogates", got).into())
        }
    }
}

/// A number has several forms as bytes, so its error says how to choose one.
#[cold]
fn key_error(name: KeyName<'_>, wanted: &str, value: Value<'_>) -> Failure {
    let advice = match name {
        KeyName::Single => "use key.long(42) for a Java Long, or String(42) for text",
        KeyName::Row(_) => "use the option keyFormat: 'long' for Java Longs, or 'utf8' for text",
        KeyName::Other(_) => return type_error(name, wanted, value),
    };
    match (value.kind(), class(value)) {
        (Ok(ValueType::Number | ValueType::BigInt), Ok(got)) => {
            Error::argument_type(&name.to_string(), wanted, format_args!("{got}: {advice}")).into()
        }
        _ => type_error(name, wanted, value),
    }
}
