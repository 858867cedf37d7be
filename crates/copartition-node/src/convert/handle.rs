//! Handles: a partitioner and its count, or a drop-in partitioner, as one number that JavaScript
//! keeps. A native object would have to be unwrapped (which takes as long as the rest of a call),
//! checked for its type, and freed.

use copartition::{DropIn, PARTITIONER_ROWS, PartitionCount, Partitioner, Unassigned};
use napi::sys;

use crate::convert::failure::Failure;
use crate::convert::value::Value;

/// Makes the handle of a `Partitioner`.
pub(crate) fn of_partitioner(partitioner: &Partitioner, n: PartitionCount) -> f64 {
    pack(partitioner, n.get())
}

/// Reads the handle of a `Partitioner`.
#[inline]
pub(crate) fn partitioner(
    handle: Value<'_>,
) -> Result<(&'static Partitioner, PartitionCount), Failure> {
    let (partitioner, n) = unpack(handle)?;
    Ok((partitioner, PartitionCount::new(n).ok_or_else(invalid)?))
}

/// Makes the handle of a partitioner without a count.
pub(crate) fn of_row(partitioner: &Partitioner) -> f64 {
    pack(partitioner, 0)
}

/// Reads the handle of a partitioner without a count.
#[inline]
pub(crate) fn row(handle: Value<'_>) -> Result<&'static Partitioner, Failure> {
    Ok(unpack(handle)?.0)
}

/// Makes the handle of a drop-in partitioner.
pub(crate) fn of_drop_in(partitioner: &Partitioner, unassigned: Unassigned) -> f64 {
    pack(partitioner, Unassigned::ALL.iter().take_while(|it| **it != unassigned).count() as u32)
}

/// Reads the handle of a drop-in partitioner.
#[inline]
pub(crate) fn drop_in(handle: Value<'_>) -> Result<DropIn, Failure> {
    let (partitioner, choice) = unpack(handle)?;
    Ok(DropIn::new(partitioner, *Unassigned::ALL.get(choice as usize).ok_or_else(invalid)?))
}

/// Reads a drop-in's choice for unassigned records. In kafkajs and @platformatic/kafka the
/// partitioner must place them: for these clients `client` is their own round robin.
pub(crate) fn unassigned(handle: Value<'_>) -> Result<Unassigned, Failure> {
    match drop_in(handle)?.unassigned() {
        Unassigned::Client => Ok(Unassigned::RoundRobin),
        unassigned => Ok(unassigned),
    }
}

/// The partitioner's row is in the low bits. So a usual handle is a small integer, which V8 passes
/// without making an object for it.
const ROWS: u64 = PARTITIONER_ROWS.len().next_power_of_two() as u64;

fn pack(partitioner: &Partitioner, number: u32) -> f64 {
    let row = PARTITIONER_ROWS.iter().take_while(|row| row.name() != partitioner.name()).count();
    (u64::from(number) * ROWS + row as u64) as f64
}

#[inline]
fn unpack(handle: Value<'_>) -> Result<(&'static Partitioner, u32), Failure> {
    // x86-64 converts a double to a signed number faster than to an unsigned one.
    let bits = (handle.number()?.ok_or_else(invalid)? as i64).cast_unsigned();
    Ok((PARTITIONER_ROWS.get((bits % ROWS) as usize).ok_or_else(invalid)?, (bits / ROWS) as u32))
}

#[cold]
fn invalid() -> Failure {
    Failure::Node(sys::Status::napi_invalid_arg)
}
