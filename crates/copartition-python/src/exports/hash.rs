//! The hash functions of the main Kafka clients, such as `copartition.murmur2`. They return the
//! 32-bit hash of a key, before it is reduced to a partition.

use std::borrow::Cow;

use copartition::hash;
use pyo3::prelude::*;

use crate::convert::argument::Argument;
use crate::convert::key::extract_required_key;
use crate::convert::key_format;

/// Returns the 32-bit murmur2 hash of Java's client, unsigned.
///
/// `data` is `str` (its UTF-8) or a bytes-like object; `key_format` is as in `partition`. Java
/// prints the same 32 bits signed: for 2**31 and above, subtract 2**32.
///
/// This is only the hash. Java's partition is `(murmur2(key) & 0x7fffffff) % partitions`. Without
/// the mask, half of all keys can get a different partition, so use `partition` instead.
///
/// >>> copartition.murmur2('kafka')
/// 3496464228
/// >>> copartition.murmur2('21') - 2**32
/// -973932308
#[pyfunction]
#[pyo3(signature = (data, /, *, key_format = None))]
pub(crate) fn murmur2(
    data: &Bound<'_, PyAny>,
    key_format: Option<&Bound<'_, PyAny>>,
) -> PyResult<u32> {
    Ok(hash::murmur2(&extract_data(data, key_format)?))
}

/// Returns the CRC-32 (IEEE) of librdkafka's default partitioner, the same as `zlib.crc32`.
///
/// `data` is `str` (its UTF-8) or a bytes-like object; `key_format` is as in `partition`.
///
/// >>> copartition.crc32('kafka')
/// 1539077399
#[pyfunction]
#[pyo3(signature = (data, /, *, key_format = None))]
pub(crate) fn crc32(
    data: &Bound<'_, PyAny>,
    key_format: Option<&Bound<'_, PyAny>>,
) -> PyResult<u32> {
    Ok(hash::crc32(&extract_data(data, key_format)?))
}

/// Returns the 32-bit FNV-1a hash of Sarama's default partitioner, unsigned.
///
/// `data` is `str` (its UTF-8) or a bytes-like object; `key_format` is as in `partition`.
///
/// >>> copartition.fnv1a('kafka')
/// 221496545
#[pyfunction]
#[pyo3(signature = (data, /, *, key_format = None))]
pub(crate) fn fnv1a(
    data: &Bound<'_, PyAny>,
    key_format: Option<&Bound<'_, PyAny>>,
) -> PyResult<u32> {
    Ok(hash::fnv1a(&extract_data(data, key_format)?))
}

/// Returns the hash of kafkajs before 2.0.0 (today's `LegacyPartitioner`), unsigned.
///
/// `data` is `str` (its UTF-8) or a bytes-like object; `key_format` is as in `partition`. This hash
/// is murmur2 with two bugs, so kafkajs 1.x sends keys to different partitions than Java.
///
/// >>> copartition.kafkajs_legacy('kafka')
/// 840273835
#[pyfunction]
#[pyo3(signature = (data, /, *, key_format = None))]
pub(crate) fn kafkajs_legacy(
    data: &Bound<'_, PyAny>,
    key_format: Option<&Bound<'_, PyAny>>,
) -> PyResult<u32> {
    Ok(hash::kafkajs_legacy(&extract_data(data, key_format)?))
}

/// Converts the two arguments that every hash function has to the bytes to hash.
#[inline]
fn extract_data<'a>(
    data: &'a Bound<'_, PyAny>,
    key_format: Option<&Bound<'_, PyAny>>,
) -> PyResult<Cow<'a, [u8]>> {
    extract_required_key(data, key_format::extract(key_format)?, Argument::Key)
}
