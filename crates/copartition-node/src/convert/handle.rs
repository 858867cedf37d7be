//! Handles: a partitioner and its count, or a drop-in partitioner, as one number that JavaScript
//! keeps. A native object would have to be unwrapped (which takes as long as the rest of a call),
//! checked for its type, and freed.

use copartition::{DropIn, PARTITIONER_ROWS, PartitionCount, Partitioner, Unassigned};
use napi::sys;

use crate::convert::error::CallError;
use crate::convert::value::Value;

/// Makes the handle of a `Partitioner`.
pub(crate) fn encode_with_count(partitioner: &Partitioner, n: PartitionCount) -> f64 {
    encode(partitioner, n.get())
}

/// Reads the handle of a `Partitioner`.
#[inline]
pub(crate) fn decode_with_count(
    handle: Value<'_>,
) -> Result<(&'static Partitioner, PartitionCount), CallError> {
    let (partitioner, n) = decode(handle)?;
    Ok((partitioner, PartitionCount::new(n).ok_or_else(invalid_handle)?))
}

/// Makes the handle of a partitioner without a count.
pub(crate) fn encode_without_count(partitioner: &Partitioner) -> f64 {
    encode(partitioner, 0)
}

/// Reads the handle of a partitioner without a count.
#[inline]
pub(crate) fn decode_without_count(handle: Value<'_>) -> Result<&'static Partitioner, CallError> {
    Ok(decode(handle)?.0)
}

/// Makes the handle of a drop-in partitioner.
pub(crate) fn encode_drop_in(partitioner: &Partitioner, unassigned: Unassigned) -> f64 {
    encode(partitioner, Unassigned::ALL.iter().take_while(|it| **it != unassigned).count() as u32)
}

/// Reads the handle of a drop-in partitioner.
#[inline]
pub(crate) fn decode_drop_in(handle: Value<'_>) -> Result<DropIn, CallError> {
    let (partitioner, choice) = decode(handle)?;
    Ok(DropIn::new(partitioner, *Unassigned::ALL.get(choice as usize).ok_or_else(invalid_handle)?))
}

/// Reads a drop-in's choice for unassigned records. In kafkajs and @platformatic/kafka the
/// partitioner must place them: for these clients `client` is their own round robin.
pub(crate) fn decode_unassigned_policy(handle: Value<'_>) -> Result<Unassigned, CallError> {
    match decode_drop_in(handle)?.unassigned() {
        Unassigned::Client => Ok(Unassigned::RoundRobin),
        unassigned => Ok(unassigned),
    }
}

/// The partitioner's row is in the low bits. So a usual handle is a small integer, which V8 passes
/// without making an object for it.
const ROW_RADIX: u64 = PARTITIONER_ROWS.len().next_power_of_two() as u64;

fn encode(partitioner: &Partitioner, number: u32) -> f64 {
    let row = PARTITIONER_ROWS.iter().take_while(|row| row.name() != partitioner.name()).count();
    (u64::from(number) * ROW_RADIX + row as u64) as f64
}

#[inline]
fn decode(handle: Value<'_>) -> Result<(&'static Partitioner, u32), CallError> {
    // x86-64 converts a double to a signed number faster than to an unsigned one.
    let bits = (handle.as_f64()?.ok_or_else(invalid_handle)? as i64).cast_unsigned();
    Ok((
        PARTITIONER_ROWS.get((bits % ROW_RADIX) as usize).ok_or_else(invalid_handle)?,
        (bits / ROW_RADIX) as u32,
    ))
}

#[cold]
fn invalid_handle() -> CallError {
    CallError::Node(sys::Status::napi_invalid_arg)
}
