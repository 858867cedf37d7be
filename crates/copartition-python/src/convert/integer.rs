//! A whole number from Python: anything with `__index__`, except `bool`.

use std::fmt::Display;
use std::ops::RangeInclusive;

use copartition::Error;
use pyo3::exceptions::{PyOverflowError, PyTypeError};
use pyo3::prelude::*;
use pyo3::types::{PyBool, PyString};

use crate::convert::error::{key_type_error, to_py_err};

/// An object, read as a whole number.
pub(crate) enum Integer {
    /// One of 64 bits.
    I64(i64),
    /// A larger one, as text.
    TooLarge(String),
    /// Not a whole number: the name of its type.
    WrongType(String),
}

impl Integer {
    /// Reads an object. Exceptions of its own `__index__` are returned.
    pub(crate) fn from_py(object: &Bound<'_, PyAny>) -> PyResult<Self> {
        let py = object.py();
        let not = || Ok(Self::WrongType(shown(object, object.repr())));
        if object.is_instance_of::<PyBool>() {
            return not();
        }
        match object.extract() {
            Ok(number) => Ok(Self::I64(number)),
            Err(why) if why.is_instance_of::<PyOverflowError>(py) => {
                Ok(Self::TooLarge(shown(object, object.str())))
            }
            Err(why) if why.is_instance_of::<PyTypeError>(py) => not(),
            Err(why) => Err(why),
        }
    }
}

/// Reads an argument of a serializer or an assigner; `what` is its name.
///
/// # Errors
///
/// `Error` with the code `key_range` when it is out of range, `KeyTypeError` if it is not a whole
/// number.
pub(crate) fn extract_in_range<N>(
    object: &Bound<'_, PyAny>,
    what: &str,
    range: RangeInclusive<N>,
) -> PyResult<N>
where
    N: Copy + Display + PartialOrd + TryFrom<i64>,
{
    let error = |got: &dyn Display| Error::key_range(what, range.start(), range.end(), got);
    match Integer::from_py(object)? {
        Integer::I64(given) => match N::try_from(given) {
            Ok(number) if range.contains(&number) => Ok(number),
            _ => Err(to_py_err(object.py(), &error(&given))),
        },
        Integer::TooLarge(got) => Err(to_py_err(object.py(), &error(&got))),
        Integer::WrongType(got) => Err(key_type_error(object.py(), &error(&got))),
    }
}

/// Reads any number of them.
///
/// # Errors
///
/// As [`extract_in_range`], and what iterating raises.
pub(crate) fn extract_all_in_range<N>(
    objects: &Bound<'_, PyAny>,
    what: &str,
    range: RangeInclusive<N>,
) -> PyResult<Vec<N>>
where
    N: Copy + Display + PartialOrd + TryFrom<i64>,
{
    objects.try_iter()?.map(|object| extract_in_range(&object?, what, range.clone())).collect()
}

/// The text, or else the type: Python does not print an int with more than 4,300 digits.
pub(crate) fn shown(object: &Bound<'_, PyAny>, text: PyResult<Bound<'_, PyString>>) -> String {
    text.or_else(|_| object.get_type().name()).map_or_else(|_| "?".into(), |text| text.to_string())
}
