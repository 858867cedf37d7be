//! Reproduces the order in which a Java producer lists a topic's partitions.
//!
//! Java's assigners index into this list, and the list is not sorted.

use alloc::vec::Vec;

#[cfg(doc)]
use crate::ErrorId;
use crate::hash::java_string;
use crate::{Error, PartitionCount};

/// The largest partition count that [`java_partition_order`] accepts. It is more than a cluster can
/// have, and small enough for the list to fit in memory.
const MAX_PARTITIONS: u32 = 1 << 20;

/// Returns a topic's partitions in the order in which a Java producer lists them.
///
/// Since kafka-clients 2.2, the list is the iteration order of a `HashMap` of all partitions that
/// the producer knows. The order therefore depends on the topic's name and on `total`, the number
/// of partitions in all of the producer's topics, including this one. A `total` below `n` is
/// treated as `n`. Java's list of available partitions has the same order, without the partitions
/// that have no leader. Before 2.2, the producer kept the broker's order.
///
/// This assumes that the broker lists the partitions in ascending order, which a KRaft broker does
/// not. That matters only if two partitions share a bucket of the map. If you have the broker's
/// list, use [`sort_in_java_order`].
///
/// Behaviour: apache/kafka 4.4.0 `MetadataSnapshot.java` and `TopicPartition.java`, with
/// java.util.HashMap.
///
/// # Errors
///
/// Fails with [`ErrorId::KeyRange`] if `n` is above 2^20, because the list could take gigabytes.
///
/// ```
/// use copartition::{PartitionCount, assign::java_partition_order};
///
/// let n = PartitionCount::try_from(3)?;
/// assert_eq!(java_partition_order("t", n, 3)?, [1, 0, 2]);
/// assert_eq!(java_partition_order("a", n, 3)?, [2, 1, 0]);
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn java_partition_order(topic: &str, n: PartitionCount, total: u32) -> Result<Vec<u32>, Error> {
    if n.get() > MAX_PARTITIONS {
        return Err(Error::key_range("partitions", 1, MAX_PARTITIONS, n.get()));
    }
    let mut order: Vec<u32> = (0..n.get()).collect();
    sort_in_java_order(topic, &mut order, total);
    Ok(order)
}

/// Sorts all partitions of a topic from the order of the broker's metadata into a Java producer's.
///
/// Partitions that share a bucket of the producer's `HashMap` keep the broker's order. See
/// [`java_partition_order`] for the meaning of `total`.
///
/// ```
/// let mut partitions = [2, 0, 1];
/// copartition::assign::sort_in_java_order("t", &mut partitions, 3);
/// assert_eq!(partitions, [1, 0, 2]);
/// ```
pub fn sort_in_java_order(topic: &str, partitions: &mut [u32], total: u32) {
    // A `HashMap` iterates over its buckets in order, so sort the partitions by bucket. The hash is
    // `TopicPartition.hashCode`, `31 * (31 + partition) + topic.hashCode()`. `HashMap` XORs its
    // high half into its low half, and keeps the low bits as the bucket.
    let topic_hash = java_string(topic);
    let n = u32::try_from(partitions.len()).unwrap_or(u32::MAX);
    let mask = hash_map_capacity(total.max(n)) - 1;
    let bucket = |partition: u32| {
        let hash = partition.wrapping_add(31).wrapping_mul(31).wrapping_add(topic_hash);
        (hash ^ (hash >> 16)) & mask
    };
    partitions.sort_by_cached_key(|&partition| bucket(partition));
}

/// Returns the number of buckets in a Java `HashMap` with `entries` entries: the smallest power of
/// two that is at most three quarters full, capped at 2^30.
fn hash_map_capacity(entries: u32) -> u32 {
    const MAX_CAPACITY: u32 = 1 << 30;

    let capacity = entries.min(MAX_CAPACITY).next_power_of_two();
    let exceeds_load_factor = u64::from(entries) * 4 > u64::from(capacity) * 3;
    if exceeds_load_factor { (capacity * 2).min(MAX_CAPACITY) } else { capacity }
}
