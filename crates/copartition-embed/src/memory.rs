//! The two buffers that the host and the module share.

use std::cell::RefCell;
use std::ptr;

use copartition::Error;

/// The result of a function that has put an error into the reply.
pub(crate) const FAILED: i32 = -2;

/// The memory of an instance ends at 2 GiB in Java, and a buffer needs room to move.
const MAX_INPUT_LENGTH: i64 = 1 << 30;

thread_local! {
    static INPUT: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
    static REPLY: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Returns the address of `length` bytes for the host to write to, or null after an error. Earlier
/// addresses become invalid, and the memory may grow.
#[unsafe(no_mangle)]
pub extern "C" fn reserve(length: i64) -> *mut u8 {
    INPUT.with_borrow_mut(|input| {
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

pub(crate) fn set_reply(text: String) {
    REPLY.set(text);
}

#[cold]
pub(crate) fn report_error(error: &Error) -> i32 {
    set_reply(format!("{}\n{error}", error.id().as_str()));
    FAILED
}
