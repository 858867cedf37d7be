//! The buffer for the `errstr` and `errstr_size` parameters of librdkafka's functions.

use std::ffi::{CStr, c_char};

/// A buffer into which a librdkafka function writes its error message, as a NUL-terminated string.
pub(super) struct ErrorBuffer([u8; Self::SIZE]);

impl ErrorBuffer {
    pub(super) const SIZE: usize = 512;

    pub(super) fn new() -> Self {
        Self([0; Self::SIZE])
    }

    pub(super) fn as_mut_ptr(&mut self) -> *mut c_char {
        self.0.as_mut_ptr().cast()
    }

    pub(super) fn to_message(&self) -> String {
        let text = CStr::from_bytes_until_nul(&self.0).unwrap_or_default();
        text.to_string_lossy().into_owned()
    }
}
