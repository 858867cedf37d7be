//! The Python class `copartition.Column`, which holds the results for a batch of Arrow keys.
//!
//! It wraps a [`ResultArray`], and lets Python read it as a sequence, a NumPy array or Arrow data.

use copartition::Error;
use pyo3::exceptions::{PyIndexError, PyValueError};
use pyo3::prelude::*;
use pyo3::types::{PyIterator, PyList, PySlice};

use crate::columns::arrow::{ResultArray, into_capsule};
use crate::columns::numpy;
use crate::convert::error::{to_py_err, unassigned_error};

/// A sequence with an integer or `None` for each key of an Arrow column.
///
/// Every library that reads Arrow can use it without a copy, such as `pyarrow.array(column)` or
/// `polars.Series(column)`.
///
/// `Partitioner.partition_batch` and `Partitioner.hash_batch` return it for Arrow keys from
/// libraries other than pandas, Polars and pyarrow, such as DuckDB. It is immutable and
/// thread-safe.
///
/// >>> import duckdb
/// >>> keys = duckdb.sql("SELECT unnest(['user-1', NULL, 'user-3']) AS key")
/// >>> placed = copartition.Partitioner('java', 6).partition_batch(keys, column='key')
/// >>> placed
/// <copartition.Column of 3 int32>
/// >>> list(placed), placed[0], placed[-2:]
/// ([2, None, 5], 2, [None, 5])
#[pyclass(frozen, sequence, module = "copartition")]
pub(crate) struct Column {
    results: ResultArray,
}

impl Column {
    pub(crate) fn new(results: ResultArray) -> Self {
        Self { results }
    }
}

#[pymethods]
impl Column {
    /// Returns the values as a list, with `None` for nulls.
    ///
    /// >>> import duckdb
    /// >>> java = copartition.Partitioner('java', 6)
    /// >>> keys = duckdb.sql("SELECT unnest(['user-1', NULL, 'user-3']) AS key")
    /// >>> java.partition_batch(keys, column='key').to_list()
    /// [2, None, 5]
    fn to_list<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyList>> {
        PyList::new(py, self.results.iter())
    }

    /// Returns the values as a new NumPy array. Partitions are int32, and hashes are uint32.
    ///
    /// NumPy has no null, so a null partition raises `Error` with the code `unassigned`, and a null
    /// hash raises `KeyTypeError`.
    ///
    /// >>> import duckdb
    /// >>> java = copartition.Partitioner('java', 6)
    /// >>> keys = duckdb.sql("SELECT unnest(['user-1', 'user-3']) AS key")
    /// >>> java.partition_batch(keys, column='key').to_numpy()
    /// array([2, 5], dtype=int32)
    fn to_numpy<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        let hint = "use column.to_list(), pyarrow.array(column), polars.Series(column) or \
                    pandas.array(column.to_list(), dtype='Int32')";
        to_numpy(py, &self.results, hint)
    }

    /// The number of nulls.
    ///
    /// >>> import duckdb
    /// >>> java = copartition.Partitioner('java', 6)
    /// >>> keys = duckdb.sql("SELECT unnest(['user-1', NULL]) AS key")
    /// >>> java.partition_batch(keys, column='key').null_count
    /// 1
    #[getter]
    fn null_count(&self) -> usize {
        self.results.null_count()
    }

    /// Exports the schema and the values through the Arrow PyCapsule interface.
    #[pyo3(signature = (requested_schema = None))]
    fn __arrow_c_array__<'py>(
        &self,
        py: Python<'py>,
        requested_schema: Option<&Bound<'py, PyAny>>,
    ) -> PyResult<(Bound<'py, PyAny>, Bound<'py, PyAny>)> {
        // The interface lets a producer ignore the request, and return its own type.
        let _ = requested_schema;
        let array = self.results.to_ffi_array().map_err(|error| to_py_err(py, &error))?;
        Ok((self.__arrow_c_schema__(py)?, into_capsule(py, array)?))
    }

    /// Exports the schema through the Arrow PyCapsule interface.
    fn __arrow_c_schema__<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        into_capsule(py, self.results.to_ffi_schema("").map_err(|error| to_py_err(py, &error))?)
    }

    /// Returns a new NumPy array, like `to_numpy`, converted to `dtype` if that is given.
    #[pyo3(signature = (dtype = None, copy = None))]
    fn __array__<'py>(
        &self,
        py: Python<'py>,
        dtype: Option<&Bound<'py, PyAny>>,
        copy: Option<bool>,
    ) -> PyResult<Bound<'py, PyAny>> {
        if copy == Some(false) {
            return Err(PyValueError::new_err("a copartition.Column must be copied to an array"));
        }
        let array = self.to_numpy(py)?;
        match dtype {
            Some(dtype) => array.call_method1("astype", (dtype,)),
            None => Ok(array),
        }
    }

    /// Returns the values and a mask that is 1 for each null, as two NumPy arrays.
    /// `copartition._columns` builds a nullable pandas array from them.
    fn _masked<'py>(&self, py: Python<'py>) -> PyResult<(Bound<'py, PyAny>, Bound<'py, PyAny>)> {
        let mask: Vec<u8> = self.results.iter().map(|value| u8::from(value.is_none())).collect();
        Ok((to_numpy_ignoring_nulls(py, &self.results)?, numpy::new_array(py, "uint8", &mask)?))
    }

    fn __len__(&self) -> usize {
        self.results.values.len()
    }

    fn __iter__<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyIterator>> {
        self.to_list(py)?.try_iter()
    }

    fn __getitem__<'py>(&self, index: &Bound<'py, PyAny>) -> PyResult<Bound<'py, PyAny>> {
        let py = index.py();
        if index.is_instance_of::<PySlice>() {
            return self.to_list(py)?.as_any().get_item(index);
        }

        // A negative index counts from the end.
        let index: isize = index.extract()?;
        let base = if index < 0 { self.__len__() } else { 0 };
        let value = base
            .checked_add_signed(index)
            .and_then(|row| self.results.get(row))
            .ok_or_else(|| PyIndexError::new_err("Column index out of range"))?;
        Ok(value.into_pyobject(py)?.into_any())
    }

    fn __repr__(&self) -> String {
        let dtype = if self.results.is_signed() { "int32" } else { "uint32" };
        format!("<copartition.Column of {} {dtype}>", self.results.values.len())
    }
}

/// Copies partitions or hashes into a new NumPy array. `hint` tells the user how to get partitions
/// in a container that has nulls.
///
/// # Errors
///
/// `Error` with the code `unassigned` if a partition is null, and `KeyTypeError` if a hash is null.
pub(crate) fn to_numpy<'py>(
    py: Python<'py>,
    results: &ResultArray,
    hint: &str,
) -> PyResult<Bound<'py, PyAny>> {
    if results.null_count() == 0 {
        return to_numpy_ignoring_nulls(py, results);
    }

    let row = results.iter().position(|value| value.is_none()).unwrap_or_default();
    if results.is_signed() {
        let message =
            format!("keys[{row}] does not determine a partition, and NumPy has no null: {hint}");
        return Err(unassigned_error(py, message));
    }
    let expected = "str or a bytes-like object, since a null key has no hash and NumPy has no null";
    Err(to_py_err(py, &Error::argument_type(&format!("keys[{row}]"), expected, "None")))
}

/// Copies the stored values into a new NumPy array. Null rows hold arbitrary values.
fn to_numpy_ignoring_nulls<'py>(
    py: Python<'py>,
    results: &ResultArray,
) -> PyResult<Bound<'py, PyAny>> {
    if results.is_signed() {
        return numpy::new_array(py, "int32", &results.values);
    }
    let hashes: Vec<u32> = results.values.iter().map(|hash| hash.cast_unsigned()).collect();
    numpy::new_array(py, "uint32", &hashes)
}
