//! The argument `key_format`, which says how a number, a `bool` or a UUID becomes key bytes.

use copartition::Error;
use copartition::key::KeyFormat;
use pyo3::prelude::*;
use pyo3::sync::PyOnceLock;
use pyo3::types::{PyFloat, PyType};

use crate::convert::error::raise_input;
use crate::convert::hint::{self, FOR_NUMBERS};
use crate::convert::text::read_text;
use crate::convert::whole_number::WholeNumber;

/// Reads the name of a key format.
pub(crate) fn read(name: &Bound<'_, PyAny>) -> PyResult<KeyFormat> {
    let given = read_text(name, "key_format")?;
    KeyFormat::named(given).ok_or_else(|| {
        let names = KeyFormat::ALL.map(KeyFormat::name).join(", ");
        let why = format!("key_format must be one of {names}, got {given:?}");
        raise_input(name.py(), &why)
    })
}

/// Writes a number, a `bool` or a `uuid.UUID` as text, if the format is for its type.
pub(crate) fn text_of_value(
    value: &Bound<'_, PyAny>,
    format: KeyFormat,
) -> PyResult<Option<String>> {
    if let Ok(number) = value.cast::<PyFloat>() {
        return Ok(format.text_of_float(number.value()));
    }
    Ok(match format {
        KeyFormat::Boolean => value.extract::<bool>().ok().map(|flag| flag.to_string()),
        KeyFormat::Uuid | KeyFormat::UuidBytes if is_uuid(value)? => Some(value.str()?.to_string()),
        _ if format.takes_whole_numbers() => match WholeNumber::of(value)? {
            WholeNumber::Is(number) => Some(number.to_string()),
            WholeNumber::TooLarge(number) => Some(number),
            WholeNumber::Not(_) => None,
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
pub(crate) fn of_numbers(format: Option<KeyFormat>, name: &str) -> Result<KeyFormat, Error> {
    let hint = match format {
        Some(format) if format.takes_whole_numbers() => return Ok(format),
        Some(format) => hint::for_format(format),
        None => FOR_NUMBERS.into(),
    };
    Err(Error::argument_type(name, "text or bytes", format!("whole numbers{hint}")))
}
