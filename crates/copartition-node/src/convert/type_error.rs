//! Builds the error for an argument that has the wrong JavaScript type.

use std::fmt::Display;

use copartition::Error;
use napi::{JsValue, ValueType};

use crate::convert::error::CallError;
use crate::convert::value::Value;

/// Returns an error with the code `key_type`, which says that `name` must be `expected` (such as
/// "a string") and names the actual type of `value`.
#[cold]
pub(crate) fn type_error(name: impl Display, expected: &str, value: Value<'_>) -> CallError {
    match type_name(value) {
        Ok(actual) => Error::argument_type(&name.to_string(), expected, actual).into(),
        Err(error) => error,
    }
}

/// Returns the name of a value's JavaScript type, for error messages.
///
/// An object is named by its class only if it holds binary data. Node-API can identify those
/// classes without running the user's code.
pub(crate) fn type_name(value: Value<'_>) -> Result<&'static str, CallError> {
    if let Some(array) = value.as_typed_array()? {
        return array.type_name();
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
