//! Converts an Arrow column to Python lists, one block of rows at a time.
//!
//! [`super::records`] reads every column as an iterator of Python objects. This adapter lets it
//! read Arrow data the same way, without converting the whole column at once.

use std::ops::Range;

use copartition::Error;
use pyo3::exceptions::PyException;
use pyo3::prelude::*;
use pyo3::types::{PyBytes, PyList, PyString};

use crate::columns::arrow::c_data::ArrowArray;
use crate::columns::arrow::{ALL_ROWS, ArrayReader, ColumnType};
use crate::convert::error::{self, to_py_err};

/// The maximum number of rows in a block. It is large because a column's dictionary is validated
/// again for each block.
const ROWS_PER_BLOCK: usize = 65_536;

/// What a column is expected to hold, which decides the Python type of its values.
#[derive(Clone, Copy)]
pub(crate) enum ValueKind {
    /// Keys, which become `bytes`, or `int` if the column has an integer type.
    Keys,
    /// Integers, which become `int`.
    Integers,
    /// Text, which becomes `str`.
    Text,
}

/// Yields the values of an Arrow column as Python lists. Nulls become `None`.
pub(crate) struct ArrowBlocks {
    reader: ArrayReader,
    /// The column's type, read from the schema of `reader`.
    column_type: ColumnType,
    kind: ValueKind,
    /// The column's name in error messages.
    name: String,
    /// The array from `reader` that is being converted.
    current_array: Option<ArrowArray>,
    /// The first row of `current_array` that has not been returned yet.
    next_row: usize,
}

impl ArrowBlocks {
    /// Opens an object's Arrow column.
    ///
    /// Returns `None` if the object exports no Arrow data, or if its export method raises. It may
    /// still be iterable in that case, like a pandas `Series` when pyarrow is not installed.
    ///
    /// # Errors
    ///
    /// `KeyTypeError` if the column's type is unsupported, and `Error` if the data is invalid.
    pub(crate) fn from_py(
        object: &Bound<'_, PyAny>,
        kind: ValueKind,
        name: &str,
    ) -> PyResult<Option<Self>> {
        let py = object.py();
        let reader = match ArrayReader::from_py(object) {
            Ok(Some(reader)) => reader,
            Ok(None) => return Ok(None),
            Err(error) if is_export_failure(py, &error) => return Ok(None),
            Err(error) => return Err(error),
        };
        // `None` means that no column of a table is selected by name.
        let column_type = reader.column_type(None, name).map_err(|error| to_py_err(py, &error))?;

        // Integer keys stay integers here. The key format encodes them later.
        let kind = match kind {
            ValueKind::Keys if column_type.has_integer_values() => ValueKind::Integers,
            kind => kind,
        };
        let name = name.into();
        Ok(Some(Self { reader, column_type, kind, name, current_array: None, next_row: 0 }))
    }

    /// Returns whether the column holds text, although its keys are returned as `bytes`.
    pub(crate) fn is_text(&self) -> bool {
        self.column_type.is_text
    }

    /// Returns the next block of values, or `None` at the end of the column.
    pub(crate) fn next_block<'py>(
        &mut self,
        py: Python<'py>,
    ) -> PyResult<Option<Bound<'py, PyList>>> {
        let convert_error = |error: Error| to_py_err(py, &error);
        loop {
            if let Some(array) = &self.current_array {
                let row_count = self.column_type.row_count(array).map_err(convert_error)?;
                let rows = self.next_row..row_count.min(self.next_row + ROWS_PER_BLOCK);
                if !rows.is_empty() {
                    self.next_row = rows.end;
                    // SAFETY: the array must come from `self.reader`, as `current_array` does.
                    return unsafe { self.to_list(py, array, rows) }.map(Some);
                }
            }

            let Some(array) = py.detach(|| self.reader.next_array()).map_err(convert_error)? else {
                return Ok(None);
            };
            // SAFETY: the array must come from `self.reader`, which has just returned it.
            unsafe { self.validate(&array) }.map_err(convert_error)?;
            self.current_array = Some(array);
            self.next_row = 0;
        }
    }

    /// Checks a whole array in advance, because the caller could stop reading before the block that
    /// has a defect.
    ///
    /// # Safety
    ///
    /// `array` must come from `self.reader`.
    unsafe fn validate(&self, array: &ArrowArray) -> Result<(), Error> {
        // `with_integers` and `with_keys` validate the rows before they lend them to a callback, so
        // the callbacks have nothing to do. `None` is the key format: the bytes stay unchanged.
        // SAFETY: `array` must have the schema that `column_type` was read from. That is the schema
        // of `self.reader`, from which the caller guarantees that the array comes.
        unsafe {
            match self.kind {
                ValueKind::Integers => {
                    self.column_type.with_integers(array, ALL_ROWS, &self.name, |_, _| Ok(()))
                }
                ValueKind::Keys | ValueKind::Text => {
                    self.column_type.with_keys(array, ALL_ROWS, None, &self.name, |_| Ok(()))
                }
            }
        }
    }

    /// Converts some rows of an array to a Python list.
    ///
    /// # Safety
    ///
    /// `array` must come from `self.reader`.
    unsafe fn to_list<'py>(
        &self,
        py: Python<'py>,
        array: &ArrowArray,
        rows: Range<usize>,
    ) -> PyResult<Bound<'py, PyList>> {
        let Self { column_type, name, .. } = self;
        // `with_keys` lends the rows to a callback as byte strings, so it also serves for text. Its
        // `None` argument is the key format: the bytes stay unchanged.
        // The outer error is about the Arrow data, and the inner error comes from Python.
        // SAFETY: `array` must have the schema that `column_type` was read from. That is the schema
        // of `self.reader`, from which the caller guarantees that the array comes.
        let result: Result<PyResult<_>, Error> = unsafe {
            match self.kind {
                ValueKind::Keys => column_type.with_keys(array, rows, None, name, |keys| {
                    let to_bytes = |row| keys.get(row).map(|key| PyBytes::new(py, &key));
                    Ok(PyList::new(py, (0..keys.len()).map(to_bytes)))
                }),
                ValueKind::Text => column_type.with_keys(array, rows, None, name, |texts| {
                    let to_str = |row| {
                        texts.get(row).map(|text| PyString::from_bytes(py, &text)).transpose()
                    };
                    let strings: PyResult<Vec<_>> = (0..texts.len()).map(to_str).collect();
                    Ok(strings.and_then(|strings| PyList::new(py, strings)))
                }),
                ValueKind::Integers => {
                    column_type.with_integers(array, rows, name, |integers, is_null| {
                        let to_int = |row| if is_null(row) { None } else { integers.get(row) };
                        Ok(PyList::new(py, (0..integers.len()).map(to_int)))
                    })
                }
            }
        };
        result.map_err(|error| to_py_err(py, &error))?
    }
}

/// Returns whether an exception only means that an object could not export Arrow data.
///
/// That is true of an `ImportError`, but not of `KeyboardInterrupt` or of our own `Error`, which
/// reports invalid data.
fn is_export_failure(py: Python<'_>, exception: &PyErr) -> bool {
    exception.is_instance_of::<PyException>(py) && !exception.is_instance_of::<error::Error>(py)
}
