//! What a cluster knows about a topic.

use copartition::PartitionCount;

/// A topic at one moment.
#[derive(Clone, Copy)]
pub(super) struct Description {
    /// A topic that is created again gets another one. Brokers before Kafka 2.8 have none.
    pub(super) id: Option<[i64; 2]>,
    pub(super) count: PartitionCount,
    /// A partition that has no leader.
    pub(super) without_leader: Option<i32>,
}
