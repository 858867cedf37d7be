//! What a producer calls: it finds a partitioner once, and then the partition of each key.

use core::ffi::{c_char, c_void};

use copartition::{PartitionCount, Partitioner, Placement};

use crate::c_string::borrow_str;
use crate::status::cop_status;

/// What cop_partition writes if the key does not decide the partition: the client or its caller
/// chooses one when the record is sent. It is never a valid partition.
pub const COP_UNASSIGNED: i32 = -1;

/// Finds a partitioner by the name of a client, a setting or a rule.
///
/// `name` is `client[@version][:setting]` in the client's own words ("java", "librdkafka:murmur2",
/// "kafkajs@1.16.0"), or another name of the partitioner ("murmur2_random"). Without a version it
/// is the current one, and without a setting the client's default. An ending as in "java+before=:"
/// places only that part of each key.
///
/// Returns NULL when there is no such name, and when `name` is NULL or not UTF-8. Functions that get
/// this NULL return COP_STATUS_UNKNOWN_PARTITIONER.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_partitioner_find(name: *const c_char) -> Option<&'static Partitioner> {
    // SAFETY: the caller passes NULL or NUL-terminated text.
    unsafe { borrow_str(name) }.and_then(Partitioner::find)
}

/// Finds the partition to which the client sends a key. For "java" it is
/// `(murmur2(key) & 0x7fffffff) % partitions`.
///
/// `key` is the serialized key of `len` bytes. NULL is a null key; `len` is then ignored. A pointer
/// with `len` 0 is an empty key, which is a key. `partitions` is the topic's partition count.
///
/// Returns COP_STATUS_OK and writes the partition to `*out`, or COP_UNASSIGNED when the key does not
/// decide it. Otherwise `*out` stays as it was: COP_STATUS_UNKNOWN_PARTITIONER when `partitioner` is
/// NULL, COP_STATUS_NULL_POINTER when `out` is, COP_STATUS_PARTITION_COUNT, or COP_STATUS_REFUSED
/// when the client itself refuses such a key.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_partition(
    partitioner: Option<&Partitioner>,
    key: *const c_void,
    len: usize,
    partitions: i32,
    out: *mut i32,
) -> cop_status {
    // SAFETY: the caller passes NULL or `len` readable bytes, and NULL or a writable int32_t.
    unsafe {
        if let Some(partitioner) = partitioner
            && let Some(key) = borrow_bytes(key, len)
            && let Some(n) = PartitionCount::new(partitions.cast_unsigned())
            && !out.is_null()
            && let Some(partition) = partitioner.place_inline(key, n)
        {
            out.write(partition.cast_signed());
            return cop_status::Ok;
        }
        partition_slow_path(partitioner, key, len, partitions, out)
    }
}

/// It has the signature of [`cop_partition`], so that the call from there is a jump.
///
/// # Safety
///
/// `key` is NULL or points to `len` readable bytes, and `out` is NULL or writable.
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
    // SAFETY: the caller passes NULL or `len` readable bytes.
    let partition = match partitioner.place(unsafe { borrow_bytes(key, len) }, partitions) {
        Placement::Partition(partition) => partition.cast_signed(),
        Placement::Unassigned => unassigned_value(),
        Placement::Refused => return cop_status::Refused,
    };
    // SAFETY: `out` is not NULL, and the caller passes a writable int32_t.
    unsafe { out.write(partition) };
    cop_status::Ok
}

/// Not inlined: as a constant it would use a register that every call saves and restores, which is
/// a tenth of the time for a short key.
#[cold]
#[inline(never)]
fn unassigned_value() -> i32 {
    COP_UNASSIGNED
}

/// Borrows C's bytes for the length of one call; `None` for NULL.
///
/// # Safety
///
/// `data` is NULL or points to `len` bytes that nothing writes to during the call.
#[inline]
pub(crate) unsafe fn borrow_bytes<'a>(data: *const c_void, len: usize) -> Option<&'a [u8]> {
    if data.is_null() {
        return None;
    }
    // SAFETY: `data` is not NULL, and the caller guarantees `len` bytes; an object in C is never
    // larger than isize::MAX.
    Some(unsafe { core::slice::from_raw_parts(data.cast::<u8>(), len) })
}
