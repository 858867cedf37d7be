//! Arguments that must be a `str`.

use pyo3::prelude::*;
use pyo3::types::PyString;

use crate::convert::error::{to_py_err, type_name};

/// Reads text as UTF-16 units. A lone surrogate is a valid unit.
///
/// # Errors
///
/// `KeyTypeError`.
pub(crate) fn extract_utf16(text: &Bound<'_, PyAny>) -> PyResult<Vec<u16>> {
    let text = string(text, "key")?;
    // The type's own method: a subclass may have another.
    let encode = text.py().get_type::<PyString>().getattr("encode")?;
    let bytes: Vec<u8> = encode.call1((text, "utf-16-le", "surrogatepass"))?.extract()?;
    let (units, _) = bytes.as_chunks();
    Ok(units.iter().copied().map(u16::from_le_bytes).collect())
}

/// Reads text that can be UTF-8; `what` is its name.
///
/// # Errors
///
/// `KeyTypeError`, and Python's own `UnicodeEncodeError` for a lone surrogate.
pub(crate) fn extract_str<'a>(text: &'a Bound<'_, PyAny>, what: &str) -> PyResult<&'a str> {
    string(text, what)?.to_str()
}

fn string<'a, 'py>(text: &'a Bound<'py, PyAny>, what: &str) -> PyResult<&'a Bound<'py, PyString>> {
    let Ok(string) = text.cast() else {
        let error = copartition::Error::argument_type(what, "str", type_name(text)?);
        return Err(to_py_err(text.py(), &error));
    };
    Ok(string)
}
