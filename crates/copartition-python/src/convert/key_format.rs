//! Converts the `key_format` argument, and checks which Python values a key format accepts.
//!
//! A [`KeyFormat`], such as `long` or `uuid`, names the serializer that turns a value into key
//! bytes.

use copartition::key::{KeyFormat, KeyInput, KeyValue};
use copartition::{Error, Partitioner};
use pyo3::ffi;
use pyo3::prelude::*;
use pyo3::types::{PyBool, PyFloat, PyInt, PyType};

use crate::convert::error::{input_error, to_py_err};
use crate::convert::hint::{self, INTEGER_COLUMN_HINT};
use crate::convert::integer::Integer;
use crate::convert::text::extract_str;
use crate::fork_safety::{OnceValue, find_class, intern};

/// The class `uuid.UUID`, once [`is_uuid`] has found it.
static UUID_CLASS: OnceValue<Py<PyType>> = OnceValue::new();

/// Looks up the key format that the optional `key_format` argument names.
///
/// # Errors
///
/// `KeyTypeError` if the argument is not a `str`, and `Error` with the code `input` if no format
/// has that name.
#[inline]
pub(crate) fn extract(argument: Option<&Bound<'_, PyAny>>) -> PyResult<Option<KeyFormat>> {
    argument.map(find_by_name).transpose()
}

/// Like [`extract`], for keys that `partitioner` hashes.
///
/// # Errors
///
/// The errors of [`extract`], and `KeyTypeError` if the partitioner does not hash keys in that
/// format.
#[inline]
pub(crate) fn extract_for(
    partitioner: &Partitioner,
    argument: Option<&Bound<'_, PyAny>>,
) -> PyResult<Option<KeyFormat>> {
    let Some(argument) = argument else { return Ok(None) };
    let format = find_by_name(argument)?;
    partitioner.check_key_format(format).map_err(|error| to_py_err(argument.py(), &error))?;
    Ok(Some(format))
}

/// Returns the error for a key that could not be converted for `partitioner`.
///
/// For a number, a `bool` or a UUID, `error` suggests a serializer. If the partitioner does not hash
/// that serializer's bytes, the result says so instead.
#[cold]
pub(crate) fn key_error_for(
    partitioner: &Partitioner,
    key: &Bound<'_, PyAny>,
    error: PyErr,
) -> PyErr {
    let format = if key.extract::<bool>().is_ok() {
        KeyFormat::Boolean
    } else if matches!(Integer::from_py(key), Ok(Integer::I64(_) | Integer::TooLarge(_))) {
        KeyFormat::Long
    } else if is_uuid(key).unwrap_or(false) {
        KeyFormat::Uuid
    } else {
        return error;
    };
    partitioner.check_key_format(format).err().map_or(error, |it| to_py_err(key.py(), &it))
}

fn find_by_name(argument: &Bound<'_, PyAny>) -> PyResult<KeyFormat> {
    let name = extract_str(argument, "key_format")?;
    KeyFormat::from_option("key_format", name)
        .map_err(|error| input_error(argument.py(), &error.to_string()))
}

/// Converts a number, a `bool` or a `uuid.UUID` to the input of `format`. Returns `None` if the
/// format does not accept the value's type.
pub(crate) fn extract_value(
    value: &Bound<'_, PyAny>,
    format: KeyFormat,
) -> PyResult<Option<KeyInput<'static>>> {
    if let Some(value) = read_plain_value(value.as_borrowed(), format) {
        return Ok(Some(KeyInput::Value(value)));
    }

    let from_text = |text: String| KeyInput::Text(text.into_bytes().into());
    Ok(match format {
        _ if value.is_instance_of::<PyFloat>() => None,
        KeyFormat::Boolean => value.extract().ok().map(KeyValue::Boolean).map(KeyInput::Value),
        // A subclass may override `__str__`.
        KeyFormat::Uuid | KeyFormat::UuidBytes if is_uuid(value)? => {
            Some(from_text(value.str()?.to_string()))
        }
        _ if format.takes_whole_numbers() => match Integer::from_py(value)? {
            Integer::I64(number) => Some(KeyInput::Value(KeyValue::Integer(number))),
            Integer::TooLarge(digits) => Some(from_text(digits)),
            Integer::WrongType(_) => None,
        },
        _ => None,
    })
}

/// Reads an `int`, a `float`, a `bool` or a `uuid.UUID` that `format` accepts, without calling a
/// method of the object. Returns `None` for any other object, and never raises.
#[inline(always)]
pub(crate) fn read_plain_value(
    value: Borrowed<'_, '_, PyAny>,
    format: KeyFormat,
) -> Option<KeyValue> {
    if format.takes_whole_numbers()
        && let Some(number) = read_exact_integer(value)
    {
        return Some(KeyValue::Integer(number));
    }
    match format {
        KeyFormat::Uuid | KeyFormat::UuidBytes => read_exact_uuid(value).map(KeyValue::Uuid),
        KeyFormat::Boolean => Some(KeyValue::Boolean(value.cast::<PyBool>().ok()?.is_true())),
        _ if format.takes_floats() => {
            Some(KeyValue::from_f64(value.cast::<PyFloat>().ok()?.value()))
        }
        _ => None,
    }
}

/// Returns the value of an object whose type is exactly `int`, if it fits into an `i64`.
///
/// `PyLong_AsInt64` would be slower, and raise an exception for a larger value.
#[inline]
pub(crate) fn read_exact_integer(value: Borrowed<'_, '_, PyAny>) -> Option<i64> {
    if !value.is_exact_instance_of::<PyInt>() {
        return None;
    }
    let mut overflow = 0;
    // SAFETY: the function needs a live object, which `Borrowed` guarantees. It sets no exception
    // for an `int`, and the type was checked above.
    let number = unsafe { ffi::PyLong_AsLongLongAndOverflow(value.as_ptr(), &raw mut overflow) };
    (overflow == 0).then_some(number)
}

/// Returns the 16 bytes of an object whose type is exactly `uuid.UUID`, once [`is_uuid`] has
/// found that class. Its `str()` and `bytes` are written in Python, and take longer than `int`.
fn read_exact_uuid(value: Borrowed<'_, '_, PyAny>) -> Option<[u8; 16]> {
    let py = value.py();
    if !value.is_exact_instance(UUID_CLASS.get()?.bind(py)) {
        return None;
    }
    let number = value.getattr(intern!(py, "int")).ok()?;

    // With the stable ABI of 3.14, pyo3 would read a `u128` by creating more Python integers.
    let mut bytes = [0; 16];
    let flags = ffi::Py_ASNATIVEBYTES_BIG_ENDIAN
        | ffi::Py_ASNATIVEBYTES_UNSIGNED_BUFFER
        | ffi::Py_ASNATIVEBYTES_REJECT_NEGATIVE
        | ffi::Py_ASNATIVEBYTES_ALLOW_INDEX;
    // SAFETY: the calls need an attached thread and a live object, which `Bound` guarantees, and
    // room for 16 bytes, which the array has.
    unsafe {
        let needed_len =
            ffi::PyLong_AsNativeBytes(number.as_ptr(), bytes.as_mut_ptr().cast(), 16, flags);
        if needed_len < 0 {
            ffi::PyErr_Clear();
        }
        (0..=16).contains(&needed_len).then_some(bytes)
    }
}

/// Lists the Python types that a key may have with this format, for an error message.
pub(crate) fn accepted_types(format: Option<KeyFormat>) -> &'static str {
    match format {
        Some(KeyFormat::Boolean) => "bool, str, a bytes-like object or None",
        Some(KeyFormat::Uuid | KeyFormat::UuidBytes) => "UUID, str, a bytes-like object or None",
        Some(KeyFormat::Float | KeyFormat::Double | KeyFormat::KafkajsNumber) => {
            "a number, str, a bytes-like object or None"
        }
        Some(KeyFormat::JsonString) => "str or None",
        Some(format) if format.takes_whole_numbers() => "int, str, a bytes-like object or None",
        _ => "str, a bytes-like object or None",
    }
}

/// Returns whether an object is a `uuid.UUID`.
pub(crate) fn is_uuid(value: &Bound<'_, PyAny>) -> PyResult<bool> {
    let py = value.py();
    if let Some(class) = UUID_CLASS.get() {
        return value.is_instance(class.bind(py));
    }
    let Some(class) = find_class(py, "uuid", "UUID")? else { return Ok(false) };
    value.is_instance(UUID_CLASS.get_or_init(py, || class.unbind()).bind(py))
}

/// Returns the format with which to encode the integer column `name`.
///
/// # Errors
///
/// `key_type` if there is no format, or if the format does not accept integers.
pub(crate) fn require_integer_format(
    format: Option<KeyFormat>,
    name: &str,
) -> Result<KeyFormat, Error> {
    let hint = match format {
        Some(format) if format.takes_whole_numbers() => return Ok(format),
        Some(format) => hint::for_format(format),
        None => INTEGER_COLUMN_HINT.into(),
    };
    Err(Error::argument_type(name, "text or bytes", format!("integers{hint}")))
}
