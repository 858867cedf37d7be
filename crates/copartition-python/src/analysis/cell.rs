//! [`Cell`], one value of a column of records.

use pyo3::IntoPyObjectExt;
use pyo3::prelude::*;
use pyo3::types::{PyBytes, PyString};

/// A value of an iterable, or of an Arrow column.
pub(crate) enum Cell<'a, 'py> {
    /// Python's `None`, or a null of Arrow.
    Null,
    /// Any other value of an iterable.
    Object(Bound<'py, PyAny>),
    /// The UTF-8 of a string or a UUID of Arrow.
    Text(&'a [u8]),
    /// A binary value of Arrow.
    Binary(&'a [u8]),
    /// An integer of Arrow.
    Integer(i128),
}

impl<'py> Cell<'_, 'py> {
    /// Converts the value to a Python object.
    #[inline]
    pub(crate) fn into_object(self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        match self {
            Self::Null => Ok(py.None().into_bound(py)),
            Self::Object(object) => Ok(object),
            Self::Text(text) => Ok(PyString::from_bytes(py, text)?.into_any()),
            Self::Binary(bytes) => Ok(PyBytes::new(py, bytes).into_any()),
            Self::Integer(number) => number.into_bound_py_any(py),
        }
    }
}
