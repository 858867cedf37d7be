//! The argument `key_format`, which says how a number, a `bool` or a UUID becomes key bytes.

use copartition::Error;
use copartition::key::KeyFormat;
use pyo3::prelude::*;
use pyo3::sync::PyOnceLock;
use pyo3::types::{PyFloat, PyType};

use crate::convert::error::input_error;
use crate::convert::hint::{self, INTEGER_COLUMN_HINT};
use crate::convert::integer::Integer;
use crate::convert::text::extract_str;

/// Reads the name of a key format.
pub(crate) fn extract(name: &Bound<'_, PyAny>) -> PyResult<KeyFormat> {
    let given = extract_str(name, "key_format")?;
    KeyFormat::named(given).ok_or_else(|| {
        let names = KeyFormat::ALL.map(KeyFormat::name).join(", ");
        let why = format!("key_format must be one of {names}, got {given:?}");
        input_error(name.py(), &why)
    })
}

/// Writes a number, a `bool` or a `uuid.UUID` as text, if the format is for its type.
pub(crate) fn value_to_text(
    value: &Bound<'_, PyAny>,
    format: KeyFormat,
) -> PyResult<Option<String>> {
    if let Ok(number) = value.cast::<PyFloat>() {
        return Ok(format.text_of_float(number.value()));
    }
    Ok(match format {
        KeyFormat::Boolean => value.extract::<bool>().ok().map(|flag| flag.to_string()),
        KeyFormat::Uuid | KeyFormat::UuidBytes if is_uuid(value)? => Some(value.str()?.to_string()),
        _ if format.takes_whole_numbers() => match Integer::from_py(value)? {
            Integer::I64(number) => Some(number.to_string()),
            Integer::TooLarge(number) => Some(number),
            Integer::WrongType(_) => None,
        },
        _ => None,
    })
}

/// Lists the types that a key may have with this format, for an error message.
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

/// Returns the format of a column of whole numbers, which needs one.
pub(crate) fn require_integer_format(
    format: Option<KeyFormat>,
    name: &str,
) -> Result<KeyFormat, Error> {
    let hint = match format {
        Some(format) if format.takes_whole_numbers() => return Ok(format),
        Some(format) => hint::for_format(format),
        None => INTEGER_COLUMN_HINT.into(),
    };
    Err(Error::argument_type(name, "text or bytes", format!("whole numbers{hint}")))
}
