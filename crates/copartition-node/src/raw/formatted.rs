//! The per-record functions for a call with the option `keyFormat`. Each one takes the arguments of
//! its counterpart in the [parent module](super), followed by the index of the format.
//!
//! They are separate functions, so that a call without a format does not read one more argument.

use crate::convert::error::CallError;
use crate::convert::value::Value;
use crate::convert::{handle, key, key_format, partition_count};

/// Implements the package's `partition`.
#[inline]
pub(super) fn partition(
    [key, partitions, handle, format]: [Value<'_>; 4],
) -> Result<Option<u32>, CallError> {
    let partitioner = handle::decode_without_count(handle)?;
    let format = key_format::read_index_for(partitioner, format)?;
    key_format::with_encoded(key, format, |bytes| {
        Ok(partitioner.partition(bytes, partition_count::read(partitions)?)?)
    })
}

/// Implements the method `partition` of the class `Partitioner`.
#[inline]
pub(super) fn partitioner_partition(
    [key, handle, format]: [Value<'_>; 3],
) -> Result<Option<u32>, CallError> {
    let (partitioner, count) = handle::decode_with_count(handle)?;
    let format = key_format::read_index_for(partitioner, format)?;
    key_format::with_encoded(key, format, |bytes| Ok(partitioner.partition(bytes, count)?))
}

/// Implements the method `hash` of the class `Partitioner`.
pub(super) fn partitioner_hash([key, handle, format]: [Value<'_>; 3]) -> Result<u32, CallError> {
    let (partitioner, _) = handle::decode_with_count(handle)?;
    let format = key_format::read_index_for(partitioner, format)?;
    key_format::with_encoded(key, format, |bytes| {
        Ok(partitioner.hash(bytes.ok_or_else(|| key::required_key_error(key))?)?)
    })
}

/// Implements `murmur2` and the package's other hash functions.
pub(super) fn hash_with(
    [key, format]: [Value<'_>; 2],
    hash: fn(&[u8]) -> u32,
) -> Result<u32, CallError> {
    key_format::with_encoded(key, key_format::read_index(format)?, |bytes| {
        bytes.map(hash).ok_or_else(|| key::required_key_error(key))
    })
}
