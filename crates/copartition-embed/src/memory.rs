//! The two buffers through which the module exchanges data with its host (Java or Go).
//!
//! The host writes keys and names to the input buffer. The module writes string results and errors
//! to the reply buffer.

use std::cell::RefCell;
use std::ptr;

use copartition::Error;

/// The result of an exported function that failed. The reply buffer then contains the error.
pub(crate) const FAILED: i32 = -2;

/// The maximum size of the input buffer in bytes. Java limits an instance's memory to 2 GiB, and
/// the allocator needs spare room to move the buffer.
const MAX_INPUT_LENGTH: i64 = 1 << 30;

thread_local! {
    static INPUT: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
    static REPLY: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Allocates an input buffer of `length` bytes and returns its address. On failure, returns null
/// and writes the error to the reply buffer.
///
/// The call invalidates addresses that earlier calls returned, and may grow the module's memory.
#[unsafe(no_mangle)]
pub extern "C" fn reserve(length: i64) -> *mut u8 {
    INPUT.with_borrow_mut(|input| {
        // Free the previous buffer first, so that its memory can be reused.
        *input = Vec::new();
        if (0..=MAX_INPUT_LENGTH).contains(&length)
            && input.try_reserve_exact(length as usize).is_ok()
        {
            return input.as_mut_ptr();
        }
        report_error(&Error::key_range("the length of a key", 0, MAX_INPUT_LENGTH, length));
        ptr::null_mut()
    })
}

/// Returns the address of the last reply, which is UTF-8.
#[unsafe(no_mangle)]
pub extern "C" fn reply_address() -> *const u8 {
    REPLY.with_borrow(|reply| reply.as_ptr())
}

/// Returns the length of the last reply in bytes.
#[unsafe(no_mangle)]
pub extern "C" fn reply_length() -> usize {
    REPLY.with_borrow(String::len)
}

/// Replaces the contents of the reply buffer.
pub(crate) fn set_reply(text: String) {
    REPLY.set(text);
}

/// Writes the error's id, a line feed and its message to the reply buffer, and returns [`FAILED`].
#[cold]
pub(crate) fn report_error(error: &Error) -> i32 {
    set_reply(format!("{}\n{error}", error.id().as_str()));
    FAILED
}
