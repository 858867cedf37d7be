//! Reads integers from JavaScript numbers and BigInts, without rounding or truncation.
//!
//! Every reader fails with the code `key_range` for a fraction or a value out of range, and with
//! `key_type` for another type. The parameter `name` is the value's name in the error message.

use std::fmt::Display;
use std::ops::RangeInclusive;

use copartition::{Error, PartitionCount};

use crate::convert::error::CallError;
use crate::convert::type_error::type_error;
use crate::convert::value::{BigIntValue, Value};

/// JavaScript's `Number.MAX_SAFE_INTEGER`. A larger number may be the result of rounding.
pub(crate) const MAX_SAFE_INTEGER: i64 = (1 << 53) - 1;

/// Reads a number in `range`. Both bounds must be exactly representable as doubles.
pub(crate) fn read_number(
    value: Value<'_>,
    name: impl Display,
    range: RangeInclusive<i64>,
) -> Result<i64, CallError> {
    let Some(number) = value.as_f64()? else {
        return Err(type_error(name, "a number", value));
    };
    let integer = number as i64;
    if integer as f64 == number && range.contains(&integer) {
        return Ok(integer);
    }
    Err(range_error(range, name, value))
}

/// Reads a number from 0 to 2^32-1.
pub(crate) fn read_u32(value: Value<'_>, name: &str) -> Result<u32, CallError> {
    Ok(read_number(value, name, 0..=u32::MAX.into())? as u32)
}

/// Reads a number from 0 to 2^31-1, the range of an index in Java.
pub(crate) fn read_index(value: Value<'_>, name: &str) -> Result<u32, CallError> {
    Ok(read_number(value, name, 0..=i32::MAX.into())? as u32)
}

/// Reads the id of a partition of a topic that has `count` partitions.
pub(crate) fn read_partition(
    value: Value<'_>,
    name: &str,
    count: PartitionCount,
) -> Result<u32, CallError> {
    let last_partition = i64::from(count.get()) - 1;
    Ok(read_number(value, name, 0..=last_partition)? as u32)
}

/// Reads a number or a BigInt in `range`. The elements of a 64-bit column are BigInts.
pub(crate) fn read_number_or_bigint(
    value: Value<'_>,
    name: impl Display,
    range: RangeInclusive<i64>,
) -> Result<i64, CallError> {
    match value.as_bigint()? {
        Some(BigIntValue::Int64(integer)) if range.contains(&integer) => Ok(integer),
        Some(_) => Err(range_error(range, name, value)),
        None => read_number(value, name, range),
    }
}

/// Reads a Java `long`: a BigInt that fits into an `i64`, or a number whose magnitude is at most
/// [`MAX_SAFE_INTEGER`].
pub(crate) fn read_long(value: Value<'_>, name: impl Display) -> Result<i64, CallError> {
    match value.as_bigint()? {
        Some(BigIntValue::Int64(integer)) => Ok(integer),
        Some(BigIntValue::OutOfRange) => Err(range_error(i64::MIN..=i64::MAX, name, value)),
        None if value.as_f64()?.is_some() => {
            let safe_integers = -MAX_SAFE_INTEGER..=MAX_SAFE_INTEGER;
            read_number(value, format_args!("{name} as a number"), safe_integers)
        }
        None => Err(type_error(name, "a bigint or a number", value)),
    }
}

#[cold]
fn range_error(range: RangeInclusive<i64>, name: impl Display, value: Value<'_>) -> CallError {
    // JavaScript formats the number, so that the message shows 1e+300 and not 300 zeros.
    match value.coerce_to_string() {
        Ok(actual) => {
            Error::key_range(&name.to_string(), range.start(), range.end(), actual).into()
        }
        Err(error) => error,
    }
}
