//! Defines `copartition.Error` and `copartition.KeyTypeError`, and converts Rust errors to them.
//!
//! Every exception that is created here has a `code` attribute, a stable identifier of the error.

#![expect(clippy::disallowed_types, reason = "`set_default_codes` creates both classes at import")]

use copartition::ErrorId;
use pyo3::exceptions::{PyTypeError, PyValueError};
use pyo3::prelude::*;

pyo3::create_exception!(
    copartition,
    Error,
    PyValueError,
    "An error from copartition. Its `code` attribute is a stable identifier.

The codes are `partition_count`, `unknown_partitioner`, `unknown_client`, `unknown_unassigned`,
`refused`, `key_not_hashed`, `unassigned`, `no_hash`, `key_range`, `offsets` for an invalid
column, `input` for records or options that a topic analysis function rejects, and `no_analysis`
if the package was built without those functions. An error that was rebuilt from its `args`
alone, as by Celery, has the code `unknown`.

>>> try:
...     copartition.partition('user-3', 0)
... except copartition.Error as error:
...     print(error.code, '-', error)
partition_count - partition count must be an integer from 1 to 2147483647, got 0
"
);

pyo3::create_exception!(
    copartition,
    KeyTypeError,
    PyTypeError,
    "Raised for a key whose type has no single encoding as bytes. Its `code` is `key_type`.

It is also raised for some other arguments of the wrong type, such as a float in `key.int`. A
partition count or a partitioner's name of the wrong type raises a plain `TypeError`.

>>> try:
...     copartition.partition(42, 6)
... except copartition.KeyTypeError as error:
...     print(error.code)
key_type
"
);

/// Gives both classes a `code`, for the instances that other code creates from a message alone.
pub(crate) fn set_default_codes(py: Python<'_>) -> PyResult<()> {
    py.get_type::<Error>().setattr("code", "unknown")?;
    py.get_type::<KeyTypeError>().setattr("code", ErrorId::KeyType.as_str())
}

/// Converts an error of the core to `KeyTypeError` if its code is `key_type`, or else to `Error`.
#[cold]
pub(crate) fn to_py_err(py: Python<'_>, error: &copartition::Error) -> PyErr {
    match error.id() {
        ErrorId::KeyType => key_type_error(py, error),
        id => with_code(py, Error::new_err(error.to_string()), id.as_str()),
    }
}

/// Like [`to_py_err`], for code that runs without the GIL and so has no `Python` token.
#[cold]
pub(crate) fn attach_and_convert_error(error: copartition::Error) -> PyErr {
    Python::attach(|py| to_py_err(py, &error))
}

/// Creates an `Error` with the code `input`, for an invalid option or record.
#[cold]
pub(crate) fn input_error(py: Python<'_>, message: &impl ToString) -> PyErr {
    with_code(py, Error::new_err(message.to_string()), "input")
}

/// Creates an `Error` with the code `unassigned`, for a key that needs a partition and has none.
#[cold]
pub(crate) fn unassigned_error(py: Python<'_>, message: String) -> PyErr {
    with_code(py, Error::new_err(message), ErrorId::Unassigned.as_str())
}

/// Creates a `KeyTypeError` with the message of `error`. Its code is always `key_type`.
#[cold]
pub(crate) fn key_type_error(py: Python<'_>, error: &copartition::Error) -> PyErr {
    with_code(py, KeyTypeError::new_err(error.to_string()), ErrorId::KeyType.as_str())
}

/// Creates a plain `TypeError` with the message and code of `error`, for an argument that has the
/// wrong type and is not a key.
#[cold]
pub(crate) fn type_error(py: Python<'_>, error: &copartition::Error) -> PyErr {
    with_code(py, PyTypeError::new_err(error.to_string()), error.id().as_str())
}

/// Returns the name of an object's type for an error message, with `None` instead of `NoneType`.
pub(crate) fn type_name(object: &Bound<'_, PyAny>) -> PyResult<String> {
    if object.is_none() {
        return Ok("None".into());
    }
    Ok(object.get_type().name()?.to_string())
}

/// Sets an exception's `code` attribute. If that fails, returns the failure instead.
fn with_code(py: Python<'_>, exception: PyErr, code: &str) -> PyErr {
    match exception.value(py).setattr("code", code) {
        Ok(()) => exception,
        Err(error) => error,
    }
}
