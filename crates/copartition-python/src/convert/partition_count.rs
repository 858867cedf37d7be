//! A partition count from Python.

use copartition::{Error, PartitionCount};
use pyo3::prelude::*;

use crate::convert::error::{to_py_err, type_error};
use crate::convert::integer::Integer;

/// Reads a partition count.
///
/// # Errors
///
/// `Error` if it is out of range, `TypeError` if it is not a whole number; both with the code
/// `partition_count`.
pub(crate) fn extract(count: &Bound<'_, PyAny>) -> PyResult<PartitionCount> {
    let py = count.py();
    match Integer::from_py(count)? {
        Integer::I64(number) => {
            PartitionCount::try_from(number).map_err(|error| to_py_err(py, &error))
        }
        Integer::TooLarge(got) => Err(to_py_err(py, &Error::partition_count(got))),
        Integer::WrongType(got) => Err(type_error(py, &Error::partition_count(got))),
    }
}
