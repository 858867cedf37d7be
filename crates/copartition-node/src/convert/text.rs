//! JavaScript strings as UTF-8. napi's `String` would allocate for each key, and need two calls.

use std::ffi::c_char;
use std::mem::MaybeUninit;
use std::ptr;

use napi::{JsValue, sys};

use crate::convert::error::{CallError, check_status};
use crate::convert::value::Value;

/// A buffer for one key's bytes during a call. Short text stays on the stack.
///
/// It has no field for the length: if a 0 were initialized there, the compiler would clear the whole
/// buffer in each call.
pub(crate) struct KeyBuffer {
    short: MaybeUninit<[u8; SHORT]>,
    /// Text that does not fit into `short`, and copied bytes.
    pub(crate) long: Vec<u8>,
}

/// The result of [`Value::write_utf8`].
pub(crate) enum Utf8Result<'buffer> {
    /// The string's bytes in the buffer.
    Text(&'buffer [u8]),
    /// The value is not a string, so the buffer is free for another use.
    NotString(&'buffer mut KeyBuffer),
}

const SHORT: usize = 1024;
/// The longest UTF-8 form of a code point.
const CODE_POINT: usize = 4;

impl KeyBuffer {
    #[inline]
    pub(crate) fn new() -> Self {
        Self { short: MaybeUninit::uninit(), long: Vec::new() }
    }
}

impl Value<'_> {
    /// Writes the string as UTF-8, a lone surrogate replaced by U+FFFD.
    #[inline(always)]
    pub(crate) fn write_utf8(self, buffer: &mut KeyBuffer) -> Result<Utf8Result<'_>, CallError> {
        // Asking for the type or the length first would need another call each.
        // SAFETY: `short` has `SHORT` writable bytes.
        let length = match unsafe { self.read_utf8(buffer.short.as_mut_ptr().cast(), SHORT) } {
            Err(CallError::Node(sys::Status::napi_string_expected)) => {
                return Ok(Utf8Result::NotString(buffer));
            }
            length => length?,
        };

        // Node stops before a code point that does not fit. So the text is only known to be complete
        // if there is room for another one.
        if length + CODE_POINT >= SHORT {
            self.read_long_utf8(&mut buffer.long)?;
            return Ok(Utf8Result::Text(&buffer.long));
        }
        // SAFETY: Node has just initialized the first `length` bytes of `short`.
        let text = unsafe { std::slice::from_raw_parts(buffer.short.as_ptr().cast(), length) };
        Ok(Utf8Result::Text(text))
    }

    /// The string, a lone surrogate replaced by U+FFFD; `None` when it is not a string.
    pub(crate) fn to_string_lossy(self) -> Result<Option<String>, CallError> {
        match self.write_utf8(&mut KeyBuffer::new())? {
            Utf8Result::Text(text) => Ok(Some(String::from_utf8_lossy(text).into_owned())),
            Utf8Result::NotString(_) => Ok(None),
        }
    }

    /// The first lone surrogate and its index in UTF-16 units; `None` too when it is not a string.
    pub(crate) fn lone_surrogate(self) -> Result<Option<(usize, u16)>, CallError> {
        let mut index = 0;
        for decoded in char::decode_utf16(self.to_utf16()?.iter().flat_map(|it| it.iter().copied()))
        {
            match decoded {
                Ok(character) => index += character.len_utf16(),
                Err(lone) => return Ok(Some((index, lone.unpaired_surrogate()))),
            }
        }
        Ok(None)
    }

    /// The value as JavaScript prints it. Printing an object may run the user's code.
    pub(crate) fn coerce_to_string(self) -> Result<String, CallError> {
        Ok(Value::new(self.env, self.as_object().coerce_to_string()?)?
            .to_string_lossy()?
            .unwrap_or_default())
    }

    #[cold]
    fn read_long_utf8(self, bytes: &mut Vec<u8>) -> Result<(), CallError> {
        // SAFETY: nothing is written to a null pointer.
        let length = unsafe { self.read_utf8(ptr::null_mut(), 0) }?;
        bytes.resize(length + 1, 0);
        // SAFETY: the pointer and the size are those of `bytes`.
        let length = unsafe { self.read_utf8(bytes.as_mut_ptr().cast(), bytes.len()) }?;
        bytes.truncate(length);
        Ok(())
    }

    /// Writes up to `size` bytes at `start`, including a NUL, and returns the length without the
    /// NUL. If `start` is null, it only returns the length.
    ///
    /// # Safety
    ///
    /// `start` must be null, or valid for writes of `size` bytes.
    #[inline]
    unsafe fn read_utf8(self, start: *mut c_char, size: usize) -> Result<usize, CallError> {
        let mut length = 0;
        // SAFETY: the value belongs to this call, and the caller guarantees the room at `start`.
        check_status(unsafe {
            sys::napi_get_value_string_utf8(self.env.raw(), self.raw(), start, size, &mut length)
        })?;
        Ok(length)
    }
}
