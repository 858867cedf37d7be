//! The functions that `node/index.cjs` calls with a whole column of keys.
//!
//! Each takes three JavaScript functions. `list` converts an iterable to an array. `pack` converts
//! a part of an array to a packed column, if it can. `lend` allocates the typed array for the
//! result: JavaScript throws if memory runs out, where Node-API would end the process.
//! `index.cjs` is the only caller, and its `lend` always returns a new array.

use copartition::{Keys, PartitionCount, Partitioner};
use napi::sys;
use napi_derive::napi;

use crate::columns::key_column::KeyColumn;
use crate::convert::argument::arguments;
use crate::convert::error::{CallError, throw_on_error};
use crate::convert::handle;
use crate::convert::typed_array::Element;
use crate::convert::value::Value;

arguments! {
    Handle((&'static Partitioner, PartitionCount)) = handle::decode_with_count;
}

#[napi(catch_unwind, ts_return_type = "Int32Array")]
fn place_batch<'env>(
    list: Value<'env>,
    pack: Value<'env>,
    lend: Value<'env>,
    keys: Value<'env>,
    options: Value<'env>,
    handle: Handle,
) -> napi::Result<Value<'env>> {
    let (by, n) = handle.0;
    throw_on_error(keys.env, || {
        let column = KeyColumn::read([list, pack], keys, options)?;
        let partitions = lend.call(column.len()? as f64)?;
        // SAFETY: the closure runs no JavaScript and keeps no value. The output array is new, so it
        // does not overlap the keys, and each slice of it ends before the next one is made.
        unsafe {
            column.each(&mut |start, keys| {
                let out = output_slice::<i32>(partitions, start)?;
                Ok(by.place_batch(keys, n, out).map_err(|error| error.behind(start))?)
            })?;
        }
        Ok(partitions)
    })
}

#[napi(catch_unwind, ts_return_type = "Uint32Array")]
fn hash_batch<'env>(
    list: Value<'env>,
    pack: Value<'env>,
    lend: Value<'env>,
    keys: Value<'env>,
    options: Value<'env>,
    handle: Handle,
) -> napi::Result<Value<'env>> {
    let (by, _) = handle.0;
    throw_on_error(keys.env, || {
        // A partitioner without a hash must fail even if the column is empty.
        by.hash_batch(&Keys::slices(&[]), &mut [])?;
        let column = KeyColumn::read([list, pack], keys, options)?;
        let hashes = lend.call(column.len()? as f64)?;
        // SAFETY: the closure runs no JavaScript and keeps no value. The output array is new, so it
        // does not overlap the keys, and each slice of it ends before the next one is made.
        unsafe {
            column.each(&mut |start, keys| {
                Ok(by.hash_batch(keys, output_slice::<u32>(hashes, start)?)?)
            })?;
        }
        Ok(hashes)
    })
}

#[napi(object, object_from_js = false)]
struct Counts<'env> {
    #[napi(ts_type = "Float64Array")]
    pub counts: Value<'env>,
    pub unassigned: f64,
}

#[napi(catch_unwind)]
fn count_batch<'env>(
    list: Value<'env>,
    pack: Value<'env>,
    lend: Value<'env>,
    keys: Value<'env>,
    options: Value<'env>,
    handle: Handle,
) -> napi::Result<Counts<'env>> {
    let (by, n) = handle.0;
    throw_on_error(keys.env, || {
        let column = KeyColumn::read([list, pack], keys, options)?;
        let counts = lend.call(n.get())?;
        let mut unassigned = 0;
        // SAFETY: the closure runs no JavaScript and keeps no value. The output array is new, so it
        // does not overlap the keys, and each slice of it ends before the next one is made.
        unsafe {
            column.each(&mut |start, keys| {
                let counted = by.count_batch(keys, n, output_slice::<u64>(counts, 0)?);
                unassigned += counted.map_err(|error| error.behind(start))?;
                Ok(())
            })?;
        }

        // SAFETY: the earlier slices have ended, and the loop runs no JavaScript.
        let totals = unsafe { output_slice::<u64>(counts, 0) }?;
        // The core has counted in integers, inside the Float64Array, so they are converted in
        // place. Zero has the same bits in both types, and skipping it leaves unused memory
        // unwritten.
        for count in totals.iter_mut().filter(|count| **count != 0) {
            *count = (*count as f64).to_bits();
        }
        Ok(Counts { counts, unassigned: unassigned as f64 })
    })
}

/// Returns the elements of the array from `lend`, from index `start` on.
///
/// # Safety
///
/// Until the last use of the result, no JavaScript may run, and nothing else may borrow the array's
/// memory.
unsafe fn output_slice<'env, T: Element>(
    lent: Value<'env>,
    start: usize,
) -> Result<&'env mut [T], CallError> {
    let elements = match lent.as_typed_array()? {
        // SAFETY: the array was just looked up, and the caller guarantees exclusive access.
        Some(array) => unsafe { array.borrow_mut::<T>() }?,
        None => None,
    };
    elements
        .and_then(|elements| elements.get_mut(start..))
        .ok_or(CallError::Node(sys::Status::napi_invalid_arg))
}
