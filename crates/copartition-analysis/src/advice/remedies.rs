//! Maps each fault to the harm that it does and the kind of repair that it needs.

use crate::health::{FindingKind, Health, TopicFinding};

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

const fn remedy_and_harm(kind: FindingKind) -> Option<(Remedy, &'static str)> {
    use FindingKind::*;
    Some(match kind {
        TwoPartitioners | MisplacedRecords | StalePartitionCount | SplitKeys => {
            (Remedy::Placement, "split keys are read out of order, and joins miss their records")
        }
        Grown => {
            (Remedy::Placement, "joins and tombstones miss the old records of a key that has moved")
        }
        WrongPartition => (Remedy::Placement, "joins and lookups miss the misplaced records"),
        TwoKeyForms => (
            Remedy::KeyForms,
            "joins and compaction treat the two formats of an id as different keys",
        ),
        SplitWindows => {
            (Remedy::CopiedWindows, "Kafka Streams misses the records on other partitions")
        }
        _ => return None,
    })
}

/// Returns the topic's faults, the most urgent first, without those that only result from another.
pub(super) fn distinct_faults(health: &Health) -> Vec<&TopicFinding> {
    let mut faults: Vec<&TopicFinding> =
        health.findings().iter().filter(|finding| finding.is_fault()).collect();
    // Split keys result from any other placement fault, and have its times, so they would only
    // repeat it.
    let is_placement_fault =
        |fault: &TopicFinding| remedy_for(fault.kind) == Some(Remedy::Placement);
    if faults.iter().filter(|fault| is_placement_fault(fault)).count() > 1 {
        faults.retain(|fault| fault.kind != FindingKind::SplitKeys);
    }
    faults
}
