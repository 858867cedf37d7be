//! Arguments of `#[napi]` functions that are checked before the function runs.

use copartition::{ErrorId, PartitionCount, Resolved};
use napi::bindgen_prelude::{FromNapiValue, JsValue, Result, ValueType, sys};

use crate::convert::value::Value;
use crate::convert::{key, name, partition_count};

/// Declares `FromNapiValue` newtypes, each as `Name(Inner) = reader;`. `header.d.ts` needs the
/// TypeScript type of each name.
macro_rules! arguments {
    ($($visibility:vis $name:ident($inner:ty) = $read:expr;)+) => {$(
        $visibility struct $name($visibility $inner);

        impl napi::bindgen_prelude::FromNapiValue for $name {
            unsafe fn from_napi_value(
                env: napi::sys::napi_env,
                raw: napi::sys::napi_value,
            ) -> napi::Result<Self> {
                use $crate::convert::{error, value};
                let read: fn(value::Value<'_>) -> std::result::Result<_, error::CallError> = $read;
                // SAFETY: the caller passes a live handle of the current environment.
                let argument = unsafe { value::Value::from_raw(env, raw) };
                error::throw_on_error(env.into(), || read(argument).map(Self))
            }
        }
    )+};
}
pub(crate) use arguments;

arguments! {
    pub(crate) Count(PartitionCount) = partition_count::read;
    pub(crate) PartitionerName(Resolved) = name::partitioner;
    pub(crate) ClientName(String) = |value| name::read(value, ErrorId::UnknownClient);
    pub(crate) Like(String) = |value| name::read(value, ErrorId::UnknownPartitioner);
    pub(crate) KeyText(String) = |value| key::read_text(value, "key");
}

/// An argument that may be undefined. napi's `Option` would also take null as the default.
pub(crate) struct Optional<T>(pub(crate) Option<T>);

impl<T: FromNapiValue> FromNapiValue for Optional<T> {
    unsafe fn from_napi_value(env: sys::napi_env, raw: sys::napi_value) -> Result<Self> {
        // SAFETY: the caller passes a live handle of the current environment.
        let value = unsafe { Value::from_raw(env, raw) }.as_object().to_unknown();
        let is_given = value.get_type()? != ValueType::Undefined;
        is_given.then(|| T::from_unknown(value)).transpose().map(Self)
    }
}
