//! Maps a consumer group to its partition of `__consumer_offsets`, for C.

use core::ffi::c_char;

use copartition::{PartitionCount, group_partition};

use crate::c_string::borrow_str;
use crate::cop_status;

/// Computes the partition of __consumer_offsets that stores a consumer group's data.
///
/// `group` is the group id. `partitions` is the partition count of __consumer_offsets, which is 50
/// unless the brokers are configured otherwise. The same formula gives the partition of a
/// transactional id in __transaction_state. The formula is Apache Kafka's, and other brokers may
/// use a different one.
///
/// Returns COP_STATUS_OK and writes the partition to `*out`. On failure, leaves `*out` unchanged
/// and returns:
/// - COP_STATUS_NULL_POINTER if `group` or `out` is NULL;
/// - COP_STATUS_PARTITION_COUNT if `partitions` is less than 1;
/// - COP_STATUS_REFUSED if `group` is not valid UTF-8, because it is not known how a broker decodes
///   such an id.
#[must_use]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_group_partition(
    group: *const c_char,
    partitions: i32,
    out: *mut i32,
) -> cop_status {
    if group.is_null() || out.is_null() {
        return cop_status::NullPointer;
    }
    let Some(partitions) = PartitionCount::new(partitions.cast_unsigned()) else {
        return cop_status::PartitionCount;
    };
    // SAFETY: the C caller guarantees that `group` is a NUL-terminated string.
    let Some(group) = (unsafe { borrow_str(group) }) else {
        return cop_status::Refused;
    };
    // SAFETY: `out` was checked for NULL, and the C caller guarantees that it is writable.
    unsafe { out.write(group_partition(group, partitions).cast_signed()) };
    cop_status::Ok
}
