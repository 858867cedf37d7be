//! The option `keyFormat` of the functions for one key.

use napi::bindgen_prelude::{BufferSlice, Result};
use napi_derive::napi;

use crate::convert::error::throw_on_error;
use crate::convert::hint::KeyName;
use crate::convert::key_format;
use crate::convert::options::OptionsReader;
use crate::convert::text::KeyBuffer;
use crate::convert::value::Value;

/// Returns the bytes of a key in the format that the options name, or the key itself if they name none.
#[napi(catch_unwind)]
fn formatted_key<'env>(key: Value<'env>, options: Value<'env>) -> Result<Value<'env>> {
    throw_on_error(key.env, || {
        let Some(format) = OptionsReader::read(options, key_format::read_option)? else {
            return Ok(key);
        };
        let (mut buffer, mut encoded) = (KeyBuffer::new(), Vec::new());
        match key_format::encode(key, KeyName::Single, format, &mut buffer, &mut encoded)? {
            Some(bytes) => Value::new(key.env, BufferSlice::copy_from(&key.env, bytes)?),
            None => Ok(key),
        }
    })
}
