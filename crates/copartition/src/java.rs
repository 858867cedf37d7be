//! The formula of Kafka's Java client, which is this library's default.

use crate::PartitionCount;
use crate::hash::murmur2;

/// Returns the partition to which Kafka's Java client sends a key, in `0 .. n`. An empty key is
/// hashed like any other.
///
/// Behaviour: apache/kafka `BuiltInPartitioner.partitionForKey`.
///
/// ```
/// use copartition::{PartitionCount, java_partition};
///
/// assert_eq!(java_partition(b"user-3", PartitionCount::try_from(6)?), 5);
/// # Ok::<(), copartition::Error>(())
/// ```
#[inline(always)]
pub fn java_partition(key: &[u8], n: PartitionCount) -> u32 {
    (murmur2(key) & 0x7fff_ffff) % n.get()
}
