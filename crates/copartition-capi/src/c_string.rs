//! Conversions between Rust strings and NUL-terminated C strings.

use core::ffi::{CStr, c_char};

/// Borrows a C string as a `&str`. Returns `None` if `text` is NULL or not valid UTF-8.
///
/// # Safety
///
/// `text` must be NULL or point to a NUL-terminated string that does not change while the result is
/// used.
pub(crate) unsafe fn borrow_str<'a>(text: *const c_char) -> Option<&'a str> {
    if text.is_null() {
        return None;
    }
    // SAFETY: `text` was checked for NULL, and the caller guarantees that it is NUL-terminated.
    unsafe { CStr::from_ptr(text) }.to_str().ok()
}

/// Copies `text` into an array and pads it with NUL bytes, to build a C string at compile time.
///
/// # Panics
///
/// If `N` is not greater than the length of `text`.
#[expect(clippy::indexing_slicing, reason = "runs at compile time, where a bad index is an error")]
pub(crate) const fn nul_terminated<const N: usize>(text: &str) -> [u8; N] {
    assert!(text.len() < N, "no room for the NUL");
    let mut copy = [0; N];
    let mut index = 0;
    while index < text.len() {
        copy[index] = text.as_bytes()[index];
        index += 1;
    }
    copy
}
