//! Typed arrays: the bytes of a `Uint8Array` and its subclass `Buffer`, and arrays of numbers.
//! napi's slices check neither for detached nor for shared memory.
//!
//! JavaScript can change, move or free an array's memory, and no lifetime can express that. So every
//! function that lends this memory is unsafe.

use std::borrow::Cow;
use std::ptr;
use std::slice;
use std::sync::atomic::{AtomicU8, Ordering};

use copartition::column::Integers;
use napi::bindgen_prelude::{Env, JsObjectValue, JsValue, Object, ObjectRef, sys};

use crate::convert::error::{CallError, check_status};
use crate::convert::value::Value;

/// A typed array, with Node's description of it.
#[derive(Clone, Copy)]
pub(crate) struct TypedArray<'env> {
    kind: sys::napi_typedarray_type,
    start: *mut u8,
    length: usize,
    buffer: Value<'env>,
    view: Value<'env>,
}

impl<'env> Value<'env> {
    /// The typed array, or `None` when it is not one.
    #[inline]
    pub(crate) fn as_typed_array(self) -> Result<Option<TypedArray<'env>>, CallError> {
        let (mut kind, mut length) = (-1, 0);
        let (mut start, mut buffer) = (ptr::null_mut(), ptr::null_mut());
        // SAFETY: the value belongs to this call, and the four places are valid for a write.
        let status = unsafe {
            sys::napi_get_typedarray_info(
                self.env.raw(),
                self.raw(),
                &mut kind,
                &mut length,
                &mut start,
                &mut buffer,
                ptr::null_mut(),
            )
        };
        if status == sys::Status::napi_invalid_arg {
            return Ok(None);
        }
        check_status(status)?;
        // SAFETY: Node has just returned this handle in the current scope.
        let buffer = unsafe { Value::from_raw(self.env.raw(), buffer) };
        Ok(Some(TypedArray { kind, start: start.cast(), length, buffer, view: self }))
    }

    fn is_detached(self) -> Result<bool, CallError> {
        let mut answer = false;
        // SAFETY: the value belongs to this call, and `answer` is valid for a write.
        check_status(unsafe {
            sys::napi_is_detached_arraybuffer(self.env.raw(), self.raw(), &mut answer)
        })?;
        Ok(answer)
    }

    /// Whether its buffer has become too short for the view: its length is then 0, like that of an
    /// empty one. Node-API has no function for this, but `at` throws in this case.
    #[cold]
    fn is_out_of_bounds(self) -> Result<bool, CallError> {
        let at = self.env.get_instance_data::<At>()?.map(|at| at.get_value(&self.env));
        match Value::new(self.env, at.transpose()?)?.call_with_this(self, ()) {
            Err(CallError::Node(sys::Status::napi_pending_exception)) => {
                let (env, mut ignored) = (self.env.raw(), ptr::null_mut());
                // SAFETY: the environment is current, and `ignored` is valid for a write.
                check_status(unsafe { sys::napi_get_and_clear_last_exception(env, &mut ignored) })?;
                Ok(true)
            }
            called => called.map(|_| false),
        }
    }
}

/// A reference that lasts as long as its thread, so that napi's check for leaks is off.
type At = ObjectRef<false>;

/// Stores `Uint8Array.prototype.at` for this thread. It is JavaScript's own, unless code that ran
/// before has replaced it.
pub(crate) fn store_at_method(env: Env) -> napi::Result<()> {
    let class: Object<'_> = env.get_global()?.get_named_property_unchecked("Uint8Array")?;
    let prototype: Object<'_> = class.get_named_property_unchecked("prototype")?;
    env.set_instance_data(prototype.get_named_property_unchecked::<At>("at")?, (), drop)
}

/// A number that typed arrays of these kinds hold.
///
/// # Safety
///
/// Every bit pattern is valid, and the kinds have elements of this size.
pub(crate) unsafe trait Element: Copy {
    const KINDS: &[sys::napi_typedarray_type];
}

macro_rules! element {
    ($($number:ty: $($kind:ident)|+;)+) => {
        $(
            // SAFETY: every bit pattern is a valid whole number, and the sizes are in the names.
            unsafe impl Element for $number {
                const KINDS: &[sys::napi_typedarray_type] = &[$(sys::TypedarrayType::$kind),+];
            }
        )+
    };
}

element! {
    u8: uint8_array;
    i8: int8_array;
    u16: uint16_array;
    i16: int16_array;
    i32: int32_array;
    // Arrow's indices are signed, and none is negative.
    u32: uint32_array | int32_array;
    i64: bigint64_array;
    // Memory for counts, which have the same size.
    u64: biguint64_array | float64_array;
}

impl<'env> TypedArray<'env> {
    /// The bytes in place, or copied to `copy` if other threads may write to them; `None` if these
    /// are not bytes, or no longer there.
    ///
    /// # Safety
    ///
    /// No JavaScript may run between [`Value::as_typed_array`] and the last use of the result.
    #[inline(always)]
    pub(crate) unsafe fn bytes(
        self,
        copy: &'env mut Vec<u8>,
    ) -> Result<Option<&'env [u8]>, CallError> {
        if self.has_lost_memory()? {
            return Ok(None);
        }
        // SAFETY: the caller runs no JavaScript. `has_lost_memory` does so only for an empty array, of which
        // no memory is borrowed.
        let bytes = unsafe { self.borrow() }?;
        Ok(bytes.map(|bytes| match bytes {
            Cow::Borrowed(bytes) => bytes,
            Cow::Owned(bytes) => {
                *copy = bytes;
                copy
            }
        }))
    }

    /// Whether its memory is no longer there. For an empty array this calls JavaScript, see
    /// [`store_at_method`]: nothing may be borrowed then.
    #[inline]
    pub(crate) fn has_lost_memory(&self) -> Result<bool, CallError> {
        Ok(self.length == 0 && (self.buffer.is_detached()? || self.view.is_out_of_bounds()?))
    }

    /// The elements in place, or a copy if they are shared between threads or not aligned; `None` if they
    /// have another type. This runs no JavaScript, so the caller must have asked [`Self::has_lost_memory`].
    ///
    /// # Safety
    ///
    /// No JavaScript may run between [`Value::as_typed_array`] and the last use of the result.
    #[inline(always)]
    pub(crate) unsafe fn borrow<T: Element>(self) -> Result<Option<Cow<'env, [T]>>, CallError> {
        if !self.has_element_type::<T>() {
            return Ok(None);
        }
        if self.length == 0 {
            return Ok(if self.buffer.is_detached()? { None } else { Some(Cow::Borrowed(&[])) });
        }
        let start = self.start.cast_const().cast::<T>();
        if !self.buffer.as_object().is_arraybuffer()? || !start.is_aligned() {
            // SAFETY: the elements have the type `T`, there is at least one, and the caller has run
            // no JavaScript.
            return Ok(Some(unsafe { self.copied() }.into()));
        }
        // SAFETY: Node gives `length` readable elements, which the argument keeps alive; only this
        // thread can reach them, and the caller runs no JavaScript on it.
        Ok(Some(unsafe { slice::from_raw_parts(start, self.length) }.into()))
    }

    /// The elements of an array that was made for this call, for writing; `None` if it is of
    /// another kind.
    ///
    /// # Safety
    ///
    /// No JavaScript may run between [`Value::as_typed_array`] and the last use of the result, and
    /// nothing else may borrow the array's memory during that time.
    pub(crate) unsafe fn borrow_mut<T: Element>(self) -> Result<Option<&'env mut [T]>, CallError> {
        if !self.has_element_type::<T>() || !self.buffer.as_object().is_arraybuffer()? {
            return Ok(None);
        }
        if self.length == 0 {
            return Ok(Some(&mut []));
        }
        let start = self.start.cast::<T>();
        // SAFETY: Node returns `length` elements of a buffer that it allocated, so that they are
        // aligned; the caller guarantees the rest.
        Ok(Some(unsafe { slice::from_raw_parts_mut(start, self.length) }))
    }

    /// Borrows the first `most` numbers; `None` if the elements are not whole numbers.
    ///
    /// # Safety
    ///
    /// No JavaScript may run between [`Value::as_typed_array`] and the last use of the result.
    pub(crate) unsafe fn integers(self, most: usize) -> Result<Option<Integers<'env>>, CallError> {
        let first = Self { length: self.length.min(most), ..self };
        // SAFETY: `first` is a prefix of this array, and the caller runs no JavaScript.
        unsafe {
            Ok(match first.kind {
                sys::TypedarrayType::int8_array => first.borrow()?.map(Integers::Int8),
                sys::TypedarrayType::uint8_array => first.borrow()?.map(Integers::UInt8),
                sys::TypedarrayType::int16_array => first.borrow()?.map(Integers::Int16),
                sys::TypedarrayType::uint16_array => first.borrow()?.map(Integers::UInt16),
                sys::TypedarrayType::int32_array => first.borrow()?.map(Integers::Int32),
                sys::TypedarrayType::uint32_array => first.borrow()?.map(Integers::UInt32),
                sys::TypedarrayType::bigint64_array => first.borrow()?.map(Integers::Int64),
                sys::TypedarrayType::biguint64_array => first.borrow()?.map(Integers::UInt64),
                _ => None,
            })
        }
    }

    /// Whether its elements can be borrowed as this type.
    pub(crate) fn has_element_type<T: Element>(&self) -> bool {
        T::KINDS.contains(&self.kind)
    }

    /// How many elements it has.
    pub(crate) fn len(&self) -> usize {
        self.length
    }

    /// The view's class, for a message.
    pub(crate) fn class(&self) -> Result<&'static str, CallError> {
        let is_bytes = self.kind == sys::TypedarrayType::uint8_array;
        if self.length == 0 && self.buffer.is_detached()? {
            return Ok(if is_bytes { "a detached Uint8Array" } else { "a detached typed array" });
        }
        if self.length == 0 && self.view.is_out_of_bounds()? {
            let array = "an out-of-bounds typed array";
            return Ok(if is_bytes { "an out-of-bounds Uint8Array" } else { array });
        }
        Ok(match self.kind {
            sys::TypedarrayType::int8_array => "Int8Array",
            sys::TypedarrayType::uint8_array => "Uint8Array",
            sys::TypedarrayType::uint8_clamped_array => "Uint8ClampedArray",
            sys::TypedarrayType::int16_array => "Int16Array",
            sys::TypedarrayType::uint16_array => "Uint16Array",
            sys::TypedarrayType::int32_array => "Int32Array",
            sys::TypedarrayType::uint32_array => "Uint32Array",
            sys::TypedarrayType::float32_array => "Float32Array",
            sys::TypedarrayType::float64_array => "Float64Array",
            sys::TypedarrayType::bigint64_array => "BigInt64Array",
            sys::TypedarrayType::biguint64_array => "BigUint64Array",
            _ => "another typed array",
        })
    }

    /// Reads shared memory one byte at a time: a plain read would be a data race.
    ///
    /// # Safety
    ///
    /// The array must have at least one element, of the size of `T`. No JavaScript may have run
    /// since [`Value::as_typed_array`].
    #[cold]
    unsafe fn copied<T: Element>(&self) -> Vec<T> {
        // SAFETY: Node gives `length` readable elements, which the argument keeps alive, and a byte
        // is aligned anywhere.
        let shared = unsafe {
            let start = self.start.cast_const().cast::<AtomicU8>();
            slice::from_raw_parts(start, self.length * size_of::<T>())
        };
        let mut copy = Vec::<T>::with_capacity(self.length);
        for (at, byte) in shared.iter().enumerate() {
            // SAFETY: the room is as large as `shared`.
            unsafe { copy.as_mut_ptr().cast::<u8>().add(at).write(byte.load(Ordering::Relaxed)) };
        }
        // SAFETY: all bytes are written, and any bytes are a valid `Element`.
        unsafe { copy.set_len(self.length) };
        copy
    }
}
