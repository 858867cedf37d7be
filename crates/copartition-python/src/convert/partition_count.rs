//! Converts the `partitions` argument, a topic's number of partitions.

use copartition::{Error, PartitionCount};
use pyo3::prelude::*;

use crate::convert::error::{to_py_err, type_error};
use crate::convert::integer::Integer;

/// Extracts a partition count, an integer from 1 to `i32::MAX`.
///
/// # Errors
///
/// `Error` if the count is out of range, and `TypeError` if it is not an integer. Both have the
/// code `partition_count`.
pub(crate) fn extract(count: &Bound<'_, PyAny>) -> PyResult<PartitionCount> {
    let py = count.py();
    match Integer::from_py(count)? {
        Integer::I64(number) => {
            PartitionCount::try_from(number).map_err(|error| to_py_err(py, &error))
        }
        Integer::TooLarge(digits) => Err(to_py_err(py, &Error::partition_count(digits))),
        Integer::WrongType(repr) => Err(type_error(py, &Error::partition_count(repr))),
    }
}
