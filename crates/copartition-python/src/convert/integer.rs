//! Converts integer arguments. Any object with `__index__` counts as an integer, except a `bool`.

use std::fmt::Display;
use std::ops::RangeInclusive;

use copartition::Error;
use pyo3::exceptions::{PyOverflowError, PyTypeError};
use pyo3::prelude::*;
use pyo3::types::PyBool;

use crate::convert::error::{key_type_error, to_py_err};
use crate::convert::repr::text_or_type_name;

/// The outcome of converting a Python object to an integer.
pub(crate) enum Integer {
    /// The object is an integer that fits in an `i64`.
    I64(i64),
    /// The object is an integer outside the range of `i64`. Holds its `str()`.
    TooLarge(String),
    /// The object is not an integer. Holds its `repr()`, for an error message.
    WrongType(String),
}

impl Integer {
    /// Converts an object. Fails only if its `__index__` raises an exception other than
    /// `TypeError` or `OverflowError`.
    pub(crate) fn from_py(object: &Bound<'_, PyAny>) -> PyResult<Self> {
        let py = object.py();
        let wrong_type = || Self::WrongType(text_or_type_name(object, object.repr()));
        if object.is_instance_of::<PyBool>() {
            return Ok(wrong_type());
        }

        match object.extract() {
            Ok(number) => Ok(Self::I64(number)),
            Err(error) if error.is_instance_of::<PyOverflowError>(py) => {
                Ok(Self::TooLarge(text_or_type_name(object, object.str())))
            }
            Err(error) if error.is_instance_of::<PyTypeError>(py) => Ok(wrong_type()),
            Err(error) => Err(error),
        }
    }
}

/// Extracts the integer argument `name`, which must be in `range`.
///
/// # Errors
///
/// `Error` with the code `key_range` if the integer is out of range, and `KeyTypeError` if the
/// object is not an integer.
pub(crate) fn extract_in_range<N>(
    object: &Bound<'_, PyAny>,
    name: &str,
    range: RangeInclusive<N>,
) -> PyResult<N>
where
    N: Copy + Display + PartialOrd + TryFrom<i64>,
{
    let py = object.py();
    let range_error =
        |actual: &dyn Display| Error::key_range(name, range.start(), range.end(), actual);

    match Integer::from_py(object)? {
        Integer::I64(value) => match N::try_from(value) {
            Ok(number) if range.contains(&number) => Ok(number),
            _ => Err(to_py_err(py, &range_error(&value))),
        },
        Integer::TooLarge(digits) => Err(to_py_err(py, &range_error(&digits))),
        Integer::WrongType(repr) => Err(key_type_error(py, &range_error(&repr))),
    }
}

/// Extracts an iterable of integers, each of which must be in `range`.
///
/// # Errors
///
/// The errors of [`extract_in_range`], and any exception that the iteration raises.
pub(crate) fn extract_all_in_range<N>(
    iterable: &Bound<'_, PyAny>,
    element_name: &str,
    range: RangeInclusive<N>,
) -> PyResult<Vec<N>>
where
    N: Copy + Display + PartialOrd + TryFrom<i64>,
{
    // With `collect`, pyo3 would import `operator` for the iterator's length.
    let mut integers = Vec::new();
    for element in iterable.try_iter()? {
        integers.push(extract_in_range(&element?, element_name, range.clone())?);
    }
    Ok(integers)
}
