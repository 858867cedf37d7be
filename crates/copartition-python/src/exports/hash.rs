//! The hash functions.

use copartition::hash;
use pyo3::prelude::*;

use crate::convert::key::read_hashed;

/// Returns the 32-bit murmur2 hash of Java's client, unsigned.
///
/// `data` is `str` (its UTF-8) or a bytes-like object; `key_format` is as in `partition`. Java prints
/// the same 32 bits signed: for 2**31 and above, subtract 2**32.
///
/// This is only the hash. Java's partition is `(murmur2(key) & 0x7fffffff) % partitions`, and without
/// the mask half of all keys can get another one: use `partition`.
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
    Ok(hash::murmur2(&read_hashed(data, key_format)?))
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
    Ok(hash::crc32(&read_hashed(data, key_format)?))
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
    Ok(hash::fnv1a(&read_hashed(data, key_format)?))
}

/// Returns the hash of kafkajs before 2.0.0 (today's `LegacyPartitioner`), unsigned.
///
/// `data` is `str` (its UTF-8) or a bytes-like object; `key_format` is as in `partition`. It is murmur2
/// with two bugs, which change the partitions of keys in kafkajs 1.x.
///
/// >>> copartition.kafkajs_legacy('kafka')
/// 840273835
#[pyfunction]
#[pyo3(signature = (data, /, *, key_format = None))]
pub(crate) fn kafkajs_legacy(
    data: &Bound<'_, PyAny>,
    key_format: Option<&Bound<'_, PyAny>>,
) -> PyResult<u32> {
    Ok(hash::kafkajs_legacy(&read_hashed(data, key_format)?))
}
