//! Reads an Arrow column for the analysis, which takes Python's own objects.

use std::ops::Range;

use copartition::Error;
use pyo3::exceptions::PyException;
use pyo3::prelude::*;
use pyo3::types::{PyBytes, PyList, PyString};

use crate::columns::arrow::c_data::ArrowArray;
use crate::columns::arrow::{ALL_ROWS, ArrayReader, ColumnType};
use crate::convert::error::{self, to_py_err};

/// The values of an Arrow column as Python's own objects, a block of them at a time.
pub(crate) struct ArrowBlocks {
    arrays: ArrayReader,
    column_type: ColumnType,
    kind: ValueKind,
    name: String,
    /// The array that is read, and the row that is next.
    current: Option<ArrowArray>,
    next_row: usize,
}

/// The type of the values.
#[derive(Clone, Copy)]
pub(crate) enum ValueKind {
    Keys,
    Numbers,
    Text,
}

/// How many rows are checked at a time: the dictionary is checked again for each block.
const ROWS_PER_BLOCK: usize = 65_536;

impl ArrowBlocks {
    /// Reads an object's Arrow column; `None` if it has none, and if its own method fails: it may
    /// still be iterable, like a pandas Series without pyarrow.
    ///
    /// # Errors
    ///
    /// `KeyTypeError` if the column has another type, `Error` if it is invalid.
    pub(crate) fn from_py(
        object: &Bound<'_, PyAny>,
        kind: ValueKind,
        name: &str,
    ) -> PyResult<Option<Self>> {
        let py = object.py();
        let arrays = match ArrayReader::from_py(object) {
            Ok(Some(arrays)) => arrays,
            Ok(None) => return Ok(None),
            Err(why) if why.is_instance_of::<PyException>(py) && !is_ours(py, &why) => {
                return Ok(None);
            }
            Err(why) => return Err(why),
        };
        let column_type = arrays.column_type(None, name).map_err(|why| to_py_err(py, &why))?;
        Ok(Some(Self { arrays, column_type, kind, name: name.into(), current: None, next_row: 0 }))
    }

    /// Returns the next values; `None` after the last ones.
    pub(crate) fn next<'py>(&mut self, py: Python<'py>) -> PyResult<Option<Bound<'py, PyList>>> {
        loop {
            if let Some(array) = &self.current {
                let len = self.column_type.row_count(array).map_err(|why| to_py_err(py, &why))?;
                let rows = self.next_row..len.min(self.next_row + ROWS_PER_BLOCK);
                if !rows.is_empty() {
                    self.next_row = rows.end;
                    // SAFETY: `current` only holds arrays from `self.arrays`.
                    return unsafe { self.values(py, array, rows) }.map(Some);
                }
            }
            let next = py.detach(|| self.arrays.next_array()).map_err(|why| to_py_err(py, &why))?;
            match next {
                Some(array) => {
                    // SAFETY: the array has just come from `self.arrays`.
                    unsafe { self.check(&array) }.map_err(|why| to_py_err(py, &why))?;
                    (self.current, self.next_row) = (Some(array), 0);
                }
                None => return Ok(None),
            }
        }
    }

    /// Keys can be whole numbers, which a format converts later.
    fn kind(&self) -> ValueKind {
        match self.kind {
            ValueKind::Keys if self.column_type.has_integer_values() => ValueKind::Numbers,
            kind => kind,
        }
    }

    /// Checks the whole array, since blocks could end before an error.
    ///
    /// # Safety
    ///
    /// `array` must come from `self.arrays`.
    unsafe fn check(&self, array: &ArrowArray) -> Result<(), Error> {
        // SAFETY: `column_type` was read from the schema of `self.arrays`, and so fits the array.
        unsafe {
            match self.kind() {
                ValueKind::Numbers => {
                    self.column_type.with_integers(array, ALL_ROWS, &self.name, |_, _| Ok(()))
                }
                _ => self.column_type.with_keys(array, ALL_ROWS, None, &self.name, |_| Ok(())),
            }
        }
    }

    /// Converts some rows of an array to Python objects.
    ///
    /// # Safety
    ///
    /// `array` must come from `self.arrays`.
    unsafe fn values<'py>(
        &self,
        py: Python<'py>,
        array: &ArrowArray,
        rows: Range<usize>,
    ) -> PyResult<Bound<'py, PyList>> {
        let (column_type, name) = (&self.column_type, &*self.name);
        // SAFETY: `column_type` was read from the schema of `self.arrays`, and so fits the array.
        let listed: Result<PyResult<_>, Error> = unsafe {
            match self.kind() {
                ValueKind::Keys => column_type.with_keys(array, rows, None, name, |keys| {
                    let key = |row| keys.get(row).map(|key| PyBytes::new(py, &key));
                    Ok(PyList::new(py, (0..keys.len()).map(key)))
                }),
                ValueKind::Text => column_type.with_keys(array, rows, None, name, |texts| {
                    let text = |row| texts.get(row).map(|text| PyString::from_bytes(py, &text));
                    let text = |row| text(row).transpose();
                    let all: PyResult<Vec<_>> = (0..texts.len()).map(text).collect();
                    Ok(all.and_then(|all| PyList::new(py, all)))
                }),
                ValueKind::Numbers => {
                    column_type.with_integers(array, rows, name, |numbers, is_missing| {
                        let number = |row| if is_missing(row) { None } else { numbers.get(row) };
                        Ok(PyList::new(py, (0..numbers.len()).map(number)))
                    })
                }
            }
        };
        listed.map_err(|why| to_py_err(py, &why))?
    }
}

fn is_ours(py: Python<'_>, why: &PyErr) -> bool {
    why.is_instance_of::<error::Error>(py)
}
