//! Reads keys from NumPy arrays, and creates NumPy arrays for results.
//!
//! Only NumPy's Python API and the buffer protocol are used, not its C API. So this package can be
//! built and installed without NumPy.

use std::borrow::Cow;

use arrow_buffer::ArrowNativeType;
use copartition::column::{Integers, KeyStore};
use copartition::key::KeyFormat;
use copartition::{Error, Keys};
use pyo3::buffer::{PyBuffer, PyUntypedBuffer};
use pyo3::prelude::*;
use pyo3::types::PyList;

use crate::columns::objects::ObjectSource;
use crate::convert::error::to_py_err;
use crate::convert::hint::FLOAT_COLUMN_HINT;
use crate::convert::key_format::require_integer_format;
use crate::fork_safety::{find_module, intern};

/// An object that is known to be a `numpy.ndarray`.
///
/// In its methods, `name` is the argument's name in error messages.
pub(crate) struct NumpyArray<'py> {
    array: Bound<'py, PyAny>,
    /// The `numpy` module.
    numpy: Bound<'py, PyAny>,
}

/// The keys in a NumPy array, in the form that suits its dtype.
pub(crate) enum NumpyKeys<'py> {
    /// Python objects, for the object and string dtypes and for masked arrays.
    Objects {
        objects: ObjectSource<'py>,
        /// The dtype's `na_object`, or `None` if it has none. Like `None`, it is a null key.
        null_marker: Bound<'py, PyAny>,
    },
    /// The array's memory, for integers and raw bytes.
    Buffer(NumpyBuffer),
}

/// The memory of a one-dimensional array of fixed-width elements.
pub(crate) struct NumpyBuffer {
    /// The exported buffer, which is always contiguous.
    buffer: PyUntypedBuffer,
    element_kind: ElementKind,
}

#[derive(Clone, Copy)]
enum ElementKind {
    Bytes,
    SignedInteger,
    UnsignedInteger,
}

impl<'py> NumpyArray<'py> {
    /// Wraps an object if it is a NumPy array.
    ///
    /// This never imports NumPy: if the program has not imported it, no object can be an array.
    pub(crate) fn from_py(object: &Bound<'py, PyAny>) -> PyResult<Option<Self>> {
        let py = object.py();
        let numpy = find_module(intern!(py, "numpy"))?;
        if numpy.is_none() || !object.is_instance(&numpy.getattr(intern!(py, "ndarray"))?)? {
            return Ok(None);
        }
        Ok(Some(Self { array: object.clone(), numpy }))
    }

    /// Checks that the array can hold keys, and prepares it for reading.
    ///
    /// # Errors
    ///
    /// `KeyTypeError` if the array is not one-dimensional, if its elements are not keys, or if its
    /// dtype may have altered them, as `S` does by dropping trailing zero bytes.
    pub(crate) fn to_keys(&self, name: &str) -> PyResult<NumpyKeys<'py>> {
        let py = self.array.py();
        let dtype = self.array.getattr(intern!(py, "dtype"))?;
        let dtype_kind: String = dtype.getattr(intern!(py, "kind"))?.extract()?;

        let dimensions: usize = self.array.getattr(intern!(py, "ndim"))?.extract()?;
        if dimensions != 1 {
            return Err(self.unsupported_error(name, format!("{dimensions} dimensions")));
        }

        let element_kind = match dtype_kind.as_str() {
            // Objects, variable-width strings (`StringDType`) and fixed-width strings.
            "O" | "T" | "U" => return self.to_object_keys(&dtype, name),
            // Raw bytes. A `V` dtype with field names is a structured dtype, which is rejected.
            "V" if dtype.getattr(intern!(py, "names"))?.is_none() => ElementKind::Bytes,
            "i" => ElementKind::SignedInteger,
            "u" => ElementKind::UnsignedInteger,
            "S" => {
                let actual = format!(
                    "dtype {dtype}, which drops zeros at the end of a key: {name}.astype(object) \
                     converts the rest"
                );
                return Err(self.unsupported_error(name, actual));
            }
            "f" => return Err(self.float_error(&dtype, name, "text, bytes or integers")),
            _ => return Err(self.unsupported_error(name, format!("dtype {dtype}"))),
        };

        if self.array.is_instance(&self.numpy.getattr("ma")?.getattr("MaskedArray")?)? {
            // The buffer would not show the mask, but `tolist` turns masked elements into `None`.
            return self.to_object_keys(&dtype, name);
        }

        // Get an array that is contiguous ("C"), aligned ("A") and in native byte order. Most
        // arrays already are, and are not copied.
        let native_dtype = dtype.call_method1(intern!(py, "newbyteorder"), ("=",))?;
        let arguments = (&self.array, native_dtype, (intern!(py, "C"), intern!(py, "A")));
        let contiguous = self.numpy.call_method1(intern!(py, "require"), arguments)?;
        let buffer = PyUntypedBuffer::get(&contiguous)?;
        if !buffer.is_c_contiguous() {
            let actual = format!("a buffer that is not contiguous: pass {name}.tolist()");
            return Err(self.unsupported_error(name, actual));
        }
        Ok(NumpyKeys::Buffer(NumpyBuffer { buffer, element_kind }))
    }

    /// Returns the keys as a Python list, with `None` for each null key.
    ///
    /// # Errors
    ///
    /// The errors of [`to_keys`](Self::to_keys).
    pub(crate) fn to_key_list(&self, name: &str) -> PyResult<Bound<'py, PyAny>> {
        let py = self.array.py();
        match self.to_keys(name)? {
            NumpyKeys::Objects { null_marker, .. } if !null_marker.is_none() => {
                let elements: Vec<Bound<'py, PyAny>> = self.to_list()?.extract()?;
                let keys = elements
                    .into_iter()
                    .map(|element| if element.is(&null_marker) { None } else { Some(element) });
                Ok(PyList::new(py, keys)?.into_any())
            }
            _ => self.to_list(),
        }
    }

    /// Returns an iterable for an argument that must hold integers: a list of `int` for an integer
    /// dtype, and otherwise the array itself, whose elements the caller must check.
    ///
    /// # Errors
    ///
    /// `KeyTypeError` for a float dtype.
    pub(crate) fn to_integer_iterable(&self, name: &str) -> PyResult<Bound<'py, PyAny>> {
        let dtype = self.array.getattr(intern!(self.array.py(), "dtype"))?;
        let dtype_kind: String = dtype.getattr("kind")?.extract()?;
        match dtype_kind.as_str() {
            "f" => Err(self.float_error(&dtype, name, "integers")),
            "i" | "u" => self.to_list(),
            _ => Ok(self.array.clone()),
        }
    }

    fn to_list(&self) -> PyResult<Bound<'py, PyAny>> {
        self.array.call_method0(intern!(self.array.py(), "tolist"))
    }

    fn to_object_keys(&self, dtype: &Bound<'py, PyAny>, name: &str) -> PyResult<NumpyKeys<'py>> {
        let py = self.array.py();
        let na_object = dtype.getattr_opt(intern!(py, "na_object"))?;
        Ok(NumpyKeys::Objects {
            objects: ObjectSource::new(name, &self.to_list()?)?,
            null_marker: na_object.unwrap_or_else(|| py.None().into_bound(py)),
        })
    }

    fn unsupported_error(&self, name: &str, actual: String) -> PyErr {
        let expected = "a NumPy array of one dimension with dtype object, StringDType, U, V, or \
                        integers";
        to_py_err(self.array.py(), &Error::argument_type(name, expected, actual))
    }

    fn float_error(&self, dtype: &Bound<'_, PyAny>, name: &str, expected: &str) -> PyErr {
        let actual = format!("{dtype}{FLOAT_COLUMN_HINT}");
        to_py_err(self.array.py(), &Error::argument_type(name, expected, actual))
    }
}

impl NumpyBuffer {
    /// Returns whether the elements are integers, and not raw bytes.
    pub(crate) const fn has_integers(&self) -> bool {
        !matches!(self.element_kind, ElementKind::Bytes)
    }

    /// Calls `consume` with the elements as keys, encoded with `format`. `name` is the argument's
    /// name in error messages.
    ///
    /// # Errors
    ///
    /// `key_type` if the elements do not fit the format, and the errors of `consume`.
    pub(crate) fn with_keys<R>(
        &self,
        format: Option<KeyFormat>,
        name: &str,
        consume: impl FnOnce(&Keys<'_>) -> Result<R, Error>,
    ) -> Result<R, Error> {
        let mut store = KeyStore::default();
        match self.element_kind {
            ElementKind::Bytes => {
                let width = self.buffer.item_size();
                let len = self.buffer.shape().first().copied().unwrap_or_default();
                let keys = Keys::fixed(self.as_slice(), width, len)?;
                consume(&store.of_byte_strings(keys, false, format)?)
            }
            ElementKind::SignedInteger | ElementKind::UnsignedInteger => {
                let format = require_integer_format(format, name)?;
                consume(&store.of_integers(&self.as_integers(), None, format)?)
            }
        }
    }

    /// Borrows the memory as integers of the elements' width and signedness.
    fn as_integers(&self) -> Integers<'_> {
        let is_unsigned = matches!(self.element_kind, ElementKind::UnsignedInteger);
        match self.buffer.item_size() {
            1 if is_unsigned => Integers::UInt8(Cow::Borrowed(self.as_slice())),
            2 if is_unsigned => Integers::UInt16(Cow::Borrowed(self.as_slice())),
            4 if is_unsigned => Integers::UInt32(Cow::Borrowed(self.as_slice())),
            _ if is_unsigned => Integers::UInt64(Cow::Borrowed(self.as_slice())),
            1 => Integers::Int8(Cow::Borrowed(self.as_slice())),
            2 => Integers::Int16(Cow::Borrowed(self.as_slice())),
            4 => Integers::Int32(Cow::Borrowed(self.as_slice())),
            _ => Integers::Int64(Cow::Borrowed(self.as_slice())),
        }
    }

    /// Borrows the memory as a slice of `T`. The slice is empty if the buffer is too short for one
    /// `T`, or is not aligned for it.
    fn as_slice<T: ArrowNativeType>(&self) -> &[T] {
        let start = self.buffer.buf_ptr().cast::<T>().cast_const();
        if self.buffer.len_bytes() < size_of::<T>() || !start.is_aligned() {
            return &[];
        }
        // SAFETY: the memory must be aligned, valid and unchanged during the borrow. Alignment was
        // checked above. `self` holds the contiguous buffer of `len_bytes` bytes, and every bit
        // pattern is a valid `ArrowNativeType`. Python cannot lock a buffer, so SECURITY.md
        // requires that no other thread of the program writes to it during the call.
        unsafe { std::slice::from_raw_parts(start, self.buffer.len_bytes() / size_of::<T>()) }
    }
}

/// Creates a NumPy array with a copy of `values`. `dtype` must be NumPy's name for `T`.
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
