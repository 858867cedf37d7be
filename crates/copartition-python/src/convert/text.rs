//! Converts arguments that must be a `str`, such as a topic or the name of a partitioner.

use copartition::{Error, ErrorId};
use pyo3::prelude::*;
use pyo3::types::PyString;

use crate::convert::error::{to_py_err, type_error, type_name};

/// Borrows the `str` argument `name` as UTF-8.
///
/// # Errors
///
/// `KeyTypeError` for another type, and Python's `UnicodeEncodeError` for a lone surrogate.
pub(crate) fn extract_str<'a>(object: &'a Bound<'_, PyAny>, name: &str) -> PyResult<&'a str> {
    cast_to_str(object, name)?.to_str()
}

/// Borrows the name of something that the core looks up, such as a client or a partitioner.
///
/// # Errors
///
/// `TypeError` if the object is not a `str`. The exception's `code` attribute is set from
/// `unknown_name_id`, for example to `unknown_partitioner`. So a name of the wrong type has the
/// same `code` as a name that is not found.
pub(crate) fn extract_name<'a>(
    object: &'a Bound<'_, PyAny>,
    unknown_name_id: ErrorId,
) -> PyResult<&'a str> {
    match object.cast::<PyString>() {
        Ok(name) => name.to_str(),
        Err(_) => Err(name_type_error(object, unknown_name_id)),
    }
}

/// Returns a `str` key as UTF-16 code units, as Java and JavaScript store it. Lone surrogates are
/// preserved.
///
/// # Errors
///
/// `KeyTypeError` for another type.
pub(crate) fn extract_utf16(key: &Bound<'_, PyAny>) -> PyResult<Vec<u16>> {
    let text = cast_to_str(key, "key")?;
    // Call `str.encode` itself, because a subclass may override the method.
    let encode = text.py().get_type::<PyString>().getattr("encode")?;
    let bytes: Vec<u8> = encode.call1((text, "utf-16-le", "surrogatepass"))?.extract()?;

    let (units, _) = bytes.as_chunks();
    Ok(units.iter().copied().map(u16::from_le_bytes).collect())
}

fn cast_to_str<'a, 'py>(
    object: &'a Bound<'py, PyAny>,
    name: &str,
) -> PyResult<&'a Bound<'py, PyString>> {
    let Ok(text) = object.cast() else {
        let error = Error::argument_type(name, "str", type_name(object)?);
        return Err(to_py_err(object.py(), &error));
    };
    Ok(text)
}

#[cold]
fn name_type_error(object: &Bound<'_, PyAny>, id: ErrorId) -> PyErr {
    match type_name(object) {
        Ok(actual) => type_error(object.py(), &Error::not_text(id, "str", actual)),
        Err(error) => error,
    }
}
