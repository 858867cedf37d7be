//! Returns a Rust vector to JavaScript as an array.

use napi::bindgen_prelude::{Env, PropertyAttributes, Result, ToNapiValue, sys};

use crate::convert::error::throw_on_error;
use crate::convert::value::Value;

/// A vector that converts to a JavaScript array.
///
/// napi converts a plain `Vec` by assigning each element, which would run any setter that
/// `Object.prototype` has for that index. This type defines the elements as own properties instead.
pub(crate) struct List<T>(pub(crate) Vec<T>);

impl<T: ToNapiValue> ToNapiValue for List<T> {
    unsafe fn to_napi_value(env: sys::napi_env, list: Self) -> Result<sys::napi_value> {
        let env = Env::from_raw(env);
        throw_on_error(env, || {
            let array = Value::new(&env, env.create_array(0)?)?;
            for (index, item) in list.0.into_iter().enumerate() {
                array.define_property(&index.to_string(), item, PropertyAttributes::default())?;
            }
            Ok(array.raw())
        })
    }
}
