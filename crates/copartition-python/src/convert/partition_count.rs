//! A partition count from Python.

use copartition::{Error, PartitionCount};
use pyo3::prelude::*;

use crate::convert::error::{raise, raise_type_error};
use crate::convert::whole_number::WholeNumber;

/// Reads a partition count.
///
/// # Errors
///
/// `Error` if it is out of range, `TypeError` if it is not a whole number; both with the code
/// `partition_count`.
pub(crate) fn read(count: &Bound<'_, PyAny>) -> PyResult<PartitionCount> {
    let py = count.py();
    match WholeNumber::of(count)? {
        WholeNumber::Is(number) => {
            PartitionCount::try_from(number).map_err(|error| raise(py, &error))
        }
        WholeNumber::TooLarge(got) => Err(raise(py, &Error::partition_count(got))),
        WholeNumber::Not(got) => Err(raise_type_error(py, &Error::partition_count(got))),
    }
}
