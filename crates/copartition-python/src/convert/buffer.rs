//! Keys that are neither `str` nor `bytes`. A bytes-like object is copied, and any other value gets an
//! error that says what to pass instead.

use copartition::Error;
use copartition::key::KeyFormat;
use pyo3::buffer::{ElementType, PyUntypedBuffer};
use pyo3::exceptions::{PyBufferError, PyTypeError};
use pyo3::prelude::*;
use pyo3::types::{PyByteArray, PyMemoryView};

use crate::convert::error::{to_py_err, type_name};
use crate::convert::hint::{self, Argument, COLLECTION_HINT, GENERIC_HINT, is_collection};

/// Copies the bytes of a buffer: its owner may change them while they are hashed.
///
/// The other parameters are only for the error: `format` is the requested key format, and `wanted`
/// lists the valid types.
#[inline(never)]
pub(crate) fn copy_buffer(
    key: &Bound<'_, PyAny>,
    argument: Argument<'_>,
    format: Option<KeyFormat>,
    wanted: &str,
) -> PyResult<Vec<u8>> {
    let py = key.py();
    // A memoryview adds what some objects leave out, such as the strides for ctypes.
    let view = PyMemoryView::from(key);
    let got = match view.and_then(|view| Ok((PyUntypedBuffer::get(&view)?, view))) {
        Ok((buffer, view)) if is_row_of_bytes(&buffer) => {
            if stands_for_bytes(key, &buffer)? {
                return Ok(PyByteArray::from(&view)?.to_vec());
            }
            type_name(key)? + &format.map_or_else(|| GENERIC_HINT.into(), hint::for_format)
        }
        Ok((buffer, _)) => {
            let is_column = buffer.dimensions() == 1 && buffer.is_c_contiguous();
            if is_column && matches!(argument, Argument::Key) {
                type_name(key)? + COLLECTION_HINT
            } else {
                type_name(key)? + " that is not a row of bytes"
            }
        }
        Err(_) if is_null_scalar(key)? => format!("a null {}", type_name(key)?),
        // NumPy raises `ValueError` for an array whose dtype has no buffer format.
        Err(error) if is_no_buffer(py, &error) || is_collection(key)? => {
            type_name(key)? + &hint::for_value(key, argument, format)?
        }
        Err(error) => return Err(error),
    };
    Err(to_py_err(py, &Error::argument_type(&argument.to_string(), wanted, got)))
}

/// Returns whether an object's buffer is its value. Other objects, such as `numpy.datetime64`, only
/// show their memory in it.
fn stands_for_bytes(object: &Bound<'_, PyAny>, buffer: &PyUntypedBuffer) -> PyResult<bool> {
    // A sequence of bytes, such as a `bytearray`, an `mmap` or an array, has one item per byte.
    if object.len().is_ok_and(|items| items == buffer.len_bytes()) {
        return Ok(true);
    }
    // pyarrow's scalars of text and bytes have no length, and neither has a `PickleBuffer`.
    let class = object.get_type();
    if matches!(class.module()?.to_str()?, "pyarrow.lib" | "pickle") {
        return Ok(true);
    }
    // The author of a class in Python has chosen its bytes.
    class.getattr_opt("__buffer__")?.map_or(Ok(false), |method| method.hasattr("__code__"))
}

/// NumPy's scalars export a buffer without dimensions, which comes as `BufferError`.
fn is_no_buffer(py: Python<'_>, why: &PyErr) -> bool {
    why.is_instance_of::<PyTypeError>(py) || why.is_instance_of::<PyBufferError>(py)
}

fn is_row_of_bytes(buffer: &PyUntypedBuffer) -> bool {
    let element = ElementType::from_format(buffer.format());
    buffer.dimensions() == 1
        && buffer.is_c_contiguous()
        && matches!(
            element,
            ElementType::UnsignedInteger { bytes: 1 } | ElementType::SignedInteger { bytes: 1 }
        )
}

pub(crate) fn is_null_scalar(value: &Bound<'_, PyAny>) -> PyResult<bool> {
    let is_false = |flag: Bound<'_, PyAny>| matches!(flag.extract(), Ok(false));
    Ok(type_name(value)?.ends_with("Scalar")
        && value.getattr_opt("is_valid")?.is_some_and(is_false))
}
