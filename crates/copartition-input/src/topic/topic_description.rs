//! What a cluster knows about a topic.

use copartition::PartitionCount;

/// A topic at one moment.
#[derive(Clone, Copy)]
pub(super) struct TopicDescription {
    /// A topic that is created again gets another one. Brokers before Kafka 2.8 have none.
    pub(super) id: Option<[i64; 2]>,
    pub(super) partition_count: PartitionCount,
    /// A partition that has no leader.
    pub(super) leaderless_partition: Option<i32>,
}
