//! Applies the option `keyFormat` for the functions that take one key, such as `partition`.
//!
//! JavaScript first encodes the key here and then passes the bytes to a function in [`crate::raw`],
//! so those functions never have to read options.

use napi::bindgen_prelude::{BufferSlice, Result};
use napi_derive::napi;

use crate::convert::error::throw_on_error;
use crate::convert::hint::KeyName;
use crate::convert::key_format;
use crate::convert::options::read_options;
use crate::convert::text::KeyBuffer;
use crate::convert::value::Value;

/// Returns the key's bytes in the format `options.keyFormat`. Returns the key unchanged if that
/// option is unset, or if the key is null or undefined.
#[napi(catch_unwind)]
fn formatted_key<'env>(key: Value<'env>, options: Value<'env>) -> Result<Value<'env>> {
    throw_on_error(key.env, || {
        let Some(format) = read_options(options, key_format::read_option)? else { return Ok(key) };

        let mut buffer = KeyBuffer::new();
        let mut encoded = Vec::new();
        match key_format::encode(key, KeyName::Single, format, &mut buffer, &mut encoded)? {
            Some(bytes) => key.new_in_same_call(BufferSlice::copy_from(&key.env, bytes)?),
            None => Ok(key),
        }
    })
}
