//! Reads JavaScript strings as UTF-8.
//!
//! A JavaScript string is UTF-16 and can contain a *lone surrogate*: half of a surrogate pair,
//! which has no UTF-8 form. Node-API replaces it with U+FFFD, and [`check_no_lone_surrogate`]
//! detects that.
//!
//! This file calls Node-API directly, because napi's `String` would allocate for each key and make
//! two Node-API calls. `cargo xtask bench single` (`benches/single.mjs`) measures string keys: see
//! "Node.js" in `benches/results/single.md`.

use std::ffi::c_char;
use std::fmt::Display;
use std::mem::MaybeUninit;
use std::ptr;

use copartition::Error;
use napi::{JsValue, sys};

use crate::convert::error::{CallError, check_status};
use crate::convert::type_error::type_error;
use crate::convert::value::Value;

/// The size in bytes of the stack storage of a [`KeyBuffer`].
const STACK_CAPACITY: usize = 1024;
/// The largest number of bytes that one code point takes in UTF-8.
const MAX_CODE_POINT_BYTES: usize = 4;

/// Temporary storage for the bytes of one key. A short string needs no allocation.
///
/// The struct deliberately has no length field. If one were initialized to 0, the compiler would
/// zero the whole buffer in each call.
pub(crate) struct KeyBuffer {
    stack: MaybeUninit<[u8; STACK_CAPACITY]>,
    /// Holds a string that does not fit into `stack`, or bytes that had to be copied.
    pub(crate) heap: Vec<u8>,
}

impl KeyBuffer {
    #[inline]
    pub(crate) fn new() -> Self {
        Self { stack: MaybeUninit::uninit(), heap: Vec::new() }
    }
}

/// The result of [`Value::write_utf8`].
pub(crate) enum Utf8Result<'buffer> {
    /// The string's UTF-8 bytes, which are stored in the buffer.
    Written(&'buffer [u8]),
    /// The value is not a string. The unused buffer is handed back.
    NotString(&'buffer mut KeyBuffer),
}

/// Reads a string. `name` is the value's name in errors.
///
/// # Errors
///
/// Fails with the code `key_type` for any other type, and for a string with a lone surrogate.
pub(crate) fn read_string(value: Value<'_>, name: impl Display) -> Result<String, CallError> {
    let string = value.to_string_lossy()?.ok_or_else(|| type_error(&name, "a string", value))?;
    check_no_lone_surrogate(value, string.as_bytes(), name)?;
    Ok(string)
}

/// Fails with the code `key_type` if the string `value` has a lone surrogate.
///
/// `utf8` is the string as Node-API converted it. The slow search of the UTF-16 code units runs
/// only if `utf8` contains U+FFFD, which the user may also have written on purpose.
#[inline(always)]
pub(crate) fn check_no_lone_surrogate(
    value: Value<'_>,
    utf8: &[u8],
    name: impl Display,
) -> Result<(), CallError> {
    if has_replacement_character(utf8) {
        check_utf16_code_units(value, name)?;
    }
    Ok(())
}

/// Returns whether `utf8` contains U+FFFD.
#[inline]
fn has_replacement_character(utf8: &[u8]) -> bool {
    // Few keys contain 0xef, the first byte of U+FFFD, and a search for one byte is fast.
    let has_first_byte = utf8.iter().fold(false, |found, &byte| found | (byte == 0xef));
    has_first_byte && utf8.windows(3).any(|bytes| bytes == "\u{fffd}".as_bytes())
}

/// Fails at the first lone surrogate of the string `value`, and reports its UTF-16 index.
#[cold]
fn check_utf16_code_units(value: Value<'_>, name: impl Display) -> Result<(), CallError> {
    let Some(code_units) = value.to_utf16()? else { return Ok(()) };

    let mut index = 0;
    for decoded in char::decode_utf16(code_units.iter().copied()) {
        match decoded {
            Ok(character) => index += character.len_utf16(),
            Err(error) => {
                let surrogate = error.unpaired_surrogate();
                let expected = "text without lone surrogates";
                let actual = format!("\"\\u{surrogate:04x}\" at index {index}");
                return Err(Error::argument_type(&name.to_string(), expected, actual).into());
            }
        }
    }
    Ok(())
}

impl Value<'_> {
    /// Writes a string to `buffer` as UTF-8. Each lone surrogate becomes U+FFFD.
    #[inline(always)]
    pub(crate) fn write_utf8(self, buffer: &mut KeyBuffer) -> Result<Utf8Result<'_>, CallError> {
        // Asking for the type or the length first would cost one more Node-API call each.
        // SAFETY: the destination must have `STACK_CAPACITY` writable bytes, the size of `stack`.
        let written = unsafe { self.copy_utf8(buffer.stack.as_mut_ptr().cast(), STACK_CAPACITY) };
        let length = match written {
            Ok(length) => length,
            Err(CallError::NodeApi(sys::Status::napi_string_expected)) => {
                return Ok(Utf8Result::NotString(buffer));
            }
            Err(error) => return Err(error),
        };

        // Node-API stops before a code point that does not fit. The string is therefore known to
        // be complete only if one more code point would have fit.
        if length + MAX_CODE_POINT_BYTES >= STACK_CAPACITY {
            self.write_long_utf8(&mut buffer.heap)?;
            return Ok(Utf8Result::Written(&buffer.heap));
        }

        // SAFETY: the slice must be initialized, and Node-API has just written the first `length`
        // bytes of `stack`.
        let utf8 = unsafe { std::slice::from_raw_parts(buffer.stack.as_ptr().cast(), length) };
        Ok(Utf8Result::Written(utf8))
    }

    /// Returns a copy of the string, or `None` if the value is not a string. Each lone surrogate
    /// becomes U+FFFD.
    pub(crate) fn to_string_lossy(self) -> Result<Option<String>, CallError> {
        match self.write_utf8(&mut KeyBuffer::new())? {
            Utf8Result::Written(utf8) => Ok(Some(String::from_utf8_lossy(utf8).into_owned())),
            Utf8Result::NotString(_) => Ok(None),
        }
    }

    /// Converts a value of any type to a string as JavaScript does. For an object, this may run the
    /// user's code.
    pub(crate) fn coerce_to_string(self) -> Result<String, CallError> {
        let string = Value::new(&self.env, self.as_object().coerce_to_string()?)?;
        Ok(string.to_string_lossy()?.unwrap_or_default())
    }

    /// Replaces the contents of `bytes` with the UTF-8 form of a string of any length.
    #[cold]
    fn write_long_utf8(self, bytes: &mut Vec<u8>) -> Result<(), CallError> {
        // SAFETY: `copy_utf8` allows a null destination, and then writes nothing.
        let length = unsafe { self.copy_utf8(ptr::null_mut(), 0) }?;

        // The extra byte is for the terminating NUL.
        bytes.resize(length + 1, 0);
        // SAFETY: the destination must be writable for the capacity that is passed, and both come
        // from `bytes`.
        let length = unsafe { self.copy_utf8(bytes.as_mut_ptr().cast(), bytes.len()) }?;
        bytes.truncate(length);
        Ok(())
    }

    /// Writes at most `capacity` bytes of a string to `destination`, including a terminating NUL,
    /// and returns the number of bytes before the NUL. If `destination` is null, it only returns
    /// the string's length in UTF-8.
    ///
    /// # Safety
    ///
    /// `destination` must be null, or valid for writes of `capacity` bytes.
    #[inline]
    unsafe fn copy_utf8(
        self,
        destination: *mut c_char,
        capacity: usize,
    ) -> Result<usize, CallError> {
        let env = self.env.raw();
        let mut length = 0;
        // SAFETY: Node-API needs a live handle and writable outputs. A `Value` holds a live handle,
        // `length` is a local variable, and the caller guarantees that `destination` is valid.
        check_status(unsafe {
            sys::napi_get_value_string_utf8(env, self.raw(), destination, capacity, &mut length)
        })?;
        Ok(length)
    }
}
