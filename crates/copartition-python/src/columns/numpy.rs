//! Reads and returns NumPy arrays without NumPy's C interface, so that NumPy is not needed.

use std::borrow::Cow;

use arrow_buffer::ArrowNativeType;
use copartition::column::{Integers, KeyStore};
use copartition::key::KeyFormat;
use copartition::{Error, Keys};
use pyo3::buffer::{PyBuffer, PyUntypedBuffer};
use pyo3::intern;
use pyo3::prelude::*;
use pyo3::types::PyList;

use crate::columns::objects::ObjectSource;
use crate::convert::error::to_py_err;
use crate::convert::hint::FLOAT_COLUMN_HINT;
use crate::convert::key_format;

/// A NumPy array.
pub(crate) struct NumpyArray<'py> {
    array: Bound<'py, PyAny>,
    numpy: Bound<'py, PyAny>,
}

/// The keys of an array.
pub(crate) enum ArrayKeys<'py> {
    /// Python's own objects, and the one that means a null key besides `None`.
    Objects(ObjectSource<'py>, Bound<'py, PyAny>),
    Buffer(ArrayBuffer),
}

/// The memory of an array whose elements have one width.
pub(crate) struct ArrayBuffer {
    /// Always contiguous.
    buffer: PyUntypedBuffer,
    elements: Elements,
}

#[derive(Clone, Copy)]
enum Elements {
    Bytes,
    Signed,
    Unsigned,
}

impl<'py> NumpyArray<'py> {
    /// Returns the object if it is an array. If NumPy is not imported, it cannot be one.
    pub(crate) fn from_py(object: &Bound<'py, PyAny>) -> PyResult<Option<Self>> {
        let py = object.py();
        let modules = py.import(intern!(py, "sys"))?.getattr(intern!(py, "modules"))?;
        let numpy = modules.call_method1(intern!(py, "get"), (intern!(py, "numpy"),))?;
        if numpy.is_none() || !object.is_instance(&numpy.getattr(intern!(py, "ndarray"))?)? {
            return Ok(None);
        }
        Ok(Some(Self { array: object.clone(), numpy }))
    }

    /// Reads keys.
    ///
    /// # Errors
    ///
    /// `KeyTypeError` if the elements are not keys, or if NumPy has changed them.
    pub(crate) fn keys(&self, name: &str) -> PyResult<ArrayKeys<'py>> {
        let py = self.array.py();
        let dtype = self.array.getattr(intern!(py, "dtype"))?;
        let kind: String = dtype.getattr(intern!(py, "kind"))?.extract()?;
        let refused = |got: String| {
            let wanted = "a NumPy array of one dimension with dtype object, StringDType, U, V, or \
                          whole numbers";
            Err(to_py_err(py, &Error::argument_type(name, wanted, got)))
        };
        let dimensions: usize = self.array.getattr(intern!(py, "ndim"))?.extract()?;
        if dimensions != 1 {
            return refused(format!("{dimensions} dimensions"));
        }
        let elements = match kind.as_str() {
            "S" => {
                return refused(format!(
                    "dtype {dtype}, which drops zeros at the end of a key: {name}.astype(object) \
                     converts the rest"
                ));
            }
            "O" | "T" | "U" => return self.objects(&dtype, name),
            "V" if dtype.getattr(intern!(py, "names"))?.is_none() => Elements::Bytes,
            "i" => Elements::Signed,
            "u" => Elements::Unsigned,
            "f" => return Err(self.floats(&dtype, name, "text, bytes or whole numbers")),
            _ => return refused(format!("dtype {dtype}")),
        };
        if self.array.is_instance(&self.numpy.getattr("ma")?.getattr("MaskedArray")?)? {
            // As a list, masked elements are `None`.
            return self.objects(&dtype, name);
        }
        // Contiguous and in native byte order. Most arrays already are, and are not copied.
        let native = dtype.call_method1(intern!(py, "newbyteorder"), ("=",))?;
        let row = self.numpy.call_method1(intern!(py, "require"), (&self.array, native, "CA"))?;
        let buffer = PyUntypedBuffer::get(&row)?;
        if !buffer.is_c_contiguous() {
            return refused(format!("a buffer that is not contiguous: pass {name}.tolist()"));
        }
        Ok(ArrayKeys::Buffer(ArrayBuffer { buffer, elements }))
    }

    /// Returns keys as Python's own objects.
    ///
    /// # Errors
    ///
    /// As [`keys`](Self::keys).
    pub(crate) fn to_list(&self, name: &str) -> PyResult<Bound<'py, PyAny>> {
        let py = self.array.py();
        let listed = || self.array.call_method0(intern!(py, "tolist"));
        match self.keys(name)? {
            ArrayKeys::Objects(_, missing) if !missing.is_none() => {
                let keys: Vec<Bound<'py, PyAny>> = listed()?.extract()?;
                let keys = keys.into_iter().map(|key| (!key.is(&missing)).then_some(key));
                Ok(PyList::new(py, keys)?.into_any())
            }
            _ => listed(),
        }
    }

    /// Returns whole numbers as Python's own objects, and everything else as it is.
    ///
    /// # Errors
    ///
    /// `KeyTypeError` for floats.
    pub(crate) fn numbers(&self, name: &str) -> PyResult<Bound<'py, PyAny>> {
        let dtype = self.array.getattr(intern!(self.array.py(), "dtype"))?;
        let kind: String = dtype.getattr("kind")?.extract()?;
        match kind.as_str() {
            "f" => Err(self.floats(&dtype, name, "whole numbers")),
            "i" | "u" => self.array.call_method0("tolist"),
            _ => Ok(self.array.clone()),
        }
    }

    fn floats(&self, dtype: &Bound<'_, PyAny>, name: &str, wanted: &str) -> PyErr {
        let got = format!("{dtype}{FLOAT_COLUMN_HINT}");
        to_py_err(self.array.py(), &Error::argument_type(name, wanted, got))
    }

    fn objects(&self, dtype: &Bound<'py, PyAny>, name: &str) -> PyResult<ArrayKeys<'py>> {
        let py = self.array.py();
        let missing = dtype.getattr_opt(intern!(py, "na_object"))?;
        let objects = self.array.call_method0(intern!(py, "tolist"))?;
        Ok(ArrayKeys::Objects(
            ObjectSource::new(name, &objects)?,
            missing.unwrap_or_else(|| py.None().into_bound(py)),
        ))
    }
}

impl ArrayBuffer {
    /// Calls `then` with the elements as keys.
    ///
    /// # Errors
    ///
    /// `key_type` if the elements do not fit the format, and errors of `then`.
    pub(crate) fn with_keys<R>(
        &self,
        format: Option<KeyFormat>,
        name: &str,
        then: impl FnOnce(&Keys<'_>) -> Result<R, Error>,
    ) -> Result<R, Error> {
        let mut store = KeyStore::default();
        match self.elements {
            Elements::Bytes => {
                let width = self.buffer.item_size();
                let len = self.buffer.shape().first().copied().unwrap_or_default();
                then(&store.of_texts(Keys::fixed(self.values(), width, len)?, format)?)
            }
            Elements::Signed | Elements::Unsigned => {
                let format = key_format::require_integer_format(format, name)?;
                then(&store.of_integers(&self.integers(), None, format)?)
            }
        }
    }

    fn integers(&self) -> Integers<'_> {
        match (self.elements, self.buffer.item_size()) {
            (Elements::Unsigned, 1) => Integers::UInt8(Cow::Borrowed(self.values())),
            (Elements::Unsigned, 2) => Integers::UInt16(Cow::Borrowed(self.values())),
            (Elements::Unsigned, 4) => Integers::UInt32(Cow::Borrowed(self.values())),
            (Elements::Unsigned, _) => Integers::UInt64(Cow::Borrowed(self.values())),
            (_, 1) => Integers::Int8(Cow::Borrowed(self.values())),
            (_, 2) => Integers::Int16(Cow::Borrowed(self.values())),
            (_, 4) => Integers::Int32(Cow::Borrowed(self.values())),
            (_, _) => Integers::Int64(Cow::Borrowed(self.values())),
        }
    }

    /// Returns the memory as numbers.
    fn values<T: ArrowNativeType>(&self) -> &[T] {
        let start = self.buffer.buf_ptr().cast::<T>().cast_const();
        if self.buffer.len_bytes() < size_of::<T>() || !start.is_aligned() {
            return &[];
        }
        // SAFETY: the buffer is contiguous, has this many bytes, and is held. Every bit pattern is a
        // valid `ArrowNativeType`. Python cannot lock a buffer, so SECURITY.md requires of the
        // program that no other thread writes to it during the call.
        unsafe { std::slice::from_raw_parts(start, self.buffer.len_bytes() / size_of::<T>()) }
    }
}

/// Makes an array of 32-bit numbers of this dtype.
pub(crate) fn new_array<'py, T: pyo3::buffer::Element>(
    py: Python<'py>,
    dtype: &str,
    values: &[T],
) -> PyResult<Bound<'py, PyAny>> {
    let numpy = py.import(intern!(py, "numpy"))?;
    let array = numpy.call_method1(intern!(py, "empty"), (values.len(), dtype))?;
    PyBuffer::<T>::get(&array)?.copy_from_slice(py, values)?;
    Ok(array)
}
