//! Partition counts, read as doubles: Node-API's integers would turn 2^32+1 into 1.

use copartition::{Error, PartitionCount};
use napi::ValueType;

use crate::convert::failure::Failure;
use crate::convert::type_error::class;
use crate::convert::value::Value;

/// Reads a partition count.
///
/// # Errors
///
/// `partition_count` for every value but a whole number in range, a BigInt included.
#[inline]
pub(crate) fn read(value: Value<'_>) -> Result<PartitionCount, Failure> {
    if let Some(number) = value.number()? {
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
fn refuse(value: Value<'_>) -> Result<PartitionCount, Failure> {
    let got = match value.kind()? {
        // Printed like in JavaScript: 1e+300, not 300 zeros.
        ValueType::Number => value.printed()?,
        ValueType::Null | ValueType::Undefined => class(value)?.into(),
        ValueType::Object | ValueType::External => "an object".into(),
        _ => format!("a {}", class(value)?),
    };
    Err(Error::partition_count(got).into())
}
