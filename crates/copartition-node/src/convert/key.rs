//! Reads keys from JavaScript values. Values without a single form as bytes are errors.

use std::fmt::{self, Display, Formatter};

use copartition::Error;
use napi::ValueType;

use crate::convert::failure::Failure;
use crate::convert::text::{KeyBuffer, Written};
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

/// Reads a key: text as UTF-8, bytes as they are, `None` for null and undefined.
///
/// # Errors
///
/// `key_type` for every other type, a lone surrogate, and a view whose buffer is detached or too
/// short.
#[inline(always)]
pub(crate) fn read<'call>(
    value: Value<'call>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, Failure> {
    read_as(value, KeyName::Single, buffer)
}

/// The same for a key with another name in messages.
///
/// # Errors
///
/// As for [`read`].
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

/// Reads a key like the clients that send it: like [`read`], but a lone surrogate becomes U+FFFD.
///
/// # Errors
///
/// `key_type`, as for [`read`], except for lone surrogates.
#[inline(always)]
pub(crate) fn read_sent<'call>(
    value: Value<'call>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, Failure> {
    if let Some(written) = value.write_utf8(buffer)? {
        return Ok(Some(buffer.text(written)));
    }
    let bytes = match value.typed_array()? {
        Some(array) => array.bytes(&mut buffer.long)?,
        None => None,
    };
    match bytes {
        None if !value.is_nullish()? => Err(key_error(KeyName::Single, KEY, value)),
        key => Ok(key),
    }
}

/// Reads the argument of a hash function: a key that must not be null.
///
/// # Errors
///
/// `key_type`, as for [`read`], and for null and undefined.
#[inline]
pub(crate) fn read_data<'call>(
    value: Value<'call>,
    buffer: &'call mut KeyBuffer,
) -> Result<&'call [u8], Failure> {
    read_part(value, KeyName::Single, buffer)
}

/// Reads a part of a key; `what` is its name.
#[inline]
pub(crate) fn read_part<'call>(
    value: Value<'call>,
    what: KeyName<'_>,
    buffer: &'call mut KeyBuffer,
) -> Result<&'call [u8], Failure> {
    let unfit = || key_error(what, DATA, value);
    bytes(value, what, buffer)?.ok_or_else(unfit)
}

/// Reads bytes that cannot be given as text; `what` is their name, and `wanted` the valid types.
///
/// # Errors
///
/// `key_type`, as for [`read_data`], and for text.
pub(crate) fn read_bytes<'call>(
    value: Value<'call>,
    what: &str,
    wanted: &str,
    buffer: &'call mut KeyBuffer,
) -> Result<&'call [u8], Failure> {
    let bytes = match value.typed_array()? {
        Some(array) => array.bytes(&mut buffer.long)?,
        None => None,
    };
    bytes.ok_or_else(|| type_error(what, wanted, value))
}

/// Reads text; `what` is its name.
///
/// # Errors
///
/// `key_type` when it is not a string, or has a lone surrogate.
pub(crate) fn read_text(value: Value<'_>, what: impl Display) -> Result<String, Failure> {
    let text = value.string()?.ok_or_else(|| type_error(&what, "a string", value))?;
    if has_replacement(text.as_bytes()) {
        refuse_lone_surrogate(value, what)?;
    }
    Ok(text)
}

/// Tries the most common types first, by reading the value: asking for its type would take as long.
/// Inlined into the two hot calls, which saves a tenth of their time.
#[inline(always)]
fn bytes<'call>(
    value: Value<'call>,
    what: KeyName<'_>,
    buffer: &'call mut KeyBuffer,
) -> Result<Option<&'call [u8]>, Failure> {
    if let Some(written) = write_text(value, what, buffer)? {
        return Ok(Some(buffer.text(written)));
    }
    match value.typed_array()? {
        Some(array) => array.bytes(&mut buffer.long),
        None => Ok(None),
    }
}

#[inline(always)]
fn write_text(
    value: Value<'_>,
    what: KeyName<'_>,
    buffer: &mut KeyBuffer,
) -> Result<Option<Written>, Failure> {
    let written = value.write_utf8(buffer)?;
    if written.is_some_and(|written| has_replacement(buffer.text(written))) {
        refuse_lone_surrogate(value, what)?;
    }
    Ok(written)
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
