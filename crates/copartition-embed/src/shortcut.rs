//! Places keys by the rules of Java and Sarama, without an instance.
//!
//! Borrowing an instance and finding the rule in its tables take longer than hashing a short key.
//! These two rules need no table and no stack, so the host can call them with a memory that only
//! has the key.

use std::slice;

use copartition::hash::{fnv1a, murmur2};
use copartition::{PartitionCount, Reduction, Rule};

use crate::partitioner::drop_in_from_handle;

const NO_SHORTCUT: u32 = 0;
const MURMUR2: u32 = 1;
const FNV1A_ABS: u32 = 2;

/// The result for a call that only [`place`](crate::place) can answer.
const FALL_BACK_TO_PLACE: i32 = -1;

/// Returns the partitioner's number for [`place_by_shortcut`], or 0 if it has none.
#[unsafe(no_mangle)]
pub extern "C" fn shortcut(handle: usize) -> u32 {
    match drop_in_from_handle(handle).partitioner().rule().map(Rule::name) {
        Some("murmur2") => MURMUR2,
        Some("fnv1a-abs") => FNV1A_ABS,
        _ => NO_SHORTCUT,
    }
}

/// Returns the partition of a key. For an empty key or an invalid count it returns -1, and the host
/// calls [`place`](crate::place).
///
/// It must only read the key, and write nothing: the memory that it gets has no statics and no stack.
///
/// # Safety
///
/// `key` is not null, and points to `length` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn place_by_shortcut(
    shortcut: u32,
    key: *const u8,
    length: usize,
    partitions: i64,
) -> i32 {
    let Some(n) = u32::try_from(partitions).ok().and_then(PartitionCount::new) else {
        return FALL_BACK_TO_PLACE;
    };
    // SAFETY: the caller guarantees the address and the length.
    let key = unsafe { slice::from_raw_parts(key, length) };
    match shortcut {
        _ if key.is_empty() => FALL_BACK_TO_PLACE,
        MURMUR2 => place_by_murmur2(key, n),
        FNV1A_ABS => place_by_fnv1a_abs(key, n),
        _ => FALL_BACK_TO_PLACE,
    }
}

// Each rule has a function of its own, so that it is short enough for HotSpot to inline.

#[inline(never)]
fn place_by_murmur2(key: &[u8], n: PartitionCount) -> i32 {
    Reduction::Mask.partition(murmur2(key), n).cast_signed()
}

#[inline(never)]
fn place_by_fnv1a_abs(key: &[u8], n: PartitionCount) -> i32 {
    Reduction::Abs.partition(fnv1a(key), n).cast_signed()
}
