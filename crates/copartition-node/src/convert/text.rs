//! JavaScript strings as UTF-8. napi's `String` would allocate for each key, and need two calls.

use std::ffi::c_char;
use std::mem::MaybeUninit;
use std::ptr;

use napi::{JsValue, sys};

use crate::convert::failure::{Failure, done};
use crate::convert::value::Value;

/// A buffer for one key's bytes during a call. Short text stays on the stack.
pub(crate) struct KeyBuffer {
    short: MaybeUninit<[u8; SHORT]>,
    /// Text that does not fit into `short`, and copied bytes.
    pub(crate) long: Vec<u8>,
}

/// The number of bytes in a [`KeyBuffer`]. It is not a field: if a length of 0 were initialized there,
/// the compiler would clear the whole buffer in each call.
#[derive(Clone, Copy)]
pub(crate) struct Written(usize);

const SHORT: usize = 1024;
/// The longest UTF-8 form of a code point.
const CODE_POINT: usize = 4;

impl KeyBuffer {
    #[inline]
    pub(crate) fn new() -> Self {
        Self { short: MaybeUninit::uninit(), long: Vec::new() }
    }

    /// The last text that [`Value::write_utf8`] wrote into this buffer.
    #[inline]
    pub(crate) fn text(&self, written: Written) -> &[u8] {
        if !written.fits_short() {
            return &self.long;
        }
        // SAFETY: only `write_utf8` makes a `Written`, after Node wrote this many bytes.
        unsafe { std::slice::from_raw_parts(self.short.as_ptr().cast(), written.0) }
    }
}

impl Written {
    /// Node stops before a code point that does not fit. If there is room for another code point,
    /// the text is complete.
    #[inline]
    fn fits_short(self) -> bool {
        self.0 + CODE_POINT < SHORT
    }
}

impl Value<'_> {
    /// Writes the string as UTF-8, a lone surrogate replaced by U+FFFD; `None` when it is not a
    /// string.
    #[inline(always)]
    pub(crate) fn write_utf8(self, buffer: &mut KeyBuffer) -> Result<Option<Written>, Failure> {
        // Asking for the type or the length first would need another call each.
        let written = match self.read_utf8(buffer.short.as_mut_ptr().cast(), SHORT) {
            Err(Failure::Node(sys::Status::napi_string_expected)) => return Ok(None),
            length => Written(length?),
        };
        if !written.fits_short() {
            self.read_long_utf8(&mut buffer.long)?;
        }
        Ok(Some(written))
    }

    /// The string, a lone surrogate replaced by U+FFFD; `None` when it is not a string.
    pub(crate) fn string(self) -> Result<Option<String>, Failure> {
        let mut buffer = KeyBuffer::new();
        let written = self.write_utf8(&mut buffer)?;
        Ok(written.map(|written| String::from_utf8_lossy(buffer.text(written)).into_owned()))
    }

    /// The first lone surrogate and its index in UTF-16 units; `None` too when it is not a string.
    pub(crate) fn lone_surrogate(self) -> Result<Option<(usize, u16)>, Failure> {
        let mut index = 0;
        for decoded in char::decode_utf16(self.utf16()?.iter().flat_map(|it| it.iter().copied())) {
            match decoded {
                Ok(character) => index += character.len_utf16(),
                Err(lone) => return Ok(Some((index, lone.unpaired_surrogate()))),
            }
        }
        Ok(None)
    }

    /// The value as JavaScript prints it. Printing an object may run the user's code.
    pub(crate) fn printed(self) -> Result<String, Failure> {
        Ok(Value::new(self.env, self.object().coerce_to_string()?)?.string()?.unwrap_or_default())
    }

    #[cold]
    fn read_long_utf8(self, bytes: &mut Vec<u8>) -> Result<(), Failure> {
        let length = self.read_utf8(ptr::null_mut(), 0)?;
        bytes.resize(length + 1, 0);
        let length = self.read_utf8(bytes.as_mut_ptr().cast(), length + 1)?;
        bytes.truncate(length);
        Ok(())
    }

    /// Writes up to `size` bytes at `start`, including a NUL, and returns the length without the
    /// NUL. If `start` is null, it only returns the length.
    #[inline]
    fn read_utf8(self, start: *mut c_char, size: usize) -> Result<usize, Failure> {
        let mut length = 0;
        // SAFETY: the value belongs to this call; both callers own `size` bytes at `start`, or
        // pass null.
        done(unsafe {
            sys::napi_get_value_string_utf8(self.env.raw(), self.raw, start, size, &mut length)
        })?;
        Ok(length)
    }
}
