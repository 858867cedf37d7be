//! The partition or the hash of one key.

use crate::convert::failure::Failure;
use crate::convert::text::KeyBuffer;
use crate::convert::value::Value;
use crate::convert::{count, handle, key};

/// `partition(key, partitions, partitioner)`, with the partitioner's row in place of its name.
#[inline]
pub(super) fn partition([key, partitions, row]: [Value<'_>; 3]) -> Result<Option<u32>, Failure> {
    let (n, partitioner) = (count::read(partitions)?, handle::row(row)?);
    Ok(partitioner.partition(key::read(key, &mut KeyBuffer::new())?, n)?)
}

/// `Partitioner#partition`.
#[inline]
pub(super) fn place([key, handle]: [Value<'_>; 2]) -> Result<Option<u32>, Failure> {
    let (partitioner, n) = handle::partitioner(handle)?;
    Ok(partitioner.partition(key::read(key, &mut KeyBuffer::new())?, n)?)
}

/// `Partitioner#hash`.
pub(super) fn hash([key, handle]: [Value<'_>; 2]) -> Result<u32, Failure> {
    let (partitioner, _) = handle::partitioner(handle)?;
    Ok(partitioner.hash(key::read_data(key, &mut KeyBuffer::new())?)?)
}

/// `murmur2(key)` and the other hash functions.
pub(super) fn hash_with([key]: [Value<'_>; 1], hash: fn(&[u8]) -> u32) -> Result<u32, Failure> {
    Ok(hash(key::read_data(key, &mut KeyBuffer::new())?))
}
