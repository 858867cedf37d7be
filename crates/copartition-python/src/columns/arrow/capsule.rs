use std::ffi::c_void;

use pyo3::exceptions::PyTypeError;
use pyo3::prelude::*;
use pyo3::types::{PyTuple, PyType};
use pyo3::{ffi, intern};

use super::c_data::{ArrowArray, ArrowSchema, CData};
use super::column_type::ColumnType;
use super::stream::ArrowArrayStream;
use crate::convert::error::to_py_err;

/// Arrays of one schema, from an object with Arrow's C interface.
pub(crate) struct ArrayReader {
    schema: ArrowSchema,
    source: Source,
    is_from_polars: bool,
}

enum Source {
    One(Option<ArrowArray>),
    Stream(ArrowArrayStream),
}

impl ArrayReader {
    /// Reads an object's column or table; `None` if it does not have this interface.
    ///
    /// # Errors
    ///
    /// Errors of its method, `TypeError` if that does not return capsules, `Error` with the code
    /// `offsets` if they are empty.
    pub(crate) fn from_py(object: &Bound<'_, PyAny>) -> PyResult<Option<Self>> {
        let py = object.py();
        if let Some(method) = object.getattr_opt(intern!(py, "__arrow_c_array__"))? {
            let capsules = method.call0()?;
            let capsules = capsules.cast::<PyTuple>().ok().filter(|pair| pair.len() == 2);
            let Some(capsules) = capsules else {
                return Err(PyTypeError::new_err("__arrow_c_array__ must return two capsules"));
            };
            let schema = take(&capsules.get_item(0)?)?;
            let array = take(&capsules.get_item(1)?)?;
            let is_from_polars = is_from_polars(object)?;
            return Ok(Some(Self { schema, source: Source::One(Some(array)), is_from_polars }));
        }
        if let Some(method) = object.getattr_opt(intern!(py, "__arrow_c_stream__"))? {
            let stream: ArrowArrayStream = take(&method.call0()?)?;
            let is_from_polars = is_from_polars(object)?;
            // Without Python's lock: a producer may run a query in other threads that need Python.
            let asked = py.detach(|| {
                let mut stream = stream;
                stream.schema().map(|schema| Self {
                    schema,
                    source: Source::Stream(stream),
                    is_from_polars,
                })
            });
            return asked.map(Some).map_err(|why| to_py_err(py, &why));
        }
        Ok(None)
    }

    /// Returns the type of the arrays; `column` and `name` are as in [`ColumnType::of`].
    pub(crate) fn column_type(
        &self,
        column: Option<&str>,
        name: &str,
    ) -> Result<ColumnType, copartition::Error> {
        let found = ColumnType::from_schema(&self.schema, column, name)?;
        if self.is_from_polars { found.reject_polars_objects(name) } else { Ok(found) }
    }

    /// Returns the next array; `None` after the last one.
    pub(crate) fn next_array(&mut self) -> Result<Option<ArrowArray>, copartition::Error> {
        match &mut self.source {
            Source::One(array) => Ok(array.take()),
            Source::Stream(stream) => stream.next_array(),
        }
    }
}

fn is_from_polars(object: &Bound<'_, PyAny>) -> PyResult<bool> {
    for class in object.get_type().mro() {
        if class.cast::<PyType>()?.module()?.to_str()?.starts_with("polars.") {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Puts a struct into a capsule, which releases it unless it was taken out.
pub(crate) fn into_capsule<'py, T: CData>(
    py: Python<'py>,
    given: T,
) -> PyResult<Bound<'py, PyAny>> {
    let given = Box::into_raw(Box::new(given));
    // SAFETY: the name is static, and the destructor is for this type.
    unsafe {
        let capsule =
            ffi::PyCapsule_New(given.cast(), T::CAPSULE.as_ptr(), Some(destroy_capsule::<T>));
        if capsule.is_null() {
            drop(Box::from_raw(given));
        }
        Bound::from_owned_ptr_or_err(py, capsule)
    }
}

/// # Safety
///
/// Python calls it once, with a capsule that [`into_capsule`] made.
unsafe extern "C" fn destroy_capsule<T: CData>(capsule: *mut ffi::PyObject) {
    // SAFETY: the caller guarantees it.
    unsafe {
        let given: *mut c_void = ffi::PyCapsule_GetPointer(capsule, T::CAPSULE.as_ptr());
        if !given.is_null() {
            drop(Box::<T>::from_raw(given.cast()));
        }
    }
}

/// Moves the struct out of a capsule, which then has nothing to release.
fn take<T: CData>(capsule: &Bound<'_, PyAny>) -> PyResult<T> {
    // SAFETY: the object is alive; Python checks that it is a capsule of this name.
    let given = unsafe { ffi::PyCapsule_GetPointer(capsule.as_ptr(), T::CAPSULE.as_ptr()) };
    if given.is_null() {
        return Err(PyErr::fetch(capsule.py()));
    }
    // SAFETY: a capsule with this name has this struct.
    unsafe { T::take(given.cast()) }.map_err(|why| to_py_err(capsule.py(), &why))
}
