//! Exchanges Arrow data with Python objects through the Arrow PyCapsule interface.
//!
//! An object exports its data with `__arrow_c_array__` or `__arrow_c_stream__`, which return C
//! structs wrapped in `PyCapsule` objects. [`ArrayReader`] imports such data, and [`into_capsule`]
//! exports ours. Capsules are handled with the C API because the interface moves a bare C struct
//! out of them; this is not done for speed.

use std::ffi::c_void;

use pyo3::exceptions::PyTypeError;
use pyo3::ffi;
use pyo3::prelude::*;
use pyo3::types::{PyTuple, PyType};

use super::c_data::{ArrowArray, ArrowSchema, CData};
use super::column_type::ColumnType;
use super::stream::ArrowArrayStream;
use crate::convert::error::to_py_err;
use crate::fork_safety::intern;

/// Yields the Arrow arrays that a Python object exports, which all have the same schema.
pub(crate) struct ArrayReader {
    schema: ArrowSchema,
    source: ArraySource,
    is_from_polars: bool,
    /// Whether the object is known to be one column, and not a table.
    is_column: bool,
}

enum ArraySource {
    /// The array from `__arrow_c_array__`, or `None` once it has been returned.
    Single(Option<ArrowArray>),
    /// The stream from `__arrow_c_stream__`.
    Stream(ArrowArrayStream),
}

impl ArrayReader {
    /// Imports an object's column or table. Returns `None` if the object exports no Arrow data.
    ///
    /// # Errors
    ///
    /// Any exception from the object's export method, `TypeError` if that method does not return
    /// capsules, and `Error` with the code `offsets` if their contents were already released.
    pub(crate) fn from_py(object: &Bound<'_, PyAny>) -> PyResult<Option<Self>> {
        let py = object.py();
        if let Some(method) = object.getattr_opt(intern!(py, "__arrow_c_array__"))? {
            return Self::from_array_capsules(object, &method.call0()?).map(Some);
        }
        if let Some(method) = object.getattr_opt(intern!(py, "__arrow_c_stream__"))? {
            return Self::from_stream_capsule(object, &method.call0()?).map(Some);
        }
        Ok(None)
    }

    /// Imports the pair of capsules, a schema and an array, that `producer` has exported.
    fn from_array_capsules(
        producer: &Bound<'_, PyAny>,
        capsules: &Bound<'_, PyAny>,
    ) -> PyResult<Self> {
        let pair = match capsules.cast::<PyTuple>() {
            Ok(tuple) if tuple.len() == 2 => tuple,
            _ => return Err(PyTypeError::new_err("__arrow_c_array__ must return two capsules")),
        };
        let schema = take_from_capsule(&pair.get_item(0)?)?;
        let array = take_from_capsule(&pair.get_item(1)?)?;
        let is_from_polars = is_from_polars(producer)?;
        let is_column = is_column(producer)?;
        Ok(Self { schema, source: ArraySource::Single(Some(array)), is_from_polars, is_column })
    }

    /// Imports the stream that `producer` has exported, and fetches its schema.
    fn from_stream_capsule(
        producer: &Bound<'_, PyAny>,
        capsule: &Bound<'_, PyAny>,
    ) -> PyResult<Self> {
        let py = producer.py();
        let mut stream: ArrowArrayStream = take_from_capsule(capsule)?;
        let is_from_polars = is_from_polars(producer)?;
        let is_column = is_column(producer)?;

        // Release the GIL: the producer may run a query on other threads that need it.
        let result = py.detach(move || {
            let schema = stream.schema()?;
            Ok(Self { schema, source: ArraySource::Stream(stream), is_from_polars, is_column })
        });
        result.map_err(|error| to_py_err(py, &error))
    }

    /// Returns the type of the column to read. See [`ColumnType::from_schema`] for the parameters.
    pub(crate) fn column_type(
        &self,
        column: Option<&str>,
        name: &str,
    ) -> Result<ColumnType, copartition::Error> {
        let column_type = if self.is_column && column.is_none() {
            ColumnType::from_field(&self.schema, name)?
        } else {
            ColumnType::from_schema(&self.schema, column, name)?
        };
        if self.is_from_polars {
            return column_type.reject_polars_objects(name);
        }
        Ok(column_type)
    }

    /// Returns the next array, or `None` after the last array.
    pub(crate) fn next_array(&mut self) -> Result<Option<ArrowArray>, copartition::Error> {
        match &mut self.source {
            ArraySource::Single(array) => Ok(array.take()),
            ArraySource::Stream(stream) => stream.next_array(),
        }
    }
}

/// Returns whether an object's class, or one of its base classes, is defined by Polars.
fn is_from_polars(object: &Bound<'_, PyAny>) -> PyResult<bool> {
    for class in object.get_type().mro() {
        if class.cast::<PyType>()?.module()?.to_str()?.starts_with("polars.") {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Returns whether an object is a single column of pandas, Polars, pyarrow or arro3.
///
/// Arrow exports a column of structs and a table in the same way, so only the class tells them
/// apart. For example, `pyarrow.StructArray` is a column, and `pyarrow.RecordBatch` is not.
fn is_column(object: &Bound<'_, PyAny>) -> PyResult<bool> {
    for class in object.get_type().mro() {
        let class = class.cast::<PyType>()?;
        if !matches!(class.name()?.to_str()?, "Array" | "ChunkedArray" | "Series") {
            continue;
        }
        let module = class.module()?;
        let package = module.to_str()?.split('.').next();
        if matches!(package, Some("arro3" | "pandas" | "polars" | "pyarrow")) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Moves a struct into a new capsule. The capsule releases it, unless a consumer takes it out.
pub(crate) fn into_capsule<'py, T: CData>(
    py: Python<'py>,
    value: T,
) -> PyResult<Bound<'py, PyAny>> {
    let pointer = Box::into_raw(Box::new(value));
    // SAFETY: the capsule's name must outlive it, and is static. The destructor expects a `Box<T>`,
    // which `pointer` is. If no capsule is created, the box still has no other owner and can be
    // freed here. `PyCapsule_New` returns a new reference, or NULL with an exception set.
    unsafe {
        let name = T::CAPSULE_NAME.as_ptr();
        let capsule = ffi::PyCapsule_New(pointer.cast(), name, Some(destroy_capsule::<T>));
        if capsule.is_null() {
            drop(Box::from_raw(pointer));
        }
        Bound::from_owned_ptr_or_err(py, capsule)
    }
}

/// The capsule destructor, which drops the boxed struct.
///
/// # Safety
///
/// It must be called once, with a capsule that [`into_capsule`] created for the same `T`.
unsafe extern "C" fn destroy_capsule<T: CData>(capsule: *mut ffi::PyObject) {
    // SAFETY: the pointer must be a `Box<T>` that has not been freed. The caller guarantees that
    // `into_capsule` stored it, and that this is the only call.
    unsafe {
        let pointer: *mut c_void = ffi::PyCapsule_GetPointer(capsule, T::CAPSULE_NAME.as_ptr());
        if !pointer.is_null() {
            drop(Box::<T>::from_raw(pointer.cast()));
        }
    }
}

/// Moves the struct out of a capsule, which then has nothing left to release.
fn take_from_capsule<T: CData>(capsule: &Bound<'_, PyAny>) -> PyResult<T> {
    // SAFETY: the object must be alive, which `Bound` guarantees. Python itself checks that it is a
    // capsule with this name.
    let pointer = unsafe { ffi::PyCapsule_GetPointer(capsule.as_ptr(), T::CAPSULE_NAME.as_ptr()) };
    if pointer.is_null() {
        return Err(PyErr::fetch(capsule.py()));
    }
    // SAFETY: the pointer must lead to a `T`, which the interface requires of a capsule with this
    // name.
    unsafe { T::take(pointer.cast()) }.map_err(|error| to_py_err(capsule.py(), &error))
}
