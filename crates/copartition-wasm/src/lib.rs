//! A standalone WebAssembly module that runs some of copartition's CLI commands, such as `explain`
//! and `identify`. It imports nothing, so a browser or any other WebAssembly runtime can call it.
//!
//! The caller sends a request and gets a response. Both are UTF-8 JSON, passed in buffers in the
//! module's exported `memory`. [`Question`] lists the requests.
//!
//! | export | what it does |
//! |---|---|
//! | `allocate(length) -> address` | allocates a buffer, which the caller fills |
//! | `ask(request, length, records, length) -> address` | handles a request, and frees both input buffers |
//! | `free(address, length)` | frees a response |
//!
//! `records` is the content of a file with a topic's records. For a request that needs no records,
//! pass 0 as both address and length.
//!
//! A response starts with the length of its JSON as four little-endian bytes. The length to pass to
//! `free` is therefore that length plus 4.
//!
//! ```js
//! const { memory, allocate, ask, free } = instance.exports
//! const request = new TextEncoder().encode('{"explain":{"key":"user-3","partitions":6}}')
//! const address = allocate(request.length)
//! new Uint8Array(memory.buffer, address).set(request)
//! const response = ask(address, request.length, 0, 0)
//! const length = new DataView(memory.buffer).getUint32(response, true)
//! JSON.parse(new TextDecoder().decode(new Uint8Array(memory.buffer, response + 4, length)))
//! free(response, 4 + length)
//! ```
//!
//! If the module runs out of memory, it traps, and the caller must create a new instance.
//!
//! The three functions are exported as unmangled symbols only in a WebAssembly build. In a native
//! build, such as that of the tests, `free` would replace the C library's function.

mod count;
mod names;
mod question;
#[cfg(feature = "records")]
mod records;

pub use crate::question::{Question, handle_request};

/// Allocates a zeroed buffer of `length` bytes, and returns its address.
#[cfg_attr(target_family = "wasm", unsafe(no_mangle))]
pub extern "C" fn allocate(length: usize) -> *mut u8 {
    Box::into_raw(vec![0_u8; length].into_boxed_slice()).cast()
}

/// Frees a buffer. Does nothing if `length` is 0.
///
/// # Safety
///
/// Unless `length` is 0, `address` must be a buffer of exactly `length` bytes that [`allocate`] or
/// [`ask`] returned, and that has not been freed yet.
#[cfg_attr(target_family = "wasm", unsafe(no_mangle))]
pub unsafe extern "C" fn free(address: *mut u8, length: usize) {
    // SAFETY: the buffer must be a live allocation of this module with this length, which the
    // caller guarantees.
    drop(unsafe { take_buffer(address, length) });
}

/// Handles a JSON request, and returns a new buffer with the length-prefixed JSON response. Frees
/// the buffers of the request and of the records.
///
/// # Safety
///
/// Both input buffers must meet the requirements of [`free`], and must not be used afterwards.
#[cfg_attr(target_family = "wasm", unsafe(no_mangle))]
pub unsafe extern "C" fn ask(
    request: *mut u8,
    request_length: usize,
    records: *mut u8,
    records_length: usize,
) -> *mut u8 {
    // SAFETY: each buffer must be a live allocation of this module with the given length, which the
    // caller guarantees.
    let (request, records) =
        unsafe { (take_buffer(request, request_length), take_buffer(records, records_length)) };
    let response = handle_request(&request, records);

    // The cast is lossless, because a WebAssembly memory has fewer than 2^32 bytes.
    let length_prefix = (response.len() as u32).to_le_bytes();
    Box::into_raw([&length_prefix, response.as_bytes()].concat().into_boxed_slice()).cast()
}

/// Takes ownership of a buffer, so that dropping the result frees it.
///
/// # Safety
///
/// The buffer must meet the requirements of [`free`], and must not be used afterwards.
unsafe fn take_buffer(address: *mut u8, length: usize) -> Vec<u8> {
    if length == 0 {
        return Vec::new();
    }
    // SAFETY: `Box::from_raw` needs a boxed slice of this length that nothing else owns. `allocate`
    // and `ask` return such slices, and the caller guarantees that this is one that is still live.
    unsafe { Box::from_raw(std::ptr::slice_from_raw_parts_mut(address, length)) }.into_vec()
}
