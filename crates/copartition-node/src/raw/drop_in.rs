//! The per-record functions of the *drop-ins*: the partitioners in `node/clients/` that plug into a
//! Kafka client. Each drop-in is identified by a [`handle`].
//!
//! A record is *unassigned* if its key does not decide the partition, which is usually the case for
//! a null key. A *draw* is a random signed 32-bit integer that JavaScript supplies.
//!
//! These functions bypass `#[napi]` for the reason given in the [parent module](super).
//! `cargo xtask bench hooks` (`benches/hooks.mjs`) measures the drop-ins: see "Node.js" in
//! `benches/results/hooks.md`.

use copartition::Unassigned;
use copartition::assign::{Partitions, UnassignedTopic};

use crate::convert::error::CallError;
use crate::convert::text::KeyBuffer;
use crate::convert::value::Value;
use crate::convert::{handle, integer, key, partition_count, unassigned_topic};

/// Returns the partition of a key, or `None` if the record is unassigned.
#[inline]
pub(super) fn partition(
    [key, handle, partitions]: [Value<'_>; 3],
) -> Result<Option<u32>, CallError> {
    let count = partition_count::read(partitions)?;
    let drop_in = handle::decode_drop_in(handle)?;
    let mut buffer = KeyBuffer::new();
    // SAFETY: no JavaScript may run while the key is borrowed. Only the core uses the key, and the
    // core cannot call JavaScript.
    let key = unsafe { key::read_optional_lossy(key, &mut buffer) }?;
    Ok(drop_in.partition(key, count)?)
}

/// Returns the number whose remainder by the partition count is the key's partition, or `None` if
/// the record is unassigned. This serves clients that compute the remainder themselves.
#[inline]
pub(super) fn dividend([key, handle]: [Value<'_>; 2]) -> Result<Option<u32>, CallError> {
    let drop_in = handle::decode_drop_in(handle)?;
    let mut buffer = KeyBuffer::new();
    // SAFETY: no JavaScript may run while the key is borrowed. Only the core uses the key, and the
    // core cannot call JavaScript.
    let key = unsafe { key::read_optional_lossy(key, &mut buffer) }?;
    Ok(drop_in.dividend(key)?)
}

/// Returns the partition of a topic's next unassigned record, and updates `state`.
///
/// `state` is an array that `openUnassignedTopic` has filled. `available` lists the partitions that
/// have a leader, and is undefined if all of them have one.
pub(super) fn unassigned_partition(
    [state, handle, partitions, available, now_ms, draw]: [Value<'_>; 6],
) -> Result<Option<u32>, CallError> {
    let count = partition_count::read(partitions)?;
    let now_ms = number_or_zero(now_ms)? as u64;
    let draw = number_or_zero(draw)? as i32;
    let available =
        available.map_elements(|id| integer::read_partition(id, "available partition", count))?;
    let partitions = match &available {
        Some(ids) => Partitions::available(count, ids),
        None => Partitions::all(count),
    };

    let policy = handle::decode_unassigned_policy(handle)?;
    // SAFETY: the closure must not run JavaScript, and it calls only the core.
    unsafe {
        unassigned_topic::update(state, |topic| {
            topic.partition(policy, partitions, now_ms, || draw)
        })
    }
}

/// Maps a draw to a partition, so that each partition is equally likely.
pub(super) fn random_partition(
    [partitions, draw]: [Value<'_>; 2],
) -> Result<Option<u32>, CallError> {
    let count = partition_count::read(partitions)?;
    let draw = number_or_zero(draw)? as i32;
    // The sticky policy picks a random partition for the first record of a new topic.
    Ok(UnassignedTopic::default().partition(Unassigned::Sticky, count, 0, || draw))
}

/// Returns the partition that the user set on a record, or fails if the topic does not have it.
pub(super) fn validate_explicit_partition(
    [partition, partitions]: [Value<'_>; 2],
) -> Result<u32, CallError> {
    let count = partition_count::read(partitions)?;
    integer::read_partition(partition, "partition", count)
}

/// Reads a number that the package's own JavaScript passed, and that therefore needs no validation.
fn number_or_zero(value: Value<'_>) -> Result<f64, CallError> {
    Ok(value.as_f64()?.unwrap_or_default())
}
