//! The batch functions, which partition, hash or count a whole column of keys in one call.
//!
//! A [`cop_keys`] describes the column. A call that fails must not write any output.

use core::mem::MaybeUninit;

use copartition::{EmptyKey, Keys, NullKey, PartitionCount, Partitioner, Placement};

use crate::status::check_hashes_key;
use crate::{cop_keys, cop_status};

/// Computes the partition of each key in a column. This is the batch form of cop_partition.
///
/// `partitions` is the topic's partition count. `out` is an array of `out_len` elements, at least
/// one per key. Extra elements are left unchanged. `out` must not overlap the keys, and may be NULL
/// if there are no keys.
///
/// ```c
/// const int32_t offsets[] = {0, 6, 12, 18};
/// cop_keys keys = cop_keys_offsets32("user-1user-2user-3", 18, offsets, 4);
/// int32_t partitions[3]; // With 6 partitions, the result is 2, 2, 5.
/// cop_status status = cop_partition_batch(cop_partitioner_find("java"), &keys, 6, partitions, 3);
/// ```
///
/// Returns COP_STATUS_OK and writes the partition of each key, or COP_UNASSIGNED for a key that
/// does not determine one. On failure, leaves `out` unchanged and returns:
/// - COP_STATUS_UNKNOWN_PARTITIONER if `partitioner` is NULL;
/// - COP_STATUS_NULL_POINTER if `keys`, `out` or a pointer that the column needs is NULL;
/// - COP_STATUS_PARTITION_COUNT if `partitions` is less than 1;
/// - COP_STATUS_OUTPUT_LENGTH if `out_len` is less than the number of keys, or `out` is misaligned;
/// - COP_STATUS_OFFSETS if an offset is out of bounds, or the validity bitmap is too short;
/// - COP_STATUS_REFUSED if the client itself rejects one of the keys;
/// - COP_STATUS_KEY_NOT_HASHED for a tool that hashes something else, such as Maxwell.
#[must_use]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_partition_batch(
    partitioner: Option<&Partitioner>,
    keys: Option<&cop_keys>,
    partitions: i32,
    out: *mut i32,
    out_len: usize,
) -> cop_status {
    let Some(partitioner) = partitioner else {
        return cop_status::UnknownPartitioner;
    };
    let Some(keys) = keys else {
        return cop_status::NullPointer;
    };
    let Some(count) = PartitionCount::new(partitions.cast_unsigned()) else {
        return cop_status::PartitionCount;
    };

    // SAFETY: the C caller guarantees that `out` is NULL or has `out_len` writable elements that do
    // not overlap the keys.
    let out = unsafe { borrow_output(out, out_len, keys.len()) };
    to_status(out.and_then(|out| {
        // SAFETY: the C caller guarantees that the column's pointers are valid for their lengths
        // and that the data does not change during this call.
        unsafe { check_no_key_is_refused(partitioner, keys, count) }?;
        // SAFETY: the C caller guarantees that the column's pointers are valid for their lengths
        // and that the data does not change during this call.
        unsafe {
            keys.for_each_block(|first_row, block| {
                let out = zero_block(out, first_row, block.len());
                Ok(partitioner.place_batch(block, count, out)?)
            })
        }
    }))
}

/// Hashes each key in a column with the partitioner's 32-bit hash function. This is the batch form
/// of cop_hash.
///
/// `out` is an array of `out_len` elements, at least one per key. Extra elements are left
/// unchanged. `out` must not overlap the keys, and may be NULL if there are no keys.
///
/// Returns COP_STATUS_OK and writes the unsigned hash of each key, or 0 for a null key. On failure,
/// leaves `out` unchanged and returns COP_STATUS_NO_HASH (see cop_hash) or one of the statuses of
/// cop_partition_batch.
#[must_use]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_hash_batch(
    partitioner: Option<&Partitioner>,
    keys: Option<&cop_keys>,
    out: *mut u32,
    out_len: usize,
) -> cop_status {
    let Some(partitioner) = partitioner else {
        return cop_status::UnknownPartitioner;
    };
    let Some(keys) = keys else {
        return cop_status::NullPointer;
    };

    // SAFETY: the C caller guarantees that `out` is NULL or has `out_len` writable elements that do
    // not overlap the keys.
    let out = unsafe { borrow_output(out, out_len, keys.len()) };
    to_status(out.and_then(|out| {
        check_hashes_key(partitioner)?;
        // An empty batch reports `NoHash` before any output is written, even without a block.
        partitioner.hash_batch(&Keys::slices(&[]), &mut [])?;
        // SAFETY: the C caller guarantees that the column's pointers are valid for their lengths
        // and that the data does not change during this call.
        unsafe {
            keys.for_each_block(|first_row, block| {
                let out = zero_block(out, first_row, block.len());
                Ok(partitioner.hash_batch(block, out)?)
            })
        }
    }))
}

/// Counts how many keys of a column go to each partition, without storing a result for each key.
///
/// `partitions` is the topic's partition count. `counts` is an array of `counts_len` elements, at
/// least one per partition. Extra elements are left unchanged. The keys, `counts` and `unassigned`
/// must not overlap.
///
/// Returns COP_STATUS_OK, adds the number of keys on partition `p` to `counts[p]`, and adds the
/// number of keys that do not determine a partition to `*unassigned`. Set the counters to 0 first,
/// and then call this function for any number of columns. On failure, leaves all counters unchanged
/// and returns:
/// - COP_STATUS_OUTPUT_LENGTH if `counts_len` is less than `partitions`;
/// - COP_STATUS_NULL_POINTER if `counts` or `unassigned` is NULL;
/// - one of the statuses of cop_partition_batch in the other cases.
#[must_use]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_count_batch(
    partitioner: Option<&Partitioner>,
    keys: Option<&cop_keys>,
    partitions: i32,
    counts: *mut u64,
    counts_len: usize,
    unassigned: *mut u64,
) -> cop_status {
    let Some(partitioner) = partitioner else {
        return cop_status::UnknownPartitioner;
    };
    let Some(keys) = keys else {
        return cop_status::NullPointer;
    };
    let Some(count) = PartitionCount::new(partitions.cast_unsigned()) else {
        return cop_status::PartitionCount;
    };
    // SAFETY: the C caller guarantees that `unassigned` is NULL or an initialized, writable counter
    // that overlaps no other argument.
    let Some(unassigned) = (unsafe { unassigned.as_mut() }) else {
        return cop_status::NullPointer;
    };

    // SAFETY: the C caller guarantees that `counts` is NULL or has `counts_len` writable elements
    // that overlap no other argument.
    let counts = unsafe { borrow_output(counts, counts_len, count.get() as usize) };
    to_status(counts.and_then(|counts| {
        // SAFETY: the C caller guarantees that it has set the counters, which this call adds to.
        let counts = unsafe { assume_init(counts) };
        // SAFETY: the C caller guarantees that the column's pointers are valid for their lengths
        // and that the data does not change during this call.
        unsafe { check_no_key_is_refused(partitioner, keys, count) }?;
        // SAFETY: the C caller guarantees that the column's pointers are valid for their lengths
        // and that the data does not change during this call.
        unsafe {
            keys.for_each_block(|_first_row, block| {
                *unassigned += partitioner.count_batch(block, count, counts)?;
                Ok(())
            })
        }
    }))
}

/// Fails with `Refused` if the partitioner rejects any key in the column.
///
/// The core checks one block of keys at a time, so it would find such a key only after the results
/// of earlier blocks have been written.
///
/// # Safety
///
/// `keys` must meet the requirements of [`cop_keys::for_each_block`].
unsafe fn check_no_key_is_refused(
    partitioner: &Partitioner,
    keys: &cop_keys,
    count: PartitionCount,
) -> Result<(), cop_status> {
    check_hashes_key(partitioner)?;
    if partitioner.null_key() != NullKey::Refused && partitioner.empty_key() != EmptyKey::Refused {
        return Ok(());
    }

    let check_block = |_first_row, block: &Keys<'_>| {
        let is_refused =
            |row| partitioner.place(block.get(row).as_deref(), count) == Placement::Refused;
        if (0..block.len()).any(is_refused) { Err(cop_status::Refused) } else { Ok(()) }
    };
    // SAFETY: the caller guarantees that the column's pointers are valid and its data is unchanged.
    unsafe { keys.for_each_block(check_block) }
}

/// Borrows the first `required_len` elements of a C output array that has `len` elements. They may
/// be uninitialized.
///
/// # Errors
///
/// `NullPointer` if `start` is NULL and `required_len` is not 0. `OutputLength` if the array is too
/// short or misaligned, or if the slice would exceed `isize::MAX` bytes.
///
/// # Safety
///
/// `start` must be NULL or point to `len` writable elements that nothing else accesses while the
/// result is used.
unsafe fn borrow_output<'a, T>(
    start: *mut T,
    len: usize,
    required_len: usize,
) -> Result<&'a mut [MaybeUninit<T>], cop_status> {
    if start.is_null() {
        return if required_len == 0 { Ok(&mut []) } else { Err(cop_status::NullPointer) };
    }
    let size = required_len.checked_mul(size_of::<T>()).and_then(|size| isize::try_from(size).ok());
    if len < required_len || size.is_none() || !start.is_aligned() {
        return Err(cop_status::OutputLength);
    }
    // SAFETY: the checks above show that `start` is non-NULL and aligned, and that the slice is at
    // most `isize::MAX` bytes. The caller guarantees exclusive access to `len` elements, which is
    // at least `required_len`.
    Ok(unsafe { core::slice::from_raw_parts_mut(start.cast(), required_len) })
}

/// Sets `len` elements of `out` to zero, starting at `first_row`, and returns them as the
/// initialized slice that the core needs. Call it only after every check that can fail.
fn zero_block<T: Copy + Default>(
    out: &mut [MaybeUninit<T>],
    first_row: usize,
    len: usize,
) -> &mut [T] {
    let block =
        out.get_mut(first_row..first_row + len).expect("the output has one element per key");
    block.fill(MaybeUninit::new(T::default()));
    // SAFETY: every element must be initialized, and `fill` has just written all of them.
    unsafe { assume_init(block) }
}

/// Converts a slice of `MaybeUninit<T>` to a slice of `T`.
///
/// # Safety
///
/// Every element must be initialized.
unsafe fn assume_init<T>(slice: &mut [MaybeUninit<T>]) -> &mut [T] {
    // SAFETY: `MaybeUninit<T>` has the layout of `T`, and the caller guarantees valid values.
    unsafe { core::slice::from_raw_parts_mut(slice.as_mut_ptr().cast(), slice.len()) }
}

/// Converts the result of a batch operation to the status that C gets.
fn to_status(result: Result<(), cop_status>) -> cop_status {
    match result {
        Ok(()) => cop_status::Ok,
        Err(status) => status,
    }
}
