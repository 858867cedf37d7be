//! The error for a value of the wrong type.

use std::fmt::Display;

use copartition::Error;
use napi::{JsValue, ValueType};

use crate::convert::error::CallError;
use crate::convert::value::Value;

/// Makes the error `key_type`; `what` is the value's name, and `wanted` the valid types.
#[cold]
pub(crate) fn type_error(what: impl Display, wanted: &str, value: Value<'_>) -> CallError {
    match type_name(value) {
        Ok(got) => Error::argument_type(&what.to_string(), wanted, got).into(),
        Err(failure) => failure,
    }
}

/// The value's type in JavaScript's words: its class, if Node-API can return that without running
/// code.
pub(crate) fn type_name(value: Value<'_>) -> Result<&'static str, CallError> {
    if let Some(array) = value.as_typed_array()? {
        return array.class();
    }
    Ok(match value.value_type()? {
        ValueType::Undefined => "undefined",
        ValueType::Null => "null",
        ValueType::Boolean => "boolean",
        ValueType::Number => "number",
        ValueType::String => "string",
        ValueType::Symbol => "symbol",
        ValueType::Function => "function",
        ValueType::BigInt => "bigint",
        _ if value.as_object().is_arraybuffer()? => "ArrayBuffer",
        _ if value.as_object().is_dataview()? => "DataView",
        _ => "object",
    })
}
