//! The serializer functions of `copartition.key`. Each returns the key bytes that one Kafka
//! serializer writes for a value, so that Python can place keys like producers in other languages.
//!
//! The encodings are implemented in [`copartition::key`]. This file only converts the arguments.

use copartition::Error;
use copartition::key::{self, ByteBufferSerializer, KeyFormat};
use pyo3::exceptions::{PyOverflowError, PyTypeError};
use pyo3::prelude::*;
use pyo3::types::{PyBool, PyString};

use crate::convert::argument::Argument;
use crate::convert::buffer::extract_bytes_like;
use crate::convert::error::{to_py_err, type_name};
use crate::convert::integer;
use crate::convert::key::extract_required_key;
use crate::convert::key_format::is_uuid;
use crate::convert::repr::text_or_type_name;
use crate::convert::text::{extract_str, extract_utf16};

/// Returns what Java's `StringSerializer` writes: UTF-8, and `?` for each lone surrogate.
///
/// By contrast, Python raises an exception for a lone surrogate, and kafkajs writes U+FFFD.
///
/// >>> copartition.key.string('né')
/// b'n\xc3\xa9'
/// >>> copartition.key.string('a\ud800')
/// b'a?'
#[pyfunction]
#[pyo3(signature = (text, /))]
pub(crate) fn string(text: &Bound<'_, PyAny>) -> PyResult<Vec<u8>> {
    Ok(key::string(extract_utf16(text)?))
}

/// Returns what Java's `IntegerSerializer` writes: four bytes, big-endian.
///
/// confluent_kafka's `IntegerSerializer` writes the same bytes. So does .NET's `Serializers.Int32`,
/// according to its source; it was not run. `value` is any object with `__index__`, except `bool`,
/// from -2147483648 to 2147483647.
///
/// >>> copartition.key.int(42)
/// b'\x00\x00\x00*'
/// >>> copartition.key.int(2**31)
/// Traceback (most recent call last):
/// copartition.Error: int must be an integer from -2147483648 to 2147483647, got 2147483648
#[pyfunction]
#[pyo3(signature = (value, /))]
pub(crate) fn int(value: &Bound<'_, PyAny>) -> PyResult<[u8; 4]> {
    integer::extract_in_range(value, "int", i32::MIN..=i32::MAX).map(key::int)
}

/// Returns what Java's `LongSerializer` writes: eight bytes, big-endian.
///
/// `value` is any object with `__index__`, except `bool`, from -2**63 to 2**63 - 1.
///
/// >>> copartition.key.long(42)
/// b'\x00\x00\x00\x00\x00\x00\x00*'
/// >>> copartition.partition(copartition.key.long(42), 12)
/// 4
#[pyfunction]
#[pyo3(signature = (value, /))]
pub(crate) fn long(value: &Bound<'_, PyAny>) -> PyResult<[u8; 8]> {
    integer::extract_in_range(value, "long", i64::MIN..=i64::MAX).map(key::long)
}

/// Returns what Java's `ShortSerializer` writes: two bytes, big-endian.
///
/// `value` is any object with `__index__`, except `bool`, from -32768 to 32767.
///
/// >>> copartition.key.short(42)
/// b'\x00*'
#[pyfunction]
#[pyo3(signature = (value, /))]
pub(crate) fn short(value: &Bound<'_, PyAny>) -> PyResult<[u8; 2]> {
    integer::extract_in_range(value, "short", i16::MIN..=i16::MAX).map(key::short)
}

/// Returns what Java's `FloatSerializer` writes: a 32-bit float, big-endian.
///
/// `value` is a number, which is rounded to 32 bits as Java's `(float)` does. A number that would
/// become infinite is an error. The upper 23 bits of a NaN's payload are kept, and -0.0 differs
/// from 0.0.
///
/// >>> copartition.key.float(1.5)
/// b'?\xc0\x00\x00'
/// >>> copartition.key.float(1e39)
/// Traceback (most recent call last):
/// copartition.Error: float must be a 32-bit number, got 1e+39
#[pyfunction]
#[pyo3(signature = (value, /))]
pub(crate) fn float(value: &Bound<'_, PyAny>) -> PyResult<[u8; 4]> {
    let rounded = key::float_of(extract_float(value, "float", 32)?);
    rounded.map(key::float).ok_or_else(|| float_range_error(value, "float", 32))
}

/// Returns what Java's `DoubleSerializer` writes: a 64-bit float, big-endian.
///
/// `value` is a number. Every NaN becomes 7ff8000000000000, and -0.0 differs from 0.0.
///
/// >>> copartition.key.double(1.5)
/// b'?\xf8\x00\x00\x00\x00\x00\x00'
#[pyfunction]
#[pyo3(signature = (value, /))]
pub(crate) fn double(value: &Bound<'_, PyAny>) -> PyResult<[u8; 8]> {
    extract_float(value, "double", 64).map(key::double)
}

/// Returns what confluent_kafka's `DoubleSerializer` writes: a 64-bit float's exact bits.
///
/// .NET's serializer writes the same bytes, according to its source; it was not run. `value` is a
/// number. The result differs from `double` only for a NaN with a sign or a payload.
///
/// >>> nan = float('-nan')
/// >>> copartition.key.raw_double(nan).hex(), copartition.key.double(nan).hex()
/// ('fff8000000000000', '7ff8000000000000')
#[pyfunction]
#[pyo3(signature = (value, /))]
pub(crate) fn raw_double(value: &Bound<'_, PyAny>) -> PyResult<[u8; 8]> {
    extract_float(value, "double", 64).map(key::raw_double)
}

/// Returns what Java's `BooleanSerializer` writes: one byte, 1 or 0.
///
/// `value` is `True` or `False`.
///
/// >>> copartition.key.boolean(True)
/// b'\x01'
#[pyfunction]
#[pyo3(signature = (value, /))]
pub(crate) fn boolean(value: &Bound<'_, PyAny>) -> PyResult<[u8; 1]> {
    match value.cast::<PyBool>() {
        Ok(value) => Ok(key::boolean(value.is_true())),
        Err(_) => Err(to_py_err(value.py(), &Error::key_type("bool", type_name(value)?))),
    }
}

/// Returns what Java's `UUIDSerializer` writes: 36 lower-case characters.
///
/// `value` is a `uuid.UUID`, 36 characters of either case, or 16 bytes. For a client that sends the
/// raw 16 bytes instead, use `value.bytes` as the key.
///
/// >>> copartition.key.uuid('123E4567-E89B-12D3-A456-426614174000')
/// b'123e4567-e89b-12d3-a456-426614174000'
#[pyfunction]
#[pyo3(signature = (value, /))]
pub(crate) fn uuid(value: &Bound<'_, PyAny>) -> PyResult<[u8; 36]> {
    extract_uuid(value, "key").map(key::uuid)
}

/// Returns the part of a heap buffer that Java's `ByteBufferSerializer` sends.
///
/// `array` is a bytes-like object with the buffer's whole capacity, and `position` and `limit` are
/// those of the buffer. Most versions of kafka-clients send the bytes from 0 to the limit. `flips`
/// selects the behavior of 3.4.0 to 3.5.1 and 3.6.0. They send the bytes from 0 to the position, or
/// the whole array if the position is 0 and the limit is the array's length.
///
/// >>> copartition.key.byte_buffer(b'ab\0\0', 2, 4)
/// b'ab\x00\x00'
/// >>> copartition.key.byte_buffer(b'ab\0\0', 2, 4, flips=True)
/// b'ab'
#[pyfunction]
#[pyo3(signature = (array, position, limit, *, flips = false))]
pub(crate) fn byte_buffer(
    array: &Bound<'_, PyAny>,
    position: &Bound<'_, PyAny>,
    limit: &Bound<'_, PyAny>,
    flips: bool,
) -> PyResult<Vec<u8>> {
    let array = extract_bytes_like(array, "array", "a bytes-like object")?;
    let limit = integer::extract_in_range(limit, "limit", 0..=array.len())?;
    let position = integer::extract_in_range(position, "position", 0..=limit)?;
    let serializer =
        if flips { ByteBufferSerializer::Flips } else { ByteBufferSerializer::Rewinds };
    Ok(key::byte_buffer(&array, position, limit, serializer).unwrap_or_default().to_vec())
}

/// Returns what kafkajs writes for a string: UTF-8, and U+FFFD for each lone surrogate.
///
/// >>> copartition.key.kafkajs_string('a\ud800')
/// b'a\xef\xbf\xbd'
#[pyfunction]
#[pyo3(signature = (text, /))]
pub(crate) fn kafkajs_string(text: &Bound<'_, PyAny>) -> PyResult<Vec<u8>> {
    Ok(key::kafkajs_string(extract_utf16(text)?))
}

/// Returns what kafkajs hashes for a number: the text of `String(number)`.
///
/// Since Kafka 0.11, kafkajs cannot send such a key, so send its text instead. `value` is converted
/// to a 64-bit float, like every number in JavaScript.
///
/// >>> copartition.key.kafkajs_number(42)
/// b'42'
/// >>> copartition.key.kafkajs_number(1e21)
/// b'1e+21'
#[pyfunction]
#[pyo3(signature = (value, /))]
pub(crate) fn kafkajs_number(value: &Bound<'_, PyAny>) -> PyResult<Vec<u8>> {
    Ok(key::kafkajs_number(extract_float(value, "number", 64)?).into_bytes())
}

/// Returns what kafkajs hashes for a `Uint8Array` that is not a Buffer: its elements in decimal.
///
/// Since Kafka 0.11, kafkajs writes such a key with a wrong length, so send a Buffer instead.
/// `data` is a bytes-like object.
///
/// >>> copartition.key.kafkajs_uint8_array(b'abc')
/// b'97,98,99'
#[pyfunction]
#[pyo3(signature = (data, /))]
pub(crate) fn kafkajs_uint8_array(data: &Bound<'_, PyAny>) -> PyResult<Vec<u8>> {
    let data = extract_bytes_like(data, "key", "a bytes-like object")?;
    Ok(key::kafkajs_uint8_array(&data).into_bytes())
}

/// Returns text as a quoted JSON string, as `JSON.stringify` writes it.
///
/// `json.dumps` differs: it escapes characters outside ASCII unless `ensure_ascii=False`.
///
/// >>> copartition.key.json_string('user-3')
/// b'"user-3"'
#[pyfunction]
#[pyo3(signature = (text, /))]
pub(crate) fn json_string(text: &Bound<'_, PyAny>) -> PyResult<Vec<u8>> {
    Ok(key::json_string(extract_str(text, "key")?).into_bytes())
}

/// Returns a payload with its schema id: a zero byte, the id in four bytes, the payload.
///
/// Every client writes Avro and JSON Schema keys like this. `schema_id` is the schema's id in its
/// registry, 0 to 4294967295; `payload` is `str` (its UTF-8) or a bytes-like object.
///
/// >>> copartition.key.schema_id_prefix(7, b'\x0cuser-3')
/// b'\x00\x00\x00\x00\x07\x0cuser-3'
#[pyfunction]
pub(crate) fn schema_id_prefix(
    schema_id: &Bound<'_, PyAny>,
    payload: &Bound<'_, PyAny>,
) -> PyResult<Vec<u8>> {
    let schema_id = extract_schema_id(schema_id)?;
    let payload = extract_required_key(payload, None, Argument::Other("payload"))?;
    Ok(key::schema_id_prefix(schema_id, &payload))
}

/// Returns a Protobuf payload with its schema id and message indexes.
///
/// `schema_id` and `payload` are as in `schema_id_prefix`; `message_indexes` is the path to the
/// message in its file, each 0 to 2147483647. `deprecated` is confluent_kafka's
/// `use.deprecated.format`.
///
/// >>> copartition.key.schema_id_prefix_protobuf(7, [0], b'\x0a\x06user-3')
/// b'\x00\x00\x00\x00\x07\x00\n\x06user-3'
/// >>> copartition.key.schema_id_prefix_protobuf(7, [1], b'', deprecated=True)
/// b'\x00\x00\x00\x00\x07\x01\x01'
#[pyfunction]
#[pyo3(signature = (schema_id, message_indexes, payload, *, deprecated = false))]
pub(crate) fn schema_id_prefix_protobuf(
    schema_id: &Bound<'_, PyAny>,
    message_indexes: &Bound<'_, PyAny>,
    payload: &Bound<'_, PyAny>,
    deprecated: bool,
) -> PyResult<Vec<u8>> {
    let schema_id = extract_schema_id(schema_id)?;
    let message_indexes = extract_message_indexes(message_indexes)?;
    let payload = extract_required_key(payload, None, Argument::Other("payload"))?;

    if deprecated {
        Ok(key::schema_id_prefix_protobuf_deprecated(schema_id, &message_indexes, &payload))
    } else {
        Ok(key::schema_id_prefix_protobuf(schema_id, &message_indexes, &payload))
    }
}

/// Returns the value of the header `__key_schema_id`: the byte 1, then the schema's GUID.
///
/// When the schema id is sent in this header, the key consists of the payload only. `guid` is a
/// `uuid.UUID`, 36 characters or 16 bytes. For a Protobuf payload, also pass `message_indexes`, as
/// in `schema_id_prefix_protobuf`.
///
/// >>> guid = '123e4567-e89b-12d3-a456-426614174000'
/// >>> copartition.key.schema_id_header(guid).hex()
/// '01123e4567e89b12d3a456426614174000'
#[pyfunction]
#[pyo3(signature = (guid, message_indexes = None))]
pub(crate) fn schema_id_header(
    guid: &Bound<'_, PyAny>,
    message_indexes: Option<&Bound<'_, PyAny>>,
) -> PyResult<Vec<u8>> {
    let guid = extract_uuid(guid, "guid")?;
    Ok(match message_indexes {
        Some(indexes) => key::schema_id_header_protobuf(guid, &extract_message_indexes(indexes)?),
        None => key::schema_id_header(guid).to_vec(),
    })
}

/// Returns what Kafka Streams' `TimeWindowedSerializer` writes: the inner key, the window's start.
///
/// `inner` is `str` (its UTF-8) or a bytes-like object; `start` is in milliseconds since 1970.
///
/// >>> copartition.key.time_windowed('user-3', 60000)
/// b'user-3\x00\x00\x00\x00\x00\x00\xea`'
#[pyfunction]
pub(crate) fn time_windowed(
    inner: &Bound<'_, PyAny>,
    start: &Bound<'_, PyAny>,
) -> PyResult<Vec<u8>> {
    let inner = extract_required_key(inner, None, Argument::Other("inner"))?;
    let start = extract_timestamp(start, "start")?;
    Ok(key::time_windowed(&inner, start))
}

/// Returns what Kafka Streams' `SessionWindowedSerializer` writes: the inner key, end, start.
///
/// `inner` is `str` (its UTF-8) or a bytes-like object; `start` and `end` are in milliseconds since
/// 1970.
///
/// >>> copartition.key.session_windowed('a', 1, 2)
/// b'a\x00\x00\x00\x00\x00\x00\x00\x02\x00\x00\x00\x00\x00\x00\x00\x01'
#[pyfunction]
pub(crate) fn session_windowed(
    inner: &Bound<'_, PyAny>,
    start: &Bound<'_, PyAny>,
    end: &Bound<'_, PyAny>,
) -> PyResult<Vec<u8>> {
    let start = extract_timestamp(start, "start")?;
    let end = extract_timestamp(end, "end")?;
    let inner = extract_required_key(inner, None, Argument::Other("inner"))?;
    Ok(key::session_windowed(&inner, start, end))
}

/// Extracts any value that Python can convert to a float, except a `bool`. `name` and `bits`
/// describe the target type in the error for a number that is too large.
fn extract_float(value: &Bound<'_, PyAny>, name: &str, bits: u32) -> PyResult<f64> {
    let py = value.py();
    let not_a_number = || Err(to_py_err(py, &Error::key_type("a number", type_name(value)?)));
    if value.is_instance_of::<PyBool>() {
        return not_a_number();
    }

    match value.extract::<f64>() {
        Err(error) if error.is_instance_of::<PyTypeError>(py) => not_a_number(),
        Err(error) if error.is_instance_of::<PyOverflowError>(py) => {
            Err(float_range_error(value, name, bits))
        }
        result => result,
    }
}

/// Creates the exception for a number that is too large for a float with this many bits.
#[cold]
fn float_range_error(value: &Bound<'_, PyAny>, name: &str, bits: u32) -> PyErr {
    let actual = text_or_type_name(value, value.str());
    to_py_err(value.py(), &Error::key_float_range(name, bits, actual))
}

/// Extracts the argument `name` as a UUID's bytes. It may be a `uuid.UUID`, its text, or 16 bytes.
fn extract_uuid(value: &Bound<'_, PyAny>, name: &str) -> PyResult<[u8; 16]> {
    const EXPECTED: &str = "uuid.UUID, 36 characters or 16 bytes";
    let invalid =
        |actual: &str| to_py_err(value.py(), &Error::argument_type(name, EXPECTED, actual));

    if let Ok(text) = value.cast::<PyString>() {
        let repr = text.repr()?.to_string();
        let mut bytes = Vec::with_capacity(16);
        KeyFormat::UuidBytes
            .encode(text.to_str()?.as_bytes(), &mut bytes)
            .map_err(|_| invalid(&repr))?;
        return bytes.try_into().map_err(|_| invalid(&repr));
    }

    if is_uuid(value)? {
        let bytes: Vec<u8> = value.getattr("bytes")?.extract()?;
        return bytes.try_into().map_err(|_| invalid(""));
    }

    let bytes = extract_bytes_like(value, name, EXPECTED)?;
    bytes.as_ref().try_into().map_err(|_| invalid(&format!("{} bytes", bytes.len())))
}

fn extract_schema_id(schema_id: &Bound<'_, PyAny>) -> PyResult<u32> {
    integer::extract_in_range(schema_id, "schema id", 0..=u32::MAX)
}

fn extract_message_indexes(indexes: &Bound<'_, PyAny>) -> PyResult<Vec<u32>> {
    integer::extract_all_in_range(indexes, "message index", 0..=i32::MAX as u32)
}

/// Extracts the argument `name` as milliseconds since 1970.
fn extract_timestamp(timestamp: &Bound<'_, PyAny>, name: &str) -> PyResult<i64> {
    integer::extract_in_range(timestamp, name, i64::MIN..=i64::MAX)
}
