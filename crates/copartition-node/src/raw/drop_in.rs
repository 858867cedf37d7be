//! The partition of one record, for the drop-in partitioners in `node/clients/`.

use copartition::Unassigned;
use copartition::assign::{Partitions, UnassignedTopic};

use crate::convert::error::CallError;
use crate::convert::text::KeyBuffer;
use crate::convert::value::Value;
use crate::convert::{handle, integer, key, partition_count};

/// A number, or null for an unassigned record.
type Placed = Result<Option<u32>, CallError>;

#[inline]
pub(super) fn partition([key, handle, partitions]: [Value<'_>; 3]) -> Placed {
    let n = partition_count::read(partitions)?;
    let drop_in = handle::decode_drop_in(handle)?;
    let mut buffer = KeyBuffer::new();
    // SAFETY: only the core uses the key, and it runs no JavaScript.
    let key = unsafe { key::read_optional_lossy(key, &mut buffer) }?;
    Ok(drop_in.partition(key, n)?)
}

#[inline]
pub(super) fn dividend([key, handle]: [Value<'_>; 2]) -> Placed {
    let drop_in = handle::decode_drop_in(handle)?;
    let mut buffer = KeyBuffer::new();
    // SAFETY: only the core uses the key, and it runs no JavaScript.
    let key = unsafe { key::read_optional_lossy(key, &mut buffer) }?;
    Ok(drop_in.dividend(key)?)
}

/// Advances the state from `openUnassignedTopic`. `available` is undefined when every partition has
/// a leader.
pub(super) fn unassigned_partition(
    [state, handle, partitions, available, now_ms, draw]: [Value<'_>; 6],
) -> Placed {
    let n = partition_count::read(partitions)?;
    let (now_ms, draw) = (number(now_ms)? as u64, number(draw)? as i32);
    let mut topic = UnassignedTopic {
        counter: number(state.get_element(0)?)? as u32,
        sticky: number(state.get_element(1)?)? as u32,
        sticky_until: number(state.get_element(2)?)? as u64,
    };
    let available =
        available.map_elements(|id| integer::read_partition(id, "available partition", n))?;
    let partitions = match &available {
        Some(ids) => Partitions::available(n, ids),
        None => Partitions::all(n),
    };
    let placed =
        topic.partition(handle::decode_unassigned_policy(handle)?, partitions, now_ms, || draw);
    state.set_element(0, topic.counter)?;
    state.set_element(1, topic.sticky)?;
    state.set_element(2, topic.sticky_until as f64)?;
    Ok(placed)
}

/// Gives each partition the same chance.
pub(super) fn random_partition([partitions, draw]: [Value<'_>; 2]) -> Placed {
    let (n, draw) = (partition_count::read(partitions)?, number(draw)? as i32);
    // A sticky partition for only one record.
    Ok(UnassignedTopic::default().partition(Unassigned::Sticky, n, 0, || draw))
}

/// Returns the record's own partition, if the topic has it.
pub(super) fn given_partition([partition, partitions]: [Value<'_>; 2]) -> Result<u32, CallError> {
    integer::read_partition(partition, "partition", partition_count::read(partitions)?)
}

fn number(value: Value<'_>) -> Result<f64, CallError> {
    Ok(value.as_f64()?.unwrap_or_default())
}
