//! Calls the exported functions from Rust the way a C program does, with raw pointers and lengths.
//!
//! `column.rs`, `vectors.rs` and this file contain helpers. Each other file tests the source file
//! of the same name, and closely related ones. The tests that are written in C are in the
//! repository's `tests/c/`, and `tests/prefix/` runs them.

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

/// The initial value of output arguments. No call returns it, so a test can detect any write.
const UNTOUCHED: i32 = 123_456_789;

/// Returns the partitioner called `name`, which must exist.
fn find_partitioner(name: &str) -> &'static Partitioner {
    try_find_partitioner(name).unwrap_or_else(|| unreachable!("no partitioner {name:?}"))
}

/// Calls `cop_partitioner_find`.
fn try_find_partitioner(name: &str) -> Option<&'static Partitioner> {
    let name = CString::new(name).unwrap();
    // SAFETY: `name` is NUL-terminated and outlives the call.
    unsafe { cop_partitioner_find(name.as_ptr()) }
}

/// Calls `cop_partition` for a key.
fn partition(
    partitioner: &Partitioner,
    key: Option<&[u8]>,
    partitions: i32,
) -> Result<i32, cop_status> {
    let (key, len) = to_raw_key(key);
    // SAFETY: `key` is NULL or borrows `len` bytes, and `out` points to a live local variable.
    call_with_output(UNTOUCHED, |out| unsafe {
        cop_partition(Some(partitioner), key, len, partitions, out)
    })
}

/// Converts a key to a pointer and a length. A null key becomes NULL.
fn to_raw_key(key: Option<&[u8]>) -> (*const c_void, usize) {
    key.map_or((std::ptr::null(), 0), |key| (key.as_ptr().cast(), key.len()))
}

/// Calls `call` with a pointer to an output that holds `initial`. Returns the output on success. On
/// failure, asserts that the output is unchanged and returns the status.
fn call_with_output<T: Copy + Debug + PartialEq>(
    initial: T,
    call: impl FnOnce(*mut T) -> cop_status,
) -> Result<T, cop_status> {
    let mut out = initial;
    match call(&raw mut out) {
        cop_status::Ok => Ok(out),
        status => {
            assert_eq!(out, initial, "{status:?}, and a result was written");
            Err(status)
        }
    }
}
