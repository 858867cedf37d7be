//! Partition counts, read as doubles: Node-API's integers would turn 2^32+1 into 1.

use copartition::{Error, PartitionCount};
use napi::ValueType;

use crate::convert::error::CallError;
use crate::convert::type_error::type_name;
use crate::convert::value::Value;

/// Reads a partition count.
///
/// # Errors
///
/// `partition_count` for every value but a whole number in range, a BigInt included.
#[inline]
pub(crate) fn read(value: Value<'_>) -> Result<PartitionCount, CallError> {
    if let Some(number) = value.as_f64()? {
        let whole = number as u32;
        if f64::from(whole) == number
            && let Some(count) = PartitionCount::new(whole)
        {
            return Ok(count);
        }
    }
    refuse(value)
}

#[cold]
fn refuse(value: Value<'_>) -> Result<PartitionCount, CallError> {
    let got = match value.value_type()? {
        // Printed like in JavaScript: 1e+300, not 300 zeros.
        ValueType::Number => value.coerce_to_string()?,
        ValueType::Null | ValueType::Undefined => type_name(value)?.into(),
        ValueType::Object | ValueType::External => "an object".into(),
        _ => format!("a {}", type_name(value)?),
    };
    Err(Error::partition_count(got).into())
}
