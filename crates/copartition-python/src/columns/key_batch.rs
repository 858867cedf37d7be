//! Reads the `keys` argument of the batch methods: an Arrow column, a NumPy array or any iterable.
//!
//! [`KeyBatch`] detects the kind of container, and yields its contents as chunks of
//! [`copartition::Keys`], the input of the core's batch operations.

use copartition::key::KeyFormat;
use copartition::{Error, Keys, Partitioner};
use pyo3::prelude::*;
use pyo3::types::{PyList, PyTuple};

use crate::columns::ARGUMENT_NAME;
use crate::columns::arrow::{ALL_ROWS, ArrayReader, ColumnType, expected_single_column};
use crate::columns::numpy::{NumpyArray, NumpyKeys};
use crate::columns::object_keys::for_each_object_block;
use crate::columns::objects::ObjectSource;
use crate::convert::error::{attach_and_convert_error, to_py_err};
use crate::convert::key_format;
use crate::convert::text::extract_str;
use crate::fork_safety::intern;

/// A container of keys whose elements have not been read yet.
pub(crate) struct KeyBatch<'py> {
    source: KeySource<'py>,
    output_kind: OutputKind<'py>,
    format: Option<KeyFormat>,
}

#[allow(clippy::large_enum_variant, reason = "a call has only one, and a box would slow it down")]
enum KeySource<'py> {
    Arrow(ArrayReader, ColumnType),
    Numpy(NumpyKeys<'py>),
    Objects(ObjectSource<'py>),
}

/// The kind of object in which a batch's results are returned. It matches the keys' container.
#[derive(Clone)]
pub(crate) enum OutputKind<'py> {
    /// A column of pandas, Polars or pyarrow, whichever library `keys` comes from.
    LibraryColumn {
        keys: Bound<'py, PyAny>,
        /// The name of the key column, if `keys` is a table.
        column_name: Option<String>,
    },
    /// A `copartition.Column`, for Arrow data from any other library.
    ArrowColumn,
    NumpyArray,
    List,
}

impl<'py> KeyBatch<'py> {
    /// Extracts the arguments of a batch method of `partitioner`. `column` selects a column if
    /// `keys` is a table, and `key_format` names the encoding of numbers or text.
    ///
    /// # Errors
    ///
    /// `KeyTypeError` for an unsupported container, `Error` with the code `offsets` or `input`, and
    /// any exception that the container raises.
    pub(crate) fn extract(
        partitioner: &Partitioner,
        keys: &Bound<'py, PyAny>,
        column: Option<&Bound<'py, PyAny>>,
        key_format: Option<&Bound<'py, PyAny>>,
    ) -> PyResult<Self> {
        let column = column.map(|column| extract_str(column, "column")).transpose()?;
        let format = key_format::extract_for(partitioner, key_format)?;

        // Asking a list whether it is Arrow data or a NumPy array takes as long as placing 100 keys.
        let is_plain_sequence =
            keys.is_exact_instance_of::<PyList>() || keys.is_exact_instance_of::<PyTuple>();
        if is_plain_sequence && column.is_none() {
            return Self::from_iterable(keys, format);
        }

        let batch = match Library::detect(keys)? {
            None => Self::from_container(keys, column, format)?,
            Some(Library::Pandas) => Self::from_pandas(keys, column, format)?,
            Some(Library::PolarsOrPyarrow) => {
                let output_kind = OutputKind::LibraryColumn {
                    keys: keys.clone(),
                    column_name: column.map(Into::into),
                };
                Self { output_kind, ..Self::from_container(keys, column, format)? }
            }
        };

        let checked = match &batch.source {
            KeySource::Arrow(_, column_type) => column_type.check_key_format(partitioner, format),
            KeySource::Numpy(NumpyKeys::Buffer(buffer)) if buffer.has_integers() => {
                partitioner.check_key_format(format.unwrap_or(KeyFormat::Long))
            }
            _ => Ok(()),
        };
        checked.map_err(|error| to_py_err(keys.py(), &error))?;
        Ok(batch)
    }

    /// Opens a pandas object. If it is a `DataFrame`, the column is selected in Python first.
    fn from_pandas(
        keys: &Bound<'py, PyAny>,
        column: Option<&str>,
        format: Option<KeyFormat>,
    ) -> PyResult<Self> {
        let py = keys.py();
        let series =
            import_columns_module(py)?.call_method1(intern!(py, "series"), (keys, column))?;
        // If nothing was selected, pass `column` on, so that it is reported as an error.
        let unused_column = if series.is(keys) { column } else { None };

        let container = unwrap_pandas(&series, ARGUMENT_NAME)?;
        let batch = Self::from_container(&container, unused_column, format)?;
        let output_kind = OutputKind::LibraryColumn { keys: series, column_name: None };
        Ok(Self { output_kind, ..batch })
    }

    /// Opens a container as Arrow data, or else as a NumPy array, or else as an iterable.
    fn from_container(
        keys: &Bound<'py, PyAny>,
        column: Option<&str>,
        format: Option<KeyFormat>,
    ) -> PyResult<Self> {
        let py = keys.py();
        if let Some(reader) = ArrayReader::from_py(keys)? {
            let column_type =
                reader.column_type(column, ARGUMENT_NAME).map_err(|error| to_py_err(py, &error))?;
            let source = KeySource::Arrow(reader, column_type);
            return Ok(Self { source, output_kind: OutputKind::ArrowColumn, format });
        }

        if let Some(column) = column {
            let expected = "an Arrow table where column is given";
            let actual = format!("column {column:?} of {}", keys.get_type().name()?);
            return Err(to_py_err(py, &Error::argument_type(ARGUMENT_NAME, expected, actual)));
        }

        if let Some(array) = NumpyArray::from_py(keys)? {
            let source = KeySource::Numpy(array.to_keys(ARGUMENT_NAME)?);
            return Ok(Self { source, output_kind: OutputKind::NumpyArray, format });
        }

        Self::from_iterable(keys, format)
    }

    /// Opens a container whose elements are Python objects.
    fn from_iterable(keys: &Bound<'py, PyAny>, format: Option<KeyFormat>) -> PyResult<Self> {
        let source = KeySource::Objects(ObjectSource::new(ARGUMENT_NAME, keys)?);
        Ok(Self { source, output_kind: OutputKind::List, format })
    }

    /// Returns the kind of object in which the results should be returned.
    pub(crate) fn output_kind(&self) -> OutputKind<'py> {
        self.output_kind.clone()
    }

    /// Calls `consume` with consecutive chunks of the keys, already encoded with the key format.
    /// The GIL is released for Arrow data and NumPy buffers. `partitioner` is for error messages.
    ///
    /// # Errors
    ///
    /// `KeyTypeError` for an invalid key, `Error` with the code `offsets` for invalid Arrow data,
    /// and the errors of `consume`.
    pub(crate) fn for_each_chunk(
        self,
        py: Python<'py>,
        partitioner: &Partitioner,
        mut consume: impl FnMut(&Keys<'_>) -> PyResult<()> + Send,
    ) -> PyResult<()> {
        let format = self.format;
        // `with_keys` returns a nested result: its own error outside, that of `consume` inside.
        match self.source {
            KeySource::Arrow(mut reader, column_type) => py.detach(|| {
                while let Some(array) = reader.next_array().map_err(attach_and_convert_error)? {
                    // SAFETY: `array` must have the schema that `column_type` was read from. Both
                    // come from `reader`.
                    let result = unsafe {
                        column_type.with_keys(&array, ALL_ROWS, format, ARGUMENT_NAME, |keys| {
                            Ok(consume(keys))
                        })
                    };
                    result.map_err(attach_and_convert_error)??;
                }
                Ok(())
            }),
            KeySource::Numpy(NumpyKeys::Buffer(buffer)) => {
                let result =
                    py.detach(|| buffer.with_keys(format, ARGUMENT_NAME, |keys| Ok(consume(keys))));
                result.map_err(|error| to_py_err(py, &error))?
            }
            KeySource::Numpy(NumpyKeys::Objects { objects, null_marker }) => for_each_object_block(
                py,
                partitioner,
                &objects,
                format,
                Some(&null_marker),
                consume,
            ),
            KeySource::Objects(objects) => {
                for_each_object_block(py, partitioner, &objects, format, None, consume)
            }
        }
    }
}

/// A dataframe library for which `copartition._columns` can build a result column.
#[derive(PartialEq, Eq)]
enum Library {
    Pandas,
    PolarsOrPyarrow,
}

impl Library {
    /// Identifies an object's library by the module of its type, without importing the library.
    fn detect(object: &Bound<'_, PyAny>) -> PyResult<Option<Self>> {
        let module = object.get_type().module()?;
        let top_level_package = module.to_str()?.split('.').next();
        Ok(match top_level_package {
            Some("pandas") => Some(Self::Pandas),
            Some("polars" | "pyarrow") => Some(Self::PolarsOrPyarrow),
            _ => None,
        })
    }
}

/// Imports `copartition._columns`, the Python helpers for pandas, Polars and pyarrow columns.
pub(crate) fn import_columns_module(py: Python<'_>) -> PyResult<Bound<'_, PyModule>> {
    py.import(intern!(py, "copartition._columns"))
}

/// Converts a pandas column to an object that exports Arrow data, or to a NumPy array. Objects of
/// other libraries are returned unchanged. `name` is the argument's name in error messages.
///
/// # Errors
///
/// `KeyTypeError` for a `DataFrame`, because iterating over it would yield its column names.
pub(crate) fn unwrap_pandas<'py>(
    column: &Bound<'py, PyAny>,
    name: &str,
) -> PyResult<Bound<'py, PyAny>> {
    let py = column.py();
    if Library::detect(column)? != Some(Library::Pandas) {
        return Ok(column.clone());
    }

    let unwrapped = import_columns_module(py)?.call_method1(intern!(py, "readable"), (column,))?;
    let is_data_frame = unwrapped.is_none();
    if is_data_frame {
        let column_names = column.getattr("columns")?.call_method0("tolist")?;
        let actual = format!("a table of {}", column_names.str()?);
        let error = Error::argument_type(name, &expected_single_column(name), actual);
        return Err(to_py_err(py, &error));
    }
    Ok(unwrapped)
}
