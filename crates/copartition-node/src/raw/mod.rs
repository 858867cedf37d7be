//! The functions that are called for every record. They are plain Node-API callbacks, since a call
//! through `#[napi]` costs more than the hash: for a Buffer of 16 bytes it took 142 ns in place of
//! 93, and 387 ns as a method of a class (Node.js 20, interleaved medians). The bar is 1.3 times the
//! time of the same function in C.
//!
//! Their TypeScript types are in `header.d.ts`.

mod drop_in;

use std::ptr;

use copartition::hash;
use napi::Callback;
use napi::bindgen_prelude::{Env, JsObjectValue, Null, Object, sys};

use crate::convert::error::{CallError, throw_on_error};
use crate::convert::text::KeyBuffer;
use crate::convert::value::Value;
use crate::convert::{handle, key, partition_count};

/// `partition(key, partitions, partitioner)`, with the partitioner's row in place of its name.
#[inline]
fn partition([key, partitions, row]: [Value<'_>; 3]) -> Result<Option<u32>, CallError> {
    let (n, partitioner) = (partition_count::read(partitions)?, handle::decode_without_count(row)?);
    let mut buffer = KeyBuffer::new();
    // SAFETY: only the core uses the key, and it runs no JavaScript.
    let key = unsafe { key::read_optional(key, &mut buffer) }?;
    Ok(partitioner.partition(key, n)?)
}

/// `Partitioner#partition`.
#[inline]
fn place([key, handle]: [Value<'_>; 2]) -> Result<Option<u32>, CallError> {
    let (partitioner, n) = handle::decode_with_count(handle)?;
    let mut buffer = KeyBuffer::new();
    // SAFETY: only the core uses the key, and it runs no JavaScript.
    let key = unsafe { key::read_optional(key, &mut buffer) }?;
    Ok(partitioner.partition(key, n)?)
}

/// `Partitioner#hash`.
fn hash([key, handle]: [Value<'_>; 2]) -> Result<u32, CallError> {
    let (partitioner, _) = handle::decode_with_count(handle)?;
    let mut buffer = KeyBuffer::new();
    // SAFETY: only the core uses the key, and it runs no JavaScript.
    let key = unsafe { key::read_required(key, &mut buffer) }?;
    Ok(partitioner.hash(key)?)
}

/// `murmur2(key)` and the other hash functions.
fn hash_with([key]: [Value<'_>; 1], hash: fn(&[u8]) -> u32) -> Result<u32, CallError> {
    let mut buffer = KeyBuffer::new();
    // SAFETY: only `hash` uses the key, and it gets no environment in which to run JavaScript.
    let key = unsafe { key::read_required(key, &mut buffer) }?;
    Ok(hash(key))
}

/// Makes the callback of a closure, as for [`call`].
macro_rules! callback {
    ($function:expr) => {{
        unsafe extern "C" fn enter(
            env: sys::napi_env,
            info: sys::napi_callback_info,
        ) -> sys::napi_value {
            let function = $function;
            // SAFETY: Node calls this with the environment and the call that are current.
            unsafe { call(env, info, function) }
        }
        enter
    }};
}

const FUNCTIONS: [(&str, Callback); 12] = [
    ("partition", callback!(partition)),
    ("place", callback!(place)),
    ("hash", callback!(hash)),
    ("murmur2", callback!(|values| hash_with(values, hash::murmur2))),
    ("crc32", callback!(|values| hash_with(values, hash::crc32))),
    ("fnv1a", callback!(|values| hash_with(values, hash::fnv1a))),
    ("kafkajsLegacy", callback!(|values| hash_with(values, hash::kafkajs_legacy))),
    ("dropInPartition", callback!(drop_in::partition)),
    ("dropInDividend", callback!(drop_in::dividend)),
    ("unassignedPartition", callback!(drop_in::unassigned_partition)),
    ("randomPartition", callback!(drop_in::random_partition)),
    ("givenPartition", callback!(drop_in::given_partition)),
];

/// Adds the functions to the module's exports.
pub(crate) fn register(env: Env, mut exports: Object<'_>) -> napi::Result<()> {
    FUNCTIONS.into_iter().try_for_each(|(name, callback)| {
        exports.set_named_property(name, env.create_function::<(), ()>(name, callback)?)
    })
}

/// Calls `function` with the arguments, and throws its failure. Missing arguments
/// are undefined.
///
/// # Safety
///
/// `env` and `info` must be those that Node gave to the callback that is running.
#[inline(always)]
unsafe fn call<'env, const N: usize, T: Into<Option<u32>>>(
    env: sys::napi_env,
    info: sys::napi_callback_info,
    function: impl FnOnce([Value<'env>; N]) -> Result<T, CallError>,
) -> sys::napi_value {
    let (mut given, mut values) = (N, [ptr::null_mut(); N]);
    let (this, data) = (ptr::null_mut(), ptr::null_mut());
    // SAFETY: the caller guarantees it; `values` has room for `given`, and Node fills all of it. It
    // fails for null pointers only.
    unsafe { sys::napi_get_cb_info(env, info, &mut given, values.as_mut_ptr(), this, data) };
    let returned = throw_on_error(env.into(), || {
        // SAFETY: the handles are the arguments of the callback that is running.
        let result = function(values.map(|raw| unsafe { Value::from_raw(env, raw) }))?;
        // napi's own conversion of an `Option` is not inlined.
        Ok(match result.into() {
            Some(number) => Value::new(env.into(), number)?.raw(),
            None => Value::new(env.into(), Null)?.raw(),
        })
    });
    returned.unwrap_or(ptr::null_mut())
}
