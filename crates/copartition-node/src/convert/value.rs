//! A JavaScript value of any type, with readers that never coerce it.

use std::ffi::CStr;
use std::marker::PhantomData;
use std::ptr;

use napi::bindgen_prelude::*;

use crate::convert::error::{CallError, check_status};

type Result<T> = std::result::Result<T, CallError>;

/// A JavaScript value, alive as long as the call that it belongs to.
#[derive(Clone, Copy)]
pub(crate) struct Value<'env> {
    pub(crate) env: Env,
    raw: sys::napi_value,
    call: PhantomData<&'env ()>,
}

impl FromNapiValue for Value<'_> {
    #[inline]
    unsafe fn from_napi_value(env: sys::napi_env, raw: sys::napi_value) -> napi::Result<Self> {
        // SAFETY: the caller passes a live handle of the current environment.
        Ok(unsafe { Self::from_raw(env, raw) })
    }
}

impl ToNapiValue for Value<'_> {
    unsafe fn to_napi_value(_: sys::napi_env, value: Self) -> napi::Result<sys::napi_value> {
        Ok(value.raw)
    }
}

impl<'env> Value<'env> {
    /// Converts a Rust value.
    #[inline]
    pub(crate) fn new(env: Env, value: impl ToNapiValue) -> Result<Self> {
        let raw = value.into_unknown(&env)?.raw();
        // SAFETY: napi has just made the handle in the current scope of `env`.
        Ok(unsafe { Self::from_raw(env.raw(), raw) })
    }

    /// Wraps a handle of Node-API.
    ///
    /// # Safety
    ///
    /// `env` must be the current environment, and `raw` a handle of it whose scope stays open while
    /// the result is used.
    #[inline]
    pub(crate) unsafe fn from_raw(env: sys::napi_env, raw: sys::napi_value) -> Self {
        Self { env: Env::from_raw(env), raw, call: PhantomData }
    }

    /// Returns the handle for Node-API.
    #[inline]
    pub(crate) fn raw(self) -> sys::napi_value {
        self.raw
    }

    /// The value with napi's methods. Node-API checks its type in each of them.
    #[inline]
    pub(crate) fn as_object(self) -> Object<'env> {
        Object::from_raw(self.env.raw(), self.raw)
    }

    fn cast<T: FromNapiValue>(self) -> Result<T> {
        Ok(T::from_unknown(self.as_object().to_unknown())?)
    }

    /// The result of `typeof`, but `null` is not an object.
    #[inline]
    pub(crate) fn value_type(self) -> Result<ValueType> {
        Ok(self.as_object().to_unknown().get_type()?)
    }

    /// The value, or `None` for undefined.
    pub(crate) fn as_defined(self) -> Result<Option<Self>> {
        Ok((self.value_type()? != ValueType::Undefined).then_some(self))
    }

    /// Whether it is null or undefined.
    pub(crate) fn is_nullish(self) -> Result<bool> {
        Ok(matches!(self.value_type()?, ValueType::Null | ValueType::Undefined))
    }

    /// The boolean, or `None` when it is not one.
    pub(crate) fn as_bool(self) -> Result<Option<bool>> {
        (self.value_type()? == ValueType::Boolean).then(|| self.cast()).transpose()
    }

    /// The string's UTF-16 units, including lone surrogates; `None` when it is not a string.
    pub(crate) fn to_utf16(self) -> Result<Option<Utf16String>> {
        (self.value_type()? == ValueType::String).then(|| self.cast()).transpose()
    }

    /// The milliseconds of a `Date`, NaN for an invalid one; `None` when it is not one.
    pub(crate) fn as_date_millis(self) -> Result<Option<f64>> {
        self.as_object().is_date()?.then(|| Ok(self.cast::<Date<'_>>()?.value_of()?)).transpose()
    }

    /// The number, or `None` when it is not one. napi would need a second call for the type.
    #[inline]
    pub(crate) fn as_f64(self) -> Result<Option<f64>> {
        let mut number = 0.0;
        // SAFETY: the value belongs to this call, and `number` is valid for a write.
        match unsafe { sys::napi_get_value_double(self.env.raw(), self.raw, &mut number) } {
            sys::Status::napi_number_expected => Ok(None),
            status => check_status(status).map(|()| Some(number)),
        }
    }

    /// The BigInt's low 64 bits, and whether they are all of it; `None` when it is not one. napi's
    /// `BigInt` would allocate for each record.
    pub(crate) fn as_bigint(self) -> Result<Option<(i64, bool)>> {
        let (env, mut low, mut whole) = (self.env.raw(), 0, false);
        // SAFETY: the value belongs to this call, and both places are valid for a write.
        match unsafe { sys::napi_get_value_bigint_int64(env, self.raw, &mut low, &mut whole) } {
            sys::Status::napi_bigint_expected => Ok(None),
            status => check_status(status).map(|()| Some((low, whole))),
        }
    }

    /// The length of an array; `None` when it is not one.
    pub(crate) fn array_length(self) -> Result<Option<u32>> {
        let array = self.as_object();
        Ok(array.is_array()?.then(|| array.get_array_length_unchecked()).transpose()?)
    }

    /// The element of an array, or undefined. May run the user's code (a getter).
    pub(crate) fn get_element(self, index: u32) -> Result<Self> {
        Ok(self.as_object().get_element(index)?)
    }

    /// Calls `read` with each element; `None` if it is not an array. May run the user's code.
    pub(crate) fn map_elements<T>(
        self,
        read: impl Fn(Self) -> Result<T>,
    ) -> Result<Option<Vec<T>>> {
        let Some(length) = self.array_length()? else { return Ok(None) };
        (0..length).map(|index| read(self.get_element(index)?)).collect::<Result<_>>().map(Some)
    }

    /// Sets an existing element of an array. For a missing one, a setter in `Object.prototype`
    /// could run.
    pub(crate) fn set_element(self, index: u32, value: impl ToNapiValue) -> Result<()> {
        Ok(self.as_object().set_element(index, value.into_unknown(&self.env)?)?)
    }

    /// A property of an object, or undefined. May run the user's code (a getter).
    pub(crate) fn get_property(self, name: &CStr) -> Result<Self> {
        Ok(self.as_object().get_c_named_property_unchecked(name)?)
    }

    /// Defines an own property. An assignment could run a setter in `Object.prototype`, and napi's
    /// `Property` makes an object and a reference for each value.
    pub(crate) fn define_property(
        self,
        name: &str,
        value: impl ToNapiValue,
        attributes: PropertyAttributes,
    ) -> Result<()> {
        let property = sys::napi_property_descriptor {
            utf8name: ptr::null(),
            name: Self::new(self.env, name)?.raw,
            method: None,
            getter: None,
            setter: None,
            value: Self::new(self.env, value)?.raw,
            attributes: attributes.into(),
            data: ptr::null_mut(),
        };
        // SAFETY: all three values belong to this call.
        check_status(unsafe { sys::napi_define_properties(self.env.raw(), self.raw, 1, &property) })
    }

    /// Calls the function without a `this`. Runs the user's code.
    pub(crate) fn call(self, arguments: impl JsValuesTupleIntoVec) -> Result<Self> {
        self.call_with_this((), arguments)
    }

    /// Calls the function as a method of `this`. Runs the user's code.
    pub(crate) fn call_with_this(
        self,
        this: impl ToNapiValue,
        arguments: impl JsValuesTupleIntoVec,
    ) -> Result<Self> {
        // `apply` leaves an exception pending. In WebAssembly, `call` would replace it by a copy.
        Ok(self.cast::<Function<'_, _, Self>>()?.apply(this, arguments)?)
    }
}

/// Runs `read` and then releases the JavaScript values that it used. Otherwise a call with many
/// elements would keep all of them alive.
///
/// # Safety
///
/// No [`Value`] that `read` obtains may be used after it returns.
pub(crate) unsafe fn with_handle_scope(env: Env, read: impl FnOnce() -> Result<()>) -> Result<()> {
    env.run_in_scope(|| Ok(read()))?
}
