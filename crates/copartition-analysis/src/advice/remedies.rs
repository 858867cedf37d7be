//! Maps each fault to the harm that it does and the kind of repair that it needs.

use crate::health::FindingKind;

/// A kind of repair. If a topic has several faults, the greatest variant applies. No fault maps to
/// `InternalTopic` or `DeadLetters`: the `advisor` module chooses those by the kind of topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Remedy {
    /// Copy the topic with one partitioner, and make all producers match it.
    Placement,
    /// Like `Placement`, and also convert all keys to one form.
    KeyForms,
    /// Repeat a copy of a Kafka Streams topic that hashed the windowed keys as a whole.
    CopiedWindows,
    /// Stop all foreign producers. This is for any fault of an internal topic, in which Kafka or
    /// Kafka Streams hashes only a part of each key.
    InternalTopic,
    /// Make all producers keep the source partition. This is for any fault of a dead-letter topic.
    DeadLetters,
}

/// Returns the kind of repair that a fault needs, or `None` for a finding that has no repair.
pub(super) fn remedy_for(kind: FindingKind) -> Option<Remedy> {
    remedy_and_harm(kind).map(|(remedy, _)| remedy)
}

/// Returns the sentence that describes a fault's harm, or `None` for a finding that has no repair.
pub(super) fn describe_harm(kind: FindingKind) -> Option<&'static str> {
    remedy_and_harm(kind).map(|(_, harm)| harm)
}

/// Returns a fault's harm in one line of a terminal, or `None` for a finding that has no repair.
pub(super) fn summarize_harm(kind: FindingKind) -> Option<&'static str> {
    Some(match (remedy_for(kind)?, kind) {
        (Remedy::KeyForms, _) => {
            "joins and compaction treat the two formats of an id as different keys"
        }
        (Remedy::CopiedWindows, _) => "Kafka Streams misses the records on other partitions",
        (_, FindingKind::Grown) => {
            "joins and tombstones miss the old records of a key that has moved"
        }
        (_, FindingKind::WrongPartition) => "joins and lookups miss the misplaced records",
        _ => "split keys are read out of order, and joins miss their records",
    })
}

const fn remedy_and_harm(kind: FindingKind) -> Option<(Remedy, &'static str)> {
    use FindingKind::*;
    Some(match kind {
        TwoPartitioners | MisplacedRecords | StalePartitionCount | SplitKeys => (
            Remedy::Placement,
            "the records of a split key are read out of order, joins miss some of them, and \
             compaction keeps a value on each partition",
        ),
        Grown => (
            Remedy::Placement,
            "the old and new records of a moved key are on different partitions. Joins miss the \
             old records, and compaction keeps the old value, even after a tombstone",
        ),
        WrongPartition => (
            Remedy::Placement,
            "joins and lookups that expect this partitioner miss the misplaced records",
        ),
        TwoKeyForms => (
            Remedy::KeyForms,
            "Kafka treats the two formats of an id as different keys, which affects joins, \
             compaction and tombstones",
        ),
        SplitWindows => (
            Remedy::CopiedWindows,
            "Kafka Streams expects all records of an inner key on one partition, and misses those \
             on other partitions",
        ),
        _ => return None,
    })
}
