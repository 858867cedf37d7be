//! A batch of keys from Python: an Arrow column, a NumPy array or any iterable.

use copartition::column::KeyStore;
use copartition::key::KeyFormat;
use copartition::{Error, Keys};
use pyo3::prelude::*;
use pyo3::types::{PyBytes, PyString};
use pyo3::{IntoPyObjectExt, intern};

use crate::columns::arrow::{ALL_ROWS, ArrayReader, ColumnType, expected_single_column};
use crate::columns::numpy::{ArrayKeys, NumpyArray};
use crate::columns::objects::{BLOCK_LEN, ObjectSource};
use crate::convert::error::to_py_err;
use crate::convert::hint::Argument;
use crate::convert::key::{ExactKey, borrow_exact_key, read_given};
use crate::convert::key_format;
use crate::convert::text::extract_str;

/// Keys that are not read yet, and their format.
pub(crate) struct KeyBatch<'py> {
    source: Source<'py>,
    host: OutputKind<'py>,
    format: Option<KeyFormat>,
}

enum Source<'py> {
    Arrow(ArrayReader, ColumnType),
    NumPy(ArrayKeys<'py>),
    Objects(ObjectSource<'py>),
}

/// The kind of the result: the same as that of the keys.
#[derive(Clone)]
pub(crate) enum OutputKind<'py> {
    /// pandas, Polars or pyarrow: the keys, and the name of their column if they are a table.
    Library(Bound<'py, PyAny>, Option<String>),
    Arrow,
    NumPy,
    Python,
}

/// What messages call them.
const NAME: &str = "keys";

impl<'py> KeyBatch<'py> {
    /// Reads the argument. `column` is the name of a table's column, and `format` is how numbers or
    /// texts become bytes.
    ///
    /// # Errors
    ///
    /// `KeyTypeError` for other objects, `Error` with the code `offsets` or `input`, and the
    /// object's own exceptions.
    pub(crate) fn extract(
        keys: &Bound<'py, PyAny>,
        column: Option<&Bound<'py, PyAny>>,
        format: Option<&Bound<'py, PyAny>>,
    ) -> PyResult<Self> {
        let py = keys.py();
        let column = column.map(|column| extract_str(column, "column")).transpose()?;
        let format = format.map(key_format::extract).transpose()?;
        let Some(library) = Library::of(keys)? else {
            return Self::of(keys, column, format);
        };
        if library == Library::Pandas {
            let series =
                import_columns_module(py)?.call_method1(intern!(py, "series"), (keys, column))?;
            let is_column = series.is(keys);
            let read =
                Self::of(&unwrap_pandas(&series, NAME)?, column.filter(|_| is_column), format)?;
            return Ok(Self { host: OutputKind::Library(series, None), ..read });
        }
        let host = OutputKind::Library(keys.clone(), column.map(Into::into));
        Ok(Self { host, ..Self::of(keys, column, format)? })
    }

    fn of(
        keys: &Bound<'py, PyAny>,
        column: Option<&str>,
        format: Option<KeyFormat>,
    ) -> PyResult<Self> {
        let py = keys.py();
        let of = |source, host| Ok(Self { source, host, format });
        if let Some(arrays) = ArrayReader::from_py(keys)? {
            let column_type =
                arrays.column_type(column, NAME).map_err(|why| to_py_err(py, &why))?;
            return of(Source::Arrow(arrays, column_type), OutputKind::Arrow);
        }
        if let Some(column) = column {
            let got = format!("column {column:?} of {}", keys.get_type().name()?);
            let why = Error::argument_type(NAME, "an Arrow table where column is given", got);
            return Err(to_py_err(py, &why));
        }
        if let Some(array) = NumpyArray::from_py(keys)? {
            return of(Source::NumPy(array.keys(NAME)?), OutputKind::NumPy);
        }
        of(Source::Objects(ObjectSource::new(NAME, keys)?), OutputKind::Python)
    }

    /// Returns the kind of the result.
    pub(crate) fn host(&self) -> OutputKind<'py> {
        self.host.clone()
    }

    /// Calls `add` with the keys, in parts. Columns are read without Python's lock.
    ///
    /// # Errors
    ///
    /// `KeyTypeError`, or `Error` with the code `offsets`, and errors of `add`.
    pub(crate) fn for_each_chunk(
        self,
        py: Python<'py>,
        mut add: impl FnMut(&Keys<'_>) -> PyResult<()> + Send,
    ) -> PyResult<()> {
        let format = self.format;
        match self.source {
            Source::Arrow(mut arrays, column_type) => py.detach(|| {
                let raised = |why: Error| Python::attach(|py| to_py_err(py, &why));
                while let Some(array) = arrays.next_array().map_err(raised)? {
                    // SAFETY: `column_type` was read from the schema of `arrays`.
                    let added = unsafe {
                        column_type.with_keys(&array, ALL_ROWS, format, NAME, |keys| Ok(add(keys)))
                    };
                    added.map_err(raised)??;
                }
                Ok(())
            }),
            Source::NumPy(ArrayKeys::Objects(keys, missing)) => {
                each_object(py, &keys, format, Some(&missing), add)
            }
            Source::NumPy(ArrayKeys::Buffer(buffer)) => {
                let added = py.detach(|| buffer.with_keys(format, NAME, |keys| Ok(add(keys))));
                added.map_err(|why| to_py_err(py, &why))?
            }
            Source::Objects(keys) => each_object(py, &keys, format, None, add),
        }
    }
}

/// A library whose columns `copartition._columns` knows.
#[derive(PartialEq, Eq)]
enum Library {
    Pandas,
    Other,
}

impl Library {
    fn of(keys: &Bound<'_, PyAny>) -> PyResult<Option<Self>> {
        let module = keys.get_type().module()?;
        Ok(match module.to_str()?.split('.').next() {
            Some("pandas") => Some(Self::Pandas),
            Some("polars" | "pyarrow") => Some(Self::Other),
            _ => None,
        })
    }
}

/// The Python module that reads and makes columns of other libraries.
pub(crate) fn import_columns_module(py: Python<'_>) -> PyResult<Bound<'_, PyModule>> {
    py.import(intern!(py, "copartition._columns"))
}

/// Returns what can be read of a pandas Series, and other columns as they are.
///
/// # Errors
///
/// `KeyTypeError` for a data frame: to iterate over one gives the names of its columns.
pub(crate) fn unwrap_pandas<'py>(
    column: &Bound<'py, PyAny>,
    name: &str,
) -> PyResult<Bound<'py, PyAny>> {
    let py = column.py();
    if Library::of(column)? != Some(Library::Pandas) {
        return Ok(column.clone());
    }
    let read = import_columns_module(py)?.call_method1(intern!(py, "readable"), (column,))?;
    if read.is_none() {
        let names = column.getattr("columns")?.call_method0("tolist")?;
        let got = format!("a table of {}", names.str()?);
        return Err(to_py_err(py, &Error::argument_type(name, &expected_single_column(name), got)));
    }
    Ok(read)
}

/// Calls `add` with each block of objects. `missing` is a library's own object for a null key.
fn each_object<'py>(
    py: Python<'py>,
    keys: &ObjectSource<'py>,
    format: Option<KeyFormat>,
    missing: Option<&Bound<'_, PyAny>>,
    mut add: impl FnMut(&Keys<'_>) -> PyResult<()>,
) -> PyResult<()> {
    let argument = |row: usize| Argument::Row { column: NAME, index: row as u64 };
    let mut first = 0;
    loop {
        let objects = keys.block(py, first, |row, key| {
            if key.is_exact_instance_of::<PyString>() || key.is_exact_instance_of::<PyBytes>() {
                return Ok(key);
            }
            read_given(&key, format, argument(row))?.into_bound_py_any(py)
        })?;
        let is_last = objects.len() < BLOCK_LEN;
        let mut block = vec![None; objects.len()];
        // The block can borrow these copies only when no more are added.
        let mut copies = Vec::new();
        for (row, (key, object)) in block.iter_mut().zip(objects.iter()).enumerate() {
            *key = match borrow_exact_key(object) {
                ExactKey::Bytes(bytes) => Some(bytes),
                ExactKey::Raised => return Err(PyErr::fetch(py)),
                ExactKey::Other if object.is_none() || missing.is_some_and(|it| it.is(object)) => {
                    None
                }
                ExactKey::Other => {
                    let copy = read_given(&object, format, argument(first + row))?;
                    copies.extend(copy.map(|copy| (row, copy.into_owned())));
                    None
                }
            };
        }
        first += objects.len();
        for (row, copy) in &copies {
            if let Some(key) = block.get_mut(*row) {
                *key = Some(copy);
            }
        }
        let mut store = KeyStore::default();
        add(&store.of_texts(Keys::slices(&block), format).map_err(|why| to_py_err(py, &why))?)?;
        if is_last {
            return Ok(());
        }
    }
}
