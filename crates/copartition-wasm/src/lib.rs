//! copartition as a WebAssembly module, for browsers and every other host that can call one.
//!
//! It imports nothing. Questions and answers are JSON in UTF-8, in the module's `memory`:
//!
//! | export | what it does |
//! |---|---|
//! | `allocate(length) -> address` | makes room, which the host fills |
//! | `ask(question, length, records, length) -> address` | answers a question, and frees both rooms |
//! | `free(address, length)` | frees an answer |
//!
//! An answer starts with its length, four little-endian bytes, and the length to free is that plus 4.
//! [`Question`] has the questions. `records` are those of a topic, as a file has them: address and
//! length are 0 where a question needs none.
//!
//! ```js
//! const { memory, allocate, ask, free } = instance.exports
//! const question = new TextEncoder().encode('{"explain":{"key":"user-3","partitions":6}}')
//! const address = allocate(question.length)
//! new Uint8Array(memory.buffer, address).set(question)
//! const answer = ask(address, question.length, 0, 0)
//! const length = new DataView(memory.buffer).getUint32(answer, true)
//! JSON.parse(new TextDecoder().decode(new Uint8Array(memory.buffer, answer + 4, length)))
//! free(answer, 4 + length)
//! ```
//!
//! If memory ends, the module stops with a trap: make a new instance.
//!
//! Elsewhere the three are no symbols of their own: `free` would replace that of C.

mod count;
mod question;
#[cfg(feature = "records")]
mod records;

pub use crate::question::{Question, answer};

/// Makes room for bytes.
#[cfg_attr(target_family = "wasm", unsafe(no_mangle))]
pub extern "C" fn allocate(length: usize) -> *mut u8 {
    Box::into_raw(vec![0_u8; length].into_boxed_slice()).cast()
}

/// Frees room.
///
/// # Safety
///
/// [`allocate`] or [`ask`] returned the address, the length is the one of that room, and it was not freed
/// yet. Length 0 is no room.
#[cfg_attr(target_family = "wasm", unsafe(no_mangle))]
pub unsafe extern "C" fn free(address: *mut u8, length: usize) {
    // SAFETY: as above.
    drop(unsafe { taken(address, length) });
}

/// Answers a question, and frees the question and the records.
///
/// # Safety
///
/// As for [`free`], for both rooms.
#[cfg_attr(target_family = "wasm", unsafe(no_mangle))]
pub unsafe extern "C" fn ask(
    question: *mut u8,
    question_length: usize,
    records: *mut u8,
    records_length: usize,
) -> *mut u8 {
    // SAFETY: as above.
    let [question, records] =
        unsafe { [taken(question, question_length), taken(records, records_length)] };
    let answer = answer(&question, records);
    // The memory has less than 2^32 bytes.
    let length = (answer.len() as u32).to_le_bytes();
    Box::into_raw([&length, answer.as_bytes()].concat().into_boxed_slice()).cast()
}

/// The bytes of a room, which is then theirs.
///
/// # Safety
///
/// As for [`free`].
unsafe fn taken(address: *mut u8, length: usize) -> Vec<u8> {
    if length == 0 {
        return Vec::new();
    }
    // SAFETY: the caller promises that it is a boxed slice of this length, which nobody else uses.
    unsafe { Box::from_raw(std::ptr::slice_from_raw_parts_mut(address, length)) }.into_vec()
}
