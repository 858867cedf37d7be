//! Reads a topic's partition count from a JavaScript number.
//!
//! The number is read as a double, because Node-API's integer conversion would turn 2^32+1 into 1.

use copartition::{Error, PartitionCount};
use napi::ValueType;

use crate::convert::error::CallError;
use crate::convert::type_error::type_name;
use crate::convert::value::Value;

/// Reads a partition count.
///
/// # Errors
///
/// Fails with the code `partition_count` unless the value is an integral number in the valid
/// range. A BigInt is rejected too.
#[inline]
pub(crate) fn read(value: Value<'_>) -> Result<PartitionCount, CallError> {
    if let Some(number) = value.as_f64()? {
        let integer = number as u32;
        if f64::from(integer) == number
            && let Some(count) = PartitionCount::new(integer)
        {
            return Ok(count);
        }
    }
    reject(value)
}

/// Always fails, with an error that describes the invalid count.
#[cold]
fn reject(value: Value<'_>) -> Result<PartitionCount, CallError> {
    let actual = match value.value_type()? {
        // JavaScript formats the number, so that the message shows 1e+300 and not 300 zeros.
        ValueType::Number => value.coerce_to_string()?,
        ValueType::Null | ValueType::Undefined => type_name(value)?.into(),
        ValueType::Object | ValueType::External => "an object".into(),
        _ => format!("a {}", type_name(value)?),
    };
    Err(Error::partition_count(actual).into())
}
