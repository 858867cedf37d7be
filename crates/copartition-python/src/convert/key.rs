//! A key from Python: `str` becomes its UTF-8, `bytes` stay as they are, and `None` is a null key.
//!
//! The readers raise `KeyTypeError` for a value that is no key or does not fit its key format, and
//! Python's own `UnicodeEncodeError` for a lone surrogate.

use std::borrow::Cow;
use std::ptr;

use copartition::key::KeyFormat;
use pyo3::ffi;
use pyo3::prelude::*;
use pyo3::types::{PyBytes, PyString};

use crate::convert::buffer::{copy_buffer, is_null_scalar};
use crate::convert::error::{to_py_err, type_name};
use crate::convert::hint::Argument;
use crate::convert::key_format::{self, value_to_text};

/// Reads a key; `None` is no key.
#[inline]
pub(crate) fn read<'a>(key: &'a Bound<'_, PyAny>) -> PyResult<Option<Cow<'a, [u8]>>> {
    read_as(key, None, Argument::Key)
}

/// Reads the arguments `key` and `key_format` of a function for one key.
#[inline]
pub(crate) fn read_formatted<'a>(
    key: &'a Bound<'_, PyAny>,
    key_format: Option<&Bound<'_, PyAny>>,
) -> PyResult<Option<Cow<'a, [u8]>>> {
    read_with(key, key_format.map(key_format::extract).transpose()?, Argument::Key)
}

/// The same for a hash function, whose key must not be null.
#[inline]
pub(crate) fn read_hashed<'a>(
    key: &'a Bound<'_, PyAny>,
    key_format: Option<&Bound<'_, PyAny>>,
) -> PyResult<Cow<'a, [u8]>> {
    match key_format {
        Some(_) => read_formatted(key, key_format)?.map_or_else(|| read_data(key), Ok),
        None => read_data(key),
    }
}

/// Reads a key that is text, bytes or null. `format` and `argument` are only for errors.
#[inline]
fn read_as<'a>(
    key: &'a Bound<'_, PyAny>,
    format: Option<KeyFormat>,
    argument: Argument<'_>,
) -> PyResult<Option<Cow<'a, [u8]>>> {
    if key.is_none() {
        return Ok(None);
    }
    match plain_bytes(key) {
        Some(bytes) => bytes.map(Some),
        None => {
            let copy = copy_buffer(key, argument, format, key_format::accepted_types(format));
            or_null(key, copy.map(|bytes| Some(bytes.into())))
        }
    }
}

/// Reads one of many keys as the text that a format converts.
pub(crate) fn read_given<'a>(
    key: &'a Bound<'_, PyAny>,
    format: Option<KeyFormat>,
    argument: Argument<'_>,
) -> PyResult<Option<Cow<'a, [u8]>>> {
    if let Some(format) = format.filter(|_| plain_bytes(key).is_none())
        && let Some(text) = or_null(key, value_to_text(key, format))?
    {
        return Ok(Some(text.into_bytes().into()));
    }
    read_as(key, format, argument)
}

/// Reading a null scalar of Arrow fails in a different way for each type. It is looked for only after
/// a failure, so that other keys do not get slower.
fn or_null<T>(key: &Bound<'_, PyAny>, read: PyResult<Option<T>>) -> PyResult<Option<T>> {
    if read.is_err() && is_null_scalar(key)? { Ok(None) } else { read }
}

/// Reads one of many keys, and makes its bytes with a format.
pub(crate) fn read_with<'a>(
    key: &'a Bound<'_, PyAny>,
    format: Option<KeyFormat>,
    argument: Argument<'_>,
) -> PyResult<Option<Cow<'a, [u8]>>> {
    let given = read_given(key, format, argument)?;
    let (Some(format), Some(text)) = (format, &given) else {
        return Ok(given);
    };
    let mut bytes = Vec::new();
    format.encode(text, &mut bytes).map_err(|why| to_py_err(key.py(), &why))?;
    Ok(Some(bytes.into()))
}

/// The type of an object, without calling its own methods.
pub(crate) enum ExactKey<'a> {
    /// The bytes of a `bytes` or `str`: neither can change, so that they are valid as long as the
    /// object.
    Bytes(&'a [u8]),
    /// An exception is set: a lone surrogate cannot be UTF-8.
    Raised,
    /// Another type, or a subclass.
    Other,
}

/// Reads an object that is exactly `bytes` or `str`, without pyo3's layer, since this runs for
/// every key.
#[inline]
pub(crate) fn borrow_exact_key<'a>(key: Borrowed<'a, '_, PyAny>) -> ExactKey<'a> {
    let data;
    let mut length = 0;
    // SAFETY: the key is alive, and each call is made after its own type check.
    unsafe {
        if ffi::PyBytes_CheckExact(key.as_ptr()) != 0 {
            let mut bytes = ptr::null_mut();
            ffi::PyBytes_AsStringAndSize(key.as_ptr(), &raw mut bytes, &raw mut length);
            data = bytes.cast_const();
        } else if ffi::PyUnicode_CheckExact(key.as_ptr()) != 0 {
            data = ffi::PyUnicode_AsUTF8AndSize(key.as_ptr(), &raw mut length);
            if data.is_null() {
                return ExactKey::Raised;
            }
        } else {
            return ExactKey::Other;
        }
        ExactKey::Bytes(std::slice::from_raw_parts(data.cast::<u8>(), length.unsigned_abs()))
    }
}

/// Reads the argument of a hash function: a key that is not null.
#[inline]
pub(crate) fn read_data<'a>(data: &'a Bound<'_, PyAny>) -> PyResult<Cow<'a, [u8]>> {
    read_part(data, Argument::Key)
}

/// Reads a key or a part of one, which must not be null.
#[inline]
pub(crate) fn read_part<'a>(
    part: &'a Bound<'_, PyAny>,
    argument: Argument<'_>,
) -> PyResult<Cow<'a, [u8]>> {
    bytes_of(part, argument, "str or a bytes-like object")
}

/// Reads bytes, but not text; `what` is their name.
pub(crate) fn read_bytes<'a>(
    data: &'a Bound<'_, PyAny>,
    what: &str,
    wanted: &str,
) -> PyResult<Cow<'a, [u8]>> {
    if data.is_instance_of::<PyString>() {
        let error = copartition::Error::argument_type(what, wanted, type_name(data)?);
        return Err(to_py_err(data.py(), &error));
    }
    bytes_of(data, Argument::Other(what), wanted)
}

// An enum that derives FromPyObject would cost a str 600 ns: the arm for bytes raises first.
#[inline]
fn bytes_of<'a>(
    key: &'a Bound<'_, PyAny>,
    argument: Argument<'_>,
    wanted: &str,
) -> PyResult<Cow<'a, [u8]>> {
    plain_bytes(key).unwrap_or_else(|| copy_buffer(key, argument, None, wanted).map(Cow::Owned))
}

/// The bytes of `bytes` and of text.
#[inline]
fn plain_bytes<'a>(key: &'a Bound<'_, PyAny>) -> Option<PyResult<Cow<'a, [u8]>>> {
    if let Ok(bytes) = key.cast::<PyBytes>() {
        Some(Ok(Cow::Borrowed(bytes.as_bytes())))
    } else if let Ok(text) = key.cast::<PyString>() {
        Some(text.to_str().map(|text| Cow::Borrowed(text.as_bytes())))
    } else {
        None
    }
}
