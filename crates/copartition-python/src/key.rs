//! A key from Python: `str`, a bytes-like object or `None`.

use std::borrow::Cow;
use std::ptr;

use copartition::key::KeyFormat;
use pyo3::buffer::{ElementType, PyUntypedBuffer};
use pyo3::exceptions::{PyBufferError, PyTypeError};
use pyo3::ffi;
use pyo3::prelude::*;
use pyo3::sync::PyOnceLock;
use pyo3::types::{PyByteArray, PyBytes, PyFloat, PyList, PyMemoryView, PyString, PyTuple, PyType};

use crate::error::{raise, raise_input, type_name};
use crate::whole_number::WholeNumber;

/// Reads a key; `None` is no key.
///
/// # Errors
///
/// `KeyTypeError`; Python's own `UnicodeEncodeError` for a lone surrogate, and exceptions of the
/// buffer itself, such as a released memoryview.
#[inline]
pub(crate) fn read<'a>(key: &'a Bound<'_, PyAny>) -> PyResult<Option<Cow<'a, [u8]>>> {
    read_as(key, || "key".into())
}

/// Reads the arguments `key` and `key_format` of a function for one key.
///
/// # Errors
///
/// As [`read_with`] and [`read_format`].
#[inline]
pub(crate) fn read_formatted<'a>(
    key: &'a Bound<'_, PyAny>,
    key_format: Option<&Bound<'_, PyAny>>,
) -> PyResult<Option<Cow<'a, [u8]>>> {
    read_with(key, key_format.map(read_format).transpose()?, || "key".into())
}

/// The same for a hash function, whose key must not be null.
#[inline]
pub(crate) fn read_hashed<'a>(
    key: &'a Bound<'_, PyAny>,
    key_format: Option<&Bound<'_, PyAny>>,
) -> PyResult<Cow<'a, [u8]>> {
    match key_format {
        Some(_) => read_formatted(key, key_format)?.map_or_else(|| read_data(key), Ok),
        None => read_data(key),
    }
}

/// Reads one of many keys. Its name is only made for errors.
///
/// # Errors
///
/// As [`read`].
#[inline]
pub(crate) fn read_as<'a>(
    key: &'a Bound<'_, PyAny>,
    name: impl FnOnce() -> String,
) -> PyResult<Option<Cow<'a, [u8]>>> {
    if key.is_none() {
        return Ok(None);
    }
    match plain_bytes(key) {
        Some(bytes) => bytes.map(Some),
        None => or_null(key, copy_of_buffer(key, &name(), KEY).map(|bytes| Some(bytes.into()))),
    }
}

/// Reads one of many keys as the text that a format converts.
pub(crate) fn read_given<'a>(
    key: &'a Bound<'_, PyAny>,
    format: Option<KeyFormat>,
    name: impl FnOnce() -> String,
) -> PyResult<Option<Cow<'a, [u8]>>> {
    if let Some(format) = format.filter(|_| plain_bytes(key).is_none())
        && let Some(text) = or_null(key, text_of_value(key, format))?
    {
        return Ok(Some(text.into_bytes().into()));
    }
    read_as(key, name)
}

/// Reading a null scalar of Arrow fails in a different way for each type. It is looked for only after
/// a failure, so that other keys do not get slower.
fn or_null<T>(key: &Bound<'_, PyAny>, read: PyResult<Option<T>>) -> PyResult<Option<T>> {
    if read.is_err() && is_null_scalar(key)? { Ok(None) } else { read }
}

fn is_null_scalar(value: &Bound<'_, PyAny>) -> PyResult<bool> {
    let is_false = |flag: Bound<'_, PyAny>| matches!(flag.extract(), Ok(false));
    Ok(type_name(value)?.ends_with("Scalar")
        && value.getattr_opt("is_valid")?.is_some_and(is_false))
}

/// Writes a number, a `bool` or a `uuid.UUID` as text, if the format is for its type.
fn text_of_value(value: &Bound<'_, PyAny>, format: KeyFormat) -> PyResult<Option<String>> {
    if let Ok(number) = value.cast::<PyFloat>() {
        return Ok(format.text_of_float(number.value()));
    }
    Ok(match format {
        KeyFormat::Boolean => value.extract::<bool>().ok().map(|flag| flag.to_string()),
        KeyFormat::Uuid | KeyFormat::UuidBytes if is_uuid(value)? => Some(value.str()?.to_string()),
        _ if format.takes_whole_numbers() => match WholeNumber::of(value)? {
            WholeNumber::Is(number) => Some(number.to_string()),
            WholeNumber::TooLarge(number) => Some(number),
            WholeNumber::Not(_) => None,
        },
        _ => None,
    })
}

/// Returns whether an object is a `uuid.UUID`.
pub(crate) fn is_uuid(value: &Bound<'_, PyAny>) -> PyResult<bool> {
    static UUID: PyOnceLock<Py<PyType>> = PyOnceLock::new();
    value.is_instance(UUID.import(value.py(), "uuid", "UUID")?)
}

/// Reads one of many keys, and makes its bytes with a format.
///
/// # Errors
///
/// As [`read`], and `KeyTypeError` for a key that is invalid in this format.
pub(crate) fn read_with<'a>(
    key: &'a Bound<'_, PyAny>,
    format: Option<KeyFormat>,
    name: impl FnOnce() -> String,
) -> PyResult<Option<Cow<'a, [u8]>>> {
    let given = read_given(key, format, name)?;
    let (Some(format), Some(text)) = (format, &given) else {
        return Ok(given);
    };
    let mut bytes = Vec::new();
    format.encode(text, &mut bytes).map_err(|why| raise(key.py(), &why))?;
    Ok(Some(bytes.into()))
}

/// Reads the name of a key format.
pub(crate) fn read_format(name: &Bound<'_, PyAny>) -> PyResult<KeyFormat> {
    let given = read_text(name, "key_format")?;
    KeyFormat::named(given).ok_or_else(|| {
        let names = KeyFormat::ALL.map(KeyFormat::name).join(", ");
        let why = format!("key_format must be one of {names}, got {given:?}");
        raise_input(name.py(), &why)
    })
}

/// The type of an object, without calling its own methods.
pub(crate) enum Exact<'a> {
    /// The bytes of a `bytes` or `str`: neither can change, so that they are valid as long as the
    /// object.
    Bytes(&'a [u8]),
    /// An exception is set: a lone surrogate cannot be UTF-8.
    Raised,
    /// Another type, or a subclass.
    Other,
}

/// Reads an object that is exactly `bytes` or `str`, without pyo3's layer, since this runs for
/// every key.
#[inline]
pub(crate) fn read_exact<'a>(key: Borrowed<'a, '_, PyAny>) -> Exact<'a> {
    let data;
    let mut length = 0;
    // SAFETY: the key is alive, and each call is made after its own type check.
    unsafe {
        if ffi::PyBytes_CheckExact(key.as_ptr()) != 0 {
            let mut bytes = ptr::null_mut();
            ffi::PyBytes_AsStringAndSize(key.as_ptr(), &raw mut bytes, &raw mut length);
            data = bytes.cast_const();
        } else if ffi::PyUnicode_CheckExact(key.as_ptr()) != 0 {
            data = ffi::PyUnicode_AsUTF8AndSize(key.as_ptr(), &raw mut length);
            if data.is_null() {
                return Exact::Raised;
            }
        } else {
            return Exact::Other;
        }
        Exact::Bytes(std::slice::from_raw_parts(data.cast::<u8>(), length.unsigned_abs()))
    }
}

const KEY: &str = "str, a bytes-like object or None";

/// What to do with a number as a key: it has several forms as bytes.
const FOR_A_NUMBER: &str = ": use copartition.key.long(42) for a Java Long, or str(42) for text";

/// The same for a column of numbers.
pub(crate) const FOR_NUMBERS: &str =
    ": use key_format=\"long\" for Java Longs, or key_format=\"utf8\" for text";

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

/// Reads the argument of a hash function: a key that is not null.
#[inline]
pub(crate) fn read_data<'a>(data: &'a Bound<'_, PyAny>) -> PyResult<Cow<'a, [u8]>> {
    read_part(data, "key")
}

/// Reads a part of a key; `what` is its name.
#[inline]
pub(crate) fn read_part<'a>(part: &'a Bound<'_, PyAny>, what: &str) -> PyResult<Cow<'a, [u8]>> {
    bytes_of(part, what, "str or a bytes-like object")
}

/// Reads bytes, but not text; `what` is their name.
pub(crate) fn read_bytes<'a>(
    data: &'a Bound<'_, PyAny>,
    what: &str,
    wanted: &str,
) -> PyResult<Cow<'a, [u8]>> {
    if data.is_instance_of::<PyString>() {
        let error = copartition::Error::argument_type(what, wanted, type_name(data)?);
        return Err(raise(data.py(), &error));
    }
    bytes_of(data, what, wanted)
}

/// Reads text as UTF-16 units. A lone surrogate is a valid unit.
///
/// # Errors
///
/// `KeyTypeError`.
pub(crate) fn read_utf16(text: &Bound<'_, PyAny>) -> PyResult<Vec<u16>> {
    let text = string(text, "key")?;
    // The type's own method: a subclass may have another.
    let encode = text.py().get_type::<PyString>().getattr("encode")?;
    let bytes: Vec<u8> = encode.call1((text, "utf-16-le", "surrogatepass"))?.extract()?;
    let (units, _) = bytes.as_chunks();
    Ok(units.iter().copied().map(u16::from_le_bytes).collect())
}

/// Reads text that can be UTF-8; `what` is its name.
///
/// # Errors
///
/// `KeyTypeError`, and Python's own `UnicodeEncodeError` for a lone surrogate.
pub(crate) fn read_text<'a>(text: &'a Bound<'_, PyAny>, what: &str) -> PyResult<&'a str> {
    string(text, what)?.to_str()
}

fn string<'a, 'py>(text: &'a Bound<'py, PyAny>, what: &str) -> PyResult<&'a Bound<'py, PyString>> {
    let Ok(string) = text.cast() else {
        let error = copartition::Error::argument_type(what, "str", type_name(text)?);
        return Err(raise(text.py(), &error));
    };
    Ok(string)
}

// An enum that derives FromPyObject would cost a str 600 ns: the arm for bytes raises first.
#[inline]
fn bytes_of<'a>(key: &'a Bound<'_, PyAny>, what: &str, wanted: &str) -> PyResult<Cow<'a, [u8]>> {
    plain_bytes(key).unwrap_or_else(|| copy_of_buffer(key, what, wanted).map(Cow::Owned))
}

/// The bytes of `bytes` and of text.
#[inline]
fn plain_bytes<'a>(key: &'a Bound<'_, PyAny>) -> Option<PyResult<Cow<'a, [u8]>>> {
    if let Ok(bytes) = key.cast::<PyBytes>() {
        Some(Ok(Cow::Borrowed(bytes.as_bytes())))
    } else if let Ok(text) = key.cast::<PyString>() {
        Some(text.to_str().map(|text| Cow::Borrowed(text.as_bytes())))
    } else {
        None
    }
}

/// Copies the bytes of a buffer: its owner may change them while they are hashed.
#[inline(never)]
fn copy_of_buffer(key: &Bound<'_, PyAny>, what: &str, wanted: &str) -> PyResult<Vec<u8>> {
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
