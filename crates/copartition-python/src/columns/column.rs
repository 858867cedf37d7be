//! `Column`, the result for a batch of Arrow keys.

use copartition::Error;
use pyo3::exceptions::{PyIndexError, PyValueError};
use pyo3::prelude::*;
use pyo3::types::{PyIterator, PyList, PySlice};

use crate::columns::arrow::{ResultArray, into_capsule};
use crate::columns::numpy;
use crate::convert::error::to_py_err;

/// A sequence with a number or `None` for each key of an Arrow column.
///
/// Every library that reads Arrow can use it without a copy, such as `pyarrow.array(column)` or
/// `polars.Series(column)`.
///
/// `Partitioner.partition_batch` and `Partitioner.hash_batch` return it for Arrow keys of libraries
/// other than pandas, Polars and pyarrow, such as DuckDB. Immutable, and any number of threads may
/// share one.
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
    numbers: ResultArray,
}

impl Column {
    /// Takes the numbers.
    pub(crate) fn new(numbers: ResultArray) -> Self {
        Self { numbers }
    }
}

#[pymethods]
impl Column {
    /// Returns the numbers as a list, with `None` for nulls.
    ///
    /// >>> import duckdb
    /// >>> java = copartition.Partitioner('java', 6)
    /// >>> keys = duckdb.sql("SELECT unnest(['user-1', NULL, 'user-3']) AS key")
    /// >>> java.partition_batch(keys, column='key').to_list()
    /// [2, None, 5]
    fn to_list<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyList>> {
        PyList::new(py, self.numbers.iter())
    }

    /// Returns the numbers as a new NumPy array: partitions as int32, with -1 if the key does not
    /// decide it, and hashes as uint32.
    ///
    /// Raises `KeyTypeError` if a hash is null, since no number can stand for that.
    ///
    /// >>> import duckdb
    /// >>> java = copartition.Partitioner('java', 6)
    /// >>> keys = duckdb.sql("SELECT unnest(['user-1', NULL, 'user-3']) AS key")
    /// >>> java.partition_batch(keys, column='key').to_numpy()
    /// array([ 2, -1,  5], dtype=int32)
    fn to_numpy<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        to_numpy(py, &self.numbers)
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
        self.numbers.null_count()
    }

    /// Returns Arrow's capsules of the type and of the numbers.
    #[pyo3(signature = (requested_schema = None))]
    fn __arrow_c_array__<'py>(
        &self,
        py: Python<'py>,
        requested_schema: Option<&Bound<'py, PyAny>>,
    ) -> PyResult<(Bound<'py, PyAny>, Bound<'py, PyAny>)> {
        // `requested_schema` is ignored: consumers must accept this type.
        let _ = requested_schema;
        let array = self.numbers.to_ffi_array().map_err(|why| to_py_err(py, &why))?;
        Ok((self.__arrow_c_schema__(py)?, into_capsule(py, array)?))
    }

    /// Returns Arrow's capsule of the type.
    fn __arrow_c_schema__<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        into_capsule(py, self.numbers.to_ffi_schema("").map_err(|why| to_py_err(py, &why))?)
    }

    /// Returns a new NumPy array, like `to_numpy`, or one of another type.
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
        dtype.map_or(Ok(array.clone()), |dtype| array.call_method1("astype", (dtype,)))
    }

    /// The numbers and where they are null, as two NumPy arrays: for pandas.
    fn _masked<'py>(&self, py: Python<'py>) -> PyResult<(Bound<'py, PyAny>, Bound<'py, PyAny>)> {
        let missing: Vec<u8> = self.numbers.iter().map(|it| u8::from(it.is_none())).collect();
        Ok((values(py, &self.numbers)?, numpy::new_array(py, "uint8", &missing)?))
    }

    fn __len__(&self) -> usize {
        self.numbers.values.len()
    }

    fn __iter__<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyIterator>> {
        self.to_list(py)?.try_iter()
    }

    fn __getitem__<'py>(&self, index: &Bound<'py, PyAny>) -> PyResult<Bound<'py, PyAny>> {
        let py = index.py();
        if index.is_instance_of::<PySlice>() {
            return self.to_list(py)?.as_any().get_item(index);
        }
        let given: isize = index.extract()?;
        let from_end = if given < 0 { self.__len__() } else { 0 };
        let row = from_end.checked_add_signed(given);
        let number = row.and_then(|row| self.numbers.get(row));
        let number = number.ok_or_else(|| PyIndexError::new_err("Column index out of range"))?;
        Ok(number.into_pyobject(py)?.into_any())
    }

    fn __repr__(&self) -> String {
        let kind = if self.numbers.is_signed() { "int32" } else { "uint32" };
        format!("<copartition.Column of {} {kind}>", self.numbers.values.len())
    }
}

/// Makes a NumPy array of the numbers.
pub(crate) fn to_numpy<'py>(py: Python<'py>, numbers: &ResultArray) -> PyResult<Bound<'py, PyAny>> {
    if !numbers.is_signed() && numbers.null_count() > 0 {
        let row = numbers.iter().position(|number| number.is_none()).unwrap_or_default();
        let wanted =
            "str or a bytes-like object, since a null key has no hash and NumPy has no null";
        return Err(to_py_err(py, &Error::argument_type(&format!("keys[{row}]"), wanted, "None")));
    }
    values(py, numbers)
}

/// The same, with any number for null.
fn values<'py>(py: Python<'py>, numbers: &ResultArray) -> PyResult<Bound<'py, PyAny>> {
    if numbers.is_signed() {
        return numpy::new_array(py, "int32", &numbers.values);
    }
    let hashes: Vec<u32> = numbers.values.iter().map(|hash| hash.cast_unsigned()).collect();
    numpy::new_array(py, "uint32", &hashes)
}
