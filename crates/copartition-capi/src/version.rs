//! Reports the version of the C library at run time.

use core::ffi::{CStr, c_char};

/// Returns the version of the linked library, such as "0.1.0". COP_VERSION is the version of the
/// header.
///
/// The result is never NULL, and is valid until the program exits.
#[unsafe(no_mangle)]
pub extern "C" fn cop_version() -> *const c_char {
    const VERSION: &CStr =
        match CStr::from_bytes_with_nul(concat!(env!("CARGO_PKG_VERSION"), "\0").as_bytes()) {
            Ok(version) => version,
            Err(_) => unreachable!(),
        };
    VERSION.as_ptr()
}
