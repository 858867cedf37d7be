//! The functions that a C producer needs. For Java's partition, that is [`cop_partition_java`]. For
//! another client's, it looks up a partitioner once with [`cop_partitioner_find`], and then calls
//! [`cop_partition`] for each key.

use core::ffi::{c_char, c_void};

use copartition::{PartitionCount, Partitioner, Placement, java_partition};

use crate::c_string::borrow_str;
use crate::status::cop_status;

/// The result of cop_partition if the key does not determine the partition. The client or its
/// caller then chooses a partition when the record is sent. This value is never a valid partition.
pub const COP_UNASSIGNED: i32 = -1;

/// Computes the partition to which Kafka's Java client sends a key:
/// `(murmur2(key) & 0x7fffffff) % partitions`.
///
/// The arguments, the result and the status are those of cop_partition for "java", so a null key
/// gives COP_UNASSIGNED. A static program that calls only this function links no table of clients.
#[must_use]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_partition_java(
    key: *const c_void,
    len: usize,
    partitions: i32,
    out: *mut i32,
) -> cop_status {
    if out.is_null() {
        return cop_status::NullPointer;
    }
    let Some(count) = PartitionCount::new(partitions.cast_unsigned()) else {
        return cop_status::PartitionCount;
    };
    // SAFETY: the C caller guarantees that `key` is NULL or points to `len` readable bytes.
    let partition = match unsafe { borrow_bytes(key, len) } {
        Some(key) => java_partition(key, count).cast_signed(),
        None => COP_UNASSIGNED,
    };
    // SAFETY: `out` was checked for NULL, and the C caller guarantees that it is writable.
    unsafe { out.write(partition) };
    cop_status::Ok
}

/// Looks up a partitioner by the name of a client, a setting or a hash rule.
///
/// `name` has the form `client[@version][:setting]`, with the names that the client itself uses:
/// "java", "librdkafka:murmur2", "kafkajs@1.16.0". It can also be an alias, such as
/// "murmur2_random". The version defaults to the current one, and the setting to the client's
/// default. A suffix, as in "java+before=:", selects the part of each key that is hashed.
///
/// Returns NULL if `name` is unknown, NULL or not valid UTF-8. Functions that are passed this NULL
/// result return COP_STATUS_UNKNOWN_PARTITIONER.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_partitioner_find(name: *const c_char) -> Option<&'static Partitioner> {
    // SAFETY: the C caller guarantees that `name` is NULL or a NUL-terminated string.
    unsafe { borrow_str(name) }.and_then(Partitioner::find)
}

/// Computes the partition to which the client sends a key.
///
/// `key` points to the `len` bytes of the serialized key. NULL is a null key, and `len` is then
/// ignored. A non-NULL pointer with `len` 0 is an empty key. `partitions` is the topic's partition
/// count.
///
/// Returns COP_STATUS_OK and writes the partition to `*out`, or COP_UNASSIGNED if the key does not
/// determine one. On failure, leaves `*out` unchanged and returns:
/// - COP_STATUS_UNKNOWN_PARTITIONER if `partitioner` is NULL;
/// - COP_STATUS_NULL_POINTER if `out` is NULL;
/// - COP_STATUS_PARTITION_COUNT if `partitions` is less than 1;
/// - COP_STATUS_REFUSED if the client itself rejects such a key;
/// - COP_STATUS_KEY_NOT_HASHED for a tool that hashes something else, such as Maxwell.
#[must_use]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_partition(
    partitioner: Option<&Partitioner>,
    key: *const c_void,
    len: usize,
    partitions: i32,
    out: *mut i32,
) -> cop_status {
    // SAFETY: the C caller guarantees that `key` is NULL or points to `len` readable bytes, and
    // that `out` is NULL or writable. `out` is checked for NULL before it is written.
    unsafe {
        // The fast path: valid arguments, a non-empty key, and the hash rule of Java or Sarama.
        if let Some(partitioner) = partitioner
            && let Some(key) = borrow_bytes(key, len)
            && let Some(count) = PartitionCount::new(partitions.cast_unsigned())
            && !out.is_null()
            && let Some(partition) = partitioner.place_inline(key, count)
        {
            out.write(partition.cast_signed());
            return cop_status::Ok;
        }
        partition_slow_path(partitioner, key, len, partitions, out)
    }
}

/// Implements [`cop_partition`] for every partitioner and key, and reports invalid arguments.
///
/// The signature and the calling convention are those of [`cop_partition`], so that its call to
/// this function compiles to a jump.
///
/// # Safety
///
/// `key` must be NULL or point to `len` readable bytes, and `out` must be NULL or writable.
#[inline(never)]
unsafe extern "C" fn partition_slow_path(
    partitioner: Option<&Partitioner>,
    key: *const c_void,
    len: usize,
    partitions: i32,
    out: *mut i32,
) -> cop_status {
    let Some(partitioner) = partitioner else {
        return cop_status::UnknownPartitioner;
    };
    if out.is_null() {
        return cop_status::NullPointer;
    }
    let Some(partitions) = PartitionCount::new(partitions.cast_unsigned()) else {
        return cop_status::PartitionCount;
    };
    // SAFETY: the caller guarantees that `key` is NULL or points to `len` readable bytes.
    let partition = match partitioner.place(unsafe { borrow_bytes(key, len) }, partitions) {
        Placement::Partition(partition) => partition.cast_signed(),
        Placement::Unassigned => unassigned_value(),
        Placement::Refused if partitioner.hashes_other_input() => return cop_status::KeyNotHashed,
        Placement::Refused => return cop_status::Refused,
    };
    // SAFETY: `out` was checked for NULL, and the caller guarantees that it is writable.
    unsafe { out.write(partition) };
    cop_status::Ok
}

/// Returns [`COP_UNASSIGNED`].
///
/// If this were inlined, the constant would occupy a register that every call must save and
/// restore, which costs a tenth of the time for a short key.
#[cold]
#[inline(never)]
fn unassigned_value() -> i32 {
    COP_UNASSIGNED
}

/// Borrows a C byte buffer as a slice. Returns `None` if `data` is NULL.
///
/// # Safety
///
/// `data` must be NULL or point to `len` bytes that do not change while the result is used.
#[inline]
pub(crate) unsafe fn borrow_bytes<'a>(data: *const c_void, len: usize) -> Option<&'a [u8]> {
    if data.is_null() {
        return None;
    }
    // SAFETY: `data` was checked for NULL, and the caller guarantees `len` readable bytes. A C
    // object is never larger than `isize::MAX` bytes.
    Some(unsafe { core::slice::from_raw_parts(data.cast::<u8>(), len) })
}
