//! Finds the partition that stores the state of a consumer group or a transaction.

use crate::hash::java_string;
use crate::{PartitionCount, Reduction};

/// Apache Kafka's default partition count of `__consumer_offsets`, `__transaction_state` and
/// `__share_group_state`.
pub const COORDINATOR_PARTITIONS: PartitionCount = match PartitionCount::new(50) {
    Some(count) => count,
    None => unreachable!(),
};

/// Returns the partition of `__consumer_offsets` that holds `group`.
///
/// The same formula places a transactional id in `__transaction_state`. Apache Kafka computes
/// `Utils.abs(group.hashCode()) % n`, where the hash is over UTF-16 code units
/// (`GroupCoordinatorService.partitionFor`, unchanged from 0.8.2 to 4.2). Other broker
/// implementations may differ.
///
/// ```
/// use copartition::{COORDINATOR_PARTITIONS, group_partition};
///
/// assert_eq!(group_partition("my-group", COORDINATOR_PARTITIONS), 12);
/// assert_eq!(group_partition("polygenelubricants", COORDINATOR_PARTITIONS), 0);
/// ```
pub fn group_partition(group: &str, n: PartitionCount) -> u32 {
    Reduction::JavaAbs.partition(java_string(group), n)
}
