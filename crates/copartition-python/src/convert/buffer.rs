//! Keys that are neither `str` nor `bytes`. A bytes-like object is copied, and any other value gets an
//! error that says what to pass instead.

use pyo3::buffer::{ElementType, PyUntypedBuffer};
use pyo3::exceptions::{PyBufferError, PyTypeError};
use pyo3::prelude::*;
use pyo3::types::{PyByteArray, PyFloat, PyList, PyMemoryView, PyTuple};

use crate::convert::error::{raise, type_name};
use crate::convert::key_format::{FOR_NUMBERS, is_uuid};
use crate::convert::whole_number::WholeNumber;

/// What to do with a number as a key: it has several forms as bytes.
const FOR_A_NUMBER: &str = ": use copartition.key.long(42) for a Java Long, or str(42) for text";

/// The same for a float. pandas also makes one of a whole number, in a column where another is missing.
const FOR_A_FLOAT: &str = ": use key_format=\"double\" for a Java Double. If pandas made this float of \
                           an id, read the data again with dtype={\"id\": \"Int64\"}";

/// The same for a column of floats. Converting it back would not restore the digits.
pub(crate) const FOR_FLOATS: &str = ": a float loses the last digits of a large id, so read the data again \
    as whole numbers, in pandas with dtype={\"id\": \"Int64\"}. For Java Doubles, pass a list, with None for gaps";

const FOR_A_GAP: &str = ": pass None for a null key, or the whole pandas column to partition_batch";

const FOR_A_VALUE: &str = ": pass the text or the bytes that your producer sends for it";

const FOR_A_UUID: &str =
    ": use key_format=\"uuid\" for its text, or \"uuid-bytes\" for its 16 bytes";

const FOR_MANY: &str = ": partition_batch and hash_batch of a Partitioner take many keys";

/// Copies the bytes of a buffer: its owner may change them while they are hashed.
#[inline(never)]
pub(crate) fn copy_of_buffer(
    key: &Bound<'_, PyAny>,
    what: &str,
    wanted: &str,
) -> PyResult<Vec<u8>> {
    let py = key.py();
    let refused =
        |got: String| Err(raise(py, &copartition::Error::argument_type(what, wanted, got)));
    // A memoryview adds what some objects leave out, such as the strides for ctypes.
    let view = PyMemoryView::from(key);
    match view.and_then(|view| Ok((PyUntypedBuffer::get(&view)?, view))) {
        Ok((buffer, view)) if is_row_of_bytes(&buffer) => match stands_for_bytes(key, &buffer)? {
            true => Ok(PyByteArray::from(&view)?.to_vec()),
            false => refused(type_name(key)? + FOR_A_VALUE),
        },
        Ok((buffer, _)) => refused(
            type_name(key)?
                + match buffer.dimensions() == 1 && buffer.is_c_contiguous() && what == "key" {
                    true => FOR_MANY,
                    false => " that is not a row of bytes",
                },
        ),
        Err(_) if is_null_scalar(key)? => refused(format!("a null {}", type_name(key)?)),
        // NumPy raises `ValueError` for an array whose dtype has no buffer format.
        Err(why) if is_no_buffer(py, &why) || is_many(key)? => {
            let is_number =
                wanted.starts_with("str") && !matches!(WholeNumber::of(key)?, WholeNumber::Not(_));
            refused(
                type_name(key)?
                    + match what {
                        name if name.contains("key") && is_gap(key)? => FOR_A_GAP,
                        "key" if is_number => FOR_A_NUMBER,
                        "key" if key.is_instance_of::<PyFloat>() => FOR_A_FLOAT,
                        "key" if is_many(key)? => FOR_MANY,
                        name if name.contains("key") && is_uuid(key)? => FOR_A_UUID,
                        column if column.contains("keys[") && key.is_instance_of::<PyFloat>() => {
                            FOR_A_FLOAT
                        }
                        column if is_number && column.contains("keys[") => FOR_NUMBERS,
                        _ => "",
                    },
            )
        }
        Err(why) => Err(why),
    }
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

/// Returns whether a value is one with which pandas marks a missing one.
fn is_gap(value: &Bound<'_, PyAny>) -> PyResult<bool> {
    Ok(value.cast::<PyFloat>().is_ok_and(|it| it.value().is_nan()) || type_name(value)? == "NAType")
}

fn is_many(key: &Bound<'_, PyAny>) -> PyResult<bool> {
    let is_list = key.is_instance_of::<PyList>() || key.is_instance_of::<PyTuple>();
    Ok(is_list || key.hasattr("__array__")? && key.hasattr("__len__")?)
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
