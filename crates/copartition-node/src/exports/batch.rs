//! The native side of the `Partitioner` methods `partitionBatch`, `hashBatch` and `countBatch`,
//! which take a whole [column of keys](crate::columns::key_column).
//!
//! `node/runtime/batch.cjs` is the only caller. It passes three JavaScript functions to each call:
//!
//! - `to_array` and `pack` help to read the column, as [`JsHelpers`] describes.
//! - `allocate(length)` returns a new typed array for the result. JavaScript throws an exception if
//!   memory runs out, whereas an allocation through Node-API would abort the process.

use copartition::{Keys, PartitionCount, Partitioner};
use napi::sys;
use napi_derive::napi;

use crate::columns::key_column::{JsHelpers, KeyColumn};
use crate::convert::argument::argument_types;
use crate::convert::error::{CallError, throw_on_error};
use crate::convert::handle;
use crate::convert::typed_array::Element;
use crate::convert::value::Value;

argument_types! {
    /// The partitioner and the partition count of a JavaScript `Partitioner`.
    Handle((&'static Partitioner, PartitionCount)) = handle::decode_with_count;
}

/// Returns the partition of each key, or -1 where the key does not decide the partition.
#[napi(catch_unwind, ts_return_type = "Int32Array")]
fn place_batch<'env>(
    to_array: Value<'env>,
    pack: Value<'env>,
    allocate: Value<'env>,
    keys: Value<'env>,
    options: Value<'env>,
    handle: Handle,
) -> napi::Result<Value<'env>> {
    let (partitioner, count) = handle.0;
    throw_on_error(keys.env, || {
        let column = KeyColumn::read(partitioner, JsHelpers { to_array, pack }, keys, options)?;
        let partitions = allocate.call(column.len()? as f64)?;

        // SAFETY: `for_each_batch` requires that the closure runs no JavaScript and keeps no
        // `Value`, and it does neither. `borrow_output` requires exclusive access: the output array
        // is new, so it does not overlap the keys, and each borrow ends before the next begins.
        unsafe {
            column.for_each_batch(&mut |first_row, keys| {
                let output = borrow_output::<i32>(partitions, first_row)?;
                let result = partitioner.place_batch(keys, count, output);
                // `behind` makes the key's index in the error relative to the whole column.
                Ok(result.map_err(|error| error.behind(first_row))?)
            })?;
        }
        Ok(partitions)
    })
}

/// The result of `hashBatch`.
#[napi(object, object_from_js = false)]
struct Hashes<'env> {
    /// The hash of each key, or 0 for a null key.
    #[napi(ts_type = "Uint32Array")]
    pub hashes: Value<'env>,
    /// 1 for each null key, and 0 for all others.
    #[napi(ts_type = "Uint8Array")]
    pub is_null: Option<Value<'env>>,
}

/// Returns the hash of each key. Unless `allocateFlags` is undefined, it allocates a `Uint8Array`
/// in which the null keys are marked.
#[napi(catch_unwind)]
fn hash_batch<'env>(
    to_array: Value<'env>,
    pack: Value<'env>,
    allocate: Value<'env>,
    allocate_flags: Value<'env>,
    keys: Value<'env>,
    options: Value<'env>,
    handle: Handle,
) -> napi::Result<Hashes<'env>> {
    let (partitioner, _) = handle.0;
    throw_on_error(keys.env, || {
        // A partitioner without a hash function must fail even if the column is empty.
        partitioner.hash_batch(&Keys::slices(&[]), &mut [])?;

        let column = KeyColumn::read(partitioner, JsHelpers { to_array, pack }, keys, options)?;
        let len = column.len()? as f64;
        let hashes = allocate.call(len)?;
        let is_null = allocate_flags.as_defined()?.map(|flags| flags.call(len)).transpose()?;

        // SAFETY: `for_each_batch` requires that the closure runs no JavaScript and keeps no
        // `Value`, and it does neither. `borrow_output` requires exclusive access: the output arrays
        // are new, so they do not overlap the keys, and each borrow ends before the next begins.
        unsafe {
            column.for_each_batch(&mut |first_row, keys| {
                partitioner.hash_batch(keys, borrow_output::<u32>(hashes, first_row)?)?;
                if let Some(is_null) = is_null {
                    let flags = borrow_output::<u8>(is_null, first_row)?;
                    for (row, flag) in flags.iter_mut().take(keys.len()).enumerate() {
                        *flag = keys.get(row).is_none().into();
                    }
                }
                Ok(())
            })?;
        }
        Ok(Hashes { hashes, is_null })
    })
}

/// The result of `countBatch`.
#[napi(object, object_from_js = false)]
struct Counts<'env> {
    /// The number of keys on each partition.
    #[napi(ts_type = "Float64Array")]
    pub counts: Value<'env>,
    /// The number of keys that do not decide their partition.
    pub unassigned: f64,
}

/// Counts how many of the keys go to each partition.
#[napi(catch_unwind)]
fn count_batch<'env>(
    to_array: Value<'env>,
    pack: Value<'env>,
    allocate: Value<'env>,
    keys: Value<'env>,
    options: Value<'env>,
    handle: Handle,
) -> napi::Result<Counts<'env>> {
    let (partitioner, partition_count) = handle.0;
    throw_on_error(keys.env, || {
        let column = KeyColumn::read(partitioner, JsHelpers { to_array, pack }, keys, options)?;
        partition_count.require_countable()?;
        let counts = allocate.call(partition_count.get())?;

        let mut unassigned = 0;
        // SAFETY: `for_each_batch` requires that the closure runs no JavaScript and keeps no
        // `Value`, and it does neither. `borrow_output` requires exclusive access: the output array
        // is new, so it does not overlap the keys, and each borrow ends before the next begins.
        unsafe {
            column.for_each_batch(&mut |first_row, keys| {
                let output = borrow_output::<u64>(counts, 0)?;
                let result = partitioner.count_batch(keys, partition_count, output);
                // `behind` makes the key's index in the error relative to the whole column.
                unassigned += result.map_err(|error| error.behind(first_row))?;
                Ok(())
            })?;
        }

        // SAFETY: the borrow must be exclusive, and no JavaScript may run during it. The borrows
        // above have ended, and the conversion runs no JavaScript.
        convert_counts_to_f64(unsafe { borrow_output::<u64>(counts, 0) }?);
        Ok(Counts { counts, unassigned: unassigned as f64 })
    })
}

/// Replaces each integer with the bits of the equal double. The core counts in integers, but does
/// so in the memory of a `Float64Array`.
fn convert_counts_to_f64(counts: &mut [u64]) {
    for count in counts {
        *count = (*count as f64).to_bits();
    }
}

/// Mutably borrows the elements from index `start` on of an array that `allocate` returned.
///
/// # Safety
///
/// Until the last use of the result, no JavaScript may run, and nothing else may borrow the array's
/// memory.
unsafe fn borrow_output<'env, T: Element>(
    output: Value<'env>,
    start: usize,
) -> Result<&'env mut [T], CallError> {
    // SAFETY: the borrow must be exclusive, and no JavaScript may run during it, which the caller
    // guarantees.
    let elements = unsafe { output.borrow_output::<T>() }?;
    elements.get_mut(start..).ok_or(CallError::NodeApi(sys::Status::napi_invalid_arg))
}
