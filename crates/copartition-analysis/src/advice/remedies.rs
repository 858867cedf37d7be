//! The table from a fault to its harm and its remedy.

use crate::health::FindingKind;

/// A way to mend a topic. With several faults, the later remedy here applies, since it mends the others too.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Remedy {
    Placement,
    KeyForms,
    CopiedWindows,
    /// For any fault of a topic in which Kafka or Kafka Streams hashes only a part of each key.
    KafkasTopic,
    /// For any fault of a topic whose records keep the partitions of their sources.
    DeadLetters,
}

/// Returns the remedy and the harm of a fault; `None` for other findings.
pub(super) const fn row(kind: FindingKind) -> Option<(Remedy, &'static str)> {
    use FindingKind::*;
    Some(match kind {
        TwoPartitioners | MisplacedRecords | StalePartitionCount | SplitKeys => (
            Remedy::Placement,
            "a key on two partitions loses its order, a join finds only some of its records, and \
             compaction keeps a value on each partition",
        ),
        Grown => (
            Remedy::Placement,
            "a key that moved has its old records on another partition than its new ones. A join misses the \
             old records, and compaction keeps the old value, also after a delete",
        ),
        WrongPartition => (
            Remedy::Placement,
            "a join or a lookup that expects this partitioner misses the wrong records",
        ),
        TwoKeyForms => (
            Remedy::KeyForms,
            "Kafka treats the two forms of an id as different keys, also in joins, compaction and deletes",
        ),
        SplitWindows => (
            Remedy::CopiedWindows,
            "Kafka Streams expects all records of an inner key on one partition, and misses the others",
        ),
        _ => return None,
    })
}
