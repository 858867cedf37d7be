//! Whole numbers, read as doubles or BigInts, without rounding or truncation.
//!
//! Every reader fails with `key_range` for a fraction or a number out of range, and with `key_type`
//! for another type. `what` is the value's name in the message.

use std::fmt::Display;
use std::ops::RangeInclusive;

use copartition::{Error, PartitionCount};

use crate::convert::error::CallError;
use crate::convert::type_error::type_error;
use crate::convert::value::Value;

/// The whole numbers that doubles represent exactly.
pub(crate) const SAFE: RangeInclusive<i64> = -((1 << 53) - 1)..=(1 << 53) - 1;

/// Reads a number in `range`, whose ends must be exact as doubles.
pub(crate) fn read_number(
    value: Value<'_>,
    what: impl Display,
    range: RangeInclusive<i64>,
) -> Result<i64, CallError> {
    let Some(number) = value.as_f64()? else {
        return Err(type_error(what, "a number", value));
    };
    let whole = number as i64;
    if whole as f64 == number && range.contains(&whole) {
        return Ok(whole);
    }
    Err(range_error(range, what, value))
}

/// Reads a number from 0 to 2^32-1.
pub(crate) fn read_u32(value: Value<'_>, what: &str) -> Result<u32, CallError> {
    Ok(read_number(value, what, 0..=u32::MAX.into())? as u32)
}

/// Reads a number from 0 to 2^31-1, the range of an index in Java.
pub(crate) fn read_index(value: Value<'_>, what: &str) -> Result<u32, CallError> {
    Ok(read_number(value, what, 0..=i32::MAX.into())? as u32)
}

/// Reads one of `n` partitions.
pub(crate) fn read_partition(
    value: Value<'_>,
    what: &str,
    n: PartitionCount,
) -> Result<u32, CallError> {
    Ok(read_number(value, what, 0..=i64::from(n.get()) - 1)? as u32)
}

/// Reads a number or a BigInt in `range`. Columns of 64 bits have BigInts.
pub(crate) fn read_number_or_bigint(
    value: Value<'_>,
    what: impl Display,
    range: RangeInclusive<i64>,
) -> Result<i64, CallError> {
    match value.as_bigint()? {
        Some((whole, true)) if range.contains(&whole) => Ok(whole),
        Some(_) => Err(range_error(range, what, value)),
        None => read_number(value, what, range),
    }
}

/// Reads a Java long: a BigInt of 64 bits, or a number in [`SAFE`].
pub(crate) fn read_long(value: Value<'_>, what: impl Display) -> Result<i64, CallError> {
    match value.as_bigint()? {
        Some((whole, true)) => Ok(whole),
        Some((_, false)) => Err(range_error(i64::MIN..=i64::MAX, what, value)),
        None if value.as_f64()?.is_some() => {
            read_number(value, format_args!("{what} as a number"), SAFE)
        }
        None => Err(type_error(what, "a bigint or a number", value)),
    }
}

#[cold]
fn range_error(range: RangeInclusive<i64>, what: impl Display, value: Value<'_>) -> CallError {
    match value.coerce_to_string() {
        // Printed like in JavaScript: 1e+300, not 300 zeros.
        Ok(got) => Error::key_range(&what.to_string(), range.start(), range.end(), got).into(),
        Err(failure) => failure,
    }
}
