//! The table from a finding to what each command says. `docs/health.md` is made from it.
//!
//! To detect a new problem, add a row here, and the code that finds it to `health`. A fault that
//! steps can repair also needs a row in `advice/remedies.rs`.

use serde::Serialize;

use super::ScanFinding;
use crate::status::Status;

/// A command that checks one topic, or two.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckCommand {
    /// Does one known partitioner explain every key?
    Identify,
    /// Is each key on one partition?
    SplitKeys,
    /// Is each record where the expected partitioner puts it?
    Verify,
    /// Are two topics co-partitioned?
    Compare,
}

impl Status {
    /// Returns the worst status that these findings give a command.
    pub fn from_findings(
        command: CheckCommand,
        findings: impl IntoIterator<Item = FindingKind>,
    ) -> Self {
        findings.into_iter().map(|kind| kind.status(command)).min().unwrap_or(Self::Passed)
    }
}

macro_rules! findings {
    ($(#[doc = $meaning:literal] $kind:ident => $in_scan:ident, $exits:expr;)*) => {
        /// What can be found in a topic, the worst first.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
        #[serde(rename_all = "snake_case")]
        #[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
        #[non_exhaustive]
        pub enum FindingKind {
            $(#[doc = $meaning] $kind,)*
        }

        impl FindingKind {
            /// Every kind, with its meaning.
            pub const ALL: &[(Self, &str)] = &[$((Self::$kind, $meaning)),*];

            const fn row(self) -> (ScanFinding, [u8; 4]) {
                match self {
                    $(Self::$kind => (ScanFinding::$in_scan, $exits),)*
                }
            }
        }
    };
}

// The numbers are the exit statuses of identify, split-keys, verify and compare.
findings! {
    /// Binary keys have replacement characters, because a producer or the dump decoded them as UTF-8.
    DamagedKeys => DamagedKeys, [1, 1, 0, 3];
    /// One entity is under two keys.
    TwoKeyForms => TwoKeyForms, [1, 1, 0, 0];
    /// Producers with different partitioners write the same keys.
    TwoPartitioners => TwoPartitioners, [1, 0, 0, 0];
    /// Some records are not where the partitioner of the others puts them.
    MisplacedRecords => MisplacedRecords, [1, 0, 0, 0];
    /// A producer uses an old partition count, long after others use the new one.
    StalePartitionCount => StalePartitionCount, [1, 0, 0, 0];
    /// Partitions were added, and keys have moved or will move.
    Grown => Grown, [1, 0, 0, 0];
    /// Keys are on more than one partition.
    SplitKeys => SplitKeys, [1, 1, 0, 0];
    /// The windows of a key are on more than one partition.
    SplitWindows => SplitKeys, [1, 1, 0, 0];
    /// The newest records were not read.
    NewestUnread => Unread, [0, 0, 0, 0];
    /// Two partitioners, or two partition counts, are used for keys that never meet, such as unique ids.
    SeparatePartitioners => SeparatePartitioners, [1, 0, 0, 0];
    /// A producer uses an old partition count, and no key has two records.
    StaleWithUniqueKeys => SeparatePartitioners, [0, 0, 0, 0];
    /// Some keys are not where the partitioner of the others puts them, but each stays on its partition.
    PinnedKeys => PinnedKeys, [1, 0, 0, 0];
    /// A few keys are on every partition about equally, as a heartbeat is.
    HeartbeatKeys => HeartbeatKeys, [1, 1, 0, 0];
    /// All keys gained a prefix at some time.
    KeysGainedPrefix => KeysGainedPrefix, [0, 0, 0, 0];
    /// The records had keys until some time, and have none since.
    KeysStopped => KeysStopped, [0, 0, 0, 0];
    /// Keys differ only in letter case, leading zeros or their schema, which may be meant.
    SimilarKeys => SimilarKeys, [0, 0, 0, 0];
    /// All keys fit a smaller partition count: the topic is a mirror, or it grew after its last record.
    GrownAndIdle => UnusedPartitions, [0, 0, 0, 0];
    /// Partitions were added, and no key is split, but keys may repeat.
    GrownWithoutSplit => GrownWithoutSplit, [1, 0, 0, 0];
    /// Partitions were added, and no key has two records.
    GrownWithUniqueKeys => GrownWithoutSplit, [0, 0, 0, 0];
    /// At least 100 records, and 90% of those with a key, have the same key. The other keys are too few.
    DominantKey => DominantKey, [0, 0, 0, 0];
    /// All keys are on one partition.
    Constant => Skew, [1, 0, 0, 0];
    /// All null keys, all empty keys, or all records of a tool are on one partition.
    Skew => Skew, [0, 0, 0, 0];
    /// No known partitioner placed the keys, and too few of them repeat.
    UnknownPartitioner => UnknownPartitioner, [1, 0, 0, 0];
    /// The records look like those of a tool that does not hash the key, and too few keys repeat.
    KeyNotHashed => UnknownPartitioner, [3, 0, 0, 0];
    /// There are too few keys to name the partitioner.
    TooFewKeys => TooFewKeys, [3, 0, 0, 0];
    /// No record has a key.
    NoKeys => NoKeys, [3, 3, 0, 0];
    /// There are no records.
    Empty => Empty, [3, 3, 0, 0];
    /// Each key has one partition, by the producer's own code.
    OwnPartitioner => Consistent, [1, 0, 0, 0];
    /// Each key has one partition, and more than one partitioner can have chosen it.
    SeveralFit => Consistent, [3, 0, 0, 0];
    /// The empty key is on more than one partition, as some clients spread it.
    SplitEmptyKey => Consistent, [0, 1, 0, 0];
    /// Dead letters keep the partitions of their sources.
    DeadLetters => Consistent, [0, 0, 0, 0];
    /// More records than allowed are not where the expected partitioner puts them.
    WrongPartition => Consistent, [0, 0, 1, 0];
    /// Two topics differ in their partition count, their partitioner or their keys' bytes.
    NotCopartitioned => Consistent, [0, 0, 0, 1];
    /// The command could check too few of the keys.
    NotChecked => Consistent, [0, 3, 3, 3];
}

impl FindingKind {
    /// Returns what `scan` calls a topic whose worst finding this is.
    pub const fn to_scan_finding(self) -> ScanFinding {
        self.row().0
    }

    /// Returns how a command ends if this is its only finding.
    pub const fn status(self, command: CheckCommand) -> Status {
        let [identify, split_keys, verify, compare] = self.row().1;
        let exit = match command {
            CheckCommand::Identify => identify,
            CheckCommand::SplitKeys => split_keys,
            CheckCommand::Verify => verify,
            CheckCommand::Compare => compare,
        };
        match exit {
            0 => Status::Passed,
            1 => Status::Failed,
            _ => Status::Unknown,
        }
    }
}
