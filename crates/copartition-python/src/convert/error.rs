//! The two exceptions, and the core's errors as exceptions.

use copartition::ErrorId;
use pyo3::exceptions::{PyTypeError, PyValueError};
use pyo3::prelude::*;

pyo3::create_exception!(
    copartition,
    Error,
    PyValueError,
    "The error of copartition; `code` is its stable id.

The ids are `partition_count`, `unknown_partitioner`, `unknown_client`, `unknown_unassigned`,
`refused`, `unassigned`, `no_hash`, `key_range`, `offsets` for an invalid column,
`input` for records or questions about them that the analysis refuses, and `no_analysis` if the
package was built without it.

>>> try:
...     copartition.partition('user-3', 0)
... except copartition.Error as error:
...     print(error.code, '-', error)
partition_count - partition count must be a whole number from 1 to 2147483647, got 0
"
);

pyo3::create_exception!(
    copartition,
    KeyTypeError,
    PyTypeError,
    "A key has a type without a single form as bytes; `code` is `key_type`.

The same for another argument that must be a whole number.

>>> try:
...     copartition.partition(42, 6)
... except copartition.KeyTypeError as error:
...     print(error.code)
key_type
"
);

/// Makes the exception for the core's error.
#[cold]
pub(crate) fn to_py_err(py: Python<'_>, error: &copartition::Error) -> PyErr {
    match error.id() {
        ErrorId::KeyType => key_type_error(py, error),
        id => with_code(py, Error::new_err(error.to_string()), id.as_str()),
    }
}

/// Makes the exception for an invalid option or record, such as the analysis' error.
#[cold]
pub(crate) fn input_error(py: Python<'_>, why: &impl ToString) -> PyErr {
    with_code(py, Error::new_err(why.to_string()), "input")
}

/// Makes the `KeyTypeError` for a value of the wrong type.
#[cold]
pub(crate) fn key_type_error(py: Python<'_>, error: &copartition::Error) -> PyErr {
    with_code(py, KeyTypeError::new_err(error.to_string()), ErrorId::KeyType.as_str())
}

/// Makes the `TypeError` for an argument of the wrong type that is not a key.
#[cold]
pub(crate) fn type_error(py: Python<'_>, error: &copartition::Error) -> PyErr {
    with_code(py, PyTypeError::new_err(error.to_string()), error.id().as_str())
}

/// Makes the `TypeError` for a name that is not text; `id` is the error for an unknown name.
#[cold]
pub(crate) fn raise_not_text(name: &Bound<'_, PyAny>, id: ErrorId) -> PyErr {
    match type_name(name) {
        Ok(got) => type_error(name.py(), &copartition::Error::not_text(id, "str", got)),
        Err(failed) => failed,
    }
}

/// The given value for messages: the name of its type, or `None`.
pub(crate) fn type_name(object: &Bound<'_, PyAny>) -> PyResult<String> {
    Ok(if object.is_none() { "None".into() } else { object.get_type().name()?.to_string() })
}

fn with_code(py: Python<'_>, raised: PyErr, id: &str) -> PyErr {
    match raised.value(py).setattr("code", id) {
        Ok(()) => raised,
        Err(failed) => failed,
    }
}
