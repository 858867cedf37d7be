//! A fast path for the hash rules of the Java client and Sarama, which needs no module instance.
//!
//! For the host (Java or Go), borrowing an instance and looking up the rule in its tables takes
//! longer than hashing a short key. These two rules need neither tables nor a stack, so the host
//! can run them on a linear memory that contains only the key.

use std::slice;

use copartition::hash::{fnv1a, murmur2};
use copartition::{PartitionCount, Reduction, Rule};

use crate::partitioner::drop_in_from_handle;

// The ids that `shortcut` returns.
const NO_SHORTCUT: u32 = 0;
const MURMUR2: u32 = 1;
const FNV1A_ABS: u32 = 2;

/// The result that tells the host to call [`place`](crate::place) instead.
const FALL_BACK_TO_PLACE: i32 = -1;

/// Returns the id to pass to [`place_by_shortcut`] for a partitioner's handle, or 0 if the
/// partitioner has no fast path.
#[unsafe(no_mangle)]
pub extern "C" fn shortcut(handle: usize) -> u32 {
    match drop_in_from_handle(handle).partitioner().rule().map(Rule::name) {
        Some("murmur2") => MURMUR2,
        Some("fnv1a-abs") => FNV1A_ABS,
        _ => NO_SHORTCUT,
    }
}

/// Returns the partition of a key. For an empty key, an invalid partition count or an unknown
/// `shortcut`, returns -1, and the host must then call [`place`](crate::place).
///
/// This function must read only the key and must not write to memory, because the memory that it
/// runs on has no statics and no stack.
///
/// # Safety
///
/// `key` must be non-null and point to `length` readable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn place_by_shortcut(
    shortcut: u32,
    key: *const u8,
    length: usize,
    partitions: i64,
) -> i32 {
    let Some(count) = u32::try_from(partitions).ok().and_then(PartitionCount::new) else {
        return FALL_BACK_TO_PLACE;
    };
    // SAFETY: the host guarantees that `key` is non-null and points to `length` readable bytes.
    let key = unsafe { slice::from_raw_parts(key, length) };
    if key.is_empty() {
        return FALL_BACK_TO_PLACE;
    }
    match shortcut {
        MURMUR2 => place_by_murmur2(key, count),
        FNV1A_ABS => place_by_fnv1a_abs(key, count),
        _ => FALL_BACK_TO_PLACE,
    }
}

// Each rule has its own function, so that it is small enough for HotSpot to inline.

#[inline(never)]
fn place_by_murmur2(key: &[u8], count: PartitionCount) -> i32 {
    Reduction::Mask.partition(murmur2(key), count).cast_signed()
}

#[inline(never)]
fn place_by_fnv1a_abs(key: &[u8], count: PartitionCount) -> i32 {
    Reduction::Abs.partition(fnv1a(key), count).cast_signed()
}
