//! Calls the functions of the C library like C programs: with pointers, lengths and numbers.
//!
//! Each file tests the file with the same name in `src/`. Tests in C are in `tests/c/` of the
//! checkout; `tests/prefix/` runs them.

#![expect(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    reason = "a test must stop if it cannot read its vectors"
)]

mod assign;
mod batch;
mod column;
#[path = "../../../copartition/tests/kernels/guarded.rs"]
mod guarded;
mod key;
mod partitioner;
mod rdkafka;
mod status;
#[path = "../../../copartition/tests/replay/steps.rs"]
mod steps;
mod vectors;

use std::ffi::{CString, c_void};
use std::fmt::Debug;

use copartition::Partitioner;
use copartition_capi::{cop_partition, cop_partitioner_find, cop_status};

/// A value that no call writes as its result.
const UNTOUCHED: i32 = 123_456_789;

/// Finds a partitioner that must be there.
fn find_partitioner(name: &str) -> &'static Partitioner {
    try_find_partitioner(name).unwrap_or_else(|| unreachable!("no partitioner {name:?}"))
}

fn try_find_partitioner(name: &str) -> Option<&'static Partitioner> {
    let name = CString::new(name).unwrap();
    // SAFETY: the text ends with a NUL, and lives through the call.
    unsafe { cop_partitioner_find(name.as_ptr()) }
}

/// Calls `cop_partition` for a key.
fn partition(by: &Partitioner, key: Option<&[u8]>, n: i32) -> Result<i32, cop_status> {
    let (key, len) = to_raw_key(key);
    // SAFETY: the key and the result live through the call.
    call_with_output(UNTOUCHED, |out| unsafe { cop_partition(Some(by), key, len, n, out) })
}

/// A key as C has it: NULL is no key.
fn to_raw_key(key: Option<&[u8]>) -> (*const c_void, usize) {
    key.map_or((std::ptr::null(), 0), |key| (key.as_ptr().cast(), key.len()))
}

/// What a call wrote over `before`, or its status: then `before` must still be there.
fn call_with_output<T: Copy + Debug + PartialEq>(
    before: T,
    call: impl FnOnce(*mut T) -> cop_status,
) -> Result<T, cop_status> {
    let mut out = before;
    match call(&raw mut out) {
        cop_status::Ok => Ok(out),
        status => {
            assert_eq!(out, before, "{status:?}, and a result was written");
            Err(status)
        }
    }
}
