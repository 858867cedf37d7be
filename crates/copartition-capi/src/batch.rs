//! Many keys in one call.

use copartition::{EmptyKey, Keys, NullKey, PartitionCount, Partitioner, Placement};

use crate::{cop_keys, cop_status};

/// Finds the partition of each key of a column, like cop_partition.
///
/// `partitions` is the topic's partition count. `out` has room for `out_len` partitions, at least
/// one per key; further elements stay as they are. It may be NULL if there are no keys, and must
/// not overlap them.
///
/// ```c
/// const int32_t offsets[] = {0, 6, 12, 18};
/// cop_keys keys = cop_keys_offsets32("user-1user-2user-3", 18, offsets, 4);
/// int32_t partitions[3]; // of 6: 2, 2, 5
/// cop_status status = cop_partition_batch(cop_partitioner_find("java"), &keys, 6, partitions, 3);
/// ```
///
/// Returns COP_STATUS_OK and writes the partition of each key, or COP_UNASSIGNED where the key does
/// not decide it. Otherwise `out` stays as it was: COP_STATUS_UNKNOWN_PARTITIONER when `partitioner`
/// is NULL; COP_STATUS_NULL_POINTER when `keys`, `out` or a pointer that the column needs is;
/// COP_STATUS_PARTITION_COUNT; COP_STATUS_OUTPUT_LENGTH when `out_len` is less than the keys, or
/// `out` is not aligned; COP_STATUS_OFFSETS if an offset is outside the bytes, or the bitmap is too
/// short; COP_STATUS_REFUSED when the client itself refuses one of the keys.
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
    let Some(n) = PartitionCount::new(partitions.cast_unsigned()) else {
        return cop_status::PartitionCount;
    };
    // SAFETY: the caller passes NULL or `out_len` writable int32_t.
    let out = unsafe { borrow_output(out, out_len, keys.len()) };
    to_status(out.and_then(|out| {
        // SAFETY: the caller passes a valid column.
        unsafe { check_no_key_is_refused(partitioner, keys, n) }?;
        // SAFETY: as above.
        unsafe {
            keys.for_each_block(|row, keys| {
                let out = out.get_mut(row..).unwrap_or_default();
                Ok(partitioner.place_batch(keys, n, out)?)
            })
        }
    }))
}

/// Hashes each key of a column with the partitioner's own 32-bit hash, like cop_hash.
///
/// `out` has room for `out_len` hashes, at least one per key; further elements stay as they are. It
/// may be NULL if there are no keys, and must not overlap them.
///
/// Returns COP_STATUS_OK and writes the hash of each key, unsigned, and 0 for null keys. Otherwise
/// `out` stays as it was: COP_STATUS_NO_HASH as for cop_hash, or a status of cop_partition_batch.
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
    // SAFETY: the caller passes NULL or `out_len` writable uint32_t.
    let out = unsafe { borrow_output(out, out_len, keys.len()) };
    to_status(out.and_then(|out| {
        partitioner.hash_batch(&Keys::slices(&[]), &mut [])?;
        // SAFETY: the caller passes a valid column.
        unsafe {
            keys.for_each_block(|row, keys| {
                let out = out.get_mut(row..).unwrap_or_default();
                Ok(partitioner.hash_batch(keys, out)?)
            })
        }
    }))
}

/// Counts the keys of a column on each partition, without an output per key.
///
/// `partitions` is the topic's partition count. `counts` has `counts_len` elements, at least one
/// per partition; further ones stay as they are. The keys, the counts and `unassigned` must not overlap.
///
/// Returns COP_STATUS_OK, adds the number of keys on partition `p` to `counts[p]`, and the number
/// of keys that do not decide their partition to `*unassigned`; so set all to 0 before the first
/// column, and call this for as many columns as you like. Otherwise all of them stay as they were:
/// COP_STATUS_OUTPUT_LENGTH when `counts_len` is less than `partitions`; COP_STATUS_NULL_POINTER,
/// also if `counts` or `unassigned` is NULL; and the others as for cop_partition_batch.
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
    let Some(n) = PartitionCount::new(partitions.cast_unsigned()) else {
        return cop_status::PartitionCount;
    };
    // SAFETY: the caller passes NULL or a writable uint64_t.
    let Some(unassigned) = (unsafe { unassigned.as_mut() }) else {
        return cop_status::NullPointer;
    };
    // SAFETY: the caller passes NULL or `counts_len` writable uint64_t.
    let counts = unsafe { borrow_output(counts, counts_len, n.get() as usize) };
    to_status(counts.and_then(|counts| {
        // SAFETY: the caller passes a valid column.
        unsafe { check_no_key_is_refused(partitioner, keys, n) }?;
        // SAFETY: as above.
        unsafe {
            keys.for_each_block(|_, keys| {
                *unassigned += partitioner.count_batch(keys, n, counts)?;
                Ok(())
            })
        }
    }))
}

/// Fails if the client refuses one of the keys. The core only checks one block at a time, when the
/// results before it are written already.
///
/// # Safety
///
/// As [`cop_keys::for_each_block`].
unsafe fn check_no_key_is_refused(
    by: &Partitioner,
    keys: &cop_keys,
    n: PartitionCount,
) -> Result<(), cop_status> {
    if by.null_key() != NullKey::Refused && by.empty_key() != EmptyKey::Refused {
        return Ok(());
    }
    // SAFETY: the caller guarantees it.
    unsafe {
        keys.for_each_block(|_, keys| {
            let refuses = |row| by.place(keys.get(row).as_deref(), n) == Placement::Refused;
            if (0..keys.len()).any(refuses) { Err(cop_status::Refused) } else { Ok(()) }
        })
    }
}

/// Borrows the first `wanted` of the caller's `len` results for the length of one call.
///
/// # Safety
///
/// `start` is NULL or points to `len` writable elements that nothing else uses during the call.
unsafe fn borrow_output<'a, T>(
    start: *mut T,
    len: usize,
    wanted: usize,
) -> Result<&'a mut [T], cop_status> {
    if start.is_null() {
        return if wanted == 0 { Ok(&mut []) } else { Err(cop_status::NullPointer) };
    }
    let size = wanted.checked_mul(size_of::<T>()).and_then(|size| isize::try_from(size).ok());
    if len < wanted || size.is_none() || !start.is_aligned() {
        return Err(cop_status::OutputLength);
    }
    // SAFETY: `start` is neither NULL nor unaligned, `wanted` is not too large, and the caller guarantees `len`
    // elements.
    Ok(unsafe { core::slice::from_raw_parts_mut(start, wanted) })
}

fn to_status(done: Result<(), cop_status>) -> cop_status {
    done.err().unwrap_or(cop_status::Ok)
}
