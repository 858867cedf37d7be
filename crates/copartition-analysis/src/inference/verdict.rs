//! The overall conclusion of an inference, which is the `verdict` field of `identify`'s result.

use serde::Serialize;

/// What kind of explanation was found for the partitions of a topic's keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub enum Verdict {
    /// All keys are null or empty.
    NoKeys,
    /// There are too few keys: a rule that fits may fit by chance, or keys are split for a reason
    /// that they do not show.
    TooFew,
    /// One candidate rule explains every key.
    One,
    /// Several candidate rules explain every key. More keys, or another partition count, would
    /// decide between them.
    Several,
    /// One rule explains every key, but with a partition count that differs from the topic's.
    OtherCount,
    /// One rule explains every key, but it hashes bytes other than the whole key.
    OtherBytes,
    /// No known client explains the keys, but a custom formula does.
    ByHand,
    /// No single rule explains all records: there are several producers, or the partition count
    /// changed.
    Mixture,
    /// Keys are ignored: all keys are on one partition.
    Constant,
    /// Keys are ignored: consecutive records go to consecutive partitions.
    RoundRobin,
    /// Keys are ignored: the records of one key are on many partitions.
    KeysIgnored,
    /// No known rule fits. The producer may set explicit partitions, use a custom partitioner, or
    /// hash other bytes.
    None,
}

impl Verdict {
    /// Returns the verdict's name, such as `other_count`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::NoKeys => "no_keys",
            Self::TooFew => "too_few",
            Self::One => "one",
            Self::Several => "several",
            Self::OtherCount => "other_count",
            Self::OtherBytes => "other_bytes",
            Self::ByHand => "by_hand",
            Self::Mixture => "mixture",
            Self::Constant => "constant",
            Self::RoundRobin => "round_robin",
            Self::KeysIgnored => "keys_ignored",
            Self::None => "none",
        }
    }
}
