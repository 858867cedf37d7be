//! The result of describing a topic. It has its own file because builds without librdkafka need the
//! type too.

use copartition::PartitionCount;

/// A topic's identity and partitions, as the cluster described them at one moment.
#[derive(Clone, Copy)]
pub(super) struct TopicDescription {
    /// The two halves of the topic's UUID, which changes when the topic is recreated. `None` for
    /// brokers before Kafka 2.8.
    pub(super) id: Option<[i64; 2]>,
    pub(super) partition_count: PartitionCount,
    /// The first listed partition that has no leader, if there is one.
    pub(super) leaderless_partition: Option<i32>,
}
