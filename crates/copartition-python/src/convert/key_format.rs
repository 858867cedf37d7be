//! Converts the `key_format` argument, and checks which Python values a key format accepts.
//!
//! A [`KeyFormat`], such as `long` or `uuid`, names the serializer that turns a value into key
//! bytes. The core encodes text, so numbers, booleans and UUIDs are first written as text here.

use copartition::Error;
use copartition::key::KeyFormat;
use pyo3::prelude::*;
use pyo3::sync::PyOnceLock;
use pyo3::types::{PyFloat, PyType};

use crate::convert::error::input_error;
use crate::convert::hint::{self, INTEGER_COLUMN_HINT};
use crate::convert::integer::Integer;
use crate::convert::text::extract_str;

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

fn find_by_name(argument: &Bound<'_, PyAny>) -> PyResult<KeyFormat> {
    let name = extract_str(argument, "key_format")?;
    KeyFormat::from_option("key_format", name)
        .map_err(|error| input_error(argument.py(), &error.to_string()))
}

/// Writes a number, a `bool` or a `uuid.UUID` as the text that `format` encodes. Returns `None` if
/// the format does not accept the value's type.
pub(crate) fn value_to_text(
    value: &Bound<'_, PyAny>,
    format: KeyFormat,
) -> PyResult<Option<String>> {
    if let Ok(float) = value.cast::<PyFloat>() {
        return Ok(format.text_of_float(float.value()));
    }
    Ok(match format {
        KeyFormat::Boolean => value.extract::<bool>().ok().map(|flag| flag.to_string()),
        KeyFormat::Uuid | KeyFormat::UuidBytes if is_uuid(value)? => Some(value.str()?.to_string()),
        _ if format.takes_whole_numbers() => match Integer::from_py(value)? {
            Integer::I64(number) => Some(number.to_string()),
            Integer::TooLarge(digits) => Some(digits),
            Integer::WrongType(_) => None,
        },
        _ => None,
    })
}

/// Lists the Python types that a key may have with this format, for an error message.
pub(crate) fn accepted_types(format: Option<KeyFormat>) -> &'static str {
    match format {
        Some(KeyFormat::Boolean) => "bool, str, a bytes-like object or None",
        Some(KeyFormat::Uuid | KeyFormat::UuidBytes) => "UUID, str, a bytes-like object or None",
        Some(KeyFormat::Float | KeyFormat::Double | KeyFormat::KafkajsNumber) => {
            "a number, str, a bytes-like object or None"
        }
        Some(format) if format.takes_whole_numbers() => "int, str, a bytes-like object or None",
        _ => "str, a bytes-like object or None",
    }
}

/// Returns whether an object is a `uuid.UUID`.
pub(crate) fn is_uuid(value: &Bound<'_, PyAny>) -> PyResult<bool> {
    static UUID: PyOnceLock<Py<PyType>> = PyOnceLock::new();
    value.is_instance(UUID.import(value.py(), "uuid", "UUID")?)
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
