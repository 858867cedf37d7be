//! The hash functions of Kafka clients, exported to C without the reduction to a partition.

use core::ffi::c_void;

use copartition::hash;

use crate::partition::borrow_bytes;

/// Hashes `len` bytes with Kafka's murmur2, the hash function of the Java client.
///
/// Returns the hash as an unsigned integer; Java prints the same bits as a signed one. `data` may
/// be NULL only if `len` is 0. The hash of an empty input is 275646681.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_murmur2(data: *const c_void, len: usize) -> u32 {
    // SAFETY: the C caller guarantees that `data` is NULL or points to `len` readable bytes.
    hash::murmur2(unsafe { borrow_bytes(data, len) }.unwrap_or_default())
}

/// Hashes `len` bytes with CRC-32 (IEEE, as in zlib), the default hash function of librdkafka.
///
/// `data` may be NULL only if `len` is 0. The hash of an empty input is 0.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_crc32(data: *const c_void, len: usize) -> u32 {
    // SAFETY: the C caller guarantees that `data` is NULL or points to `len` readable bytes.
    hash::crc32(unsafe { borrow_bytes(data, len) }.unwrap_or_default())
}

/// Hashes `len` bytes with 32-bit FNV-1a, the default hash function of Sarama.
///
/// Returns the hash as an unsigned integer; Sarama interprets the same bits as a signed one. `data`
/// may be NULL only if `len` is 0. The hash of an empty input is 2166136261.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_fnv1a(data: *const c_void, len: usize) -> u32 {
    // SAFETY: the C caller guarantees that `data` is NULL or points to `len` readable bytes.
    hash::fnv1a(unsafe { borrow_bytes(data, len) }.unwrap_or_default())
}

/// Hashes `len` bytes like kafkajs before 2.0.0, whose murmur2 has two bugs. Both are reproduced
/// exactly.
///
/// Returns the hash as an unsigned integer. `data` may be NULL only if `len` is 0. The hash of an
/// empty input is 275646684.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_kafkajs_legacy(data: *const c_void, len: usize) -> u32 {
    // SAFETY: the C caller guarantees that `data` is NULL or points to `len` readable bytes.
    hash::kafkajs_legacy(unsafe { borrow_bytes(data, len) }.unwrap_or_default())
}
